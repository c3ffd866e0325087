// SPDX-License-Identifier: Apache-2.0
package dev.hearth.preflight;

import dev.hearth.node.ScriptOutput;
import dev.hearth.port.Preflight.NodeLink;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Summarizes the ping and port probe results for each ordered pair of nodes. */
final class NodeLinkSummaries {
    private NodeLinkSummaries() {}

    static List<NodeLink> collect(List<NodeConnectivity> results) {
        return results.stream()
                .flatMap(connectivity -> connectivity.nodes().stream()
                        .filter(to -> !to.node().equals(connectivity.source().node()))
                        .map(to -> toLink(connectivity, to)))
                .toList();
    }

    private static NodeLink toLink(NodeConnectivity connectivity, SurveyedNode to) {
        String address = to.node().address().toString();
        Optional<String[]> ping = connectivity.source().survey().fields("net.ping").stream()
                .filter(fields -> fields.length == 3 && fields[0].equals(address))
                .findFirst();
        Optional<String[]> mtuProbe = linesFor(connectivity, "mesh.mtu", address)
                .filter(fields -> fields.length == 3 && fields[1].matches("[0-9]{1,5}"))
                .findFirst();
        return new NodeLink(
                connectivity.source().node().name(),
                to.node().name(),
                ping.map(fields -> fields[2])
                        .filter(text -> text.matches("[0-9]{1,6}([.][0-9]+)?"))
                        .map(Double::valueOf),
                ping.map(fields -> fields[1])
                        .filter(text -> text.matches("[0-9]{1,3}"))
                        .map(Integer::valueOf),
                mtuProbe.map(fields -> Integer.valueOf(fields[1])),
                mtuProbe.filter(fields -> fields[2].equals("lost")).isEmpty(),
                ports(connectivity, address, true),
                ports(connectivity, address, false));
    }

    private static List<String> ports(NodeConnectivity connectivity, String address, boolean open) {
        return linesFor(connectivity, "mesh", address)
                .filter(fields ->
                        fields.length == 4 && fields[3].equals("ok") == open && connectivity.isConclusive(fields))
                .map(fields -> fields[2] + "/" + fields[1])
                .toList();
    }

    private static Stream<String[]> linesFor(NodeConnectivity connectivity, String key, String address) {
        return connectivity.survey().map((ScriptOutput survey) -> survey.fields(key)).orElse(List.of()).stream()
                .filter(fields -> fields[0].equals(address));
    }
}
