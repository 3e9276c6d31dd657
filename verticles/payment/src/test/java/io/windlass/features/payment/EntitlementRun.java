package io.windlass.features.payment;

import static io.windlass.features.payment.Shop.assertHas;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.features.payment.provider.PaymentSettings;
import io.windlass.features.payment.state.Ledger;
import io.windlass.kernel.format.FormatFeature;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.ToLongFunction;

/**
 * Random sales of two sellers through the API, beside a model of whose money it is. The model uses no rule and no row
 * of payments: a buyer is entitled to each refund that was promised, once, and a seller to the rest of its own orders,
 * less the fee that was agreed at the sale. Write-offs and the requests of {@link WalletDraws} add to that.
 * A quarter of the runs begins in format 5.
 */
final class EntitlementRun {
    private static final List<String> ACCOUNTS = List.of(
            "payable:s0",
            "payable:s1",
            "payable:s0",
            "payable:s1",
            "fees:USD",
            "pending:s0",
            "provider:USD",
            "bank:USD",
            "owed:USD",
            "unallocated:USD");

    private final Shop shop;
    private final WalletDraws draws;
    private final long[] writtenOff = new long[2];
    private final SplittableRandom random;
    private final int[] percent = new int[2];
    private final List<Sale> sales = new ArrayList<>();
    private long inWallet;
    private int step;

    /** An order. Only one order of a payment has trouble at the provider, and the operator knows which. */
    private static final class Sale {
        String payment;
        String order;
        int seller;
        int percent;
        long price;
        long promised;
        long received;
        long disputed;
        long inDashboard;
        boolean isDelivered;
        boolean isTroubled;
        boolean isLost;
        final Map<String, Long> byCard = new TreeMap<>();

        long owed() {
            return Math.max(0, promised - received - disputed);
        }

        long kept() {
            return price - Math.max(promised, received + disputed);
        }

        long fee() {
            return isDelivered ? (kept() * percent + 50) / 100 : 0;
        }

        void promise(long amount) {
            promised += Math.max(0, amount - owed());
        }
    }

    EntitlementRun(long seed, int kept) {
        random = new SplittableRandom(seed);
        shop = Shop.inFormat(
                random.nextInt(4) == 0 ? 5 : FormatFeature.NEWEST,
                Shop.newFeature(PaymentSettings.Stripe.NONE, Optional.empty(), kept));
        draws = new WalletDraws(shop::wallet, random.split());
    }

    void play() {
        assertHas(shop.wallet("PUT /v1/accounts/{account_id}", "account_id", "ann", "currency", "USD"), "CREATED");
        setFee(0);
        setFee(1);
        shop.call("POST /v1/sellers/{seller_id}/schedule", "seller_id", "s1", "interval", "delivery");
        sell("p-1");
        sell("p-2");
        int upgrade = random.nextInt(15);
        for (step = 0; step < 25; step++) {
            shop.node.format = step == upgrade ? FormatFeature.NEWEST : shop.node.format;

            if (step > upgrade + 1) {
                draws.draw(Ledger.PREFIX + ACCOUNTS.get(random.nextInt(ACCOUNTS.size())));
                writeOff(random.nextInt(8));
            }
            act(sales.get(random.nextInt(sales.size())));
            shop.pass(Duration.ofSeconds(3));
            shop.book();
            shop.book();
            check();
        }
        assertHas(shop.call("GET /v1/audit/payments"), "'mismatches':0");
    }

    private void writeOff(int seller) {
        long debt = seller < 2 ? -shop.node.posted("payable:s" + seller) : 0;
        if (debt > 0
                && shop.call(
                                "POST /v1/sellers/{seller_id}/end-debt",
                                "seller_id",
                                "s" + seller,
                                "amount",
                                text(debt),
                                "reason",
                                "gone")
                        .startsWith("DONE")) {
            writtenOff[seller] += debt;
        }
    }

    private long payable(int seller) {
        String balance = shop.call("GET /v1/sellers/{seller_id}/balance", "seller_id", "s" + seller);
        return Long.parseLong(balance.replaceAll(".*?payable.:.(-?\\d+)\\.(\\d+).*", "$1$2"));
    }

    private void setFee(int seller) {
        percent[seller] = random.nextInt(30);
        shop.call(
                "PUT /v1/sellers/{seller_id}",
                "seller_id",
                "s" + seller,
                "name",
                "Seller",
                "currency",
                "USD",
                "fee_percent",
                "" + percent[seller]);
    }

    private void sell(String payment) {
        List<Map<String, Object>> orders = new ArrayList<>();
        int troubled = random.nextInt(2);
        for (int seller = random.nextInt(troubled + 1); seller < 2; seller++) {
            Sale sale = new Sale();
            sale.payment = payment;
            sale.order = payment + "-" + seller;
            sale.seller = seller;
            sale.percent = percent[seller];
            sale.price = 1_000L + random.nextInt(9_000);
            sale.isTroubled = seller == troubled;
            sales.add(sale);
            orders.add(Map.of(
                    "order_id", sale.order, "seller_id", "s" + seller, "amount", text(sale.price), "currency", "USD"));
        }
        shop.call(
                "POST /v1/payments",
                "payment_id",
                payment,
                "buyer",
                "ann",
                "return_url",
                "myapp://paid",
                "orders",
                orders);
        shop.call("POST /sandbox/payments/{payment_id}/pay", "payment_id", payment, "card", "pays");
        shop.pass(Duration.ofSeconds(3));
    }

    private void act(Sale sale) {
        long room = sale.kept() + sale.owed();
        long amount = 1 + random.nextLong(1 + room / 2);
        int dice = random.nextInt(sale.isTroubled ? 12 : 3);
        if (dice == 0) {
            setFee(sale.seller);
        } else if (dice == 1 || room < 10) {
            shop.call("POST /v1/orders/{order_id}/delivered", "order_id", sale.order);
            sale.isDelivered = true;
        } else if (sale.disputed > 0) {
            decideDispute(sale);
        } else if (dice < 6) {
            refund(sale, amount, dice == 4 && isStopped("provider:USD") ? 3 : dice);
        } else if (dice == 6) {
            simulate(sale, "dashboard_refund", "amount", text(amount));
            sale.inDashboard += Math.max(0, amount - sale.owed());
            sale.promise(amount);
            sale.received += amount;
            assign(sale, "refunded", sale.inDashboard);
            sale.byCard.put(shop.call("GET /v1/refunds").replaceAll(".*?refund_id.:.([^\"]+).*", "$1"), amount);
        } else if (dice == 7) {
            simulate(sale, "dispute_opens", "amount", text(amount));
            assign(sale, "disputed", Math.max(0, amount - sale.owed()));
            sale.disputed = amount;
        } else if (dice > 9) {
            assertHas(shop.endDebt(sale.payment, "settled"), "'owed':'0.00','unassigned'");
            sale.received += sale.owed();
        } else if (!sale.byCard.isEmpty()) {
            String id = List.copyOf(sale.byCard.keySet()).get(random.nextInt(sale.byCard.size()));
            simulate(sale, "refund_fails", "refund_id", id);
            sale.received -= sale.byCard.remove(id);
        }
    }

    /** A refund to the wallet is no fact of the provider, so a freeze stops it. */
    private boolean isStopped(String account) {
        return shop.wallet("GET /v1/accounts/{account_id}", "account_id", Ledger.PREFIX + account)
                .matches(".*(FROZEN|CLOSED).*");
    }

    private void decideDispute(Sale sale) {
        sale.isLost = !sale.isLost && random.nextBoolean();
        simulate(sale, sale.isLost ? "dispute_lost" : "dispute_won", "webhook_lost", false);
        sale.disputed = sale.isLost ? sale.disputed : 0;
    }

    private void refund(Sale sale, long amount, int way) {
        String id = "r-" + step;
        assertHas(shop.refund(sale.payment, sale.order, id, text(sale.kept() + sale.owed() + 1)), "refund-too-large");
        if (way != 5) {
            sale.promise(amount);
            sale.received += amount;
        }
        if (way < 4) {
            assertHas(shop.refund(sale.payment, sale.order, id, text(amount)), "SUCCEEDED");
            sale.byCard.put(id, amount);
            return;
        }
        inWallet += way == 4 ? amount : 0;
        assertHas(
                shop.call(
                        "POST /v1/payments/{payment_id}/refunds",
                        "payment_id",
                        sale.payment,
                        "refund_id",
                        id,
                        "order_id",
                        sale.order,
                        "amount",
                        text(amount),
                        "to_account",
                        way == 4 ? "ann" : "nobody"),
                way == 4 ? "PENDING" : "destination-not-found");
    }

    private void simulate(Sale sale, String event, String member, Object value) {
        assertHas(
                shop.call(
                        "POST /sandbox/payments/{payment_id}/simulate",
                        "payment_id",
                        sale.payment,
                        "event",
                        event,
                        member,
                        value),
                "'orders'");
    }

    private void assign(Sale sale, String claim, long amount) {
        if (shop.call("GET /v1/payments/stuck").contains("unassigned")) {
            assertHas(
                    shop.call(
                            "POST /v1/payments/{payment_id}/assign",
                            "payment_id",
                            sale.payment,
                            "order_id",
                            sale.order,
                            "claim",
                            claim,
                            "amount",
                            text(amount)),
                    "'orders'");
        }
    }

    /** Only s1 gets payouts. */
    private void check() {
        MoneyPartition node = shop.node;
        assertEquals(
                List.of(
                        sum(Sale::owed),
                        inWallet,
                        sum(Sale::fee) + draws.moved("payments:fees:USD"),
                        earned(0),
                        earned(1),
                        0L),
                List.of(
                        node.posted("owed:USD"),
                        node.balance("ann"),
                        node.posted("fees:USD"),
                        node.posted("pending:s0") + node.posted("payable:s0"),
                        node.posted("pending:s1") + node.posted("payable:s1") + node.posted("bank:USD"),
                        node.posted("unallocated:USD")),
                "a party lacks what it is entitled to at step " + step);
        for (int seller = 0; seller < 2; seller++) {
            assertEquals(
                    node.posted("payable:s" + seller) - draws.held("payments:payable:s" + seller),
                    payable(seller),
                    "the payable money");
        }
    }

    /** Earlier sales may have repaid a part of the write-offs. */
    private long earned(int seller) {
        long borne = -shop.node.posted("written-off:s" + seller);
        assertTrue(borne >= 0 && borne <= writtenOff[seller], "the operator bears what nobody has written off");
        return sum(one -> one.seller == seller ? one.kept() - one.fee() : 0)
                + draws.moved("payments:payable:s" + seller)
                + borne;
    }

    private long sum(ToLongFunction<Sale> part) {
        return sales.stream().mapToLong(part).sum();
    }

    private static String text(long cents) {
        return Shop.DOLLAR.format(cents);
    }
}
