package io.windlass.edge.http.openapi;

import io.windlass.kernel.endpoint.Endpoint;
import io.windlass.kernel.field.FieldTypes;
import io.windlass.kernel.field.Result;
import io.windlass.kernel.field.Result.Member;
import io.windlass.kernel.field.Shapes;
import java.util.List;
import java.util.stream.Stream;

/** The result of one item of a batch: the item's id and its outcome, not the item's own answer. */
final class BatchResult {
    private static final Result ERROR = Result.of(
            Member.of("pointer", Shapes.text("/amount")), Member.of("detail", Shapes.text("amount is required")));

    private static final List<Member> OUTCOME = List.of(
            Member.of("status", Shapes.words(List.of("SUCCEEDED", "REJECTED", "PENDING", "MALFORMED"))),
            Member.of("http_status", new Result.Value(FieldTypes.whole(200, 599), "200")),
            Member.of("code", Shapes.text("overloaded")).sometimes(),
            Member.of("detail", Shapes.text("the disk is full")).sometimes(),
            Member.of("position", Shapes.position()).usually(),
            Member.of("replayed", Shapes.flag(true)).sometimes(),
            Member.of("outcome", Shapes.words(List.of("not-executed"))).sometimes(),
            Member.of("errors", Shapes.list(ERROR)).sometimes());

    private BatchResult() {}

    /** Describes the result of a batch item for the endpoint {@code item}. */
    static Result of(Endpoint<?> item) {
        return new Result(
                Stream.concat(Stream.of(item.itemName()), OUTCOME.stream()).toList());
    }
}
