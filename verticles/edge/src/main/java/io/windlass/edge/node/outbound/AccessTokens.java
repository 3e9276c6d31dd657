package io.windlass.edge.node.outbound;

import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.windlass.kernel.effect.HttpCall;
import io.windlass.kernel.effect.HttpOptions;
import io.windlass.kernel.effect.HttpOptions.ClientGrant;
import io.windlass.kernel.effect.JsonMembers;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/** Gets tokens by the client credentials grant (RFC 6749, 4.4), and keeps them until they end. */
final class AccessTokens {
    private static final int TOKENS_MAX = 1_000;
    private static final int BYTES_MAX = 64 << 10;
    private static final long EARLY_SECONDS = 10;
    private static final long KEPT_SECONDS_MAX = 3_600;

    private final HttpExchanges exchanges;
    private final Map<Key, Future<Token>> tokens = new LinkedHashMap<>();

    private record Key(int tenant, ClientGrant grant) {}

    private record Token(String text, long endNanos) {}

    AccessTokens(HttpExchanges exchanges) {
        this.exchanges = exchanges;
    }

    /** The header {@code Authorization}. Callers share a request that is under way. */
    synchronized Future<String> authorization(int tenant, ClientGrant grant, long timeoutMillis) {
        Key key = new Key(tenant, grant);
        Future<Token> token = tokens.remove(key);
        if (token == null
                || token.failed()
                || (token.succeeded() && token.result().endNanos() - System.nanoTime() < 0)) {
            // Servers take the client's secret either in the header or in the form.
            token = ask(key, true, timeoutMillis).recover(refused -> ask(key, false, timeoutMillis));
        }
        tokens.put(key, token);
        if (tokens.size() > TOKENS_MAX) {
            tokens.remove(tokens.keySet().iterator().next());
        }
        return token.map(one -> "Bearer " + one.text())
                .recover(why -> Future.failedFuture("oauth2: no token: " + why.getMessage()));
    }

    private Future<Token> ask(Key key, boolean isInHeader, long timeoutMillis) {
        ClientGrant grant = key.grant();
        Map<String, String> form = new TreeMap<>(grant.parameters());
        form.putIfAbsent("grant_type", "client_credentials");
        Map<String, String> headers = new HashMap<>();
        headers.put("Content-Type", "application/x-www-form-urlencoded");
        if (isInHeader) {
            String login =
                    encoded(grant.id().text()) + ":" + encoded(grant.secret().text());
            headers.put("Authorization", Egress.basic(login));
        } else {
            form.put("client_id", grant.id().text());
            form.put("client_secret", grant.secret().text());
        }
        String body = form.entrySet().stream()
                .map(one -> encoded(one.getKey()) + "=" + encoded(one.getValue()))
                .collect(Collectors.joining("&"));
        HttpCall call = new HttpCall("POST", grant.url(), headers, body, key.tenant())
                .with(new HttpOptions(Optional.empty(), List.of(), grant.tls(), false));
        return exchanges
                .send(call, timeoutMillis, response -> ResponseBody.read(response, BYTES_MAX))
                .compose(AccessTokens::token);
    }

    private static Future<Token> token(Buffer answer) {
        JsonMembers members = Results.members(answer);
        long seconds = members.text("expires_in")
                .filter(text -> text.matches("\\d{1,9}"))
                .map(Long::valueOf)
                .or(() -> members.number("expires_in"))
                .orElse(KEPT_SECONDS_MAX);
        long kept = Math.min(seconds, KEPT_SECONDS_MAX) - EARLY_SECONDS;
        long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(kept);
        return members.text("access_token")
                .map(text -> Future.succeededFuture(new Token(text, end)))
                .orElseGet(() -> Future.failedFuture("the answer has no access_token"));
    }

    private static String encoded(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8);
    }
}
