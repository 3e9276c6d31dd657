package io.windlass.features.wallet.ledger;

import io.windlass.kernel.rule.Moment;
import java.util.List;

/** An event that records the resulting balances of each account it changes. */
public interface PostingEvent {
    /** One for each account. */
    default List<Posting> postings() {
        return List.of();
    }

    /** Sets the balances of these accounts. */
    default void post(Wallets state, Moment moment) {
        postings().forEach(posting -> state.post(posting, moment.sequence()));
    }
}
