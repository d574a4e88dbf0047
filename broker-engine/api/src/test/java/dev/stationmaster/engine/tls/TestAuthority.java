package dev.stationmaster.engine.tls;

import dev.stationmaster.engine.contract.NodeCertificates;
import dev.stationmaster.engine.contract.TlsFiles;
import java.io.IOException;
import java.io.Writer;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.time.Duration;
import java.time.Instant;
import java.util.Date;
import org.bouncycastle.asn1.ASN1Encodable;
import org.bouncycastle.asn1.ASN1ObjectIdentifier;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.bouncycastle.util.io.pem.PemObject;
import org.bouncycastle.util.io.pem.PemWriter;

/// A CA that writes each certificate with its key to one file. All such CAs have the same name.
public final class TestAuthority {
    private final Path folder;
    private final KeyPair keys;
    private int serial;

    public TestAuthority(Path folder) throws Exception {
        this.folder = Files.createDirectories(folder);
        this.keys = newKeys();
        issue("ca", keys, Extension.basicConstraints, new BasicConstraints(0), Duration.ofDays(1));
    }

    public TlsFiles node(int node) throws Exception {
        return issue("node-" + node, NodeCertificates.uri(node), Duration.ofDays(1));
    }

    public TlsFiles expiredNode(int node) throws Exception {
        return issue("expired-" + node, NodeCertificates.uri(node), Duration.ofDays(-1));
    }

    /// A certificate without a node number.
    public TlsFiles client() throws Exception {
        return issue("client", "urn:test:client", Duration.ofDays(1));
    }

    public String ca() {
        return folder.resolve("ca.pem").toString();
    }

    private TlsFiles issue(String name, String uri, Duration life) throws Exception {
        GeneralNames names = new GeneralNames(new GeneralName(GeneralName.uniformResourceIdentifier, uri));
        return issue(name, newKeys(), Extension.subjectAlternativeName, names, life);
    }

    private TlsFiles issue(String name, KeyPair own, ASN1ObjectIdentifier extension, ASN1Encodable value, Duration life)
            throws IOException, OperatorCreationException {
        Instant now = Instant.now();
        byte[] certificate = new JcaX509v3CertificateBuilder(
                        new X500Name("CN=ca"),
                        BigInteger.valueOf(++serial),
                        Date.from(now.minus(Duration.ofDays(2))),
                        Date.from(now.plus(life)),
                        new X500Name("CN=" + name),
                        own.getPublic())
                .addExtension(extension, false, value)
                .build(new JcaContentSignerBuilder("SHA256withECDSA").build(keys.getPrivate()))
                .getEncoded();
        Path file = folder.resolve(name + ".pem");
        try (Writer text = Files.newBufferedWriter(file);
                PemWriter pem = new PemWriter(text)) {
            pem.writeObject(new PemObject("CERTIFICATE", certificate));
            pem.writeObject(new PemObject("PRIVATE KEY", own.getPrivate().getEncoded()));
        }
        return new TlsFiles(file.toString(), file.toString(), ca());
    }

    private static KeyPair newKeys() throws GeneralSecurityException {
        KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
        generator.initialize(256);
        return generator.generateKeyPair();
    }
}
