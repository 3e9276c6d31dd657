package io.windlass.edge.node.outbound;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.net.NetClient;
import io.windlass.edge.node.outbound.SmtpConnection.Reply;
import io.windlass.kernel.effect.CallResult;
import io.windlass.kernel.effect.HttpOptions;
import io.windlass.kernel.effect.HttpOptions.Tls;
import io.windlass.kernel.effect.JsonMembers;
import io.windlass.kernel.effect.MailCall;
import io.windlass.kernel.effect.MailCall.Security;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * Hands one mail to a relay (RFC 5321), on one event loop. The mail client of Vert.x cannot connect
 * to an address that {@link Egress} has checked while it verifies the relay's name.
 */
final class SmtpExchange {
    private static final long TIMEOUT_SECONDS = 25;
    private static final int DELIVERED = 200;
    private static final int REFUSED = 400;

    private final NetClient client;
    private final Egress egress;
    private final MailCall call;
    private final MailCall.Relay relay;
    private final List<String> refused = new ArrayList<>();
    private SecretFiles files;
    private InetAddress address;
    private SmtpConnection connection;
    private boolean isOver;

    SmtpExchange(NetClient client, Egress egress, MailCall call) {
        this.client = client;
        this.egress = egress;
        this.call = call;
        this.relay = call.relay();
    }

    /** Sends the mail once {@code turn} has ended; the wait counts towards its time. */
    Future<CallResult> run(Vertx vertx, Future<?> turn) {
        HttpOptions.Login secrets =
                new HttpOptions.Basic(relay.login().secret(), relay.login().password());
        HttpOptions named = new HttpOptions(Optional.of(secrets), List.of(), relay.tls(), false);
        return turn.transform(end -> SecretFiles.read(vertx, call.tenant(), named))
                .compose(read -> {
                    files = read;
                    return egress.reachable(call.tenant(), relay.host());
                })
                .compose(this::connect)
                .compose(on -> greet(relay.security()))
                .compose(this::logIn)
                .compose(on -> connection.ask("MAIL FROM:<" + call.from() + ">"))
                .compose(reply -> positive(reply, "the sender"))
                .compose(on -> address(0))
                .compose(on -> refused.size() == call.to().size() ? outcome() : transfer())
                .timeout(TIMEOUT_SECONDS, TimeUnit.SECONDS)
                .andThen(end -> close());
    }

    private void close() {
        isOver = true;
        if (connection != null) {
            connection.ask("QUIT");
            connection.end("the mail is over");
        }
    }

    private Future<Void> connect(List<InetAddress> addresses) {
        if (isOver) {
            return Future.failedFuture("the time is over");
        }
        address = addresses.get(0);
        Future<Void> connected = client.connect(relay.port(), address.getHostAddress())
                .map(socket -> {
                    connection = new SmtpConnection(socket);
                    if (isOver) {
                        close();
                    }
                    return null;
                });
        return addresses.size() == 1
                ? connected
                : connected.recover(trouble -> connect(addresses.subList(1, addresses.size())));
    }

    /** Greets and encrypts; the result has the extensions of the relay. */
    private Future<Reply> greet(Security security) {
        return (security == Security.IMPLICIT ? secure() : Future.<Void>succeededFuture())
                .compose(on -> connection.reply())
                .compose(reply -> positive(reply, "the connection"))
                .compose(on -> hello())
                .compose(offer -> upgrade(security, offer));
    }

    private Future<Reply> hello() {
        return connection
                .ask("EHLO " + relay.hello())
                .compose(reply ->
                        reply.isPermanent() ? connection.ask("HELO " + relay.hello()) : Future.succeededFuture(reply))
                .compose(reply -> positive(reply, "the greeting"));
    }

    private Future<Reply> upgrade(Security security, Reply offer) {
        boolean isOffered = extension(offer, "STARTTLS").isPresent();
        if (security == Security.STARTTLS) {
            return isOffered ? startTls() : Future.failedFuture("the relay offers no STARTTLS");
        }
        if (security != Security.OPPORTUNISTIC || !isOffered) {
            return Future.succeededFuture(offer);
        }
        return startTls().recover(trouble -> {
            connection.end("TLS has failed");
            return connect(List.of(address)).compose(on -> greet(Security.NONE));
        });
    }

    private Future<Reply> startTls() {
        return connection
                .ask("STARTTLS")
                .compose(reply -> positive(reply, "STARTTLS"))
                .compose(on -> secure())
                .compose(on -> hello());
    }

    private Future<Void> secure() {
        Tls tls = files.inlined(relay.tls());
        if (relay.security() == Security.OPPORTUNISTIC && tls.authority().isEmpty()) {
            tls = new Tls(tls.authority(), tls.certificate(), tls.key(), tls.serverName(), true, tls.protocols());
        }
        String name = tls.serverName().isEmpty() ? relay.host() : tls.serverName();
        return connection
                .secure(egress.tls(tls), Network.NUMERIC.matcher(name).matches() ? null : name)
                .recover(trouble -> Future.failedFuture("TLS fails: " + trouble.getMessage()));
    }

    /** The parameters of an extension, in capitals. */
    private static Optional<List<String>> extension(Reply offer, String name) {
        return offer.lines().stream()
                .skip(1)
                .map(line -> List.of(line.toUpperCase(Locale.ROOT).split("[ =]+", -1)))
                .filter(words -> words.get(0).equals(name))
                .findFirst();
    }

    private Future<Reply> logIn(Reply offer) {
        Optional<List<String>> mechanisms = extension(offer, "AUTH");
        if (relay.login().user().isEmpty() || mechanisms.isEmpty()) {
            // A relay that wants a login after all refuses the sender or the recipients.
            return Future.succeededFuture(offer);
        }
        boolean isPrivate = connection.isSecure() || address.isLoopbackAddress();
        return new SmtpLogin(connection, relay.login(), files)
                .run(mechanisms.get(), isPrivate)
                .compose(reply -> positive(reply, "the login"));
    }

    /** Names the recipients from {@code index} on. One that is unknown does not stop the others. */
    private Future<Void> address(int index) {
        if (index == call.to().size()) {
            return Future.succeededFuture();
        }
        String to = call.to().get(index);
        return connection
                .ask("RCPT TO:<" + to + ">")
                .compose(reply -> isTaken(reply, to))
                .compose(on -> address(index + 1));
    }

    /** Notes a permanent refusal, and fails at a temporary one. */
    private Future<Boolean> isTaken(Reply reply, String what) {
        if (reply.isPermanent()) {
            refused.add(refusal(reply, what));
            return Future.succeededFuture(false);
        }
        return positive(reply, what).map(true);
    }

    private Future<CallResult> transfer() {
        return connection
                .ask("DATA")
                .compose(reply -> isTaken(reply, "the mail"))
                .compose(isReady -> isReady
                        ? connection.ask(stuffed()).compose(reply -> isTaken(reply, "the mail"))
                        : Future.succeededFuture(false))
                .compose(any -> outcome());
    }

    /** The content with the line ends and doubled dots of SMTP, and the dot that ends it. */
    private String stuffed() {
        StringBuilder text = new StringBuilder();
        call.content()
                .lines()
                .forEach(line -> text.append(line.startsWith(".") ? "." : "")
                        .append(line)
                        .append("\r\n"));
        return text.append('.').toString();
    }

    private Future<CallResult> outcome() {
        int status = refused.isEmpty() ? DELIVERED : REFUSED;
        return Future.succeededFuture(new CallResult(status, JsonMembers.NONE, String.join("; ", refused), 0));
    }

    private static Future<Reply> positive(Reply reply, String what) {
        return reply.isPositive() ? Future.succeededFuture(reply) : Future.failedFuture(refusal(reply, what));
    }

    private static String refusal(Reply reply, String what) {
        return "the relay refuses " + what + ": " + reply.words();
    }
}
