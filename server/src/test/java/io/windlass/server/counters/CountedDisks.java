package io.windlass.server.counters;

import io.windlass.kernel.ports.Disk;
import io.windlass.kernel.ports.DiskFile;
import io.windlass.kernel.ports.DiskReader;
import io.windlass.kernel.simulation.SimulatedDisk;
import io.windlass.server.simulation.harness.Lending;
import io.windlass.server.simulation.harness.WrappedDisk;
import java.io.IOException;
import java.nio.ByteBuffer;

/** Counts what all simulated nodes do with their files, at the port {@link Disk}. */
final class CountedDisks implements Lending {
    long writes;
    long syncs;
    long bytesRead;

    void reset() {
        writes = 0;
        syncs = 0;
        bytesRead = 0;
    }

    @Override
    public Disk disk(SimulatedDisk disk) {
        return new WrappedDisk(disk) {
            @Override
            public DiskFile wrap(String path, DiskFile file) {
                return new CountedFile(file);
            }

            @Override
            public DiskReader reader(String path) throws IOException {
                return new CountedReader(super.reader(path));
            }

            @Override
            public void replace(String path, byte[] content) throws IOException {
                writes++;
                syncs++;
                super.replace(path, content);
            }
        };
    }

    private int counted(int bytes) {
        bytesRead += bytes;
        return bytes;
    }

    private final class CountedFile extends WrappedDisk.WrappedFile {
        CountedFile(DiskFile file) {
            super(file);
        }

        @Override
        public void write(long offset, ByteBuffer source) throws IOException {
            writes++;
            super.write(offset, source);
        }

        /** A store into memory is no write of a file. */
        @Override
        public void writeMapped(long offset, ByteBuffer source) throws IOException {
            super.write(offset, source);
        }

        @Override
        public void sync() throws IOException {
            syncs++;
            super.sync();
        }

        @Override
        public int read(long offset, ByteBuffer target) throws IOException {
            return counted(super.read(offset, target));
        }

        @Override
        public int readMapped(long offset, ByteBuffer target) throws IOException {
            return counted(super.readMapped(offset, target));
        }
    }

    private final class CountedReader implements DiskReader {
        private final DiskReader reader;

        CountedReader(DiskReader reader) {
            this.reader = reader;
        }

        @Override
        public long bytes() {
            return reader.bytes();
        }

        @Override
        public int read(long offset, ByteBuffer target) throws IOException {
            return counted(reader.read(offset, target));
        }

        @Override
        public int readMapped(long offset, ByteBuffer target) throws IOException {
            return counted(reader.readMapped(offset, target));
        }

        @Override
        public void close() throws IOException {
            reader.close();
        }
    }
}
