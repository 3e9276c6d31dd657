package io.windlass.edge.node.outbound;

import io.netty.handler.ipfilter.IpFilterRuleType;
import io.netty.handler.ipfilter.IpSubnetFilterRule;
import io.netty.util.NetUtil;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A range of IP addresses in CIDR notation, such as {@code 10.0.0.0/8}. */
public record Network(InetAddress start, int bits) {
    private static final String OCTET = "(?:25[0-5]|2[0-4][0-9]|1[0-9][0-9]|[1-9]?[0-9])";

    /** An IP address, which needs no look-up. */
    static final Pattern NUMERIC = Pattern.compile("(?:" + OCTET + "[.]){3}" + OCTET + "|[0-9A-Fa-f]*:[0-9A-Fa-f:.]+");

    private static final Pattern FORM = Pattern.compile("(" + NUMERIC + ")(?:/([0-9]{1,3}))?");

    /** Parses a range or a single address; empty if {@code text} is neither. */
    public static Optional<Network> read(String text) {
        Matcher parts = FORM.matcher(text);
        if (!parts.matches()) {
            return Optional.empty();
        }
        InetAddress start = NetUtil.createInetAddressFromIpAddressString(parts.group(1));
        if (start == null) {
            return Optional.empty();
        }
        int all = start.getAddress().length * Byte.SIZE;
        int bits = parts.group(2) == null ? all : Integer.parseInt(parts.group(2));
        return bits <= all ? Optional.of(new Network(start, bits)) : Optional.empty();
    }

    static List<Network> all(String... ranges) {
        return Stream.of(ranges).map(text -> read(text).orElseThrow()).toList();
    }

    static boolean isIn(List<Network> networks, InetAddress address) {
        return networks.stream()
                .map(network -> new IpSubnetFilterRule(network.start, network.bits, IpFilterRuleType.ACCEPT))
                .anyMatch(rule -> rule.matches(new InetSocketAddress(address, 0)));
    }
}
