package io.windlass.server.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import io.windlass.edge.listener.SelfHandshake;
import io.windlass.server.process.Systemd;
import io.windlass.server.settings.Setting;
import io.windlass.server.settings.Settings;
import io.windlass.server.settings.SettingsReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The files that {@code windlass cluster} writes, and its calls of a stand-in for systemd. */
class ClusterSetupTest {
    @TempDir
    private Path directory;

    @BeforeEach
    void standIn() throws IOException {
        for (String name : List.of("systemctl", "systemd-notify")) {
            String script = "#!/bin/sh\necho \"$*\" >> %s/calls\necho 'ExecStart={ --settings %s ; }'\n"
                    .formatted(directory, file("b"));
            assertTrue(
                    Files.writeString(directory.resolve(name), script).toFile().setExecutable(true));
        }
    }

    @Test
    void aTokenCarriesTheSharedSettingsAndStartsTheUnit() throws IOException {
        Files.createDirectories(file("a").getParent());
        Path secret = Files.writeString(directory.resolve("secret"), "hush");
        Files.writeString(file("a"), "node.zone: east\nsmtp.password.file: " + secret);

        on("b", "join", init()).done();

        Settings joined = new SettingsReader().file(file("b")).settings();
        assertEquals("2", joined.text(Setting.NODE_ID));
        assertEquals("1=a.example:7100,2=[::1]:7100,c=c.example:7200", joined.text(Setting.PEERS_NODES));
        assertEquals("https://[::1]:8080", joined.text(Setting.HTTP_URL));
        assertEquals("hush", joined.text(Setting.SMTP_PASSWORD));
        assertTrue(joined.isDefault(Setting.NODE_ZONE));
        assertFalse(Files.readString(file("a")).contains("hush"));
        assertFalse(Files.exists(directory.resolve("b/tls/authority.key")));
        assertEquals(
                PosixFilePermissions.fromString("rw-------"),
                Files.getPosixFilePermissions(directory.resolve("a/tls/authority.key")));
        assertEquals(List.of("enable windlass.service", "restart --no-block windlass.service"), calls());
    }

    @Test
    void mistakesAreRefusedAndTheirRemediesWork() throws IOException {
        on("a", "init", "x", "x", "y").refused(2, "twice");
        String token = init();
        on("a", "init", "x", "y", "z").refused(2, "invite");
        on("a", "invite", "d.example").refused(2, "NAME=HOST");
        on("b", "invite", "d=d.example").refused(1, "windlass cluster init");
        on("b", "join", token.substring(0, token.length() - 4)).refused(2, "not whole");
        Files.writeString(Files.createDirectories(directory.resolve("b/data")).resolve("groups"), "money=1\n");
        on("b", "join", token).refused(2, "--fresh");
        Path aside = Files.createDirectory(directory.resolve("b/data.before-cluster"));
        on("b", "join", "--fresh", token).refused(2, "move it away");
        assertEquals(List.of(), calls());
        Files.delete(aside);
        assertFalse(Files.exists(file("b")));

        on(
                        "b",
                        "join",
                        "--fresh",
                        Files.writeString(directory.resolve("token"), token).toString())
                .done();
        assertTrue(Files.exists(directory.resolve("b/data.before-cluster/groups")));
        assertEquals("stop windlass.service", calls().get(0));
        String renewal = on("a", "invite", "2=[::1]").done().json().getString("token");
        assertTrue(on("b", "join", renewal).done().output().contains("renewed"));
    }

    @Test
    void aRepeatedJoinLeavesAMemberRunningWithItsData() throws IOException {
        String token = init();
        on("b", "join", "--fresh", token).done();
        Path groups = Files.createDirectories(directory.resolve("b/data")).resolve("groups");
        Files.writeString(groups, "money=1\n");

        on("b", "join", "--fresh", token).done();

        assertTrue(Files.exists(groups));
        assertFalse(calls().contains("stop windlass.service"));
    }

    @Test
    void furtherCertificatesComeFromTheSameAuthority() throws Exception {
        for (String node : List.of("a", "b")) {
            VerbRun.of("cluster", "certify", directory.toString(), node + "=" + node, "--alias=*.example.com")
                    .done();
        }

        for (String node : List.of("a", "b")) {
            certificate(node).verify(certificate("authority").getPublicKey());
        }
        VerbRun.of("cluster", "certify", directory.toString(), "authority=a").refused(2, "choose another");
    }

    @Test
    void onlyAUnitThatWaitsIsToldOfReadiness() throws IOException {
        new Systemd(Map.of("PATH", directory.toString())).ready();
        new Systemd(Map.of("PATH", directory.toString(), "NOTIFY_SOCKET", directory + "/socket")).ready();

        assertEquals(List.of("--ready"), calls());
    }

    private X509Certificate certificate(String name) throws Exception {
        return SelfHandshake.leaf(Buffer.buffer(Files.readAllBytes(directory.resolve(name + ".crt"))));
    }

    private List<String> calls() throws IOException {
        return Files.readAllLines(directory.resolve("calls")).stream()
                .filter(call -> !call.startsWith("show"))
                .toList();
    }

    /** Returns the token of the second node. */
    private String init() {
        return new JsonObject(on("a", "init", "a.example", "[::1]", "c=c.example:7200")
                        .done()
                        .output()
                        .split("\n", 2)[0])
                .getString("token");
    }

    private Path file(String host) {
        return directory.resolve(host + "/windlass.yaml");
    }

    private VerbRun on(String host, String... words) {
        return VerbRun.with(
                Map.of("PATH", directory.toString(), "WINDLASS_DATA_DIR", directory + "/" + host + "/data"),
                Stream.of(List.of("cluster"), List.of(words), List.of("--json", "--settings=" + file(host)))
                        .flatMap(List::stream)
                        .toArray(String[]::new));
    }
}
