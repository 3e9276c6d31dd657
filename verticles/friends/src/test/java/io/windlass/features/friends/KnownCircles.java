package io.windlass.features.friends;

import io.windlass.base.wire.Id128;
import io.windlass.features.friends.state.Circles;
import io.windlass.features.friends.state.DeletedUser;
import io.windlass.features.friends.state.Shown;
import io.windlass.features.friends.state.UserId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;

/** Friendships that a test makes. */
final class KnownCircles implements Circles, DeletedUser.Source {
    private final List<DeletedUser> deleted = new ArrayList<>();
    private final Map<List<Id128>, Shown> all = new LinkedHashMap<>();
    private BiConsumer<Id128, Id128> listener = (user, friend) -> {};

    void put(Shown shown) {
        all.put(List.of(shown.user(), shown.friend()), shown);
        listener.accept(shown.user(), shown.friend());
    }

    void remove(Id128 user, Id128 friend) {
        all.remove(List.of(user, friend));
        listener.accept(user, friend);
    }

    void delete(UserId user, long nowNanos) {
        deleted.add(new DeletedUser(user.key(), user, nowNanos, deleted.size() + 1L));
    }

    @Override
    public List<DeletedUser> deletedAfter(long sequence, int countMax) {
        return deleted.stream().skip(sequence).limit(countMax).toList();
    }

    @Override
    public Optional<DeletedUser> deleted(Id128 user) {
        return deleted.stream().filter(one -> one.key().equals(user)).reduce((one, next) -> next);
    }

    @Override
    public Collection<Shown> shownTo(Id128 user) {
        return all.values().stream().filter(shown -> shown.user().equals(user)).toList();
    }

    @Override
    public Collection<Shown> seenBy(Id128 friend) {
        return all.values().stream()
                .filter(shown -> shown.friend().equals(friend))
                .toList();
    }

    @Override
    public Optional<Shown> find(Id128 user, Id128 friend) {
        return Optional.ofNullable(all.get(List.of(user, friend)));
    }

    @Override
    public void whenChanged(BiConsumer<Id128, Id128> newListener) {
        listener = newListener;
    }

    @Override
    public boolean isErased(Id128 user, long timeNanos) {
        return deleted(user).filter(one -> timeNanos <= one.atNanos()).isPresent();
    }
}
