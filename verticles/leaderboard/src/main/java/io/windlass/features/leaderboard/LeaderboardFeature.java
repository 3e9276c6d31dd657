package io.windlass.features.leaderboard;

import io.windlass.features.leaderboard.api.BoardEndpoints;
import io.windlass.features.leaderboard.api.LeaderboardEndpoints;
import io.windlass.features.leaderboard.api.LeaderboardGlossary;
import io.windlass.features.leaderboard.api.LeaderboardPacked;
import io.windlass.features.leaderboard.api.ScoreExport;
import io.windlass.features.leaderboard.api.TagHandles;
import io.windlass.features.leaderboard.archive.SeasonArchive;
import io.windlass.features.leaderboard.core.BoardDivision;
import io.windlass.features.leaderboard.core.BoardHolders;
import io.windlass.features.leaderboard.core.BoardTables;
import io.windlass.features.leaderboard.core.KeyHomes;
import io.windlass.features.leaderboard.core.LeaderboardFields;
import io.windlass.features.leaderboard.core.LeaderboardRejection;
import io.windlass.features.leaderboard.core.Leaderboards;
import io.windlass.features.leaderboard.core.SpreadCauses;
import io.windlass.features.leaderboard.core.SpreadNames;
import io.windlass.features.leaderboard.core.Winners;
import io.windlass.features.leaderboard.keyrules.KeyCommand;
import io.windlass.features.leaderboard.resp.RedisPort;
import io.windlass.features.leaderboard.spread.FinalStandings;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Rejection;
import io.windlass.kernel.archive.RowSieve;
import io.windlass.kernel.channel.ChannelFeature;
import io.windlass.kernel.endpoint.AccessRules;
import io.windlass.kernel.endpoint.Endpoint;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.endpoint.SharedTable;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.feature.BatchFeature;
import io.windlass.kernel.feature.Causes;
import io.windlass.kernel.feature.CommittedViewFeature;
import io.windlass.kernel.feature.DocumentedFeature;
import io.windlass.kernel.feature.Effect;
import io.windlass.kernel.feature.EffectFeature;
import io.windlass.kernel.feature.Errand;
import io.windlass.kernel.feature.EvictingFeature;
import io.windlass.kernel.feature.ExportedFeature;
import io.windlass.kernel.feature.ExportedFeature.NoticePage;
import io.windlass.kernel.feature.FinalFile;
import io.windlass.kernel.feature.FinalFileFeature;
import io.windlass.kernel.feature.GenesisFeature;
import io.windlass.kernel.feature.HoldingFeature;
import io.windlass.kernel.feature.PackedFeature;
import io.windlass.kernel.feature.PublishingFeature;
import io.windlass.kernel.feature.RestoreAwareFeature;
import io.windlass.kernel.feature.ScheduledFeature;
import io.windlass.kernel.feature.SharingFeature;
import io.windlass.kernel.feature.SplittableFeature;
import io.windlass.kernel.feature.UserDataFeature;
import io.windlass.kernel.field.Glossary;
import io.windlass.kernel.ports.memory.Holder;
import io.windlass.kernel.protocol.PackedKind;
import io.windlass.kernel.rule.Command;
import io.windlass.kernel.rule.Deadlines;
import io.windlass.kernel.rule.Event;
import io.windlass.kernel.rule.MessageType;
import io.windlass.kernel.spi.ranks.SortedSets;
import io.windlass.kernel.split.Division;
import io.windlass.kernel.split.Fork;
import io.windlass.kernel.table.Cut;
import io.windlass.kernel.table.RowType;
import io.windlass.kernel.table.TableSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.IntPredicate;
import java.util.function.IntSupplier;
import java.util.function.ObjIntConsumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Declares the tables, messages and endpoints of leaderboards. */
public final class LeaderboardFeature
        implements ChannelFeature<Leaderboards>,
                RedisPort,
                ScheduledFeature<Leaderboards>,
                EffectFeature<Leaderboards>,
                SplittableFeature<Leaderboards>,
                GenesisFeature<Leaderboards>,
                RestoreAwareFeature<Leaderboards>,
                SharingFeature<Leaderboards>,
                CommittedViewFeature<Leaderboards>,
                ExportedFeature<Leaderboards>,
                PublishingFeature<Leaderboards>,
                FinalFileFeature<Leaderboards>,
                HoldingFeature<Leaderboards>,
                EvictingFeature<Leaderboards>,
                UserDataFeature<Leaderboards>,
                DocumentedFeature<Leaderboards>,
                PackedFeature<Leaderboards>,
                BatchFeature<Leaderboards> {
    /** A purge moves rows, which reorders the ties of one command, so a few tombstones stay. As many empty keys do. */
    private static final int TOMBSTONES_KEPT = 1_000;

    private final SortedSets sets;
    private final int tombstonesKept;
    private final IntSupplier incarnation;

    /** Creates the feature without an external ranking engine. */
    public LeaderboardFeature() {
        this(SortedSets.NONE);
    }

    /** Creates the feature with {@code sets} as the engine for externally ranked leaderboards. */
    public LeaderboardFeature(SortedSets sets) {
        this(sets, TOMBSTONES_KEPT);
    }

    LeaderboardFeature(SortedSets sets, int tombstonesKept) {
        this(sets, tombstonesKept, () -> 0);
    }

    private LeaderboardFeature(SortedSets sets, int tombstonesKept, IntSupplier incarnation) {
        this.sets = sets;
        this.tombstonesKept = tombstonesKept;
        this.incarnation = incarnation;
    }

    @Override
    public LeaderboardFeature in(IntSupplier cluster) {
        return new LeaderboardFeature(sets, tombstonesKept, cluster);
    }

    @Override
    public List<Command<Leaderboards>> genesis(Leaderboards committed) {
        return TagHandles.due(committed, incarnation.getAsInt());
    }

    @Override
    public String name() {
        return "leaderboard";
    }

    @Override
    public Optional<Supplier<NoticePage>> rowNotices(Leaderboards committed) {
        return Optional.of(ScoreExport.from(committed, 1));
    }

    @Override
    public String group() {
        return "live";
    }

    @Override
    public AccessRules access() {
        return AccessRules.of("leaderboards", "id", "prefix")
                .forUser("user", 205, 206, 207, 209, 249)
                .forUser("user_id", 241)
                .forUser(AccessRules.ANY_USER, 204, 210, 214);
    }

    @Override
    public List<String> userRoutes() {
        return List.of("GET /v1/users/{}/scores", "DELETE /v1/users/{}/scores");
    }

    @Override
    public List<RowType<?>> tables() {
        return BoardTables.all();
    }

    @Override
    public Leaderboards state(TableSource source) {
        return new Leaderboards(source, sets, Optional.empty());
    }

    @Override
    public Leaderboards decidedState(TableSource source, Leaderboards committed) {
        return new Leaderboards(source, sets, Optional.of(committed));
    }

    @Override
    public List<MessageType<Command<Leaderboards>>> commands() {
        return BoardEndpoints.commands();
    }

    @Override
    public List<MessageType<Event<Leaderboards>>> events() {
        return BoardEndpoints.events();
    }

    @Override
    public Glossary glossary() {
        return LeaderboardGlossary.GLOSSARY;
    }

    @Override
    public List<Endpoint<Leaderboards>> endpoints() {
        return LeaderboardEndpoints.all();
    }

    @Override
    public List<Command<Leaderboards>> due(Leaderboards committed, Deadlines deadlines) {
        return Stream.concat(genesis(committed).stream(), KeyCommand.due(committed, deadlines, tombstonesKept).stream())
                .toList();
    }

    @Override
    public List<Command<Leaderboards>> evictions(Leaderboards committed, Deadlines deadlines, IntPredicate isShort) {
        return committed.past.evictions(deadlines, isShort);
    }

    @Override
    public Optional<Holder> holder(Leaderboards committed, Object row) {
        return BoardHolders.of(committed, row);
    }

    @Override
    public List<String> webhookEvents() {
        return List.of(Winners.SEASON_ENDED, Winners.SEASON_CORRECTED);
    }

    @Override
    public Optional<FinalFile> finalFile(Leaderboards committed, long after) {
        return committed
                .closed()
                .changedAfter(after, season -> !committed.past.isInGrace(season))
                .filter(season -> !committed.leaderboard(season.leaderboard()).isDeleted())
                .filter(season -> !committed.past.isDividing(season.season()))
                .map(season -> new FinalStandings(committed, season));
    }

    @Override
    public boolean hasFinalFile(Leaderboards committed, String subject) {
        return FinalStandings.exist(committed, subject);
    }

    @Override
    public long erasures(Leaderboards committed) {
        return committed.closed().changes()
                + committed.past.archive.erasures()
                + committed.forks.newest().map(Fork::sequence).orElse(0L);
    }

    @Override
    public Map<String, Function<Cut, RowSieve>> sieves() {
        return SeasonArchive.SIEVES;
    }

    @Override
    public long sharedNumber(Leaderboards committed) {
        return committed.lifecycle().spreadCount() + SpreadNames.FIRST;
    }

    @Override
    public SharedTable shared(Leaderboards committed) {
        return SpreadNames.of(committed);
    }

    @Override
    public List<Command<Leaderboards>> sharedChanges(Leaderboards committed, long after) {
        return committed.lifecycle().spreadChanges(Math.max(0, after - SpreadNames.FIRST));
    }

    @Override
    public List<PackedKind<Leaderboards>> packed() {
        return LeaderboardPacked.ALL;
    }

    @Override
    public List<? extends Rejection> rejections() {
        return LeaderboardRejection.all();
    }

    @Override
    public List<String> malformedCodes() {
        return List.of(LeaderboardFields.INVALID_ID, LeaderboardFields.INVALID_POSITION);
    }

    @Override
    public Division<Leaderboards> division() {
        return BoardDivision.rules();
    }

    @Override
    public List<Errand<Leaderboards>> errands(Leaderboards committed) {
        return committed.winners().errands();
    }

    @Override
    public List<Effect<Leaderboards>> effects(Leaderboards committed, Deadlines deadlines) {
        return committed.winners().effects(deadlines);
    }

    @Override
    public Causes<Leaderboards> causes(List<Causes.Log<Leaderboards>> group) {
        return new SpreadCauses(group);
    }

    /** The items of a batch go without their ranks in all partitions. */
    @Override
    public Plan<Leaderboards> beforeBatch(
            Map<Integer, Verb.Intent<Leaderboards>> intents, int first, ObjIntConsumer<Answer> onRefused) {
        return KeyHomes.beforeBatch(
                intents.values().iterator().next().spread().orElseThrow().apply(first));
    }
}
