package io.windlass.edge.node.outbound;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The rule alone: nothing here connects anywhere. */
class AddressPolicyTest {
    @ParameterizedTest
    @CsvSource({
        // address, listed networks, the node is local, the owner may, another tenant may
        "93.184.216.34, '', false, true, true",
        "10.1.2.3, '', false, true, false",
        "10.1.2.3, '', true, true, false",
        "10.1.2.3, 10.1.0.0/16, false, true, true",
        "10.2.0.1, 10.1.0.0/16, false, true, false",
        "127.0.0.1, '', false, true, false",
        "127.0.0.1, '', true, true, true",
        "0.0.0.0, '', false, true, false",
        "::ffff:10.0.0.1, '', false, true, false",
        "fd12::1, fd12::/16, false, true, true",
        "fd12::1, 10.0.0.0/0, false, true, false",
        "169.254.169.254, '', true, false, false",
        "::ffff:169.254.169.254, '', false, false, false",
        "fe80::1, '', false, false, false",
        "fd00:ec2::254, '', false, false, false",
        "169.254.1.1, 169.254.1.1, false, true, true",
        "169.254.1.2, 169.254.1.1, false, false, false"
    })
    void anAddressIsOpenToThoseWhomTheRuleNames(
            String address, String listed, boolean isLocal, boolean ofOwner, boolean ofOther) {
        AddressPolicy policy = new AddressPolicy(Network.read(listed).stream().toList(), isLocal);
        InetAddress target = Network.read(address).orElseThrow().start();

        assertEquals(ofOwner, policy.refusal(0, target).isEmpty());
        assertEquals(ofOther, policy.refusal(7, target).isEmpty());
    }

    @Test
    void aNetworkIsAnAddressWithAtMostItsBits() {
        for (String text : List.of("example.org", "10.0.0.0/33", "10.0.0/8", "10.0.0.256", "::1/129")) {
            assertEquals(Optional.empty(), Network.read(text), text);
        }
    }

    @Test
    void aNetworkHasTheAddressesThatDifferOnlyBehindItsPrefix() throws UnknownHostException {
        for (String text : List.of("10.1.2.3", "203.0.113.9", "2001:db8::1", "fd12::1")) {
            InetAddress start = Network.read(text).orElseThrow().start();
            int all = start.getAddress().length * Byte.SIZE;
            for (int flipped = 0; flipped < all; flipped++) {
                byte[] other = start.getAddress();
                other[flipped / 8] ^= (byte) (0x80 >> (flipped % 8));
                for (int bits = 0; bits <= all; bits++) {
                    boolean isIn = Network.isIn(List.of(new Network(start, bits)), InetAddress.getByAddress(other));
                    assertEquals(flipped >= bits, isIn, text + "/" + bits + ", bit " + flipped);
                }
            }
        }
    }
}
