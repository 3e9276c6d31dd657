package io.windlass.server.it.sameness;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiPredicate;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * Finds what this build has changed in an answer of the release. A new member of an object is no change, unless it may
 * show data that the release has kept back.
 *
 * @param skew how far apart two times may be that the nodes have read from their clocks
 * @param mayMove whether an item of the list with that path may have another place in it
 * @param isForUser whether the answer goes to a user's token, for which every new member counts
 */
record AnswerComparison(Duration skew, BiPredicate<String, JsonNode> mayMove, boolean isForUser) {
    /** The objects whose members are named by clients. */
    private static final Pattern OF_DATA = Pattern.compile(".*/(metadata|headers|labels|annotations|metric)(/.*)?");

    /** The programs choose their own times in the year 2099, and those must be equal. */
    private static final Pattern TIME = Pattern.compile("(?!2099)\\d{4}-\\d\\d-\\d\\dT\\d\\d:\\d\\d:[\\d.]+Z");

    /**
     * A member with its two values as JSON, or {@code absent}.
     *
     * @param member a path such as {@code /body/accounts/3(alice)/posted}, where an item has its index and its id
     */
    record Difference(String member, String ofRelease, String ofBuild) {
        static Difference of(String member, JsonNode ofRelease, JsonNode ofBuild) {
            return new Difference(member, text(ofRelease), text(ofBuild));
        }

        private static String text(JsonNode value) {
            return value.isMissingNode() ? "absent" : value.toString();
        }
    }

    List<Difference> between(JsonNode ofRelease, JsonNode ofBuild) {
        return at("", ofRelease, ofBuild);
    }

    private List<Difference> at(String path, JsonNode old, JsonNode now) {
        if (old.isObject() && now.isObject()) {
            List<Difference> found = new ArrayList<>();
            old.properties()
                    .forEach(member -> found.addAll(
                            at(path + "/" + member.getKey(), member.getValue(), now.path(member.getKey()))));
            if (isForUser || OF_DATA.matcher(path).matches()) {
                now.properties().stream()
                        .filter(member -> !old.has(member.getKey()))
                        .forEach(member -> found.add(Difference.of(
                                path + "/" + member.getKey(), MissingNode.getInstance(), member.getValue())));
            }
            return found;
        }
        if (old.isArray() && now.isArray()) {
            return ofItems(path, old, now);
        }
        boolean isSame = old.equals(now) || (old.isTextual() && now.isTextual() && isSame(old.asText(), now.asText()));
        return isSame ? List.of() : List.of(Difference.of(path, old, now));
    }

    /** If the lengths differ, equal items are paired first, so that one more item is one difference. */
    @SuppressWarnings("ListRemoveAmbiguous")
    private List<Difference> ofItems(String path, JsonNode old, JsonNode now) {
        List<Integer> olds = indexes(old);
        List<Integer> nows = indexes(now);
        for (Integer index : indexes(old)) {
            if (old.size() != now.size() || mayMove.test(path, old.get(index))) {
                nows.stream()
                        .filter(other -> at(item(path, old, index), old.get(index), now.get(other))
                                .isEmpty())
                        .findFirst()
                        .ifPresent(other -> {
                            olds.remove(index);
                            nows.remove(other);
                        });
            }
        }
        List<Difference> found = new ArrayList<>();
        if (olds.size() == nows.size()) {
            for (int i = 0; i < olds.size(); i++) {
                found.addAll(at(item(path, old, olds.get(i)), old.get(olds.get(i)), now.get(nows.get(i))));
            }
        } else {
            olds.forEach(i -> found.add(Difference.of(item(path, old, i), old.get(i), MissingNode.getInstance())));
            nows.forEach(i -> found.add(Difference.of(item(path, now, i), MissingNode.getInstance(), now.get(i))));
        }
        return found;
    }

    private static List<Integer> indexes(JsonNode list) {
        return new ArrayList<>(IntStream.range(0, list.size()).boxed().toList());
    }

    private static String item(String path, JsonNode list, int index) {
        return path + "/" + index
                + list.get(index).properties().stream()
                        .filter(member -> member.getKey().endsWith("_id"))
                        .map(member -> "(" + member.getValue().asText() + ")")
                        .findFirst()
                        .orElse("");
    }

    private boolean isSame(String old, String now) {
        if (!TIME.matcher(old).replaceAll("\0").equals(TIME.matcher(now).replaceAll("\0"))) {
            return false;
        }
        List<Instant> olds = times(old);
        List<Instant> nows = times(now);
        return IntStream.range(0, olds.size())
                .allMatch(i -> Duration.between(olds.get(i), nows.get(i)).abs().compareTo(skew) <= 0);
    }

    private static List<Instant> times(String text) {
        return TIME.matcher(text)
                .results()
                .map(one -> Instant.parse(one.group()))
                .toList();
    }
}
