package io.windlass.features.leaderboard.core;

import io.windlass.features.leaderboard.board.BoardKeys;
import io.windlass.features.leaderboard.board.BoardOptions;
import io.windlass.features.leaderboard.board.Leaderboard;
import io.windlass.features.leaderboard.board.Player;
import io.windlass.features.leaderboard.core.LeaderboardView.Entry;
import io.windlass.features.leaderboard.profile.Profile;
import io.windlass.features.leaderboard.score.OutsideScan;
import io.windlass.features.leaderboard.score.Points;
import io.windlass.features.leaderboard.score.Score;
import io.windlass.features.leaderboard.season.Season;
import io.windlass.kernel.answer.Document;
import io.windlass.kernel.effect.Announcement;
import io.windlass.kernel.effect.Retry;
import io.windlass.kernel.endpoint.Route;
import io.windlass.kernel.feature.Effect;
import io.windlass.kernel.feature.Errand;
import io.windlass.kernel.record.RecordTable;
import io.windlass.kernel.record.Records;
import io.windlass.kernel.record.Since;
import io.windlass.kernel.record.SortedRecords;
import io.windlass.kernel.rule.Command;
import io.windlass.kernel.rule.Deadlines;
import io.windlass.kernel.rule.Event;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Outcome;
import io.windlass.kernel.table.TableSource;
import io.windlass.kernel.webhook.WebhookOutbox;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Finds the winners of seasons that have ended, and announces them to webhooks.
 *
 * <p>Rules cannot read ranks, so the leader reads them and sends them in a command. The tally of a
 * spread leaderboard goes round all partitions, from that of its id back to it: each adds its best
 * members once it has ended the season, and hop {@code n} is the partition {@code n} places on.
 */
public final class Winners {
    /** The type of the webhook. */
    public static final String SEASON_ENDED = "leaderboard.season_ended";

    public static final String SEASON_CORRECTED = "leaderboard.season_corrected";

    /** The hop of a tally that waits for its turn. */
    static final int WAITING = -1;

    /** The hop of a tally that has been passed on, and waits for its return. */
    static final int AWAY = -2;

    private static final int AT_ONCE = 100;

    /** A tally that some partition never had is given up after a day. */
    private static final long PATIENCE_NANOS = 86_400_000_000_000L;

    final Records<TallyId, Tally> tallies;
    final WebhookOutbox<Long, Unsent> outbox;

    private final Leaderboards state;
    private final SortedRecords<Tally> byLeaderboard;
    private final SortedRecords<Tally> byOpening;
    private final SortedRecords<Unsent> unsent;
    private final OutsideScan scan;
    private Podium scanned = Podium.EMPTY;

    /**
     * A season as all partitions know it.
     *
     * @param opening see {@link Lifecycle#opening}; 0 if the leaderboard is not spread
     * @param season its ordinal if the leaderboard is spread, else its number
     */
    record TallyId(long opening, long season) {}

    /**
     * A season whose winners are not known yet.
     *
     * @param before the members of the earlier hops
     */
    record Tally(TallyId id, long leaderboard, long season, int hop, Podium before) {
        static final RecordTable<TallyId, Tally> ROWS =
                RecordTable.of("leaderboard-tallies", TallyId.class, Tally.class);
    }

    /**
     * An undelivered webhook.
     *
     * @param season for a correction, the negated sequence of its event
     */
    record Unsent(
            long season,
            long leaderboard,
            Podium podium,
            Retry retry,
            @Since(4) Optional<Correction> correction) implements WebhookOutbox.Pending<Unsent> {
        static final RecordTable<Long, Unsent> ROWS = RecordTable.of("leaderboard-webhooks", Long.class, Unsent.class);

        @Override
        public Unsent with(Retry next) {
            return new Unsent(season, leaderboard, podium, next, correction);
        }
    }

    /** A user has lost a score in the season with this number after its end. */
    record Correction(long season, long timeNanos) {}

    Winners(Leaderboards state, TableSource source) {
        this.state = state;
        this.tallies = Tally.ROWS.in(source);
        this.outbox = new WebhookOutbox<>(Unsent.ROWS.in(source));
        this.byLeaderboard = tallies.sortedBy(Tally::leaderboard);
        this.unsent = Unsent.ROWS.in(source).sortedBy(Unsent::leaderboard);
        this.byOpening = tallies.sortedBy(tally -> tally.id.opening);
        this.scan = new OutsideScan(source.rows(Score.ROWS));
    }

    /** Begins the tally of the season of {@code ended}. */
    void begin(Leaderboard ended) {
        TallyId id = ended.rules().isSpread()
                ? new TallyId(
                        state.lifecycle().opening(ended),
                        state.season(ended.season()).ordinal())
                : new TallyId(0, ended.season());
        tallies.put(new Tally(id, ended.number(), ended.season(), WAITING, Podium.EMPTY));
    }

    /** Whether the scores of a leaderboard must stay for a tally. Reads committed rows only. */
    boolean needs(Leaderboard row) {
        return !byLeaderboard.between(row.number(), row.number(), 1).isEmpty();
    }

    /** Whether a tally or a webhook will read the rows of a leaderboard. Reads committed rows only. */
    boolean isAnnouncing(Leaderboard row) {
        return needs(row) || !unsent.between(row.number(), row.number(), 1).isEmpty();
    }

    /** Reads committed rows only. */
    boolean hasSpreadTallies() {
        return !byOpening.between(1, Long.MAX_VALUE, 1).isEmpty();
    }

    /** The commands that complete the tallies of this partition alone, or give up others. */
    public List<Command<Leaderboards>> due(Deadlines deadlines) {
        List<Command<Leaderboards>> due = new ArrayList<>();
        boolean hasScanned = false;
        for (Tally tally : byOpening.between(0, 0, AT_ONCE)) {
            Leaderboard row = leaderboard(tally);
            if (!row.rules().isOutside()) {
                due.add(new WinnersCommand.PassTally(tally.id, 1, own(row)));
            } else if (!hasScanned) {
                hasScanned = true;
                deadlines.again();
                scan(row).ifPresent(all -> due.add(new WinnersCommand.PassTally(tally.id, 1, all)));
            }
        }
        for (Tally tally : byOpening.between(1, Long.MAX_VALUE, AT_ONCE)) {
            if (deadlines
                    .delayedBy(patience(tally))
                    .isDue(state.season(tally.season).endedAtNanos())) {
                due.add(new WinnersCommand.ReleaseTally(tally.id, tally.hop));
            }
        }
        return due;
    }

    /** A tally begins after its grace, which may have been longer than the present one. */
    private long patience(Tally tally) {
        int grace = state.options.contains(tally.leaderboard) ? BoardOptions.GRACE_SECONDS_MAX : 0;
        return PATIENCE_NANOS + Duration.ofSeconds(grace).toNanos();
    }

    /** The hops of the tallies of spread leaderboards. Any partition may ask for the first. */
    public List<Errand<Leaderboards>> errands() {
        List<Errand<Leaderboards>> errands = new ArrayList<>();
        for (Tally tally : byOpening.between(1, Long.MAX_VALUE, AT_ONCE)) {
            Leaderboard row = leaderboard(tally);
            Route home = Route.of(row.tenant(), state.idOf(row));
            if (tally.hop == WAITING) {
                WinnersCommand first = new WinnersCommand.PassTally(tally.id, 0, Podium.EMPTY);
                errands.add(new Errand<>(home, first, home, first));
            } else if (tally.hop != AWAY) {
                Podium sum = tally.before.and(own(row), row.isAscending());
                errands.add(new Errand<>(
                        home.shifted(tally.hop + 1),
                        new WinnersCommand.PassTally(tally.id, tally.hop + 1, sum),
                        home.shifted(tally.hop),
                        new WinnersCommand.ReleaseTally(tally.id, tally.hop)));
            }
        }
        return errands;
    }

    /** The webhooks that are due. */
    public List<Effect<Leaderboards>> effects(Deadlines deadlines) {
        return outbox.due(deadlines, AT_ONCE).stream().map(this::effect).toList();
    }

    private Effect<Leaderboards> effect(Unsent one) {
        int attempt = one.retry.attempts();
        return new Effect<>(
                one.season + "/" + attempt,
                () -> announcement(one),
                result -> new WinnersCommand.NoteWebhook(one.season, attempt, WebhookOutbox.isFinal(result)));
    }

    /** The time in the id keeps it apart from that of a season before a restore. */
    private Announcement announcement(Unsent one) {
        Leaderboard row = state.leaderboard(one.leaderboard);
        String id = state.idOf(row);
        int decimals = state.decimals(row);
        Season season = state.season(one.correction.map(Correction::season).orElse(one.season));
        Document ended = BoardAnswers.Ended.of(id, season);
        String name = Long.toHexString(BoardKeys.name(row.tenant(), id).high());
        return new Announcement(
                row.tenant(),
                "season-" + name + "-" + one.season + "-"
                        + one.correction.map(Correction::timeNanos).orElse(season.endedAtNanos()),
                one.correction.isPresent() ? SEASON_CORRECTED : SEASON_ENDED,
                out -> {
                    ended.write(out);
                    if (one.correction.isEmpty()) {
                        one.podium.show(out, decimals);
                    }
                });
    }

    /** The outcome of a change to a season, with {@code note} if its ranks were final. */
    public Outcome<Leaderboards> correcting(long season, Event<Leaderboards> change, Event<Leaderboards> note) {
        var logged = new Outcome.Logged<>(List.of(change));
        return state.season(season).endedAtNanos() == 0 || state.past.isInGrace(season)
                ? logged
                : logged.preferablyWith(note);
    }

    /** Queues the webhook of a correction. Called by events only. */
    public void correct(Player player, long season, Moment moment) {
        outbox.put(new Unsent(
                -moment.sequence(),
                state.find(player.leaderboardName()).orElseThrow().number(),
                Podium.EMPTY,
                Retry.now(moment.timeNanos()),
                Optional.of(new Correction(season, moment.timeNanos()))));
    }

    private Leaderboard leaderboard(Tally tally) {
        return state.leaderboard(tally.leaderboard).in(tally.season, Leaderboard.NEVER);
    }

    private Podium own(Leaderboard row) {
        return Podium.of(state.view().size(row), state.view().read(row, 0, Podium.SIZE_MAX));
    }

    /** Reads on in the rows of an externally ranked season; empty until it has read all. */
    private Optional<Podium> scan(Leaderboard row) {
        scanned = scan.isIn(row.season()) ? scanned : new Podium(state.view().size(row), List.of());
        boolean isDone = scan.step(
                row.season(),
                Integer.MAX_VALUE,
                member -> consider(row, state.row(member).orElseThrow()));
        return isDone ? Optional.of(scanned) : Optional.empty();
    }

    private void consider(Leaderboard row, Score score) {
        long points = score.points().first();
        if (scanned.winners().size() >= Podium.COUNT) {
            long last = scanned.winners().get(Podium.COUNT - 1).points().first();
            if (points == last ? scanned.isTruncated() : row.isAscending() == (points > last)) {
                return;
            }
        }
        Entry entry = new Entry(0, state.userOf(score), new Points(points, 0), Profile.NONE, 0);
        scanned = scanned.and(Podium.of(0, List.of(entry)), row.isAscending());
    }
}
