package io.windlass.edge.node.outbound;

import java.math.BigInteger;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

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
        try {
            InetAddress start = InetAddress.getAllByName(parts.group(1))[0];
            int all = start.getAddress().length * Byte.SIZE;
            int bits = parts.group(2) == null ? all : Integer.parseInt(parts.group(2));
            return bits <= all ? Optional.of(new Network(start, bits)) : Optional.empty();
        } catch (UnknownHostException malformed) {
            return Optional.empty();
        }
    }

    boolean contains(InetAddress address) {
        byte[] own = start.getAddress();
        byte[] other = address.getAddress();
        return own.length == other.length
                && new BigInteger(1, own).xor(new BigInteger(1, other)).bitLength() <= own.length * Byte.SIZE - bits;
    }
}
