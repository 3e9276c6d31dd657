package io.windlass.perf.bench.load;

import io.vertx.core.net.SocketAddress;
import java.io.IOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalLong;
import java.util.stream.Stream;

/** Reads Linux process statistics from {@code /proc} (proc(5)). */
public final class Processes {
    private static final Path PROC = Path.of("/proc");

    /** The value of {@code getconf CLK_TCK} on every supported Linux. */
    private static final double TICKS_PER_SECOND = 100;

    /**
     * A field index, counted after the command name, which is in parentheses and may hold spaces.
     */
    private static final int USER_TICKS = 11;

    private static final int SYSTEM_TICKS = 12;
    private static final int LOCAL_ADDRESS = 1;
    private static final int STATE = 3;
    private static final int INODE = 9;
    private static final String LISTENING = "0A";
    private static final String RESIDENT_MAX = "VmHWM:";
    private static final long BYTES_PER_KIBIBYTE = 1_024;

    private Processes() {}

    /** CPU time a process has used, user and system, in seconds. */
    public static double cpuSeconds(long pid) {
        try {
            return cpuSeconds(Files.readString(PROC.resolve(pid + "/stat")));
        } catch (IOException e) {
            throw new BenchException("the process " + pid + " is gone", e);
        }
    }

    private static double cpuSeconds(String stat) {
        String[] fields = stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1);
        return (Long.parseLong(fields[USER_TICKS]) + Long.parseLong(fields[SYSTEM_TICKS])) / TICKS_PER_SECOND;
    }

    static NodeCost cost(long pid) {
        Map<String, Double> threads = new HashMap<>();
        try (DirectoryStream<Path> tasks = Files.newDirectoryStream(PROC.resolve(pid + "/task"))) {
            for (Path task : tasks) {
                try {
                    String stat = Files.readString(task.resolve("stat"));
                    threads.put(stat.substring(0, stat.lastIndexOf(')')), cpuSeconds(stat));
                } catch (IOException ended) {
                    // Its time stays in that of the process.
                }
            }
        } catch (IOException e) {
            throw new BenchException("the process " + pid + " is gone", e);
        }
        return new NodeCost(cpuSeconds(pid), number(pid, "io", "write_bytes:"), threads);
    }

    /** The peak resident memory of a process, in bytes. */
    static long residentMaxBytes(long pid) {
        return number(pid, "status", RESIDENT_MAX) * BYTES_PER_KIBIBYTE;
    }

    private static long number(long pid, String file, String key) {
        try (Stream<String> lines = Files.lines(PROC.resolve(pid + "/" + file))) {
            return lines.filter(line -> line.startsWith(key))
                    .map(line -> line.replaceAll("[^0-9]", ""))
                    .mapToLong(Long::parseLong)
                    .sum();
        } catch (IOException e) {
            throw new BenchException("the process " + pid + " is gone", e);
        }
    }

    /** The id of the local process that listens on {@code address}, if it is visible to this user. */
    static OptionalLong listeningOn(SocketAddress address) {
        try {
            InetAddress host = InetAddress.getByName(address.host());
            if (!host.isLoopbackAddress() && NetworkInterface.getByInetAddress(host) == null) {
                return OptionalLong.empty();
            }
            for (String table : new String[] {"net/tcp", "net/tcp6"}) {
                for (String line : Files.readAllLines(PROC.resolve(table))) {
                    String[] fields = line.strip().split("\\s+", -1);
                    String suffix = String.format(Locale.ROOT, ":%04X", address.port());
                    if (fields[LOCAL_ADDRESS].endsWith(suffix)
                            && fields[STATE].equals(LISTENING)
                            && covers(fields[LOCAL_ADDRESS], host)) {
                        return owner("socket:[" + fields[INODE] + "]");
                    }
                }
            }
            return OptionalLong.empty();
        } catch (IOException e) {
            return OptionalLong.empty();
        }
    }

    /** Whether a socket is bound to the host, or to all. The table has words of 32 bits in the machine's order. */
    private static boolean covers(String local, InetAddress host) throws IOException {
        ByteBuffer bytes = ByteBuffer.allocate(local.indexOf(':') / 2).order(ByteOrder.nativeOrder());
        for (int at = 0; bytes.hasRemaining(); at += 8) {
            bytes.putInt(Integer.parseUnsignedInt(local, at, at + 8, 16));
        }
        InetAddress bound = InetAddress.getByAddress(bytes.array());
        return bound.isAnyLocalAddress() || bound.equals(host);
    }

    private static OptionalLong owner(String socket) throws IOException {
        try (DirectoryStream<Path> processes = Files.newDirectoryStream(PROC, "[0-9]*")) {
            for (Path process : processes) {
                if (holds(process, socket)) {
                    return OptionalLong.of(Long.parseLong(process.getFileName().toString()));
                }
            }
        }
        return OptionalLong.empty();
    }

    private static boolean holds(Path process, String socket) {
        try (DirectoryStream<Path> files = Files.newDirectoryStream(process.resolve("fd"))) {
            for (Path file : files) {
                if (Files.readSymbolicLink(file).toString().equals(socket)) {
                    return true;
                }
            }
            return false;
        } catch (IOException notOurs) {
            return false;
        }
    }
}
