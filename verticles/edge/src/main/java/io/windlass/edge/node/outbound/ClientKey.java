package io.windlass.edge.node.outbound;

import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.net.KeyCertOptions;
import io.vertx.core.net.PemKeyCertOptions;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.security.KeyFactory;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.security.interfaces.EdECKey;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.Base64;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import javax.net.ssl.KeyManagerFactory;

/** A client's certificate chain and key in PEM. It adds the Edwards curves, whose keys Vert.x cannot read. */
record ClientKey(String chain, String key) implements KeyCertOptions {
    private static final Pattern CERTIFICATE =
            Pattern.compile("-----BEGIN CERTIFICATE-----[^-]*-----END CERTIFICATE-----");

    @Override
    public KeyCertOptions copy() {
        return this;
    }

    @Override
    public KeyManagerFactory getKeyManagerFactory(Vertx vertx) throws Exception {
        // The file may hold the key too.
        String blocks = CERTIFICATE
                .matcher(chain)
                .results()
                .map(one -> one.group() + "\n")
                .collect(Collectors.joining());
        Certificate[] certificates = CertificateFactory.getInstance("X.509")
                .generateCertificates(new ByteArrayInputStream(blocks.getBytes(StandardCharsets.US_ASCII)))
                .toArray(Certificate[]::new);
        if (certificates.length == 0 || !(certificates[0].getPublicKey() instanceof EdECKey)) {
            return new PemKeyCertOptions()
                    .setCertValue(Buffer.buffer(chain))
                    .setKeyValue(Buffer.buffer(key))
                    .getKeyManagerFactory(vertx);
        }
        byte[] encoded = Base64.getMimeDecoder().decode(key.replaceAll("(?s)^.*BEGIN PRIVATE KEY-----|-----END.*", ""));
        char[] password = {};
        KeyStore store = KeyStore.getInstance("JKS");
        store.load(null, null);
        store.setKeyEntry(
                "client",
                KeyFactory.getInstance("EdDSA").generatePrivate(new PKCS8EncodedKeySpec(encoded)),
                password,
                certificates);
        KeyManagerFactory keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        keys.init(store, password);
        return keys;
    }

    @Override
    public Function<String, KeyManagerFactory> keyManagerFactoryMapper(Vertx vertx) {
        return name -> null;
    }

    /** Omits the key. */
    @Override
    public String toString() {
        return chain;
    }
}
