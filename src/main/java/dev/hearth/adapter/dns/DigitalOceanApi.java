// SPDX-License-Identifier: Apache-2.0
package dev.hearth.adapter.dns;

import dev.hearth.domain.network.Ipv4;
import dev.hearth.domain.platform.DnsProvider;
import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.port.DnsApi;
import dev.hearth.port.DnsApi.DnsZone;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Client for DigitalOcean's API v2, using a personal access token. */
record DigitalOceanApi(RestClient rest) implements DnsApi {
    static final TokenApiAdapter ADAPTER = new TokenApiAdapter(
            new DnsProvider.DigitalOcean(), URI.create("https://api.digitalocean.com/v2"), DigitalOceanApi::new);

    private static final DnsProviderProblems PROVIDER = DnsProviderProblems.of(ADAPTER.provider());
    private static final int TTL = 60;
    private static final int PAGE_SIZE = 200;

    private record TxtRecord(String id, String value) {}

    @Override
    public DnsZone findZone(String name) throws ProblemException, InterruptedException {
        List<DnsZone> zones = new ArrayList<>();
        boolean hasNextPage = true;
        for (int page = 1; hasNextPage; page++) {
            RestClient.JsonResponse response =
                    requireSuccess(rest.get("/domains?per_page=" + PAGE_SIZE + "&page=" + page), "domain:read", name);
            response.body()
                    .path("domains")
                    .forEach(domain -> zones.add(new DnsZone(
                            domain.path("name").asText(), domain.path("name").asText())));
            hasNextPage = response.body().path("links").path("pages").has("next");
        }
        return PROVIDER.findEnclosingZone(name, zones);
    }

    @Override
    public List<String> listTxtRecords(DnsZone zone, String name) throws ProblemException, InterruptedException {
        return records(zone, name).stream().map(TxtRecord::value).toList();
    }

    @Override
    public void addTxtRecord(DnsZone zone, String name, String value) throws ProblemException, InterruptedException {
        if (!listTxtRecords(zone, name).contains(value)) {
            requireSuccess(
                    rest.post(
                            "/domains/" + zone.name() + "/records",
                            Map.of("type", "TXT", "name", relativeName(zone, name), "data", value, "ttl", TTL)),
                    "domain:create",
                    name);
        }
    }

    @Override
    public void removeTxtRecord(DnsZone zone, String name, String value) throws ProblemException, InterruptedException {
        for (TxtRecord txtRecord : records(zone, name)) {
            if (txtRecord.value().equals(value)) {
                RestClient.JsonResponse response =
                        rest.delete("/domains/" + zone.name() + "/records/" + txtRecord.id());
                if (response.status() != 404) {
                    requireSuccess(response, "domain:delete", name);
                }
            }
        }
    }

    @Override
    public List<String> listAddressRecords(DnsZone zone, String name) throws ProblemException, InterruptedException {
        return requireSuccess(
                        rest.get("/domains/" + zone.name() + "/records?per_page=" + PAGE_SIZE + "&name="
                                + RestClient.urlEncode(name)),
                        "domain:read",
                        name)
                .body()
                .path("domain_records")
                .valueStream()
                .filter(record -> record.path("name").asText().equals(relativeName(zone, name))
                        && ADDRESS_TYPES.contains(record.path("type").asText()))
                .map(record ->
                        record.path("type").asText() + " " + record.path("data").asText())
                .toList();
    }

    @Override
    public void createAddressRecord(DnsZone zone, String name, Ipv4 address)
            throws ProblemException, InterruptedException {
        Map<String, Object> record =
                Map.of("type", "A", "name", relativeName(zone, name), "data", address.toString(), "ttl", ADDRESS_TTL);
        requireSuccess(rest.post("/domains/" + zone.name() + "/records", record), "domain:create", name);
    }

    private List<TxtRecord> records(DnsZone zone, String name) throws ProblemException, InterruptedException {
        RestClient.JsonResponse response = requireSuccess(
                rest.get("/domains/" + zone.name() + "/records?type=TXT&per_page=" + PAGE_SIZE + "&name="
                        + RestClient.urlEncode(name)),
                "domain:read",
                name);
        List<TxtRecord> records = new ArrayList<>();
        response.body().path("domain_records").forEach(record -> {
            // Filter by name here too. The API's name filter is a recent addition, and where it is not supported, the
            // response contains all TXT records.
            if (record.path("name").asText().equals(relativeName(zone, name))
                    && record.path("type").asText().equals("TXT")) {
                records.add(new TxtRecord(
                        record.path("id").asText(),
                        TxtRecordCodec.unquote(record.path("data").asText())));
            }
        });
        return records;
    }

    /** Returns the name relative to the zone. The apex is {@code @}. */
    private static String relativeName(DnsZone zone, String name) {
        return name.equals(zone.name())
                ? "@"
                : name.substring(0, name.length() - zone.name().length() - 1);
    }

    private static RestClient.JsonResponse requireSuccess(
            RestClient.JsonResponse response, String permission, String name) throws ProblemException {
        if (response.isSuccessful()) {
            return response;
        }
        String detail =
                "HTTP " + response.status() + " " + response.body().path("id").asText() + " "
                        + response.body().path("message").asText();
        Problem problem = switch (response.status()) {
            case 401 -> PROVIDER.unknownCredential("personal access token");
            case 403 -> PROVIDER.forbidden(permission);
            default -> PROVIDER.rejected(name, "");
        };
        throw problem.withDetail(detail).asException();
    }

    @Override
    public void close() {
        rest.close();
    }
}
