package io.windlass.perf.bench.load;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

/** Makes transfers as JSON objects: an endless stream of new ones, or one that funds customers. */
public final class JsonTransfers {
    static final int BYTES_MAX = 320;

    private static final byte[] FIRST_MONEY = amount("1000000.00");
    private static final byte[] SMALL = amount("0.01");
    private static final byte[] TOO_MUCH = amount("100000000.00");
    private static final byte[] FROM = Http.ascii("{\"from_account\":\"");
    private static final byte[] TO = Http.ascii("\",\"to_account\":\"");
    private static final byte[] INVOICE = Http.ascii("\",\"description\":\"Invoice ");
    private static final byte[] THANKS = Http.ascii(", thank you");

    private final BenchAccounts accounts;
    private final Pairs pairs;
    private final Ids ids;
    private final byte[] rest;
    private final ByteBuffer one = ByteBuffer.allocate(BYTES_MAX);
    private boolean isDescribed;

    public JsonTransfers(BenchAccounts accounts) {
        this(accounts, new Pairs(accounts, Skew.UNIFORM, 0), Ids.random(), Crossing.SAGA);
    }

    JsonTransfers(BenchAccounts accounts, Pairs pairs, Ids ids, String strategy) {
        this.accounts = accounts;
        this.pairs = pairs;
        this.ids = ids;
        this.rest = Http.ascii(strategy.equals(Crossing.SAGA) ? "\"}" : "\",\"strategy\":\"" + strategy + "\"}");
    }

    /** From now on each has a description, as a shop would write it. */
    public void describe() {
        isDescribed = true;
    }

    public String next() {
        write(one.clear());
        return new String(one.array(), 0, one.position(), StandardCharsets.ISO_8859_1);
    }

    /** Writes a transfer between two customers, without allocating. */
    public void write(ByteBuffer out) {
        pairs.next();
        accounts.write(out.put(FROM), pairs.from());
        finish(out, pairs.to(), pairs.overdraws() ? TOO_MUCH : SMALL);
    }

    /** Writes the transfer that funds a customer with more than it can spend in a run. */
    void writeFunding(ByteBuffer out, int customer) {
        finish(out.put(FROM).put(Http.ascii(accounts.houseOf(customer))), customer, FIRST_MONEY);
    }

    private void finish(ByteBuffer out, int to, byte[] amount) {
        accounts.write(out.put(TO), to);
        ids.next();
        ids.write(out.put(amount));
        if (isDescribed) {
            ids.writeLow(out.put(INVOICE));
            out.put(THANKS);
        }
        out.put(rest);
    }

    private static byte[] amount(String amount) {
        return Http.ascii("\",\"amount\":\"" + amount + "\",\"currency\":\"USD\",\"transaction_id\":\"");
    }
}
