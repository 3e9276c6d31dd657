package io.windlass.server.admin;

import io.windlass.server.settings.SettingsException;
import java.io.IOException;
import java.util.List;
import org.bouncycastle.asn1.x509.ExtendedKeyUsage;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.cert.X509CertificateHolder;
import org.bouncycastle.cert.X509v3CertificateBuilder;
import org.bouncycastle.cert.bc.BcX509ExtensionUtils;
import org.bouncycastle.util.IPAddress;

/** The extensions of a node's certificate, as strict clients require them (RFC 5280, section 4.2). */
final class NodeExtensions {
    private NodeExtensions() {}

    static X509v3CertificateBuilder add(
            X509v3CertificateBuilder draft, List<String> hosts, X509CertificateHolder issuer) throws IOException {
        GeneralName[] names =
                hosts.stream().distinct().map(NodeExtensions::name).toArray(GeneralName[]::new);
        KeyPurposeId[] usages = {KeyPurposeId.id_kp_serverAuth, KeyPurposeId.id_kp_clientAuth};
        return draft.addExtension(Extension.subjectAlternativeName, false, new GeneralNames(names))
                .addExtension(Extension.extendedKeyUsage, false, new ExtendedKeyUsage(usages))
                .addExtension(
                        Extension.authorityKeyIdentifier,
                        false,
                        new BcX509ExtensionUtils().createAuthorityKeyIdentifier(issuer.getSubjectPublicKeyInfo()));
    }

    private static GeneralName name(String host) {
        if (IPAddress.isValid(host)) {
            return new GeneralName(GeneralName.iPAddress, host);
        }
        if (!host.matches("(\\*\\.)?[\\w.-]+")) {
            throw new SettingsException(host + " is neither a host name nor an IP address");
        }
        return new GeneralName(GeneralName.dNSName, host);
    }
}
