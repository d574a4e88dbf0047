package dev.stationmaster.engine.contract;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.Signature;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import org.bouncycastle.asn1.ASN1Encodable;
import org.bouncycastle.asn1.ASN1ObjectIdentifier;
import org.bouncycastle.asn1.ASN1Primitive;
import org.bouncycastle.asn1.DERNull;
import org.bouncycastle.asn1.pkcs.PKCSObjectIdentifiers;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.bouncycastle.asn1.pkcs.RSAPrivateKey;
import org.bouncycastle.asn1.sec.ECPrivateKey;
import org.bouncycastle.asn1.sec.SECObjectIdentifiers;
import org.bouncycastle.asn1.x509.AlgorithmIdentifier;
import org.bouncycastle.asn1.x9.X9ObjectIdentifiers;
import org.bouncycastle.openssl.PEMParser;
import org.bouncycastle.openssl.jcajce.JcaPEMKeyConverter;
import org.bouncycastle.util.io.pem.PemObject;

/// Reads certificates and unencrypted private keys (PKCS #8, PKCS #1 for RSA, SEC 1 for EC) from PEM files. One file
/// may hold both. For other formats the error names the command that converts them.
public final class PemFiles {
    private static final List<String> ALGORITHMS = List.of("RSA", "EC", "EdDSA");
    private static final List<ASN1Encodable> CURVES =
            List.of(SECObjectIdentifiers.secp256r1, SECObjectIdentifiers.secp384r1, SECObjectIdentifiers.secp521r1);

    private PemFiles() {}

    /// @throws IllegalArgumentException naming the file that cannot be used
    public static X509Certificate[] certificates(Path file) {
        PemFile pem = PemFile.read(file, PemFile.Purpose.CERTIFICATE);
        List<X509Certificate> found = new ArrayList<>();
        try {
            CertificateFactory factory = CertificateFactory.getInstance("X.509");
            for (PemObject block : pem.blocks(PEMParser.TYPE_CERTIFICATE::equals)) {
                found.add((X509Certificate) factory.generateCertificate(new ByteArrayInputStream(block.getContent())));
            }
        } catch (CertificateException e) {
            throw pem.invalid("contains a corrupt certificate: " + e.getMessage(), e);
        }
        if (found.isEmpty()) {
            throw pem.blocks(PEMParser.TYPE_PKCS7::equals).isEmpty()
                    ? pem.missing()
                    : pem.needsConversion("is a PKCS #7 bundle", "openssl pkcs7 -print_certs");
        }
        return found.toArray(X509Certificate[]::new);
    }

    /// @throws IllegalArgumentException naming the file that cannot be used
    public static PrivateKey key(Path file) {
        PemFile pem = PemFile.read(file, PemFile.Purpose.KEY);
        List<PemObject> keys = pem.blocks(type -> type.endsWith(PEMParser.TYPE_PRIVATE_KEY));
        if (keys.isEmpty()) {
            throw pem.missing();
        }
        PemObject block = keys.stream()
                .filter(key -> !isEncrypted(key))
                .findFirst()
                .orElseThrow(() -> pem.needsConversion("is encrypted with a password", "openssl pkey"));
        String unsupported = "contains a corrupt or unsupported key (" + block.getType()
                + "); supported key types are RSA, EC and EdDSA";
        PrivateKeyInfo info;
        try {
            info = keyInfo(block, pem);
        } catch (IOException | RuntimeException e) {
            // The ASN.1 parser reports malformed input with several unchecked exceptions.
            throw pem.invalid(unsupported, e);
        }
        checkCurve(info.getPrivateKeyAlgorithm(), pem);
        PrivateKey key;
        try {
            key = new JcaPEMKeyConverter().getPrivateKey(info);
        } catch (IOException e) {
            throw pem.invalid(unsupported, e);
        }
        if (!ALGORITHMS.contains(key.getAlgorithm())) {
            throw pem.invalid(unsupported, null);
        }
        return key;
    }

    /// The key of a certificate.
    ///
    /// @throws IllegalArgumentException also when the file holds another one
    public static PrivateKey keyOf(X509Certificate certificate, Path file) {
        PrivateKey key = key(file);
        if (!fits(key, certificate.getPublicKey())) {
            throw new IllegalArgumentException("key file " + file + " does not match the certificate "
                    + certificate.getSubjectX500Principal() + ", the first one in the certificate file");
        }
        return key;
    }

    private static boolean fits(PrivateKey key, PublicKey known) {
        try {
            Signature signature = Signature.getInstance(
                    switch (key.getAlgorithm()) {
                        case "RSA" -> "SHA256withRSA";
                        case "EC" -> "SHA256withECDSA";
                        default -> "EdDSA";
                    });
            signature.initSign(key);
            signature.update(known.getEncoded());
            byte[] signed = signature.sign();
            signature.initVerify(known);
            signature.update(known.getEncoded());
            return signature.verify(signed);
        } catch (GeneralSecurityException ofAnotherKind) {
            return false;
        }
    }

    /// In OpenSSL's traditional format, headers mark an encrypted key.
    private static boolean isEncrypted(PemObject key) {
        return key.getType().equals(PEMParser.TYPE_ENCRYPTED_PRIVATE_KEY)
                || !key.getHeaders().isEmpty();
    }

    private static PrivateKeyInfo keyInfo(PemObject block, PemFile pem) throws IOException {
        return switch (block.getType()) {
            case PEMParser.TYPE_PRIVATE_KEY -> PrivateKeyInfo.getInstance(block.getContent());
            case PEMParser.TYPE_RSA_PRIVATE_KEY ->
                new PrivateKeyInfo(
                        new AlgorithmIdentifier(PKCSObjectIdentifiers.rsaEncryption, DERNull.INSTANCE),
                        RSAPrivateKey.getInstance(block.getContent()));
            case PEMParser.TYPE_EC_PRIVATE_KEY -> ecKeyInfo(ECPrivateKey.getInstance(block.getContent()), pem);
            default -> throw new IOException("unsupported PEM type " + block.getType());
        };
    }

    /// The curve is named in the key, or else in a block of its own.
    private static PrivateKeyInfo ecKeyInfo(ECPrivateKey key, PemFile pem) throws IOException {
        ASN1Encodable curve = key.getParametersObject();
        if (curve == null) {
            curve = ASN1Primitive.fromByteArray(
                    pem.blocks(PEMParser.TYPE_EC_PARAMETERS::equals).getFirst().getContent());
        }
        return new PrivateKeyInfo(new AlgorithmIdentifier(X9ObjectIdentifiers.id_ecPublicKey, curve), key);
    }

    private static void checkCurve(AlgorithmIdentifier algorithm, PemFile pem) {
        if (!algorithm.getAlgorithm().equals(X9ObjectIdentifiers.id_ecPublicKey)) {
            return;
        }
        if (!(algorithm.getParameters() instanceof ASN1ObjectIdentifier curve)) {
            throw pem.needsConversion("has explicit curve parameters", "openssl ec -param_enc named_curve");
        }
        if (!CURVES.contains(curve)) {
            throw pem.invalid("uses the unsupported curve " + curve + "; use P-256, P-384 or P-521", null);
        }
    }
}
