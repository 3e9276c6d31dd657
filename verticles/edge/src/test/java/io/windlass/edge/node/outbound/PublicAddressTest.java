package io.windlass.edge.node.outbound;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.net.InetAddress;
import java.net.UnknownHostException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Looks at addresses only; nothing is sent to them. */
class PublicAddressTest {
    @ParameterizedTest
    @CsvSource({
        "127.0.0.1, false",
        "10.1.2.3, false",
        "172.16.0.1, false",
        "192.168.1.1, false",
        "100.64.0.1, false",
        "0.0.0.0, false",
        "0.1.2.3, false",
        "192.0.0.8, false",
        "198.19.255.255, false",
        "240.0.0.1, false",
        "255.255.255.255, false",
        "224.0.0.1, false",
        "192.0.2.1, true",
        "198.51.100.7, true",
        "203.0.113.9, true",
        "::1, false",
        "::, false",
        "fe80::1, false",
        "fd00::1, false",
        "ff02::1, false",
        "e000::1, false",
        "4000::1, false",
        "169.254.0.1, false",
        "172.32.0.1, true",
        "64:ff9b::a01:203, false",
        "2002:a01:203::1, false",
        "2001:0:a01:203::1, false",
        "::ffff:10.1.2.3, false",
        "2001:db8::1, true",
    })
    void onlyAddressesOfTheInternetArePublic(String address, boolean isPublic) throws UnknownHostException {
        assertEquals(isPublic, AddressPolicy.isPublic(InetAddress.getByName(address)));
    }
}
