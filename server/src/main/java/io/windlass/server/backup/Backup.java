package io.windlass.server.backup;

import io.windlass.server.cli.DataOptions;
import io.windlass.server.cli.Subcommand;
import io.windlass.server.cli.VerbFailure;
import io.windlass.server.progress.ProgressBar;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code windlass backup}: makes a backup or checks one. */
@Command(name = "backup", description = "Copies the data of a running node, or verifies a copy.")
public final class Backup extends Subcommand {
    @Option(names = "--to", paramLabel = "DIR", description = "the new directory for the copy")
    private Optional<Path> to = Optional.empty();

    @Option(names = "--verify", paramLabel = "DIR", description = "checks that a copy is intact")
    private Optional<Path> verified = Optional.empty();

    @Mixin private DataOptions data;

    @Override
    protected void run() throws IOException {
        if (to.isPresent() == verified.isPresent()) {
            throw usage("usage: windlass backup --to DIR [--data DIR], or --verify DIR");
        }
        Path place = to.or(() -> verified).orElseThrow().toAbsolutePath().normalize();
        Optional<Path> source = to.map(any -> data.directory(terminal()));
        try {
            terminal()
                    .out()
                    .println(
                            source.isPresent()
                                    ? new BackupRun(source.get(), place, bar()).run()
                                    : verify(place, bar()));
        } catch (BackupRefusal e) {
            throw new VerbFailure(e.code().exit(), e.getMessage());
        } catch (IOException | RuntimeException e) {
            throw new IOException("the backup has failed, nothing is left of it: " + words(e), e);
        }
    }

    private static String verify(Path directory, ProgressBar bar) throws BackupRefusal {
        try {
            return new BackupCheck(directory, bar).run();
        } catch (IOException e) {
            throw new BackupRefusal(
                    BackupRefusal.Code.FAILED, directory + " cannot be read: " + words(e));
        }
    }

    /**
     * Describes {@code problem}, including its class name unless it is a plain {@code IOException}.
     */
    private static String words(Exception problem) {
        boolean isSentence = problem.getClass() == IOException.class;
        return isSentence ? problem.getMessage() : problem.toString();
    }
}
