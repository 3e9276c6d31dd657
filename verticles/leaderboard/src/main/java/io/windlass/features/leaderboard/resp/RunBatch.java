package io.windlass.features.leaderboard.resp;

import io.windlass.features.leaderboard.core.BoardHolders;
import io.windlass.features.leaderboard.core.Drafts;
import io.windlass.features.leaderboard.core.Leaderboards;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Document;
import io.windlass.kernel.answer.Malformed;
import io.windlass.kernel.answer.PartialWriter;
import io.windlass.kernel.answer.Rejected;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.field.Read;
import io.windlass.kernel.ports.memory.Growth;
import io.windlass.kernel.ports.memory.Holder;
import io.windlass.kernel.protocol.RespBatch;
import io.windlass.kernel.protocol.RespBatch.Served;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.record.RecordCommand;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Outcome;
import io.windlass.kernel.table.Rehearsal;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Runs Redis commands of one partition as one step. It logs the events of the single commands, so readers of the log
 * need to know nothing else.
 */
@Message(value = 0x0268, format = 4)
public record RunBatch(RespBatch batch) implements RecordCommand<Leaderboards> {
    static final Malformed TOO_LARGE = new Malformed(
            Malformed.COMMAND_TOO_LARGE,
            "",
            "one step reads and writes at most " + Drafts.ROWS_MAX + " members and fields: send it in parts");

    private static final Set<String> OPENING = Set.of("HSET", "HMSET", "HSETNX", "HINCRBY");
    static final Set<String> GROWING = Set.of("ZADD", "ZINCRBY", "ZUNIONSTORE", "ZINTERSTORE");
    static final Set<String> MOVING = Set.of("RENAME", "RENAMENX");
    private static final int WORD_BYTES = 16;
    private static final String AUDITED = "audited";

    static boolean isDeletion(RespBatch.Line line) {
        return line.name().equals("DEL") || line.name().equals("UNLINK");
    }

    static boolean isCopy(RespBatch.Line line) {
        return MOVING.contains(line.name()) || line.name().endsWith("STORE");
    }

    @Override
    public boolean isContinuation() {
        return KeyLease.markOf(batch).isPresent();
    }

    @Override
    public boolean isOpening() {
        return batch.lines().stream().anyMatch(line -> OPENING.contains(line.name()));
    }

    @Override
    public boolean isFreeing() {
        return !isOpening()
                && batch.lines().stream()
                        .noneMatch(line -> GROWING.contains(line.name()) || MOVING.contains(line.name()));
    }

    @Override
    public boolean isLong() {
        return true;
    }

    @Override
    public int bytes() {
        return RecordCommand.super.bytes()
                + batch.lines().stream()
                        .flatMap(line -> line.arguments().stream())
                        .mapToInt(word -> WORD_BYTES + word.length())
                        .sum();
    }

    @Override
    public Growth growth(Leaderboards state) {
        return adding(state).findAny().isPresent() ? Growth.NEW_ITEM : Growth.CHANGE;
    }

    /** Of the keys that get new members or fields, the one that has most. */
    @Override
    public Optional<Holder> holder(Leaderboards state) {
        return adding(state)
                .map(line -> (OPENING.contains(line.name()) ? BoardHolders.HASH : BoardHolders.LEADERBOARD)
                        .of(
                                batch.tenant(),
                                CommandParts.command(line).keys(line.arguments()).stream()
                                        .findFirst()
                                        .orElse("")))
                .max(Comparator.comparingLong(one -> BoardHolders.items(state, one)))
                .or(() -> Optional.of(Holder.of(batch.tenant())));
    }

    private Stream<RespBatch.Line> adding(Leaderboards state) {
        return batch.lines().stream()
                .filter(line -> OPENING.contains(line.name()) || GROWING.contains(line.name()))
                .filter(line -> CommandParts.command(line).parts(line.arguments()).stream()
                        .anyMatch(part -> adds(state, CommandParts.command(line).read(batch.tenant(), part))));
    }

    /** A plan, such as a union, may always add members. */
    private static boolean adds(Leaderboards state, Read<Verb.Demand<Leaderboards>> read) {
        return read instanceof Read.Good<Verb.Demand<Leaderboards>> good
                && (!(good.value() instanceof Verb.Intent<Leaderboards> intent)
                        || intent.command().growth(state) == Growth.NEW_ITEM);
    }

    @Override
    public Outcome<Leaderboards> decide(Leaderboards state, Moment moment) {
        try {
            return new BatchDraft(batch, state, moment).decide();
        } catch (Rehearsal.ExhaustedException tooMuch) {
            return Outcome.answered(TOO_LARGE);
        }
    }

    /** The results as one answer, which can be forwarded: an object for each success, a text for each error. */
    static Answer pack(List<Served> results) {
        return Answer.done(out -> {
            for (Served one : results) {
                if (one.answer() instanceof Answer.Accepted accepted) {
                    out.object(one.isAudited() ? AUDITED : "reply", accepted.document());
                } else {
                    out.text(
                            "error",
                            one.answer() instanceof Rejected rejected
                                    ? rejected.rejection().title()
                                    : ((Malformed) one.answer()).detail());
                }
            }
        });
    }

    static List<Served> unpack(Answer answer) {
        List<Served> results = new ArrayList<>();
        ((Answer.Accepted) answer).document().write(new PartialWriter() {
            @Override
            public void object(String name, Document reply) {
                results.add(new Served(Answer.done(reply), name.equals(AUDITED)));
            }

            @Override
            public void text(String name, String error) {
                results.add(new Served(RedisArguments.refusal(error), false));
            }
        });
        return results;
    }
}
