package io.windlass.server.cli;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.server.Verbs;
import io.windlass.server.it.harness.Project;
import io.windlass.server.manual.PageCommands;
import io.windlass.server.process.BuildInfo;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

class VerbsTest {
    private static CommandLine parser() {
        return Verbs.parser(new Terminal(System.out, System.err, Map.of()));
    }

    @Test
    void everyVerbHasHelpAndACompletion() {
        String completion = VerbRun.of("completion").done().output();
        for (String verb : parser().getSubcommands().keySet()) {
            assertTrue(completion.contains("_picocli_windlass_" + verb), verb);
            String help = VerbRun.of(verb, "--help").done().output();
            assertTrue(help.contains("Usage: windlass " + verb), help);
        }
    }

    @Test
    void theVersionIsThatOfTheBuild() throws IOException {
        String version = Files.readString(Project.root().resolve("pom.xml")).split("</?version>", 3)[1];
        assertEquals(version, BuildInfo.OWN.version(), "in windlass-build.properties");
        assertEquals(BuildInfo.OWN + "\n", VerbRun.of("--version").done().output());
        assertEquals(BuildInfo.OWN + "\n", VerbRun.of("import", "-V").done().output());
    }

    @Test
    void wrongArgumentsEndWithTwoAndNameTheHelp() {
        VerbRun misspelt = VerbRun.of("bakup").refused(2, "windlass --help");
        assertTrue(misspelt.errors().contains("windlass backup"), misspelt::toString);
        VerbRun.of("replay", "--to", "yesterday").refused(2, "windlass replay --help");
        VerbRun.of("replay", "--diff", "--verify").refused(2, "only one of");
    }

    @Test
    void theCommandsInTheTextOfThePagesHaveOptionsThatExist() throws IOException {
        List<List<String>> commands = PageCommands.of("windlass").stream()
                .filter(words -> words.size() > 2 && words.get(0).matches("demo|replay"))
                .toList();
        assertFalse(commands.isEmpty());
        for (List<String> words : commands) {
            assertDoesNotThrow(() -> parser().parseArgs(words.toArray(String[]::new)), words::toString);
        }
    }
}
