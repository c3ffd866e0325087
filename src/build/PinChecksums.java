// SPDX-License-Identifier: Apache-2.0

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.URI;
import java.net.URLConnection;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.DigestInputStream;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Downloads every file of a releases.yaml and pins its checksum: {@code java src/build/PinChecksums.java FILE}. The
 * file is unchanged if a download fails, or contradicts an existing pin or one of the listed checksum files.
 */
public final class PinChecksums {
    private static final Pattern ENTRY = Pattern.compile("\\{url: \"([^\"]+)\"(?:, sha256: \"([0-9a-f]{64})\")?}");
    private static final Pattern CHECKSUM_FILE = Pattern.compile("\"([^\"]+/sha256sum-[a-z0-9]+\\.txt)\"");
    private static final int TIMEOUT_MILLIS = 30_000;

    private PinChecksums() {}

    public static void main(String[] args) throws NoSuchAlgorithmException {
        if (args.length != 1) {
            System.err.println("Usage: java src/build/PinChecksums.java resources/releases.yaml");
            System.exit(2);
        }
        try {
            Path file = Path.of(args[0]);
            Files.writeString(file, pin(Files.readString(file)));
        } catch (IOException e) {
            System.err.println("No checksums were pinned: " + e);
            System.exit(1);
        }
    }

    private static String pin(String yaml) throws IOException, NoSuchAlgorithmException {
        if (ENTRY.matcher(yaml).results().count()
                != Pattern.compile("\\burl:").matcher(yaml).results().count()) {
            throw new IOException("every download must be written as {url: \"...\"}");
        }
        StringBuilder published = new StringBuilder();
        for (MatchResult list : CHECKSUM_FILE.matcher(yaml).results().toList()) {
            try (InputStream in = open(list.group(1))) {
                published
                        .append(new String(in.readAllBytes(), StandardCharsets.UTF_8))
                        .append('\n');
            }
        }
        StringBuilder pinned = new StringBuilder();
        Matcher entry = ENTRY.matcher(yaml);
        while (entry.find()) {
            String url = entry.group(1);
            String actual = sha256(url);
            List<String> expected =
                    entry.group(2) != null ? List.of(entry.group(2)) : listedChecksums(published.toString(), url);
            if (!expected.stream().allMatch(actual::equals)) {
                throw new IOException(url + " has the checksum " + actual + ", expected " + expected);
            }
            System.out.println(actual + "  " + url);
            entry.appendReplacement(
                    pinned, Matcher.quoteReplacement("{url: \"" + url + "\", sha256: \"" + actual + "\"}"));
        }
        return entry.appendTail(pinned).toString();
    }

    private static List<String> listedChecksums(String published, String url) {
        String name = url.substring(url.lastIndexOf('/') + 1);
        return published
                .lines()
                .map(line -> line.strip().split("\\s+"))
                .filter(fields -> fields.length == 2 && fields[1].equals(name))
                .map(fields -> fields[0])
                .toList();
    }

    private static String sha256(String url) throws IOException, NoSuchAlgorithmException {
        MessageDigest digest = MessageDigest.getInstance("SHA-256");
        URLConnection connection = connect(url);
        try (InputStream in = new DigestInputStream(connection.getInputStream(), digest)) {
            long size = in.transferTo(OutputStream.nullOutputStream());
            if (size == 0 || size < connection.getContentLengthLong()) {
                throw new IOException(url + " ended after " + size + " bytes");
            }
        }
        return HexFormat.of().formatHex(digest.digest());
    }

    private static InputStream open(String url) throws IOException {
        return connect(url).getInputStream();
    }

    private static URLConnection connect(String url) throws IOException {
        URLConnection connection = URI.create(url).toURL().openConnection();
        connection.setConnectTimeout(TIMEOUT_MILLIS);
        connection.setReadTimeout(TIMEOUT_MILLIS);
        if (String.valueOf(connection.getContentType()).startsWith("text/html")) {
            throw new IOException(url + " returned a web page");
        }
        return connection;
    }
}
