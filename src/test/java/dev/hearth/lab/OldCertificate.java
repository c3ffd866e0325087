// SPDX-License-Identifier: Apache-2.0
package dev.hearth.lab;

import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;

/**
 * Puts a certificate in the place of another that is the same but for its dates: signed anew by the same authority, for
 * the same key.
 */
final class OldCertificate {
    private static final DateTimeFormatter ASN1 =
            DateTimeFormatter.ofPattern("yyyyMMddHHmmss'Z'").withZone(ZoneOffset.UTC);

    /** openssl-ca(1) is the one command that dates back. */
    private static final String SIGN = """
            set -eu
            folder=$(mktemp -d)
            : >"$folder/index"
            printf '%%s\\n' '[ca]' 'default_ca=own' '[own]' "database=$folder/index" "new_certs_dir=$folder" 'rand_serial=yes' 'default_md=sha256' \\
              'policy=any' 'copy_extensions=copyall' 'unique_subject=no' '[any]' 'commonName=optional' >"$folder/config"
            openssl x509 -x509toreq -copy_extensions copyall -in '%1$s.crt' -signkey '%1$s.key' -out "$folder/request" 2>/dev/null
            openssl ca -batch -notext -preserveDN -config "$folder/config" -in "$folder/request" -cert '%2$s.crt' -keyfile '%2$s.key' \\
              -startdate %3$s -enddate %4$s -out "$folder/new" 2>"$folder/said" || { cat "$folder/said"; exit 1; }
            cat '%2$s.crt' >>"$folder/new"
            cat "$folder/new" >'%1$s.crt'
            rm -r "$folder"
            """;

    private OldCertificate() {}

    /**
     * As shell commands, for where the files are.
     *
     * @param certificate path without {@code .crt} and {@code .key}
     * @param authority the same of who signs
     * @param age since it holds
     * @param left until it ends; negative when it has ended
     */
    static String script(String certificate, String authority, Duration age, Duration left) {
        Instant now = Instant.now();
        return SIGN.formatted(certificate, authority, ASN1.format(now.minus(age)), ASN1.format(now.plus(left)));
    }
}
