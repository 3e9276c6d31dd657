package io.windlass.kernel.query;

import io.windlass.base.check.Invariant;
import io.windlass.kernel.ports.MappingLease;
import io.windlass.kernel.rule.Moment;
import java.util.Optional;
import java.util.function.Consumer;

/** A {@link Lookup} with the receiver of its result, which stays on the node that asks. */
public final class BoundLookup<S> implements Question<S> {
    private final Lookup<S, Object> lookup;
    private final Consumer<Object> receiver;
    private final Optional<MappingLease> lease;

    /** The casts are safe: the receiver gets only results of this lookup. */
    @SuppressWarnings("unchecked")
    <R> BoundLookup(Lookup<S, R> lookup, Consumer<R> receiver, Optional<MappingLease> lease) {
        Invariant.hold(lookup instanceof Record, "a lookup is not a record");
        this.lookup = (Lookup<S, Object>) lookup;
        this.receiver = (Consumer<Object>) receiver;
        this.lease = lease;
    }

    /** The same question with a lease, which stays on this node too. */
    public BoundLookup<S> under(MappingLease own) {
        return new BoundLookup<>(lookup, receiver, Optional.of(own));
    }

    public Lookup<S, Object> lookup() {
        return lookup;
    }

    /** Takes the result that another node has found. */
    public void receive(Object result) {
        receiver.accept(result);
    }

    @Override
    public void need(S committed) {
        lookup.need(committed);
    }

    @Override
    public Finding<S> ask(S committed, Moment now) {
        return lease.isPresent()
                ? lookup.ask(committed, now, receiver, lease.get())
                : lookup.ask(committed, now, receiver);
    }

    @Override
    public Optional<BoundLookup<S>> asLookup() {
        return Optional.of(this);
    }
}
