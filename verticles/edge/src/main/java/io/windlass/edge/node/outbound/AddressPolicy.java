package io.windlass.edge.node.outbound;

import io.windlass.kernel.endpoint.Principal;
import java.net.InetAddress;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The addresses that the requests of a tenant may reach.
 *
 * @param listed the networks that the owner has opened to all tenants
 * @param isLocal whether the node listens on the loopback address alone, so that all its tenants
 *     are on this host
 */
public record AddressPolicy(List<Network> listed, boolean isLocal) {
    /** The metadata services of AWS and Alibaba Cloud that are outside the link-local ranges. */
    private static final List<Network> METADATA = Stream.of("fd00:ec2::254", "100.100.100.200")
            .map(text -> Network.read(text).orElseThrow())
            .toList();

    /** The reason why {@code tenant} may not reach {@code address}. */
    public Optional<String> refusal(int tenant, InetAddress address) {
        if (PublicAddress.is(address) || isIn(listed, address)) {
            return Optional.empty();
        }
        if (address.isLinkLocalAddress() || isIn(METADATA, address)) {
            return Optional.of("is a link-local address outside outbound.networks");
        }
        return tenant == Principal.OWNER || (isLocal && address.isLoopbackAddress())
                ? Optional.empty()
                : Optional.of("is not a public IP address, nor in outbound.networks");
    }

    private static boolean isIn(List<Network> networks, InetAddress address) {
        return networks.stream().anyMatch(network -> network.contains(address));
    }
}
