package io.windlass.metrics.api;

import io.windlass.edge.http.handler.DescribedHandler;
import io.windlass.edge.http.openapi.DescribedPath;
import io.windlass.kernel.endpoint.Endpoint.Scope;
import io.windlass.metrics.alerting.AlertManagerApi;
import io.windlass.metrics.alerting.AlertRequest;
import io.windlass.metrics.alerting.AlertResponse;
import io.windlass.metrics.alerting.AlertRounds;
import io.windlass.metrics.alerting.AlertmanagerConfigApi;
import io.windlass.metrics.alerting.Entries;
import io.windlass.metrics.alerting.PartsApi;
import io.windlass.metrics.alerting.ReceiversApi;
import io.windlass.metrics.alerting.RulesApi;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.regex.Pattern;

/** The addresses of alerts: those of Windlass, of Prometheus and of Alertmanager. */
public final class AlertHandlers {
    /** The leader answers these lists, since only it knows the newest evaluations. */
    private static final Pattern EVALUATED = Pattern.compile("/api/v./(rules|alerts.*)");

    /** The paths of the documents that people edit. */
    private static final Pattern DEFINITION = Pattern.compile("/v1/(.*\\{name}|.*-config)");

    private static final int BODY_BYTES = 1 << 20;

    /** Prometheus posts a few alerts at a time; other senders post all of a storm at once. */
    private static final int ALERTS_BYTES = 4 << 20;

    private static final int OK = 200;

    private final ApiHandler.Shared shared;
    private final ApiForwarder forwarder;
    private final Entries entries;

    /** The GET of each definition, by path; it is added before its PUT and DELETE. */
    private final Map<String, ApiHandler.Call> readers = new HashMap<>();

    private final List<DescribedHandler> all = new ArrayList<>();

    public AlertHandlers(ApiHandler.Shared shared, AlertRounds rounds, ApiForwarder forwarder, String version) {
        this.forwarder = forwarder;
        this.shared = shared;
        this.entries = rounds.entries();
        RulesApi rules = new RulesApi(rounds);
        PartsApi parts = new PartsApi(rounds);
        own(parts, rules);
        receivers(new ReceiversApi(rounds), parts);
        add(
                path("GET /api/v1/rules", "Lists rules, as Prometheus does")
                        .may("type", "rule_name[]", "rule_group[]", "file[]", "match[]", "exclude_alerts"),
                Scope.READ,
                rules::rules);
        add("GET /api/v1/alerts", "Lists alerts, as Prometheus does", Scope.READ, rules::alerts);
        config(new AlertmanagerConfigApi(rounds));
        foreign(new AlertManagerApi(rounds, version));
    }

    public List<DescribedHandler> all() {
        return List.copyOf(all);
    }

    private void own(PartsApi parts, RulesApi rules) {
        String file = "/v1/alert-rules/{name}";
        add(path("GET /v1/alert-rules", "Lists the rules").may("limit", "cursor"), Scope.READ, parts::ruleFiles);
        add("GET " + file, "Reads a rule file", Scope.READ, parts::rules);
        add(path("PUT " + file, "Creates or replaces a rule file").may("dry_run"), Scope.OPERATE, parts::putRules);
        add("DELETE " + file, "Deletes a rule file", Scope.OPERATE, parts::removeRules);
        // A backtest answers any query, and reads no alert.
        ApiHandler.Shared samples = new ApiHandler.Shared("metrics", shared.gate(), shared.bodies(), shared.workers());
        ApiHandler.Call backtest =
                forwarder.byHolder("backtest", shared.workers(), new AlertCall(rules::backtest, false));
        all.add(new ApiHandler(samples, Scope.READ, BODY_BYTES, backtest)
                .at(path("POST /v1/alert-rules/backtest", "Backtests an alerting rule on stored samples")
                        .takes(DescribedPath.JSON)));
        String route = "/v1/routes/{name}";
        add(path("GET /v1/routes", "Lists the routes").may("limit", "cursor"), Scope.READ, parts::routes);
        add("GET " + route, "Reads a route", Scope.READ, parts::route);
        add("PUT " + route, "Creates or replaces a route", Scope.OPERATE, parts::putRoute);
        add("DELETE " + route, "Deletes a route", Scope.OPERATE, parts::removeRoute);
        String inhibition = "/v1/inhibitions/{name}";
        add(
                path("GET /v1/inhibitions", "Lists the inhibition rules").may("limit", "cursor"),
                Scope.READ,
                parts::inhibitions);
        add("GET " + inhibition, "Reads an inhibition rule", Scope.READ, parts::inhibition);
        add("PUT " + inhibition, "Creates or replaces an inhibition rule", Scope.OPERATE, parts::putInhibition);
        add("DELETE " + inhibition, "Deletes an inhibition rule", Scope.OPERATE, parts::removeInhibition);
    }

    private void receivers(ReceiversApi receivers, PartsApi parts) {
        String receiver = "/v1/receivers/{name}";
        add(path("GET /v1/receivers", "Lists the receivers").may("limit", "cursor"), Scope.OPERATE, receivers::list);
        add("GET " + receiver, "Reads a receiver", Scope.OPERATE, receivers::get);
        add("PUT " + receiver, "Creates or replaces a receiver", Scope.OPERATE, receivers::put);
        add("DELETE " + receiver, "Deletes a receiver", Scope.OPERATE, parts::removeReceiver);
        add("POST " + receiver + "/test", "Sends a test notification to a receiver", Scope.OPERATE, receivers::test);
        String file = "/v1/alert-templates/{name}";
        add(
                path("GET /v1/alert-templates", "Lists the template files of notifications")
                        .may("limit", "cursor"),
                Scope.OPERATE,
                receivers::templates);
        add("GET " + file, "Reads a template file", Scope.OPERATE, receivers::template);
        add("PUT " + file, "Creates or replaces a template file", Scope.OPERATE, receivers::putTemplate);
        add("DELETE " + file, "Deletes a template file", Scope.OPERATE, parts::removeTemplate);
    }

    private void config(AlertmanagerConfigApi config) {
        String file = " /v1/alertmanager-config";
        add("GET" + file, "Reads the alertmanager.yml, without secrets", Scope.OPERATE, config::get);
        add(path("PUT" + file, "Replaces the alertmanager.yml").may("dry_run"), Scope.OPERATE, config::put);
        add("DELETE" + file, "Deletes the alertmanager.yml", Scope.OPERATE, config::remove);
    }

    private void foreign(AlertManagerApi manager) {
        String silence = "/api/v2/silence/{name}";
        add("GET /api/v2/status", "Reads the version", Scope.READ, manager::status);
        add("GET /api/v2/receivers", "Lists the names of the receivers", Scope.READ, manager::receivers);
        add(
                path("GET /api/v2/alerts", "Lists the firing alerts")
                        .may("filter", "active", "silenced", "inhibited", "receiver"),
                Scope.READ,
                manager::alerts);
        add(
                path("POST /api/v2/alerts", "Receives alerts from Prometheus and other clients")
                        .answers(OK, ""),
                Scope.WRITE,
                manager::post);
        add(
                path("GET /api/v2/alerts/groups", "Lists the alert groups")
                        .may("filter", "active", "silenced", "inhibited", "muted", "receiver"),
                Scope.READ,
                manager::groups);
        add(path("GET /api/v2/silences", "Lists the silences").may("filter"), Scope.READ, manager::silences);
        add("POST /api/v2/silences", "Creates or updates a silence", Scope.OPERATE, manager::postSilence);
        add("GET " + silence, "Reads a silence", Scope.READ, manager::silence);
        add(path("DELETE " + silence, "Expires a silence").answers(OK, ""), Scope.OPERATE, manager::expire);
    }

    private static DescribedPath path(String endpoint, String summary) {
        return DescribedPath.of("alerts", endpoint, summary);
    }

    private void add(String endpoint, String summary, Scope scope, Function<AlertRequest, AlertResponse> call) {
        add(path(endpoint, summary), scope, call);
    }

    private void add(DescribedPath path, Scope scope, Function<AlertRequest, AlertResponse> call) {
        boolean hasBody = path.method().equals("PUT") || path.method().equals("POST");
        ApiHandler.Call here = new AlertCall(call, path.path().startsWith("/api/"));

        ApiHandler.Call led =
                !hasBody && EVALUATED.matcher(path.path()).matches() ? forwarder.byLeader(path.path(), here) : here;
        int bytes = path.path().equals("/api/v2/alerts") ? ALERTS_BYTES : BODY_BYTES;
        ApiHandler handler = new ApiHandler(shared, scope, hasBody ? bytes : 0, led);
        if (DEFINITION.matcher(path.path()).matches()) {
            readers.putIfAbsent(path.path(), here);
            handler = path.method().equals("GET")
                    ? handler.tagged()
                    : handler.guardedBy(entries, readers.get(path.path()));
        }
        all.add(handler.at(hasBody ? path.takes(DescribedPath.JSON) : path));
    }
}
