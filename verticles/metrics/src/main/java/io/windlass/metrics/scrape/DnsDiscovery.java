package io.windlass.metrics.scrape;

import io.netty.handler.codec.dns.DnsRecordType;
import io.netty.util.NetUtil;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.windlass.edge.dns.Resolver;
import io.windlass.edge.dns.ResourceRecord;
import io.windlass.edge.node.outbound.AddressPolicy;
import io.windlass.edge.node.outbound.Network;
import io.windlass.kernel.endpoint.Principal;
import io.windlass.metrics.scrape.job.TargetGroup;
import io.windlass.metrics.scrape.job.TargetSource.DnsName;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Finds targets in DNS records. Any thread. */
public final class DnsDiscovery {
    private final Vertx vertx;
    private final AddressPolicy policy;
    private final Resolver resolver;

    /** Creates a discovery that asks {@code resolver}. */
    public DnsDiscovery(Vertx vertx, AddressPolicy policy, Resolver resolver) {
        this.vertx = vertx;
        this.policy = policy;
        this.resolver = resolver;
    }

    /**
     * One group for each record; none if the name does not exist. A tenant other than 0 has no
     * search domains, and learns no address that it may not reach.
     */
    Future<List<TargetGroup>> groups(int tenant, DnsName source) {
        return resolver.records(
                        vertx,
                        source.name(),
                        DnsRecordType.valueOf(source.type().name()),
                        tenant == Principal.OWNER)
                .map(all -> all.stream()
                        .flatMap(record -> group(tenant, source, record).stream())
                        // Servers rotate their records, which is no change.
                        .sorted(Comparator.comparing(one -> one.targets().get(0)))
                        .toList());
    }

    private Optional<TargetGroup> group(int tenant, DnsName source, ResourceRecord record) {
        return switch (source.type()) {
            case A, AAAA ->
                Optional.of(record.target())
                        .filter(address -> mayReach(tenant, address))
                        .map(address -> group(source, address, source.port(), Map.of()));
            case SRV -> Optional.of(service(source, record));
            case MX -> Optional.of(host(source, "mx", record.target()));
            case NS -> Optional.of(host(source, "ns", record.target()));
        };
    }

    private boolean mayReach(int tenant, String address) {
        return tenant == Principal.OWNER
                || Network.read(address)
                        .filter(one -> policy.refusal(tenant, one.start()).isEmpty())
                        .isPresent();
    }

    private static TargetGroup service(DnsName source, ResourceRecord record) {
        Map<String, String> meta = Map.of(
                "__meta_dns_srv_record_target",
                record.target() + ".",
                "__meta_dns_srv_record_port",
                Integer.toString(record.port()));
        return group(source, record.target(), record.port(), meta);
    }

    private static TargetGroup host(DnsName source, String type, String host) {
        Map<String, String> meta = Map.of("__meta_dns_" + type + "_record_target", host + ".");
        return group(source, host, source.port(), meta);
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
