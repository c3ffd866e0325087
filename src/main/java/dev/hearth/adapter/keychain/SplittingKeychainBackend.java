// SPDX-License-Identifier: Apache-2.0
package dev.hearth.adapter.keychain;

import dev.hearth.domain.problem.ProblemException;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * Spreads content that is too long for one entry over several. The account's own entry then holds an index of the
 * parts. Each write uses new parts and replaces the index last, so a failure leaves the previous content readable.
 */
record SplittingKeychainBackend(KeychainBackend entries, int maxLength) implements KeychainBackend {
    /** Credential Manager stores 2,560 bytes (CRED_MAX_CREDENTIAL_BLOB_SIZE), and java-keyring writes UTF-16. */
    static final int CREDENTIAL_MANAGER_MAX_LENGTH = 1280;

    private static final Pattern INDEX = Pattern.compile("parts:([0-9a-f]{8}):(\\d{1,4})");

    @Override
    public String get(String account) throws ProblemException, InterruptedException {
        String entry = entries.get(account);
        StringBuilder content = new StringBuilder();
        for (String part : partAccounts(account, entry)) {
            content.append(entries.get(part));
        }
        return content.isEmpty() ? entry : content.toString();
    }

    @Override
    public void set(String account, String content) throws ProblemException, InterruptedException {
        List<String> oldParts = storedParts(account);
        List<String> pieces = split(content);
        String entry = pieces.size() <= 1
                ? content
                : "parts:" + UUID.randomUUID().toString().substring(0, 8) + ":" + pieces.size();
        List<String> parts = partAccounts(account, entry);
        try {
            for (int i = 0; i < parts.size(); i++) {
                entries.set(parts.get(i), pieces.get(i));
            }
            entries.set(account, entry);
        } catch (ProblemException e) {
            deleteParts(parts);
            throw e;
        }
        deleteParts(oldParts);
    }

    @Override
    public void delete(String account) throws ProblemException, InterruptedException {
        deleteParts(storedParts(account));
        entries.delete(account);
    }

    /** Splits between code points, because half of a surrogate pair cannot be encoded. */
    private List<String> split(String content) {
        List<String> pieces = new ArrayList<>();
        int start = 0;
        while (start < content.length()) {
            int end = Math.min(start + maxLength, content.length());
            if (end < content.length() && Character.isLowSurrogate(content.charAt(end))) {
                end--;
            }
            pieces.add(content.substring(start, end));
            start = end;
        }
        return pieces;
    }

    private List<String> storedParts(String account) throws InterruptedException {
        try {
            return partAccounts(account, entries.get(account));
        } catch (ProblemException e) {
            // There is no entry yet. If the keychain is unavailable instead, the next call reports it.
            return List.of();
        }
    }

    private void deleteParts(List<String> parts) throws InterruptedException {
        for (String part : parts) {
            try {
                entries.delete(part);
            } catch (ProblemException e) {
                // The part was never written, or the user has deleted it.
            }
        }
    }

    private static List<String> partAccounts(String account, String entry) {
        Matcher index = INDEX.matcher(entry);
        return index.matches()
                ? IntStream.rangeClosed(1, Integer.parseInt(index.group(2)))
                        .mapToObj(part -> account + "-" + index.group(1) + "-" + part)
                        .toList()
                : List.of();
    }
}
