// SPDX-License-Identifier: Apache-2.0
package dev.hearth.adapter.network;

import dev.hearth.domain.network.Cidr;
import dev.hearth.domain.network.Ipv4;
import dev.hearth.port.ProxySetting;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.ProxySelector;
import java.net.SocketAddress;
import java.net.URI;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Selects the HTTP proxy. The user's choice in Hearth comes first, then the system's proxy, then {@code https_proxy},
 * {@code http_proxy} and {@code no_proxy}, which are read as curl reads them (in upper case too).
 *
 * <p>Credentials in a proxy URL are ignored, because the JDK does not send them for a tunnel. The clients that connect
 * to local machines never use this selector.
 */
public final class HttpProxySelector extends ProxySelector {
    private final @Nullable ProxySelector system;
    private final Map<String, String> environment;
    private volatile ProxySetting userChoice = ProxySetting.SYSTEM;

    public HttpProxySelector(@Nullable ProxySelector system, Map<String, String> environment) {
        this.system = system;
        this.environment = Map.copyOf(environment);
    }

    @Override
    public List<Proxy> select(URI uri) {
        return findProxy(uri).map(List::of).orElse(List.of(Proxy.NO_PROXY));
    }

    /** Sets the user's choice for all later connections. */
    public void setChoice(ProxySetting choice) {
        userChoice = choice;
    }

    private Optional<Proxy> findProxy(URI uri) {
        ProxySetting choice = userChoice;
        return switch (choice.kind()) {
            case SYSTEM -> fromSystem(uri).or(() -> fromEnvironment(uri));
            case NONE -> Optional.empty();
            case OWN ->
                bypassesProxy(host(uri)) ? Optional.empty() : Optional.of(httpProxy(choice.host(), choice.port()));
        };
    }

    private static String host(URI uri) {
        return Optional.ofNullable(uri.getHost()).orElse("").toLowerCase(Locale.ROOT);
    }

    private static Proxy httpProxy(String host, int port) {
        return new Proxy(Proxy.Type.HTTP, InetSocketAddress.createUnresolved(host, port));
    }

    @Override
    public void connectFailed(URI uri, SocketAddress address, IOException cause) {
        if (system != null) {
            system.connectFailed(uri, address, cause);
        }
    }

    private Optional<Proxy> fromSystem(URI uri) {
        return system == null
                ? Optional.empty()
                : system.select(uri).stream()
                        .filter(proxy -> proxy.type() == Proxy.Type.HTTP)
                        .findFirst();
    }

    private Optional<Proxy> fromEnvironment(URI uri) {
        String proxy = variable(uri.getScheme().toLowerCase(Locale.ROOT) + "_proxy");
        if (proxy.isEmpty() || bypassesProxy(host(uri))) {
            return Optional.empty();
        }
        try {
            URI address = URI.create(proxy.contains("://") ? proxy : "http://" + proxy);
            int port = address.getPort() < 0 ? 80 : address.getPort();
            return address.getHost() == null ? Optional.empty() : Optional.of(httpProxy(address.getHost(), port));
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    private boolean bypassesProxy(String host) {
        if (host.equals("localhost") || host.startsWith("127.")) {
            return true;
        }
        for (String item : variable("no_proxy").toLowerCase(Locale.ROOT).split("[,\\s]+", -1)) {
            String suffix = item.startsWith(".") ? item.substring(1) : item;
            boolean inSubnet = Cidr.parse(item)
                    .flatMap(subnet -> Ipv4.parse(host).filter(subnet::contains))
                    .isPresent();
            if (item.equals("*") || inSubnet || (!suffix.isEmpty() && ("." + host).endsWith("." + suffix))) {
                return true;
            }
        }
        return false;
    }

    private String variable(String name) {
        return environment
                .getOrDefault(name, environment.getOrDefault(name.toUpperCase(Locale.ROOT), ""))
                .strip();
    }
}
