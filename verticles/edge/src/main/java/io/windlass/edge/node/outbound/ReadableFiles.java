package io.windlass.edge.node.outbound;

import io.windlass.kernel.effect.HttpOptions.Secret;
import io.windlass.kernel.endpoint.Principal;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The files of the host that scrape jobs and receivers may name. Thread-safe; its methods block. */
public final class ReadableFiles {
    /** The rule of a data directory that an earlier release began. */
    public static final ReadableFiles ANY = new ReadableFiles(List.of(Path.of("/")));

    private static final Logger LOG = LoggerFactory.getLogger(ReadableFiles.class);
    private static final int SECRET_BYTES_MAX = 1 << 20;

    private final List<Path> directories;
    private final AtomicBoolean hasWarned = new AtomicBoolean();

    public ReadableFiles(List<Path> directories) {
        this.directories = directories;
    }

    /** The reason why {@code tenant} may not name a file, which need not exist. A link counts as its target. */
    public Optional<String> refusal(int tenant, String file) {
        if (tenant != Principal.OWNER) {
            return Optional.of("only tenant 0 may name files of the host");
        }
        if (this == ANY && !hasWarned.getAndSet(true)) {
            LOG.warn("an earlier release began this data directory, so scrape jobs and receivers can read any file:"
                    + " list their directories in outbound.directories");
        }
        try {
            if (directories.stream().map(ReadableFiles::real).anyMatch(real(Path.of(file))::startsWith)) {
                return Optional.empty();
            }
            return Optional.of(file + " is outside the directories of the setting outbound.directories");
        } catch (InvalidPathException malformed) {
            return Optional.of("the path of a file is not valid");
        }
    }

    private static Path real(Path path) {
        Path whole = path.toAbsolutePath();
        Path real = whole.getRoot();
        for (int i = 0; i < whole.getNameCount(); i++) {
            try {
                real = real.resolve(whole.getName(i)).toRealPath();
            } catch (IOException missing) {
                return real.resolve(whole.subpath(i, whole.getNameCount())).normalize();
            }
        }
        return real;
    }

    /** The text of a secret, or of its file. */
    public String read(int tenant, Secret secret) throws IOException {
        if (secret.file().isEmpty()) {
            return secret.text();
        }
        Optional<String> refusal = refusal(tenant, secret.file());
        if (refusal.isPresent()) {
            throw new IOException(refusal.get());
        }
        Path file = Path.of(secret.file());
        if (!Files.isRegularFile(file) || !Files.isReadable(file) || Files.size(file) > SECRET_BYTES_MAX) {
            throw new IOException(file + " is not a readable file of at most 1 MiB");
        }
        return new String(Files.readAllBytes(file), StandardCharsets.UTF_8).strip();
    }
}
