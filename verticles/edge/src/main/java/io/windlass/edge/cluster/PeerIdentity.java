package io.windlass.edge.cluster;

import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.windlass.edge.listener.SelfHandshake;
import java.io.IOException;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Applies the {@link NameCheck} to the certificates of one member. Used on the network's loop. */
final class PeerIdentity {
    private static final Logger LOG = LoggerFactory.getLogger(PeerIdentity.class);

    private final PeerSettings settings;
    private final String node;
    private boolean wasNamed;
    private boolean isWarned;

    PeerIdentity(PeerSettings settings, String node) {
        this.settings = settings;
        this.node = node;
    }

    /** The reason why the holder of a certificate is not taken for the member, which runs on {@code host}. */
    Optional<String> refusal(X509Certificate shown, String host) {
        if (NameCheck.names(shown, node, Optional.of(host))) {
            wasNamed = true;
        } else if (settings.names().binds(wasNamed)) {
            return Optional.of(NameCheck.complaint(shown, node));
        } else if (!isWarned) {
            isWarned = true;
            LOG.warn("node {} {}", node, NameCheck.complaint(shown, node));
        }
        return Optional.empty();
    }

    /** Fails if the other nodes would not take the holder of {@code chain} for this one. */
    Future<Void> checkOwn(Buffer chain) {
        if (settings.names() == NameCheck.WARN) {
            LOG.warn("any certificate of peers.tls.authority is taken for a node: set peers.tls.names=all");
        }
        try {
            String host =
                    settings.advertised().orElse(settings.nodes().get(node)).host();
            return refusal(SelfHandshake.leaf(chain), host)
                    .map(why -> Future.<Void>failedFuture(new IOException("this node " + why)))
                    .orElse(Future.succeededFuture());
        } catch (CertificateException e) {
            return Future.failedFuture(e);
        }
    }
}
