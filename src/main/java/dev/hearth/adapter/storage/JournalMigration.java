// SPDX-License-Identifier: Apache-2.0
package dev.hearth.adapter.storage;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.hearth.domain.message.StepFact;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Upgrades journal lines from earlier releases, which describe a step's result only as an English sentence, by parsing
 * the sentence into a {@link StepFact}. This is the only code that parses text written by Hearth. The patterns describe
 * journals that already exist, so they must not change when the wording in the text bundles does.
 */
final class JournalMigration {
    private static final Pattern SSH = Pattern.compile("ssh (.+)");
    private static final Pattern CONDITION = Pattern.compile("(\\w+)=(\\w+)");
    private static final Pattern BINARY = Pattern.compile("(\\w+) sha256 ");
    private static final Pattern FAILOVER = Pattern.compile("(\\S*) -> (\\S+), API silent ([0-9.]+) s");
    private static final Pattern IMAGE_DRIFT = Pattern.compile(".*?with another image than planned: (.+)");
    private static final Pattern K3S_LEFT = Pattern.compile("(\\S+) not reachable, k3s still on its disk");

    private JournalMigration() {}

    /** Adds {@code facts} and {@code affectsAllNodes} to a line that lacks them. */
    static void addMissingFacts(ObjectNode line) {
        if (line.has("evidence") && !line.has("facts")) {
            String step = line.path("step").asText();
            Optional<StepFact> fact = parseFact(
                    step.substring(step.indexOf('/') + 1), line.path("evidence").asText());
            line.set(
                    "facts",
                    RunEventJsonBinding.MAPPER.valueToTree(fact.stream().toArray(StepFact[]::new)));
        }
        for (JsonNode element : line.path("changes")) {
            if (element instanceof ObjectNode change && !change.has("affectsAllNodes")) {
                change.put(
                        "affectsAllNodes",
                        change.path("verb").asText().equals("change")
                                && change.path("subject").asText().startsWith("DaemonSet "));
            }
        }
    }

    private static Optional<StepFact> parseFact(String action, String evidence) {
        return switch (action) {
            case "connect" -> match(SSH, evidence).map(found -> new StepFact.SshConnection(found.group(1)));
            case "ready", "join-server", "join-agent" ->
                Optional.of(new StepFact.NodeConditions(CONDITION
                        .matcher(evidence)
                        .results()
                        .collect(Collectors.toMap(
                                found -> found.group(1), found -> found.group(2), (first, last) -> last))));
            case "download-k3s" ->
                Optional.of(new StepFact.CachedBinaries(BINARY.matcher(evidence)
                        .results()
                        .map(found -> found.group(1))
                        .toList()));
            case "failover" ->
                match(FAILOVER, evidence)
                        .map(found -> new StepFact.Failover(found.group(1), found.group(2), found.group(3)));
            case "repository" -> match(IMAGE_DRIFT, evidence).map(found -> new StepFact.ImageDrift(found.group(1)));
            case "uninstall" -> match(K3S_LEFT, evidence).map(found -> new StepFact.K3sLeftInstalled(found.group(1)));
            default -> Optional.empty();
        };
    }

    private static Optional<Matcher> match(Pattern pattern, String text) {
        return Optional.of(pattern.matcher(text)).filter(Matcher::matches);
    }
}
