package io.windlass.server.files;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.vertx.core.Vertx;
import io.windlass.edge.disk.FileDisk;
import io.windlass.edge.disk.FileView;
import io.windlass.edge.node.hosting.LoopVerticle;
import io.windlass.kernel.scrub.FileKind;
import io.windlass.kernel.scrub.Scrub;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** Scrubs the files that belong to no partition, on a thread of its own. */
public final class NodeScrub implements Scrub.Owner {
    private final FileDisk disk;
    private final FileView files;

    /** The owners of files, by the first word of their paths. */
    private final Map<String, Store> stores;

    private final LoopVerticle thread = new LoopVerticle("scrub");
    private final Scrub scrub;
    private volatile int damaged;

    /** Repairs its files, or begins to. The path is relative to the data directory. */
    @FunctionalInterface
    public interface Store {
        void repair(Path file) throws IOException;
    }

    public NodeScrub(FileDisk disk, long intervalNanos, Map<String, Store> stores) {
        this.disk = disk;
        this.files = new FileView(disk.root());
        this.stores = stores;
        this.scrub = new Scrub(files, thread, DataFiles.KINDS, intervalNanos, this);
    }

    /** Begins the rounds, which end with Vert.x. */
    public void start(Vertx vertx, MeterRegistry registry) {
        Gauge.builder("windlass.damaged.files", () -> damaged)
                .description("Damaged files outside the partitions that could not be repaired")
                .register(registry);
        vertx.deployVerticle(thread).onSuccess(id -> thread.execute(this::round));
    }

    public void stop() {
        scrub.close();
    }

    private void round() {
        scrub.round(System.nanoTime(), () -> {
            damaged = scrub.damaged().size();
            thread.schedule(this::round, scrub.pauseNanos());
        });
    }

    @Override
    public List<String> paths() throws IOException {
        return files.walk("").stream()
                .filter(path -> !DataFiles.isOfPartition(path))
                .toList();
    }

    @Override
    public void repair(FileKind kind, String path, String damage, Runnable then) throws IOException {
        if (kind.repair() == FileKind.Repair.DELETE) {
            disk.unlink(path);
        } else {
            stores.getOrDefault(path.split("[/.]", 2)[0], file -> {}).repair(Path.of(path));
        }
        then.run();
    }
}
