package walls.broken.metrics;

import com.google.protobuf.ByteString;
import jakarta.mail.Address;
import org.bouncycastle.asn1.x500.X500Name;

/** Metrics that names the libraries of mail, protobuf and certificates outside their packages. */
public record ReadsMail(Address sender, ByteString body, X500Name signer) {}
