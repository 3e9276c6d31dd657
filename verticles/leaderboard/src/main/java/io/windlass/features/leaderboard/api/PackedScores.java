package io.windlass.features.leaderboard.api;

import static io.windlass.base.wire.LittleEndian.u8;

import io.windlass.base.layout.ResultLayout;
import io.windlass.base.layout.ScoreLayout;
import io.windlass.base.wire.LittleEndian;
import io.windlass.features.leaderboard.board.Player;
import io.windlass.features.leaderboard.core.BoardHolders;
import io.windlass.features.leaderboard.core.KeyHomes;
import io.windlass.features.leaderboard.core.KeyRule;
import io.windlass.features.leaderboard.core.LeaderboardDocuments;
import io.windlass.features.leaderboard.core.LeaderboardFields;
import io.windlass.features.leaderboard.core.Leaderboards;
import io.windlass.features.leaderboard.core.ReportEvent;
import io.windlass.features.leaderboard.core.ReportScore;
import io.windlass.features.leaderboard.core.Scored;
import io.windlass.features.leaderboard.keyrules.KeyCommand;
import io.windlass.features.leaderboard.score.Points;
import io.windlass.features.leaderboard.score.ScoreReport;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.endpoint.PlannedCommands;
import io.windlass.kernel.endpoint.SharedTable;
import io.windlass.kernel.endpoint.Slots;
import io.windlass.kernel.field.FieldType;
import io.windlass.kernel.field.FieldTypes;
import io.windlass.kernel.field.Read;
import io.windlass.kernel.packed.Packed;
import io.windlass.kernel.packed.PackedBytes;
import io.windlass.kernel.packed.PackedResults;
import io.windlass.kernel.ports.memory.Growth;
import io.windlass.kernel.ports.memory.Holder;
import io.windlass.kernel.rule.Command;
import io.windlass.kernel.rule.Event;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Outcome;
import java.util.Arrays;
import java.util.Optional;

/**
 * Reported scores; see {@link ScoreLayout}.
 *
 * <p>In a result, the first number is the score, the second the sub-score.
 */
final class PackedScores extends PackedBytes<Leaderboards> implements PlannedCommands<Leaderboards> {

    /** The estimated memory per command, including its result and decoded objects. */
    private static final int COMMAND_BYTES = 640;

    /** Caches decoded commands, which stay valid when the state changes. */
    private final ReportEvent[] commands;

    private Optional<Board> board = Optional.empty();

    /** A resolved handle, cached because consecutive scores are often for the same leaderboard. */
    private record Board(long handle, String id) {}

    private PackedScores(Packed.Caller caller, byte[] bytes) {
        super(LeaderboardPacked.SCORES, caller, bytes, ScoreLayout.BYTES);
        this.commands = new ReportEvent[bytes.length / ScoreLayout.BYTES];
    }

    static Optional<Packed<Leaderboards>> open(Packed.Caller caller, byte[] bytes) {
        return Optional.of(new PackedScores(caller, bytes));
    }

    @Override
    public int commandBytes() {
        return COMMAND_BYTES;
    }

    @Override
    public boolean areIndependent() {
        return true;
    }

    @Override
    public Growth growth(Leaderboards state, int index) {
        return command(state, index) instanceof Read.Good<Command<Leaderboards>> good
                ? good.value().growth(state)
                : Growth.NONE;
    }

    @Override
    public Optional<Holder> holder(Leaderboards state, int index) {
        return board(state, word(index, ScoreLayout.BOARD_AT))
                .map(found -> BoardHolders.LEADERBOARD.of(caller().tenant(), found.id));
    }

    /** A handle from an earlier format has the slot of its id, also if a split has kept its tenant together. */
    @Override
    public void adapt(SharedTable.Source edge) {
        if (new KeyHomes(edge).known("").equals(Optional.of(KeyRule.TOGETHER))) {
            long slot = KeyRule.TOGETHER.slot(caller().tenant(), "");
            for (int index = 0; index < count(); index++) {
                long handle = LeaderboardPacked.inSlot(slot, word(index, ScoreLayout.BOARD_AT));
                LittleEndian.u64(bytes(), index * ScoreLayout.BYTES + ScoreLayout.BOARD_AT, handle);
            }
        }
    }

    @Override
    public int partition(int index, int partitions) {
        return Slots.partitionIndex(LeaderboardPacked.slot(word(index, ScoreLayout.BOARD_AT)), partitions);
    }

    @Override
    public long prefetch(Leaderboards state, int[] group) {
        long touched = 0;
        for (int index : group) {
            if (command(state, index) instanceof Read.Good<Command<Leaderboards>> good) {
                touched += good.value().touch(state);
            }
        }
        return touched;
    }

    @Override
    public Optional<Event<Leaderboards>> usual(Leaderboards state, int index, Moment moment) {
        return command(state, index) instanceof Read.Good<Command<Leaderboards>> good
                        && state.find(commands[index].score().player().leaderboardName())
                                .isPresent()
                        && KeyCommand.decide(good.value(), state, moment) instanceof Outcome.Logged<Leaderboards> logged
                        && logged.events().size() == 1
                ? Optional.of(logged.events().get(0))
                : Optional.empty();
    }

    @Override
    public Read<Command<Leaderboards>> command(Leaderboards state, int index) {
        if (commands[index] != null) {
            return Read.good(commands[index]);
        }
        int flags = u8(bytes(), index * ScoreLayout.BYTES + ScoreLayout.FLAGS_AT);
        boolean isChange = (flags & ScoreLayout.CHANGE) != 0;
        long value = word(index, ScoreLayout.VALUE_AT);
        if (flags > (ScoreLayout.CHANGE | ScoreLayout.SUB_SCORE) || (isChange && value == Long.MIN_VALUE)) {
            return Read.bad(FieldType.INVALID_FIELD, "value", "the delta is out of range or a flag is unknown");
        }
        Optional<Board> found = board(state, word(index, ScoreLayout.BOARD_AT));
        if (found.isEmpty()) {
            return Read.bad(LeaderboardPacked.UNKNOWN_LEADERBOARD, "leaderboard", "no leaderboard has this handle");
        }
        Read<String> user = user(index);
        return user.then(name -> {
            boolean hasSecond = (flags & ScoreLayout.SUB_SCORE) != 0;
            Optional<Long> second = hasSecond ? Optional.of(word(index, ScoreLayout.SUB_SCORE_AT)) : Optional.empty();
            Player player = Player.of(caller().tenant(), found.get().id, name);
            ReportScore score = new ReportScore(player, new ScoreReport(isChange, value, second), false);
            commands[index] = new ReportEvent(id(index), score);
            return Read.good(commands[index]);
        });
    }

    @Override
    public void logged(int index, Event<Leaderboards> event, Moment moment) {
        Points after = ((Scored) event).after();
        noted().done(index, 0, moment, after.first(), after.second());
    }

    @Override
    public void answered(int index, Answer answer, boolean replayed) {
        if (answer instanceof Answer.Accepted accepted) {
            LeaderboardDocuments.Reported told = LeaderboardDocuments.Reported.of(accepted.document());
            Points points = told.points();
            int flags = replayed ? ResultLayout.REPLAYED : 0;
            noted().done(index, flags, told.moment(), points.first(), points.second());
        } else {
            noted().refused(index, PackedResults.code(answer, LeaderboardPacked::code), 0);
        }
    }

    private Optional<Board> board(Leaderboards state, long handle) {
        // Another partition may write the field at any time.
        Optional<Board> known = board;
        if (known.isEmpty() || known.get().handle != handle) {
            known = LeaderboardPacked.find(state, caller().tenant(), handle)
                    .map(row -> new Board(handle, state.idOf(row)));
            board = known;
        }
        return known;
    }

    private Read<String> user(int index) {
        int at = index * ScoreLayout.BYTES;
        int length = u8(bytes(), at + ScoreLayout.LENGTH_AT);
        if (length > ScoreLayout.USER_BYTES_MAX) {
            return Read.bad(
                    LeaderboardFields.INVALID_ID,
                    "user",
                    "the user id is longer than " + ScoreLayout.USER_BYTES_MAX + " bytes: report it by HTTP");
        }
        byte[] name = Arrays.copyOfRange(bytes(), at + ScoreLayout.USER_AT, at + ScoreLayout.USER_AT + length);
        return LeaderboardFields.USER.type().read("user", FieldTypes.utf8(name).orElse(""));
    }
}
