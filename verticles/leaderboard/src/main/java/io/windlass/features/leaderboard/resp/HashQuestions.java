package io.windlass.features.leaderboard.resp;

import io.windlass.features.leaderboard.core.Leaderboards;
import io.windlass.features.leaderboard.core.Members;
import io.windlass.features.leaderboard.keyrules.KeyCommand;
import io.windlass.features.leaderboard.keyspace.HashField;
import io.windlass.features.leaderboard.keyspace.KeyRejection;
import io.windlass.features.leaderboard.keyspace.KeyRow;
import io.windlass.features.leaderboard.keyspace.Keyspace;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Document;
import io.windlass.kernel.protocol.RespCommand;
import io.windlass.kernel.query.Finding;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** The Redis commands that read hashes. */
final class HashQuestions {
    private static final int FIELDS_MAX = 100_000;
    private static final int REPLY_BYTES_MAX = 16 << 20;

    /** The fields that are read at once. With the longest values they take 8 mebibytes. */
    private static final int PAGE = 250;

    private static final Answer TOO_LONG = RedisArguments.refusal(
            "a reply has at most " + FIELDS_MAX + " fields and " + REPLY_BYTES_MAX + " bytes: use HSCAN");

    static final List<RespCommand<Leaderboards>> ALL = List.of(
            ask("HGET", "key field", "players u1", words -> one(words, found -> Answer.done(value(found)))),
            ask(
                    "HEXISTS",
                    "key field",
                    "players u1",
                    words -> one(words, found -> KeyCommand.number(found.isPresent() ? 1 : 0))),
            ask("HMGET", "key field [field ...]", "players u1 u9", HashQuestions::some),
            ask("HLEN", "key", "players", words -> (keys, hash) -> KeyCommand.number(hash.size())),
            ask("HGETALL", "key", "players", words -> all(RespCommand.MAP, true, true)),
            ask("HKEYS", "key", "players", words -> all("fields", true, false)),
            ask("HVALS", "key", "players", words -> all("values", false, true)),
            ask("HSCAN", "key " + ScanOptions.USAGE, "players 0 MATCH u* COUNT 2", HashQuestions::scan));

    private HashQuestions() {}

    /** Computes a reply. A missing hash has no contents. */
    private interface Reply {
        Answer of(Keyspace keys, KeyRow.Contents hash);
    }

    private static RespCommand<Leaderboards> ask(
            String name, String usage, String example, Function<RedisArguments, Reply> reader) {
        return KeyQuestions.ask(name, usage, example, (words, key) -> {
            Reply reply = reader.apply(words);
            return (state, now) -> {
                Optional<KeyRow> hash = state.keys().hash(key, now);
                return new Finding.Found<>(
                        Members.of(state, key, now).size() > 0
                                ? Answer.rejected(KeyRejection.WRONG_TYPE)
                                : reply.of(
                                        state.keys(), hash.map(KeyRow::contents).orElse(KeyRow.Contents.NONE)));
            };
        });
    }

    private static Reply one(RedisArguments words, Function<Optional<HashField>, Answer> answer) {
        String field = words.bytes("field", HashCommands.FIELD_BYTES_MAX);
        return (keys, hash) -> answer.apply(keys.field(hash.hash(), field));
    }

    private static Document value(Optional<HashField> field) {
        return field.<Document>map(found -> out -> out.text(RespCommand.BYTES, found.value()))
                .orElse(out -> out.absent(RespCommand.BYTES));
    }

    private static Reply some(RedisArguments words) {
        List<String> names = words.oneOrMore(() -> words.bytes("field", HashCommands.FIELD_BYTES_MAX));
        return (keys, hash) -> {
            List<Document> values = new ArrayList<>();
            long bytes = 0;
            for (String name : names) {
                Optional<HashField> field = keys.field(hash.hash(), name);
                bytes += field.map(found -> found.value().length()).orElse(0);
                if (bytes > REPLY_BYTES_MAX || names.size() > FIELDS_MAX) {
                    return TOO_LONG;
                }
                values.add(value(field));
            }
            return Answer.done(out -> out.list("values", values));
        };
    }

    private static Reply all(String name, boolean hasNames, boolean hasValues) {
        return (keys, hash) -> {
            List<Document> elements = new ArrayList<>();
            long bytes = 0;
            for (long from = 0; elements.size() < hash.size(); ) {
                for (HashField field : keys.fields(hash.hash(), from, PAGE)) {
                    elements.add(element(field, hasNames, hasValues));
                    bytes += field.id().name().length() + field.value().length();
                    from = field.order() + 1;
                }
                if (bytes > REPLY_BYTES_MAX || hash.size() > FIELDS_MAX) {
                    return TOO_LONG;
                }
            }
            return Answer.done(out -> out.list(name, elements));
        };
    }

    private static Document element(HashField field, boolean hasName, boolean hasValue) {
        return out -> {
            if (hasName) {
                out.text(RespCommand.BYTES, field.id().name());
            }
            if (hasValue) {
                out.text(RespCommand.BYTES, field.value());
            }
        };
    }

    private static Reply scan(RedisArguments words) {
        ScanOptions options = ScanOptions.read(words, false);
        int count = Math.min(options.count(), PAGE);
        return (keys, hash) -> {
            List<HashField> fields = keys.fields(hash.hash(), options.cursor(), count + 1);
            return ScanOptions.answer(
                    fields.size() > count ? fields.get(count).order() : 0,
                    RespCommand.BYTES,
                    fields.stream()
                            .limit(count)
                            .filter(field -> options.match().matches(field.id().name()))
                            .flatMap(field -> Stream.of(field.id().name(), field.value()))
                            .toList());
        };
    }
}
