package io.windlass.features.wallet.ledger;

import io.windlass.base.wire.Id128;
import io.windlass.base.wire.Timestamps;
import io.windlass.features.wallet.money.Currency;
import io.windlass.features.wallet.standing.AccountProfile;
import io.windlass.features.wallet.standing.Balances;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Document;
import io.windlass.kernel.answer.DocumentWriter;
import io.windlass.kernel.rule.CommandId;
import io.windlass.kernel.rule.Differences;
import io.windlass.kernel.rule.Moment;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;

/**
 * Builds response bodies. Values are copied from the rows first, so writing a body reads no state.
 */
public final class WalletDocuments {

    /** The reversals of a payment that has none. */
    public static final Reversal NOTHING = Reversal.none(new Reversal.Id(new Id128(0, 0), new Id128(0, 0)));

    private WalletDocuments() {}

    public static AccountDocument account(Wallets state, WalletAccount account, Moment now) {
        return AccountDocument.of(state, account.profile(), account.standing(), account.lastSequence(), now);
    }

    public static Document balance(Wallets state, WalletAccount account, Moment now) {
        return balance(state, account.profile(), account.standing(), account.lastSequence(), now);
    }

    /** Renders the balances that an account had at {@code moment}, since the event at {@code sequence}. */
    public static Document balance(
            Wallets state, AccountProfile account, Balances standing, long sequence, Moment moment) {
        Balances shown = state.versionGaps().shown(standing, sequence);
        String accountId = state.idOf(account);
        Currency currency = state.currency(account.currency());
        return out -> new Described.Balance(
                        accountId, currency.code(), new Described.Funds(currency, shown), new Described.At(moment))
                .write(out);
    }

    public static void moment(DocumentWriter out, Moment moment) {
        out.text("position", moment.position());
        out.text("time", Timestamps.format(moment.timeNanos()));
    }

    /** Renders a pending transfer. */
    public static Document pending(Transfer transfer, Wallets state, Moment moment) {
        return under("PENDING", transfer, state, moment);
    }

    /** Renders a transfer with {@code status} and no outcome details. */
    public static Document under(String status, Transfer transfer, Wallets state, Moment moment) {
        Currency money = state.currency(transfer.currency());
        return transfer(transfer, status, money, moment, NOTHING, out -> {});
    }

    /** Renders a successful transfer with its reversals. */
    public static Document succeeded(Transfer transfer, Wallets state, Moment moment) {
        Currency money = state.currency(transfer.currency());
        Reversal reversal = state.reversals().shown(transfer);
        return transfer(transfer, "SUCCEEDED", money, moment, reversal, out -> {});
    }

    /** Renders a refused transfer with its error code. */
    public static Document refused(Transfer transfer, WalletRejection why, Wallets state, Moment moment) {
        Currency money = state.currency(transfer.currency());
        Document code = out -> out.text("code", why.code());
        return transfer(transfer, "REJECTED", money, moment, NOTHING, code);
    }

    /** Renders the common fields of a transfer, followed by {@code rest}. */
    public static Document transfer(
            Transfer transfer, String status, Currency money, Moment moment, Reversal reversal, Document rest) {
        List<Document> reversals =
                reversal.newest().stream().map(part -> part(part, money)).toList();
        Note note = transfer.note();
        return out -> {
            out.text("transaction_id", transfer.id().words());
            out.text("status", status);
            payment(out, transfer, money);
            moment(out, moment);
            out.text("reversed", money.format(reversal.amount()));
            out.list("reversals", reversals);
            note(out, note);
            rest.write(out);
        };
    }

    /** Writes the accounts and the amount of a transfer. */
    public static void payment(DocumentWriter out, Transfer transfer, Currency money) {
        out.text("from_account", transfer.from().text());
        out.text("to_account", transfer.to().text());
        out.text("amount", money.format(transfer.amount()));
        out.text("currency", money.code());
    }

    /** Renders the money that the leg at {@code index} has moved. */
    public static Document leg(int index, Transfer transfer, Currency money) {
        return out -> {
            out.number("leg", index);
            payment(out, transfer, money);
        };
    }

    /** Writes the members of a note. */
    public static void note(DocumentWriter out, Note note) {
        textOrNull(
                out, "reverses", note.original().map(original -> original.id().words()));
        out.text("description", note.description());
        out.object("metadata", note.metadata());
        textOrNull(out, "value_date", note.valueDate().map(LocalDate::toString));
        textOrNull(out, "hold_id", Optional.of(note.holdId()).filter(id -> !id.isEmpty()));
        note.reference().ifPresent(text -> out.text("reference", text));
    }

    public static void textOrNull(DocumentWriter out, String name, Optional<String> text) {
        text.ifPresentOrElse(value -> out.text(name, value), () -> out.absent(name));
    }

    private static Document part(Reversal.Part part, Currency money) {
        return out -> {
            out.text("transaction_id", part.id().words());
            out.text("amount", money.format(part.amount()));
        };
    }

    /**
     * Writes the fields that identify a transfer or hold in a problem response.
     *
     * @param item the id of the transfer or the hold
     * @param id of the request, which may differ from {@code item}
     */
    public static void instance(
            DocumentWriter out, String collection, CommandId item, String fromAccount, CommandId id) {
        out.text("instance", "/v1/" + collection + "/" + item.words() + "?from_account=" + fromAccount);
        out.text("transaction_id", id.words());
    }

    /**
     * The refusal of a repeated id with another body, empty if nothing differs; {@code first} is
     * the position of the original outcome.
     */
    public static Optional<Answer> mismatch(Document instance, Differences differs, Moment first) {
        return differs.isEmpty()
                ? Optional.empty()
                : Optional.of(Answer.rejected(WalletRejection.IDEMPOTENCY_MISMATCH, out -> {
                    instance.write(out);
                    differs.write(out);
                    out.text("position", first.position());
                }));
    }

    public static Document edition(int edition) {
        return out -> out.number("edition", edition);
    }
}
