package io.windlass.features.wallet.api;

import io.windlass.features.wallet.ledger.Note;
import io.windlass.features.wallet.ledger.Transfer;
import io.windlass.features.wallet.ledger.WalletRejection;
import io.windlass.features.wallet.ledger.Wallets;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Rejected;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.endpoint.Plan.Step;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.Optional;
import java.util.function.Supplier;

/** The value date of a reversal, which never precedes that of its original. Used for one request. */
final class ReversalDate {
    private final LocalDate originalDay;
    private final boolean isPostDated;
    private boolean isInherited;

    ReversalDate(Transfer original, long bookedAtNanos, long nowNanos) {
        originalDay = original.note().valueDate().orElse(day(bookedAtNanos));
        isPostDated = originalDay.isAfter(day(bookedAtNanos));
        isInherited = isPostDated && originalDay.isAfter(day(nowNanos));
    }

    /** The day on which the original counts. */
    LocalDate originalDay() {
        return originalDay;
    }

    /** Gives a reversal without a date that of its original, if that is still to come. */
    Note complete(Note reversal) {
        return isInherited && reversal.valueDate().isEmpty() ? reversal.dated(Optional.of(originalDay)) : reversal;
    }

    /** Runs a reversal. A retry gets its first answer, whether or not the first request has inherited the date. */
    Step<Wallets, Answer> run(Supplier<Step<Wallets, Answer>> reversal) {
        return reversal.get().recover(why -> {
            if (!isPostDated || !isMismatch(why)) {
                return Plan.refuse(why);
            }
            isInherited = !isInherited;
            return reversal.get().recover(other -> Plan.refuse(isMismatch(other) ? why : other));
        });
    }

    private static boolean isMismatch(Answer why) {
        return why instanceof Rejected no && no.rejection() == WalletRejection.IDEMPOTENCY_MISMATCH;
    }

    private static LocalDate day(long nanos) {
        return LocalDate.ofInstant(Instant.EPOCH.plusNanos(nanos), ZoneOffset.UTC);
    }
}
