package io.windlass.kernel.feature.contract;

import static org.junit.jupiter.api.Assertions.assertFalse;

import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Malformed;
import io.windlass.kernel.endpoint.Endpoint;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.feature.Feature;
import io.windlass.kernel.feature.RespFeature;
import io.windlass.kernel.field.Read;
import io.windlass.kernel.packed.PackableCommand;
import io.windlass.kernel.protocol.RespBatch;
import io.windlass.kernel.protocol.RespCommand;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;

/** The additional contract of Redis protocol commands. */
final class RespContract {
    private RespContract() {}

    /** Runs one of the examples, if there are any. */
    static <S> void step(Feature<S> feature, LiveRun<S> live, Random random) {
        if (!(feature instanceof RespFeature<S> resp)) {
            return;
        }
        RespCommand<S> command = any(resp.respCommands(), random);
        String example = command.examples().isEmpty() ? "" : any(command.examples(), random);
        List<String> words = example.isEmpty() ? List.of() : List.of(example.split(" "));
        Read<Verb.Demand<S>> read = command.read(0, words);
        if (!(read instanceof Read.Good<Verb.Demand<S>> good)) {
            throw new AssertionError(command.name() + " refuses its example: " + read);
        }
        if (good.value() instanceof Verb.Intent<S> intent && intent.command() instanceof PackableCommand<S> packable) {
            assertFalse(packable.isOpening() || packable.isFreeing(), "a packed run is admitted as a whole");
        }
        Map<Integer, RespBatch.Served> served = new TreeMap<>();
        RespBatch batch = new RespBatch(0, List.of(""), List.of(), List.of(new RespBatch.Line(command.name(), words)));
        boolean isBatched = good.value() instanceof Verb.Planned && command.access() != Endpoint.Scope.READ;
        Answer answer = live.serve(
                isBatched
                        ? new Verb.Planned<>(
                                resp.respPlanner().orElseThrow().serve(new NoTables(), batch, false, served))
                        : good.value());
        served.values().forEach(one -> JsonText.of(one.answer()));
        JsonText.of(answer);
        assertFalse(answer instanceof Malformed, () -> command.name() + " refuses " + example);
    }

    private static <T> T any(List<T> all, Random random) {
        return all.get(random.nextInt(all.size()));
    }
}
