package io.windlass.server.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import io.windlass.edge.disk.FileView;
import io.windlass.edge.listener.SelfHandshake;
import io.windlass.server.it.harness.Project;
import io.windlass.server.process.Systemd;
import io.windlass.server.settings.Setting;
import io.windlass.server.settings.Settings;
import io.windlass.server.settings.SettingsReader;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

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
        Files.writeString(file("a"), "node.zone: east\ndirectory.listen: 10.0.0.1\nsmtp.password.file: " + secret);

        on("b", "join", init()).done();

        Settings joined = new SettingsReader().file(file("b")).settings();
        assertEquals("2", joined.text(Setting.NODE_ID));
        assertEquals("1=a.example:7100,2=[::1]:7100,c=c.example:7200", joined.text(Setting.PEERS_NODES));
        assertEquals("https://[::1]:8080", joined.text(Setting.HTTP_URL));
        assertEquals("hush", joined.text(Setting.SMTP_PASSWORD));
        assertTrue(joined.isDefault(Setting.NODE_ZONE));
        assertTrue(joined.isDefault(Setting.SECRETS_KEYS));
        assertTrue(joined.isDefault(Setting.DIRECTORY_LISTEN));
        assertFalse(Files.readString(file("a")).contains("hush"));
        assertFalse(Files.exists(directory.resolve("b/tls/authority.key")));
        assertEquals(
                PosixFilePermissions.fromString("rw-------"),
                Files.getPosixFilePermissions(directory.resolve("a/tls/authority.key")));
        assertEquals(List.of("enable windlass.service", "restart --no-block windlass.service"), calls());
    }

    @Test
    void sealMakesAKeyThatJoinCopiesIntoAFile() throws IOException {
        Files.createDirectories(file("a").getParent());
        Files.copy(Project.root().resolve("conf/windlass.yaml"), file("a"));

        String output = on("a", "init", "--seal", "a.example", "b.example", "c.example")
                .done()
                .output();
        on("b", "join", new JsonObject(output.split("\n", 2)[0]).getString("token"))
                .done();

        String key = Files.readString(directory.resolve("a/secrets.keys")).strip();
        assertTrue(output.contains("keep a copy of its own"), output);
        assertTrue(key.length() >= 32 && !output.contains(key));
        for (String host : List.of("a", "b")) {
            assertEquals(
                    List.of(key),
                    new SettingsReader().file(file(host)).settings().list(Setting.SECRETS_KEYS));
            assertFalse(Files.readString(file(host)).contains(key));
            assertFalse(Files.getPosixFilePermissions(directory.resolve(host + "/secrets.keys"))
                    .contains(PosixFilePermission.OTHERS_READ));
        }
    }

    @Test
    void aNodeThatHasSplitInvitesWithTheCountsOfItsFirstStart() throws IOException {
        Files.writeString(
                Files.createDirectories(directory.resolve("a/data")).resolve("groups"),
                "money=3\nqueue=1\nmoney.splits=1\nqueue.splits=2\n");

        on("b", "join", init()).done();

        Settings joined = new SettingsReader().file(file("b")).settings();
        assertEquals("3", joined.text(Setting.GROUPS_MONEY_PARTITIONS));
        assertEquals("1", joined.text(Setting.GROUPS_QUEUE_PARTITIONS));
    }

    @Test
    void initRefusesDataThatNoOtherNodeWouldCopy() throws IOException {
        Files.writeString(Files.createDirectories(directory.resolve("a/data")).resolve("groups"), "money=1\nqueue=1\n");

        on("a", "init", "x", "y", "z", "--set=systems=wallet").refused(2, "group queue");
        on("a", "init", "x", "y", "z", "--set=systems=queue").done();
    }

    @Test
    void mistakesAreRefusedAndTheirRemediesWork() throws IOException {
        on("a", "init", "x", "x", "y").refused(2, "twice");
        String token = init();
        on("a", "init", "x", "y", "z").refused(2, "invite");
        on("a", "invite", "d.example").refused(2, "NAME=HOST");
        on("a", "invite", "c=new.example").refused(2, "change that on every host");
        on("a", "invite", "d=d.example", "--hours=0").refused(2, "at least 1");
        on("b", "invite", "d=d.example").refused(1, "windlass cluster init");
        on("b", "join", token.substring(0, token.length() - 4)).refused(2, "not whole");
        Files.writeString(Files.createDirectories(directory.resolve("b/data")).resolve("groups"), "money=1\n");
        on("b", "join", token).refused(2, "--fresh");
        Path aside = Files.createFile(Files.createDirectory(directory.resolve("b/data/~before-cluster"))
                .resolve("groups"));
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
        assertTrue(Files.exists(directory.resolve("b/data/~before-cluster/groups")));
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
    void aFreshJoinEmptiesLinkedVolumesAndLeavesThemInPlace() throws IOException {
        Path volume = Files.createDirectories(directory.resolve("b/volume/lost+found"))
                .getParent();
        Path cheap =
                Files.createDirectories(directory.resolve("b/cheap/partitions")).getParent();
        Path data = Files.createSymbolicLink(directory.resolve("b/data"), volume);
        Files.createSymbolicLink(volume.resolve("archive"), cheap);
        Files.writeString(volume.resolve("groups"), "money=1\n");

        on("b", "join", "--fresh", init()).done();

        assertTrue(Files.exists(data.resolve("lost+found")));
        assertTrue(Files.exists(data.resolve("~before-cluster/groups")));
        assertTrue(Files.exists(data.resolve("archive/~before-cluster/partitions")));
        assertEquals(List.of(), new FileView(data).walk(""));
    }

    @Test
    void initChangesValuesWhereTheyStandAndKeepsEveryComment() throws IOException {
        String shipped = Files.readString(Project.root().resolve("conf/windlass.yaml"));
        Files.createDirectories(file("a").getParent());
        Files.writeString(file("a"), "# \uD83D\uDD11\n" + shipped);

        init();

        String written = Files.readString(file("a"));
        assertEquals(comments("# \uD83D\uDD11\n" + shipped), comments(written));
        assertTrue(written.contains("\n  host: \"0.0.0.0\"   # the address"), written);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "http:\n  keys: # all\n    - k # of Ann\n  # last\n  rate: 7",
                "{http: {keys: [k], rate: 7}} # flow",
                "  http.keys: k # indented\n  http.rate: 7\n",
                "http.keys: >- # folded\n  k\nhttp.rate: 7\n",
                "http.keys: &key k # anchored\nhttp.rate: 7\n...\n"
            })
    void settingsOfAnyLayoutKeepTheirValuesAndComments(String text) throws IOException {
        Files.createDirectories(file("a").getParent());
        Files.writeString(file("a"), text);

        init();

        Settings settings = new SettingsReader().file(file("a")).settings();
        assertEquals("7", settings.text(Setting.HTTP_RATE));
        assertEquals(2, settings.list(Setting.HTTP_KEYS).size());
        assertEquals(3, settings.list(Setting.PEERS_NODES).size());
        String written = Files.readString(file("a"));
        comments(text).forEach(comment -> assertTrue(written.contains(comment), written));
    }

    @Test
    void aHostWithANameListensEverywhere() {
        on("b", "join", init()).done();

        assertEquals(
                List.of("0.0.0.0", ""),
                Stream.of("a", "b")
                        .map(host ->
                                new SettingsReader().file(file(host)).settings().text(Setting.PEERS_LISTEN))
                        .toList());
    }

    @Test
    void aTokenExpiresAfterADayUnlessAReleaseMadeItWithoutAnEnd() throws Exception {
        byte[] packed = Base64.getUrlDecoder().decode(init().replace("windlass-join-", ""));
        JsonObject token = Buffer.buffer(new GZIPInputStream(new ByteArrayInputStream(packed)).readAllBytes())
                .toJsonObject();
        // A certificate begins a day before it is issued.
        Instant end = certificate("a/tls/node").getNotBefore().toInstant().plus(Duration.ofDays(2));
        assertEquals(
                0,
                Duration.between(end, Instant.ofEpochSecond(token.getLong("endSeconds", 0L)))
                        .toHours());

        String expired = text(token.put("endSeconds", 1));
        on("b", "join", expired).refused(2, "expired at 1970-01-01T00:00:01Z");
        assertFalse(Files.exists(file("b")));

        token.remove("endSeconds");
        on("b", "join", text(token)).done();
        assertTrue(on("b", "join", expired).done().output().contains("renewed"));
    }

    @Test
    void aFirstHostWithAUnitKeepsTheKeysOfTheOthers() {
        on("b", "init", "x", "y", "z").done();

        assertEquals(2, directory.resolve("b/tls/invited").toFile().list().length);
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

    private static String text(JsonObject token) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (GZIPOutputStream out = new GZIPOutputStream(bytes)) {
            out.write(token.toBuffer().getBytes());
        }
        return "windlass-join-" + Base64.getUrlEncoder().encodeToString(bytes.toByteArray());
    }

    private static List<String> comments(String yaml) {
        return yaml.lines()
                .filter(line -> line.contains("#"))
                .map(line -> line.substring(line.indexOf('#')))
                .toList();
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
