package io.windlass.features.wallet.ledger;

import java.util.List;

/** An event that records the resulting balances of each account it changes. */
public interface PostingEvent {
    /** One for each account. */
    List<Posting> postings();
}
