package io.windlass.server.simulation.harness;

import io.windlass.features.wallet.WalletFeature;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Unavailable;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.feature.Feature;
import io.windlass.kernel.feature.PackedFeature;
import io.windlass.kernel.feature.contract.KnownTable;
import io.windlass.kernel.packed.Packed;
import io.windlass.kernel.packed.PackedCommands;
import io.windlass.kernel.partition.Alignment;
import io.windlass.kernel.partition.Reply;
import io.windlass.kernel.protocol.PackedKind;
import io.windlass.server.simulation.wallet.Parcel;
import io.windlass.server.simulation.wallet.Told;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;

/** Gives each partition its part of a batch of packed transfers, as the binary port does. */
final class PackedDoor<S> {
    private static final Packed.Caller CALLER = new Packed.Caller(0, true);

    private static final KnownTable NO_PREFIXES = KnownTable.empty(new WalletFeature());

    private final Feature<S> feature;
    private final List<Life> lives;
    private final List<? extends Alignment.Post> deciders;

    PackedDoor(Feature<S> feature, List<Life> lives, List<? extends Alignment.Post> deciders) {
        this.deciders = deciders;
        this.feature = feature;
        this.lives = lives;
    }

    Verb.Inquiry<S> handleOf(String accountId) {
        return kind().resolver().handleOf(NO_PREFIXES, CALLER.tenant(), accountId);
    }

    /**
     * Submits packed transfers, and reports each partition's results as they arrive. Returns the
     * number of parts.
     */
    int send(Batch batch, int first, Consumer<Map<Parcel, Told>> onPart) {
        Packed<S> packed = kind().opener().open(CALLER, batch.bytes()).orElseThrow();
        Map<Integer, List<Integer>> homes = new TreeMap<>();
        for (int i = 0; i < packed.count(); i++) {
            int home = packed.partition(i, lives.size());
            home = home == PackedCommands.SEVERAL ? packed.across(i, lives.size(), first) : home;
            homes.computeIfAbsent(home, key -> new ArrayList<>()).add(i);
        }
        homes.forEach((home, places) -> send(batch, packed, home, places, onPart));
        return homes.size();
    }

    private void send(
            Batch batch, Packed<S> packed, int home, List<Integer> places, Consumer<Map<Parcel, Told>> onPart) {
        int[] told = new int[1];
        Runnable onDone = () -> {
            told[0]++;
            Violation.unless(told[0] == 1, "a batch is told more than once");
            onPart.accept(part(batch, packed, places));
        };
        int[] own = places.stream().mapToInt(Integer::intValue).toArray();
        read(
                packed,
                new ArrayDeque<>(places),
                () -> lives.get(home).post(partition -> partition.submit(feature, packed, own, onDone)),
                () -> {
                    Answer later = new Unavailable(Unavailable.Reason.NO_LEADER, "not read");
                    places.forEach(place -> packed.answered(place, later, false));
                    onDone.run();
                });
    }

    /** Lets each command read the rows that it needs from another partition. */
    private void read(Packed<S> packed, ArrayDeque<Integer> places, Runnable then, Runnable otherwise) {
        while (!places.isEmpty()) {
            int place = places.remove();
            int other = packed.reads(place, lives.size());
            if (other != PackedCommands.NOBODY) {
                int[] one = {place};
                Consumer<Reply> onReply = reply -> {
                    if (reply.isAccepted()) {
                        packed.read(one, reply.answer());
                        read(packed, places, then, otherwise);
                    } else {
                        otherwise.run();
                    }
                };
                if (!deciders.get(other).post(there -> there.submit(feature, packed.reading(one), onReply))) {
                    otherwise.run();
                }
                return;
            }
        }
        then.run();
    }

    private static Map<Parcel, Told> part(Batch batch, Packed<?> packed, List<Integer> places) {
        Map<Parcel, Told> part = new LinkedHashMap<>();
        for (int place : places) {
            Told told = Told.read(packed.results(), place);
            Violation.unless(told.index() == place, () -> "the result of another command: " + told);
            part.put(batch.parcels().get(place), told);
        }
        return part;
    }

    private PackedKind<S> kind() {
        return PackedFeature.packedOf(feature).get(0);
    }
}
