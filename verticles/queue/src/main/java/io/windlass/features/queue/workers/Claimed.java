package io.windlass.features.queue.workers;

import io.windlass.features.queue.state.Portion;
import io.windlass.features.queue.state.topic.TopicPartition;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.AnswerNumbers;
import io.windlass.kernel.answer.Document;
import io.windlass.kernel.answer.NumberWriter;
import io.windlass.kernel.answer.PartialWriter;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The result of a lease. It travels as the numbers of an answer, which may come from another node.
 *
 * @param receipt see {@link BoundReceipt#topic}
 * @param isAlone see {@link Delivery#goesAlone}
 */
public record Claimed(int receipt, List<Portion> portions, boolean isAlone) {
    /** Reads the answer to a lease in some of {@code lanes}. */
    public static Claimed of(Answer answer, List<Work.Lane> lanes) {
        Map<Integer, String> topics = new HashMap<>();
        lanes.forEach(lane -> topics.put(lane.id().topic(), lane.topic()));
        List<Portion> portions = new ArrayList<>();
        ((Answer.Accepted) answer).document().write(new PartialWriter() {
            @Override
            public void list(String name, List<? extends Document> items) {
                items.forEach(item -> portions.add(portion(item, topics)));
            }
        });
        return new Claimed((int) AnswerNumbers.of(answer, "receipt"), portions, AnswerNumbers.of(answer, "alone") == 1);
    }

    private static Portion portion(Document item, Map<Integer, String> topics) {
        Map<String, Long> numbers = new HashMap<>();
        item.write((NumberWriter) numbers::put);
        int topic = numbers.get("topic").intValue();
        return new Portion(
                topics.get(topic),
                new TopicPartition.Id(topic, numbers.get("partition").intValue()),
                numbers.get("from"),
                numbers.get("to"),
                numbers.get("deliveries").intValue(),
                numbers.get("new") == 1);
    }

    Answer answer() {
        return Answer.done(out -> {
            out.number("receipt", receipt);
            out.number("alone", isAlone ? 1 : 0);
            out.list("portions", portions.stream().map(Claimed::document).toList());
        });
    }

    private static Document document(Portion portion) {
        return out -> {
            out.number("topic", portion.lane().topic());
            out.number("partition", portion.lane().partition());
            out.number("from", portion.from());
            out.number("to", portion.to());
            out.number("deliveries", portion.deliveries());
            out.number("new", portion.isNew() ? 1 : 0);
        };
    }
}
