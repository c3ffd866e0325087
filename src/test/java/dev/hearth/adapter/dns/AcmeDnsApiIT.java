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
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The responses are those of acme-dns (api.go and auth.go). */
class AcmeDnsApiIT {
    private static final String NAME = "8e5700ea.auth.example.org";

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "404|404 page not found|HTTP 404",
                "400|{\"error\": \"bad_txt\"}|HTTP 400 bad_txt",
                "401|<html>Authorization Required</html>|HTTP 401",
                "200|<html>Welcome to nginx</html>|HTTP 200"
            })
    void doesNotBlameAccountForOtherResponses(int status, String body, String detail) throws Exception {
        try (RecordedApiServer server = new RecordedApiServer();
                DnsApi api = open(server)) {
            server.on("POST /update", status, body);
            Problem problem = assertThrows(
                            ProblemException.class, () -> api.addTxtRecord(api.findZone(NAME), NAME, "value"))
                    .problem();
            assertEquals(ProblemCode.ACME_DNS_UPDATE_FAILED, problem.code());
            assertEquals(detail, problem.detail());
        }
    }

    @Test
    void updatesOwnRecordAndReportsRejectedAccount() throws Exception {
        try (RecordedApiServer server = new RecordedApiServer();
                DnsApi api = open(server)) {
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

    private static DnsApi open(RecordedApiServer server) throws ProblemException {
        return new DnsProviderApiFactory()
                .open(new DnsProvider.AcmeDns(server.uri().toString(), "user", NAME), Secret.of("password"));
    }
}
