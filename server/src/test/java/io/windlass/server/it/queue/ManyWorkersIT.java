package io.windlass.server.it.queue;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.JsonNode;
import io.windlass.base.client.Await;
import io.windlass.server.LocalNode;
import io.windlass.server.it.harness.Client;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.FutureTask;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Workers that wait in long polls get each job once, in the promised order. */
@Tag("full")
class ManyWorkersIT {
    private static final int JOBS = 400;
    private static final int KEYS = 5;

    private final Queue<Integer> done = new ConcurrentLinkedQueue<>();

    @TempDir
    private Path data;

    @ParameterizedTest
    @CsvSource({"messages,210", "keys,20", "partitions,4"})
    void everyJobIsDoneOnce(String share, int count) throws Exception {
        try (LocalNode node = new LocalNode(data, List.of("systems=queue", "groups.queue.partitions=2"))) {
            Client http = node.client();
            Await.until(() -> http.put("/v1/topics/jobs", "{\"partitions\":3}").status() < 300);
            List<FutureTask<Integer>> workers = new ArrayList<>();
            for (int i = 0; i < count; i++) {
                String poll = "{\"member\":\"w" + i + "\",\"topics\":[\"jobs\"],\"share\":\"" + share
                        + "\",\"limit\":2,\"wait_ms\":3000,\"visible_seconds\":600}";
                workers.add(new FutureTask<>(() -> work(http, poll), i));
                new Thread(workers.get(i)).start();
            }
            Await.until(() -> http.get("/v1/groups/g").json().path("members").size() == count);

            List<String> jobs = IntStream.range(0, JOBS)
                    .mapToObj(job -> "{\"key\":\"k" + job % KEYS + "\",\"value\":" + job + "}")
                    .toList();
            http.post("/v1/topics/jobs/messages", "{\"messages\":" + jobs + "}").expect(200);
            for (FutureTask<Integer> worker : workers) {
                worker.get();
            }

            assertEquals(
                    IntStream.range(0, JOBS).boxed().toList(),
                    done.stream().sorted().toList());
            assertEquals(List.of("0", "0", "0"), http.get("/v1/groups/g").json().findValuesAsText("lag"));
            if (!share.equals("messages")) {
                IntStream.range(0, KEYS).forEach(this::assertInOrder);
            }
        }
    }

    private void assertInOrder(int key) {
        List<Integer> ofKey = done.stream().filter(job -> job % KEYS == key).toList();
        assertEquals(ofKey.stream().sorted().toList(), ofKey);
    }

    private void work(Client http, String poll) {
        while (done.size() < JOBS) {
            for (JsonNode job :
                    http.post("/v1/groups/g/poll", poll).expect(200).json().path("messages")) {
                done.add(job.path("value").asInt());
                http.post("/v1/groups/g/ack", "{\"receipts\":[" + job.path("receipt") + "]}")
                        .has("/counted", "1");
            }
        }
    }
}
