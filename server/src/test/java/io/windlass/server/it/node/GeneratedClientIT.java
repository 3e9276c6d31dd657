package io.windlass.server.it.node;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import io.windlass.server.it.harness.Launch;
import io.windlass.server.it.harness.Packaged;
import io.windlass.server.it.harness.Program;
import io.windlass.server.it.harness.Project;
import io.windlass.server.it.harness.RunningServer;
import io.windlass.server.it.harness.ShortLived;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Clients that OpenAPI Generator makes of {@code /openapi.json} compile and can be used. */
@Tag("release")
@Tag("packages")
class GeneratedClientIT {
    private static final String PYTHON = System.getenv().getOrDefault("CLIENT_PYTHON", "python3");
    private static final Path SERVER = Project.root().resolve("server").resolve(Program.target());
    private static final String PRINTED = "25.00\ninsufficient-funds 25.00\n3000000000";

    @TempDir
    private Path directory;

    @Test
    void aJavaClientPaysIsRefusedAndReadsALeaderboard() throws Exception {
        String libraries = SERVER.resolve("generator/*") + File.pathSeparator + SERVER.resolve("lib/*");
        try (RunningServer node = Launch.on(directory.resolve("data")).startReady()) {
            // when
            Path client = generate(node, "java", "--library=native");
            List<String> compiler = new ArrayList<>(List.of("-nowarn", "-parameters", "-proc:none", "-cp", libraries));
            compiler.addAll(List.of("-d", directory.resolve("classes").toString()));
            try (Stream<Path> files = Files.walk(client.resolve("src/main/java"))) {
                files.map(Path::toString).filter(one -> one.endsWith(".java")).forEach(compiler::add);
            }
            jdk("javac", compiler);
            // then
            String classes = directory.resolve("classes") + File.pathSeparator + libraries;
            String program = program("Use.java").toString();
            String base = node.client().base().toString();
            assertEquals(PRINTED, jdk("java", List.of("-cp", classes, program, base)));
            walk(
                    node,
                    ShortLived.jdk(
                            "java", List.of("-cp", classes, program("Walk.java").toString())));
        }
    }

    @Test
    void aTypeScriptClientDoesTheSame() throws Exception {
        try (RunningServer node = Launch.on(directory.resolve("data")).startReady()) {
            // when
            generate(node, "typescript-fetch");
            compile(program("use.ts"));
            // then
            String program = directory.resolve("use.js").toString();
            String base = node.client().base().toString();
            assertEquals(PRINTED, run("node", List.of(program, base)));
            walk(node, List.of("node", program("walk.cjs").toString()));
        }
    }

    @Test
    void aPythonClientWorksOnEveryRouteOfTheWallet() throws Exception {
        try (RunningServer node = partitioned()) {
            generate(node, "python");

            walk(node, List.of(PYTHON, program("walk.py").toString()));
        }
    }

    @Test
    void aClientOfTheCompleteEditionSearchesAndReportsDecimals() throws Exception {
        try (RunningServer node = Launch.on(directory.resolve("data")).startReady()) {
            generateFrom(node.client().get("/openapi-complete.json").body(), "python");

            ProcessBuilder laps = new ProcessBuilder(
                    PYTHON, program("laps.py").toString(), node.client().base().toString());
            laps.environment().put("PYTHONPATH", directory.resolve("client").toString());

            assertEquals("0.3\nmonza", Packaged.run(laps));
        }
    }

    private RunningServer partitioned() throws IOException {
        return Launch.on(directory.resolve("data"))
                .with("groups.money.partitions=4")
                .startReady();
    }

    /** Calls every route of the wallet: as the script says, or else with the examples of its description. */
    private void walk(RunningServer node, List<String> command) throws Exception {
        ArrayNode calls = (ArrayNode)
                new ObjectMapper().readTree(program("wallet-calls.json").toFile());
        List<String> scripted = calls.findValuesAsText("operation");
        for (var operation : node.client().get("/openapi.json").json().findParents("operationId")) {
            String name = operation.get("operationId").asText();
            if (operation.at("/tags/0").asText().equals("wallet") && !scripted.contains(name)) {
                var call = calls.addObject().put("operation", name);
                call.set(
                        "body",
                        operation.at("/requestBody/content/application~1json").get("example"));
                for (var parameter : operation.path("parameters")) {
                    if (parameter.get("required").asBoolean()) {
                        call.withObjectProperty("parameters")
                                .set(parameter.get("name").asText(), parameter.at("/schema/examples/0"));
                    }
                }
            }
        }
        List<String> all = new ArrayList<>(command);
        all.add(node.client().base().toString());
        all.add(Files.writeString(directory.resolve("calls.json"), calls.toString())
                .toString());
        assertEquals("", Packaged.run(new ProcessBuilder(all)));
        node.client().get("/v1/accounts/alice").has("/posted", "41.50").has("/held", "1.00");
    }

    private void compile(Path source) throws Exception {
        Path compiler = Files.createDirectory(directory.resolve("compiler"));
        Packaged.run(new ProcessBuilder(ShortLived.jdk("jar", List.of("xf", SERVER + "/typescript.jar")))
                .directory(compiler.toFile()));
        List<String> options = new ArrayList<>(List.of(find(compiler, "tsc.js").toString(), "--ignoreConfig"));
        options.addAll(List.of("--strict", "--target", "es2022", "--module", "commonjs", "--skipLibCheck"));
        options.addAll(List.of("--lib", "es2022,dom,dom.iterable", source.toString()));
        assertEquals("", run("node", options));
    }

    /** Makes a client of the node's own description, into the directory of its program. */
    private Path generate(RunningServer node, String generator, String... options) throws Exception {
        return generateFrom(node.client().get("/openapi.json").body(), generator, options);
    }

    private Path generateFrom(String document, String generator, String... options) throws Exception {
        Path description = Files.writeString(directory.resolve("openapi.json"), document);
        Path client = directory.resolve("client");
        List<String> all = new ArrayList<>(List.of("-jar"));
        all.add(SERVER.resolve("openapi-generator-cli.jar").toString());
        all.addAll(List.of("generate", "--input-spec=" + description));
        all.addAll(List.of("--generator-name=" + generator, "--output=" + client));
        all.add("--global-property=apiDocs=false,modelDocs=false,apiTests=false,modelTests=false");
        all.addAll(List.of(options));
        jdk("java", all);
        return client;
    }

    private Path program(String name) throws IOException {
        try (InputStream program = getClass().getResourceAsStream("/clients/" + name)) {
            Files.copy(program, directory.resolve(name));
        }
        return directory.resolve(name);
    }

    private static Path find(Path place, String name) throws IOException {
        try (Stream<Path> files = Files.walk(place)) {
            return files.filter(file -> file.endsWith(name)).findFirst().orElseThrow();
        }
    }

    private static String jdk(String tool, List<String> arguments) throws Exception {
        return Packaged.run(new ProcessBuilder(ShortLived.jdk(tool, arguments)));
    }

    private static String run(String program, List<String> arguments) throws Exception {
        List<String> command = new ArrayList<>(List.of(program));
        command.addAll(arguments);
        return Packaged.run(new ProcessBuilder(command));
    }
}
