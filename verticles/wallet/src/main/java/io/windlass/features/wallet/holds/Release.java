package io.windlass.features.wallet.holds;

import io.windlass.base.wire.Sink;
import io.windlass.base.wire.Source;
import io.windlass.features.wallet.ledger.AccountView;
import io.windlass.features.wallet.ledger.Crossings;
import io.windlass.features.wallet.ledger.Posting;
import io.windlass.features.wallet.ledger.Remark;
import io.windlass.features.wallet.ledger.Wallets;
import io.windlass.kernel.rule.Moment;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The release of a hold's remainder.
 *
 * @param hold the hold after the release
 * @param from the payer's account
 * @param to the receiver's account; empty if there is none in this partition
 */
public record Release(Hold hold, Posting from, Optional<Posting> to, Optional<Remark> remark) {
    static Release of(Wallets state, Hold hold) {
        AccountView source = state.debited();
        AccountView destination = state.credited();
        state.view(hold.id().account(), source);
        long rest = hold.remaining();
        Optional<Posting> to = Optional.empty();
        if (hold.hasReceiver() && !hold.isAcross()) {
            state.view(Wallets.name(hold.terms().tenant(), hold.terms().to()), destination);
            to = Optional.of(Posting.of(state, destination, 0, 0, -rest));
        }
        return new Release(
                hold.less(0, rest),
                Posting.of(state, source, 0, -rest, 0),
                to,
                Holds.of(state).remark(hold.id()));
    }

    void evolve(Wallets state, Hold.Status status, Moment moment) {
        long rest = Holds.of(state).find(hold.id()).orElseThrow().remaining();
        postings().forEach(posting -> state.post(posting, moment.sequence()));
        Holds.of(state).tell(hold, 0, rest, List.of(), moment);
        Holds.of(state).put(hold, status, moment);
    }

    List<Posting> postings() {
        return Stream.concat(Stream.of(from), to.stream()).toList();
    }

    void write(Sink sink) {
        Hold.ROWS.encode(hold, Crossings.FORMAT, sink);
        writeAccounts(sink);
    }

    void writeAccounts(Sink sink) {
        from.write(sink);
        HoldRemark.writeWith(to.isPresent(), remark, sink);
        to.ifPresent(account -> account.write(sink));
    }

    static Release read(Source source) {
        return readAccounts(Hold.ROWS.decode(source, Crossings.FORMAT), source);
    }

    static Release readAccounts(Hold hold, Source source) {
        Posting from = Posting.read(source);
        int flags = source.u8();
        Optional<Remark> remark = HoldRemark.after(flags, source);
        return new Release(hold, from, (flags & 1) == 0 ? Optional.empty() : Optional.of(Posting.read(source)), remark);
    }
}
