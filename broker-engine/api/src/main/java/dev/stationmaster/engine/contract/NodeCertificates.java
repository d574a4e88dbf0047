package dev.stationmaster.engine.contract;

import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.Collection;
import java.util.List;
import java.util.OptionalInt;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.bouncycastle.asn1.x509.GeneralName;

/// How a certificate identifies a node: by the subject alternative name `urn:stationmaster:node:NUMBER`, a URI. For
/// issuers that cannot add a URI, such as Helm, the DNS name `node-NUMBER.stationmaster.invalid` does the same.
public final class NodeCertificates {
    private static final String PREFIX = "urn:stationmaster:node:";
    private static final Pattern NAME = Pattern.compile(PREFIX + "([1-9][0-9]{0,2})");

    private static final Pattern DNS_NAME = Pattern.compile("node-([1-9][0-9]{0,2})\\.stationmaster\\.invalid");

    private NodeCertificates() {}

    /// The URI for the certificate of a node.
    public static String uri(int node) {
        return PREFIX + node;
    }

    /// The node that the certificate was issued to; empty if it is not a node's certificate.
    public static OptionalInt node(X509Certificate certificate) {
        Collection<List<?>> names;
        try {
            names = certificate.getSubjectAlternativeNames();
        } catch (CertificateParsingException malformed) {
            return OptionalInt.empty();
        }
        if (names == null) {
            return OptionalInt.empty();
        }
        return names.stream()
                .flatMap(name -> switch ((Integer) name.getFirst()) {
                    case GeneralName.uniformResourceIdentifier -> Stream.of(NAME.matcher(String.valueOf(name.get(1))));
                    case GeneralName.dNSName -> Stream.of(DNS_NAME.matcher(String.valueOf(name.get(1))));
                    default -> Stream.empty();
                })
                .filter(Matcher::matches)
                .mapToInt(match -> Integer.parseInt(match.group(1)))
                .findFirst();
    }
}
