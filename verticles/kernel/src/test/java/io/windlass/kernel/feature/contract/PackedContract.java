package io.windlass.kernel.feature.contract;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.feature.Feature;
import io.windlass.kernel.feature.PackedFeature;
import io.windlass.kernel.packed.Packed;
import io.windlass.kernel.packed.PackedCommands;
import io.windlass.kernel.protocol.PackedKind;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;

/**
 * The contract of every kind of packed command, checked without knowledge of its layout.
 *
 * <ul>
 *   <li>testing a command for the fast path changes no rows
 *   <li>the fast path gives the same event and result as the command object
 *   <li>a repeated command gets its first result, except for the replay bit
 *   <li>no command is routed to a partition that does not exist
 * </ul>
 */
final class PackedContract<S> {
    private static final int BATCH_MAX = 6;
    private static final int PARTITIONS_MAX = 5;
    private static final int OTHER_TENANT = 7;

    private final LiveRun<S> live;
    private final List<String> names;
    private final Random random;
    private final List<PackedGenerator<S>> kinds = new ArrayList<>();

    PackedContract(Feature<S> feature, LiveRun<S> live, RequestGenerator requests, long seed) {
        this.live = live;
        this.names = requests.texts();
        this.random = new Random(seed);
        PackedFeature.packedOf(feature).forEach(kind -> kinds.add(new PackedGenerator<>(kind, live, random)));
    }

    /** The cases that the tests must cover for a kind of packed command. */
    static List<String> cases(PackedKind<?> kind) {
        Packed<?> sample = open(kind, new Packed.Caller(0, true), new byte[kind.commandBytes()]);
        return List.of(fastPath(sample), repetition(sample));
    }

    static String fastPath(PackedCommands<?> packed) {
        return packed.getClass().getSimpleName() + " on the fast path";
    }

    private static String repetition(Packed<?> packed) {
        return packed.getClass().getSimpleName() + " repeated";
    }

    /** Sends some commands of each kind. */
    void step() {
        for (PackedGenerator<S> generator : kinds) {
            PackedKind<S> kind = generator.kind();
            int tenant = random.nextInt(8) == 0 ? OTHER_TENANT : 0;
            generator.learn(tenant, names.get(random.nextInt(names.size())));
            Packed.Caller caller = new Packed.Caller(tenant, random.nextBoolean());
            byte[] commands = generator.commands(caller, 1 + random.nextInt(BATCH_MAX));
            Packed<S> packed = open(kind, caller, commands);
            for (int i = 0; i < packed.count(); i++) {
                assertPartitioned(packed, i);
                send(kind, caller, commands, packed, i);
            }
        }
    }

    private void send(PackedKind<S> kind, Packed.Caller caller, byte[] commands, Packed<S> packed, int index) {
        int before = live.log().size();
        live.submit(packed, index);
        byte[] first = result(kind, packed, index);
        if (live.log().size() > before) {
            Packed<S> asObject = open(kind, caller, commands);
            LiveRun.Entry entry = live.log().get(live.log().size() - 1);
            Answer answer = live.event(entry).answer(live.decided(), entry.moment());
            asObject.answered(index, answer, false);
            assertArrayEquals(first, result(kind, asObject, index), "another result as object");
        }
        Packed<S> again = open(kind, caller, commands);
        live.submit(again, index);
        if (live.isReplayed()) {
            Coverage.SUITE.add(repetition(again));
            assertTrue(bitsBetween(first, result(kind, again, index)) <= 1, "another result");
        }
    }

    private static <S> Packed<S> open(PackedKind<S> kind, Packed.Caller caller, byte[] commands) {
        return kind.opener().open(caller, commands.clone()).orElseThrow();
    }

    private static void assertPartitioned(Packed<?> packed, int index) {
        for (int partitions = 1; partitions <= PARTITIONS_MAX; partitions++) {
            int partition = packed.partition(index, partitions);
            assertTrue(partition >= -1 && partition < partitions, "no such partition");
            assertTrue(partition == 0 || partitions > 1, "a single partition has everything");
        }
    }

    private static byte[] result(PackedKind<?> kind, Packed<?> packed, int index) {
        int bytes = kind.resultBytes();
        return Arrays.copyOfRange(packed.results(), index * bytes, (index + 1) * bytes);
    }

    private static int bitsBetween(byte[] one, byte[] other) {
        int bits = 0;
        for (int i = 0; i < one.length; i++) {
            bits += Integer.bitCount((one[i] ^ other[i]) & 0xFF);
        }
        return bits;
    }
}
