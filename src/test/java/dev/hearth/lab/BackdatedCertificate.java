// SPDX-License-Identifier: Apache-2.0
package dev.hearth.lab;

import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;

/** Replaces a certificate with one that has the same key, subject and issuer but different validity dates. */
final class BackdatedCertificate {
    private static final DateTimeFormatter ASN1 =
            DateTimeFormatter.ofPattern("yyyyMMddHHmmss'Z'").withZone(ZoneOffset.UTC);

    private BackdatedCertificate() {}

    /**
     * Returns a shell script to run on the machine that has the files.
     *
     * @param certificate path of the certificate and its key, without {@code .crt} or {@code .key}
     * @param issuer path of the CA's certificate and key, likewise
     * @param age time since the certificate became valid
     * @param remaining time until it expires; negative for an expired certificate
     */
    static String script(String certificate, String issuer, Duration age, Duration remaining) {
        Instant now = Instant.now();
        // openssl-ca(1) is the only OpenSSL 3.0 command that can set a start date in the past.
        return """
                set -eu
                dir=$(mktemp -d)
                : >"$dir/index"
                printf '%%s\\n' '[ca]' 'default_ca=own' '[own]' "database=$dir/index" "new_certs_dir=$dir" \\
                  'rand_serial=yes' 'default_md=sha256' 'policy=any' 'copy_extensions=copyall' 'unique_subject=no' \\
                  '[any]' 'commonName=optional' >"$dir/config"
                openssl x509 -x509toreq -copy_extensions copyall -in '%1$s.crt' -signkey '%1$s.key' \\
                  -out "$dir/request" 2>/dev/null
                openssl ca -batch -notext -preserveDN -config "$dir/config" -in "$dir/request" \\
                  -cert '%2$s.crt' -keyfile '%2$s.key' -startdate %3$s -enddate %4$s \\
                  -out "$dir/new" 2>"$dir/errors" || { cat "$dir/errors"; exit 1; }
                cat '%2$s.crt' >>"$dir/new"
                cat "$dir/new" >'%1$s.crt'
                rm -r "$dir"
                """.formatted(certificate, issuer, ASN1.format(now.minus(age)), ASN1.format(now.plus(remaining)));
    }
}
