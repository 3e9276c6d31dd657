package io.windlass.server.it.sameness;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.windlass.server.it.sameness.DrawnProgram.Line;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Hides what two nodes of one version, with the same partitions, answer differently: values that they draw, and values
 * that depend on when their background work runs. A member stays, so that its removal is noticed.
 */
final class DrawnValues {
    /** Each of their values gets an alias, so that two different ones stay different. */
    private static final List<String> DRAWN =
            List.of("reservation_id", "reconciliation_id", "key_id", "secret", "checkout_url", "silenceID");

    private static final List<String> OPAQUE = List.of("next_cursor", "receipt", "token", "lag_seconds");
    private static final List<String> SORTED_BY_DRAWN_IDS = List.of("/v1/keys", "/api/v2/silences");

    /** A consumer group loses a member after ten seconds of silence. */
    private static final List<String> OF_SESSIONS = List.of("members", "member", "member_count", "state", "rebalances");

    private static final String EVENTS = "/v1/events";
    private static final String JOURNAL = "/v1/audit/journal";
    private static final String STATEMENT = "/v1/accounts/{id}/statement";
    private static final List<String> LEDGER = List.of("/v1/accounts", "/v1/transfers", EVENTS, JOURNAL);

    /** They follow the order of the items in their list. */
    private static final List<String> RUNNING = List.of("from_balance", "to_balance", "balance_after", "balances");

    /** Payments and hotels open accounts and move money after they have answered. */
    private static final Pattern IN_BACKGROUND = Pattern.compile("\\b(payments|hotel)(:|%3A)");

    /** Background work writes to the logs too, so only the partition of a position is the same in each run. */
    private static final Pattern POSITION = Pattern.compile("(?<![\\w:])(\\d+):\\d+(?![\\w:])");

    private static final Pattern NUMBERED = Pattern.compile("\\b(dp_|msg_|payments:)\\d[\\d_]*");
    private static final Pattern API_KEY = Pattern.compile("windlass_[0-9a-f]{16}_[0-9a-f]{64}");
    private static final Pattern ADDRESS = Pattern.compile("127\\.0\\.0\\.1:\\d+");
    private static final Pattern ACCOUNT = Pattern.compile("_account\":\"([^\"]+)");
    private static final TextNode HIDDEN = TextNode.valueOf("~");

    private final Map<String, String> aliases = new LinkedHashMap<>();
    private final Map<String, Integer> counts = new HashMap<>();
    private final Set<String> accountsOfBatches = new HashSet<>();
    private final boolean isSpread;

    DrawnValues(int partitions) {
        this.isSpread = partitions > 1;
    }

    JsonNode hidden(Line line, ObjectNode answer) {
        if (!line.isRead()) {
            for (String member : DRAWN) {
                answer.findValues(member).stream()
                        .filter(JsonNode::isTextual)
                        .map(value -> value.asText().replaceFirst("^http.*/", ""))
                        .forEach(value -> aliases.computeIfAbsent(value, unknown -> alias(member + line.round())));
            }
        }
        if (line.path().endsWith("batch")) {
            ACCOUNT.matcher(line.body()).results().forEach(one -> accountsOfBatches.add(one.group(1)));
        }
        if (line.path().equals(JOURNAL) && answer.get("body") instanceof ArrayNode lines) {
            joinEntries(lines);
        }
        if (isSpread
                && line.isOf(STATEMENT)
                && !isRacing(line, HIDDEN)
                && answer.at("/body/rows") instanceof ArrayNode rows) {
            AllowedDifferences.sortLegs(rows);
        }
        return cleaned(line, "", answer);
    }

    /** The line with the node's own values in place of their aliases. */
    Line restored(Line line) {
        String target = line.target();
        for (Map.Entry<String, String> alias : aliases.entrySet()) {
            target = target.replace(alias.getValue(), alias.getKey());
        }
        return line.to(target);
    }

    /** Whether the place of an item in a list of the answer is drawn, undefined, or decided by a race. */
    boolean mayMove(Line line, String list, JsonNode item) {
        return line.isRead()
                && list.matches("/body(/\\w+)?")
                && (SORTED_BY_DRAWN_IDS.contains(line.path())
                        || line.path().equals("/v1/players")
                        || isRacing(line, item));
    }

    /** Partitions post the items of a batch and the legs of a group side by side. */
    private boolean isRacing(Line line, JsonNode item) {
        if (line.isOf(STATEMENT)) {
            String account = line.path().split("/", -1)[3].replace("%3A", ":");
            return IN_BACKGROUND.matcher(account).find() || (isSpread && accountsOfBatches.contains(account));
        }
        return line.isRead()
                && LEDGER.contains(line.path())
                && (isSpread || IN_BACKGROUND.matcher(item.toString()).find());
    }

    /** Such a balance has the position of the stripe whose partition has logged last. */
    private static boolean isStripedBalance(ObjectNode object) {
        return object.path("account_id").asText().contains(AllowedDifferences.BANK)
                && object.has("posted")
                && object.has("position");
    }

    private String alias(String name) {
        return "~" + name + "." + counts.merge(name, 1, Integer::sum) + "~";
    }

    /** Makes an item of each entry, whose postings are indented. */
    private static void joinEntries(ArrayNode lines) {
        StringBuilder text = new StringBuilder();
        lines.forEach(line -> text.append(line.asText()).append('\n'));
        lines.removeAll();
        Stream.of(text.toString().split("\n+(?![ \n])", -1)).forEach(lines::add);
    }

    private JsonNode cleaned(Line line, String member, JsonNode value) {
        boolean isOfSession =
                OF_SESSIONS.contains(member) && line.isRead() && line.path().startsWith("/v1/groups");
        if (isOfSession || (isSpread && member.equals("cut") && line.path().equals(EVENTS))) {
            return HIDDEN;
        }
        if (!value.isNull() && OPAQUE.contains(member)) {
            return TextNode.valueOf("~" + value.getNodeType() + "~");
        }
        if (value instanceof ObjectNode object) {
            if (RUNNING.stream().anyMatch(object::has) && isRacing(line, object)) {
                RUNNING.stream().filter(object::has).forEach(balance -> object.set(balance, HIDDEN));
            }
            if (isSpread && isStripedBalance(object)) {
                object.set("position", HIDDEN);
            }
            object.properties().forEach(one -> one.setValue(cleaned(line, one.getKey(), one.getValue())));
        } else if (value instanceof ArrayNode array) {
            for (int i = 0; i < array.size(); i++) {
                array.set(i, cleaned(line, "", array.get(i)));
            }
        }
        return value.isTextual() ? TextNode.valueOf(cleaned(value.asText())) : value;
    }

    private String cleaned(String original) {
        String text = API_KEY.matcher(original).replaceAll("~key~");
        for (Map.Entry<String, String> alias : aliases.entrySet()) {
            text = text.replace(alias.getKey(), alias.getValue());
        }
        text = NUMBERED.matcher(text).replaceAll("$1~");
        text = ADDRESS.matcher(text).replaceAll("~address~");
        return POSITION.matcher(text).replaceAll("$1:~");
    }
}
