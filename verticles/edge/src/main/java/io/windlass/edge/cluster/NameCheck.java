package io.windlass.edge.cluster;

import io.netty.util.NetUtil;
import io.vertx.core.net.NetSocket;
import io.windlass.base.check.Invariant;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javax.naming.InvalidNameException;
import javax.naming.ldap.LdapName;
import javax.net.ssl.SSLException;

/** The nodes whose certificates must name them. The others get a warning if theirs do not. */
public enum NameCheck {
    /** None: every certificate of the authority is a node. */
    WARN,
    /** Nodes that the cluster does not know, and those that have shown such a certificate before. */
    NEWCOMERS,
    /** Every node. */
    ALL;

    private static final int DNS_NAME = 2;
    private static final int IP_ADDRESS = 7;

    /** Whether a member needs a certificate that names it. */
    boolean binds(boolean wasNamed) {
        return this == ALL || (this == NEWCOMERS && wasNamed);
    }

    /** Whether the common name or an alternative name is {@code node}, or stands for {@code host}. */
    static boolean names(X509Certificate certificate, String node, Optional<String> host) {
        return names(certificate).stream()
                .anyMatch(name -> name.equalsIgnoreCase(node)
                        || host.filter(one -> matches(name, one)).isPresent());
    }

    private static boolean matches(String name, String host) {
        byte[] address = NetUtil.createByteArrayFromIpAddressString(host);
        return address == null
                ? name.equalsIgnoreCase(host) || name.equalsIgnoreCase(host.replaceFirst("^[^.]+\\.", "*."))
                : Arrays.equals(address, NetUtil.createByteArrayFromIpAddressString(name));
    }

    private static List<String> names(X509Certificate certificate) {
        try {
            Collection<List<?>> others = certificate.getSubjectAlternativeNames();
            return Stream.concat(
                            new LdapName(certificate.getSubjectX500Principal().getName())
                                    .getRdns().stream()
                                            .filter(part -> part.getType().equals("CN"))
                                            .map(part -> part.getValue().toString()),
                            Stream.ofNullable(others)
                                    .flatMap(Collection::stream)
                                    .filter(one -> one.get(0).equals(DNS_NAME)
                                            || one.get(0).equals(IP_ADDRESS))
                                    .map(one -> one.get(1).toString()))
                    .toList();
        } catch (CertificateException | InvalidNameException unreadable) {
            return List.of();
        }
    }

    /** The certificate of the other side; empty without TLS. */
    static Optional<X509Certificate> shown(NetSocket socket) {
        try {
            return socket.isSsl()
                    ? Optional.of((X509Certificate) socket.peerCertificates().get(0))
                    : Optional.empty();
        } catch (SSLException e) {
            throw new Invariant("mutual TLS has let a connection without a certificate through", e);
        }
    }

    /** Says of a node that its certificate does not name it. */
    static String complaint(X509Certificate certificate, String node) {
        return "has a certificate for " + names(certificate) + ": give it one for the name " + node
                + " (see peers.tls.names)";
    }
}
