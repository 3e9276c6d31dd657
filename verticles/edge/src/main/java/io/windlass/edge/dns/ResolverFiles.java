package io.windlass.edge.dns;

import io.netty.resolver.HostsFileEntriesProvider;
import io.netty.resolver.dns.DnsServerAddressStreamProvider;
import io.netty.resolver.dns.SingletonDnsServerAddressStreamProvider;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * The hosts file and the search rules of this host, as hosts(5) and resolv.conf(5) describe them.
 *
 * @param dotsMin the dots from which a name is first asked for as it is
 * @param namesServers whether the file names a name server
 */
record ResolverFiles(HostsFileEntriesProvider hosts, List<String> domains, int dotsMin, boolean namesServers) {
    private static final int DNS_PORT = 53;
    private static final String DOTS = "ndots:";

    /** Reads both files; one that cannot be read counts as empty. */
    static ResolverFiles read(Path hostsFile, Path resolverFile) {
        List<String> domains = List.of();
        int dotsMin = 1;
        boolean namesServers = false;
        for (String line : lines(resolverFile)) {
            List<String> words = List.of(line.replaceFirst("[#;].*", "").strip().split("\\s+", -1));
            namesServers |= words.get(0).equals("nameserver");
            if (words.get(0).matches("search|domain")) {
                domains = words.stream()
                        .skip(1)
                        .filter(one -> one.matches("\\w[\\w.-]*"))
                        .toList();
            } else if (words.get(0).equals("options")) {
                dotsMin = words.stream()
                        .filter(one -> one.matches(DOTS + "\\d{1,2}"))
                        .map(one -> Integer.valueOf(one.substring(DOTS.length())))
                        .reduce(dotsMin, (earlier, later) -> later);
            }
        }
        return new ResolverFiles(
                HostsFileEntriesProvider.parser().parseSilently(hostsFile.toFile()), domains, dotsMin, namesServers);
    }

    private static List<String> lines(Path file) {
        try {
            return Files.readAllLines(file, StandardCharsets.ISO_8859_1);
        } catch (IOException unreadable) {
            return List.of();
        }
    }

    /** The addresses that the hosts file has for a name, IPv4 first. RFC 6761 keeps {@code localhost} on this host. */
    List<InetAddress> addresses(String name) {
        String key = name.toLowerCase(Locale.ROOT).replaceFirst("\\.$", "");
        List<InetAddress> listed = Stream.of(hosts.ipv4Entries(), hosts.ipv6Entries())
                .flatMap(entries -> entries.getOrDefault(key, entries.getOrDefault(key + ".", List.of())).stream())
                .toList();
        return listed.isEmpty() && ("." + key).endsWith(".localhost")
                ? List.of(InetAddress.getLoopbackAddress())
                : listed;
    }

    /** The named servers, or else that of this host. Netty would ask a public one. */
    DnsServerAddressStreamProvider servers(DnsServerAddressStreamProvider named) {
        return namesServers
                ? named
                : new SingletonDnsServerAddressStreamProvider(
                        new InetSocketAddress(InetAddress.getLoopbackAddress(), DNS_PORT));
    }

    /** The names to ask for, in order. */
    @SuppressWarnings("MixedMutabilityReturnType")
    List<String> candidates(String name) {
        if (name.endsWith(".")) {
            return List.of(name);
        }
        List<String> names = new ArrayList<>();
        domains.forEach(domain -> names.add(name + "." + domain));
        names.add(name.chars().filter(one -> one == '.').count() >= dotsMin ? 0 : names.size(), name);
        return names;
    }
}
