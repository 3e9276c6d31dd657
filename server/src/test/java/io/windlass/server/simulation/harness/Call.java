package io.windlass.server.simulation.harness;

import io.windlass.server.simulation.wallet.Ledger;
import io.windlass.server.simulation.wallet.Names;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * A client's request.
 *
 * @param endpoint method and path as declared
 * @param fields raw values by name
 */
public record Call(String endpoint, Map<String, Object> fields) implements Wish {
    public static final String OPEN = "PUT /v1/accounts/{account_id}";
    public static final String BALANCE = "GET /v1/accounts/{account_id}/balance";
    public static final String TRANSFER = "POST /v1/transfers";

    public static final String GROUP = "POST /v1/transfers/group";
    public static final String REVERSE = "POST /v1/transfers/{transfer_id}/reverse";
    public static final String HOLD = "POST /v1/holds";
    public static final String CAPTURE = "POST /v1/holds/{hold_id}/capture";
    public static final String VOID = "POST /v1/holds/{hold_id}/void";

    /** Registers a currency. */
    public static final String REGISTER = "PUT /v1/currencies/{code}";

    public static final String CURRENCIES = "GET /v1/currencies";
    public static final String LOOK_UP = "GET /v1/transfers/{transaction_id}";

    /** A pseudo-endpoint that resolves an account to its handle. */
    public static final String RESOLVE = "RESOLVE {account_id}";

    private static final int UUID_CHARS = 36;

    /** In order of name, so that the trace is the same in every run. */
    public Call {
        fields = Collections.unmodifiableMap(new TreeMap<>(fields));
    }

    /** Whether it goes to an endpoint. */
    public boolean is(String other) {
        return endpoint.equals(other);
    }

    /** Whether the call is a command. */
    public boolean isCommand() {
        return !endpoint.startsWith("GET") && !is(RESOLVE);
    }

    /** Whether a partition other than the first one asked may decide the call. */
    public boolean isPrepared() {
        return is(REVERSE);
    }

    /** Whether the call can also be sent as a packed transfer. */
    public boolean isPackable() {
        return is(TRANSFER) && text("transaction_id").length() == UUID_CHARS;
    }

    /** The amount of a transfer in the smallest unit of its currency. */
    public long minorUnits() {
        return Long.parseLong(text("amount").replace(".", ""));
    }

    public String text(String field) {
        return String.valueOf(fields.get(field));
    }

    /** The account that selects the partition; empty if the lowest partition serves the call. */
    public Optional<String> deciding() {
        if (fields.get("legs") instanceof List<?> legs) {
            return Optional.of((String) ((Map<?, ?>) legs.get(0)).get("from_account"));
        }
        String field = fields.containsKey("from_account") ? "from_account" : "account_id";
        return Optional.ofNullable(fields.get(field)).map(String::valueOf);
    }

    /** The id whose partition serves it: a transfer from a stripe runs at its receiver. */
    public Optional<String> anchor() {
        if (!isStriped() || !(is(TRANSFER) || is(GROUP))) {
            return deciding();
        }
        Map<?, ?> first = fields.get("legs") instanceof List<?> legs ? (Map<?, ?>) legs.get(0) : fields;
        if (first.containsKey("hold_id")) {
            return deciding();
        }
        String to = (String) first.get("to_account");
        return Optional.of(Names.STRIPED.contains(to) ? text("transaction_id") : to);
    }

    /** Whether the deciding account is striped. */
    public boolean isStriped() {
        return deciding().filter(Names.STRIPED::contains).isPresent();
    }

    /** A transaction id counts within its source account. */
    public Ledger.Id id() {
        return new Ledger.Id(deciding().orElseThrow(), text("transaction_id"));
    }
}
