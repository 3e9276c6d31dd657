package io.windlass.server.admin;

import io.vertx.core.json.JsonObject;
import io.windlass.server.cli.ExitCode;
import io.windlass.server.cli.Subcommand;
import io.windlass.server.cli.TargetOptions;
import io.windlass.server.cli.VerbFailure;
import io.windlass.server.nodeapi.NodeApi;
import java.io.IOException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code windlass status}. */
@Command(
        name = "status",
        description = {
            "Shows a node, its partitions and its cluster.",
            "Exits with 0 if the node is ready, 3 if it is not, and 1 if it does not answer."
        })
public final class StatusVerb extends Subcommand {
    private static final int OK = 200;

    @Mixin
    private TargetOptions target;

    @Override
    protected void run() throws IOException {
        NodeApi node = target.connect(terminal());
        NodeApi.Response info = node.fetch("/v1/info");
        if (info.status() != OK || !"windlass".equals(info.json().getValue("name"))) {
            throw new IOException(node.address() + " is no Windlass node: " + info.detail());
        }
        NodeApi.Response ready = node.fetch("/health/ready");
        JsonObject status = JsonObject.of("address", node.address().toString(), "ready", ready.status() == OK);
        if (ready.status() != OK) {
            status.put("detail", ready.detail());
        }
        status.put("node", info.json());
        // Older nodes lack this route, and a probe has no key for it.
        NodeApi.Response cluster = node.fetch("/v1/cluster");
        if (cluster.status() == OK) {
            status.put("cluster", cluster.json());
        } else if (cluster.isDenied()) {
            terminal().err().println("the cluster is not shown: " + cluster.detail());
        }
        print(status, StatusText.of(status));
        if (ready.status() != OK) {
            throw new VerbFailure(ExitCode.UNSOUND, "the node is not ready: " + ready.detail());
        }
    }
}
