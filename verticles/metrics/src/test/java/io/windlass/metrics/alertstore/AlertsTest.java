package io.windlass.metrics.alertstore;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.kernel.feature.contract.CalledFeature;
import io.windlass.kernel.feature.contract.FeatureContract;
import io.windlass.kernel.feature.contract.GoldenEvents;
import io.windlass.kernel.feature.contract.LiveRun;
import io.windlass.kernel.feature.contract.Seeds;
import io.windlass.kernel.ports.Sealing;
import io.windlass.kernel.ports.memory.Growth;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class AlertsTest {
    private final AlertsFeature feature = new AlertsFeature(Sealing.NONE);
    private final CalledFeature<Alerts> called = new CalledFeature<>(feature);

    private String change(Object version, List<Map<String, String>> changes) {
        String endpoint = "POST /v1/alert-entries/changes";
        return version == null
                ? called.call(endpoint, "changes", changes)
                : called.call(endpoint, "version", version, "changes", changes);
    }

    private static Map<String, String> entry(String kind, String name, String text) {
        return Map.of("kind", kind, "name", name, "text", text);
    }

    @Test
    void aChangeOnTopOfAnOldVersionIsRefused() {
        assertEquals("DONE {\"version\":1}", change(null, List.of(entry("silence", "a", "{}"))));
        assertEquals("DONE {\"version\":2}", change(1L, List.of(entry("alert", "b", "{}"))));
        assertEquals("DONE {\"version\":2}", change(2L, List.of(entry("alert", "b", "{}"))));
        assertTrue(change(1L, List.of(entry("alert", "b", ""))).contains("version-changed"));

        String entries = called.call("GET /v1/alert-entries/{place}", "place", 0L);

        assertTrue(entries.contains("\"name\":\"a\"") && entries.contains("\"name\":\"b\""));
    }

    @Test
    void anEmptyTextRemovesAnEntry() {
        change(null, List.of(entry("silence", "a", "{}"), entry("silence", "b", "{}")));
        change(null, List.of(entry("silence", "a", ""), entry("silence", "unknown", "")));

        String entries = called.call("GET /v1/alert-entries/{place}", "place", 0L);

        assertTrue(!entries.contains("\"name\":\"a\"") && entries.contains("\"name\":\"b\""));
    }

    @Test
    void aChangeOfNewerEntriesGivesTheSameRows() {
        change(null, List.of(entry("silence", "a", "{}")));
        LiveRun<Alerts> plain = called.live();
        var event = (AlertsEvent.EntriesChanged) plain.event(plain.log().get(0));
        LiveRun<Alerts> newer = new LiveRun<>(feature);

        newer.submit(new AlertsCommand.ChangeNewerEntries(event.cause()));
        newer.commitAll();

        assertEquals(plain.tables().digest(), newer.tables().digest());
    }

    @Test
    void aKindThatIsFullIsRefused() {
        for (int i = 0; i < 2_000; i++) {
            change(null, List.of(entry("receiver", "r" + i, "{}")));
        }

        assertTrue(change(null, List.of(entry("receiver", "x", "{}"))).contains("too-many"));
        assertEquals("DONE {\"version\":2001}", change(null, List.of(entry("receiver", "r1", "[]"))));
    }

    @Seeds(10)
    void alertsKeepTheContractOfFeatures(long seed) {
        FeatureContract.check(feature, seed, 300);
    }

    @Test
    void messagesAndExamplesAreSound() {
        FeatureContract.checkNumbers(List.of(feature));
        FeatureContract.checkEndpoints(List.of(feature));
        FeatureContract.checkExamples(feature);
    }

    @Test
    void eventsAreReadAsTheyWereEverWritten() throws IOException {
        GoldenEvents.check(feature, Path.of("src/test/resources/golden/alerts/events.txt"));
    }

    @Test
    void removalsFreeRoomAndAlertsGoOnWhenRulesAreRefused() {
        AlertsCommand removal = command(Entry.Kind.RULES, "");

        assertTrue(removal.isFreeing() && !removal.isOpening());
        assertTrue(command(Entry.Kind.RULES, "{}").isOpening());
        AlertsCommand alert = command(Entry.Kind.ALERT, "{}");
        assertTrue(!alert.isFreeing() && !alert.isOpening());
    }

    @Test
    void silencesAndChangedRulesGoOnWhenNewRulesAreRefused() {
        Alerts state = called.live().decided();
        assertEquals(Growth.CHANGE, command(Entry.Kind.SILENCE, "{}").growth(state));
        assertEquals(Growth.NEW_ITEM, command(Entry.Kind.RULES, "[]").growth(state));
        called.live().submit(command(Entry.Kind.RULES, "{}"));
        assertEquals(Growth.CHANGE, command(Entry.Kind.RULES, "[]").growth(state));
    }

    private static AlertsCommand command(Entry.Kind kind, String text) {
        return new AlertsCommand.ChangeEntries(0, Optional.empty(), List.of(new AlertsCommand.Change(kind, "a", text)));
    }
}
