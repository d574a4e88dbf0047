package dev.stationmaster.engine.contract;

import dev.stationmaster.engine.input.TextFiles;
import java.io.IOException;
import java.io.StringReader;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.bouncycastle.util.encoders.DecoderException;
import org.bouncycastle.util.io.pem.PemObject;
import org.bouncycastle.util.io.pem.PemReader;
import org.jspecify.annotations.Nullable;

/// The blocks of one PEM file, and the errors that name it. Text around the blocks may be in any encoding.
final class PemFile {
    private static final int BYTES_MAX = 4 << 20;
    private static final Pattern BOUNDARY = Pattern.compile("-----(?:BEGIN|END) [^-\\r\\n]+-----");

    /// In hexadecimal: a DER sequence with a long or indefinite length, which starts with version 3 in PKCS #12.
    private static final Pattern PKCS12 = Pattern.compile("30(80|81..|82....|83......)020103");

    /// What the file is read for.
    enum Purpose {
        CERTIFICATE("certificate", "openssl x509 -inform DER", "openssl pkcs12 -nokeys"),
        KEY("key", "openssl pkey -inform DER", "openssl pkcs12 -nocerts -nodes");

        private final String noun;
        private final String fromDer;
        private final String fromPkcs12;

        Purpose(String noun, String fromDer, String fromPkcs12) {
            this.noun = noun;
            this.fromDer = fromDer;
            this.fromPkcs12 = fromPkcs12;
        }
    }

    private final Path file;
    private final Purpose purpose;
    private final List<PemObject> blocks = new ArrayList<>();

    private PemFile(Path file, Purpose purpose) {
        this.file = file;
        this.purpose = purpose;
    }

    /// @throws IllegalArgumentException if the file is unreadable, too large, corrupt or in a binary format
    static PemFile read(Path file, Purpose purpose) {
        byte[] bytes = TextFiles.readBytes(file, BYTES_MAX);
        PemFile pem = new PemFile(file, purpose);
        Charset charset = TextFiles.wideEncoding(bytes).orElse(StandardCharsets.ISO_8859_1);
        pem.parse(new String(bytes, charset));
        if (pem.blocks.isEmpty()) {
            pem.rejectBinaryFormats(HexFormat.of().formatHex(bytes, 0, Math.min(bytes.length, 8)));
        }
        return pem;
    }

    List<PemObject> blocks(Predicate<String> type) {
        return blocks.stream().filter(block -> type.test(block.getType())).toList();
    }

    IllegalArgumentException invalid(String problem, @Nullable Throwable cause) {
        return new IllegalArgumentException(purpose.noun + " file " + file + " " + problem, cause);
    }

    IllegalArgumentException missing() {
        List<String> types =
                blocks.stream().map(PemObject::getType).distinct().limit(5).toList();
        return invalid(
                "does not contain a " + (purpose == Purpose.KEY ? "private key" : "certificate") + " in PEM format"
                        + (types.isEmpty() ? "" : " (found: " + String.join(", ", types) + ")"),
                null);
    }

    IllegalArgumentException needsConversion(String problem, String command) {
        return invalid(
                "%s, which is not supported; convert it with: %s -in \"%s\" -out converted-%s.pem"
                        .formatted(problem, command, file, purpose.noun),
                null);
    }

    private void parse(String text) {
        // The reader finds a boundary only on a line of its own: not indented, nor after a byte-order mark.
        try (PemReader reader =
                new PemReader(new StringReader(BOUNDARY.matcher(text).replaceAll("\n$0\n")))) {
            for (PemObject block = reader.readPemObject(); block != null; block = reader.readPemObject()) {
                blocks.add(block);
            }
        } catch (IOException | DecoderException e) {
            throw invalid("is not valid PEM: " + e.getMessage(), e);
        }
    }

    private void rejectBinaryFormats(String firstBytes) {
        if (PKCS12.matcher(firstBytes).lookingAt()) {
            throw needsConversion("is in PKCS #12 format", purpose.fromPkcs12);
        }
        if (firstBytes.startsWith("308") || firstBytes.matches("30..0201.*")) {
            throw needsConversion("is in DER format", purpose.fromDer);
        }
        if (firstBytes.startsWith("feedfeed")) {
            throw invalid(
                    "is a Java keystore (JKS), which is not supported; convert it with keytool -importkeystore"
                            + " -deststoretype PKCS12, then with " + purpose.fromPkcs12,
                    null);
        }
    }
}
