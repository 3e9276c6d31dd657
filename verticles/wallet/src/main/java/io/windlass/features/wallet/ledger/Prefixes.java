package io.windlass.features.wallet.ledger;

import io.windlass.base.wire.Id128;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Malformed;
import io.windlass.kernel.endpoint.SharedTable;
import io.windlass.kernel.endpoint.Slots;
import io.windlass.kernel.field.FieldType;
import io.windlass.kernel.format.Formats;
import io.windlass.kernel.record.Records;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.split.Forks;
import io.windlass.kernel.table.TableSource;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The spread prefixes that a partition knows. Other features of the partition may read them. */
public final class Prefixes {
    /** Every edge holds all of them. */
    public static final int COUNT_MAX = 1_024;

    public static final Malformed NO_AFFINITY =
            refusal("ids with this text before ':' spread: send \"affinity\": false");

    private final Optional<Records<Id128, SpreadPrefix>> rows;
    private final Forks forks;
    private final TableSource source;

    public Prefixes(TableSource source) {
        this.rows = source.foreignRows(SpreadPrefix.ROWS).map(present -> SpreadPrefix.ROWS.in(source));
        this.forks = new Forks(source);
        this.source = source;
    }

    public static Malformed refusal(String detail) {
        return new Malformed(FieldType.INVALID_FIELD, WalletFields.AFFINITY.name(), detail);
    }

    public Records<Id128, SpreadPrefix> rows() {
        return rows.orElseThrow();
    }

    public boolean isEmpty() {
        return rows.isEmpty() || rows().count() == 0;
    }

    /** All but the reserved ones. Committed rows only. */
    public Stream<SpreadPrefix> all() {
        return IntStream.range(0, (int) rows().count()).mapToObj(rows()::at).filter(row -> row.change() > 0);
    }

    /** The prefix of an account, even if it is only reserved. */
    public Optional<SpreadPrefix> find(int tenant, String accountId) {
        return isEmpty()
                ? Optional.empty()
                : SpreadPrefix.nameOf(tenant, accountId).flatMap(rows()::find);
    }

    public boolean spreads(Id128 prefix) {
        return rows().find(prefix).filter(row -> row.change() > 0).isPresent();
    }

    /** Whether a missing account may yet be opened in another partition than that of its prefix. */
    public boolean maySpread(int tenant, String accountId) {
        return accountId.contains(":") && partitionOf(tenant, accountId).isEmpty() && Formats.isReached(source, 5);
    }

    /** The text whose slot is that of an account. */
    public String routed(int tenant, String accountId) {
        return partitionOf(tenant, accountId).isPresent() ? SpreadPrefix.routed(accountId) : accountId;
    }

    /** The number of an account's partition, if its prefix spreads. */
    public Optional<Integer> partitionOf(int tenant, String accountId) {
        return find(tenant, accountId).filter(row -> row.change() > 0).map(row -> {
            int slot = Slots.of(tenant, SpreadPrefix.routed(accountId));
            return forks.newest()
                    .map(fork -> fork.partitionOf(slot))
                    .orElse(row.first() + Slots.partitionIndex(slot, row.partitions()));
        });
    }

    /** Whether an edge that seeks an account in {@code partition} has yet to learn of its prefix. */
    public boolean isMisrouted(int tenant, String accountId, int partition) {
        return partitionOf(tenant, accountId).orElse(partition) != partition;
    }

    /** The answer about an account that this partition lacks. */
    public Answer absence(int tenant, String accountId, Moment now) {
        return isMisrouted(tenant, accountId, now.partition())
                ? SharedTable.STALE
                : Answer.rejected(WalletRejection.ACCOUNT_NOT_FOUND);
    }
}
