package io.windlass.edge.node.routing;

import io.windlass.edge.overload.Shed;
import io.windlass.kernel.query.BoundLookup;
import io.windlass.kernel.query.Finding;
import io.windlass.kernel.query.Question;
import io.windlass.kernel.rule.Moment;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * The question of a client's read. Once the client has left, it reads no more of the log.
 *
 * @param hasLeft asked on any thread
 */
record DroppableQuestion<S>(Question<S> question, BooleanSupplier hasLeft) implements Question<S> {
    @Override
    public void need(S committed) {
        question.need(committed);
    }

    @Override
    public Finding<S> ask(S committed, Moment now) {
        return droppable(question.ask(committed, now));
    }

    @Override
    public Optional<BoundLookup<S>> asLookup() {
        return question.asLookup();
    }

    private Finding<S> droppable(Finding<S> finding) {
        if (!(finding instanceof Finding.Traced<S> traced)) {
            return finding;
        }
        return new Finding.Traced<>(
                log -> hasLeft.getAsBoolean()
                        ? committed -> dropped()
                        : traced.trace().read(log).andThen(this::droppable),
                traced.givesWay());
    }

    private Finding<S> dropped() {
        Shed.QUERIES.addAbandoned();
        return new Finding.Found<>(NodeReplies.FULL);
    }
}
