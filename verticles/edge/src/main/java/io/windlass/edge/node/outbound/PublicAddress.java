package io.windlass.edge.node.outbound;

import java.net.InetAddress;

/** Distinguishes public IP addresses from loopback, private and reserved ones. */
final class PublicAddress {
    /**
     * Reserved IPv4 networks that {@code InetAddress} does not detect, as address and prefix
     * length.
     */
    private static final int[][] RESERVED = {
        {0, 8}, {0x64400000, 10}, {0xC0000000, 24}, {0xC6120000, 15}, {0xF0000000, 4}
    };

    private static final int IPV4_BYTES = 4;

    private PublicAddress() {}

    static boolean is(InetAddress address) {
        if (address.isAnyLocalAddress()
                || address.isLoopbackAddress()
                || address.isLinkLocalAddress()
                || address.isSiteLocalAddress()
                || address.isMulticastAddress()) {
            return false;
        }
        byte[] bytes = address.getAddress();
        return bytes.length == IPV4_BYTES ? isPublicIpv4(bytes, 0) : isPublicIpv6(bytes);
    }

    private static boolean isPublicIpv4(byte[] bytes, int at) {
        int value = 0;
        for (int i = at; i < at + IPV4_BYTES; i++) {
            value = value << Byte.SIZE | (bytes[i] & 0xFF);
        }
        for (int[] network : RESERVED) {
            if ((value ^ network[0]) >>> (Integer.SIZE - network[1]) == 0) {
                return false;
            }
        }
        return true;
    }

    /** Global unicast is 2000::/3; within it, 2002::/16 and 2001::/32 tunnel to IPv4 addresses. */
    private static boolean isPublicIpv6(byte[] bytes) {
        int first = (bytes[0] & 0xFF) << Byte.SIZE | (bytes[1] & 0xFF);
        boolean isTunnel = first == 0x2002 || (first == 0x2001 && bytes[2] == 0 && bytes[3] == 0);
        return (bytes[0] & 0xE0) == 0x20 && !isTunnel;
    }
}
