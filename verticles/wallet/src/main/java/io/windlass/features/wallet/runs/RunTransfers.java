package io.windlass.features.wallet.runs;

import io.windlass.base.wire.Id128;
import io.windlass.base.wire.LittleEndian;
import io.windlass.base.wire.Sink;
import io.windlass.base.wire.Source;
import io.windlass.features.wallet.ledger.AccountView;
import io.windlass.features.wallet.ledger.Phases;
import io.windlass.features.wallet.ledger.Posting;
import io.windlass.features.wallet.ledger.WalletRejection;
import io.windlass.features.wallet.ledger.Wallets;
import io.windlass.features.wallet.saga.OpenTransfer;
import io.windlass.features.wallet.saga.Sagas;
import io.windlass.features.wallet.tcc.GroupEvent;
import io.windlass.features.wallet.tcc.TccPhases;
import io.windlass.kernel.record.MessageTypes;
import io.windlass.kernel.rule.Event;
import io.windlass.kernel.rule.MessageType;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.table.Key;
import io.windlass.kernel.table.Rows;
import io.windlass.kernel.table.TableSource;
import java.util.List;
import java.util.Optional;

/**
 * The open transfers whose steps travel in runs. Each is an {@link OpenTransfer}, whose bytes end
 * with the name hash of the destination account.
 */
public final class RunTransfers {
    static final int NAME_BYTES = 2 * Long.BYTES;

    private final Sagas sagas;
    private final Rows<Decision> decisions;
    private final Sink opened = new Sink(0);

    /** Null until its first use. */
    private SagaReplay replay;

    public RunTransfers(Sagas sagas, TableSource source) {
        this.sagas = sagas;
        this.decisions = source.rows(Decision.ROWS);
    }

    static RunTransfers of(Wallets state) {
        return state.part(RunTransfers.class);
    }

    /**
     * The first event of a transfer from the account in {@link Wallets#debited}, which has passed
     * all checks.
     *
     * @param isTried whether it uses TC/C
     * @param partition the partition of the destination account
     */
    public static SourceStepped first(
            Wallets state, Voucher voucher, Id128 payee, boolean isTried, int partition, Moment moment) {
        AccountView source = state.debited();
        return new SourceStepped(
                isTried ? SourceStepped.Kind.TRIED : SourceStepped.Kind.RESERVED,
                0,
                Link.next(state, partition, moment),
                source.handle(),
                Optional.of(Posting.of(state, source, 0, voucher.amount(), 0)),
                payee,
                voucher,
                List.of());
    }

    /** The event that takes a verdict, for the account in {@link Wallets#debited}. */
    static SourceStepped next(
            Wallets state, OpenTransfer open, SourceStepped.Kind kind, int code, Link link, List<Mark> marks) {
        AccountView source = state.debited();
        byte[] bytes = Sagas.of(state).bytes(open);
        int end = bytes.length - NAME_BYTES;
        Voucher voucher = Voucher.of(bytes, 0, end);
        long amount = voucher.amount();
        Optional<Posting> account = kind == SourceStepped.Kind.FINISHED
                ? Optional.empty()
                : Optional.of(Posting.of(state, source, code == 0 ? -amount : 0, -amount, 0));
        Id128 payee = new Id128(LittleEndian.u64(bytes, end), LittleEndian.u64(bytes, end + Long.BYTES));
        return new SourceStepped(kind, code, link, source.handle(), account, payee, voucher, marks);
    }

    /** The phases of the open TC/C transfer that {@code first} began, once it is decided. */
    public static Optional<Phases> phases(Wallets state, Event<Wallets> first, Moment begun) {
        return first instanceof GroupEvent.GroupBegun event
                ? of(state)
                        .decision(begun.sequence())
                        .map(decision -> TccPhases.open(
                                ReleasedEvents.decided(event.group(), begun, decision.tried(), decision.decided())))
                : Optional.empty();
    }

    /** The events of these transfers. */
    public static List<MessageType<Event<Wallets>>> events() {
        return MessageTypes.of(SourceStepped.class, DestinationStepped.class, SagaStepped.class, SagaQueued.class);
    }

    /** Whether events of {@code type} belong to these transfers. */
    public static boolean isStep(int type) {
        return type >= SourceStepped.TYPE && type <= SagaQueued.TYPE;
    }

    /** The {@link Event#shownType} of an event that {@link #isStep}. */
    public static int shownType(int type, Source body) {
        return switch (type) {
            case SagaStepped.TYPE, SagaQueued.TYPE -> SagaStepped.shownType(body);
            case SourceStepped.TYPE -> SourceStepped.Kind.of(body.u8()).shownType;
            default -> Demand.of(body.u8()).shownType;
        };
    }

    /** Applies encoded steps; for committed rows. */
    public static SagaReplay replay(Wallets state) {
        RunTransfers transfers = of(state);
        if (transfers.replay == null) {
            transfers.replay = new SagaReplay(state, transfers.sagas.runs());
        }
        return transfers.replay;
    }

    Optional<Decision> decision(long begun) {
        return decisions.find(Key.of(begun));
    }

    void begin(Id128 source, SourceStepped event, Moment moment) {
        sagas.begin(source, event.voucher().id(), bytes(event).toBytes(), event.receiver(), moment);
    }

    void queue(Id128 source, SourceStepped event, Moment moment) {
        Sink bytes = bytes(event);
        sagas.runs().add(source, event.voucher().id(), event.receiver(), moment, bytes.array(), 0, bytes.length());
    }

    private Sink bytes(SourceStepped event) {
        opened.clear();
        return opened.raw(event.voucher().bytes()).u128(event.payee());
    }

    void decide(Id128 source, SourceStepped event, Moment moment) {
        Mark decided = new Mark(moment.sequence(), moment.timeNanos(), event.fromBalance());
        decisions.add(new Decision(sagas.begun(source, event.voucher().id()), event.verdict(), decided));
    }

    void end(Id128 source, SourceStepped event, Moment moment) {
        if (event.kind() == SourceStepped.Kind.FINISHED) {
            decisions.remove(Key.of(event.begun()));
        }
        if (!sagas.runs().removeFirst(event.link().other(), event.begun())) {
            sagas.end(source, event.voucher().id(), WalletRejection.ofLoggedOrNone(event.code()), moment);
        }
    }
}
