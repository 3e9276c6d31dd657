package io.windlass.edge.node.routing;

import io.windlass.base.wire.Sink;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Document;
import io.windlass.kernel.endpoint.Endpoint;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.endpoint.Route;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.feature.RespFeature;
import io.windlass.kernel.field.Field;
import io.windlass.kernel.field.FieldTypes;
import io.windlass.kernel.field.Read;
import io.windlass.kernel.field.Result;
import io.windlass.kernel.protocol.RespCommand;
import io.windlass.kernel.query.Finding;
import io.windlass.kernel.query.Lookup;
import io.windlass.kernel.query.Question;
import io.windlass.kernel.query.Survey;
import io.windlass.kernel.rule.Command;
import io.windlass.kernel.rule.Event;
import io.windlass.kernel.rule.MessageType;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Outcome;
import io.windlass.kernel.table.Cut;
import io.windlass.kernel.table.RowType;
import io.windlass.kernel.table.TableSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;

/** Throws where a request says, in the code that a feature has on the way of a request. */
final class FaultyFeature implements RespFeature<FaultyFeature.Nothing> {
    static final int TELL = 901;
    static final int ASK = 902;

    private static final Field<Stage> STAGE =
            Field.body("stage", FieldTypes.choice(List.of(Stage.values()), FaultyFeature::word), "none");
    private static final Field<Stage> WATCHED = Field.query("stage", STAGE.type(), STAGE.example());
    private static final Result RESULT = Result.of(Result.Member.of(STAGE));
    private static final Route ROUTE = Route.of(0, "anything");

    /** It has no state. */
    record Nothing() {}

    /** The stage that throws. */
    enum Stage {
        NONE,
        READ,
        WEIGH,
        TAKE_IN,
        ASK,
        GATHER,
        PREPARE,
        SURVEY,
        WATCH,
        WRITE;

        void reach(Stage here) {
            if (this == here) {
                throw new IllegalStateException("a fault in " + here);
            }
        }
    }

    private static String word(Stage stage) {
        return stage.name().toLowerCase(Locale.ROOT);
    }

    private static Answer answer(Stage fault) {
        Document document = out -> {
            out.text("stage", "good");
            fault.reach(Stage.WRITE);
        };
        return Answer.done(document);
    }

    private static Verb.Intent<Nothing> intent(Stage fault) {
        fault.reach(Stage.READ);
        return new Verb.Intent<>(ROUTE, new Tell(fault));
    }

    private static Verb.Inquiry<Nothing> inquiry(Stage fault) {
        fault.reach(Stage.READ);
        return new Verb.Inquiry<>(ROUTE, question(fault));
    }

    private static Question<Nothing> question(Stage fault) {
        return (state, now) -> {
            fault.reach(Stage.ASK);
            return new Finding.Found<>(answer(fault));
        };
    }

    private record Tell(Stage fault) implements Command<Nothing> {
        @Override
        public int type() {
            return 1;
        }

        @Override
        public int bytes() {
            fault.reach(Stage.WEIGH);
            return 512;
        }

        @Override
        public boolean isOpening() {
            fault.reach(Stage.TAKE_IN);
            return false;
        }

        @Override
        public void write(Sink sink) {
            sink.text(fault.name());
        }

        @Override
        public Outcome<Nothing> decide(Nothing state, Moment moment) {
            return Outcome.answered(answer(fault));
        }
    }

    private record Gather(Stage fault, boolean isJoined) implements Plan<Nothing> {
        @Override
        public Plan.Step<Nothing, Answer> begin(int partitions) {
            Plan.Step<Nothing, ?> parts =
                    isJoined ? Plan.readAll(partitions, new Part(fault)) : Plan.find(Route.at(0), new Part(fault));
            return parts.map(found -> answer().orElseThrow());
        }

        private Optional<Answer> answer() {
            fault.reach(Stage.GATHER);
            return Optional.of(FaultyFeature.answer(fault));
        }
    }

    private record Part(Stage fault) implements Lookup<Nothing, Void> {
        @Override
        public void need(Nothing committed) {
            question(fault).need(committed);
        }

        @Override
        public Finding<Nothing> ask(Nothing committed, Moment now, Consumer<Void> found) {
            return question(fault).ask(committed, now);
        }
    }

    private record Look(Stage fault) implements Survey<Integer> {
        @Override
        public Integer part(Cut cut, Moment moment) {
            fault.reach(Stage.SURVEY);
            return 0;
        }

        @Override
        public Answer join(List<Integer> parts) {
            return answer(fault);
        }
    }

    @Override
    public List<Endpoint<Nothing>> endpoints() {
        return List.of(
                endpoint(TELL, "tell", new Verb.Submit<>(RESULT, request -> Read.good(intent(request.get(STAGE))))),
                endpoint(ASK, "ask", new Verb.Ask<>(RESULT, request -> Read.good(inquiry(request.get(STAGE))))),
                endpoint(
                        903,
                        "gather",
                        new Verb.Ask<>(RESULT, request -> Read.good(new Gather(request.get(STAGE), false)))),
                endpoint(
                        907,
                        "join",
                        new Verb.Ask<>(RESULT, request -> Read.good(new Gather(request.get(STAGE), true)))),
                endpoint(904, "prepare", new Verb.Run<>(RESULT, request -> Read.good(prepared(request.get(STAGE))))),
                endpoint(905, "survey", new Verb.Scan<>(RESULT, request -> new Look(request.get(STAGE)))),
                new Endpoint<>(
                        906,
                        Endpoint.Method.GET,
                        "/v1/faults/watch",
                        Endpoint.Scope.WRITE,
                        "watch",
                        List.of(WATCHED),
                        Optional.empty(),
                        new Verb.Watch<>(List.of(RESULT), request -> watching(request.get(WATCHED)))));
    }

    /** Sends one message to each watcher. */
    private static Read<Verb.Watching<Nothing>> watching(Stage fault) {
        List<Document> news = new ArrayList<>(List.of(out -> out.text("stage", "good")));
        return Read.good(new Verb.Watching<>(inquiry(Stage.NONE), committed -> {
            fault.reach(Stage.WATCH);
            List<Document> told = List.copyOf(news);
            news.clear();
            return told;
        }));
    }

    /** The command that throws somewhere. */
    static Command<Nothing> tell(Stage fault) {
        return new Tell(fault);
    }

    private static Plan<Nothing> prepared(Stage fault) {
        return partitions -> Plan.ask(inquiry(fault).route(), inquiry(fault).question())
                .then(() -> {
                    fault.reach(Stage.PREPARE);
                    return Plan.submit(intent(fault));
                });
    }

    private static Endpoint<Nothing> endpoint(int number, String path, Verb<Nothing> verb) {
        return new Endpoint<>(
                number,
                Endpoint.Method.POST,
                "/v1/faults/" + path,
                Endpoint.Scope.WRITE,
                path,
                List.of(STAGE),
                Optional.empty(),
                verb);
    }

    /** {@code TELL stage} and {@code ASK stage}. */
    @Override
    public List<RespCommand<Nothing>> respCommands() {
        return List.of(
                new RespCommand<>(
                        "TELL",
                        Endpoint.Scope.WRITE,
                        "stage",
                        List.of("none"),
                        (tenant, words) -> Read.good(intent(stage(words)))),
                new RespCommand<>(
                        "ASK",
                        Endpoint.Scope.READ,
                        "stage",
                        List.of("none"),
                        (tenant, words) -> Read.good(inquiry(stage(words)))));
    }

    private static Stage stage(List<String> words) {
        return Stage.valueOf(words.get(0).toUpperCase(Locale.ROOT));
    }

    @Override
    public String name() {
        return "faults";
    }

    @Override
    public String group() {
        return "money";
    }

    @Override
    public List<RowType<?>> tables() {
        return List.of();
    }

    @Override
    public Nothing state(TableSource source) {
        return new Nothing();
    }

    @Override
    public List<MessageType<Command<Nothing>>> commands() {
        return List.of(new MessageType<>(1, 1, 1, "Tell", source -> new Tell(Stage.valueOf(source.text()))));
    }

    @Override
    public List<MessageType<Event<Nothing>>> events() {
        return List.of();
    }
}
