package dev.stationmaster.desktop.cluster;

import dev.stationmaster.engine.contract.PemFiles;
import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Date;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.bouncycastle.asn1.ASN1ObjectIdentifier;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.ExtendedKeyUsage;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.Extensions;
import org.bouncycastle.asn1.x509.ExtensionsGenerator;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.asn1.x509.KeyUsage;
import org.bouncycastle.cert.X509v3CertificateBuilder;
import org.bouncycastle.cert.jcajce.JcaX509CertificateHolder;
import org.bouncycastle.cert.jcajce.JcaX509ExtensionUtils;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.bouncycastle.util.IPAddress;
import org.bouncycastle.util.io.pem.PemObject;
import org.bouncycastle.util.io.pem.PemWriter;

/// A cluster's own certificate authority, in a folder: `ca`, `server` and `client`, each as `NAME.pem` and
/// `NAME-key.pem`. Keys are P-256, which every client takes; the forms are those of RFC 5280.
///
/// @param cluster its name
record Authority(Path folder, String cluster) {
    static final String CA = "ca";
    static final String SERVER = "server";
    static final String CLIENT = "client";

    private static final Duration LIFE = Duration.ofDays(3650);

    /// Apple's systems refuse more than 825 days.
    private static final Duration SERVER_LIFE = Duration.ofDays(800);

    private static final Duration RENEWED_BEFORE = Duration.ofDays(30);
    private static final SecureRandom RANDOM = new SecureRandom();

    Path certificate(String whose) {
        return folder.resolve(whose + ".pem");
    }

    Path key(String whose) {
        return folder.resolve(whose + "-key.pem");
    }

    /// The CA that an earlier run created in the folder.
    ///
    /// @throws ClusterException if it is missing or about to expire
    static Authority existing(Path folder, Instant now) {
        return certify(folder, () -> {
            X509Certificate ca = PemFiles.certificates(folder.resolve(CA + ".pem"))[0];
            Authority authority =
                    new Authority(folder, ca.getSubjectX500Principal().getName().replaceAll("^CN=| " + CA + "$", ""));
            if (authority.isDue(CA, now)) {
                throw new GeneralSecurityException(
                        "the CA is only valid until " + ca.getNotAfter().toInstant());
            }
            return authority;
        });
    }

    /// Makes what is missing or ends soon, and the server's certificate also when it lacks one of the names.
    ///
    /// @param names of hosts, and addresses
    void provide(Set<String> names, Instant now) {
        provideWithoutServer(now);
        certify(folder, () -> {
            List<GeneralName> wanted = hostNames(names);
            if (isDue(SERVER, now) || !namesOf(read(SERVER)).containsAll(wanted)) {
                issue(SERVER, withNames(ofPurpose(KeyPurposeId.id_kp_serverAuth), wanted), now, SERVER_LIFE);
            }
            return this;
        });
    }

    /// Creates the CA and the client's certificate, if they are missing or expire soon.
    void provideWithoutServer(Instant now) {
        certify(folder, () -> {
            Files.createDirectories(folder);
            if (isDue(CA, now)) {
                requireGenerated(CA);
                requireGenerated(CLIENT);
                if (findForeign(SERVER).isEmpty()) {
                    Files.deleteIfExists(certificate(SERVER));
                }
                Files.deleteIfExists(certificate(CLIENT));
                issue(CA, ofAuthority(), now, LIFE);
            }
            if (isDue(CLIENT, now)) {
                issue(CLIENT, ofPurpose(KeyPurposeId.id_kp_clientAuth), now, LIFE);
            }
            return this;
        });
    }

    /// Returns the certificate and key of a node or gateway as PEM, valid for a server and for a client.
    String issueHost(String whose, List<String> hosts, List<String> uris, Instant now) {
        List<GeneralName> names = new ArrayList<>(hostNames(hosts));
        uris.forEach(uri -> names.add(new GeneralName(GeneralName.uniformResourceIdentifier, uri)));
        return certify(folder, () -> signHost(whose, names, now));
    }

    /// Like [#issueHost], for the names of an earlier certificate.
    String renewHost(String whose, Path earlier, Instant now) {
        return certify(folder, () -> signHost(whose, namesOf(PemFiles.certificates(earlier)[0]), now));
    }

    private String signHost(String whose, List<GeneralName> names, Instant now)
            throws IOException, GeneralSecurityException, OperatorCreationException {
        ExtensionsGenerator extensions = ofPurpose(KeyPurposeId.id_kp_serverAuth, KeyPurposeId.id_kp_clientAuth);
        Signed signed = sign(whose, withNames(extensions, names), now, SERVER_LIFE);
        return signed.certificate() + signed.key();
    }

    private interface Step<T> {
        T run() throws IOException, GeneralSecurityException, OperatorCreationException;
    }

    private static <T> T certify(Path folder, Step<T> step) {
        try {
            return step.run();
        } catch (IOException | GeneralSecurityException | OperatorCreationException cause) {
            throw ClusterException.failed(
                    "SM-TLS", "failed to create certificates in " + folder + ": " + cause.getMessage());
        } catch (IllegalArgumentException unusable) {
            throw ClusterException.failed("SM-TLS", String.valueOf(unusable.getMessage()));
        }
    }

    private static List<GeneralName> hostNames(Collection<String> hosts) {
        return hosts.stream()
                .map(name ->
                        new GeneralName(IPAddress.isValid(name) ? GeneralName.iPAddress : GeneralName.dNSName, name))
                .distinct()
                .toList();
    }

    private static ExtensionsGenerator withNames(ExtensionsGenerator extensions, List<GeneralName> names)
            throws IOException {
        extensions.addExtension(
                Extension.subjectAlternativeName, false, new GeneralNames(names.toArray(GeneralName[]::new)));
        return extensions;
    }

    private boolean isDue(String whose, Instant now) {
        return !Files.exists(certificate(whose))
                || read(whose).getNotAfter().toInstant().isBefore(now.plus(RENEWED_BEFORE))
                // Issued while the date was wrong. If the CA is not valid yet either, the date is more likely wrong
                // now.
                || (isNotYetValid(whose, now) && !isNotYetValid(CA, now));
    }

    private boolean isNotYetValid(String whose, Instant now) {
        return read(whose).getNotBefore().toInstant().isAfter(now);
    }

    private X509Certificate read(String whose) {
        return PemFiles.certificates(certificate(whose))[0];
    }

    private static List<GeneralName> namesOf(X509Certificate certificate) throws GeneralSecurityException {
        GeneralNames names = GeneralNames.fromExtensions(
                new JcaX509CertificateHolder(certificate).getExtensions(), Extension.subjectAlternativeName);
        return names == null ? List.of() : List.of(names.getNames());
    }

    private static ExtensionsGenerator ofAuthority() throws IOException {
        ExtensionsGenerator extensions = new ExtensionsGenerator();
        extensions.addExtension(Extension.basicConstraints, true, new BasicConstraints(0));
        extensions.addExtension(Extension.keyUsage, true, new KeyUsage(KeyUsage.keyCertSign | KeyUsage.cRLSign));
        return extensions;
    }

    private ExtensionsGenerator ofPurpose(KeyPurposeId... purposes) throws IOException, GeneralSecurityException {
        ExtensionsGenerator extensions = new ExtensionsGenerator();
        extensions.addExtension(Extension.basicConstraints, true, new BasicConstraints(false));
        extensions.addExtension(Extension.keyUsage, true, new KeyUsage(KeyUsage.digitalSignature));
        extensions.addExtension(Extension.extendedKeyUsage, false, new ExtendedKeyUsage(purposes));
        extensions.addExtension(
                Extension.authorityKeyIdentifier,
                false,
                new JcaX509ExtensionUtils().createAuthorityKeyIdentifier(read(CA)));
        return extensions;
    }

    /// The certificate goes first and comes last, so that what was interrupted is repeated.
    private void issue(String whose, ExtensionsGenerator extensions, Instant now, Duration life)
            throws IOException, GeneralSecurityException, OperatorCreationException {
        requireGenerated(whose);
        Signed signed = sign(whose, extensions, now, life);
        Files.deleteIfExists(certificate(whose));
        JsonFile.writeText(key(whose), signed.key());
        JsonFile.writeText(certificate(whose), signed.certificate());
    }

    private void requireGenerated(String whose) {
        findForeign(whose).ifPresent(file -> {
            throw ClusterException.failed(
                    "SM-TLS",
                    file
                            + " was not created by Stationmaster, which needs that name for a generated certificate or key;"
                            + " move the file away. To serve your own certificate, name it with --tls-cert and --tls-key");
        });
    }

    private Optional<Path> findForeign(String whose) {
        return GeneratedPem.findForeign(certificate(whose), key(whose), cluster);
    }

    /// Both as PEM.
    private record Signed(String certificate, String key) {}

    private Signed sign(String whose, ExtensionsGenerator extensions, Instant now, Duration life)
            throws IOException, GeneralSecurityException, OperatorCreationException {
        KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
        generator.initialize(256);
        KeyPair keys = generator.generateKeyPair();
        extensions.addExtension(
                Extension.subjectKeyIdentifier,
                false,
                new JcaX509ExtensionUtils().createSubjectKeyIdentifier(keys.getPublic()));
        X509v3CertificateBuilder builder = new JcaX509v3CertificateBuilder(
                name(CA),
                new BigInteger(127, RANDOM),
                // The clocks of clients may be behind.
                Date.from(now.minus(Duration.ofDays(1))),
                Date.from(now.plus(life)),
                name(whose),
                keys.getPublic());
        Extensions all = extensions.generate();
        for (ASN1ObjectIdentifier id : all.getExtensionOIDs()) {
            builder.addExtension(all.getExtension(id));
        }
        PrivateKey issuerKey = whose.equals(CA) ? keys.getPrivate() : PemFiles.key(key(CA));
        byte[] signed = builder.build(new JcaContentSignerBuilder("SHA256withECDSA").build(issuerKey))
                .getEncoded();
        return new Signed(
                pem("CERTIFICATE", signed), pem("PRIVATE KEY", keys.getPrivate().getEncoded()));
    }

    private X500Name name(String whose) {
        return new X500Name("CN=" + cluster + " " + whose);
    }

    static String pem(String kind, byte[] content) {
        StringWriter text = new StringWriter();
        try (PemWriter writer = new PemWriter(text)) {
            writer.writeObject(new PemObject(kind, content));
        } catch (IOException impossible) {
            throw new UncheckedIOException(impossible);
        }
        return text.toString();
    }
}
