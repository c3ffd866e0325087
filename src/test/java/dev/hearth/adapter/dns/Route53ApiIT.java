// SPDX-License-Identifier: Apache-2.0
package dev.hearth.adapter.dns;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearth.domain.platform.DnsProvider;
import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.domain.problem.RetryHint;
import dev.hearth.domain.secret.Secret;
import dev.hearth.port.DnsApi;
import dev.hearth.port.DnsApi.DnsZone;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests against responses in the format of the Route 53 API reference. The error messages are those reported by users
 * of cert-manager and lego.
 */
class Route53ApiIT {
    private static final String BY_NAME = "GET /2013-04-01/hostedzonesbyname";
    private static final String RECORDS =
            "GET /2013-04-01/hostedzone/Z111/rrset?name=_x.home.example.com.&type=TXT&maxitems=1";
    private static final String CHANGE = "POST /2013-04-01/hostedzone/Z111/rrset/";
    private static final String NAME = "_x.home.example.com";
    private static final DnsZone ZONE = new DnsZone("Z111", "home.example.com");
    private final List<Duration> sleeps = new ArrayList<>();
    private RecordedApiServer aws;
    private DnsApi api;

    @BeforeEach
    void start() throws Exception {
        aws = new RecordedApiServer();
        aws.on("GET /2013-04-01/change/C2682N5HXP0BZ4", 200, xml("GetChangeResponse", CHANGE_INFO));
        api = open(null);
    }

    @AfterEach
    void stop() {
        api.close();
        aws.close();
    }

    @Test
    void readsPaginatedZonesAndSkipsPrivateOnes() throws Exception {
        aws.on(
                BY_NAME,
                200,
                xml(
                        "ListHostedZonesByNameResponse",
                        zones("/hostedzone/Z000", "example.com.", false) + "<IsTruncated>true</IsTruncated>"
                                + "<NextDNSName>home.example.com.</NextDNSName><NextHostedZoneId>ZPRIVATE</NextHostedZoneId><MaxItems>1</MaxItems>"));
        aws.on(
                BY_NAME + "?dnsname=home.example.com.&hostedzoneid=ZPRIVATE",
                200,
                xml(
                        "ListHostedZonesByNameResponse",
                        "<HostedZones>" + zone("/hostedzone/ZPRIVATE", "home.example.com.", true)
                                + zone("/hostedzone/Z111", "home.example.com.", false)
                                + zone("/hostedzone/ZSECRET", "example.org.", true)
                                + "</HostedZones><IsTruncated>false</IsTruncated><MaxItems>100</MaxItems>"));
        assertEquals(ZONE, api.findZone(NAME));
        assertEquals(new DnsZone("Z000", "example.com"), api.findZone("nothome.example.com"));
        assertEquals(
                "example.com, home.example.com",
                assertProblem(ProblemCode.DNS_ZONE_MISSING, () -> api.findZone("example.org"))
                        .args()
                        .get("zones"));
    }

    @Test
    void readsZoneNameFromFirstRecordSetWhenIdIsGiven() throws Exception {
        aws.on(
                "GET /2013-04-01/hostedzone/Z111/rrset?maxitems=1",
                200,
                xml(
                        "ListResourceRecordSetsResponse",
                        "<ResourceRecordSets><ResourceRecordSet><Name>home.example.com.</Name><Type>NS</Type><TTL>172800</TTL><ResourceRecords>"
                                + "<ResourceRecord><Value>ns-2048.awsdns-64.com.</Value></ResourceRecord></ResourceRecords></ResourceRecordSet></ResourceRecordSets>"
                                + "<IsTruncated>false</IsTruncated><MaxItems>1</MaxItems>"));
        try (DnsApi withZoneId = open("/hostedzone/Z111")) {
            assertEquals(ZONE, withZoneId.findZone(NAME));
            assertProblem(ProblemCode.DNS_ZONE_MISSING, () -> withZoneId.findZone("example.com"));
        }
    }

    @Test
    void addsValueToExistingRecordSet() throws Exception {
        aws.on(RECORDS, 200, recordSet("_x.home.example.com.", 300, "\"one\""))
                .on(CHANGE, 200, xml("ChangeResourceRecordSetsResponse", CHANGE_INFO));
        api.addTxtRecord(ZONE, NAME, "two");
        String request = aws.requests.get(1);
        assertTrue(request.contains("<Action>UPSERT</Action>") && request.contains("<TTL>300</TTL>"), request);
        assertTrue(
                request.contains("<Value>&quot;one&quot;</Value>")
                        && request.contains("<Value>&quot;two&quot;</Value>"),
                request);
        assertEquals("GET /2013-04-01/change/C2682N5HXP0BZ4", aws.requests.getLast());
    }

    @Test
    void doesNotDuplicateExistingValue() throws Exception {
        aws.on(RECORDS, 200, recordSet("_x.home.example.com.", 60, "\"one\""));
        api.addTxtRecord(ZONE, NAME, "one");
        assertEquals(List.of(RECORDS), aws.requests);
        assertEquals(List.of("one"), api.listTxtRecords(ZONE, NAME));
    }

    @Test
    void ignoresReturnedRecordSetWithDifferentName() throws Exception {
        aws.on(RECORDS, 200, recordSet("_y.home.example.com.", 60, "\"other\""));
        assertEquals(List.of(), api.listTxtRecords(ZONE, NAME));
        api.removeTxtRecord(ZONE, NAME, "other");
        assertEquals(List.of(RECORDS, RECORDS), aws.requests);
    }

    @Test
    void deletesExactRecordSetWhenRemovingLastValue() throws Exception {
        aws.on(RECORDS, 200, recordSet("_x.home.example.com.", 300, "\"one\""))
                .on(CHANGE, 200, xml("ChangeResourceRecordSetsResponse", CHANGE_INFO));
        api.removeTxtRecord(ZONE, NAME, "one");
        assertTrue(
                aws.requests.get(1).contains("<Action>DELETE</Action>")
                        && aws.requests.get(1).contains("<TTL>300</TTL>"),
                aws.requests::toString);
    }

    @Test
    void comparesValuesAfterUnescaping() throws Exception {
        aws.on(RECORDS, 200, recordSet("_x.home.example.com.", 60, "\"o\\156e\""));
        api.addTxtRecord(ZONE, NAME, "one");
        assertEquals(List.of(RECORDS), aws.requests);
    }

    @Test
    void keepsOtherValuesOnRemove() throws Exception {
        aws.on(RECORDS, 200, recordSet("_x.home.example.com.", 60, "\"one\"", "\"two\""))
                .on(CHANGE, 200, xml("ChangeResourceRecordSetsResponse", CHANGE_INFO));
        api.removeTxtRecord(ZONE, NAME, "one");
        assertTrue(
                aws.requests.get(1).contains("<Action>UPSERT</Action>")
                        && !aws.requests.get(1).contains("&quot;one&quot;"),
                aws.requests::toString);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            403 | InvalidClientTokenId        | The security token included in the request is invalid.                                                                                                | DNS_CREDENTIAL_UNKNOWN
            403 | SignatureDoesNotMatch       | The request signature we calculated does not match the signature you provided. Check your AWS Secret Access Key and signing method.                  | DNS_SECRET_WRONG
            403 | SignatureDoesNotMatch       | Signature expired: 20261122T150000Z is now earlier than 20261122T151000Z (20261122T151500Z - 5 min.)                                                   | DNS_CLOCK
            403 | SignatureDoesNotMatch       | Signature not yet current: 20261122T170000Z is still later than 20261122T152000Z (20261122T151500Z + 5 min.)                                           | DNS_CLOCK
            403 | RequestExpired              | Request has expired.                                                                                                                                   | DNS_CLOCK
            403 | AccessDenied                | User: arn:aws:iam::1:user/x is not authorized to perform: route53:ListHostedZonesByName because no identity-based policy allows the action             | DNS_CREDENTIAL_FORBIDDEN
            404 | NoSuchHostedZone            | No hosted zone found with ID: Z0                                                                                                                       | DNS_ZONE_MISSING
            400 | InvalidChangeBatch          | [RRSet of type TXT with DNS name _x.home.example.com. is not permitted because a conflicting RRSet of type CNAME exists]                               | DNS_REJECTED
            500 | InternalFailure             | We encountered an internal error. Please try again.                                                                                                    | DNS_UNREACHABLE
            """)
    void mapsErrorResponsesToProblems(int status, String code, String message, ProblemCode expected) {
        aws.on(BY_NAME, status, error(code, message));
        Problem problem = assertProblem(expected, () -> api.findZone(NAME));
        assertEquals(expected == ProblemCode.DNS_UNREACHABLE ? RetryHint.SOON : RetryHint.AFTER_FIX, problem.retry());
    }

    @Test
    void includesKeyIdDeniedActionAndClockTimesInProblems() {
        AwsErrorMapper errorMapper = new AwsErrorMapper("AKIAIOSFODNN7EXAMPLE", "route53.amazonaws.com");
        assertEquals(
                "AKIAIOSFODNN7EXAMPLE",
                errorMapper
                        .toProblem(403, "InvalidClientTokenId", "", NAME)
                        .args()
                        .get("credential"));
        assertEquals(
                "route53:ChangeResourceRecordSets (arn:aws:route53:::hostedzone/Z111)",
                errorMapper
                        .toProblem(
                                403,
                                "AccessDenied",
                                "User: arn:aws:iam::1:user/x is not authorized to perform: route53:ChangeResourceRecordSets on resource: arn:aws:route53:::hostedzone/Z111"
                                        + " because no identity-based policy allows the route53:ChangeResourceRecordSets action",
                                NAME)
                        .args()
                        .get("permission"));
        Problem clockSkew = errorMapper.toProblem(
                403,
                "SignatureDoesNotMatch",
                "Signature expired: 20261122T150000Z is now earlier than 20261122T151000Z (20261122T151500Z - 5 min.)",
                NAME);
        assertEquals("2026-11-22T15:00:00Z", clockSkew.args().get("found"));
        assertEquals("2026-11-22T15:15:00Z", clockSkew.args().get("required"));
    }

    @Test
    void retriesThrottledRequestsThenFails() throws Exception {
        String throttlingError = error("Throttling", "Rate exceeded");
        aws.on(BY_NAME, 400, throttlingError)
                .on(BY_NAME, 400, throttlingError)
                .on(
                        BY_NAME,
                        200,
                        xml(
                                "ListHostedZonesByNameResponse",
                                zones("/hostedzone/Z111", "home.example.com.", false)
                                        + "<IsTruncated>false</IsTruncated><MaxItems>100</MaxItems>"));
        assertEquals(ZONE, api.findZone(NAME));
        assertEquals(2, sleeps.size());
        aws.on(RECORDS, 400, throttlingError);
        assertEquals(
                RetryHint.SOON,
                assertProblem(
                                ProblemCode.DNS_THROTTLED,
                                () -> new DnsZone(
                                        "", api.listTxtRecords(ZONE, NAME).toString()))
                        .retry());
        assertEquals(6, sleeps.size());
    }

    @Test
    void findsWildcardRecordUnderItsEscapedName() throws Exception {
        String sets = "<ResourceRecordSet><Name>%s.home.example.com.</Name><Type>A</Type><TTL>60</TTL><ResourceRecords>"
                + "<ResourceRecord><Value>%s</Value></ResourceRecord></ResourceRecords></ResourceRecordSet>";
        aws.on(
                "GET /2013-04-01/hostedzone/Z111/rrset?name=%2A.home.example.com.&maxitems=100",
                200,
                xml(
                        "ListResourceRecordSetsResponse",
                        "<ResourceRecordSets>" + sets.formatted("\\052", "192.168.5.9")
                                + sets.formatted("nas", "192.168.5.40") + "</ResourceRecordSets>"));
        assertEquals(List.of("A 192.168.5.9"), api.listAddressRecords(ZONE, "*.home.example.com"));
    }

    private DnsApi open(String zoneId) throws ProblemException {
        return new DnsProviderApiFactory(
                        new DnsProviderEndpoints(aws.uri(), aws.uri()), new RateLimitRetry(sleeps::add))
                .open(
                        new DnsProvider.Route53("AKIAIOSFODNN7EXAMPLE", zoneId, "us-east-1"),
                        Secret.of("wJalrXUtnFEMI/K7MDENG/bPxRfiCYEXAMPLEKEY"));
    }

    private interface Call {
        DnsZone run() throws ProblemException, InterruptedException;
    }

    private static Problem assertProblem(ProblemCode code, Call call) {
        Problem problem = assertThrows(ProblemException.class, call::run).problem();
        assertEquals(code, problem.code(), problem::toString);
        return problem;
    }

    private static final String CHANGE_INFO =
            "<ChangeInfo><Id>/change/C2682N5HXP0BZ4</Id><Status>PENDING</Status><SubmittedAt>2026-11-22T15:00:00.000Z</SubmittedAt></ChangeInfo>";

    private static String zones(String id, String name, boolean privateZone) {
        return "<HostedZones>" + zone(id, name, privateZone) + "</HostedZones>";
    }

    private static String zone(String id, String name, boolean privateZone) {
        return "<HostedZone><Id>" + id + "</Id><Name>" + name
                + "</Name><CallerReference>mine</CallerReference><Config><Comment>c</Comment><PrivateZone>"
                + privateZone
                + "</PrivateZone></Config><ResourceRecordSetCount>2</ResourceRecordSetCount></HostedZone>";
    }

    private static String recordSet(String name, int ttl, String... values) {
        StringBuilder records = new StringBuilder();
        for (String value : values) {
            records.append("<ResourceRecord><Value>").append(value).append("</Value></ResourceRecord>");
        }
        return xml(
                "ListResourceRecordSetsResponse",
                "<ResourceRecordSets><ResourceRecordSet><Name>" + name + "</Name><Type>TXT</Type><TTL>" + ttl
                        + "</TTL><ResourceRecords>" + records
                        + "</ResourceRecords></ResourceRecordSet></ResourceRecordSets><IsTruncated>false</IsTruncated><MaxItems>1</MaxItems>");
    }

    private static String error(String code, String message) {
        return xml(
                "ErrorResponse",
                "<Error><Type>Sender</Type><Code>" + code + "</Code><Message>" + message + "</Message></Error>"
                        + "<RequestId>b25f48e8-84fd-11e6-80d9-574e0c4664cb</RequestId>");
    }

    private static String xml(String root, String content) {
        return "<?xml version=\"1.0\"?>\n<" + root + " xmlns=\"https://route53.amazonaws.com/doc/2013-04-01/\">"
                + content + "</" + root + ">";
    }
}
