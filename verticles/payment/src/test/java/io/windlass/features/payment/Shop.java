package io.windlass.features.payment;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.features.payment.provider.PaymentSettings;
import io.windlass.features.payment.provider.PaymentSettings.Stripe;
import io.windlass.features.payment.state.Payment;
import io.windlass.features.payment.state.Payments;
import io.windlass.features.wallet.orders.Denomination;
import io.windlass.kernel.effect.Announcement;
import io.windlass.kernel.effect.CallResult;
import io.windlass.kernel.effect.HttpCall;
import io.windlass.kernel.feature.Effect;
import io.windlass.kernel.feature.Feature;
import io.windlass.kernel.feature.contract.JsonText;
import io.windlass.kernel.feature.contract.OptionalParts;
import io.windlass.kernel.ports.Sealing;
import io.windlass.kernel.record.archive.RecordArchive;
import io.windlass.kernel.rule.Command;
import io.windlass.kernel.rule.Deadlines;
import java.time.Duration;
import java.time.LocalTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A shop with the seller s1, who gives the house a tenth, spoken to through its endpoints. */
public final class Shop {
    public static final Stripe STRIPE = new Stripe("http://127.0.0.1:9", "sk_test_1", "whsec_1", 0, 300);

    static final Denomination DOLLAR = dollar();

    public final MoneyPartition node;
    private final Requests<Payments> requests;

    public Shop(Stripe stripe) {
        this(stripe, Optional.empty());
    }

    public Shop(Stripe stripe, Optional<LocalTime> nightly) {
        this(newFeature(stripe, nightly, RecordArchive.KEPT));
    }

    Shop(PaymentFeature feature) {
        this(feature, false);
    }

    Shop(MoneyPartition node) {
        this.node = node;
        requests = new Requests<>(node, node.payments);
    }

    /** This shop with only the first {@code events} of its log. */
    Shop restored(int events, int incarnation) {
        return new Shop(node.restored(((PaymentFeature) feature()).in(() -> incarnation), events));
    }

    public void assertLogged(Class<?> event) {
        assertTrue(node.log().stream().anyMatch(event::isInstance), event::getName);
    }

    Shop(PaymentFeature feature, boolean isUpgrading) {
        node = new MoneyPartition(feature);
        node.isUpgrading = isUpgrading;
        requests = new Requests<>(node, node.payments);
        seller("10");
    }

    /** A shop whose log has had {@code format} from its first event on. */
    public static Shop inFormat(int format, Stripe stripe) {
        return inFormat(format, newFeature(stripe, Optional.empty(), RecordArchive.KEPT));
    }

    static Shop inFormat(int format, PaymentFeature feature) {
        Shop shop = new Shop(new MoneyPartition(feature));
        shop.node.format = format;
        shop.seller("10");
        return shop;
    }

    static PaymentFeature newFeature(Stripe stripe, Optional<LocalTime> nightly, int kept) {
        return new PaymentFeature(
                new PaymentSettings(
                        () -> "http://localhost:8080",
                        "",
                        Set.of(),
                        stripe,
                        nightly,
                        new AtomicLong()::incrementAndGet,
                        true,
                        false,
                        Sealing.NONE),
                kept);
    }

    private static Denomination dollar() {
        return new Shop(Stripe.NONE).committed().currencies(0).get(0);
    }

    public String seller(String fee) {
        return call(
                "PUT /v1/sellers/{seller_id}",
                "seller_id",
                "s1",
                "name",
                "Books",
                "currency",
                "USD",
                "fee_percent",
                fee);
    }

    /** Opens a payment of 30 dollars for each order. */
    public String open(String payment, String... orders) {
        List<Map<String, Object>> wanted = new ArrayList<>();
        for (String order : orders) {
            wanted.add(Map.of("order_id", order, "seller_id", "s1", "amount", "30.00", "currency", "USD"));
        }
        return call(
                "POST /v1/payments",
                "payment_id",
                payment,
                "buyer",
                "u1",
                "return_url",
                "http://127.0.0.1/",
                "orders",
                wanted);
    }

    /** Opens a payment at the sandbox and pays it. */
    public void sell(String payment, String order) {
        open(payment, order);
        call("POST /sandbox/payments/{payment_id}/pay", "payment_id", payment, "card", "pays");
        pass(Duration.ofSeconds(3));
    }

    public String refund(String payment, String order, String refund, String amount) {
        return call(
                "POST /v1/payments/{payment_id}/refunds",
                "payment_id",
                payment,
                "refund_id",
                refund,
                "order_id",
                order,
                "amount",
                amount);
    }

    public String endDebt(String payment, String resolution) {
        return call(
                "POST /v1/payments/{payment_id}/end-debt",
                "payment_id",
                payment,
                "resolution",
                resolution,
                "reason",
                "agreed");
    }

    public String show(String payment) {
        return call("GET /v1/payments/{payment_id}", "payment_id", payment);
    }

    public String balance() {
        return call("GET /v1/sellers/{seller_id}/balance", "seller_id", "s1");
    }

    public String call(String endpoint, Object... fields) {
        return JsonText.of(requests.call(endpoint, fields));
    }

    String wallet(String endpoint, Object... fields) {
        return JsonText.of(new Requests<>(node, node.wallet).call(endpoint, fields));
    }

    public String page(String name, Map<String, String> fields, String body, String... path) {
        return requests.open(name, List.of(path), fields, body);
    }

    /** Delivers a webhook of Stripe; with a {@code tenant}, one of its own account. */
    public String webhook(String type, Map<String, Object> object, String secret, String... tenant) {
        String answer = JsonText.of(requests.webhook(type, object, secret, tenant));
        node.commit();
        return answer;
    }

    /** Makes something happen to p-1 in the sandbox. */
    public String simulate(String event, Object... more) {
        return call(
                "POST /sandbox/payments/{payment_id}/simulate",
                Stream.concat(Stream.of("payment_id", "p-1", "event", event), Stream.of(more))
                        .toArray());
    }

    /** The webhooks that wait for subscribers, each as its name and its data. */
    public String announced() {
        return OptionalParts.effects(feature(), committed(), Deadlines.at(node.nowNanos())).stream()
                .map(Effect::call)
                .filter(Announcement.class::isInstance)
                .map(Announcement.class::cast)
                .map(news -> news.event() + " " + JsonText.of(news.data()))
                .collect(Collectors.joining("\n"));
    }

    public void submit(Command<Payments> command) {
        node.payments.submit(command);
        node.commit();
    }

    /** Lets time pass, and returns the requests to the outside that are due. */
    public List<Effect<Payments>> pass(Duration time) {
        List<Effect<Payments>> effects = node.pass(time.toNanos());
        node.commit();
        return effects;
    }

    /** Has the wallet make the ordered transfers and confirm them. */
    public void book() {
        for (int way = 0; way < 2; way++) {
            node.carry();
            node.commit();
        }
    }

    /** Answers the request with an id that starts with {@code kind}, a minute later. */
    public HttpCall answer(String kind, CallResult result) {
        Effect<Payments> effect = pass(Duration.ofMinutes(1)).stream()
                .filter(one -> one.id().startsWith(kind))
                .findFirst()
                .orElseThrow();
        submit(effect.then().apply(result));
        return (HttpCall) effect.call();
    }

    /** Asserts that an answer contains all parts, written with ' for the quotes of JSON. */
    public static void assertHas(String answer, String... parts) {
        for (String part : parts) {
            assertTrue(answer.contains(part.replace('\'', '"')), () -> part + " in " + answer);
        }
    }

    public Feature<Payments> feature() {
        return node.payments.feature;
    }

    /** The committed rows. */
    public Payments committed() {
        return node.payments.committed;
    }

    public static Payment.Id id(String payment) {
        return new Payment.Id(0, payment);
    }
}
