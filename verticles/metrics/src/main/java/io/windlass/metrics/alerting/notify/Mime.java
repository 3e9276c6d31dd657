package io.windlass.metrics.alerting.notify;

import jakarta.mail.MessagingException;
import jakarta.mail.Session;
import jakarta.mail.internet.MimeBodyPart;
import jakarta.mail.internet.MimeMessage;
import jakarta.mail.internet.MimeMultipart;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;

/** Writes mails with Angus Mail. */
final class Mime {
    static final String CHARSET = "utf-8";

    private Mime() {}

    /** The mail as text; an empty alternative is left out. */
    static String content(Map<String, String> encodedHeaders, String text, String html) throws IOException {
        MimeMessage mail = new MimeMessage((Session) null) {
            @Override
            protected void updateMessageID() {
                // The id is among the headers; the default one looks up the name of this host.
            }
        };
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        encodedHeaders.forEach(
                (name, value) -> bytes.writeBytes((name + ": " + value + "\n").getBytes(StandardCharsets.UTF_8)));
        try {
            if (html.isEmpty()) {
                mail.setText(text, CHARSET);
            } else if (text.isEmpty()) {
                mail.setText(html, CHARSET, "html");
            } else {
                mail.setContent(new MimeMultipart("alternative", part(text, "plain"), part(html, "html")));
            }
            mail.writeTo(bytes, encodedHeaders.keySet().toArray(String[]::new));
        } catch (MessagingException unwritable) {
            throw new IOException(unwritable);
        }
        return bytes.toString(StandardCharsets.UTF_8).replace("\r\n", "\n");
    }

    private static MimeBodyPart part(String body, String subtype) throws MessagingException {
        MimeBodyPart part = new MimeBodyPart();
        part.setText(body, CHARSET, subtype);
        return part;
    }
}
