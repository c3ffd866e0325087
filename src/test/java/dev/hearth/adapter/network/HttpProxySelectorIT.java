// SPDX-License-Identifier: Apache-2.0
package dev.hearth.adapter.network;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hearth.port.ProxySetting;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.ProxySelector;
import java.net.URI;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HttpProxySelectorIT {
    private static final Map<String, String> ENVIRONMENT = Map.of(
            "https_proxy", "http://proxy.example:3128/",
            "http_proxy", "other.example:8080",
            "no_proxy", "localhost, .home.example,lan.example 192.168.5.0/24");

    @ParameterizedTest
    @CsvSource({
        "https://github.com/k3s, proxy.example:3128",
        "http://github.com/k3s, other.example:8080",
        "https://nas.home.example/, direct",
        "https://home.example/, direct",
        "https://NAS.LAN.example/, direct",
        "https://vlan.example/, proxy.example:3128",
        "http://192.168.5.1:8080/, direct",
        "http://192.168.6.1:8080/, other.example:8080",
        "http://127.0.0.1:8080/, direct",
        "http://localhost/, direct",
    })
    void readsEnvironmentLikeCurl(String url, String expected) {
        assertEquals(expected, selectedProxy(null, ENVIRONMENT, url));
    }

    @Test
    void fallsBackToUpperCaseVariables() {
        Map<String, String> both =
                Map.of("HTTPS_PROXY", "big.example:1", "https_proxy", "small.example:2", "HTTP_PROXY", "big.example:1");
        assertEquals("small.example:2", selectedProxy(null, both, "https://github.com/"));
        assertEquals("big.example:1", selectedProxy(null, both, "http://github.com/"));
    }

    @Test
    void prefersSystemProxyOverEnvironment() {
        ProxySelector system = ProxySelector.of(InetSocketAddress.createUnresolved("system.example", 9));
        assertEquals("system.example:9", selectedProxy(system, ENVIRONMENT, "https://github.com/"));
        assertEquals("proxy.example:3128", selectedProxy(ProxySelector.of(null), ENVIRONMENT, "https://github.com/"));
    }

    @Test
    void prefersUserChoiceOverSystemAndEnvironment() {
        ProxySelector system = ProxySelector.of(InetSocketAddress.createUnresolved("system.example", 9));
        HttpProxySelector selector = new HttpProxySelector(system, ENVIRONMENT);
        selector.setChoice(ProxySetting.NONE);
        assertEquals("direct", selectedProxy(selector, "https://github.com/"));
        selector.setChoice(ProxySetting.parse("own.example:8080").orElseThrow());
        assertEquals("own.example:8080", selectedProxy(selector, "https://github.com/"));
        assertEquals("direct", selectedProxy(selector, "http://localhost:6443/"));
        assertEquals(
                "direct",
                selectedProxy(selector, "https://nas.home.example/"),
                "no_proxy must also apply to a proxy that the user configured");
        selector.setChoice(ProxySetting.SYSTEM);
        assertEquals("system.example:9", selectedProxy(selector, "https://github.com/"));
    }

    @ParameterizedTest
    @CsvSource({
        "system, true",
        "none, true",
        "proxy:3128, true",
        "192.168.5.1:80, true",
        "[fd00::1]:3128, true",
        "proxy, false",
        "proxy:0, false",
        "proxy:70000, false",
        "http://proxy:1, false"
    })
    void parsesAndFormatsProxyChoice(String text, boolean valid) {
        assertEquals(valid, ProxySetting.parse(text).isPresent());
        ProxySetting.parse(text).ifPresent(choice -> assertEquals(text, choice.text()));
    }

    @Test
    void ignoresInvalidProxyUrl() {
        for (String proxy : new String[] {"", " ", "://", "http://", "a b:1"}) {
            assertEquals("direct", selectedProxy(null, Map.of("https_proxy", proxy), "https://github.com/"));
        }
        assertEquals(
                "direct",
                selectedProxy(null, Map.of("https_proxy", "proxy:1", "no_proxy", "*"), "https://github.com/"));
    }

    private static String selectedProxy(
            @org.jspecify.annotations.Nullable ProxySelector system, Map<String, String> environment, String url) {
        return selectedProxy(new HttpProxySelector(system, environment), url);
    }

    private static String selectedProxy(HttpProxySelector selector, String url) {
        Proxy proxy = selector.select(URI.create(url)).getFirst();
        return proxy.address() instanceof InetSocketAddress address
                ? address.getHostString() + ":" + address.getPort()
                : "direct";
    }
}
