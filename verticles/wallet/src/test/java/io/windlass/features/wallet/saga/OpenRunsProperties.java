package io.windlass.features.wallet.saga;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.base.wire.Id128;
import io.windlass.base.wire.Sink;
import io.windlass.kernel.feature.contract.Seeds;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.table.Cut;
import io.windlass.kernel.table.Key;
import io.windlass.kernel.table.Rehearsal;
import io.windlass.kernel.table.Tables;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Random;

/** The open runs against a list, while frames commit or are dropped and snapshots replace the rows. */
class OpenRunsProperties {
    private static final Id128 PAYER = new Id128(1, 2);
    private static final int IDS = 60;

    private final Tables tables = new Tables(List.of(OpenRuns.RUNS, OpenRuns.PAGES, OpenTransfer.ROWS));
    private final OpenRuns decided = new OpenRuns(tables.decided());
    private final OpenRuns committed = new OpenRuns(tables.committed());
    private final Rehearsal rehearsal = new Rehearsal(tables.decided());
    private final OpenRuns rehearsed = new OpenRuns(rehearsal);
    private final ArrayDeque<List<OpenSaga>> frames = new ArrayDeque<>();
    private List<OpenSaga> ofDecided = new ArrayList<>();
    private List<OpenSaga> ofCommitted = List.of();

    private record OpenSaga(long id, int partition, long sequence, String text) {}

    @Seeds(20)
    void allViewsKnowExactlyTheirOpenSagas(long seed) {
        Random random = new Random(seed);
        for (int sequence = 1; sequence < 2_000; sequence++) {
            step(random, sequence);
            if (random.nextInt(3) == 0) {
                assertIds(ofDecided, decided);
            }
            if (random.nextInt(20) == 0) {
                // A payment looks for the id of its posting in a rehearsal.
                decided.flush();
                rehearsal.run(() -> assertIds(ofDecided, rehearsed));
                assertIds(ofCommitted, committed);
                assertCut();
            }
        }
        List.copyOf(ofDecided).forEach(this::end);
        assertEquals(0, tables.decided().rows(OpenRuns.PAGES).count());
    }

    private void step(Random random, int sequence) {
        int dice = random.nextInt(200);
        if (dice >= 150 || random.nextInt(4) == 0) {
            decided.flush();
        }
        int partition = List.of(1, 2, 0xFFFF).get(random.nextInt(3));
        if (dice < 80) {
            String text = (sequence + "é").repeat(1 + random.nextInt(random.nextBoolean() ? 20 : 400));
            begin(new OpenSaga(random.nextInt(IDS), partition, sequence, text));
        } else if (dice < 150) {
            assertFalse(decided.removeFirst(partition, sequence));
            ofDecided.stream()
                    .filter(one -> one.partition == partition)
                    .findFirst()
                    .ifPresent(this::end);
        } else if (dice < 170) {
            tables.seal();
            frames.add(List.copyOf(ofDecided));
        } else if (dice < 195 && !frames.isEmpty()) {
            tables.commit();
            ofCommitted = frames.remove();
        } else if (dice >= 195) {
            tables.drop();
            frames.clear();
            if (dice == 199) {
                tables.clear();
                ofCommitted = List.of();
            }
            ofDecided = new ArrayList<>(ofCommitted);
        }
    }

    private void begin(OpenSaga saga) {
        if (ofDecided.stream().noneMatch(one -> one.id == saga.id)) {

            Moment moment = new Moment(3, saga.sequence, -saga.sequence);
            decided.add(
                    Key.of(PAYER, new Id128(0, saga.id)),
                    saga.partition,
                    moment,
                    new Sink(0).raw(saga.text.getBytes(UTF_8)));
            ofDecided.add(saga);
        }
    }

    private void end(OpenSaga saga) {
        OpenEntry first = new OpenEntry();
        assertFalse(decided.first(saga.partition, saga.sequence, Key.of(PAYER, new Id128(1, saga.id)), first));
        assertTrue(decided.first(saga.partition, saga.sequence, Key.of(PAYER, new Id128(0, saga.id)), first));
        assertEquals(saga.text, new String(first.bytes(), first.start(), first.end() - first.start(), UTF_8));
        assertEquals(-saga.sequence, first.timeNanos());

        assertTrue(decided.removeFirst(saga.partition, saga.sequence));
        ofDecided.remove(saga);
    }

    private void assertCut() {
        List<OpenSaga> listed = new ArrayList<>();
        Cut cut = tables.cut();
        Sagas.forEach(cut, (open, bytes) -> listed.add(sagaOf(open, bytes)));
        cut.release();
        listed.sort(Comparator.comparingLong(OpenSaga::sequence));
        assertEquals(ofCommitted, listed);
        assertEquals(listed.size(), OpenTransfer.ROWS.metered(tables.committed()));
    }

    private static void assertIds(List<OpenSaga> expected, OpenRuns runs) {
        long[] sequences = new long[IDS];
        expected.forEach(saga -> sequences[(int) saga.id] = saga.sequence);
        for (int id = 0; id < IDS; id++) {
            assertEquals(sequences[id], runs.begun(Key.of(PAYER, new Id128(0, id))));
        }
    }

    private static OpenSaga sagaOf(OpenTransfer open, byte[] bytes) {
        assertEquals(-open.sequence(), open.timeNanos());
        return new OpenSaga(open.id().low(), open.partition(), open.sequence(), new String(bytes, UTF_8));
    }
}
