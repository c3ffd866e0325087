// SPDX-License-Identifier: Apache-2.0
package dev.hearth.adapter.recoverykit;

import com.exceptionfactory.jagged.FileKey;
import com.exceptionfactory.jagged.RecipientStanza;
import com.exceptionfactory.jagged.RecipientStanzaReader;
import com.exceptionfactory.jagged.RecipientStanzaWriter;
import com.exceptionfactory.jagged.framework.codec.CanonicalBase64;
import com.exceptionfactory.jagged.framework.crypto.CipherKey;
import com.exceptionfactory.jagged.framework.crypto.EncryptedFileKey;
import com.exceptionfactory.jagged.framework.crypto.FileKeyDecryptorFactory;
import com.exceptionfactory.jagged.framework.crypto.FileKeyEncryptorFactory;
import com.password4j.ScryptFunction;
import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.domain.secret.Secret;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import javax.crypto.AEADBadTagException;

/**
 * Implements age's scrypt recipient type (age-encryption.org/v1, "The scrypt recipient type"), which wraps the file key
 * with a key derived from the passphrase. The scrypt function comes from password4j, and the cipher from jagged.
 *
 * <p>jagged's {@code jagged-scrypt} module could replace this class, but version 1.0.0 of it could not be resolved for
 * Hearth's build, so it is untested with Hearth. A replacement needs two additions. It must tell a wrong passphrase
 * from a malformed stanza, for which that module throws the same exception type. It must also cache the result of the
 * key derivation ({@link ScryptKeyCache}), which that module does not expose.
 */
final class ScryptRecipient implements RecipientStanzaWriter, RecipientStanzaReader {
    private static final String TYPE = "scrypt";
    private static final byte[] LABEL = "age-encryption.org/v1/scrypt".getBytes(StandardCharsets.US_ASCII);
    /** The same as age's default: about one second and 256 MiB. */
    static final int DEFAULT_WORK_FACTOR = 18;
    /** The highest accepted work factor, so that an untrusted file cannot exhaust memory. */
    private static final int MAX_WORK_FACTOR = 20;

    private static final int SALT_BYTES = 16;
    private static final int KEY_BYTES = 32;
    private static final int BLOCK_SIZE = 8;

    private final Secret passphrase;
    private final int workFactor;
    private final ScryptKeyCache.Derivation derivation;

    ScryptRecipient(Secret passphrase) {
        this(passphrase, DEFAULT_WORK_FACTOR, ScryptRecipient::deriveKey);
    }

    /** @param workFactor the base-2 logarithm of scrypt's N, from 1 to 20, used when writing */
    ScryptRecipient(Secret passphrase, int workFactor, ScryptKeyCache.Derivation derivation) {
        this.passphrase = passphrase;
        this.workFactor = workFactor;
        this.derivation = derivation;
    }

    /** The passphrase is wrong, or the header was modified. */
    static final class WrongPassphraseException extends GeneralSecurityException {
        private static final long serialVersionUID = 1L;
    }

    /** The file's work factor needs more memory than the heap has. */
    static final class NotEnoughMemoryException extends GeneralSecurityException {
        private static final long serialVersionUID = 1L;
        private final int workFactor;

        NotEnoughMemoryException(int workFactor, OutOfMemoryError cause) {
            super("not enough memory for the scrypt work factor " + workFactor, cause);
            this.workFactor = workFactor;
        }

        ProblemException toProblem(Path file) {
            String mebibytes = String.valueOf(((128L * BLOCK_SIZE) << workFactor) >> 20);
            return Problem.blocking(ProblemCode.SCRYPT_MEMORY)
                    .withArg("path", file)
                    .withArg("found", workFactor)
                    .withArg("required", mebibytes)
                    .asException(this);
        }
    }

    @Override
    public Iterable<RecipientStanza> getRecipientStanzas(FileKey fileKey) throws GeneralSecurityException {
        byte[] salt = new byte[SALT_BYTES];
        new SecureRandom().nextBytes(salt);
        EncryptedFileKey wrapped = new FileKeyEncryptorFactory()
                .newFileKeyEncryptor()
                .getEncryptedFileKey(fileKey, wrappingKey(salt, workFactor));
        String text = new String(CanonicalBase64.getEncoder().encode(salt), StandardCharsets.US_ASCII);
        return List.of(new Stanza(List.of(text, String.valueOf(workFactor)), wrapped.getEncoded()));
    }

    @Override
    public FileKey getFileKey(Iterable<RecipientStanza> stanzas) throws GeneralSecurityException {
        Iterator<RecipientStanza> iterator = stanzas.iterator();
        RecipientStanza stanza = iterator.hasNext() ? iterator.next() : new Stanza(List.of(), new byte[0]);
        // The specification requires an scrypt stanza to be the only one. Otherwise another recipient could have
        // created the file.
        if (iterator.hasNext()
                || !stanza.getType().equals(TYPE)
                || stanza.getArguments().size() != 2) {
            throw new GeneralSecurityException("expected exactly one scrypt stanza with two arguments");
        }
        byte[] salt = parseSalt(stanza.getArguments().getFirst());
        int fileWorkFactor = parseWorkFactor(stanza.getArguments().getLast());
        if (stanza.getBody().length != KEY_BYTES) {
            throw new GeneralSecurityException("invalid wrapped key length: " + stanza.getBody().length);
        }
        try {
            return new FileKeyDecryptorFactory()
                    .newFileKeyDecryptor()
                    .getFileKey(new EncryptedFileKey(stanza.getBody()), wrappingKey(salt, fileWorkFactor));
        } catch (AEADBadTagException e) {
            throw new WrongPassphraseException();
        }
    }

    private static byte[] parseSalt(String text) throws GeneralSecurityException {
        try {
            byte[] salt = CanonicalBase64.getDecoder().decode(text.getBytes(StandardCharsets.US_ASCII));
            if (salt.length == SALT_BYTES) {
                return salt;
            }
        } catch (IllegalArgumentException e) {
            throw new GeneralSecurityException("the salt is not valid Base64", e);
        }
        throw new GeneralSecurityException("invalid salt length");
    }

    private static int parseWorkFactor(String text) throws GeneralSecurityException {
        if (!text.matches("[1-9][0-9]?") || Integer.parseInt(text) > MAX_WORK_FACTOR) {
            throw new GeneralSecurityException("the work factor must be between 1 and " + MAX_WORK_FACTOR);
        }
        return Integer.parseInt(text);
    }

    private CipherKey wrappingKey(byte[] salt, int logN) throws GeneralSecurityException {
        try {
            return new CipherKey(derivation.derive(passphrase, salt, logN));
        } catch (OutOfMemoryError e) {
            // scrypt allocates one large array, so the failure leaves the rest of the heap usable.
            throw new NotEnoughMemoryException(logN, e);
        }
    }

    static byte[] deriveKey(Secret passphrase, byte[] salt, int logN) throws GeneralSecurityException {
        byte[] salted = Arrays.copyOf(LABEL, LABEL.length + salt.length);
        System.arraycopy(salt, 0, salted, LABEL.length, salt.length);
        byte[] plain = passphrase.reveal();
        try {
            return ScryptFunction.getInstance(1 << logN, BLOCK_SIZE, 1, KEY_BYTES)
                    .scrypt(plain, salted, KEY_BYTES);
        } finally {
            Arrays.fill(plain, (byte) 0);
        }
    }

    private static final class Stanza implements RecipientStanza {
        private final List<String> arguments;
        private final byte[] body;

        Stanza(List<String> arguments, byte[] body) {
            this.arguments = arguments;
            this.body = body;
        }

        @Override
        public String getType() {
            return arguments.isEmpty() ? "" : TYPE;
        }

        @Override
        public List<String> getArguments() {
            return arguments;
        }

        @Override
        public byte[] getBody() {
            return body.clone();
        }
    }
}
