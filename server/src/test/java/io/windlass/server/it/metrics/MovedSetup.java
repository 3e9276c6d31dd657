package io.windlass.server.it.metrics;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.vertx.core.json.JsonObject;
import io.windlass.base.client.FreePort;
import io.windlass.server.production.Commands;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;

/** A real Prometheus with a history and a real Alertmanager, with their target and receivers. */
final class MovedSetup implements AutoCloseable {
    static final long DAY_SECONDS = 86_400;
    static final String LOGIN = "admin:test";

    private static final Map<String, String> FILES = Map.of(
            "prometheus.yml",
            """
                    global:
                      scrape_interval: 1s
                      evaluation_interval: 1s
                      external_labels: {site: home, env: prod}
                    rule_files: [rules/*.yml]
                    scrape_configs:
                      - job_name: shop
                        authorization: {credentials_file: secrets/token}
                        static_configs: [{targets: ["OWN"], labels: {env: prod, key_file: a}}]
                        relabel_configs: [{target_label: instance, replacement: shop1}]
                        metric_relabel_configs:
                          - {source_labels: [__name__], regex: debug_.*, action: drop}
                    alerting:
                      alertmanagers: [{static_configs: [{targets: ["MANAGER"]}]}]
                    """,
            "rules/disk.yml",
            """
                    groups:
                      - name: disk
                        rules:
                          - {record: "job:disk_used:sum", expr: sum by (job) (disk_used)}
                          - {record: "job:quick", expr: 'sum by (job) (wait_bucket{le="1"})'}
                          - alert: DiskFull
                            expr: disk_used > 90
                            labels: {severity: page}
                            annotations: {summary: "{{ $labels.disk }} is at {{ $value }}"}
                    """,
            "alertmanager.yml",
            """
                    templates: [templates/*.tmpl]
                    route:
                      receiver: nobody
                      group_by: [alertname]
                      group_wait: 2s
                      group_interval: 1s
                      routes:
                        - {receiver: hook, matchers: [severity="page", site="home"], continue: true}
                        - {receiver: chat, match_re: {disk: a|b}}
                    receivers:
                      - name: nobody
                      - name: hook
                        webhook_configs: [{url: "http://OWN/hook"}]
                      - name: chat
                        slack_configs:
                          - api_url_file: DIRECTORY/secrets/slack
                            channel: "#ops"
                            text: '{{ template "lines" . }}'
                    """,
            "templates/team.tmpl",
            """
                    {{ define "lines" }}{{ range .Alerts }}
                    \t{{ .Annotations.summary }}; {{ end }}{{ end }}
                    """,
            "secrets/token",
            "sesame\n",
            "secrets/slack",
            "http://OWN/chat",
            "secrets/login",
            LOGIN + "\n",
            "web.yml",
            "basic_auth_users: {admin:" + " $2b$12$hNf2lSsxfm0.i4a.1kVpSOVyBCfIB51VRjgBUyv6kdnyTlgWj81Ay}");

    final String prometheus = "127.0.0.1:" + FreePort.next();
    final String manager = "127.0.0.1:" + FreePort.next();

    /** The notifications from Alertmanager, and from the node. */
    final List<String> fromManager = new CopyOnWriteArrayList<>();

    final List<String> fromNode = new CopyOnWriteArrayList<>();

    /** The page of the target. */
    volatile String page = "";

    private final Path directory;
    private final HttpServer own;
    private final List<Process> programs = new ArrayList<>();

    MovedSetup(Path directory) throws IOException {
        this.directory = directory;
        own = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        own.createContext("/", this::serve);
        own.start();
    }

    /** Starts both programs; Prometheus has the samples of a text in OpenMetrics. */
    void start(String history) throws IOException {
        for (Map.Entry<String, String> file : FILES.entrySet()) {
            Path path = directory.resolve(file.getKey());
            Files.createDirectories(path.getParent());
            Files.writeString(
                    path,
                    file.getValue()
                            .replace("OWN", "127.0.0.1:" + own.getAddress().getPort())
                            .replace("MANAGER", manager)
                            .replace("DIRECTORY", directory.toString()));
        }
        Files.writeString(directory.resolve("history"), history + "# EOF\n");
        Commands.run(directory, "promtool tsdb create-blocks-from openmetrics history".split(" ", -1));
        run("prometheus-alertmanager", manager, "alertmanager.yml --storage.path=alerts --cluster.listen-address=");
        run(
                "prometheus",
                prometheus,
                "prometheus.yml --storage.tsdb.path=data --web.config.file=web.yml"
                        + " --storage.remote.read-sample-limit=1000");
    }

    private void run(String program, String address, String rest) throws IOException {
        String line = program + " --web.listen-address=" + address + " --config.file=" + rest;
        programs.add(new ProcessBuilder(line.split(" ", -1))
                .directory(directory.toFile())
                .redirectError(directory.resolve(program + ".log").toFile())
                .start());
    }

    private void serve(HttpExchange exchange) throws IOException {
        String path = exchange.getRequestURI().getPath();
        boolean isAllowed = true;
        if (path.equals("/metrics")) {
            isAllowed = "Bearer sesame".equals(exchange.getRequestHeaders().getFirst("Authorization"));
        } else {
            String body = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
            String agent = "" + exchange.getRequestHeaders().getFirst("User-Agent");
            (agent.startsWith("Alertmanager/") ? fromManager : fromNode)
                    .add(path + " " + comparable(new JsonObject(body).getMap()));
        }
        byte[] answer = (path.equals("/metrics") ? page : "ok").getBytes(StandardCharsets.UTF_8);
        exchange.getResponseHeaders().add("Content-Type", "text/plain; version=0.0.4");
        exchange.sendResponseHeaders(isAllowed ? 200 : 401, answer.length);
        exchange.getResponseBody().write(answer);
        exchange.close();
    }

    /** A notification with sorted members, and without the times and addresses of its sender. */
    private static String comparable(Object json) {
        if (json instanceof Map<?, ?> members) {
            return members.entrySet().stream()
                    .filter(one -> !one.getKey().toString().matches("startsAt|endsAt|.*URL"))
                    .map(one -> one.getKey() + "=" + comparable(one.getValue()))
                    .sorted()
                    .toList()
                    .toString();
        }
        return json instanceof List<?> items
                ? items.stream().map(MovedSetup::comparable).toList().toString()
                : String.valueOf(json).replaceAll("http://\\S+", "URL");
    }

    @Override
    public void close() {
        programs.forEach(program -> program.destroyForcibly().onExit().join());
        own.stop(0);
    }
}
