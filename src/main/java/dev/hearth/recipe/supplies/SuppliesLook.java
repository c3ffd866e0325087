// SPDX-License-Identifier: Apache-2.0
package dev.hearth.recipe.supplies;

import dev.hearth.domain.cluster.ClusterSpec;
import dev.hearth.domain.cluster.NodeSpec;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.domain.release.Arch;
import dev.hearth.domain.release.Download;
import dev.hearth.domain.release.ImageName;
import dev.hearth.domain.release.Releases;
import dev.hearth.manifest.Documents;
import dev.hearth.manifest.Images;
import dev.hearth.port.Artifacts;
import dev.hearth.port.Network;
import dev.hearth.port.Supplies;
import dev.hearth.recipe.shared.Ports;
import dev.hearth.recipe.shared.SideBySide;
import dev.hearth.recipe.shared.Upstream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Asks the cache, the servers of the files and the nodes; what they do not tell is left out. */
public final class SuppliesLook {
    private static final Duration PATIENCE = Duration.ofSeconds(2);
    private static final int TIMES = 3;
    /** Of Traefik. */
    private static final int COPIES = 2;

    private SuppliesLook() {}

    /** @param files that the plan needs, here or not */
    public static Supplies of(ClusterSpec spec, Releases releases, List<Download> files, Ports ports)
            throws ProblemException, InterruptedException {
        List<Supplies.File> known = SideBySide.all(
                files, file -> new Supplies.File(file, ports.artifacts().expected(file)));
        int nodes = spec.nodes().size();
        SortedMap<String, Integer> images =
                new TreeMap<>(Map.of(releases.kubeVip().image(), spec.servers().size()));
        boolean more = false;
        if (spec.platform() != null) {
            releases.others()
                    .values()
                    .forEach(component -> Optional.ofNullable(component.image())
                            .ifPresent(image -> images.put(image, Math.min(COPIES, nodes))));
            for (Download manifest : releases.manifests(spec.platform().highAvailability())) {
                boolean here = ports.artifacts().cached(manifest).isPresent();
                more |= !here;
                if (here) {
                    Images.of(Images.workloads(Upstream.read(ports.artifacts(), manifest), "").stream()
                                    .map(Documents::content)
                                    .toList())
                            .pods()
                            .forEach((image, pods) -> images.merge(image, Math.min(pods, nodes), Math::max));
                }
            }
        }
        Optional<Long> speed = releases.k3s().binary().values().stream()
                .flatMap(binary -> ports.artifacts().speed(binary).stream())
                .findFirst();
        return new Supplies(
                known,
                pulls(images, arch(releases, files), spec, ports.artifacts()),
                more,
                speed,
                answer(spec, ports.network()));
    }

    /** That of the first k3s that is needed: images of one version differ little between processors. */
    private static Arch arch(Releases releases, List<Download> files) {
        return releases.k3s().binary().entrySet().stream()
                .filter(binary -> files.contains(binary.getValue()))
                .map(Map.Entry::getKey)
                .min(Comparator.naturalOrder())
                .orElse(Arch.AMD64);
    }

    private static SortedMap<String, List<Supplies.Pull>> pulls(
            SortedMap<String, Integer> images, Arch arch, ClusterSpec spec, Artifacts artifacts)
            throws ProblemException, InterruptedException {
        SortedMap<String, List<Supplies.Pull>> pulls = new TreeMap<>();
        SideBySide.all(List.copyOf(images.entrySet()), image -> {
                    ImageName name = ImageName.of(image.getKey());
                    return new Supplies.Pull(
                            image.getKey(),
                            image.getValue(),
                            artifacts.imageSize(
                                    name, arch, spec.sources().registries().getOrDefault(name.registry(), List.of())));
                })
                .forEach(pull -> pulls.computeIfAbsent(
                                ImageName.of(pull.image()).registry(), registry -> new ArrayList<>())
                        .add(pull));
        return pulls;
    }

    /** The best of a few tries counts for each node, and the slowest node for all; behind a jump host none is asked. */
    private static Optional<Duration> answer(ClusterSpec spec, Network network)
            throws ProblemException, InterruptedException {
        List<NodeSpec> direct = spec.nodes().stream()
                .filter(node -> node.access().jump() == null)
                .toList();
        return SideBySide.all(direct, node -> best(node, network)).stream()
                .flatMap(Optional::stream)
                .max(Duration::compareTo);
    }

    private static Optional<Duration> best(NodeSpec node, Network network) throws InterruptedException {
        Optional<Duration> best = Optional.empty();
        for (int i = 0; i < TIMES; i++) {
            Network.Reach reach = network.tcp(node.address(), node.access().port(), PATIENCE);
            if (reach.state() == Network.Reach.State.SILENT) {
                return best;
            }
            Duration took = Objects.requireNonNullElse(reach.rtt(), PATIENCE);
            best = Optional.of(
                    best.filter(before -> before.compareTo(took) <= 0).orElse(took));
        }
        return best;
    }
}
