package io.windlass.kernel.protocol;

import io.windlass.kernel.endpoint.Endpoint;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.field.Read;
import io.windlass.kernel.query.BoundLookup;
import io.windlass.kernel.query.Finding;
import io.windlass.kernel.query.Lookup;
import io.windlass.kernel.query.Question;
import io.windlass.kernel.rule.Moment;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Declares a Redis protocol (RESP) command that a feature serves.
 *
 * <p>The reply consists of the values of the answer's document, without their names: a single
 * value, or an array of several. Documents in a list are flattened to their values. A number named
 * {@link #SCORE} is formatted like a Redis score.
 *
 * @param name in upper case
 * @param access the scope that an API key needs
 * @param usage its arguments, as the Redis documentation writes them
 * @param examples valid argument lists, each separated by spaces
 * @param reader parses the arguments
 * @param splitter splits a long request into parts
 * @param <S> the state of the feature
 */
public record RespCommand<S>(
        String name, Endpoint.Scope access, String usage, List<String> examples, Reader<S> reader, Splitter splitter) {
    /**
     * The command that watches keys. It answers with a version string for each key, which changes
     * whenever the key's value does.
     */
    public static final String WATCH = "WATCH";

    /** The name of a number that is a score. */
    public static final String SCORE = "score";

    /** The name of a text that is written as a RESP simple string. */
    public static final String STATUS = "status";

    /** The name of an absent member that replaces a pair of a text and a number. */
    public static final String PAIR = "pair";

    /** The name of a text, or a list of texts, that has one character per byte. */
    public static final String BYTES = "bytes";

    /** The name of a list of pairs that is a map in RESP3. */
    public static final String MAP = "map";

    private static final Pattern OPTIONAL = Pattern.compile("\\[[^\\]]*\\]");

    /** Declares a command that is never split. */
    public RespCommand(String name, Endpoint.Scope access, String usage, List<String> examples, Reader<S> reader) {
        this(name, access, usage, examples, reader, List::of);
    }

    /**
     * Splits {@code arguments} into parts whose events fit a frame; the reply is the sum of their
     * replies.
     */
    public List<List<String>> parts(List<String> arguments) {
        return splitter.split(arguments);
    }

    /** The keys among {@code arguments}, as the usage places them. */
    public List<String> keys(List<String> arguments) {
        return keyWords(arguments)
                .map(key -> new String(key.getBytes(StandardCharsets.ISO_8859_1), StandardCharsets.UTF_8))
                .toList();
    }

    /**
     * The keys whose contents the command copies to another key; the caller must be able to read
     * them.
     */
    public List<String> sources(List<String> arguments) {
        if (usage.startsWith("destination")) {
            return keys(arguments).stream().skip(1).toList();
        }
        return usage.startsWith("key newkey")
                ? keys(arguments).stream().limit(1).toList()
                : List.of();
    }

    /** If {@code numkeys} is not plain digits, every argument behind it counts as a key. */
    private Stream<String> keyWords(List<String> arguments) {
        if (usage.startsWith("destination numkeys") && arguments.size() > 1) {
            String count = arguments.get(1);
            return Stream.concat(
                    Stream.of(arguments.get(0)),
                    arguments.stream()
                            .skip(2)
                            .limit(count.matches("[0-9]{1,9}") ? Integer.parseInt(count) : arguments.size()));
        }
        int count = usage.startsWith("key newkey") ? 2 : usage.startsWith("key") ? 1 : 0;
        return arguments.stream().limit(usage.contains("[key ...]") ? arguments.size() : count);
    }

    /** Reads the arguments of a command, or says what is wrong with them. */
    public Read<Verb.Demand<S>> read(int tenant, List<String> arguments) {
        Read<Verb.Demand<S>> read = reader.read(tenant, arguments);
        if (read instanceof Read.Good<Verb.Demand<S>> good && good.value() instanceof Verb.Inquiry<S> inquiry) {
            return Read.good(new Verb.Inquiry<>(
                    inquiry.route(), new Parsed<>(new Unparsed<>(this, tenant, arguments), inquiry.question())));
        }
        return read instanceof Read.Good || hasCount(1 + arguments.size())
                ? read
                : Read.bad(
                        "invalid-argument",
                        "",
                        "wrong number of arguments for '" + name.toLowerCase(Locale.ROOT) + "' command");
    }

    /**
     * The number of words including the name, as {@code COMMAND} reports it: negative for a
     * minimum.
     */
    public int arity() {
        String needed = OPTIONAL.matcher(usage).replaceAll("").strip();
        int words = needed.isEmpty() ? 1 : 1 + needed.split("\\s+").length;
        return usage.contains("[") ? -words : words;
    }

    /** Whether {@code words}, which counts the name too, matches the arity. */
    public boolean hasCount(int words) {
        int arity = arity();
        return arity < 0 ? words >= -arity : words == arity;
    }

    /** The question of a request, which another node parses again. */
    private record Parsed<S>(Unparsed<S> request, Question<S> question) implements Question<S> {

        @Override
        public Finding<S> ask(S committed, Moment now) {
            return question.ask(committed, now);
        }

        @Override
        public Optional<BoundLookup<S>> asLookup() {
            return Optional.of(request.asQuestion());
        }
    }

    private record Unparsed<S>(RespCommand<S> command, int tenant, List<String> arguments) implements Lookup<S, Void> {
        @Override
        public Finding<S> ask(S committed, Moment now, Consumer<Void> found) {
            var read = (Read.Good<Verb.Demand<S>>) command.reader.read(tenant, arguments);
            return ((Verb.Inquiry<S>) read.value()).question().ask(committed, now);
        }
    }

    /** Splits the arguments of a long request into several argument lists. */
    @FunctionalInterface
    public interface Splitter {
        /** Returns at least one part; a short request is not split. */
        List<List<String>> split(List<String> arguments);
    }

    /** Parses the arguments of a command. */
    @FunctionalInterface
    public interface Reader<S> {
        /**
         * Returns the parsed request or a validation error.
         *
         * @param arguments the arguments, with one character per byte
         */
        Read<Verb.Demand<S>> read(int tenant, List<String> arguments);
    }
}
