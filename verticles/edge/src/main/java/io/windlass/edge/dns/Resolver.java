package io.windlass.edge.dns;

import io.netty.channel.EventLoop;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.handler.codec.dns.DnsRecordType;
import io.netty.resolver.dns.DnsServerAddressStreamProvider;
import io.netty.resolver.dns.DnsServerAddressStreamProviders;
import io.netty.util.NetUtil;
import io.netty.util.concurrent.DefaultThreadFactory;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.internal.ContextInternal;
import java.net.InetAddress;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Resolves names by the hosts file, the search domains and the name servers of this host. A name has one look-up at a
 * time. One that is in use is refreshed in the background, and keeps its addresses while no name server answers.
 *
 * <p>Any thread; results arrive in the caller's context.
 */
public final class Resolver {
    /** The lifetimes of addresses and of failures are those of the JVM's own cache. */
    private static final long FRESH_NANOS = TimeUnit.SECONDS.toNanos(30);

    private static final long FAILURE_NANOS = TimeUnit.SECONDS.toNanos(10);

    /** Older addresses may belong to another host by now, so callers wait for the look-up. */
    private static final long IN_USE_NANOS = TimeUnit.MINUTES.toNanos(2);

    private static final int NAMES_MAX = 65_536;

    /** Has a thread only after its first task. */
    private static final EventLoop LOOP = new MultiThreadIoEventLoopGroup(
                    1, new DefaultThreadFactory("name-lookups", true), NioIoHandler.newFactory())
            .next();

    /** The resolver of this process. */
    public static final Resolver SYSTEM = new Resolver(
            DnsServerAddressStreamProviders.platformDefault(),
            Path.of(System.getProperty("jdk.net.hosts.file", "/etc/hosts")),
            Path.of("/etc/resolv.conf"),
            System::nanoTime);

    private final NameServers servers;
    private final Supplier<ResolverFiles> reader;
    private final LongSupplier clock;
    private final Map<String, KnownName> names = new LinkedHashMap<>(16, 0.75f, true);
    private Optional<ResolverFiles> files = Optional.empty();
    private long filesNanos;

    private static final class KnownName {
        private Future<List<InetAddress>> result = Future.failedFuture("not looked up");
        private Optional<Future<List<InetAddress>>> lookup = Optional.empty();
        private long endedNanos;
        private boolean isUnanswered;
    }

    /** Creates a resolver with other name servers and files; {@code clock} counts nanoseconds. */
    public Resolver(DnsServerAddressStreamProvider addresses, Path hostsFile, Path resolverFile, LongSupplier clock) {
        this.servers = new NameServers(LOOP, name -> files().servers(addresses).nameServerAddressStream(name));
        this.reader = () -> ResolverFiles.read(hostsFile, resolverFile);
        this.clock = clock;
    }

    /** The addresses of a host, IPv4 first; fails if it has none. */
    public Future<List<InetAddress>> addresses(Vertx vertx, String host) {
        return onLoop(vertx, () -> {
            List<InetAddress> listed = files().addresses(host);
            return listed.isEmpty() ? cached(host) : Future.succeededFuture(listed);
        });
    }

    /** The records of a name, from the name servers; none if it does not exist. */
    public Future<List<ResourceRecord>> records(Vertx vertx, String name, DnsRecordType type, boolean searchesDomains) {
        return onLoop(
                vertx,
                () -> first(
                        searchesDomains ? files().candidates(name) : List.of(name), one -> servers.records(one, type)));
    }

    private static <T> Future<T> onLoop(Vertx vertx, Supplier<Future<T>> work) {
        Promise<T> result = ((ContextInternal) vertx.getOrCreateContext()).promise();
        LOOP.execute(() -> Future.succeededFuture().compose(any -> work.get()).onComplete(result));
        return result.future();
    }

    private ResolverFiles files() {
        long now = clock.getAsLong();
        if (files.isEmpty() || now - filesNanos >= FRESH_NANOS) {
            files = Optional.of(reader.get());
            filesNanos = now;
        }
        return files.get();
    }

    private Future<List<InetAddress>> cached(String host) {
        boolean isNew = !names.containsKey(host);
        if (isNew && names.size() == NAMES_MAX) {
            names.remove(names.keySet().iterator().next());
        }
        KnownName name = names.computeIfAbsent(host, any -> new KnownName());
        long age = isNew ? Long.MAX_VALUE : clock.getAsLong() - name.endedNanos;
        boolean isDue = age >= (name.result.succeeded() ? FRESH_NANOS : FAILURE_NANOS);
        if (isDue && name.lookup.isEmpty()) {
            refresh(host, name);
        }
        boolean isServedMeanwhile = (name.result.succeeded() || name.isUnanswered) && age < IN_USE_NANOS;
        return isServedMeanwhile ? name.result : name.lookup.orElse(name.result);
    }

    private void refresh(String host, KnownName name) {
        Promise<List<InetAddress>> lookup = Promise.promise();
        name.lookup = Optional.of(lookup.future());
        first(files().candidates(host), this::ofBothFamilies).onComplete(found -> {
            if (found.succeeded()) {
                name.result = found.result().isEmpty()
                        ? Future.failedFuture(host + ": the name is not known")
                        : Future.succeededFuture(
                                found.result().stream().map(Resolver::address).toList());
            } else if (name.result.failed()) {
                name.result = Future.failedFuture(found.cause());
            }
            name.isUnanswered = found.failed();
            name.endedNanos = clock.getAsLong();
            name.lookup = Optional.empty();
            lookup.handle(name.result);
        });
    }

    private static InetAddress address(ResourceRecord record) {
        return NetUtil.createInetAddressFromIpAddressString(record.target());
    }

    /** Some name servers fail the questions of one family. */
    private Future<List<ResourceRecord>> ofBothFamilies(String name) {
        List<Future<List<ResourceRecord>>> both = Stream.of(DnsRecordType.A, DnsRecordType.AAAA)
                .map(type -> servers.records(name, type))
                .toList();
        return Future.join(both).transform(ended -> {
            List<ResourceRecord> found = both.stream()
                    .filter(Future::succeeded)
                    .flatMap(one -> one.result().stream())
                    .toList();
            return found.isEmpty() && ended.failed()
                    ? Future.failedFuture(ended.cause())
                    : Future.succeededFuture(found);
        });
    }

    /** The records of the first candidate that has any. Without such a one, a failure outweighs an absence. */
    private static Future<List<ResourceRecord>> first(
            List<String> candidates, Function<String, Future<List<ResourceRecord>>> lookup) {
        Future<List<ResourceRecord>> own =
                Future.succeededFuture(candidates.get(0)).compose(lookup);
        if (candidates.size() == 1) {
            return own;
        }
        return own.transform(ended -> ended.succeeded() && !ended.result().isEmpty()
                ? own
                : first(candidates.subList(1, candidates.size()), lookup)
                        .compose(later -> later.isEmpty() ? own : Future.succeededFuture(later)));
    }
}
