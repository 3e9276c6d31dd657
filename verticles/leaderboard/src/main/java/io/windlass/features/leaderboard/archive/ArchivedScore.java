package io.windlass.features.leaderboard.archive;

import io.windlass.base.wire.Sink;
import io.windlass.base.wire.Source;
import io.windlass.features.leaderboard.profile.Profile;
import io.windlass.features.leaderboard.score.Points;
import java.util.List;

/** A member of a past season as its archive has it. */
public record ArchivedScore(Position position, String user, List<Profile.Text> metadata) {
    /**
     * A place in an archive. All numbers count from 0.
     *
     * @param level the number of different points before it
     * @param levelStart the first place with its points
     */
    public record Position(RankKey key, int place, int level, int levelStart) {
        static final Position BEFORE_ALL = new Position(new RankKey(Points.NONE, 0, 0, false), -1, -1, 0);

        Position next(RankKey other) {
            return place >= 0 && other.points().equals(key.points())
                    ? new Position(other, place + 1, level, levelStart)
                    : new Position(other, place + 1, level + 1, place + 1);
        }
    }

    public RankKey key() {
        return position.key;
    }

    public int place() {
        return position.place;
    }

    /** Numbers have a variable length, so that a usual entry fits into one row of its list. */
    Sink write() {
        RankKey key = key();
        Sink sink = new Sink(64)
                .zigzag(key.points().first())
                .zigzag(key.points().second())
                .varint(key.reachedAt())
                .varint(key.reference())
                .u8(key.isAscending() ? 1 : 0);
        sink.varint(position.level).varint(position.levelStart).text(user).u8(metadata.size());
        metadata.forEach(one -> sink.text(one.name()).text(one.value()));
        return sink;
    }

    /** The entry of a gap: ranks need its position, and nothing needs its user. */
    static Sink anonymous(Source in) {
        return new ArchivedScore(position(0, in), "", List.of()).write();
    }

    private static Position position(int place, Source in) {
        RankKey key = new RankKey(new Points(in.zigzag(), in.zigzag()), in.varint(), in.varint(), in.u8() != 0);
        return new Position(key, place, (int) in.varint(), (int) in.varint());
    }

    static ArchivedScore read(int place, Source in) {
        return new ArchivedScore(
                position(place, in), in.text(), in.list(in.u8(), item -> new Profile.Text(item.text(), item.text())));
    }
}
