package io.windlass.server.admin;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.vertx.core.json.JsonObject;
import java.net.URI;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ChecklistTest {
    private static final long NOW_SECONDS = 100_000;

    /** The answers of a node that just passes every check. */
    private static final String ANSWERS = """
            {"node_id":"1","limits":{"key_required":true},
             "setup":{"open_peer_port":false,"sandbox":false,"ships_log":true}};
            {"nodes":[{"name":"1"}],"partitions":[{"leader":"2","replicas":["1","2","3"],"missing":[]}],
             "switched_off":[{"holders":["4","5","6"]}]};
            windlass_ready 1.0
            windlass_certificate_end_timestamp_seconds{file="a b"} 1309600
            windlass_backup_timestamp_seconds 6400
            windlass_backup_failing 0
            windlass_backup_local 0
            windlass_backup_log_lag_seconds 120
            windlass_clock_offset_seconds{node="2"} -0.25
            windlass_log_ahead_seconds{partition="1"} 5.0
            disk_free_bytes{path="/"} 200
            disk_total_bytes{path="/"} 1.0E3
            windlass_memory_utilization{part="money"} 0.5
            """;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            nodes        | name":"1    | name":"2
            ready        | ready 1     | ready 0
            peers        | port":false | port":true
            certificates | 1309600     | 1309599
            replicas     | []          | ["3"]
            replicas     | :"2"        | :null
            replicas     | 4","5       | 4
            backup       | 6400        | 6399
            backup       | failing 0   | failing 1
            site         | local 0     | local 1
            shipping     | 120         | 121
            clocks       | -0.25       | -0.26
            clocks       | -0.25       | NaN
            time         | 5.0         | 5.1
            disk         | 200         | 199
            disk         | disk_free   | other
            memory       | 0.5         | +Inf
            """)
    void eachFaultFailsItsOwnCheckAlone(String check, String sound, String faulty) {
        String[] answers = ANSWERS.replace(sound, faulty).split(";", -1);
        NodeFacts node = new NodeFacts(
                URI.create("https://a"), new JsonObject(answers[0]), new JsonObject(answers[1]), answers[2]);

        assertEquals(
                List.of(check),
                new Checklist(List.of(node), NOW_SECONDS)
                        .lines().stream()
                                .filter(line -> !line.isOk())
                                .map(Checklist.CheckLine::name)
                                .toList());
    }

    @ParameterizedTest
    @CsvSource({"step, windlass_clock_step_seconds -36000.0", "secrets, windlass_secrets_locked 1.0"})
    void aDoubtedStepAndALockedSecretAreWarnings(String check, String meter) {
        String[] answers =
                ANSWERS.replace("\"sandbox", "\"seals\":true,\"sandbox").split(";", -1);
        NodeFacts node = new NodeFacts(
                URI.create("https://a"), new JsonObject(answers[0]), new JsonObject(answers[1]), answers[2] + meter);

        assertEquals(
                List.of(check),
                new Checklist(List.of(node), NOW_SECONDS)
                        .warnings().stream()
                                .filter(line -> !line.isOk())
                                .map(Checklist.CheckLine::name)
                                .toList());
    }
}
