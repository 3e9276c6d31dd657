package io.windlass.edge.kafkawire;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.message.SaslAuthenticateRequestData;
import org.apache.kafka.common.message.SaslAuthenticateResponseData;
import org.apache.kafka.common.message.SaslHandshakeRequestData;
import org.apache.kafka.common.message.SaslHandshakeResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;

/** Authenticates clients, which send their API key as the SASL PLAIN password (RFC 4616). */
final class SaslApis {
    private static final String PLAIN = "PLAIN";

    private SaslApis() {}

    static List<WireApi> all() {
        return List.of(
                new WireApi(ApiKeys.SASL_HANDSHAKE, 0, 1, Optional.empty(), SaslApis::handshake),
                new WireApi(ApiKeys.SASL_AUTHENTICATE, 0, 2, Optional.empty(), SaslApis::authenticate));
    }

    private static void handshake(WireCall call) {
        String mechanism = call.data(SaslHandshakeRequestData.class).mechanism();
        Errors error = PLAIN.equals(mechanism) ? Errors.NONE : Errors.UNSUPPORTED_SASL_MECHANISM;
        if (error == Errors.NONE && call.version() == 0) {
            call.session().expectRawToken();
        }
        call.answer(new SaslHandshakeResponseData().setErrorCode(error.code()).setMechanisms(List.of(PLAIN)));
    }

    private static void authenticate(WireCall call) {
        byte[] bytes = call.data(SaslAuthenticateRequestData.class).authBytes();
        SaslAuthenticateResponseData answer = new SaslAuthenticateResponseData();
        if (!authenticate(call.session(), bytes)) {
            if (!call.session().knowsAllKeys()) {
                call.session().hangUp();
                call.end();
                return;
            }
            answer.setErrorCode(Errors.SASL_AUTHENTICATION_FAILED.code())
                    .setErrorMessage("unknown or expired key: use an API key as the password");
        }
        call.answer(answer);
    }

    /** Authenticates by a PLAIN message, whose last part is the password. */
    static boolean authenticate(WireSession session, byte[] message) {
        String words = new String(message, StandardCharsets.UTF_8);
        return session.authenticate(words.substring(words.lastIndexOf('\0') + 1));
    }
}
