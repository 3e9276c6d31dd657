package io.windlass.server.admin;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.Base64;
import org.bouncycastle.cert.X509CertificateHolder;
import org.bouncycastle.cert.X509v3CertificateBuilder;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;

/** A certificate and its P-256 key in PEM, as the files {@code NAME.crt} and {@code NAME.key} hold them. */
record PemPair(String certificate, String key) {
    private static final int KEY_BITS = 256;
    private static final int LINE_LENGTH = 64;

    static KeyPair newKeys() throws IOException {
        try {
            KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
            generator.initialize(KEY_BITS);
            return generator.generateKeyPair();
        } catch (GeneralSecurityException e) {
            throw new IOException(e);
        }
    }

    static PemPair sign(X509v3CertificateBuilder draft, KeyPair keys, PrivateKey signer) throws IOException {
        try {
            byte[] signed = draft.build(new JcaContentSignerBuilder("SHA256withECDSA").build(signer))
                    .getEncoded();
            return new PemPair(
                    encode("CERTIFICATE", signed),
                    encode("PRIVATE KEY", keys.getPrivate().getEncoded()));
        } catch (OperatorCreationException e) {
            throw new IOException(e);
        }
    }

    static Path certificateFile(Path directory, String name) {
        return directory.resolve(name + ".crt");
    }

    static Path keyFile(Path directory, String name) {
        return directory.resolve(name + ".key");
    }

    static PemPair read(Path directory, String name) throws IOException {
        if (!Files.isReadable(keyFile(directory, name))) {
            throw new IOException("cannot read " + keyFile(directory, name)
                    + ": run this on the host and as the user that ran windlass cluster init");
        }
        return new PemPair(
                Files.readString(certificateFile(directory, name)), Files.readString(keyFile(directory, name)));
    }

    void write(Path directory, String name, HostFile access) throws IOException {
        access.write(keyFile(directory, name), key);
        HostFile.PUBLIC.write(certificateFile(directory, name), certificate);
    }

    X509CertificateHolder holder() throws IOException {
        return new X509CertificateHolder(decode(certificate));
    }

    PrivateKey privateKey() throws IOException {
        try {
            return KeyFactory.getInstance("EC").generatePrivate(new PKCS8EncodedKeySpec(decode(key)));
        } catch (GeneralSecurityException e) {
            throw new IOException("the authority's key is not an EC key in PKCS 8", e);
        }
    }

    private static String encode(String kind, byte[] bytes) {
        String lines = Base64.getMimeEncoder(LINE_LENGTH, new byte[] {'\n'}).encodeToString(bytes);
        return "-----BEGIN " + kind + "-----\n" + lines + "\n-----END " + kind + "-----\n";
    }

    private static byte[] decode(String pem) {
        return Base64.getMimeDecoder().decode(pem.replaceAll("(?s)-----BEGIN[^-]*-----|-----END.*", ""));
    }
}
