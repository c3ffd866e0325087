// SPDX-License-Identifier: Apache-2.0
package dev.hearth.adapter.keychain;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.domain.secret.Secret;
import dev.hearth.domain.secret.SecretRef;
import java.util.HashMap;
import java.util.Map;

/** What stands in an entry; apart from the keychain, so that no library is loaded before there is one to read. */
final class Entry {
    private Entry() {}

    static String of(Map<SecretRef, Secret> secrets) {
        ObjectNode content = new ObjectMapper().createObjectNode();
        secrets.forEach((ref, secret) -> content.put(ref.name(), secret.revealText()));
        return content.toString();
    }

    /** @throws ProblemException KEYCHAIN_SILENT: what others wrote there is no password of ours */
    static Map<SecretRef, Secret> read(String content) throws ProblemException {
        Map<SecretRef, Secret> secrets = new HashMap<>();
        try {
            new ObjectMapper()
                    .readTree(content)
                    .properties()
                    .forEach(each -> secrets.put(
                            new SecretRef(each.getKey()),
                            Secret.of(each.getValue().asText())));
            return secrets;
        } catch (JsonProcessingException | IllegalArgumentException e) {
            // Not as a cause: it quotes what it cannot read.
            throw Problem.warning(ProblemCode.KEYCHAIN_SILENT, Map.of())
                    .detail("an entry that Hearth did not write")
                    .asException();
        }
    }
}
