package io.windlass.metrics.scrape;

import io.vertx.core.Future;
import io.windlass.base.wire.Urls;
import io.windlass.metrics.promql.limits.QueryException;
import io.windlass.metrics.scrape.job.TargetGroup;
import io.windlass.metrics.scrape.job.TargetSource;
import io.windlass.metrics.tsdb.Arrival;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.PathMatcher;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Reads the sources of targets. Any thread. */
final class Discovery {
    private static final int FILES_MAX = 10_000;
    private static final String NO_RECORDS = ": no records";
    private static final String NO_FILES = ": no file matches";

    private final Scraper.Surroundings around;
    private final ScrapeClient client;
    private final DnsDiscovery dns;

    /**
     * The groups of one file, answer or name.
     *
     * @param version tells whether a file has changed
     */
    record Part(String version, List<TargetGroup> groups) {}

    /**
     * What a source has.
     *
     * @param error empty if all of it could be read
     */
    record Found(Map<String, Part> parts, String error) {
        static final Found NOTHING = new Found(Map.of(), "");

        static Found of(List<TargetGroup> groups) {
            return new Found(Map.of("", new Part("", groups)), "");
        }

        /** The same targets: a source that does not answer may be away for a while. */
        Found failed(String why) {
            return new Found(parts, why);
        }
    }

    Discovery(Scraper.Surroundings around, ScrapeClient client, DnsDiscovery dns) {
        this.around = around;
        this.client = client;
        this.dns = dns;
    }

    /** Never fails. {@code arrival} counts the memory of what is read. */
    Future<Found> read(int tenant, TargetSource source, Found before, Arrival arrival) {
        return Future.succeededFuture()
                .compose(begin -> ask(tenant, source, before, arrival))
                .otherwise(why -> before.failed(name(source) + ": " + why.getMessage()));
    }

    /** Whether an error only hints that a source is empty, which is normal for a service that is scaled to zero. */
    static boolean isHint(String error) {
        return error.endsWith(NO_RECORDS) || error.endsWith(NO_FILES);
    }

    private static String name(TargetSource source) {
        if (source instanceof TargetSource.Listing listing) {
            return Urls.masked(listing.url());
        }
        return source instanceof TargetSource.DnsName records
                ? records.name()
                : ((TargetSource.LocalFiles) source).path();
    }

    private Future<Found> ask(int tenant, TargetSource source, Found before, Arrival arrival) {
        if (source instanceof TargetSource.Listing listing) {
            return client.list(tenant, listing, arrival).compose(bytes -> listed(bytes, name(source)));
        }
        if (source instanceof TargetSource.DnsName name) {
            return dns.groups(client.as(tenant), name)
                    .map(groups ->
                            groups.isEmpty() ? Found.NOTHING.failed(name.name() + NO_RECORDS) : Found.of(groups));
        }

        return around.vertx()
                .executeBlocking(
                        () -> files(client.as(tenant), (TargetSource.LocalFiles) source, before, arrival), false);
    }

    private Future<Found> listed(byte[] bytes, String url) {
        if (bytes.length == 0) {
            return Future.failedFuture("the answer is empty");
        }
        return around.workers().executeBlocking(() -> Found.of(TargetGroup.list(bytes, "__meta_url", url)), false);
    }

    /** A file that cannot be read keeps its targets, and costs no other file its own. */
    private Found files(int tenant, TargetSource.LocalFiles source, Found before, Arrival arrival) throws IOException {
        check(tenant, source.path());
        Map<String, Part> parts = new TreeMap<>();
        List<Path> files = source.isPattern() ? matching(source) : List.of(Path.of(source.path()));
        String error = files.isEmpty() ? source.path() + NO_FILES : "";
        for (Path file : files) {
            Part old = before.parts().getOrDefault(file.toString(), new Part("", List.of()));
            try {
                check(tenant, file.toString());
                parts.put(file.toString(), file(file, old, arrival));
            } catch (IOException unreadable) {
                parts.put(file.toString(), old);
                error = file + " is not a readable file of at most 32 MiB";
            } catch (QueryException malformed) {
                parts.put(file.toString(), old);
                error = file + ": " + malformed.getMessage();
            }
        }
        return new Found(parts, error);
    }

    private void check(int tenant, String file) {
        client.files.refusal(tenant, file).ifPresent(why -> {
            throw QueryException.badData(why);
        });
    }

    @SuppressWarnings("MixedMutabilityReturnType")
    private static List<Path> matching(TargetSource.LocalFiles source) throws IOException {
        PathMatcher names = source.names();
        List<Path> files = new ArrayList<>();
        try (DirectoryStream<Path> all =
                Files.newDirectoryStream(Path.of(source.path()).getParent(), one -> names.matches(one.getFileName()))) {
            for (Path file : all) {
                files.add(file);
                if (files.size() > FILES_MAX) {
                    throw new IOException("more than " + FILES_MAX + " files match");
                }
            }
        } catch (NoSuchFileException noDirectory) {
            return List.of();
        }
        return files;
    }

    private static Part file(Path file, Part old, Arrival arrival) throws IOException {
        BasicFileAttributes about = Files.readAttributes(file, BasicFileAttributes.class);
        if (!about.isRegularFile() || about.size() > ScrapeClient.BYTES_MAX) {
            throw new IOException(file.toString());
        }
        String version = about.fileKey() + " " + about.lastModifiedTime() + " " + about.size();
        if (version.equals(old.version())) {
            return old;
        }
        arrival.take(ScrapeClient.LIST_EXPANSION * about.size());
        byte[] bytes = Files.readAllBytes(file);
        return new Part(version, TargetGroup.list(bytes, "__meta_filepath", file.toString()));
    }
}
