package io.windlass.edge.stream;

import io.windlass.base.wire.Sink;
import io.windlass.edge.json.JsonWriter;
import io.windlass.kernel.query.PushedEvent;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** The JSON of the rows of one event, each rendered once for all streams. Used on the stream thread. */
final class RenderedRows {
    private final List<PushedEvent.Row> rows = new ArrayList<>();
    private final Sink text = new Sink(4_096);
    private int[] offsets = new int[4];

    void clear() {
        rows.clear();
        text.clear();
    }

    /** Renders a row unless that is done, and returns its index. */
    int render(PushedEvent.Row row) {
        int index = rows.indexOf(row);
        if (index >= 0) {
            return index;
        }
        row.write(text, document -> JsonWriter.write(document).getBytes());
        rows.add(row);
        if (rows.size() == offsets.length) {
            offsets = Arrays.copyOf(offsets, 2 * offsets.length);
        }
        offsets[rows.size()] = text.length();
        return rows.size() - 1;
    }

    /** Appends a row without its opening brace. */
    void copy(PushedEvent.Row row, Sink out) {
        int index = render(row);
        out.raw(text.array(), offsets[index] + 1, offsets[index + 1]);
    }
}
