package io.windlass.server.forward;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;

import io.windlass.base.wire.Sink;
import io.windlass.base.wire.Source;
import io.windlass.edge.cluster.codec.CommandCodec;
import io.windlass.edge.cluster.codec.ReplyCodec;
import io.windlass.edge.json.JsonWriter;
import io.windlass.edge.node.routing.RoutingRejection;
import io.windlass.edge.request.Problem;
import io.windlass.edge.request.WithoutReadFields;
import io.windlass.features.wallet.WalletFeature;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Document;
import io.windlass.kernel.answer.Rejection;
import io.windlass.kernel.answer.Unavailable;
import io.windlass.kernel.endpoint.Endpoint;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.feature.Feature;
import io.windlass.kernel.feature.contract.LentTables;
import io.windlass.kernel.feature.contract.LiveRun;
import io.windlass.kernel.feature.contract.RequestGenerator;
import io.windlass.kernel.feature.contract.Seeds;
import io.windlass.kernel.field.Read;
import io.windlass.kernel.partition.Reply;
import io.windlass.kernel.partition.events.Position;
import io.windlass.kernel.rule.Command;
import io.windlass.server.systems.Features;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** An answer that came from another node is shown as the very bytes that the node would show. */
class ForwardedAnswersTest {
    private static final int STEPS = 400;

    @BeforeAll
    static void currenciesAreLent() {
        LentTables.lend(new WalletFeature());
    }

    @Seeds(20)
    void everyAnswerOfEveryFeatureIsRenderedTheSame(long seed) {
        Features.all().forEach(feature -> run(feature, seed));
    }

    @Test
    void everyReasonToSayNotNowComesBack() {
        for (Unavailable.Reason reason : Unavailable.Reason.values()) {
            Reply reply = Reply.of(new Unavailable(reason, "\u00e9 " + reason));
            assertEquals(reply, forwarded(codec(List.of()), reply));
        }
    }

    private static <S> void run(Feature<S> feature, long seed) {
        Random random = new Random(seed);
        RequestGenerator requests = new RequestGenerator(feature, seed);
        LiveRun<S> live = new LiveRun<>(feature);
        CommandCodec<S> commands = new CommandCodec<>(feature);
        ReplyCodec replies = codec(feature.rejections());
        List<Endpoint<S>> endpoints = feature.endpoints();
        for (int i = 0; i < STEPS; i++) {
            Endpoint<S> endpoint = endpoints.get(random.nextInt(endpoints.size()));
            Optional<Answer> answer = Optional.empty();
            if (endpoint.verb() instanceof Verb.Submit<S> submit) {
                answer = requests.command(endpoint, submit, live.shared())
                        .map(command -> live.submit(forwarded(commands, command)));
                live.commitAll();
            } else if (endpoint.verb() instanceof Verb.Run<S> run
                    && run.reader().read(requests.request(endpoint, live.shared()))
                            instanceof Read.Good<Plan<S>> good) {
                answer = Optional.of(live.run(good.value(), command -> forwarded(commands, command)));
                live.commitAll();
            } else if (endpoint.verb() instanceof Verb.Ask<S> ask
                    && ask.reader().read(requests.request(endpoint, live.shared()))
                            instanceof Read.Good<? extends Verb.Asking<S>> good) {
                answer = Optional.of(live.ask(good.value()));
            }
            if (answer.isPresent()) {
                Reply reply = reply(answer.get(), random);
                assertSame(reply, forwarded(replies, reply));
            }
        }
    }

    private static ReplyCodec codec(List<? extends Rejection> rejections) {
        List<Rejection> all = new ArrayList<>(List.of(RoutingRejection.values()));
        all.addAll(rejections);
        return new ReplyCodec(all);
    }

    private static Reply reply(Answer answer, Random random) {
        List<Position> positions = new ArrayList<>();
        for (int i = random.nextInt(3); i > 0; i--) {
            positions.add(new Position(i, random.nextLong() >>> 1));
        }
        return new Reply(answer, positions, random.nextBoolean());
    }

    private static <S> Command<S> forwarded(CommandCodec<S> codec, Command<S> command) {
        Sink sink = new Sink(16);
        codec.write(command, sink);
        Source source = new Source(sink.toBytes());
        Command<S> there = codec.read(source).orElseThrow();
        assertEquals(0, source.remaining());
        assertEquals(command, there);
        return there;
    }

    private static Reply forwarded(ReplyCodec codec, Reply reply) {
        Sink sink = new Sink(16);
        codec.write(reply, sink);
        Source source = new Source(sink.toBytes());
        Reply back = codec.read(source);
        assertEquals(0, source.remaining());
        return back;
    }

    private static void assertSame(Reply here, Reply there) {
        assertEquals(here.position(), there.position());
        assertEquals(here.replayed(), there.replayed());
        assertEquals(body(here), body(there));
        assertEquals(body(WithoutReadFields.of(here)), body(WithoutReadFields.of(there)));
    }

    /** Status and body, as all protocols have them. */
    private static String body(Reply reply) {
        if (reply.answer() instanceof Answer.Accepted accepted) {
            return accepted.success().status() + json(accepted.document());
        }
        Problem problem = Problem.of(reply.answer());
        return problem.status() + json(problem);
    }

    private static String json(Document document) {
        return JsonWriter.write(document).toString();
    }
}
