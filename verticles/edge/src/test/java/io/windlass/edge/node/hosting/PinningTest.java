package io.windlass.edge.node.hosting;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.base.client.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

class PinningTest {
    /** A process has one: a second would release the threads of the first. */
    private static final Pinning PINNING = Pinning.on();

    @Test
    void listOfProcessorsIsReadAsTheKernelWritesIt() {
        assertEquals(List.of(0, 1, 2, 3, 8), Pinning.numbers("0-3,8"));
        assertEquals(List.of(5), Pinning.numbers("5"));
    }

    @Test
    void nothingIsBoundWhereItIsOff() {
        assertEquals(Optional.empty(), Pinning.off().bind());
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void threadMayRunOnItsProcessorOnly() {
        CompletableFuture<String> allowed = new CompletableFuture<>();
        CompletableFuture<Optional<Integer>> bound = new CompletableFuture<>();
        new Thread(() -> {
                    bound.complete(PINNING.bind());
                    allowed.complete(allowedHere());
                })
                .start();
        assertTrue(bound.join().isPresent());
        assertEquals(Integer.toString(bound.join().get()), allowed.join());
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void aThreadThatAPinnedOneStartsMayRunOnAllProcessors() {
        String all = allowedHere();
        ExecutorService loop = Executors.newSingleThreadExecutor();
        ExecutorService worker = Executors.newSingleThreadExecutor();

        int processor =
                CompletableFuture.supplyAsync(PINNING::bind, loop).join().orElseThrow();

        CompletableFuture.runAsync(() -> worker.execute(() -> {}), loop).join();

        Await.until(
                () -> CompletableFuture.supplyAsync(PinningTest::allowedHere, worker)
                        .join(),
                all::equals);
        assertEquals(
                Optional.of(processor),
                CompletableFuture.supplyAsync(PINNING::bind, loop).join());
        assertEquals(
                Integer.toString(processor),
                CompletableFuture.supplyAsync(PinningTest::allowedHere, loop).join());
        loop.shutdown();
        worker.shutdown();
    }

    private static String allowedHere() {
        try (var lines = Files.lines(Path.of("/proc/thread-self/status"))) {
            return lines.filter(line -> line.startsWith("Cpus_allowed_list:"))
                    .map(line -> line.substring(line.indexOf(':') + 1).strip())
                    .findFirst()
                    .orElseThrow();
        } catch (IOException e) {
            return e.toString();
        }
    }
}
