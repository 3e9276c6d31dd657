package io.windlass.edge.request;

/**
 * A cursor whose released schema allows only log positions, as in {@code 1:5-1:9}. Its filters follow the key as
 * positions of a partition that cannot exist, with two digits for each character.
 *
 * @param query the filters, percent-encoded
 */
public record PositionsCursor(String key, String query) {
    static final String KEY = "[0-9]+:[0-9]+-[0-9]+:[0-9]+";

    private static final String MARK = ",999999999:";
    private static final int CHARS_PER_POSITION = 9;

    /** Maps the characters of a query, from {@code %} to {@code z}, to numbers from 10 on. */
    private static final int SHIFT = '%' - 10;

    /** Splits a cursor; one without readable filters is all key. */
    public static PositionsCursor read(String text) {
        int end = text.indexOf(MARK);
        String digits = end < 0 ? "" : text.substring(end).replace(MARK, "");
        if (!digits.matches("[0-9]+") || digits.length() % 2 != 0) {
            return new PositionsCursor(text, "");
        }
        StringBuilder query = new StringBuilder();
        for (int i = 0; i < digits.length(); i += 2) {
            query.append((char) (Integer.parseInt(digits.substring(i, i + 2)) + SHIFT));
        }
        return new PositionsCursor(text.substring(0, end), query.toString());
    }

    public String text() {
        StringBuilder text = new StringBuilder(key);
        for (int i = 0; i < query.length(); i++) {
            text.append(i % CHARS_PER_POSITION == 0 ? MARK : "").append(query.charAt(i) - SHIFT);
        }
        return text.toString();
    }
}
