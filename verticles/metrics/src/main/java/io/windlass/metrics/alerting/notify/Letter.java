package io.windlass.metrics.alerting.notify;

import io.vertx.ext.mail.MailMessage;
import io.vertx.ext.mail.mailencoder.MailEncoder;
import io.windlass.kernel.effect.HttpCall;
import io.windlass.kernel.effect.MailCall;
import io.windlass.metrics.alerting.notify.Channel.Attempt;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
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
record Letter(
        String from,
        String to,
        String subject,
        Map<String, String> headers,
        String text,
        String html) {

    /** RFC 5322 allows lines of 998 characters, the name of a header included. */
    static final int LINE_CHARS_MAX = 900;

    private static final int RECIPIENTS_MAX = 50;

    /** RFC 2047 allows 75 characters in an encoded word. */
    private static final int WORD_CODE_POINTS = 11;

    private static final String ADDRESS = "[!-~&&[^@<>,;\"]]{1,64}@[A-Za-z0-9.-]{1,200}";

    /** {@code a@b}, or {@code Name <a@b>} with or without quotes, up to the next comma. */
    private static final Pattern MAILBOX =
            Pattern.compile(
                    "\\s*+(?:(?:\"([^\"\\\\]{0,200}+)\"|([^\"<>,@\\\\]{0,200}+))\\s*+<("
                            + ADDRESS
                            + ")>|("
                            + ADDRESS
                            + "))\\s*+(?:,\\s*+|$)");

    private record Mailbox(String name, String address) {
        String header() {
            if (name.isEmpty()) {
                return address;
            }
            return (isAscii(name) ? '"' + name + '"' : encoded(name)) + " <" + address + ">";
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
                throw new IllegalArgumentException(
                        "\""
                                + Texts.line(list, 200)
                                + "\" is not a list of 1 to "
                                + RECIPIENTS_MAX
                                + " mail addresses");
            }
            String name = next.group(1) == null ? next.group(2) : next.group(1);
            all.add(
                    name == null
                            ? new Mailbox("", next.group(4))
                            : new Mailbox(Texts.line(name, 200), next.group(3)));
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
                own.or(attempt.settings()::relay)
                        .orElseThrow(() -> new IOException("smtp.host is not set"));
        Mailbox sender = mailboxes(own.isPresent() ? from : attempt.settings().mailFrom()).get(0);
        List<Mailbox> recipients = mailboxes(to);
        MailMessage mail =
                new MailMessage()
                        .setText(text.isEmpty() ? null : wrappable(text))
                        .setHtml(html.isEmpty() ? null : wrappable(html));
        String domain = sender.address().substring(sender.address().indexOf('@') + 1);
        Map<String, String> all = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        all.put("From", sender.header());
        all.put("To", header(recipients));
        all.put("Subject", encoded(subject));
        all.put("Message-ID", "<" + attempt.message().id() + "@" + domain + ">");
        all.put("X-Message-Id", attempt.message().id());
        headers.forEach((name, value) -> all.put(name, header(name, value)));
        // The encoder refuses folded headers, so it gets only those that it would add itself.
        StringBuilder content = new StringBuilder();
        all.forEach(
                (name, value) -> {
                    if (name.matches("(?i)date|message-id")) {
                        mail.addHeader(name, value);
                    } else {
                        content.append(name).append(": ").append(value).append('\n');
                    }
                });
        return new MailCall(
                own.isPresent() ? attempt.tenant() : HttpCall.OF_SETTINGS,
                relay,
                sender.address(),
                recipients.stream().map(Mailbox::address).toList(),
                content.append(new MailEncoder(mail, domain).encode()).toString());
    }

    private static String header(List<Mailbox> mailboxes) {
        return String.join(",\n ", mailboxes.stream().map(Mailbox::header).toList());
    }

    private static String header(String name, String value) {
        boolean hasNames = name.matches("(?i)from|to|cc|reply-to") && !isAscii(value);
        return hasNames ? header(mailboxes(value)) : encoded(value);
    }

    /** The encoder wraps lines only in a text that is not ASCII, so such a text gains a space. */
    private static String wrappable(String body) {
        return body.lines().anyMatch(line -> line.length() > LINE_CHARS_MAX)
                ? body + '\u00a0'
                : body;
    }

    private static boolean isAscii(String line) {
        return line.chars().allMatch(next -> next >= ' ' && next <= '~');
    }

    private static String encoded(String line) {
        if (isAscii(line) && !line.contains("=?")) {
            return line;
        }
        int[] points = line.codePoints().toArray();
        List<String> words = new ArrayList<>();
        for (int i = 0; i < points.length; i += WORD_CODE_POINTS) {
            String word = new String(points, i, Math.min(WORD_CODE_POINTS, points.length - i));
            byte[] bytes = word.getBytes(StandardCharsets.UTF_8);
            words.add("=?UTF-8?B?" + Base64.getEncoder().encodeToString(bytes) + "?=");
        }
        return String.join("\n ", words);
    }
}
