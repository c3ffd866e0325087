// SPDX-License-Identifier: Apache-2.0
package dev.hearth.adapter.dns;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearth.domain.platform.DnsProvider;
import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.domain.secret.Secret;
import dev.hearth.port.DnsApi;
import java.util.List;
import org.junit.jupiter.api.Test;

class AcmeDnsApiIT {
    private static final String NAME = "8e5700ea.auth.example.org";

    @Test
    void updatesOwnRecordAndReportsRejectedAccount() throws Exception {
        try (RecordedApiServer server = new RecordedApiServer();
                DnsApi api = new DnsProviderApiFactory()
                        .open(new DnsProvider.AcmeDns(server.uri().toString(), "user", NAME), Secret.of("password"))) {
            server.on("POST /update", 200, "{\"txt\": \"value\"}")
                    .on("POST /update", 401, "{\"error\": \"forbidden\"}");
            DnsApi.DnsZone zone = api.findZone(NAME);
            assertEquals("auth.example.org", zone.name());

            api.addTxtRecord(zone, NAME, "value");
            assertTrue(server.requests.getFirst().contains("\"subdomain\":\"8e5700ea\""), server.requests::toString);
            assertEquals(List.of("user password"), server.apiKeys);

            Problem problem = assertThrows(ProblemException.class, () -> api.addTxtRecord(zone, NAME, "value"))
                    .problem();
            assertEquals(ProblemCode.ACME_DNS_UNAUTHORIZED, problem.code());
            assertEquals("HTTP 401 forbidden", problem.detail());
        }
    }
}
