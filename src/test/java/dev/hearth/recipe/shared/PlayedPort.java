// SPDX-License-Identifier: Apache-2.0
package dev.hearth.recipe.shared;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A port whose every call is answered by one function of the test, but for what the port itself answers. */
public final class PlayedPort {
    private PlayedPort() {}

    @FunctionalInterface
    public interface Answer {
        @Nullable
        Object to(String method, Object[] arguments) throws Exception;
    }

    /** @param also what the port would answer itself, and is to be answered by the test too */
    public static <T> T port(Class<T> port, Answer answer, String... also) {
        return port.cast(Proxy.newProxyInstance(
                port.getClassLoader(),
                new Class<?>[] {port},
                (proxy, method, arguments) ->
                        method.isDefault() && !List.of(also).contains(method.getName())
                                ? InvocationHandler.invokeDefault(proxy, method, arguments)
                                : answer.to(method.getName(), arguments)));
    }
}
