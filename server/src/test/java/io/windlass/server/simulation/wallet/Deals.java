package io.windlass.server.simulation.wallet;

import io.windlass.kernel.answer.Answer;
import io.windlass.server.simulation.harness.Call;
import io.windlass.server.simulation.harness.Chance;
import io.windlass.server.simulation.harness.Wish;
import io.windlass.server.simulation.harness.Wishes;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Generates the requests of a client that uses accounts in all partitions: groups with legs of
 * every kind, holds and reversals. It opens, freezes and closes the striped accounts; other clients
 * open the rest.
 */
public final class Deals implements Wishes {
    private static final String FROM = "from_account";
    private static final String TO = "to_account";
    private static final int LEGS_MAX = 5;
    private static final int REMEMBERED = 10;
    private final Chance chance;
    private final Names names;
    private final String client;
    private final Reservations reservations;
    private final List<Call> settled = new ArrayList<>();
    private final List<Call> older = new ArrayList<>();
    private int ids;

    /** Creates the generator for the named client. */
    public Deals(Chance chance, Names names, String client) {
        this.chance = chance;
        this.names = names;
        this.client = client;
        this.reservations = new Reservations(chance, client);
    }

    @Override
    public Wish next() {
        ids++;
        if (ids <= names.striped().size()) {
            return new Call(
                    Call.OPEN, Map.of("account_id", Names.STRIPED.get(ids - 1), "currency", "USD", "kind", "external"));
        }
        int dice = chance.between(1, 100);
        if (dice > 94 && !names.striped().isEmpty()) {
            return changeOfStripes();
        }
        if (dice <= 8 && !older.isEmpty()) {
            return chance.pick(older);
        }
        if (dice <= 25) {
            return remember(new Call(Call.TRANSFER, transfer("u")));
        }
        if (dice <= 50) {
            return remember(group());
        }
        if (dice > 82) {
            return remember(holdGroup());
        }
        return dice <= 66 && !settled.isEmpty()
                ? remember(reversal(chance.pick(settled)))
                : reservations.next(new Call(Call.TRANSFER, transfer(currency())));
    }

    private Call remember(Call call) {
        if (older.size() == REMEMBERED) {
            older.remove(0);
        }
        older.add(call);
        return call;
    }

    @Override
    public void answered(Call call, Answer answer) {
        if (call.is(Call.TRANSFER) && answer instanceof Answer.Accepted) {
            settled.add(call);
        }
    }

    private Map<String, Object> transfer(String currency) {
        String from = chance.percent(40) ? bank(currency) : customer(currency, home());
        String to = from;
        while (to.equals(from)) {
            to = chance.percent(10) ? bank(currency) : customer(currency, home());
        }
        if (chance.percent(3)) {
            to = names.ghost(currency, home());
        }
        int whole = chance.between(1, 60);
        Map<String, Object> fields = new HashMap<>();
        fields.put("transaction_id", client + "-" + ids);
        fields.put(FROM, from);
        fields.put(TO, to);
        fields.put("currency", currency.equals("j") ? "JPY" : "USD");
        fields.put("amount", currency.equals("j") ? Integer.toString(whole) : whole + ".25");
        return fields;
    }

    private Call group() {
        List<Object> legs = new ArrayList<>();
        for (int count = chance.between(2, LEGS_MAX); count > 0; count--) {
            Map<String, Object> leg = transfer(currency());
            leg.remove("transaction_id");
            legs.add(leg);
        }
        return new Call(Call.GROUP, Map.of("transaction_id", client + "-g" + ids, "legs", legs));
    }

    private Call holdGroup() {
        List<Object> legs = new ArrayList<>();
        for (int count = chance.between(2, 3); count > 0; count--) {
            Map<String, Object> leg = transfer(currency());
            leg.remove("transaction_id");
            legs.add(chance.percent(25) ? leg : reservations.leg(new Call(Call.TRANSFER, leg)));
        }
        return new Call(Call.GROUP, Map.of("transaction_id", client + "-g" + ids, "legs", legs));
    }

    /** A reversal; its description names the paying account, which is the scope of its id. */
    private Call reversal(Call transfer) {
        Map<String, Object> fields = new HashMap<>();
        fields.put("transfer_id", transfer.text("transaction_id"));
        fields.put(FROM, transfer.text(FROM));
        fields.put("transaction_id", client + "-r" + ids);
        fields.put("description", transfer.text(TO));
        if (chance.percent(60)) {
            fields.put("amount", chance.between(1, 40) + ".25");
        }
        return new Call(Call.REVERSE, fields);
    }

    private Call changeOfStripes() {
        String action = chance.pick(List.of("freeze", "unfreeze", "close", "close"));
        Map<String, Object> fields = new HashMap<>();
        fields.put("account_id", chance.pick(Names.STRIPED.subList(1, Names.STRIPED.size())));
        if (action.equals("freeze")) {
            fields.put("direction", "credit");
        }
        return new Call("POST /v1/accounts/{account_id}/" + action, fields);
    }

    private String bank(String currency) {
        return currency.equals("u") && chance.percent(50) && !names.striped().isEmpty()
                ? chance.pick(Names.STRIPED)
                : names.bank(currency, home());
    }

    private String customer(String currency, int home) {
        return chance.pick(names.customers(currency, home));
    }

    private int home() {
        return chance.between(0, names.partitions() - 1);
    }

    private String currency() {
        return chance.percent(85) ? "u" : "j";
    }
}
