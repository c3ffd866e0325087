// SPDX-License-Identifier: Apache-2.0
package dev.hearth.adapter.dns;

import com.fasterxml.jackson.databind.JsonNode;
import dev.hearth.domain.network.Ipv4;
import dev.hearth.domain.platform.DnsProvider;
import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.port.DnsApi;
import dev.hearth.port.DnsApi.DnsZone;
import java.net.URI;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;

/** Client for Cloudflare's API v4. It uses an API token, never the global API key, which has unrestricted access. */
record CloudflareApi(RestClient rest) implements DnsApi {
    static final TokenApiAdapter ADAPTER = new TokenApiAdapter(
            new DnsProvider.Cloudflare(), URI.create("https://api.cloudflare.com/client/v4"), CloudflareApi::new);

    private static final DnsProviderProblems PROVIDER = DnsProviderProblems.of(ADAPTER.provider());
    private static final int TTL = 60;
    private static final String ACTIVE = "active";
    private static final Set<Integer> RECORD_EXISTS_CODES = Set.of(81057, 81058);
    private static final int RECORD_NOT_FOUND_CODE = 81044;

    private record TxtRecord(String id, String value) {}

    @Override
    public DnsZone findZone(String name) throws ProblemException, InterruptedException {
        List<DnsZone> active = new ArrayList<>();
        Optional<Problem> inactive = Optional.empty();
        for (int page = 1, pages = 1; page <= pages; page++) {
            JsonNode body = requireSuccess(rest.get("/zones?per_page=50&page=" + page), "Zone:Read", name)
                    .body();
            for (JsonNode entry : body.path("result")) {
                DnsZone zone = new DnsZone(
                        entry.path("id").asText(), entry.path("name").asText());
                String status = entry.path("status").asText(ACTIVE);
                if (status.equals(ACTIVE)) {
                    active.add(zone);
                } else if (("." + name).endsWith("." + zone.name())) {
                    inactive = Optional.of(PROVIDER.zoneMissing(name, List.of(zone))
                            .withArg("code", "inactive")
                            .withArg("status", status));
                }
            }
            pages = body.path("result_info").path("total_pages").asInt(1);
        }
        try {
            return PROVIDER.findEnclosingZone(name, active);
        } catch (ProblemException missing) {
            throw inactive.map(Problem::asException).orElse(missing);
        }
    }

    @Override
    public List<String> listTxtRecords(DnsZone zone, String name) throws ProblemException, InterruptedException {
        return records(zone, name).stream().map(TxtRecord::value).toList();
    }

    @Override
    public void addTxtRecord(DnsZone zone, String name, String value) throws ProblemException, InterruptedException {
        RestClient.JsonResponse response = rest.post(
                "/zones/" + zone.id() + "/dns_records",
                Map.of("type", "TXT", "name", name, "content", TxtRecordCodec.quote(value), "ttl", TTL));
        if (errorCodes(response.body()).stream().noneMatch(RECORD_EXISTS_CODES::contains)) {
            requireSuccess(response, "DNS:Edit", name);
        }
    }

    @Override
    public void removeTxtRecord(DnsZone zone, String name, String value) throws ProblemException, InterruptedException {
        for (TxtRecord txtRecord : records(zone, name)) {
            if (txtRecord.value().equals(value)) {
                RestClient.JsonResponse response =
                        rest.delete("/zones/" + zone.id() + "/dns_records/" + txtRecord.id());
                if (!errorCodes(response.body()).contains(RECORD_NOT_FOUND_CODE)) {
                    requireSuccess(response, "DNS:Edit", name);
                }
            }
        }
    }

    @Override
    public List<String> listAddressRecords(DnsZone zone, String name) throws ProblemException, InterruptedException {
        return requireSuccess(
                        rest.get(
                                "/zones/" + zone.id() + "/dns_records?per_page=100&name=" + RestClient.urlEncode(name)),
                        "DNS:Read",
                        name)
                .body()
                .path("result")
                .valueStream()
                .filter(record -> ADDRESS_TYPES.contains(record.path("type").asText()))
                .map(record -> record.path("type").asText() + " "
                        + record.path("content").asText())
                .toList();
    }

    @Override
    public void createAddressRecord(DnsZone zone, String name, Ipv4 address)
            throws ProblemException, InterruptedException {
        // Cloudflare's proxy cannot reach a private address.
        Map<String, Object> record =
                Map.of("type", "A", "name", name, "content", address.toString(), "ttl", ADDRESS_TTL, "proxied", false);
        requireSuccess(rest.post("/zones/" + zone.id() + "/dns_records", record), "DNS:Edit", name);
    }

    private List<TxtRecord> records(DnsZone zone, String name) throws ProblemException, InterruptedException {
        RestClient.JsonResponse response = requireSuccess(
                rest.get("/zones/" + zone.id() + "/dns_records?type=TXT&per_page=100&name="
                        + RestClient.urlEncode(name)),
                "DNS:Read",
                name);
        List<TxtRecord> records = new ArrayList<>();
        response.body()
                .path("result")
                .forEach(record -> records.add(new TxtRecord(
                        record.path("id").asText(),
                        TxtRecordCodec.unquote(record.path("content").asText()))));
        return records;
    }

    private static RestClient.JsonResponse requireSuccess(
            RestClient.JsonResponse response, String permission, String name) throws ProblemException {
        if (response.isSuccessful() && response.body().path("success").asBoolean()) {
            return response;
        }
        throw toProblem(response, permission, name).asException();
    }

    /**
     * Maps error codes: 6003 is a malformed header, 1000 and 9109 an unknown token, and 9109 and 10000 a missing
     * permission (Cloudflare, "Troubleshooting API tokens").
     */
    private static Problem toProblem(RestClient.JsonResponse response, String permission, String name) {
        Set<Integer> codes = errorCodes(response.body());
        String detail = "HTTP " + response.status() + " " + response.body().path("errors");
        boolean invalid = detail.contains("Invalid access token") || detail.contains("Invalid API Token");
        if (codes.contains(6003)) {
            return PROVIDER.malformedCredential().withDetail(detail);
        }
        Matcher ipFilter = DnsProvider.Cloudflare.IP_FILTER_ERROR.matcher(detail);
        if (ipFilter.find()) {
            return PROVIDER.blockedByIpFilter(ipFilter.group(1)).withDetail(detail);
        }
        boolean unauthenticated = codes.contains(10000) && permission.equals("Zone:Read");
        if (response.status() == 401 || invalid || unauthenticated) {
            return PROVIDER.unknownCredential("API token").withDetail(detail);
        }
        return response.status() == 403
                ? PROVIDER.forbidden(permission).withDetail(detail)
                : PROVIDER.rejected(name, detail);
    }

    private static Set<Integer> errorCodes(JsonNode body) {
        Set<Integer> codes = new HashSet<>();
        body.path("errors").forEach(error -> codes.add(error.path("code").asInt()));
        return codes;
    }

    @Override
    public void close() {
        rest.close();
    }
}
