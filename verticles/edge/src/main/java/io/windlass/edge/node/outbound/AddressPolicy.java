package io.windlass.edge.node.outbound;

import io.windlass.kernel.endpoint.Principal;
import java.net.InetAddress;
import java.util.List;
import java.util.Optional;

/**
 * The addresses that the requests of a tenant may reach.
 *
 * @param listed the networks that the owner has opened to all tenants
 * @param isLocal whether the node listens on the loopback address alone, so that all its tenants
 *     are on this host
 * @param isDrill whether nothing may be reached
 */
public record AddressPolicy(List<Network> listed, boolean isLocal, boolean isDrill) {
    /** The policy of a copy that sends nothing out. */
    public static final AddressPolicy DRILL = new AddressPolicy(List.of(), false, true);

    /** The metadata services of AWS and Alibaba Cloud that are outside the link-local ranges. */
    private static final List<Network> METADATA = Network.all("fd00:ec2::254", "100.100.100.200");

    /** All of IPv4, and the global unicast addresses of IPv6. */
    private static final List<Network> GLOBAL = Network.all("0.0.0.0/0", "2000::/3");

    /** The private and reserved networks among those; the last two tunnel to IPv4 addresses. */
    private static final List<Network> RESERVED = Network.all(
            "0.0.0.0/8",
            "10.0.0.0/8",
            "100.64.0.0/10",
            "127.0.0.0/8",
            "169.254.0.0/16",
            "172.16.0.0/12",
            "192.0.0.0/24",
            "192.168.0.0/16",
            "198.18.0.0/15",
            "224.0.0.0/3",
            "2001::/32",
            "2002::/16");

    public AddressPolicy(List<Network> listed, boolean isLocal) {
        this(listed, isLocal, false);
    }

    /** The reason why {@code tenant} may not reach {@code address}. */
    public Optional<String> refusal(int tenant, InetAddress address) {
        if (isPublic(address) || Network.isIn(listed, address)) {
            return Optional.empty();
        }
        if (address.isLinkLocalAddress() || Network.isIn(METADATA, address)) {
            return Optional.of("is a link-local address outside outbound.networks");
        }
        return tenant == Principal.OWNER || (isLocal && address.isLoopbackAddress())
                ? Optional.empty()
                : Optional.of("is not a public IP address, nor in outbound.networks");
    }

    static boolean isPublic(InetAddress address) {
        return Network.isIn(GLOBAL, address) && !Network.isIn(RESERVED, address);
    }
}
