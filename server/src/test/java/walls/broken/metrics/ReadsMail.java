package walls.broken.metrics;

import com.google.protobuf.ByteString;
import jakarta.mail.Address;

/** Metrics that names the libraries of mail and protobuf outside their packages. */
public record ReadsMail(Address sender, ByteString body) {}
