package io.windlass.edge.store;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.windlass.edge.disk.FileDisk;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StoredRecordsTest {
    @Test
    void theObjectsOfAnInheritedFileStayUntilBothChildrenHaveDeletedIt(@TempDir Path root) throws IOException {
        StoredFile inherited =
                new StoredFile("archive/partitions/1/snapshots/7.part", "store", "n/7.part/id", List.of());
        try (FileDisk disk = FileDisk.open(root)) {
            StoredRecords records = new StoredRecords(disk);
            for (int child : List.of(4001, 4002)) {
                disk.replace(StoredFile.in(child, inherited.path()) + StoredFile.ENDING, inherited.encode());
            }
            records.delete(StoredFile.in(4001, inherited.path()));
            assertEquals(List.of(), records.leftovers());
            records.delete(StoredFile.in(4002, inherited.path()));
            assertEquals(List.of(inherited), records.leftovers());
        }
    }
}
