package io.windlass.edge.resp;

import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.endpoint.Endpoint;
import io.windlass.kernel.endpoint.Route;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.feature.RespFeature;
import io.windlass.kernel.field.Read;
import io.windlass.kernel.protocol.RespCommand;
import io.windlass.kernel.query.Finding;
import io.windlass.kernel.rule.Command;
import io.windlass.kernel.rule.Event;
import io.windlass.kernel.rule.MessageType;
import io.windlass.kernel.table.RowType;
import io.windlass.kernel.table.TableSource;
import java.util.List;

/**
 * A test feature: {@code NOTE word} is a command, {@code LOOK word} is a read, and both answer with
 * the word.
 */
final class NotesFeature implements RespFeature<Void> {
    @Override
    public String name() {
        return "notes";
    }

    @Override
    public String group() {
        return "live";
    }

    @Override
    public List<RowType<?>> tables() {
        return List.of();
    }

    @Override
    public Void state(TableSource source) {
        return null;
    }

    @Override
    public List<MessageType<Command<Void>>> commands() {
        return List.of();
    }

    @Override
    public List<MessageType<Event<Void>>> events() {
        return List.of();
    }

    @Override
    public List<Endpoint<Void>> endpoints() {
        return List.of();
    }

    @Override
    public List<RespCommand<Void>> respCommands() {
        return List.of(
                command("NOTE", Endpoint.Scope.SCORE, "word"),
                command("LOOK", Endpoint.Scope.READ, "word"),
                command("MOVE", Endpoint.Scope.SCORE, "key newkey"));
    }

    private static RespCommand<Void> command(String name, Endpoint.Scope access, String usage) {
        return new RespCommand<>(
                name,
                access,
                usage,
                List.of("a"),
                (tenant, words) -> words.size() == 1
                        ? Read.good(demand(access, words.get(0)))
                        : Read.bad("invalid-argument", "", "one word"));
    }

    private static Verb.Demand<Void> demand(Endpoint.Scope access, String word) {
        Route route = Route.of(0, word);
        return access == Endpoint.Scope.READ
                ? new Verb.Inquiry<>(
                        route, (state, now) -> new Finding.Found<>(Answer.done(out -> out.text("word", word))))
                : new Verb.Intent<>(route, null);
    }
}
