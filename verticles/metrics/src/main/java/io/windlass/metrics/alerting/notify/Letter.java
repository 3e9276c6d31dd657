package io.windlass.metrics.alerting.notify;

import io.windlass.kernel.effect.HttpCall;
import io.windlass.kernel.effect.MailCall;
import io.windlass.metrics.alerting.notify.Channel.Attempt;
import jakarta.mail.internet.InternetAddress;
import jakarta.mail.internet.MimeUtility;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A rendered mail. Texts are empty where it has none.
 *
 * @param to addresses as people write them, with commas between
 * @param headers beside the subject
 */
record Letter(String from, String to, String subject, Map<String, String> headers, String text, String html) {

    /** RFC 5322 allows lines of 998 characters, the name of a header included. */
    static final int LINE_CHARS_MAX = 900;

    private static final int WORD_CHARS_MAX = 52;
    private static final int RECIPIENTS_MAX = 50;

    private static final String ADDRESS = "[^\\s\\p{Cntrl}@<>,;\"]{1,64}@[A-Za-z0-9.-]{1,200}";

    /** {@code Name <a@b>} with or without quotes, or {@code a@b (comment)}, up to a comma. */
    private static final Pattern MAILBOX =
            Pattern.compile("\\s*+(?:(?:\"([^\"\\\\]{0,200}+)\"|([^\"<>,@\\\\]{0,200}+))\\s*+<("
                    + ADDRESS
                    + ")>|("
                    + ADDRESS
                    + ")(?:\\s*+\\([^()]{0,200}+\\))?)\\s*+(?:,\\s*+|$)");

    private record Mailbox(String name, String address) {
        String header() throws IOException {
            return name.isEmpty() ? address : new InternetAddress(address, name, Mime.CHARSET).toString();
        }
    }

    /**
     * The mailboxes of a list.
     *
     * @throws IllegalArgumentException if it is malformed, empty or too long
     */
    private static List<Mailbox> mailboxes(String list) {
        List<Mailbox> all = new ArrayList<>();
        Matcher next = MAILBOX.matcher(list);
        do {
            if (!next.lookingAt() || all.size() == RECIPIENTS_MAX) {
                throw new IllegalArgumentException("\""
                        + Texts.line(list, 200)
                        + "\" is not a list of 1 to "
                        + RECIPIENTS_MAX
                        + " mail addresses");
            }
            String name = next.group(1) == null ? next.group(2) : next.group(1);
            all.add(name == null ? new Mailbox("", next.group(4)) : new Mailbox(Texts.line(name, 200), next.group(3)));
            next.region(next.end(), list.length());
        } while (next.regionStart() < list.length());
        return all;
    }

    /** See {@link #mailboxes}. */
    static void check(String list) {
        mailboxes(list);
    }

    /** The call that sends it through the tenant's own relay, or else through the node's. */
    MailCall call(Attempt attempt, Optional<MailCall.Relay> own) throws IOException {
        MailCall.Relay relay =
                own.or(attempt.settings()::relay).orElseThrow(() -> new IOException("smtp.host is not set"));
        Mailbox sender = mailboxes(own.isPresent() ? from : attempt.settings().mailFrom())
                .get(0);
        List<Mailbox> recipients = mailboxes(to);
        String domain = sender.address().substring(sender.address().indexOf('@') + 1);
        Map<String, String> all = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        all.put(
                "Date",
                DateTimeFormatter.RFC_1123_DATE_TIME.format(
                        Instant.ofEpochMilli(attempt.nowMillis()).atOffset(ZoneOffset.UTC)));
        all.put("From", sender.header());
        all.put("To", header(recipients));
        all.put("Subject", header("Subject", subject));
        all.put("Message-ID", "<" + attempt.message().id() + "@" + domain + ">");
        all.put("X-Message-Id", attempt.message().id());

        for (Map.Entry<String, String> given : headers.entrySet()) {
            all.put(given.getKey(), header(given.getKey(), given.getValue()));
        }
        return new MailCall(
                own.isPresent() ? attempt.tenant() : HttpCall.OF_SETTINGS,
                relay,
                sender.address(),
                recipients.stream().map(Mailbox::address).toList(),
                Mime.content(all, text, html));
    }

    private static String header(List<Mailbox> mailboxes) throws IOException {
        List<String> all = new ArrayList<>();
        for (Mailbox mailbox : mailboxes) {
            all.add(mailbox.header());
        }
        return String.join(",\n ", all);
    }

    private static String header(String name, String value) throws IOException {
        String encoded = MimeUtility.encodeText(value, Mime.CHARSET, "B");
        if (encoded.equals(value)) {
            return value.contains("=?") ? encodedWords(value) : value;
        }
        return name.matches("(?i)from|to|cc|reply-to") ? header(mailboxes(value)) : encoded.replace(" ", "\n ");
    }

    /** Encodes ASCII that a reader could take for an encoded word. Angus Mail leaves all ASCII as it is. */
    private static String encodedWords(String ascii) {
        String lines = Base64.getMimeEncoder(WORD_CHARS_MAX, new byte[] {'\n'})
                .encodeToString(ascii.getBytes(StandardCharsets.US_ASCII));
        return String.join(
                "\n ", lines.lines().map(word -> "=?utf-8?B?" + word + "?=").toList());
    }
}
