package io.windlass.kernel.rule;

import io.windlass.kernel.answer.Document;
import java.util.List;

/**
 * A fact that programs follow, such as {@code transfer.succeeded}. It is derived from a logged
 * event, and is the same whichever protocol has led to it.
 *
 * @param name one of the names that its feature declares
 * @param subjects the ids that it concerns; events with the same first one keep their order
 * @param data the payload
 */
public record BusinessEvent(String name, int tenant, List<String> subjects, Document data) {}
