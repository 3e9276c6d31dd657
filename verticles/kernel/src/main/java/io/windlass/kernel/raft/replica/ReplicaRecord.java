package io.windlass.kernel.raft.replica;

import io.windlass.base.wire.Hashes;
import io.windlass.base.wire.Sink;
import io.windlass.base.wire.Source;
import io.windlass.kernel.log.DamagedLogException;
import io.windlass.kernel.ports.Disk;
import io.windlass.kernel.ports.ReadableDisk;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/**
 * The record that a replica keeps beside its log: its id, the founders of its group, its term and
 * vote, its two snapshot positions. One small file, replaced as a whole. Little-endian.
 *
 * <pre>
 *   format u32 | member text | founders: members | term u32 | vote text
 *   | older position | newer position | crc32c u32 of everything before it
 *
 *   position: index u64 | term u32 | sequence u64 | members
 * </pre>
 *
 * @param member this replica's id
 * @param founders the founding members; empty until the group is founded
 * @param term the newest term it has seen
 * @param vote whom it voted for in that term, empty for nobody
 * @param older the older snapshot position
 * @param newer the newer snapshot position
 */
public record ReplicaRecord(
        String member, GroupMembers founders, int term, String vote, LogPosition older, LogPosition newer) {
    private static final int FORMAT = 2;
    private static final String NAME = "replica";

    public static ReplicaRecord of(String member) {
        return new ReplicaRecord(member, GroupMembers.NOBODY, 0, "", LogPosition.START, LogPosition.START);
    }

    public boolean isFounded() {
        return !founders.all().isEmpty();
    }

    public ReplicaRecord withFounders(GroupMembers those) {
        return new ReplicaRecord(member, those, term, vote, older, newer);
    }

    /** Returns a copy in which this member alone refounds the group after entry {@code index}. */
    ReplicaRecord alone(long index) {
        List<String> self = List.of(member);
        GroupMembers founder = new GroupMembers(index, self, self);
        return new ReplicaRecord(member, founder, term, vote, older.with(founder), newer.with(founder));
    }

    /** Returns a copy of a single-member record with the member id {@code other}. */
    ReplicaRecord as(String other) {
        return new ReplicaRecord(other, founders, term, "", older, newer).alone(founders.index());
    }

    /** A copy with the same vote and with the log of {@code donor}, which ends in {@code lastTerm}. */
    public ReplicaRecord adopting(ReplicaRecord donor, int lastTerm) {
        ReplicaRecord same = new ReplicaRecord(member, founders, term, vote, donor.older, donor.newer);
        return lastTerm > term ? same.withTerm(lastTerm, "") : same;
    }

    public ReplicaRecord withTerm(int newTerm, String newVote) {
        return new ReplicaRecord(member, founders, newTerm, newVote, older, newer);
    }

    /**
     * Adds a snapshot position and drops the oldest. After a restart MicroRaft passes the newer
     * position again; that repeat is ignored, so that two distinct positions remain.
     */
    public ReplicaRecord withSnapshot(LogPosition newest) {
        if (newest.index() <= newer.index()) {
            return this;
        }
        return new ReplicaRecord(member, founders, term, vote, newer, newest);
    }

    public static Optional<ReplicaRecord> load(ReadableDisk disk, String directory) throws IOException {
        String path = path(directory);
        Optional<byte[]> content = disk.read(path);
        return content.isEmpty() ? Optional.empty() : Optional.of(decode(path, content.get()));
    }

    /** The path of the record in a log directory. */
    public static String path(String directory) {
        return directory + "/" + NAME;
    }

    public void save(Disk disk, String directory) throws IOException {
        disk.replace(path(directory), encode());
    }

    /** The whole content of the file. */
    public byte[] encode() {
        Sink sink = new Sink(128);
        sink.u32(FORMAT).text(member);
        founders.write(sink);
        sink.u32(term).text(vote);
        position(sink, older);
        position(sink, newer);
        sink.u32(Hashes.crc32c(sink.array(), 0, sink.length()));
        return sink.toBytes();
    }

    public static ReplicaRecord decode(String path, byte[] content) throws IOException {
        int checked = content.length - Integer.BYTES;
        if (checked < Integer.BYTES) {
            throw new DamagedLogException(path, 0, "the replica's record is too short");
        }
        Source source = new Source(content);
        source.position(checked);
        if (source.u32() != Hashes.crc32c(content, 0, checked)) {
            throw new DamagedLogException(path, 0, "the replica's record has a wrong checksum");
        }
        source.position(0);
        if (source.u32() != FORMAT) {
            throw new DamagedLogException(path, 0, "the replica's record has an unknown format");
        }
        return new ReplicaRecord(
                source.text(),
                GroupMembers.read(source),
                source.u32(),
                source.text(),
                position(source),
                position(source));
    }

    private static void position(Sink sink, LogPosition position) {
        sink.u64(position.index()).u32(position.term()).u64(position.sequence());
        position.members().write(sink);
    }

    private static LogPosition position(Source source) {
        return new LogPosition(source.u64(), source.u32(), source.u64(), GroupMembers.read(source));
    }
}
