package io.windlass.perf.stage;

import io.windlass.edge.json.JsonReader;
import io.windlass.edge.json.JsonWriter;
import io.windlass.edge.node.hosting.SystemClock;
import io.windlass.edge.request.RequestReader;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.endpoint.Endpoint;
import io.windlass.kernel.endpoint.Principal;
import io.windlass.kernel.endpoint.SharedTable;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.feature.CommittedViewFeature;
import io.windlass.kernel.feature.Feature;
import io.windlass.kernel.feature.GenesisFeature;
import io.windlass.kernel.feature.SharingFeature;
import io.windlass.kernel.field.Read;
import io.windlass.kernel.partition.Published;
import io.windlass.kernel.rule.Command;
import io.windlass.kernel.rule.Event;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Outcome;
import io.windlass.kernel.table.Tables;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Runs a feature on its tables without log or loops, exposing each step of handling a command. */
final class BareFeature<S> implements Published {
    private static final Principal CALLER = Principal.unrestricted(Principal.Kind.NODE, 0);
    private static final int PARTITION = 1;

    private final Feature<S> feature;
    private final Tables tables;
    private final S decided;
    private final S committed;
    private final Map<Integer, RequestReader> readers = new HashMap<>();
    private long sequence;

    BareFeature(Feature<S> feature) {
        this.feature = feature;
        this.tables = new Tables(feature.tables());
        this.committed = feature.state(tables.committed());
        this.decided = CommittedViewFeature.decidedStateOf(feature, tables.decided(), committed);
        GenesisFeature.genesisOf(feature, decided).forEach(this::run);
        commit();
    }

    /** Parses and decides a request, and commits its events. */
    void post(String method, String path, String body, List<String> inPath) {
        run(command(method, path, members(body), inPath));
        commit();
    }

    static Map<String, Object> members(String body) {
        Read<Map<String, Object>> read = JsonReader.read(body.getBytes(StandardCharsets.ISO_8859_1));
        return ((Read.Good<Map<String, Object>>) read).value();
    }

    /** Converts the members of a request body to a command. */
    Command<S> command(String method, String path, Map<String, Object> members, List<String> inPath) {
        for (Endpoint<S> endpoint : feature.endpoints()) {
            if (endpoint.path().equals(path) && endpoint.method().name().equals(method)) {
                RequestReader reader =
                        readers.computeIfAbsent(endpoint.number(), any -> new RequestReader(endpoint, this));
                Verb.Submit<S> submit = (Verb.Submit<S>) endpoint.verb();
                Read<Verb.Intent<S>> read =
                        reader.read(CALLER, inPath, "", members).then(submit.reader()::read);
                return ((Read.Good<Verb.Intent<S>>) read).value().command();
            }
        }
        throw new IllegalArgumentException("there is no endpoint " + method + " " + path);
    }

    Outcome<S> decide(Command<S> command) {
        return command.decide(decided, next());
    }

    /** The only event that a command leads to. */
    Event<S> event(Command<S> command) {
        return ((Outcome.Logged<S>) decide(command)).events().get(0);
    }

    /** The bytes of the answer to an event. */
    Object reply(Event<S> event) {
        Answer.Accepted accepted = (Answer.Accepted) event.answer(decided, next());
        return JsonWriter.write(accepted.document());
    }

    private void run(Command<S> command) {
        for (Event<S> event : ((Outcome.Logged<S>) decide(command)).events()) {
            event.evolve(decided, next());
            sequence++;
        }
    }

    private void commit() {
        tables.seal();
        tables.commit();
    }

    private Moment next() {
        return new Moment(PARTITION, sequence + 1, sequence + 1);
    }

    @Override
    public <T extends SharedTable> T shared(Class<T> type) {
        return type.cast(SharingFeature.sharedOf(feature, committed));
    }

    @Override
    public long timeNanos() {
        return new SystemClock().epochNanos();
    }
}
