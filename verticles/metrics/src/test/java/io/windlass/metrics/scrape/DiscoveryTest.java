package io.windlass.metrics.scrape;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertx.core.http.HttpServerRequest;
import io.windlass.base.client.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

/** Targets that come from files, names and servers. */
class DiscoveryTest extends LoopbackScrapes {
    private static Function<Scraper, String> label(String name) {
        return scraper -> scraper.target().labels().get(name);
    }

    @Test
    void filesComeAndGoAndABrokenOneKeepsItsTargets() throws IOException {
        Path first = Files.writeString(directory.resolve("a.yml"), "- targets: [a]");
        Files.writeString(directory.resolve("other.json"), "[{\"targets\":[\"c\"]}]");
        String job = "file_sd_configs: [{files: ['%s/*.yml'], refresh_interval: 1ms}]\n";
        follow(0, job.formatted(directory) + PROBING);
        await(0, label("filepath"), List.of(first.toString()));

        // A file that is written in place is empty for a moment, which is a valid list of no targets.
        Path broken = Files.writeString(directory.resolve("a.new"), "- targets: [hush");
        Files.move(broken, first, StandardCopyOption.ATOMIC_MOVE);
        Files.writeString(directory.resolve("b.yml"), "- targets: [b]");
        await(0, label("instance"), List.of("a", "b"));
        String error =
                Await.until(() -> pool(0).errors(), all -> !all.isEmpty()).get(0);
        assertTrue(error.startsWith(first + ": ") && !error.contains("hush"), error);

        Files.delete(first);
        await(0, label("instance"), List.of("b"));
        follow(2, job.formatted(directory) + PROBING);
        assertTrue(Await.until(() -> pool(2).errors(), all -> !all.isEmpty())
                .get(0)
                .endsWith("only tenant 0 may name files of the host"));
        assertEquals(List.of(), pool(2).active());
    }

    @Test
    void namesGiveTargetsOfEachType() {
        String names = """
                dns_sd_configs:
                  - names: [service]
                  - {names: [host.test, absent.test], type: A, port: 1}
                  - {names: [host.test], type: AAAA, port: 2}
                  - {names: [host.test], type: MX, port: 3}
                  - {names: [host.test], type: NS, port: 4}
                """;
        follow(0, names + PROBING);

        await(0, label("instance"), List.of("127.0.0.1:1", "[::1]:2", "a.test:3", "a.test:4", "a.test:9100"));
        await(0, label("dns_srv_record_target"), List.of("", "", "", "", "a.test."));
        Await.until(() -> pool(0).errors().equals(List.of("absent.test: no records")));
    }

    @Test
    void anAnswerThatIsTooLongForUdpComesWhole() {
        follow(0, "dns_sd_configs: [{names: [many.test]}]\n" + PROBING);

        assertEquals(NameServer.MANY, Await.until(() -> pool(0).active().size(), size -> size > 0));
    }

    @Test
    void anotherTenantLearnsNoPrivateAddressFromAName() {
        follow(2, "dns_sd_configs: [{names: [host.test], type: A, port: 1}]\n" + PROBING);

        Await.until(() -> pool(2).errors().equals(List.of("host.test: no records")));
        assertEquals(Map.of(), scrapes.unscraped(2, Optional.empty()));
    }

    @Test
    void aBrokenFileLeavesTargetsUnscrapedAndAnEmptyDirectoryDoesNot() throws IOException {
        follow(0, "file_sd_configs: [{files: ['%s/*.json']}]".formatted(directory));
        Await.until(() -> !pool(0).errors().isEmpty());
        assertEquals(Map.of(), scrapes.unscraped(0, Optional.empty()));

        Path broken = Files.writeString(directory.resolve("a.json"), "[{");
        follow(0, "file_sd_configs: [{files: ['%s']}]".formatted(broken));
        Await.until(() -> scrapes.unscraped(0, Optional.empty()).containsKey("shop"));
    }

    @Test
    void targetsGoOnUntilTheirNewSourceHasAnswered() throws InterruptedException {
        follow(0, "targets: [a, b]\n" + PROBING);
        List<Scraper> before = pool(0).active();

        follow(0, "http_sd_configs: [{url: 'http://EXPORTER/slow'}]\n" + PROBING.replace("__meta_", "__none_"));
        HttpServerRequest request = slow.take();
        assertEquals(before, pool(0).active());
        request.response().end("[{\"targets\":[\"a\"]}]");

        Await.until(() -> pool(0).active().equals(before.subList(0, 1)));
    }
}
