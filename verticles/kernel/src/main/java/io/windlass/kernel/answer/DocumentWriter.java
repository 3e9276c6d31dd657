package io.windlass.kernel.answer;

import java.util.List;

/** Receives the members of a document; implemented once for each media type. */
public interface DocumentWriter {
    /** A text member. */
    void text(String name, String value);

    /** A whole-number member. */
    void number(String name, long value);

    /**
     * A fixed-point decimal member.
     *
     * @param units the number as a count of its smallest unit
     * @param places the number of decimal places, 1 to 9
     */
    void decimal(String name, long units, int places);

    /** A member that is a list of fixed-point decimals, or of whole numbers if {@code places} is 0. */
    void decimals(String name, List<Long> units, int places);

    /** A boolean member. */
    void flag(String name, boolean value);

    /** A member whose value is null. */
    void absent(String name);

    /** A member that is a document. */
    void object(String name, Document value);

    /** A member that is a list of documents. */
    void list(String name, List<? extends Document> values);

    /** A member that is a list of texts. */
    void texts(String name, List<String> values);

    /** A text member that is omitted unless the caller has the scope {@code read}. */
    default void textForReaders(String name, String value) {
        text(name, value);
    }

    /** All members of a document at once, as the text of a JSON object. */
    default void members(String json) {
        text("json", json);
    }
}
