package io.windlass.perf.bench.load;

/** Makes transfers as JSON objects: an endless stream of new ones, or one that funds customers. */
public final class JsonTransfers {
    private static final String FIRST_MONEY = "1000000.00";
    private static final String SMALL = "0.01";

    private final BenchAccounts accounts;
    private final Pairs pairs;
    private final Ids ids;
    private final String rest;

    public JsonTransfers(BenchAccounts accounts) {
        this(accounts, new Pairs(accounts, Skew.UNIFORM, 0), Ids.random(), Crossing.SAGA);
    }

    JsonTransfers(BenchAccounts accounts, Pairs pairs, Ids ids, String strategy) {
        this.accounts = accounts;
        this.pairs = pairs;
        this.ids = ids;
        this.rest = strategy.equals(Crossing.SAGA) ? "\"}" : "\",\"strategy\":\"" + strategy + "\"}";
    }

    /** A small transfer between two customers. */
    public String next() {
        pairs.next();
        return transfer(accounts.customer(pairs.from()), accounts.customer(pairs.to()), SMALL);
    }

    /** The same with a description, as a shop would write it. */
    public String nextDescribed() {
        String members = next().substring(1);
        return "{\"description\":\"Invoice " + Long.toHexString(ids.low()) + ", thank you\"," + members;
    }

    /** The transfer that funds a customer with more than it can spend in a run. */
    public String funding(int customer) {
        return transfer(accounts.houseOf(customer), accounts.customer(customer), FIRST_MONEY);
    }

    private String transfer(String from, String to, String amount) {
        ids.next();
        return "{\"from_account\":\""
                + from
                + "\",\"to_account\":\""
                + to
                + "\",\"amount\":\""
                + amount
                + "\",\"currency\":\"USD\",\"transaction_id\":\""
                + ids.text()
                + rest;
    }
}
