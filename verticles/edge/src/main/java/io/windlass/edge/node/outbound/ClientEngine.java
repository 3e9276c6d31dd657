package io.windlass.edge.node.outbound;

import io.netty.handler.ssl.DelegatingSslContext;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslProvider;
import io.vertx.core.net.JdkSSLEngineOptions;
import io.vertx.core.spi.tls.DefaultSslContextFactory;
import io.vertx.core.spi.tls.SslContextFactory;
import java.nio.charset.StandardCharsets;
import java.util.List;
import javax.net.ssl.SNIServerName;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.StandardConstants;

/** The JDK's TLS with SNI for every host name. The JDK sends none for a name with an underscore or without a dot. */
final class ClientEngine extends JdkSSLEngineOptions {
    @Override
    public ClientEngine copy() {
        return new ClientEngine();
    }

    @Override
    public SslContextFactory sslContextFactory() {
        return new DefaultSslContextFactory(SslProvider.JDK, false) {
            @Override
            public SslContext create() throws SSLException {
                return new DelegatingSslContext(super.create()) {
                    @Override
                    protected void initEngine(SSLEngine engine) {
                        nameServer(engine);
                    }
                };
            }
        };
    }

    private static void nameServer(SSLEngine engine) {
        String host = engine.getPeerHost();
        if (host != null && !Network.NUMERIC.matcher(host).matches()) {
            byte[] name = host.replaceFirst("\\.$", "").getBytes(StandardCharsets.US_ASCII);
            SSLParameters parameters = engine.getSSLParameters();
            parameters.setServerNames(List.of(new SNIServerName(StandardConstants.SNI_HOST_NAME, name) {}));
            engine.setSSLParameters(parameters);
        }
    }
}
