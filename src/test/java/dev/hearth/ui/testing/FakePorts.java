// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.testing;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Creates fake ports that pass every call to one function of the test, except for default methods. */
public final class FakePorts {
    private FakePorts() {}

    @FunctionalInterface
    public interface CallHandler {
        @Nullable
        Object handle(String method, Object[] arguments) throws Exception;
    }

    /**
     * Returns a fake port.
     *
     * @param intercepted the names of default methods that the test also handles
     */
    public static <T> T port(Class<T> port, CallHandler handler, String... intercepted) {
        return port.cast(Proxy.newProxyInstance(
                port.getClassLoader(),
                new Class<?>[] {port},
                (proxy, method, arguments) ->
                        method.isDefault() && !List.of(intercepted).contains(method.getName())
                                ? InvocationHandler.invokeDefault(proxy, method, arguments)
                                : handler.handle(method.getName(), arguments)));
    }
}
