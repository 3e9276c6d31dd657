package io.windlass.server.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

class TargetOptionsTest {
    @Test
    void anOptionBeatsAVariableWhichBeatsTheSettings() throws IOException {
        Map<String, String> variables = Map.of("WINDLASS_TARGET", "b:2", "WINDLASS_HTTP_PORT", "3");
        assertEquals("https://a", address(variables, "--target", "https://a"));
        assertEquals("http://b:2", address(variables));
        assertEquals("http://127.0.0.1:3", address(Map.of("WINDLASS_HTTP_PORT", "3", "WINDLASS_OTHER", "x")));
        assertEquals("http://[::1]:8080", address(Map.of("WINDLASS_HTTP_HOST", "::1")));
        assertEquals(
                "https://127.0.0.1:8080",
                address(Map.of("WINDLASS_HTTP_HOST", "0.0.0.0", "WINDLASS_HTTP_TLS_CERTIFICATE", "a")));
    }

    @Test
    void anAddressThatIsNoneIsRefusedAsWrongUsage() {
        for (String wrong : List.of("host", "a b:1", "a:70000", "ftp://a:1", "http://u:p@a:1", "")) {
            VerbFailure failure = assertThrows(VerbFailure.class, () -> address(Map.of(), "--target", wrong), wrong);
            assertEquals(ExitCode.USAGE, failure.code());
        }
    }

    private static String address(Map<String, String> variables, String... arguments) throws IOException {
        return CommandLine.populateCommand(new TargetOptions(), arguments)
                .address(new Terminal(System.out, System.err, variables))
                .toString();
    }
}
