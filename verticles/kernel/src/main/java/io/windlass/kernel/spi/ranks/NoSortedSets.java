package io.windlass.kernel.spi.ranks;

import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** The no-op implementation, used when no external engine is configured. */
final class NoSortedSets implements SortedSets {
    @Override
    public boolean isThere() {
        return false;
    }

    @Override
    public void read(
            int tenant, String set, boolean isAscending, long place, int count, Consumer<Optional<Stretch>> onRead) {
        onRead.accept(Optional.empty());
    }

    @Override
    public void after(
            int tenant, String set, boolean isAscending, Member last, int count, Consumer<Optional<Stretch>> onRead) {
        onRead.accept(Optional.empty());
    }

    @Override
    public void around(
            int tenant, String set, boolean isAscending, String member, int each, Consumer<Optional<Stretch>> onRead) {
        onRead.accept(Optional.empty());
    }

    @Override
    public void find(int tenant, String set, List<String> members, Consumer<Optional<List<Member>>> onFound) {
        onFound.accept(Optional.empty());
    }
}
