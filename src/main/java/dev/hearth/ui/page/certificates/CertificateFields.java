// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.certificates;

import dev.hearth.domain.cluster.ClusterDraft;
import dev.hearth.domain.cluster.ClusterDraft.AcmeDns;
import dev.hearth.domain.cluster.ClusterDraft.Certificates;
import dev.hearth.domain.cluster.ClusterDraft.Dns01;
import dev.hearth.domain.cluster.ClusterDraft.Rfc2136;
import dev.hearth.domain.cluster.ClusterDraft.Route53;
import dev.hearth.ui.draft.DraftModel;
import dev.hearth.ui.draft.FieldModel;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.Function;

/** Creates the field models of the Certificates page, bound to the draft and keyed by path. */
final class CertificateFields {
    private final DraftModel model;
    private final Map<String, FieldModel> fields = new LinkedHashMap<>();

    CertificateFields(DraftModel model) {
        this.model = model;

        addField("provider", Certificates::provider, Certificates::withProvider);
        addField("domain", Certificates::domain, Certificates::withDomain);
        addField("email", Certificates::email, Certificates::withEmail);
        addField(
                "challenge-cname",
                c -> c.dns01().challengeCname(),
                (c, text) -> c.withDns01(new Dns01(text, c.dns01().dnsOverHttps())));
        addField(
                "dns-over-https",
                c -> c.dns01().dnsOverHttps(),
                (c, text) -> c.withDns01(new Dns01(c.dns01().challengeCname(), text)));
        addField(
                "acme-dns.server",
                c -> c.acmeDns().server(),
                (c, text) -> c.withAcmeDns(new AcmeDns(text, c.acmeDns().username())));
        addField(
                "acme-dns.username",
                c -> c.acmeDns().username(),
                (c, text) -> c.withAcmeDns(new AcmeDns(c.acmeDns().server(), text)));
        addRoute53Field("access-key-id", Route53::accessKeyId, (r, text) -> new Route53(text, r.zone(), r.region()));
        addRoute53Field("zone", Route53::zone, (r, text) -> new Route53(r.accessKeyId(), text, r.region()));
        addRoute53Field("region", Route53::region, (r, text) -> new Route53(r.accessKeyId(), r.zone(), text));
        addRfc2136Field("server", Rfc2136::server, (r, text) -> new Rfc2136(text, r.keyName(), r.algorithm()));
        addRfc2136Field("key-name", Rfc2136::keyName, (r, text) -> new Rfc2136(r.server(), text, r.algorithm()));
        addRfc2136Field("algorithm", Rfc2136::algorithm, (r, text) -> new Rfc2136(r.server(), r.keyName(), text));
    }

    Map<String, FieldModel> fields() {
        return fields;
    }

    private void addField(
            String key, Function<Certificates, String> getter, BiFunction<Certificates, String, Certificates> setter) {
        fields.put(
                "certificates." + key,
                FieldModel.at(
                        model,
                        "certificates." + key,
                        draft -> getter.apply(draft.platform().certificates()),
                        (draft, text) -> withCertificates(
                                draft, setter.apply(draft.platform().certificates(), text))));
    }

    private void addRoute53Field(
            String key, Function<Route53, String> getter, BiFunction<Route53, String, Route53> setter) {
        addField(
                "route53." + key,
                c -> getter.apply(c.route53()),
                (c, text) -> c.withRoute53(setter.apply(c.route53(), text)));
    }

    private void addRfc2136Field(
            String key, Function<Rfc2136, String> getter, BiFunction<Rfc2136, String, Rfc2136> setter) {
        addField(
                "rfc2136." + key,
                c -> getter.apply(c.rfc2136()),
                (c, text) -> c.withRfc2136(setter.apply(c.rfc2136(), text)));
    }

    private static ClusterDraft withCertificates(ClusterDraft draft, Certificates changed) {
        return draft.withPlatform(draft.platform().withCertificates(changed));
    }
}
