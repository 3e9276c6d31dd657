package io.windlass.server.it.payment;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.windlass.base.client.Await;
import io.windlass.server.it.harness.Client;
import io.windlass.server.it.harness.Got;
import io.windlass.server.it.harness.Launch;
import io.windlass.server.it.harness.Program;
import io.windlass.server.it.harness.Project;
import io.windlass.server.it.harness.RunningServer;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The node sends a stand-in for Stripe the same requests as Stripe's official Java library. */
class StripeIT {
    private static final String SECRET = "whsec_of_the_test";
    private static final String PAYMENT = "/v1/payments/p-1";

    @TempDir
    private Path directory;

    @Test
    void aPaymentIsChargedRefundedAndTransferredOnce() throws Exception {
        try (StripeStandIn stripe = new StripeStandIn();
                RunningServer server = Launch.on(directory)
                        .with("psp=stripe")
                        .with("stripe.key=" + StripeStandIn.KEY)
                        .with("stripe.webhook.secret=" + SECRET)
                        .with("stripe.url=" + stripe.url())
                        .startReady()) {
            List<String> printed = runPeer(stripe);
            String signature = printed.get(1);
            Client client = server.client();
            client.put("/v1/sellers/s1", "{\"name\":\"Books\",\"currency\":\"USD\"," + "\"stripe_account\":\"acct_1\"}")
                    .expect(201);
            assertEquals(printed.get(0), redirect(client, PaymentIT.open(client, "p-1", "o-1")));

            assertEquals(403, post(client, stripe.paidEvent() + " ", signature));
            client.get(PAYMENT).has("/status", "REQUIRES_ACTION").has("/attempts/0/result", "status 500");
            assertEquals(200, post(client, stripe.paidEvent(), signature));
            assertEquals(200, post(client, stripe.paidEvent(), signature));
            client.get("/v1/sellers/s1/balance").has("/pending", "30.00");

            client.post(PAYMENT + "/refunds", PaymentIT.refund("r-1", "10.00"))
                    .expect(201)
                    .has("/status", "PENDING");
            PaymentIT.await(client, "/v1/refunds/r-1", "/status", "SUCCEEDED");
            client.post("/v1/orders/o-1/delivered", "{}").expect(200);
            client.post("/v1/payouts", PaymentIT.payout("out-1", "20.00")).expect(201);
            PaymentIT.await(client, "/v1/payouts/out-1", "/status", "PAID");
            assertEquals(stripe.ofPeer, stripe.ofNode);

            String report = """
                    reporting_category,gross,payment_metadata[payment_id],refund_metadata[refund_id]
                    charge,30.00,p-1,
                    refund,-10.00,p-1,r-1
                    transfer,-20.00,,""";
            client.send("POST", "/v1/reconciliations?psp=stripe", "text/csv", report)
                    .has("/matched", "2")
                    .has("/mismatches", "0");
        }
    }

    private static List<String> runPeer(StripeStandIn stripe) throws Exception {
        Path server = Project.root().resolve("server");
        Process peer = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        server.resolve(Program.target()).resolve("stripe/*").toString(),
                        server.resolve("src/test/resources/clients/StripePeer.java")
                                .toString(),
                        stripe.url(),
                        SECRET,
                        stripe.paidEvent())
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        List<String> printed = peer.inputReader().lines().toList();
        assertEquals(0, peer.waitFor());
        return printed;
    }

    static String redirect(Client client, String page) {
        Got got = Await.until(() -> client.get(page), answer -> answer.status() == 303);
        return got.expect(303).header("Location");
    }

    static int post(Client client, String event, String signature) throws Exception {
        HttpRequest request = HttpRequest.newBuilder(client.base().resolve("/v1/psp/stripe/webhooks"))
                .header("Content-Type", "application/json")
                .header("Stripe-Signature", signature)
                .POST(HttpRequest.BodyPublishers.ofString(event))
                .build();
        return HttpClient.newHttpClient()
                .send(request, BodyHandlers.discarding())
                .statusCode();
    }
}
