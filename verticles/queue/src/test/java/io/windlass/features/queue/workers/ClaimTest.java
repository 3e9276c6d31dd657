package io.windlass.features.queue.workers;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.windlass.features.queue.Shop;
import io.windlass.features.queue.groups.RemoveGroup;
import io.windlass.features.queue.state.Lag;
import io.windlass.features.queue.state.Portion;
import io.windlass.features.queue.state.Progress;
import io.windlass.features.queue.state.Topics;
import io.windlass.features.queue.state.membership.Group;
import io.windlass.features.queue.state.membership.Sharing;
import io.windlass.features.queue.state.topic.TopicPartition;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.feature.contract.FeatureContract;
import io.windlass.kernel.query.Finding;
import io.windlass.kernel.spi.queue.Broker;
import io.windlass.kernel.spi.queue.Unpacker;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Polls that wait or claim at the same time. */
class ClaimTest {
    private static final Group.Id GROUP = new Group.Id(0, "shipping");
    private static final List<Broker.NamedPartition> NAMES = List.of(new Broker.NamedPartition("orders", 0));
    private static final List<Work.Lane> LANES =
            List.of(new Work.Lane("orders", new TopicPartition.Id(1, 0), 0, 0, true, true));

    private final Shop shop = new Shop();

    /** Each ends the wait of a woken poll. */
    private final List<Runnable> woken = new ArrayList<>();

    @BeforeEach
    void create() {
        shop.put("orders");
    }

    @ParameterizedTest
    @CsvSource({"MESSAGES,1,1,1", "MESSAGES,1,7,7", "MESSAGES,10,25,3", "KEYS,1,7,1"})
    void aSendWakesAsManyPollsAsItOccupies(Sharing share, int limit, int messages, int polls) {
        send(5);
        shop.seek("latest");
        IntStream.range(0, 100).forEach(i -> await(share, limit));

        send(messages);

        assertEquals(polls, woken.size());
    }

    @Test
    void aPollThatTakesNothingWakesTheNext() {
        IntStream.range(0, 3).forEach(i -> await(Sharing.MESSAGES, 1));
        send(1);
        woken.remove(0).run();

        shop.live().ask(new FindWork.PassOn(GROUP, NAMES).asQuestion());

        assertEquals(1, woken.size());
    }

    @Test
    void aPollWaitsForTheKeysThatAnotherReads() {
        send(1);
        List<Work> found = new ArrayList<>();
        shop.live().ask(find(Sharing.KEYS, 1).into(found::add));
        await(Sharing.KEYS, 1);

        found.get(0).preparations().forEach(shop.live()::submit);
        shop.live().commitAll();

        assertEquals(1, woken.size());
    }

    @Test
    void eachMessageThatTimesOutWakesAPoll() {
        send(3);
        shop.poll("m", "share", "messages");
        IntStream.range(0, 10).forEach(i -> await(Sharing.MESSAGES, 1));

        shop.pass(Duration.ofSeconds(31));

        assertEquals(3, woken.size());
    }

    @Test
    void claimsOfOneFrameGetDifferentMessages() {
        send(3);
        shop.poll("m", "share", "messages", "limit", 2L);
        shop.answer("leave", "member", "m");

        for (long offset = 0; offset < 3; offset++) {
            assertEquals(List.of(offset), claim(Sharing.MESSAGES));
        }
        assertEquals(List.of(), claim(Sharing.MESSAGES));
    }

    @Test
    void aPartitionWithAnUncommittedLeaseGivesNoLaterMessage() {
        send(2);

        assertEquals(List.of(0L), claim(Sharing.PARTITIONS));
        assertEquals(List.of(), claim(Sharing.PARTITIONS));
    }

    @Test
    void aResetClosesUncommittedLeasesAsAReplayDoes() {
        send(3);
        shop.poll("m", "share", "messages", "limit", 1L);
        claim(Sharing.MESSAGES);

        shop.seek("latest");

        assertEquals(0, shop.state().deliveries.count());
        FeatureContract.checkReplay(shop.live().feature(), shop.live(), 0);
    }

    @Test
    void aLargeResetHoldsAtOnceAndRemovesItsRowsInBatches() {
        open(3_500);

        shop.seek("latest");

        assertEquals(2_500, shop.state().deliveries.count());
        assertEquals(0, lag());
        IntStream.range(0, 3).forEach(turn -> shop.pass(Duration.ofSeconds(1)));
        assertEquals(0, shop.state().deliveries.count());
        FeatureContract.checkReplay(shop.live().feature(), shop.live(), 0);
    }

    @Test
    void aPollFinishesALargeResetBeforeItLeases() {
        open(3_500);
        shop.seek("earliest");
        assertEquals(List.of(), claim(Sharing.MESSAGES));

        shop.poll("m", "share", "messages", "limit", 2L);

        assertEquals(2, shop.state().deliveries.count());
        assertEquals(3_500, lag());
        assertEquals(List.of(2L), claim(Sharing.MESSAGES));
    }

    @Test
    void aDeletedGroupLosesItsOpenMessagesInBatches() {
        open(3_500);
        shop.answer("leave", "member", "m");

        shop.live()
                .submit(new RemoveGroup(
                        GROUP, List.of(Progress.Id.of(GROUP, LANES.get(0).id())), false));
        shop.live().commitAll();

        assertEquals(2_500, shop.state().deliveries.count());
        IntStream.range(0, 3).forEach(turn -> shop.pass(Duration.ofSeconds(1)));
        assertEquals(0, shop.state().deliveries.count());
        assertFalse(shop.state()
                .deliveries
                .open
                .isPolled(Progress.Id.of(GROUP, LANES.get(0).id())));
    }

    private void open(int count) {
        for (int i = 0; i < count; i += 500) {
            send(500);
            shop.poll("m", "share", "messages", "limit", 500L);
        }
    }

    private long lag() {
        return Lag.of(shop.state(), GROUP, shop.state().lane(LANES.get(0).id()).orElseThrow())
                .messages();
    }

    private void send(int count) {
        shop.sendAll("orders", Collections.nCopies(count, Map.of("value", "job")));
    }

    private List<Long> claim(Sharing share) {
        Answer answer = shop.live()
                .submit(new Claim(new Worker(GROUP, "m", false, share, 1, false, List.of()), LANES, 1, false, true));
        return answer.isStale()
                ? List.of()
                : Claimed.of(answer, LANES).portions().stream()
                        .map(Portion::from)
                        .toList();
    }

    private static FindWork find(Sharing share, int limit) {
        return new FindWork(
                new Worker(GROUP, "m", false, share, limit, false, List.of()),
                Group.State.NEW,
                NAMES,
                0,
                1,
                true,
                Unpacker.NONE);
    }

    private void await(Sharing share, int limit) {
        Runnable[] end = new Runnable[1];
        shop.live().ask((rows, now) -> {
            var waiting = (Finding.Awaited<Topics>) find(share, limit).ask(rows, now, work -> {});
            end[0] = waiting.news().await(() -> woken.add(end[0]));
            return waiting;
        });
    }
}
