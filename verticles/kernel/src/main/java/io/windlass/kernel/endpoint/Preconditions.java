package io.windlass.kernel.endpoint;

import io.windlass.base.check.Invariant;
import io.windlass.base.wire.Hashes;
import io.windlass.base.wire.Id128;
import io.windlass.kernel.answer.Document;
import io.windlass.kernel.answer.Rejection;
import io.windlass.kernel.effect.JsonText;
import io.windlass.kernel.effect.Retry;
import io.windlass.kernel.field.Field;
import io.windlass.kernel.field.FieldType;
import io.windlass.kernel.field.FieldTypes;
import io.windlass.kernel.field.Read;
import io.windlass.kernel.field.Result;
import io.windlass.kernel.rule.Command;
import io.windlass.kernel.rule.MessageType;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Conditional writes for one feature (RFC 9110, 13.1.1). An entity tag is a hash of the document
 * that a GET answers with, so nothing is stored for it. The partition compares it in the decision
 * that makes the write.
 *
 * <p>A feature lists {@link #command} and {@link Refusal}, passes its endpoints through {@link
 * #guard}, and lets their commands implement {@link Edit}. The edge then sends {@code ETag} for GET
 * and PUT at the paths of these endpoints.
 *
 * @param feature the name of the feature
 * @param number the message number of its conditional commands
 * @param format the first format that has them
 */
public record Preconditions(String feature, int number, int format) {
    /** The field that carries the {@link #condition} of a request. */
    public static final Field<String> IF_MATCH =
            Field.optionalQuery("if_match", FieldTypes.text("^[ -~]{1,1024}$", 1_024, FieldType.INVALID_FIELD), "*");

    private static final int FORMAT = 3;
    private static final String NOT = "!";

    public Preconditions(String feature, int number) {
        this(feature, number, FORMAT);
    }

    /** The refusal of a write whose precondition is false. */
    public enum Refusal implements Rejection {
        /** The document is missing, or has another tag. */
        PRECONDITION_FAILED;

        private static final Terms TERMS = new Terms(412, 412, Retry.NEVER, "The document has changed: read it again");

        @Override
        public Terms terms() {
            return TERMS;
        }
    }

    /** The strong entity tag of a document, with its quotes. */
    public static String tag(Document document) {
        return tag(JsonText.of(document).getBytes(StandardCharsets.UTF_8));
    }

    /** The strong entity tag of a body, with its quotes. */
    public static String tag(byte[] body) {
        Id128 hash = Hashes.sha256Of128(body);
        HexFormat hex = HexFormat.of();
        return '"' + hex.toHexDigits(hash.high()) + hex.toHexDigits(hash.low()) + '"';
    }

    /** Whether a list of tags has {@code tag} or {@code *}. Tags contain no commas. */
    public static boolean names(String tags, String tag) {
        return Stream.of(tags.split(",", -1))
                .map(String::strip)
                .anyMatch(named -> named.equals(tag) || named.equals("*"));
    }

    /**
     * Whether the answers of {@code endpoint} are documents that one of {@code all} guards. The
     * answer to a PUT counts if it has the members of the answer to a GET.
     */
    public static boolean isTagged(Endpoint<?> endpoint, List<? extends Endpoint<?>> all) {
        if (endpoint.method() == Endpoint.Method.PUT) {
            return all.stream()
                    .anyMatch(one -> one.method() == Endpoint.Method.GET
                            && one.path().equals(endpoint.path())
                            && members(one).equals(members(endpoint))
                            && isTagged(one, all));
        }
        return endpoint.method() == Endpoint.Method.GET && all.stream().anyMatch(one -> guards(one, endpoint.path()));
    }

    /** A POST such as {@code /v1/accounts/{account_id}/limit} edits the document above it. */
    private static boolean guards(Endpoint<?> write, String document) {
        String path = write.path();
        boolean isAction = write.method() == Endpoint.Method.POST && !path.endsWith("}");
        return write.fields().contains(IF_MATCH)
                && document.equals(isAction ? path.substring(0, path.lastIndexOf('/')) : path);
    }

    private static List<String> members(Endpoint<?> endpoint) {
        return endpoint.verb() instanceof Verb.Single<?> single
                ? single.result().members().stream().map(Result.Member::name).toList()
                : List.of();
    }

    /**
     * Joins the values of {@code If-Match} and {@code If-None-Match} into one list of tags. Each
     * tag of the latter begins with {@code !}, and is compared weakly.
     */
    public static String condition(List<String> ifMatch, List<String> ifNoneMatch) {
        Stream<String> unwanted = ifNoneMatch.stream()
                .flatMap(tags -> Stream.of(tags.split(",", -1)))
                .map(tag -> NOT + tag.strip().replaceFirst("^W/", ""));
        return String.join(",", Stream.concat(ifMatch.stream(), unwanted).toList());
    }

    /** Whether a {@link #condition} holds for a document. */
    public static boolean hold(String tags, Document document) {
        return hold(tags, Optional.of(tag(document)));
    }

    /** Whether a {@link #condition} holds for the tag of a document; empty if there is none. */
    public static boolean hold(String tags, Optional<String> tag) {
        List<String> all = Stream.of(tags.split(",", -1)).map(String::strip).toList();
        boolean isWanted = all.stream().allMatch(one -> one.startsWith(NOT))
                || tag.filter(now -> names(tags, now)).isPresent();
        return isWanted
                && tag.filter(now -> all.contains(NOT + now) || all.contains(NOT + "*"))
                        .isEmpty();
    }

    /** The fields of an endpoint whose plan or command obeys {@link #IF_MATCH} by itself. */
    public static List<Field<?>> withIfMatch(List<Field<?>> fields) {
        return Stream.concat(fields.stream(), Stream.of(IF_MATCH)).toList();
    }

    /** A copy of an endpoint whose plan obeys {@link #IF_MATCH} by itself. */
    public static <S> Endpoint<S> withIfMatch(Endpoint<S> endpoint) {
        return withIfMatch(endpoint, endpoint.verb());
    }

    private static <S> Endpoint<S> withIfMatch(Endpoint<S> endpoint, Verb<S> verb) {
        return endpoint.with(withIfMatch(endpoint.fields()), endpoint.id(), verb);
    }

    /** The rejections of a feature with conditional writes. */
    public static List<Rejection> withRefusal(Rejection... own) {
        return Stream.concat(Stream.of(own), Stream.of(Refusal.values())).toList();
    }

    /** The type of the commands that carry a precondition and one of {@code commands}. */
    public <S> MessageType<Command<S>> command(List<MessageType<Command<S>>> commands) {
        return new MessageType<>(
                number,
                1,
                format,
                "Conditional " + feature,
                source -> ConditionalCommand.read(number, commands, source));
    }

    /**
     * The commands of a feature: {@code own}, and the type that carries one with a precondition.
     */
    public <S> List<MessageType<Command<S>>> commands(List<MessageType<Command<S>>> own) {
        return Stream.concat(own.stream(), Stream.of(command(own))).toList();
    }

    /** An edit of a plan, with the tags of {@link #IF_MATCH} if its request has any. */
    public <S> Command<S> guard(Edit<S> edit, Optional<String> tags) {
        return tags.map(some -> guard(edit, some)).orElse(edit);
    }

    /** A copy of an endpoint that obeys {@link #IF_MATCH}. It must submit an {@link Edit}. */
    public <S> Endpoint<S> guard(Endpoint<S> endpoint) {
        Verb.Submit<S> submit = (Verb.Submit<S>) endpoint.verb();
        Verb.Reader<Verb.Intent<S>> reader = request -> submit.reader()
                .read(request)
                .then(intent -> Read.good(
                        request.find(IF_MATCH).map(tags -> guard(intent, tags)).orElse(intent)));
        return withIfMatch(endpoint, new Verb.Submit<>(submit.result(), submit.successes(), reader));
    }

    private <S> Verb.Intent<S> guard(Verb.Intent<S> intent, String tags) {
        Invariant.hold(intent.spread().isEmpty(), "a plan has no precondition");
        return new Verb.Intent<>(
                intent.route(),
                guard(intent.command(), tags),
                intent.across().map(across -> places -> guard(across.apply(places), tags)));
    }

    private <S> Command<S> guard(Command<S> command, String tags) {
        return new ConditionalCommand<>(number, tags, (Edit<S>) command);
    }
}
