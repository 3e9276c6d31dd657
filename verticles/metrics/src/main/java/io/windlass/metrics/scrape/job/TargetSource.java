package io.windlass.metrics.scrape.job;

import io.windlass.kernel.effect.HttpOptions;
import io.windlass.metrics.config.HttpConfig;
import io.windlass.metrics.config.Section;
import java.nio.file.FileSystems;
import java.nio.file.PathMatcher;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.PatternSyntaxException;

/** A place where a job discovers targets. */
public sealed interface TargetSource {
    /** How often it is read. */
    long refreshMillis();

    /**
     * Files of the node. They are read when they have changed.
     *
     * @param isPattern whether the last element is a glob, so that a file may come and go
     */
    record LocalFiles(String path, boolean isPattern, long refreshMillis) implements TargetSource {
        static final long REFRESH_MILLIS = 5_000;

        /** Matches the names of the files. */
        public PathMatcher names() {
            String glob = path.substring(path.lastIndexOf('/') + 1);
            return FileSystems.getDefault()
                    .getPathMatcher("glob:" + glob.replace("[^", "[!").replace("{", "\\{"));
        }
    }

    /** A URL that lists targets. */
    record Listing(String url, HttpOptions http, long refreshMillis) implements TargetSource {}

    /** The records of a name; {@code port} is for the types that have none. */
    record DnsName(String name, DnsType type, int port, long refreshMillis) implements TargetSource {}

    /** The types of records that name targets. */
    enum DnsType {
        SRV,
        A,
        AAAA,
        MX,
        NS
    }

    /** Reads the members {@code *_sd_configs} of a job. */
    static List<TargetSource> read(Section job) {
        List<TargetSource> all = new ArrayList<>();
        job.sections("file_sd_configs").forEach(config -> files(config, all));
        for (Section config : job.sections("http_sd_configs")) {
            String url = HttpConfig.url(config, "url");
            all.add(new Listing(url, HttpConfig.read(config), refresh(config, 60_000)));
            config.end();
        }
        job.sections("dns_sd_configs").forEach(config -> names(config, all));
        for (String name : job.names()) {
            if (name.matches("(?!file_|http_|dns_)\\w+_sd_configs") && job.has(name)) {
                job.unsupported(
                        name,
                        "this discovery is not supported: let a Prometheus agent scrape the job"
                                + " and send to /api/v1/write, or use file_sd_configs,"
                                + " http_sd_configs or dns_sd_configs");
            }
        }
        return all;
    }

    private static long refresh(Section config, long usual) {
        return config.duration("refresh_interval").filter(set -> set > 0).orElse(usual);
    }

    private static void files(Section config, List<TargetSource> into) {
        long refresh = Math.min(LocalFiles.REFRESH_MILLIS, refresh(config, Long.MAX_VALUE));
        if (!config.has("files")) {
            throw config.invalid("files", "it is missing");
        }
        for (String path : config.texts("files")) {
            LocalFiles files = new LocalFiles(config.file("files", path), true, refresh);
            if (!path.matches("(?i)[^*?\\[]*/[^/*]*\\*?[^/*]*\\.(json|ya?ml)")) {
                throw config.invalid(
                        "files",
                        "a path ends in .json, .yml or .yaml, and only its last element may have"
                                + " a pattern, with one *");
            }
            try {
                files.names();
            } catch (PatternSyntaxException malformed) {
                throw config.invalid("files", malformed.getDescription());
            }
            into.add(files);
        }
        config.end();
    }

    private static void names(Section config, List<TargetSource> into) {
        String word = config.text("type").orElse("SRV").toUpperCase(Locale.ROOT);
        if (!word.matches("SRV|A|AAAA|MX|NS")) {
            throw config.invalid("type", "it has to be SRV, A, AAAA, MX or NS");
        }
        DnsType type = DnsType.valueOf(word);
        long port = config.number("port").orElse(0L);
        if (port > 65_535 || (port == 0 && type != DnsType.SRV)) {
            throw config.invalid("port", "records of the type " + word + " need one up to 65535");
        }
        if (!config.has("names")) {
            throw config.invalid("names", "it is missing");
        }
        for (String name : config.texts("names")) {
            if (name.length() > 254 || !name.matches("([\\w-]{1,63}+\\.?)++")) {
                throw config.invalid("names", name + " is not a DNS name");
            }
            into.add(new DnsName(name, type, (int) port, refresh(config, 30_000)));
        }
        config.end();
    }
}
