package dev.stationmaster.engine.contract;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.stationmaster.testing.Checkout;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.security.spec.ECGenParameterSpec;
import java.util.Base64;
import java.util.List;
import org.bouncycastle.asn1.ASN1Object;
import org.bouncycastle.asn1.ASN1ObjectIdentifier;
import org.bouncycastle.asn1.sec.ECPrivateKey;
import org.bouncycastle.asn1.sec.SECNamedCurves;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class PemFilesTest {
    private static final Path FILES = Checkout.path("broker-engine/api/src/test/resources/tls");

    @TempDir
    Path folder;

    private Path file(String text) throws IOException {
        return Files.writeString(folder.resolve("given.pem"), text);
    }

    private static String pem(String type, String body) {
        return "-----BEGIN " + type + "-----\n" + body + "\n-----END " + type + "-----\n";
    }

    private static String pem(String type, ASN1Object content) throws IOException {
        return pem(type, Base64.getMimeEncoder().encodeToString(content.getEncoded()));
    }

    private Path keyFile(PrivateKey key) throws IOException {
        return file(pem("PRIVATE KEY", Base64.getMimeEncoder().encodeToString(key.getEncoded())));
    }

    @ParameterizedTest
    @ValueSource(strings = {"EC", "Ed25519", "Ed448"})
    void readsPkcs8Keys(String algorithm) throws Exception {
        PrivateKey key =
                KeyPairGenerator.getInstance(algorithm).generateKeyPair().getPrivate();
        assertThat(PemFiles.key(keyFile(key))).isEqualTo(key);
    }

    @Test
    void rejectsAKeyThatCannotSign() throws Exception {
        Path file =
                keyFile(KeyPairGenerator.getInstance("X25519").generateKeyPair().getPrivate());
        assertThatIllegalArgumentException()
                .isThrownBy(() -> PemFiles.key(file))
                .withMessageContaining("supported key types");
    }

    @Test
    void readsABundleInAnyLayout() throws Exception {
        String bundle = Files.readString(FILES.resolve("server.pem"))
                + pem("DH PARAMETERS", "AAAA")
                + Files.readString(FILES.resolve("server-pkcs1.key"))
                + "subject=CN = the authority\n"
                + Files.readString(FILES.resolve("ca.pem"));
        for (String text : List.of(
                bundle, "\uFEFF" + bundle, bundle.replace("\n", "\r\n"), bundle.indent(2), bundle.replace('\n', ' '))) {
            assertThat(PemFiles.certificates(file(text)))
                    .containsExactly(
                            PemFiles.certificates(FILES.resolve("server.pem"))[0],
                            PemFiles.certificates(FILES.resolve("ca.pem"))[0]);
            assertThat(PemFiles.key(file(text))).isEqualTo(PemFiles.key(FILES.resolve("server.key")));
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ENCRYPTED PRIVATE KEY | AAAA                         | encrypted with a password
            EC PRIVATE KEY        | Proc-Type: 4,ENCRYPTED~~AAAA | convert it with: openssl pkey -in
            RSA PRIVATE KEY       | MAA=                         | corrupt or unsupported key
            EC PRIVATE KEY        | MAA=                         | corrupt or unsupported key
            OPENSSH PRIVATE KEY   | AAAA                         | (OPENSSH PRIVATE KEY)
            PRIVATE KEY           | AAAA                         | corrupt or unsupported key
            PRIVATE KEY           | ''                           | corrupt or unsupported key
            PRIVATE KEY           | ?!                           | is not valid PEM
            PUBLIC KEY            | AAAA                         | does not contain a private key in PEM format (found: PUBLIC KEY)
            """)
    void namesTheFileAndWhatIsWrongWithItsKey(String type, String body, String problem) throws Exception {
        Path file = file(pem(type, body.replace('~', '\n')));
        assertThatIllegalArgumentException()
                .isThrownBy(() -> PemFiles.key(file))
                .withMessageContainingAll("given.pem", problem);
    }

    @ParameterizedTest
    @ValueSource(strings = {"secp384r1", "secp521r1"})
    void readsSec1KeysWithTheCurveInsideOrBefore(String curve) throws Exception {
        KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
        generator.initialize(new ECGenParameterSpec(curve));
        var key = (java.security.interfaces.ECPrivateKey)
                generator.generateKeyPair().getPrivate();
        int bits = key.getParams().getOrder().bitLength();
        ASN1ObjectIdentifier oid = SECNamedCurves.getOID(curve);
        for (String text : List.of(
                pem("EC PRIVATE KEY", new ECPrivateKey(bits, key.getS(), oid)),
                pem("EC PARAMETERS", oid) + pem("EC PRIVATE KEY", new ECPrivateKey(bits, key.getS())))) {
            var read = (java.security.interfaces.ECPrivateKey) PemFiles.key(file(text));
            assertThat(read.getS()).isEqualTo(key.getS());
            assertThat(read.getParams().getCurve()).isEqualTo(key.getParams().getCurve());
        }
    }

    @Test
    void namesACurveThatCannotBeUsed() throws Exception {
        Path named =
                file(pem("EC PRIVATE KEY", new ECPrivateKey(256, BigInteger.TEN, SECNamedCurves.getOID("secp256k1"))));
        assertThatIllegalArgumentException()
                .isThrownBy(() -> PemFiles.key(named))
                .withMessageContaining("unsupported curve");
        Path explicit = file(
                pem("EC PRIVATE KEY", new ECPrivateKey(256, BigInteger.TEN, SECNamedCurves.getByName("secp256r1"))));
        assertThatIllegalArgumentException()
                .isThrownBy(() -> PemFiles.key(explicit))
                .withMessageContaining("-param_enc named_curve");
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-16", "UTF-16LE", "x-UTF-16LE-BOM", "UTF-32", "windows-1252", "Shift_JIS"})
    void readsAnyEncodingOfTheTextAroundTheKey(String charset) throws Exception {
        String text = "friendlyName: Société 東京\r\n" + Files.readString(FILES.resolve("server.key")) + "\r\n\r\n";
        Path file = Files.write(folder.resolve("given.pem"), text.getBytes(Charset.forName(charset)));
        assertThat(PemFiles.key(file)).isEqualTo(PemFiles.key(FILES.resolve("server.key")));
    }

    @Test
    void namesTheCommandThatConvertsABinaryFile() throws Exception {
        Path certificate =
                Files.write(folder.resolve("a.cer"), PemFiles.certificates(FILES.resolve("ca.pem"))[0].getEncoded());
        Path key = Files.write(
                folder.resolve("a.key"),
                KeyPairGenerator.getInstance("Ed25519")
                        .generateKeyPair()
                        .getPrivate()
                        .getEncoded());
        assertThatIllegalArgumentException()
                .isThrownBy(() -> PemFiles.certificates(certificate))
                .withMessageContainingAll("DER format", "openssl x509 -inform DER -in \"" + certificate);
        assertThatIllegalArgumentException()
                .isThrownBy(() -> PemFiles.key(key))
                .withMessageContaining("openssl pkey -inform DER");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> PemFiles.key(FILES.resolve("client.p12")))
                .withMessageContainingAll("PKCS #12", "openssl pkcs12 -nocerts -nodes");
    }

    @Test
    void refusesAFilePastTheLimit() throws Exception {
        Path file = Files.write(folder.resolve("given.pem"), new byte[4_200_000]);
        assertThatIllegalArgumentException()
                .isThrownBy(() -> PemFiles.certificates(file))
                .withMessageContainingAll("4,200,000", "4,194,304");
    }
}
