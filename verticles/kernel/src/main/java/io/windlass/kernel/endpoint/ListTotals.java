package io.windlass.kernel.endpoint;

import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Document;
import io.windlass.kernel.answer.PartialWriter;
import io.windlass.kernel.answer.Rejected;
import io.windlass.kernel.field.Field;
import io.windlass.kernel.field.FieldTypes;
import io.windlass.kernel.field.Result;
import io.windlass.kernel.field.Shapes;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The parameter {@code only=totals} of a list: the node reads all pages, and answers with the number of rows and the
 * sums of some of their members. An instance serves one request.
 */
public final class ListTotals<S> implements PartialWriter {
    private static final String TOTALS = "totals";
    private static final String COUNT = "count";
    private static final int STEP_ROWS = 100;

    public static final Field<String> FIELD =
            Field.optionalQuery("only", FieldTypes.choice(List.of(TOTALS), word -> word), TOTALS);

    private final ListReader<S> reader;
    private final Optional<Endpoint<S>> detail;
    private final Map<String, Long> sums = new TreeMap<>(Map.of(COUNT, 0L));

    private ListTotals(ListReader<S> reader, Optional<Endpoint<S>> detail, List<String> members) {
        this.detail = detail;
        this.reader = reader;
        members.forEach(member -> sums.put(member, 0L));
    }

    /** Lets a list count its rows, and add up these members, which are whole numbers. */
    public static <S> Endpoint<S> of(Endpoint<S> list, String... members) {
        return of(list, Optional.empty(), members);
    }

    /**
     * The same with the members of a {@code detail}, which reads one row. The texts of the row are all its fields, and
     * the right to the list must include the right to it.
     */
    public static <S> Endpoint<S> of(Endpoint<S> list, Optional<Endpoint<S>> detail, String... members) {
        List<Result.Member> all = new ArrayList<>(ListReader.result(list).members());
        all.add(Result.Member.of(TOTALS, Shapes.members("{\"count\":2}"))
                .described("With only=totals: the count of all rows, and the sums of their figures.")
                .sometimes());
        return ListReader.extend(
                list,
                FIELD,
                new Result(List.copyOf(all)),
                reader -> new ListTotals<>(reader, detail, List.of(members)).read(Optional.empty()));
    }

    private Plan.Step<S, Answer> read(Optional<String> cursor) {
        return reader.read(cursor, STEP_ROWS)
                .then(page -> Plan.each(page.rows, this::figures).then(rows -> {
                    number(COUNT, rows.size());
                    rows.forEach(row -> row.write(this));
                    return page.next.isPresent() && !reader.request().isAbandoned()
                            ? read(page.next)
                            : Plan.done(answer(page.next));
                }));
    }

    /** A row that was deleted since its page was read has no figures. */
    private Plan.Step<S, Document> figures(Document row) {
        if (detail.isEmpty()) {
            return Plan.done(row);
        }
        Map<String, String> texts = new HashMap<>();
        row.write(new PartialWriter() {
            @Override
            public void text(String name, String value) {
                texts.put(name, value);
            }
        });
        return reader.call(detail.get(), texts)
                .recover(why -> why instanceof Rejected ? Plan.done(out -> {}) : Plan.refuse(why));
    }

    private Answer answer(Optional<String> next) {
        return Answer.done(out -> {
            reader.page(List.of(), next).write(out);
            out.object(TOTALS, totals -> sums.forEach(totals::number));
        });
    }

    @Override
    public void list(String name, List<? extends Document> values) {
        values.forEach(value -> value.write(this));
    }

    @Override
    public void number(String name, long value) {
        sums.computeIfPresent(name, (any, sum) -> sum + value);
    }
}
