package io.windlass.features.wallet.history;

import io.windlass.base.wire.Sink;
import io.windlass.base.wire.Source;
import io.windlass.features.wallet.ledger.WalletAccount;
import io.windlass.features.wallet.ledger.WalletEvent;
import io.windlass.features.wallet.ledger.WalletFields;
import io.windlass.features.wallet.ledger.Wallets;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Malformed;
import io.windlass.kernel.answer.Unavailable;
import io.windlass.kernel.field.FieldType;
import io.windlass.kernel.query.Finding;
import io.windlass.kernel.query.LoggedEvents;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.table.RowNotFetchedException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Lists the shifts of each account: its events whose value date is not the day of their booking. Readers extend it from
 * the log on demand, so it covers every format, and no transfer pays for it. Used on the partition's loop.
 */
public final class ValueDateIndex {
    /** An account with no more events is read whole, so that it depends on no other one. */
    private static final int QUIET_EVENTS_MAX = 1_000;

    private static final int BYTES_MAX = 32 << 20;
    private static final int ACCOUNT_BYTES = 120;
    private static final int STEPS_MAX = 500;
    private static final int STEP_EVENTS_MAX = 50_000;
    private static final int STEP_DECODED_MAX = 4_000;
    private static final Answer FULL = new Malformed(
            FieldType.INVALID_FIELD,
            WalletFields.VALUE_DATE.name(),
            "the value dates of a partition exceed their index: split the partitions, or add up /v1/audit/journal");

    private final int bytesMax;
    private final int stepsMax;
    private final Map<Integer, TenantShifts> tenants = new HashMap<>();

    /** Every event before this one is indexed. */
    private long next = 1;

    /** An event that changes a balance on {@code day}, counted from 1970. */
    record Shift(long day, long sequence, long change) {
        void write(Sink sink) {
            sink.zigzag(day).varint(sequence).zigzag(change);
        }
    }

    /** Encoded shifts, which never change. Those up to the sequence {@code after} have gone to a sibling's stripe. */
    record Shifts(ByteBuffer bytes, long after) {
        Shifts(Sink sink, long after) {
            this(ByteBuffer.wrap(sink.array(), 0, sink.length()), after);
        }

        Stream<Shift> until(long last) {
            return Stream.iterate(new Source(bytes), source -> source.remaining() > 0, source -> source)
                    .map(source -> new Shift(source.zigzag(), source.varint(), source.zigzag()))
                    .filter(shift -> shift.sequence > after && shift.sequence <= last);
        }
    }

    private static final class TenantShifts {
        private final Map<Long, Sink> byHandle = new HashMap<>();
        private long bytes;
        private boolean isDropped;

        void add(long handle, Shift shift) {
            if (!isDropped) {
                Sink sink = byHandle.computeIfAbsent(handle, any -> new Sink(0));
                int before = sink.array().length;
                shift.write(sink);
                bytes += sink.array().length - before + (before == 0 ? ACCOUNT_BYTES : 0);
            }
        }

        void drop() {
            byHandle.clear();
            bytes = 0;
            isDropped = true;
        }
    }

    public ValueDateIndex() {
        this(BYTES_MAX, STEPS_MAX);
    }

    /** An index that one question extends by at most {@code stepsMax} steps. */
    ValueDateIndex(int bytesMax, int stepsMax) {
        this.bytesMax = bytesMax;
        this.stepsMax = stepsMax;
    }

    /** Goes on with the shifts of one account, on the worker. */
    Finding<Wallets> read(
            Wallets state, Moment now, WalletAccount account, Function<Shifts, Finding.Trace<Wallets>> then) {
        return account.standing().version() <= QUIET_EVENTS_MAX
                ? new Finding.Traced<>(log -> then.apply(walk(log, account)).read(log))
                : readAll(state, now, List.of(account), all -> then.apply(all.get(account)));
    }

    private static Shifts walk(LoggedEvents<Wallets> log, WalletAccount account) {
        Sink sink = new Sink(0);
        for (StatementRow row :
                new AccountTrail(log, account).rows(1, account.standing().version())) {
            ValueTrail.shiftedDay(row.logged())
                    .filter(day -> row.isShown(account.profile().name()))
                    .ifPresent(day ->
                            new Shift(day, row.logged().moment().sequence(), row.after() - row.before()).write(sink));
        }
        return new Shifts(sink, 0);
    }

    /** Goes on with the shifts of several accounts, on the worker. */
    Finding<Wallets> readAll(
            Wallets state,
            Moment now,
            List<WalletAccount> accounts,
            Function<Map<WalletAccount, Shifts>, Finding.Trace<Wallets>> then) {
        long last =
                accounts.stream().mapToLong(WalletAccount::lastSequence).max().orElse(0);
        return extend(last, stepsMax, () -> {
            Map<WalletAccount, Shifts> all = new HashMap<>();
            for (WalletAccount account : accounts) {
                TenantShifts own = of(account.profile().tenant());
                if (own.isDropped) {
                    return new Finding.Found<>(FULL);
                }
                long handle = account.profile().handle();
                long after = state.heritage().emptiedAfter(handle, now);
                all.put(account, new Shifts(own.byHandle.getOrDefault(handle, new Sink(0)), after));
            }
            return new Finding.Traced<>(then.apply(all));
        });
    }

    private TenantShifts of(int tenant) {
        return tenants.computeIfAbsent(tenant, any -> new TenantShifts());
    }

    private Finding<Wallets> extend(long last, int steps, Supplier<Finding<Wallets>> then) {
        long first = next;
        if (first > last) {
            return then.get();
        }
        if (steps == 0) {
            return new Finding.Found<>(new Unavailable(
                    Unavailable.Reason.STARTING,
                    "the index of value dates has reached event " + first + " of " + last + ": ask again to go on"));
        }
        return new Finding.Traced<>(log -> {
            List<LoggedEvents.Logged<Wallets>> events = new ArrayList<>();
            long end = scan(log, first, Math.min(last, first + STEP_EVENTS_MAX), events);
            return state -> {
                // Another question may have indexed them meanwhile.
                events.removeIf(logged -> logged.moment().sequence() < next);
                add(events, state);
                next = Math.max(next, end);
                return extend(last, steps - 1, then);
            };
        });
    }

    /** Collects shifted events; returns the next sequence to read. */
    private static long scan(
            LoggedEvents<Wallets> log, long first, long last, List<LoggedEvents.Logged<Wallets>> found) {
        long sequence = first;
        while (sequence <= last && found.size() < STEP_DECODED_MAX) {
            sequence = log.readOn(
                    sequence,
                    STEP_DECODED_MAX - found.size(),
                    type -> type == WalletEvent.TRANSFERRED || JournalEntry.isSkipped(type),
                    found::add);
        }
        found.removeIf(logged -> ValueTrail.shiftedDay(logged).isEmpty());
        return sequence;
    }

    /** A full index drops its largest tenant, so that the others go on. */
    private void add(List<LoggedEvents.Logged<Wallets>> events, Wallets state) {
        List<List<Movement>> posted =
                RowNotFetchedException.readEach(events, logged -> Movement.posted(logged.event(), state));
        for (int i = 0; i < events.size(); i++) {
            add(events.get(i), posted.get(i), state);
        }
        while (tenants.values().stream().mapToLong(own -> own.bytes).sum() > bytesMax) {
            Collections.max(tenants.values(), Comparator.comparingLong(own -> own.bytes))
                    .drop();
        }
    }

    private void add(LoggedEvents.Logged<Wallets> logged, List<Movement> posted, Wallets state) {
        long day = ValueTrail.shiftedDay(logged).orElseThrow();
        for (AccountStep step : AccountStep.all(logged.event())) {
            if (state.view(step.handle(), state.debited())) {
                String id = state.idOf(step.handle());
                posted.stream()
                        .mapToLong(moved -> moved.change(id))
                        .filter(change -> change != 0)
                        .reduce(Long::sum)
                        .ifPresent(change -> of(state.tenantOf(step.handle()))
                                .add(
                                        step.handle(),
                                        new Shift(day, logged.moment().sequence(), change)));
            }
        }
    }
}
