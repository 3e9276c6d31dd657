package io.windlass.kernel.raft;

import io.microraft.RaftEndpoint;
import io.microraft.report.RaftGroupMembers;
import io.microraft.report.RaftNodeReport;
import io.windlass.kernel.raft.replica.Member;
import io.windlass.kernel.raft.replica.ReplicaPlacement.Lead;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/** Reads from a leader's report how far the other members have come. */
final class MemberProgress {
    /** The maximum lag, in entries, at which a learner is promoted. */
    private static final int LACKING_MAX = 100;

    private MemberProgress() {}

    static Lead describe(RaftNodeReport report, Set<Object> inSync) {
        RaftGroupMembers members = report.getCommittedMembers();
        long entries = Math.max(1, report.getLog().getLastLogOrSnapshotIndex());
        List<String> voters = new ArrayList<>();
        SortedMap<String, Integer> learners = new TreeMap<>();
        SortedSet<String> lagging = new TreeSet<>();
        for (RaftEndpoint member : members.getMembers()) {
            String node = Member.node(member.getId().toString());
            if (!member.equals(report.getEndpoint()) && !inSync.contains(member.getId())) {
                lagging.add(node);
            }
            if (members.getVotingMembers().contains(member)) {
                voters.add(node);
            } else {
                learners.put(node, (int) (100 * matched(report, member) / entries));
            }
        }
        return new Lead(report.getTerm().getTerm(), voters.stream().sorted().toList(), learners, lagging);
    }

    static boolean isNear(RaftNodeReport report, RaftEndpoint member) {
        long has = matched(report, member);
        return has > 0 && report.getLog().getLastLogOrSnapshotIndex() - has <= LACKING_MAX;
    }

    static long matched(RaftNodeReport report, RaftEndpoint member) {
        return report.getLog().getFollowerMatchIndices().getOrDefault(member, 0L);
    }
}
