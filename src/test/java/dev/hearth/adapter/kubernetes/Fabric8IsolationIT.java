// SPDX-License-Identifier: Apache-2.0
package dev.hearth.adapter.kubernetes;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.List;
import java.util.Properties;
import org.junit.jupiter.api.Test;

/** Tests that fabric8 does not slow down startup and is not affected by the workstation's proxy settings. */
class Fabric8IsolationIT {
    /** fabric8 takes half a second to load, and the window should not wait for it. */
    @Test
    void doesNotLoadFabric8BeforeApiIsOpened() throws Exception {
        Class<?> isolated = new LibraryRejectingClassLoader().loadClass(Fabric8KubernetesApiFactory.class.getName());
        assertNotSame(Fabric8KubernetesApiFactory.class, isolated);
        assertEquals(
                isolated,
                isolated.getConstructors()[0].newInstance((Object) null).getClass());
    }

    /** A proxy is for the internet, and the nodes are on the local network. */
    @Test
    void bypassesWorkstationProxy() throws Exception {
        Properties originalProperties = (Properties) System.getProperties().clone();
        try (FakeApiServer server = FakeApiServer.start("server");
                Fabric8KubernetesApiFactory apis =
                        new Fabric8KubernetesApiFactory(server.port(), Duration.ofMinutes(1))) {
            server.reply("GET /api/v1/nodes", 200, "{\"kind\":\"NodeList\",\"apiVersion\":\"v1\",\"items\":[]}");
            System.setProperty("https.proxyHost", "127.0.0.1");
            System.setProperty("https.proxyPort", "9");
            System.setProperty("http.nonProxyHosts", "");
            assertEquals(
                    List.of(),
                    apis.open("127.0.0.1", FakeApiServer.kubeconfig()).nodes());
        } finally {
            System.setProperties(originalProperties);
        }
    }

    /** Loads Hearth's and the JDK's classes, and fails on fabric8's and Jackson's. */
    private static final class LibraryRejectingClassLoader extends ClassLoader {
        @Override
        protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
            assertTrue(
                    !name.startsWith("io.fabric8.") && !name.startsWith("com.fasterxml."), () -> name + " was loaded");
            if (!name.startsWith("dev.hearth.")) {
                return super.loadClass(name, resolve);
            }
            Class<?> loaded = findLoadedClass(name);
            return loaded != null ? loaded : define(name);
        }

        private Class<?> define(String name) throws ClassNotFoundException {
            try (InputStream in =
                    Fabric8IsolationIT.class.getResourceAsStream("/" + name.replace('.', '/') + ".class")) {
                if (in == null) {
                    throw new ClassNotFoundException(name);
                }
                byte[] code = in.readAllBytes();
                return defineClass(name, code, 0, code.length);
            } catch (IOException e) {
                throw new ClassNotFoundException(name, e);
            }
        }
    }
}
