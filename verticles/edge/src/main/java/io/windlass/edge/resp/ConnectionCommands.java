package io.windlass.edge.resp;

import io.windlass.base.wire.Sink;
import io.windlass.edge.access.Caller;
import io.windlass.edge.access.Callers;
import io.windlass.edge.access.RefusedCredentials;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/**
 * Handles connection-level commands, such as authentication and protocol negotiation. Used on the
 * connection's event loop.
 */
final class ConnectionCommands {
    /** The connection-level commands that can be queued in a transaction. */
    static final Set<String> NAMES = Set.of(
            "AUTH",
            "CLIENT",
            "COMMAND",
            "CONFIG",
            "ECHO",
            "HELLO",
            "INFO",
            "PING",
            "READONLY",
            "READWRITE",
            "SELECT",
            "UNWATCH");

    private final Callers callers;
    private final ServerCommands server;
    private final String address;
    private final ClientCommand client = new ClientCommand();
    private Caller caller;
    private int version = RespWriter.RESP2;
    private boolean hasQuit;
    private boolean acceptsStaleReads;

    /** Starts unauthenticated, with RESP2; {@code address} is the client's. */
    ConnectionCommands(Callers callers, ServerCommands server, String address) {
        this.address = address;
        this.callers = callers;
        this.server = server;
        this.caller = callers.stranger();
    }

    /** The most recently authenticated caller, or the anonymous one. */
    Caller caller() {
        return caller;
    }

    /** Whether the connection must close, as after {@code QUIT} or when its key has ended. */
    boolean hasQuit() {
        return hasQuit || !caller.isValid();
    }

    /** Whether the client has sent {@code READONLY}, so that its reads may lack the newest writes of others. */
    boolean acceptsStaleReads() {
        return acceptsStaleReads;
    }

    /** The version that replies are written in. */
    int version() {
        return version;
    }

    /** Writes the reply to the command {@code name} (upper case), or an error if it is unknown. */
    void answer(String name, List<String> words, Sink out) {
        RespWriter writer = new RespWriter(out, version);
        List<String> arguments = words.subList(1, words.size());
        switch (name) {
            case "HELLO" -> hello(arguments, out);
            case "AUTH" -> authenticate(arguments, writer);
            case "QUIT" -> {
                writer.simple("OK");
                hasQuit = true;
            }
            case "RESET" -> reset(writer);
            // An HTTP request: disconnect before its body can be executed as commands.
            case "POST", "HOST:" -> hasQuit = true;
            default -> {
                if (caller.lacksKey()) {
                    writer.error(RespErrors.NO_KEY);
                } else {
                    answerKnown(name, words.get(0), arguments, writer);
                }
            }
        }
    }

    private void answerKnown(String name, String asSent, List<String> arguments, RespWriter writer) {
        switch (name) {
            case "PING" -> ping(arguments, writer);
            case "ECHO" -> echo(arguments, writer);
            case "SELECT" -> select(arguments, writer);
            case "READONLY", "READWRITE" -> chooseReads(name, arguments, writer);
            case "CLIENT" -> client.answer(arguments, writer);
            case "COMMAND" -> server.command(arguments, writer);
            case "CONFIG" -> server.config(arguments, writer);
            case "INFO" -> server.info(arguments, writer);
            default -> writer.error(RespErrors.unknown(asSent));
        }
    }

    private void reset(RespWriter writer) {
        caller = callers.stranger();
        version = RespWriter.RESP2;
        acceptsStaleReads = false;
        client.reset();
        writer.simple("RESET");
    }

    private void chooseReads(String name, List<String> arguments, RespWriter writer) {
        if (arguments.isEmpty()) {
            acceptsStaleReads = name.equals("READONLY");
            writer.simple("OK");
        } else {
            writer.error(RespErrors.wrongCount(name.toLowerCase(Locale.ROOT)));
        }
    }

    private static void ping(List<String> arguments, RespWriter writer) {
        if (arguments.isEmpty()) {
            writer.simple("PONG");
        } else if (arguments.size() == 1) {
            writer.bulk(arguments.get(0));
        } else {
            writer.error(RespErrors.wrongCount("ping"));
        }
    }

    private static void echo(List<String> arguments, RespWriter writer) {
        if (arguments.size() == 1) {
            writer.bulk(arguments.get(0));
        } else {
            writer.error(RespErrors.wrongCount("echo"));
        }
    }

    /** {@code HELLO [version [AUTH user key] [SETNAME name]]}. */
    private void hello(List<String> arguments, Sink out) {
        String wanted = arguments.isEmpty() ? Integer.toString(version) : arguments.get(0);
        if (!wanted.equals("2") && !wanted.equals("3")) {
            new RespWriter(out, version).error("NOPROTO unsupported protocol version");
            return;
        }
        int auth = index(arguments, "AUTH");
        if (auth > 0 && (auth + 2 >= arguments.size() || !isKnown(arguments.get(auth + 2)))) {
            new RespWriter(out, version).error(wrongKey());
            return;
        }
        if (caller.lacksKey()) {
            new RespWriter(out, version).error("NOAUTH HELLO needs a key: HELLO " + wanted + " AUTH default KEY");
            return;
        }
        int setName = index(arguments, "SETNAME");
        if (setName > 0 && setName + 1 < arguments.size()) {
            client.setName(arguments.get(setName + 1));
        }
        version = Integer.parseInt(wanted);
        RespWriter writer = new RespWriter(out, version);
        writer.map(7);
        writer.bulk("server");
        writer.bulk("windlass");
        writer.bulk("version");
        writer.bulk(ServerCommands.REDIS_VERSION);
        writer.bulk("proto");
        writer.integer(version);
        writer.bulk("id");
        writer.integer(client.id());
        writer.bulk("mode");
        writer.bulk("standalone");
        writer.bulk("role");
        writer.bulk("master");
        writer.bulk("modules");
        writer.array(0);
    }

    /** {@code AUTH [user] key}; the user name is ignored. */
    private void authenticate(List<String> arguments, RespWriter writer) {
        if (!arguments.isEmpty() && isKnown(arguments.get(arguments.size() - 1))) {
            writer.simple("OK");
        } else {
            writer.error(wrongKey());
        }
    }

    private boolean isKnown(String key) {
        Optional<Caller> known = callers.ofKey(key);
        known.ifPresent(found -> caller = found);
        if (known.isEmpty() && callers.isReady()) {
            callers.refused().add(RefusedCredentials.Port.REDIS, address);
        }
        return known.isPresent();
    }

    private static void select(List<String> arguments, RespWriter writer) {
        if (arguments.equals(List.of("0"))) {
            writer.simple("OK");
        } else {
            writer.error("ERR DB index is out of range: there is one database, 0");
        }
    }

    private static int index(List<String> arguments, String word) {
        for (int i = 0; i < arguments.size(); i++) {
            if (arguments.get(i).equalsIgnoreCase(word)) {
                return i;
            }
        }
        return -1;
    }

    private String wrongKey() {
        return !callers.isReady()
                ? "LOADING the node has not loaded its keys yet, or is out of sync"
                : "WRONGPASS invalid username-password pair or user is disabled.";
    }
}
