package io.windlass.server.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.windlass.server.it.harness.ShortLived;
import io.windlass.server.settings.Setting;
import io.windlass.server.settings.SettingsReader;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * One loopback server stands in for S3, STS, and the metadata services of instances and containers. The client runs
 * in a process whose whole environment and home the test makes, so it finds no real credentials and no real service.
 */
@Tag("full")
class S3CredentialsIT {
    private static final String ROLE = """
            {"AccessKeyId":"%s","SecretAccessKey":"s","Token":"t","Expiration":"2999-01-01T00:00:00Z"}""";
    private static final String ASSUMED = """
            <AssumeRoleWithWebIdentityResponse><AssumeRoleWithWebIdentityResult><Credentials>
            <AccessKeyId>web</AccessKeyId><SecretAccessKey>s</SecretAccessKey><SessionToken>t</SessionToken>
            <Expiration>2999-01-01T00:00:00Z</Expiration>
            </Credentials></AssumeRoleWithWebIdentityResult></AssumeRoleWithWebIdentityResponse>""";

    private final List<String> requests = new CopyOnWriteArrayList<>();
    private HttpServer standIn;
    private String address;

    @TempDir
    Path home;

    /** Deletes one object, with the settings of its environment. */
    public static final class Deleter {
        private Deleter() {}

        public static void main(String[] arguments) throws IOException {
            SettingsReader reader = new SettingsReader().environment(System.getenv());
            new StorePlaces(reader::settings, System.getenv())
                    .at("s3://ledger/a")
                    .delete("b");
        }
    }

    @BeforeEach
    void start() throws IOException {
        standIn = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        standIn.createContext("/", this::answer);
        standIn.start();
        address = "http://127.0.0.1:" + standIn.getAddress().getPort();
    }

    @AfterEach
    void stop() {
        standIn.stop(0);
    }

    @Test
    void theRoleOfTheInstanceSignsRequests() throws Exception {
        assertSignedBy("instance", run("sdk", Map.of()));
    }

    @Test
    void theRoleOfAContainerSignsRequests() throws Exception {
        assertSignedBy("container", run("sdk", Map.of("AWS_CONTAINER_CREDENTIALS_FULL_URI", address + "/container")));
    }

    @Test
    void theRoleOfAWebIdentitySignsRequests() throws Exception {
        String token = Files.writeString(home.resolve("token"), "token").toString();
        String role = "arn:aws:iam::123456789012:role/ledger";

        assertSignedBy("web", run("sdk", Map.of("AWS_WEB_IDENTITY_TOKEN_FILE", token, "AWS_ROLE_ARN", role)));
    }

    @Test
    void byDefaultNoServiceIsAskedForCredentials() throws Exception {
        String output = run(Setting.S3_CREDENTIALS.defaultValue(), Map.of());

        assertTrue(output.contains("s3.credentials=sdk for a role"), output);
        assertEquals(List.of(), requests);
    }

    @Test
    void aKeyBesideTheSourcesOfTheSdkIsRefused() throws Exception {
        String output = run("sdk", Map.of("WINDLASS_S3_KEY", "k"));

        assertTrue(output.contains("remove s3.key"), output);
    }

    private void assertSignedBy(String key, String output) {
        String signed = "/ledger/a/b AWS4-HMAC-SHA256 Credential=" + key + "/";
        assertTrue(requests.stream().anyMatch(one -> one.startsWith(signed)), requests + output);
    }

    private String run(String credentials, Map<String, String> more) throws IOException, InterruptedException {
        // With an empty file of hosts, no name resolves.
        String hosts = "-Djdk.net.hosts.file=" + Files.createFile(home.resolve("hosts"));
        List<String> arguments = List.of(
                hosts, "-Duser.home=" + home, "-cp", System.getProperty("java.class.path"), Deleter.class.getName());
        Path log = home.resolve("log");
        ProcessBuilder client = new ProcessBuilder(ShortLived.jdk("java", arguments));
        Map<String, String> variables = client.environment();
        variables.clear();
        variables.put("AWS_EC2_METADATA_SERVICE_ENDPOINT", address);
        variables.put("AWS_CONTAINER_SERVICE_ENDPOINT", address);
        variables.put("AWS_ENDPOINT_URL_STS", address);
        variables.put("AWS_ENDPOINT_URL", address);
        variables.put("AWS_REGION", "eu-central-1");
        variables.put("WINDLASS_S3_CREDENTIALS", credentials);
        variables.putAll(more);
        client.redirectErrorStream(true).redirectOutput(log.toFile()).start().waitFor();
        return Files.readString(log);
    }

    private void answer(HttpExchange exchange) throws IOException {
        String path = exchange.getRequestURI().getPath();
        requests.add(path + " " + exchange.getRequestHeaders().getFirst("Authorization"));
        String body = switch (path) {
            case "/" -> ASSUMED;
            case "/container" -> ROLE.formatted("container");
            case "/latest/api/token", "/latest/meta-data/iam/security-credentials/" -> "ledger";
            case "/latest/meta-data/iam/security-credentials/ledger" -> ROLE.formatted("instance");
            default -> "";
        };
        try (exchange) {
            exchange.sendResponseHeaders(200, 0);
            exchange.getResponseBody().write(body.getBytes(StandardCharsets.UTF_8));
        }
    }
}
