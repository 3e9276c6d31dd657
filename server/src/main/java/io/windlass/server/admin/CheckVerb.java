package io.windlass.server.admin;

import io.vertx.core.json.JsonObject;
import io.windlass.server.admin.Checklist.CheckLine;
import io.windlass.server.cli.ExitCode;
import io.windlass.server.cli.Subcommand;
import io.windlass.server.cli.TargetOptions;
import io.windlass.server.cli.VerbFailure;
import io.windlass.server.nodeapi.NodeApi;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code windlass check}. */
@Command(
        name = "check",
        description = {
            "Tests whether a running cluster is fit for production, and gives a remedy for each fault.",
            "Needs the owner's key. Exits with 3 if a check fails; a warning does not count."
        })
public final class CheckVerb extends Subcommand {
    @Parameters(paramLabel = "ADDRESS", description = "every node of the cluster; by default the one of --target")
    private List<String> addresses = new ArrayList<>();

    @Mixin
    private TargetOptions target;

    @Override
    protected void run() throws IOException {
        List<NodeFacts> nodes = ask();
        if (nodes.isEmpty()) {
            throw new IOException("no node could be checked");
        }
        long clusters = nodes.stream()
                .map(node -> node.info().getString("cluster_id"))
                .filter(id -> !id.isEmpty())
                .distinct()
                .count();
        if (clusters > 1) {
            throw usage("these are nodes of different clusters: check one cluster at a time");
        }
        Checklist checklist = new Checklist(nodes, Instant.now().getEpochSecond());
        List<CheckLine> lines = checklist.lines();
        lines.forEach(line -> show(line, false));
        checklist.warnings().forEach(line -> show(line, true));
        long failed = lines.stream().filter(line -> !line.isOk()).count();
        if (failed > 0) {
            throw new VerbFailure(ExitCode.UNSOUND, failed + " of " + lines.size() + " checks have failed");
        }
    }

    /** A member that does not answer fails the first check, and the others are still judged. */
    private List<NodeFacts> ask() throws IOException {
        List<NodeFacts> nodes = new ArrayList<>();
        if (addresses.isEmpty() || target.isGiven()) {
            nodes.add(NodeFacts.ask(target.connect(terminal())));
        }
        for (String address : addresses) {
            NodeApi node = target.connectTo(terminal(), address);
            try {
                nodes.add(NodeFacts.ask(node));
            } catch (IOException e) {
                terminal().err().println(e.getMessage());
            }
        }
        return nodes;
    }

    private void show(CheckLine line, boolean isWarning) {
        JsonObject json = JsonObject.of("check", line.name(), "ok", line.isOk() || isWarning);
        if (line.isOk()) {
            print(json, "ok    " + line.name());
        } else {
            print(
                    json.put("nodes", line.failed()).put(isWarning ? "warning" : "remedy", line.remedy()),
                    (isWarning ? "WARN  " : "FAIL  ") + line.name() + " (node " + String.join(", ", line.failed())
                            + "): " + line.remedy());
        }
    }
}
