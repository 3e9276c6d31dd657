package io.windlass.metrics.promql;

import java.util.Comparator;
import java.util.List;

/** Natural sort order: {@code node9} comes before {@code node10}. */
final class NaturalOrder {

    private NaturalOrder() {}

    /** Orders columns by the values of the given labels, then by all labels. */
    static List<Column> sorted(List<Column> columns, List<String> labels, boolean descending) {
        Comparator<Column> order = Comparator.comparing(Column::labels);
        for (int i = labels.size() - 1; i >= 0; i--) {
            String label = labels.get(i);
            Comparator<Column> rest = order;
            order = Comparator.comparing((Column column) -> column.labels().get(label), NaturalOrder::compare)
                    .thenComparing(rest);
        }
        return columns.stream().sorted(descending ? order.reversed() : order).toList();
    }

    private static int compare(String one, String other) {
        int i = 0;
        int j = 0;
        while (i < one.length() && j < other.length()) {
            int endOfOne = end(one, i);
            int endOfOther = end(other, j);
            String part = one.substring(i, endOfOne);
            String counterpart = other.substring(j, endOfOther);
            boolean numbers = isDigit(part.charAt(0)) && isDigit(counterpart.charAt(0));
            int order = numbers ? compareNumbers(part, counterpart) : part.compareTo(counterpart);
            if (order != 0) {
                return order;
            }
            i = endOfOne;
            j = endOfOther;
        }
        return Integer.compare(one.length() - i, other.length() - j);
    }

    /** The end of the run of digits, or of non-digits, that starts at an index. */
    private static int end(String text, int start) {
        boolean digits = isDigit(text.charAt(start));
        int end = start;
        while (end < text.length() && isDigit(text.charAt(end)) == digits) {
            end++;
        }
        return end;
    }

    private static int compareNumbers(String one, String other) {
        String digits = one.replaceFirst("^0+", "");
        String others = other.replaceFirst("^0+", "");
        int order = Integer.compare(digits.length(), others.length());
        return order != 0 ? order : digits.compareTo(others);
    }

    private static boolean isDigit(char letter) {
        return letter >= '0' && letter <= '9';
    }
}
