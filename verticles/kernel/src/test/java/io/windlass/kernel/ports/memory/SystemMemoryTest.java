package io.windlass.kernel.ports.memory;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.kernel.ports.MemoryPool;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SystemMemoryTest {
    private static final long MEGABYTE = 1_000_000;
    private static final Holder.Kind TOPIC = new Holder.Kind("topic", "purge it");
    private static final Holder MAIL = TOPIC.of(0, "mail");
    private static final int CAPPED_TENANT = 99;

    private final MemoryPool all = new MemoryPool("all", 1_000 * MEGABYTE);
    private final MemoryPool lasting =
            new MemoryPool("data", all.limit(), tenant -> tenant == CAPPED_TENANT ? 10 : 100);
    private final SystemMemory wallet = system("money", 100);
    private final SystemMemory queue = system("queue", 10);

    @Test
    void theLargestHolderIsRefusedByNameWhileItsNeighboursGrow() {
        fill(queue, any -> MAIL, Growth.NEW_ITEM);

        assertEquals(
                Optional.of("the memory for queue is nearly full, so topic \"mail\" cannot grow beyond its"
                        + " 787.0 MB in queue: purge it, or raise the heap"),
                refusal(queue, MAIL, Growth.NEW_ITEM));
        assertTrue(refusal(queue, MAIL, Growth.CHANGE).isEmpty());
        assertTrue(refusal(queue, TOPIC.of(0, "orders"), Growth.NEW_ITEM).isEmpty());
        assertFalse(queue.shortage().orElseThrow().contains("mail"));
        assertTrue(wallet.shortage().isEmpty());

        queue.charge(MAIL, -10 * MEGABYTE);
        assertTrue(refusal(queue, MAIL, Growth.NEW_ITEM).isEmpty());
    }

    @Test
    void severalLargeHoldersOfATenantRefuseNoneOfItsSmallOnes() {
        fill(queue, n -> TOPIC.of(0, "t" + n % 6), Growth.NEW_ITEM);

        assertTrue(refusal(queue, MAIL, Growth.NEW_ITEM).isEmpty());
    }

    @Test
    void pollsUnderEverNewNamesLeaveRoomForAnotherTenant() {
        for (int n = 0; queue.hasReserve(Optional.of(TOPIC.of(7, "t" + n)), FreeMemory.UNLIMITED); n++) {
            queue.charge(TOPIC.of(7, "t" + n), MEGABYTE);
        }

        assertTrue(queue.part().free() > 0);
        assertTrue(queue.hasReserve(Optional.of(MAIL), FreeMemory.UNLIMITED));
    }

    @Test
    void holdersThatFillOneAfterAnotherLeaveRoomAndAreNotToldToDeleteThemselves() {
        for (String name : List.of("a", "b", "c", "d", "e")) {
            fill(queue, any -> TOPIC.of(0, name), Growth.NEW_ITEM);
        }

        assertTrue(refusal(queue, MAIL, Growth.NEW_ITEM).isEmpty());
        assertTrue(
                refusal(queue, TOPIC.of(0, "c"), Growth.NEW_ITEM).orElseThrow().contains("GET /v1/info"));
    }

    @Test
    void theHiddenRowsOfTheNodeAreListedOnlyIfTheyAreLarge() {
        queue.charge(Holder.of(-1), 500);
        assertEquals(0, queue.part().holdings().count());

        queue.charge(Holder.of(-1), 2 * MEGABYTE);
        assertEquals(1, queue.part().holdings().count());
    }

    @Test
    void smallHoldersAreListedAsTheirTenant() {
        IntStream.range(0, 100).forEach(n -> queue.charge(TOPIC.of(7, "t" + n), MEGABYTE));

        assertEquals(
                List.of(new Holding("queue", Holder.of(7), 100 * MEGABYTE)),
                queue.part().holdings().toList());
    }

    @Test
    void theChangesOfALargeHolderLeaveRoomForAnotherSystemOfItsPart() {
        fill(wallet, any -> Holder.of(0), Growth.CHANGE);

        assertTrue(refusal(wallet.part().of("payments"), Holder.of(0), Growth.NEW_ITEM)
                .isEmpty());
    }

    @Test
    void appendsStopBeforeTheirIndexesEndTheProcessAndTransfersGoOn() {
        fill(wallet, any -> Holder.of(0), Growth.NEW_ITEM);

        fill(queue, any -> MAIL, Growth.BOUNDED);

        assertEquals(1.03, (double) lasting.used() / lasting.limit(), 0.01);
        assertTrue(refusal(wallet, Holder.of(0), Growth.NONE).isEmpty());
    }

    @Test
    void manySmallHoldersOfATenantLeaveRoomForAnotherTenant() {
        fill(queue, n -> TOPIC.of(7, "t" + n), Growth.NEW_ITEM);

        assertTrue(refusal(queue, TOPIC.of(7, "new"), Growth.NEW_ITEM)
                .orElseThrow()
                .contains("tenant 7"));
        assertTrue(refusal(queue, MAIL, Growth.NEW_ITEM).isEmpty());
    }

    @Test
    void aSystemThatTakesAllItCanLeavesTheReserveOfMoneyAndItsOwnAppends() {
        fill(queue, n -> Holder.of(100 + n), Growth.CHANGE);

        assertTrue(wallet.part().free() >= 100 * MEGABYTE);
        assertTrue(refusal(wallet, Holder.of(0), Growth.NEW_ITEM).isEmpty());
        assertTrue(refusal(queue, MAIL, Growth.NONE).isEmpty());
    }

    @Test
    void theCapOfATenantCoversAllParts() {
        Holder capped = Holder.of(CAPPED_TENANT);
        wallet.charge(capped, 60 * MEGABYTE);

        fill(queue, any -> capped, Growth.NEW_ITEM);

        assertEquals(40 * MEGABYTE, queue.bytesOf(capped));
        assertTrue(refusal(wallet, capped, Growth.NEW_ITEM).orElseThrow().contains("memory.tenants"));
        assertTrue(refusal(wallet, capped, Growth.NONE).isEmpty());
    }

    @Test
    void aFullerNodeOfAnotherReplicaIsNamed() {
        queue.charge(MAIL, 100 * MEGABYTE);

        Optional<String> why = queue.refusal(Optional.of(MAIL), Growth.NEW_ITEM, new FreeMemory("n2", 12 * MEGABYTE));

        assertTrue(why.orElseThrow().contains("on node n2"));
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5})
    void nobodyIsRefusedWhileALargerHolderIsAdmitted(long seed) {
        Random random = new Random(seed);
        List<Holder> holders = IntStream.range(0, 4).mapToObj(Holder::of).toList();
        for (int turn = 0; turn < 3_000; turn++) {
            Holder one = holders.get(random.nextInt(1 + random.nextInt(holders.size())));
            Holder largest = holders.stream()
                    .max(Comparator.comparingLong(queue::bytesOf))
                    .orElseThrow();
            if (refusal(queue, one, Growth.NEW_ITEM).isEmpty()) {
                queue.charge(one, MEGABYTE);
            } else {
                assertTrue(refusal(queue, largest, Growth.NEW_ITEM).isPresent());
            }
        }
        assertTrue(queue.part().free() > 0 && queue.shortage().isPresent());
    }

    private SystemMemory system(String name, long reserveMegabytes) {
        return new PartMemory(all.part(name, reserveMegabytes * MEGABYTE, all.limit()), lasting).of(name);
    }

    private static void fill(SystemMemory system, IntFunction<Holder> holders, Growth growth) {
        for (int n = 0; refusal(system, holders.apply(n), growth).isEmpty(); n++) {
            system.charge(holders.apply(n), MEGABYTE);
        }
    }

    private static Optional<String> refusal(SystemMemory system, Holder holder, Growth growth) {
        return system.refusal(Optional.of(holder), growth, FreeMemory.UNLIMITED);
    }
}
