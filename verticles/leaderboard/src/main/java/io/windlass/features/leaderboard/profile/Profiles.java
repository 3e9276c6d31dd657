package io.windlass.features.leaderboard.profile;

import io.windlass.base.wire.Hashes;
import io.windlass.base.wire.Id128;
import io.windlass.features.leaderboard.board.Leaderboard;
import io.windlass.features.leaderboard.board.Player;
import io.windlass.kernel.record.RecordTable;
import io.windlass.kernel.record.Records;
import io.windlass.kernel.record.SortedRecords;
import io.windlass.kernel.table.TableSource;
import java.util.List;
import java.util.Optional;

/** The names of players, which last through all seasons, the metadata of their scores, and the erasures of users. */
public final class Profiles {
    private final Records<Holder, PlayerName> names;
    private final Records<Id128, ScoreMetadata> metadata;
    private final Records<Id128, Erasure> erasures;
    private final SortedRecords<PlayerName> byLeaderboard;

    /** The number of a leaderboard, and a {@link Player#member}. */
    public record Holder(long leaderboard, Id128 player) {}

    public record PlayerName(Holder holder, int tenant, String name) {
        public static final RecordTable<Holder, PlayerName> ROWS =
                RecordTable.of("leaderboard-player-names", Holder.class, PlayerName.class);
    }

    /** The metadata of the {@code Score} with the same key. */
    public record ScoreMetadata(Id128 member, int tenant, List<Profile.Text> texts) {
        public static final RecordTable<Id128, ScoreMetadata> ROWS =
                RecordTable.of("leaderboard-score-metadata", Id128.class, ScoreMetadata.class);
    }

    /** The newest erasure of a user, whose id is kept only as a hash. */
    public record Erasure(Id128 user, int tenant, long sequence) {
        public static final RecordTable<Id128, Erasure> ROWS =
                RecordTable.of("leaderboard-erasures", Id128.class, Erasure.class);
    }

    public Profiles(TableSource source) {
        this.erasures = Erasure.ROWS.in(source);
        this.names = PlayerName.ROWS.in(source);
        this.metadata = ScoreMetadata.ROWS.in(source);
        this.byLeaderboard = names.sortedBy(row -> row.holder.leaderboard);
    }

    public boolean isEmpty() {
        return names.count() == 0 && metadata.count() == 0;
    }

    /** The texts of a member of the leaderboard's season. */
    public Profile of(Leaderboard row, Id128 member) {
        return new Profile(nameOf(row, member).orElse(""), metadataOf(member));
    }

    public Optional<String> nameOf(Leaderboard row, Id128 member) {
        return names.find(new Holder(row.number(), row.nameKey(member))).map(PlayerName::name);
    }

    public long nameCount() {
        return names.count();
    }

    /** The committed name at a position, from 0. */
    public PlayerName nameAt(int position) {
        return names.at(position);
    }

    public void change(Leaderboard row, Player player, Profile.Change change) {
        Holder holder = new Holder(row.number(), row.nameKey(row.member(player)));
        change.name().ifPresent(name -> {
            if (name.isEmpty()) {
                removeName(holder);
            } else {
                names.put(new PlayerName(holder, row.tenant(), name));
            }
        });
        change.metadata().ifPresent(texts -> {
            if (texts.isEmpty()) {
                removeMetadata(row.member(player));
            } else {
                metadata.put(new ScoreMetadata(row.member(player), row.tenant(), texts));
            }
        });
    }

    public void remove(Leaderboard row, Player player) {
        removeName(new Holder(row.number(), player.member()));
        removeMetadata(row.member(player));
    }

    public void erase(Erasure erasure) {
        erasures.put(erasure);
    }

    /** Whether the user was erased after the event at {@code sequence}. */
    public boolean isErasedAfter(int tenant, String user, long sequence) {
        return erasures.find(Hashes.ofTenantText(tenant, user))
                .filter(row -> row.sequence > sequence)
                .isPresent();
    }

    public boolean hasName(Holder holder) {
        return names.count() > 0 && names.contains(holder);
    }

    public void removeName(Holder holder) {
        if (hasName(holder)) {
            names.remove(holder);
        }
    }

    public List<Profile.Text> metadataOf(Id128 member) {
        return hasMetadata(member) ? metadata.find(member).orElseThrow().texts : List.of();
    }

    public boolean hasMetadata(Id128 member) {
        return metadata.count() > 0 && metadata.contains(member);
    }

    public void removeMetadata(Id128 member) {
        if (hasMetadata(member)) {
            metadata.remove(member);
        }
    }

    /** Up to {@code limit} players of a leaderboard who have a name. Reads committed rows only. */
    public List<Id128> named(long leaderboard, int limit) {
        return byLeaderboard.between(leaderboard, leaderboard, limit).stream()
                .map(row -> row.holder.player)
                .toList();
    }
}
