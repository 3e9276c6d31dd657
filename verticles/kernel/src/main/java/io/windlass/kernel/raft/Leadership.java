package io.windlass.kernel.raft;

import io.microraft.RaftEndpoint;
import io.microraft.RaftRole;
import io.microraft.report.RaftNodeReport;
import io.windlass.kernel.ports.Consensus.Listener;
import io.windlass.kernel.raft.messages.FrameOperation;
import io.windlass.kernel.raft.replica.Member;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * Tells the partition who leads its group: a leader decides from the moment when the first entry of
 * its term has committed.
 *
 * <p>Used on the Raft loop.
 */
final class Leadership {
    private final Notices notices;
    private Optional<FrameOperation> ownFirst = Optional.empty();
    private Optional<String> leader = Optional.empty();
    private Optional<String> told = Optional.empty();
    private BooleanSupplier declines = () -> false;
    private boolean leads;
    private boolean decides;
    private int term;
    private int committedTerm;
    private int unheardRefusals;

    Leadership(Notices notices) {
        this.notices = notices;
    }

    /** Sets the test that may keep a leader from deciding. It is asked when a first entry of its own commits. */
    void declineIf(BooleanSupplier test) {
        declines = test;
    }

    /** Updates the role, term and leader from MicroRaft's report. */
    void heard(RaftNodeReport report) {
        term = report.getTerm().getTerm();
        leads = report.getRole() == RaftRole.LEADER;
        leader = Optional.ofNullable(report.getTerm().getLeaderEndpoint()).map(Leadership::id);
        tell();
    }

    /** Whether this member is the Raft leader, even if it may not decide yet. */
    boolean leads() {
        return leads;
    }

    /** The member that leads, this one or another, as far as this one knows. */
    Optional<String> leader() {
        return leader;
    }

    int term() {
        return term;
    }

    /** Creates the entry whose commit lets this leader start deciding. The caller appends it. */
    FrameOperation begin() {
        FrameOperation first = FrameOperation.newTerm();
        ownFirst = Optional.of(first);
        return first;
    }

    /** An entry of a term has committed, and with it the first one of that term. */
    void committed(int entryTerm, FrameOperation entry) {
        committedTerm = Math.max(committedTerm, entryTerm);
        if (leads && ownFirst.isPresent() && ownFirst.get() == entry && !declines.getAsBoolean()) {
            decides = true;
            notices.add(listener -> listener.leading(entryTerm));
        }
        tell();
    }

    /** A proposal was refused, so no later one may be appended. */
    void refused() {
        if (decides) {
            decides = false;
            ownFirst = Optional.empty();
            told = Optional.empty();
            unheardRefusals++;
            notices.addThen(Listener::refused, () -> unheardRefusals--);
        }
    }

    /** Whether this member decides. */
    boolean decides() {
        return decides;
    }

    /**
     * Whether proposals may be appended. Proposals made before the partition learned of a refusal
     * may not, because it regards them as refused too. The term cannot distinguish them, since it
     * may be unchanged.
     */
    boolean takesProposals() {
        return decides && unheardRefusals == 0;
    }

    private void tell() {
        if (decides && leads) {
            return;
        }
        Optional<String> known =
                leader.filter(id -> !leads && committedTerm == term).map(Member::node);
        if (decides || !known.equals(told)) {
            decides = false;
            told = known;
            notices.add(listener -> listener.following(known));
        }
    }

    private static String id(RaftEndpoint endpoint) {
        return endpoint.getId().toString();
    }
}
