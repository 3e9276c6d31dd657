package io.windlass.server.chaos.year;

import io.windlass.base.client.Await;
import io.windlass.server.it.harness.Client;
import java.io.IOException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import javax.net.ssl.SSLSocket;

/** Renews the business's API key and the nodes' certificates. Each ends within two months of the shifted clock. */
final class Renewals {
    private static final int LIFE_DAYS = 50;

    private final Deployment deployment;
    private final PatientClient owner;
    private final Map<String, Instant> keyEnds = new HashMap<>();

    Renewals(Deployment deployment, PatientClient owner) {
        this.deployment = deployment;
        this.owner = owner;
    }

    /** Returns a new key once every node takes it, and refuses those that have ended. */
    String renewKey(BusinessDay day) {
        Instant end = day.noon().plus(Duration.ofDays(LIFE_DAYS).minusHours(1));
        String key = owner.post(
                        "/v1/keys",
                        "{'name':'shop','tenant':1,'grants':['read','write','operate'],'expires_at':'%s'}",
                        end)
                .expect(201)
                .at("/key");
        keyEnds.put(key, end);
        keyEnds.forEach((one, itsEnd) -> {
            for (Client node : deployment.clients(one)) {
                Await.untilAsserted(() -> node.get("/v1/whoami").expect(itsEnd.isAfter(day.noon()) ? 200 : 401));
            }
        });
        return key;
    }

    /** Returns when every node shows its new certificate. */
    void renewCertificates(BusinessDay day) {
        deployment.cluster().renewCertificates(day.number() + LIFE_DAYS);
        Instant needed = day.noon().plus(Duration.ofDays(LIFE_DAYS - 2));
        for (Client node : deployment.clients("")) {
            Await.until(() -> certificateEnd(node), needed::isBefore);
        }
    }

    private static Instant certificateEnd(Client node) throws IOException {
        var sockets = node.http().sslContext().getSocketFactory();
        try (SSLSocket socket = (SSLSocket)
                sockets.createSocket(node.base().getHost(), node.base().getPort())) {
            X509Certificate shown = (X509Certificate) socket.getSession().getPeerCertificates()[0];
            // A resumed session would show the old certificate again.
            socket.getSession().invalidate();
            return shown.getNotAfter().toInstant();
        }
    }
}
