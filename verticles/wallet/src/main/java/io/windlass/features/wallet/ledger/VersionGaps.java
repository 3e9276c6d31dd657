package io.windlass.features.wallet.ledger;

import io.windlass.features.wallet.standing.Balances;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.format.Formats;
import io.windlass.kernel.log.RestoreGap;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.record.RecordEvent;
import io.windlass.kernel.record.RecordTable;
import io.windlass.kernel.record.Records;
import io.windlass.kernel.rule.Command;
import io.windlass.kernel.rule.FreesSpace;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Outcome;
import io.windlass.kernel.table.TableSource;
import java.util.Optional;
import java.util.stream.LongStream;

/**
 * Lets the versions that clients see go on beyond those of the writes that a restore has lost. Rows and events count
 * without gaps; a gap is added when a version is shown or compared, so a transfer pays nothing for it. An account
 * that has not changed since the backup keeps its version.
 */
public final class VersionGaps {
    public static final RecordTable<Integer, Gap> ROWS = RecordTable.of("version-gaps", Integer.class, Gap.class);

    private final TableSource source;
    private final Records<Integer, Gap> rows;

    /**
     * A restore.
     *
     * @param number counts from 1
     * @param skipped is added to the versions of the events after {@code sequence}, up to the next gap
     */
    public record Gap(int number, int incarnation, long sequence, long skipped) {}

    VersionGaps(TableSource source) {
        this.source = source;
        this.rows = ROWS.in(source);
    }

    /** The number that is added to the version of an account whose newest event is at {@code sequence}. */
    public long skipped(long sequence) {
        for (int number = (int) rows.count(); number > 0; number--) {
            Gap gap = rows.find(number).orElseThrow();
            if (gap.sequence < sequence) {
                return gap.skipped;
            }
        }
        return 0;
    }

    /** The balances that the event at {@code sequence} has left, with the version that clients see. */
    public Balances shown(Balances standing, long sequence) {
        return standing.skipping(skipped(sequence));
    }

    /** The tag of the newest restore; 0 without one, and before format 6, whose releases cannot read it. */
    long handleTag() {
        return rows.find((int) rows.count())
                .filter(gap -> Formats.isReached(source, 6))
                .map(gap -> RestoreGap.handleTag(gap.incarnation))
                .orElse(0L);
    }

    /** Every tag that the handle of an account here may have. */
    public LongStream handleTags() {
        return LongStream.rangeClosed(0, rows.count())
                .map(number -> rows.find((int) number)
                        .map(gap -> RestoreGap.handleTag(gap.incarnation))
                        .orElse(0L));
    }

    /** The command that is due in a cluster of this incarnation, if any. */
    public Optional<Command<Wallets>> due(int incarnation) {
        boolean isKnown = incarnation == 0
                || rows.find((int) rows.count())
                        .filter(gap -> gap.incarnation == incarnation)
                        .isPresent();
        return isKnown ? Optional.empty() : Optional.of(new SkipVersions(incarnation));
    }

    /** Begins a gap. Sent by a restored node, possibly more than once. */
    @Message(value = 0x0161, format = 4)
    public record SkipVersions(int incarnation) implements WalletCommand, FreesSpace {
        /** A node that is restored within a split opens only after this command. */
        @Override
        public boolean isContinuation() {
            return true;
        }

        @Override
        public Outcome<Wallets> decide(Wallets state, Moment moment) {
            return state.versionGaps().due(incarnation).isEmpty()
                    ? Outcome.answered(Answer.done())
                    : Outcome.logged(new VersionsSkipped(this, RestoreGap.micros(moment.timeNanos())));
        }
    }

    /** Later events show versions that are higher by {@code skipped}. */
    @Message(value = 0x01E1, format = 4)
    public record VersionsSkipped(SkipVersions cause, long skipped) implements RecordEvent<Wallets> {
        @Override
        public void evolve(Wallets state, Moment moment) {
            Records<Integer, Gap> gaps = state.versionGaps().rows;
            gaps.put(new Gap((int) gaps.count() + 1, cause.incarnation, moment.sequence(), skipped));
        }
    }
}
