package io.windlass.kernel.packed;

import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The subjects of a batch's items that are left to a retry. Later items must not change the outcome of that retry. */
public final class PostponedItems {
    /** Tells for each subject whether an item takes from it. */
    private final Map<Object, Boolean> isSource = new HashMap<>();

    public boolean isEmpty() {
        return isSource.isEmpty();
    }

    /** Notes an item that takes from {@code sources} and gives to {@code targets}. */
    public void add(List<?> sources, List<?> targets) {
        sources.forEach(one -> isSource.put(one, true));
        targets.forEach(one -> isSource.putIfAbsent(one, false));
    }

    /** Whether a later item has to be postponed too. Items that only give to the same subject need no order. */
    public boolean blocks(List<?> sources, List<?> targets) {
        return sources.stream().anyMatch(isSource::containsKey)
                || targets.stream().anyMatch(one -> isSource.getOrDefault(one, false));
    }
}
