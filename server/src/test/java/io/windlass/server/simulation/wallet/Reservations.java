package io.windlass.server.simulation.wallet;

import io.windlass.server.simulation.harness.Call;
import io.windlass.server.simulation.harness.Chance;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Generates a client's requests for holds: places them, captures them in parts, and voids them. */
final class Reservations {
    private static final String TO = "to_account";
    private static final String ID = "transaction_id";
    private static final int REMEMBERED = 8;

    private final Chance chance;
    private final String client;
    private final List<Known> holds = new ArrayList<>();
    private int ids;

    /** A hold, its receiver, and whether a group placed it. */
    private record Known(Call hold, String to, boolean isLeg) {}

    Reservations(Chance chance, String client) {
        this.chance = chance;
        this.client = client;
    }

    /** A call to a hold, or for a new one with the fields of a transfer. */
    Call next(Call transfer) {
        return next(transfer, false);
    }

    /** Converts a call into a leg of a group. */
    Map<String, Object> leg(Call transfer) {
        Call call = next(transfer, true);
        Map<String, Object> leg = new TreeMap<>(call.fields());
        Object id = leg.remove(ID);
        leg.putIfAbsent("hold_id", id);
        leg.put("op", call.is(Call.HOLD) ? "hold" : call.is(Call.VOID) ? "void" : "capture");
        return leg;
    }

    private Call next(Call transfer, boolean isLeg) {
        ids++;
        String id = client + "-h" + ids;
        if (holds.isEmpty() || chance.percent(40)) {
            return place(transfer, id, isLeg);
        }
        Known known = chance.pick(holds);
        if (chance.percent(15) && !isLeg && !known.isLeg()) {
            return known.hold();
        }
        Map<String, Object> fields = new HashMap<>();
        fields.put("hold_id", known.hold().text(ID));
        fields.put("from_account", known.hold().text("from_account"));
        fields.put(ID, id);
        if (chance.percent(20)) {
            return new Call(Call.VOID, fields);
        }
        fields.put(TO, known.to());
        if (chance.percent(70)) {
            boolean isYen = "JPY".equals(known.hold().text("currency"));
            fields.put("amount", chance.between(1, 40) + (isYen ? "" : ".25"));
        }
        if (chance.percent(20)) {
            fields.put("final", true);
        }
        return new Call(Call.CAPTURE, fields);
    }

    private Call place(Call transfer, String id, boolean isLeg) {
        Map<String, Object> fields = new HashMap<>(transfer.fields());
        fields.put(ID, id);
        fields.remove("strategy");
        fields.put("expires_in", (long) chance.between(0, 3));
        if (chance.percent(30)) {
            fields.remove(TO);
        }
        if (holds.size() == REMEMBERED) {
            holds.remove(0);
        }
        Call hold = new Call(Call.HOLD, fields);
        holds.add(new Known(hold, transfer.text(TO), isLeg));
        return hold;
    }
}
