import com.stripe.StripeClient;
import com.stripe.model.checkout.Session;
import com.stripe.net.Webhook;
import com.stripe.param.RefundCreateParams;
import com.stripe.param.TransferCreateParams;
import com.stripe.param.checkout.SessionCreateParams;
import com.stripe.param.checkout.SessionCreateParams.LineItem;
import com.stripe.param.checkout.SessionCreateParams.LineItem.PriceData;
import com.stripe.param.checkout.SessionCreateParams.PaymentIntentData;

/**
 * Makes the requests of a payment with Stripe's official library. Arguments: the address of the
 * stand-in, the webhook secret, an event. Prints the session's address and the event's signature.
 */
class StripePeer {
    private static final String RETURN_URL = "http://127.0.0.1:9/thanks";

    public static void main(String[] arguments) throws Exception {
        var stripe = StripeClient.builder()
                .setApiKey("sk_peer")
                .setApiBase(arguments[0])
                .build()
                .v1();
        Session open = stripe.checkout().sessions().create(session());

        long now = Webhook.Util.getTimeNow();
        String mac = Webhook.Util.computeHmacSha256(arguments[1], now + "." + arguments[2]);
        String signature = "t=" + now + ",v1=" + mac;
        var event = Webhook.constructEvent(arguments[2], signature, arguments[1]);
        Session paid = (Session) event.getDataObjectDeserializer().deserializeUnsafe();

        stripe.refunds()
                .create(RefundCreateParams.builder()
                        .setPaymentIntent(paid.getPaymentIntent())
                        .setAmount(1_000L)
                        .putMetadata("refund_id", "r-1")
                        .build());
        stripe.transfers()
                .create(TransferCreateParams.builder()
                        .setAmount(2_000L)
                        .setCurrency("usd")
                        .setDestination("acct_1")
                        .setTransferGroup("any")
                        .putMetadata("payout_id", "out-1")
                        .putMetadata("seller_id", "s1")
                        .build());
        System.out.println(open.getUrl());
        System.out.println(signature);
    }

    private static SessionCreateParams session() {
        PriceData price = PriceData.builder()
                .setCurrency("usd")
                .setUnitAmount(3_000L)
                .setProductData(
                        PriceData.ProductData.builder().setName("Order o-1").build())
                .build();
        return SessionCreateParams.builder()
                .setMode(SessionCreateParams.Mode.PAYMENT)
                .setClientReferenceId("p-1")
                .putMetadata("tenant", "0")
                .putMetadata("payment_id", "p-1")
                .setPaymentIntentData(PaymentIntentData.builder()
                        .putMetadata("payment_id", "p-1")
                        .putMetadata("tenant", "0")
                        .build())
                .setSuccessUrl(RETURN_URL)
                .setExpiresAt(0L)
                .addLineItem(
                        LineItem.builder().setQuantity(1L).setPriceData(price).build())
                .build();
    }
}
