package io.windlass.edge.resp;

import java.util.List;
import java.util.Locale;
import java.util.concurrent.atomic.AtomicLong;

/**
 * {@code CLIENT} and its subcommands, which set and query connection properties. Used on the
 * connection's event loop.
 */
final class ClientCommand {
    private static final AtomicLong IDS = new AtomicLong();

    private final long id = IDS.incrementAndGet();
    private String name = "";

    /** The connection id, unique within this process. */
    long id() {
        return id;
    }

    /** Clears the connection name. */
    void reset() {
        name = "";
    }

    /** Sets the connection name; returns false instead if it has spaces or control characters. */
    boolean setName(String wanted) {
        boolean isName = wanted.chars().allMatch(one -> one > ' ' && one != 0x7f);
        name = isName ? wanted : name;
        return isName;
    }

    /** Writes the reply to {@code CLIENT} with these arguments. */
    void answer(List<String> arguments, RespWriter writer) {
        if (arguments.isEmpty()) {
            writer.error(RespErrors.wrongCount("client"));
            return;
        }
        String about = arguments.get(0).toUpperCase(Locale.ROOT);
        String value = arguments.size() == 2 ? arguments.get(1) : "";
        switch (about) {
            case "ID" -> writer.integer(id);
            case "INFO", "LIST" -> writer.bulk(line());
            case "GETNAME" -> writeName(writer);
            case "SETNAME" -> ok(arguments.size() == 2 && setName(value), writer, about);
            case "SETINFO" -> ok(arguments.size() == 3, writer, about);
            case "NO-EVICT", "NO-TOUCH" -> ok(isSwitch(value), writer, about);
            case "REPLY" -> ok(value.equalsIgnoreCase("ON"), writer, about);
            case "TRACKING" -> ok(value.equalsIgnoreCase("OFF"), writer, about);
            default ->
                writer.error("ERR unknown subcommand '"
                        + arguments.get(0)
                        + "'. CLIENT takes ID, INFO, LIST, GETNAME, SETNAME, SETINFO,"
                        + " NO-EVICT and NO-TOUCH.");
        }
    }

    private void writeName(RespWriter writer) {
        if (name.isEmpty()) {
            writer.absent("name");
        } else {
            writer.bulk(name);
        }
    }

    private String line() {
        return "id=" + id + " name=" + name + " db=0 cmd=client\n";
    }

    private static boolean isSwitch(String word) {
        return word.equalsIgnoreCase("ON") || word.equalsIgnoreCase("OFF");
    }

    private static void ok(boolean isGood, RespWriter writer, String about) {
        if (isGood) {
            writer.simple("OK");
        } else if (about.equals("SETNAME")) {
            writer.error("ERR Client names cannot contain spaces, newlines or special characters.");
        } else {
            writer.error("ERR syntax error or unsupported value in CLIENT " + about);
        }
    }
}
