package io.windlass.features.wallet;

import io.windlass.features.wallet.ledger.Wallets;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.channel.Mail;
import io.windlass.kernel.feature.contract.CalledFeature;
import io.windlass.kernel.feature.contract.JsonText;
import io.windlass.kernel.feature.contract.LiveRun;
import io.windlass.kernel.rule.Command;
import io.windlass.kernel.rule.Event;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** A wallet on real tables, spoken to through its endpoints; every call is a frame of its own. */
public final class WalletFixture {
    private final CalledFeature<Wallets> wallet = new CalledFeature<>(new WalletFeature());

    /** See {@link CalledFeature#call}. */
    public String call(String endpoint, Object... fields) {
        return wallet.call(endpoint, fields);
    }

    /** Opens a customer's account in dollars. */
    public void openCustomer(String accountId) {
        open(accountId, "customer", "USD");
    }

    public void open(String accountId, String kind, String currency) {
        call("PUT /v1/accounts/{account_id}", "account_id", accountId, "kind", kind, "currency", currency);
    }

    /**
     * Opens an external dollar account as a bank, and customers that each get {@code amount} from
     * it.
     */
    public WalletFixture withCustomers(String amount, String... accountIds) {
        open("bank", "external", "USD");
        for (String accountId : accountIds) {
            openCustomer(accountId);
            if (!amount.equals("0")) {
                transfer("fund-" + accountId, "bank", accountId, amount);
            }
        }
        return this;
    }

    public String transfer(String id, String from, String to, String amount) {
        return transfer(id, from, to, amount, "USD");
    }

    public String transfer(String id, String from, String to, String amount, String currency) {
        return call(
                "POST /v1/transfers",
                "from_account",
                from,
                "to_account",
                to,
                "amount",
                amount,
                "currency",
                currency,
                "transaction_id",
                id);
    }

    /** Keeps dollars for an account; with "" as {@code to} a capture has to name it. */
    public String hold(String id, String from, String to, String amount, long seconds) {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("from_account", from);
        if (!to.isEmpty()) {
            fields.put("to_account", to);
        }
        fields.put("amount", amount);
        fields.put("currency", "USD");
        fields.put("transaction_id", id);
        fields.put("expires_in", seconds);
        return call("POST /v1/holds", fields);
    }

    /** Captures part of a hold, or voids it; {@code rest} are further fields. */
    public String onHold(String action, String hold, String from, String id, Object... rest) {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("hold_id", hold);
        fields.put("from_account", from);
        fields.put("transaction_id", id);
        for (int i = 0; i < rest.length; i += 2) {
            fields.put((String) rest[i], rest[i + 1]);
        }
        return call("POST /v1/holds/{hold_id}/" + action, fields);
    }

    public String findHold(String hold, String from) {
        return call("GET /v1/holds/{hold_id}", "hold_id", hold, "from_account", from);
    }

    private String call(String endpoint, Map<String, Object> fields) {
        return call(
                endpoint,
                fields.entrySet().stream()
                        .flatMap(field -> Stream.of(field.getKey(), field.getValue()))
                        .toArray());
    }

    /** Gives all of a transfer back, or an amount of it. */
    public String reverse(String transfer, String from, String id, String... amount) {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("transfer_id", transfer);
        fields.put("from_account", from);
        fields.put("transaction_id", id);
        if (amount.length > 0) {
            fields.put("amount", amount[0]);
        }
        return call("POST /v1/transfers/{transfer_id}/reverse", fields);
    }

    public String findTransfer(String id, String from) {
        return call("GET /v1/transfers/{transaction_id}", "transaction_id", id, "from_account", from);
    }

    /** Takes the messages that the partition has sent to itself, until there are none. */
    public void carry() {
        List<Command<Wallets>> messages = mail();
        while (!messages.isEmpty()) {
            messages.forEach(this::submit);
            messages = mail();
        }
    }

    /** The messages that the partition has sent to itself, and the note that they were taken. */
    public List<Command<Wallets>> mail() {
        return Stream.concat(Mail.of(wallet.feature(), committed()).stream(), live().stepsFor(live()).stream())
                .toList();
    }

    private Wallets committed() {
        return new WalletState(live().tables().committed());
    }

    /** Lets time pass, with what becomes due. */
    public void pass(Duration time) {
        wallet.pass(time);
    }

    public String act(String accountId, String action, Object... fields) {
        Object[] all = new Object[fields.length + 2];
        all[0] = "account_id";
        all[1] = accountId;
        System.arraycopy(fields, 0, all, 2, fields.length);
        return call("POST /v1/accounts/{account_id}/" + action, all);
    }

    public String account(String accountId) {
        return call("GET /v1/accounts/{account_id}", "account_id", accountId);
    }

    public String submit(Command<Wallets> command) {
        Answer answer = live().submit(command);
        live().commitAll();
        return JsonText.of(answer);
    }

    public Wallets state() {
        return live().decided();
    }

    public LiveRun<Wallets> live() {
        return wallet.live();
    }

    public int logged() {
        return live().log().size();
    }

    /** An event as readers of the log get it. */
    public Event<Wallets> event(long sequence) {
        return live().event(live().log().get((int) sequence - 1)).asShown();
    }

    /** The event logged last. */
    public Event<Wallets> lastEvent() {
        return event(logged());
    }
}
