// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.testing;

import dev.hearth.bootstrap.PracticeAdapters;

/** A simulated homelab on which nothing is ever built. It supplies the ports that a scripted test does not use. */
public final class IdleHomelab {
    public static final PracticeAdapters ADAPTERS = PracticeAdapters.create();

    static {
        Runtime.getRuntime().addShutdownHook(Thread.ofPlatform().unstarted(ADAPTERS::close));
    }

    private IdleHomelab() {}
}
