package io.windlass.edge.listener;

import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Path;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Date;
import java.util.List;
import javax.security.auth.x500.X500Principal;
import org.bouncycastle.asn1.ASN1Encodable;
import org.bouncycastle.asn1.ASN1ObjectIdentifier;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.ExtendedKeyUsage;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.cert.X509CertificateHolder;
import org.bouncycastle.cert.X509v3CertificateBuilder;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;

/** The contents of a test's certificate before it is signed. It is valid for 90 days from yesterday. */
public final class CertificateDraft {
    private static final Duration LIFE = Duration.ofDays(90);
    private static final SecureRandom SERIALS = new SecureRandom();

    private final X500Principal subject;
    private final KeyPair keys;
    private final List<Extension> extensions = new ArrayList<>();
    private Instant start = Instant.now().minus(Duration.ofDays(1));

    private CertificateDraft(X500Principal subject, KeyPair keys) {
        this.subject = subject;
        this.keys = keys;
    }

    /** Begins a certificate with this common name and a new key. */
    public static CertificateDraft of(String name) throws Exception {
        KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
        generator.initialize(256);
        return new CertificateDraft(new X500Principal("CN=" + name), generator.generateKeyPair());
    }

    /** The same with a key of Ed25519. */
    public static CertificateDraft ofEdwardsKey(String name) throws Exception {
        return new CertificateDraft(
                new X500Principal("CN=" + name),
                KeyPairGenerator.getInstance("Ed25519").generateKeyPair());
    }

    /** Lets it begin a year ago, so that it has expired. */
    public CertificateDraft expired() {
        start = start.minus(Duration.ofDays(365));
        return this;
    }

    /** Limits it to the server's side of a connection. */
    public CertificateDraft onlyForServers() throws IOException {
        return with(Extension.extendedKeyUsage, new ExtendedKeyUsage(KeyPurposeId.id_kp_serverAuth));
    }

    /** Limits it to the client's side of a connection. */
    public CertificateDraft onlyForClients() throws IOException {
        return with(Extension.extendedKeyUsage, new ExtendedKeyUsage(KeyPurposeId.id_kp_clientAuth));
    }

    /** Adds an IP address as its subject's alternative name. */
    public CertificateDraft withAddress(String address) throws IOException {
        return withAlternativeName(new GeneralName(GeneralName.iPAddress, address));
    }

    /** Adds a DNS name as its subject's alternative name. */
    public CertificateDraft withDnsName(String name) throws IOException {
        return withAlternativeName(new GeneralName(GeneralName.dNSName, name));
    }

    CertificateDraft ofAuthority() throws IOException {
        return with(Extension.basicConstraints, new BasicConstraints(true));
    }

    public TestCertificate signItself(Path directory) throws Exception {
        return sign(directory, subject, keys.getPrivate());
    }

    TestCertificate sign(Path directory, TestCertificate issuer) throws Exception {
        return sign(directory, issuer.certificate().getSubjectX500Principal(), issuer.key());
    }

    private TestCertificate sign(Path directory, X500Principal issuer, PrivateKey issuersKey) throws Exception {
        X509v3CertificateBuilder builder = new JcaX509v3CertificateBuilder(
                issuer,
                new BigInteger(63, SERIALS),
                Date.from(start),
                Date.from(start.plus(LIFE)),
                subject,
                keys.getPublic());
        for (Extension extension : extensions) {
            builder.addExtension(extension);
        }
        String algorithm = issuersKey.getAlgorithm().equals("EC") ? "SHA256withECDSA" : "Ed25519";
        X509CertificateHolder signed = builder.build(new JcaContentSignerBuilder(algorithm).build(issuersKey));
        return new TestCertificate(
                directory, keys.getPrivate(), new JcaX509CertificateConverter().getCertificate(signed));
    }

    private CertificateDraft withAlternativeName(GeneralName name) throws IOException {
        return with(Extension.subjectAlternativeName, new GeneralNames(name));
    }

    private CertificateDraft with(ASN1ObjectIdentifier kind, ASN1Encodable value) throws IOException {
        extensions.add(Extension.create(kind, false, value));
        return this;
    }
}
