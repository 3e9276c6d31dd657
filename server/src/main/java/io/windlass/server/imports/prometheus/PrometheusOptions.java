package io.windlass.server.imports.prometheus;

import java.nio.file.Path;
import java.time.DateTimeException;
import java.time.LocalDate;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;

/** The options of an import from Prometheus. */
public final class PrometheusOptions {
    @Option(
            names = "--match",
            paramLabel = "SELECTOR",
            description = "copy the history of these series only; may be repeated")
    List<String> selectors = new ArrayList<>();

    @Option(
            names = "--from",
            paramLabel = "TIME",
            converter = Millis.class,
            description = "the start of the history, as 2026-01-31 (UTC) or in RFC 3339")
    Optional<Long> fromMillis = Optional.empty();

    @Option(
            names = "--to",
            paramLabel = "TIME",
            converter = Millis.class,
            description = "its end; by default the time at which the node took over the scrapes")
    Optional<Long> toMillis = Optional.empty();

    @Option(
            names = "--source-login-file",
            paramLabel = "FILE",
            description = "a file with USER:PASSWORD for Prometheus")
    Optional<Path> loginFile = Optional.empty();

    @Option(
            names = "--source-token-file",
            paramLabel = "FILE",
            description = "a file with a bearer token for Prometheus")
    Optional<Path> tokenFile = Optional.empty();

    @Option(names = "--source-cacert", paramLabel = "FILE", description = "the PEM file that verifies Prometheus")
    Optional<Path> authority = Optional.empty();

    @Option(names = "--skip-unsupported", description = "leave out the members of prometheus.yml that the node lacks")
    boolean skipsUnsupported;

    @Option(names = "--prune", description = "remove the node's rule and template files that the import does not bring")
    boolean prunes;

    boolean hasOneForHistory() {
        return !selectors.isEmpty()
                || List.of(fromMillis, toMillis, loginFile, tokenFile, authority).stream()
                        .anyMatch(Optional::isPresent);
    }

    /** Reads a date or a time. */
    static final class Millis implements ITypeConverter<Long> {
        @Override
        public Long convert(String text) {
            try {
                OffsetDateTime time = text.contains("T")
                        ? OffsetDateTime.parse(text)
                        : LocalDate.parse(text).atStartOfDay().atOffset(ZoneOffset.UTC);
                return time.toInstant().toEpochMilli();
            } catch (DateTimeException | ArithmeticException malformed) {
                throw new TypeConversionException("write 2026-01-31 or 2026-01-31T12:00:00Z");
            }
        }
    }
}
