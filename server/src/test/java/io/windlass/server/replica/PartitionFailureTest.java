package io.windlass.server.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.kernel.log.DamagedLogException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileSystemException;
import org.junit.jupiter.api.Test;

/** Only a disk failure leads to a rebuild, and the log names the cause. */
class PartitionFailureTest {
    @Test
    void aWriteThatFailedIsOfTheDisk() {
        IOException cause = new IOException("Input/output error");
        assertTrue(PartitionFailure.of(cause).isOfDisk());
        assertTrue(PartitionFailure.of(new UncheckedIOException(cause)).isOfDisk());
        assertTrue(PartitionFailure.of(cause).words().startsWith("its disk failed, Input/output error"));
    }

    @Test
    void aDamagedLogIsOfTheDiskAndIsNamed() {
        PartitionFailure failure = PartitionFailure.of(new DamagedLogException("partitions/1/1.log", 64, "torn"));
        assertTrue(failure.isOfDisk());
        assertTrue(failure.words().contains("partitions/1/1.log"), failure.words());
    }

    @Test
    void aBugIsNotOfTheDisk() {
        PartitionFailure failure = PartitionFailure.of(new IllegalStateException("a frame leaves a gap"));
        assertFalse(failure.isOfDisk());
        assertEquals("this is a bug, java.lang.IllegalStateException: a frame leaves a gap", failure.words());
    }

    @Test
    void tooManyOpenFilesPass() {
        PartitionFailure failure = PartitionFailure.of(new FileSystemException("2.log", null, "Too many open files"));
        assertFalse(failure.isOfDisk());
        assertTrue(failure.words().contains("LimitNOFILE"), failure.words());
    }
}
