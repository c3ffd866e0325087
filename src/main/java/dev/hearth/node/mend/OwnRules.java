// SPDX-License-Identifier: Apache-2.0
package dev.hearth.node.mend;

import dev.hearth.domain.net.Ipv4;
import dev.hearth.node.Survey;
import java.util.List;

/**
 * The firewall rules that Hearth made itself, and that nobody needs any more. Those of firewalld bear no name: nobody
 * can tell whose they are, and they stay.
 */
public final class OwnRules {
    private OwnRules() {}

    /**
     * @param gone address of a machine that is no longer let in
     * @param said what a node answered to {@link dev.hearth.node.NodeCommands#mendLook}
     * @return what takes them back, in any order
     */
    public static List<Cure.Deed> against(Ipv4 gone, Survey said) {
        return Ufw.closing(gone, said.all("fw.ufw"));
    }
}
