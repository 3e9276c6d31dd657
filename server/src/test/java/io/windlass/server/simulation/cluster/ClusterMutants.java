package io.windlass.server.simulation.cluster;

import io.windlass.server.simulation.harness.SourceMutant;
import java.util.List;

/** Planted replication bugs, each in the class that is meant to prevent it. */
final class ClusterMutants {
    private static final String KERNEL = "verticles/kernel/src/main/java/io/windlass/kernel/";
    private static final String RAFT = KERNEL + "raft/";
    private static final String PARTITION = KERNEL + "partition/Partition.java";

    static final List<Planted> ALL = List.of(
            planted(
                    "a leader decides before the first entry of its term has committed",
                    RAFT + "Leadership.java",
                    "if (leads && ownFirst.isPresent() && ownFirst.get() == entry && !declines.getAsBoolean()) {",
                    "if (leads && !declines.getAsBoolean()) {"),
            planted(
                    "a frame is applied again when the library starts again",
                    RAFT + "FrameMachine.java",
                    "if (index > deliveredIndex) {",
                    "if (index >= deliveredIndex) {"),
            planted(
                    "an append is answered before it is synced",
                    RAFT + "FrameStore.java",
                    "library.link().hold();",
                    ""),
            planted(
                    "what a new leader replaces stays in the log",
                    RAFT + "FrameStore.java",
                    "guarded(() -> log.truncateFrom(index));",
                    ""),
            planted(
                    "a term and a vote are not saved",
                    RAFT + "FrameStore.java",
                    "save(saved.withTerm(term.getTerm(), vote));",
                    "saved = saved.withTerm(term.getTerm(), vote);"),
            planted(
                            "the library starts from the newer snapshot position",
                            RAFT + "replica/ReplicaRecord.java",
                            "vote, newer, newest);",
                            "vote, newest, newest);")
                    .tryingFirst(39),
            planted(
                    "a member claims one entry more than it has applied",
                    RAFT + "Appends.java",
                    ".setExpectedNextIndex(applied + 1)",
                    ".setExpectedNextIndex(applied + 2)"),
            planted(
                    "a member claims the entry that a refused append stands behind",
                    RAFT + "Appends.java",
                    ".setExpectedNextIndex(applied + 1)",
                    ".setExpectedNextIndex(refusal.getExpectedNextIndex())"),
            planted(
                    "a read does not wait until everything is applied",
                    RAFT + "Confirmations.java",
                    "if (reached.get(i).index() <= index) {",
                    "if (index > 0) {"),
            planted(
                    "a leader takes a refusal for one entry more",
                    RAFT + "Supply.java",
                    "refusal.getExpectedNextIndex() - 1",
                    "refusal.getExpectedNextIndex()"),
            planted(
                    "a member that lags far behind is sent nothing",
                    RAFT + "MemberTransport.java",
                    "supply.sendInsteadOf(snapshot, receiver);",
                    ""),
            planted(
                    "entries that were lost are never sent again",
                    RAFT + "Inflights.java",
                    "window.previous = NONE;",
                    ""),
            planted(
                            "a restart applies what has not committed",
                            RAFT + "RaftRecovery.java",
                            " && undecided.peek().header().index() <= log.commitIndex()",
                            "")
                    .tryingFirst(24),
            planted(
                    "a replica on an empty disk takes itself for the one before",
                    RAFT + "replica/ReplicaFormat.java",
                    "Long.toUnsignedString(entropy.next(), Character.MAX_RADIX)",
                    "\"same\""),
            planted(
                            "the replica on a lost disk stays a member",
                            RAFT + "Membership.java",
                            "if (earlier.isPresent()) {",
                            "if (earlier.isPresent() && members.getMembers().isEmpty()) {")
                    .tryingFirst(59),
            planted(
                            "a stranger votes from the beginning",
                            RAFT + "RestoredReplica.java",
                            ".setVoting(members.voting().contains(record.member()))",
                            ".setVoting(true)")
                    .tryingFirst(368),
            planted(
                    "entries are forgotten up to the newer snapshot position",
                    RAFT + "FrameStore.java",
                    "tail.forgetUntil(saved.older().index())",
                    "tail.forgetUntil(saved.newer().index())"),
            planted(
                    "a deposed leader refuses what may still commit",
                    PARTITION,
                    "        inFlight.leave();\n",
                    "inFlight.leave(); inFlight.refuseLeft();\n"),
            planted(
                    "a deposed leader keeps the rows that it had decided",
                    PARTITION,
                    "tables.drop(); inFlight.leave();",
                    "inFlight.leave();"),
            planted("nobody hears that a frame will never commit", PARTITION, "        inFlight.refuseLeft();\n", ""),
            planted(
                    "a stranger asks only once to be taken in",
                    RAFT + "Membership.java",
                    "tasks.atNextTick(() -> ask(node));",
                    ""),
            planted(
                    "a node looks only once for those it founds a group with",
                    RAFT + "Founding.java",
                    "tasks.after(PERIOD_NANOS, this::begin);",
                    ""),
            planted(
                            "a group is founded before all have promised",
                            RAFT + "Founding.java",
                            "promised.size() == nodes.size() - 1",
                            "promised.size() == 1")
                    .tryingFirst(44),
            planted(
                    "entries are sent behind one of another term",
                    RAFT + "messages/AppendHead.java",
                    "return new AppendHead(index, term,",
                    "return new AppendHead(index, previousTerm,"),
            planted(
                    "a leader says that nothing has to be applied before a read",
                    RAFT + "FrameMachine.java",
                    "        return appliedIndex;\n    }\n\n" + "    @Override\n    public void take",
                    "        return 0L;\n    }\n\n" + "    @Override\n    public void take"),
            planted(
                    "a member that lacks entries which have gone copies nothing",
                    RAFT + "transfer/FileExchange.java",
                    "loop.execute(() -> transfer.begin(member));",
                    ""),
            planted(
                    "a copied log is read from the snapshot positions of the old one",
                    RAFT + "replica/ReplicaRecord.java",
                    "donor.older, donor.newer",
                    "older, newer"),
            planted(
                    "nobody scrubs sealed segments",
                    KERNEL + "scrub/Scrub.java",
                    "isDue || damaged.contains(path)",
                    "damaged.contains(path)"),
            planted(
                    "a restart forgets the term",
                    RAFT + "RestoredReplica.java",
                    ".setTerm(record.term())",
                    ".setTerm(0)"));

    /** The bugs that only a run with moves finds. */
    static final List<Planted> OF_MOVES = List.of(
            planted(
                    "a voter is removed before the new one votes",
                    RAFT + "Membership.java",
                    "lead.voters().containsAll(wanted.nodes());",
                    "true;"),
            planted(
                    "a node that is not wanted deletes a replica that still votes",
                    RAFT + "Membership.java",
                    "!members.getMembers().contains(member)\n" + "                && (wasMember || !isWanted)",
                    "!isWanted"),
            planted(
                    "a replica that moves in founds a group of its own",
                    RAFT + "replica/RaftSettings.java",
                    "wanted.isFounding() ?",
                    "true ?"),
            planted(
                    "a replica starts from what a deletion has left",
                    RAFT + "replica/ReplicaFiles.java",
                    "disk.replace(marker(), new byte[] {1});",
                    ""),
            planted("a leader that has to move keeps the lead", RAFT + "Membership.java", "handOver.run();", ""));

    /** A bug that random runs meet too rarely, so it has a scenario of its own. */
    static final Planted WAITING_FOUNDER = planted(
            "a removed founder without entries waits to be admitted",
            RAFT + "Membership.java",
            "(wasMember || !isWanted)",
            "(has > 0 || !isWanted)");

    private ClusterMutants() {}

    /**
     * A planted bug.
     *
     * @param name describes the bug
     * @param mutant the source change that plants it
     */
    record Planted(String name, SourceMutant mutant) {
        Planted tryingFirst(long seed) {
            return new Planted(name, mutant.tryingFirst(seed));
        }
    }

    private static Planted planted(String name, String source, String before, String after) {
        return new Planted(name, new SourceMutant(source, before, after));
    }
}
