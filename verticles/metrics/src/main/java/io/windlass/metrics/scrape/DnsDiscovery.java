package io.windlass.metrics.scrape;

import io.netty.util.NetUtil;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.dns.DnsClient;
import io.vertx.core.dns.DnsClientOptions;
import io.vertx.core.dns.DnsException;
import io.vertx.core.dns.DnsResponseCode;
import io.vertx.core.dns.MxRecord;
import io.vertx.core.dns.SrvRecord;
import io.windlass.edge.node.outbound.AddressPolicy;
import io.windlass.edge.node.outbound.Network;
import io.windlass.kernel.endpoint.Principal;
import io.windlass.metrics.scrape.job.TargetGroup;
import io.windlass.metrics.scrape.job.TargetSource.DnsName;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** Finds targets in DNS records. Any thread. */
public final class DnsDiscovery {
    private final Vertx vertx;
    private final DnsClientOptions server;
    private final SearchDomains domains;
    private final AddressPolicy policy;
    private Optional<DnsClient> client = Optional.empty();

    /** Asks the name server of this host. */
    public DnsDiscovery(Vertx vertx, AddressPolicy policy) {
        this(vertx, policy, new DnsClientOptions(), Path.of("/etc/resolv.conf"));
    }

    /** {@code resolverFile} has the search domains. */
    DnsDiscovery(Vertx vertx, AddressPolicy policy, DnsClientOptions server, Path resolverFile) {
        this.vertx = vertx;
        this.policy = policy;
        this.server = server;
        this.domains = new SearchDomains(resolverFile);
    }

    private synchronized DnsClient client() {
        client = client.or(() -> Optional.of(vertx.createDnsClient(server)));
        return client.orElseThrow();
    }

    /**
     * One group for each record; none if the name does not exist. A tenant other than 0 has no
     * search domains, and learns no address that it may not reach.
     */
    Future<List<TargetGroup>> groups(int tenant, DnsName source) {
        return vertx.executeBlocking(() -> domains.candidates(tenant, source.name()), false)
                .compose(names -> first(tenant, source, names));
    }

    private Future<List<TargetGroup>> first(int tenant, DnsName source, List<String> names) {
        List<String> others = names.subList(1, names.size());
        return records(tenant, source, names.get(0))
                .recover(why -> why instanceof DnsException refused && refused.code() == DnsResponseCode.NXDOMAIN
                        ? Future.succeededFuture(Stream.empty())
                        : Future.failedFuture(why))
                // Servers rotate their records, which is no change.
                .map(all -> all.sorted(Comparator.comparing(one -> one.targets().get(0)))
                        .toList())
                .compose(groups -> groups.isEmpty() && !others.isEmpty()
                        ? first(tenant, source, others)
                        : Future.succeededFuture(groups));
    }

    private Future<Stream<TargetGroup>> records(int tenant, DnsName source, String name) {
        Function<List<String>, Stream<TargetGroup>> addresses = all -> all.stream()
                .filter(address -> mayReach(tenant, address))
                .map(address -> group(source, address, source.port(), Map.of()));
        return switch (source.type()) {
            case A -> client().resolveA(name).map(addresses);
            case AAAA -> client().resolveAAAA(name).map(addresses);
            case SRV -> client().resolveSRV(name).map(all -> all.stream().map(one -> service(source, one)));
            case MX ->
                client().resolveMX(name)
                        .map(all -> all.stream().map(MxRecord::name))
                        .map(all -> all.map(host -> host(source, "mx", host)));
            case NS -> client().resolveNS(name).map(all -> all.stream().map(host -> host(source, "ns", host)));
        };
    }

    private boolean mayReach(int tenant, String address) {
        return tenant == Principal.OWNER
                || Network.read(address)
                        .filter(one -> policy.refusal(tenant, one.start()).isEmpty())
                        .isPresent();
    }

    private static TargetGroup service(DnsName source, SrvRecord record) {
        Map<String, String> meta = Map.of(
                "__meta_dns_srv_record_target",
                bare(record.target()) + ".",
                "__meta_dns_srv_record_port",
                Integer.toString(record.port()));
        return group(source, bare(record.target()), record.port(), meta);
    }

    private static TargetGroup host(DnsName source, String type, String host) {
        Map<String, String> meta = Map.of("__meta_dns_" + type + "_record_target", bare(host) + ".");
        return group(source, bare(host), source.port(), meta);
    }

    private static String bare(String host) {
        return host.endsWith(".") ? host.substring(0, host.length() - 1) : host;
    }

    private static TargetGroup group(DnsName source, String host, int port, Map<String, String> meta) {
        Map<String, String> labels = new HashMap<>(meta);
        labels.put("__meta_dns_name", source.name());
        String shown = host.contains(":")
                ? "[" + NetUtil.bytesToIpAddress(NetUtil.createByteArrayFromIpAddressString(host)) + "]"
                : host;
        return new TargetGroup(List.of(shown + ":" + port), labels);
    }
}
