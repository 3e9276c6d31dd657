package io.windlass.metrics.api;

import io.windlass.edge.http.handler.DescribedHandler;
import io.windlass.edge.http.openapi.DescribedPath;
import io.windlass.kernel.endpoint.Endpoint.Scope;
import io.windlass.metrics.alerting.AlertManagerApi;
import io.windlass.metrics.alerting.AlertRequest;
import io.windlass.metrics.alerting.AlertResponse;
import io.windlass.metrics.alerting.AlertRounds;
import io.windlass.metrics.alerting.PartsApi;
import io.windlass.metrics.alerting.RulesApi;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/** The addresses of alerts: those of Windlass, of Prometheus and of Alertmanager. */
public final class AlertHandlers {
    /** The leader answers this path, since only it knows the health of the rules. */
    private static final String RULES = "/api/v1/rules";

    private static final int BODY_BYTES = 1 << 20;
    private static final int OK = 200;

    private final ApiHandler.Shared shared;
    private final ApiForwarder forwarder;
    private final List<DescribedHandler> all = new ArrayList<>();

    public AlertHandlers(
            ApiHandler.Shared shared, AlertRounds rounds, ApiForwarder forwarder, String version) {
        this.forwarder = forwarder;
        this.shared = shared;
        RulesApi rules = new RulesApi(rounds);
        own(new PartsApi(rounds), rules);
        add(
                path("GET " + RULES, "Lists rules, as Prometheus does")
                        .may(
                                "type",
                                "rule_name[]",
                                "rule_group[]",
                                "file[]",
                                "match[]",
                                "exclude_alerts"),
                Scope.READ,
                rules::rules);
        add("GET /api/v1/alerts", "Lists alerts, as Prometheus does", Scope.READ, rules::alerts);
        foreign(new AlertManagerApi(rounds, version));
    }

    public List<DescribedHandler> all() {
        return List.copyOf(all);
    }

    private void own(PartsApi parts, RulesApi rules) {
        String file = "/v1/alert-rules/{name}";
        add("GET /v1/alert-rules", "Lists the rules", Scope.READ, parts::rules);
        add("GET " + file, "Reads the rules of a name", Scope.READ, parts::rules);
        add("PUT " + file, "Puts rules under a name", Scope.OPERATE, parts::putRules);
        add("DELETE " + file, "Removes the rules of a name", Scope.OPERATE, parts::removeRules);
        add(
                "POST /v1/alert-rules/backtest",
                "Tells when a rule would have fired",
                Scope.READ,
                rules::backtest);
        String receiver = "/v1/receivers/{name}";
        add("GET /v1/receivers", "Lists the receivers", Scope.OPERATE, parts::receivers);
        add("PUT " + receiver, "Puts a receiver", Scope.OPERATE, parts::putReceiver);
        add("DELETE " + receiver, "Removes a receiver", Scope.OPERATE, parts::removeReceiver);
        add(
                "POST " + receiver + "/test",
                "Sends a test to a receiver",
                Scope.OPERATE,
                parts::testReceiver);
        String route = "/v1/routes/{name}";
        add("GET /v1/routes", "Lists the routes", Scope.READ, parts::routes);
        add("PUT " + route, "Puts a route", Scope.OPERATE, parts::putRoute);
        add("DELETE " + route, "Removes a route", Scope.OPERATE, parts::removeRoute);
        String inhibition = "/v1/inhibitions/{name}";
        add("GET /v1/inhibitions", "Lists the inhibitions", Scope.READ, parts::inhibitions);
        add("PUT " + inhibition, "Puts an inhibition", Scope.OPERATE, parts::putInhibition);
        add(
                "DELETE " + inhibition,
                "Removes an inhibition",
                Scope.OPERATE,
                parts::removeInhibition);
    }

    private void foreign(AlertManagerApi manager) {

        String silence = "/api/v2/silence/{name}";
        add("GET /api/v2/status", "Reads the version", Scope.READ, manager::status);
        add("GET /api/v2/receivers", "Names the receivers", Scope.READ, manager::receivers);
        add(
                path("GET /api/v2/alerts", "Lists the alerts that fire")
                        .may("filter", "active", "silenced", "inhibited", "receiver"),
                Scope.READ,
                manager::alerts);
        add(
                path("POST /api/v2/alerts", "Takes alerts of other programs").answers(OK, ""),
                Scope.WRITE,
                manager::post);
        add(
                path("GET /api/v2/alerts/groups", "Lists alerts by receiver")
                        .may("filter", "active", "silenced", "inhibited"),
                Scope.READ,
                manager::groups);
        add(
                path("GET /api/v2/silences", "Lists the silences").may("filter"),
                Scope.READ,
                manager::silences);
        add("POST /api/v2/silences", "Puts a silence", Scope.OPERATE, manager::postSilence);
        add("GET " + silence, "Reads a silence", Scope.READ, manager::silence);
        add(
                path("DELETE " + silence, "Ends a silence").answers(OK, ""),
                Scope.OPERATE,
                manager::expire);
    }

    private static DescribedPath path(String endpoint, String summary) {
        return DescribedPath.of("alerts", endpoint, summary);
    }

    private void add(
            String endpoint,
            String summary,
            Scope scope,
            Function<AlertRequest, AlertResponse> call) {
        add(path(endpoint, summary), scope, call);
    }

    private void add(DescribedPath path, Scope scope, Function<AlertRequest, AlertResponse> call) {
        boolean hasBody = path.method().equals("PUT") || path.method().equals("POST");
        ApiHandler.Call own = new AlertCall(call, path.path().startsWith("/api/"));
        ApiHandler.Call led = path.path().equals(RULES) ? forwarder.byLeader(RULES, own) : own;
        all.add(
                new DescribedHandler(
                        hasBody ? path.takes(DescribedPath.JSON) : path,
                        new ApiHandler(shared, scope, hasBody ? BODY_BYTES : 0, led)));
    }
}
