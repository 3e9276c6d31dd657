package io.windlass.features.payment;

import static org.junit.jupiter.api.Assertions.assertFalse;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Random requests to every writing route of the wallet, against the accounts of payments. It counts the money that the
 * accepted ones have moved or hold, and fails if one moves money of an account that only payments may change.
 */
public final class WalletDraws {
    /** The other side of each transfer. */
    public static final String WORLD = "world";

    private static final String ACCOUNT = "/v1/accounts/{account_id}";

    private final Caller wallet;
    private final SplittableRandom random;
    private final Map<String, Consumer<String>> draws = new TreeMap<>();
    private final Map<String, Long> moved = new HashMap<>();
    private final List<Money> holds = new ArrayList<>();
    private final List<Money> transfers = new ArrayList<>();
    private int serial;

    /** Sends names and values to a route, the parameter of its path first. */
    @FunctionalInterface
    public interface Caller {
        String call(String route, Object... fields);
    }

    private record Money(String id, String from, String to, long cents) {}

    public WalletDraws(Caller wallet, SplittableRandom random) {
        this.wallet = wallet;
        this.random = random;
        wallet.call("PUT " + ACCOUNT, "account_id", WORLD, "currency", "USD", "kind", "external");

        plain("PUT " + ACCOUNT, "currency", "EUR");
        plain("POST " + ACCOUNT + "/freeze", "direction", "both");
        plain("POST " + ACCOUNT + "/unfreeze");
        plain("POST " + ACCOUNT + "/close");
        plain("POST " + ACCOUNT + "/make-customer");
        plain("POST " + ACCOUNT + "/limit", "overdraft_limit", "5.00");
        plain("POST " + ACCOUNT + "/metadata", "metadata", Map.of("team", "books"));
        for (String path :
                List.of("wallet/balance-transfer", "transfers", "transfers/batch", "transfers/dated-batch")) {
            draws.put("POST /v1/" + path, account -> transfer("POST /v1/" + path, money(account)));
        }
        draws.put("POST /v1/transfers/group", account -> group(money(account)));
        draws.put("POST /v1/transfers/sweep", this::sweep);
        draws.put(
                "POST /v1/transfers/{transfer_id}/reverse",
                account -> take(transfers).ifPresent(this::reverse));
        draws.put("POST /v1/holds", account -> hold(money(account)));
        draws.put("POST /v1/holds/{hold_id}/capture", account -> take(holds).ifPresent(hold -> end(hold, true)));
        draws.put("POST /v1/holds/{hold_id}/void", account -> take(holds).ifPresent(hold -> end(hold, false)));
    }

    /** The routes that it draws. */
    Set<String> routes() {
        return draws.keySet();
    }

    /** Sends one request that names {@code account}, or that follows an earlier one. */
    public void draw(String account) {
        List.copyOf(draws.values()).get(random.nextInt(draws.size())).accept(account);
    }

    /** The cents by which the requests have changed the posted balance of an account. */
    public long moved(String account) {
        return moved.getOrDefault(account, 0L);
    }

    /** The cents that they hold on it. */
    public long held(String account) {
        return holds.stream()
                .filter(hold -> hold.from.equals(account))
                .mapToLong(Money::cents)
                .sum();
    }

    /** The route is drawn for existing accounts only. */
    private void plain(String route, Object... fields) {
        draws.put(route, account -> {
            if (isDone(wallet.call("GET " + ACCOUNT, "account_id", account))) {
                wallet.call(
                        route,
                        Stream.concat(Stream.of("account_id", account), Stream.of(fields))
                                .toArray());
            }
        });
    }

    private Money money(String account) {
        boolean isDebit = random.nextBoolean();
        return new Money(
                "w-" + ++serial, isDebit ? account : WORLD, isDebit ? WORLD : account, 1L + random.nextInt(2_000));
    }

    private String send(String route, Money money) {
        return wallet.call(
                route,
                "transaction_id",
                money.id,
                "from_account",
                money.from,
                "to_account",
                money.to,
                "amount",
                Shop.DOLLAR.format(money.cents),
                "currency",
                "USD");
    }

    private void transfer(String route, Money money) {
        if (count(send(route, money), money)) {
            transfers.add(money);
        }
    }

    private void group(Money money) {
        Map<String, String> leg = Map.of(
                "from_account",
                money.from,
                "to_account",
                money.to,
                "amount",
                Shop.DOLLAR.format(money.cents),
                "currency",
                "USD");
        if (count(
                wallet.call("POST /v1/transfers/group", "transaction_id", money.id, "legs", List.of(leg, leg)),
                money)) {
            count("DONE", money);
        }
    }

    private void sweep(String account) {
        String id = "w-" + ++serial;
        String answer = wallet.call(
                "POST /v1/transfers/sweep",
                "transaction_id",
                id,
                "from_account",
                account,
                "to_account",
                WORLD,
                "currency",
                "USD");
        if (isDone(answer)) {
            count(
                    answer,
                    new Money(
                            id,
                            account,
                            WORLD,
                            Long.parseLong(answer.replaceAll(".*\"amount\":\"(\\d+)\\.(\\d+)\".*", "$1$2"))));
        }
    }

    private void reverse(Money money) {
        count(
                wallet.call(
                        "POST /v1/transfers/{transfer_id}/reverse",
                        "transfer_id",
                        money.id,
                        "from_account",
                        money.from,
                        "transaction_id",
                        "w-" + ++serial),
                new Money(money.id, money.to, money.from, money.cents));
    }

    private void hold(Money money) {
        if (isAccepted(send("POST /v1/holds", money), money)) {
            holds.add(money);
        }
    }

    private void end(Money hold, boolean isCapture) {
        String answer = wallet.call(
                "POST /v1/holds/{hold_id}/" + (isCapture ? "capture" : "void"),
                "hold_id",
                hold.id,
                "from_account",
                hold.from,
                "transaction_id",
                "w-" + ++serial);
        if (!(isCapture ? count(answer, hold) : isDone(answer))) {
            holds.add(hold);
        }
    }

    private boolean count(String answer, Money money) {
        boolean isAccepted = isAccepted(answer, money);
        if (isAccepted) {
            moved.merge(money.from, -money.cents, Long::sum);
            moved.merge(money.to, money.cents, Long::sum);
        }
        return isAccepted;
    }

    private static boolean isAccepted(String answer, Money money) {
        boolean isLocked = !Stream.of(money.from, money.to)
                .allMatch(id -> id.matches("world|hotel:.*|payments:(payable|fees):.*"));
        assertFalse(isLocked && isDone(answer), () -> money + " is accepted");
        return isDone(answer);
    }

    private static boolean isDone(String answer) {
        return answer.startsWith("DONE") || answer.startsWith("CREATED");
    }

    private Optional<Money> take(List<Money> all) {
        return all.isEmpty() ? Optional.empty() : Optional.of(all.remove(random.nextInt(all.size())));
    }
}
