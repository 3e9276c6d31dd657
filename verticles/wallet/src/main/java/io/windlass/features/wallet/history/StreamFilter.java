package io.windlass.features.wallet.history;

import io.windlass.features.wallet.index.NameCache;
import io.windlass.features.wallet.ledger.Wallets;
import io.windlass.kernel.query.EventFilter;
import io.windlass.kernel.query.LoggedEvents;
import io.windlass.kernel.query.PushedEvent;
import java.util.BitSet;
import java.util.Set;
import java.util.function.Function;

/** The parameters of {@code /v1/events}, prepared for a test of each pushed event. */
final class StreamFilter implements EventFilter<Wallets> {
    private final int tenant;
    private final String subject;
    private final BitSet logged = new BitSet();
    private final BitSet sources = new BitSet();
    private final Set<String> business;
    private final boolean isOnTrail;
    private final boolean isOfUser;

    StreamFilter(int tenant, String subject, EventSelection wanted) {
        this.tenant = tenant;
        this.subject = subject;
        this.business = wanted.business();
        this.isOnTrail = wanted.isOnTrail();
        this.isOfUser = wanted.isOfUser();
        wanted.logged().forEach(logged::set);
        wanted.sources().forEach(sources::set);
    }

    @Override
    public String subject() {
        return subject;
    }

    @Override
    public boolean hasBusinessEvents() {
        return !business.isEmpty();
    }

    @Override
    public Function<LoggedEvents.Logged<Wallets>, PushedEvent<Wallets>> preparer(long cacheBytes) {
        NameCache names = new NameCache(cacheBytes);
        return event -> PushedTransfer.takes(event) ? new PushedTransfer(event, names) : new PushedRows(event);
    }

    @Override
    public boolean hasLoggedEvents() {
        return !logged.isEmpty();
    }

    @Override
    public boolean reads(int type) {
        return sources.get(type);
    }

    boolean isOfUser() {
        return isOfUser;
    }

    int tenant() {
        return tenant;
    }

    /** See {@link EventSelection#isOnTrail}. */
    boolean isOnTrail() {
        return isOnTrail;
    }

    boolean takesLogged(int type) {
        return logged.get(type);
    }

    /** Whether it takes a business event that a logged one of {@code type} stands for. */
    boolean takesBusiness(int type, String name) {
        return sources.get(type) && business.contains(name);
    }
}
