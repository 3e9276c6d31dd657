package io.windlass.server.it.libraries;

import io.windlass.server.it.harness.ManualPages;
import io.windlass.server.it.harness.Packaged;
import io.windlass.server.it.harness.Program;
import io.windlass.server.it.harness.Project;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** An empty folder into which both packages were installed, with the programs that use them. */
record InstalledLibraries(Path folder) {
    private static final String PYTHON = "/usr/bin/python3";
    private static final Path SOURCES = Project.root().resolve("verticles/client");

    enum Language {
        TYPESCRIPT,
        PYTHON
    }

    /** Also runs the linters, and checks the types of the stories and of the manual's programs. */
    static InstalledLibraries in(Path folder) throws Exception {
        InstalledLibraries installed = new InstalledLibraries(folder);
        installed.run("env", "BUILT_TARGET=" + Program.target(), SOURCES + "/libraries", "--lint", "packages");
        Files.copy(SOURCES.resolve("typescript/stories.mts"), folder.resolve("stories.mts"));
        Files.copy(SOURCES.resolve("python/stories.py"), folder.resolve("stories.py"));
        for (String page : List.of("marketplace", "queue", "libraries")) {
            Files.writeString(folder.resolve("page_" + page + ".mts"), block(page, "typescript"));
            Files.writeString(folder.resolve("page_" + page + ".py"), block(page, "python"));
        }
        installed.run("bash", "-ec", """
                npm install --prefix . --no-audit --no-fund ./packages/*.tgz typescript@7.1.2 @types/node@26.6.13
                npx tsc --strict --module nodenext --target es2022 --types node *.mts
                /usr/bin/python3 -m pip install --no-index --no-deps --target site ./packages/*.whl
                PYTHONPATH=site mypy --strict --python-executable /usr/bin/python3 page_*.py
                """);
        return installed;
    }

    /** The first block of a page of the manual in a language. */
    static String block(String page, String language) throws IOException {
        return ManualPages.read(page).split("```" + language + "\n", 2)[1].split("\n```", 2)[0];
    }

    /** Runs the program of a page against the node at {@code address}, and returns what it prints. */
    String runPage(Language language, String page, String address) throws Exception {
        String suffix = language == Language.PYTHON ? ".py" : ".mjs";
        String source = Files.readString(folder.resolve("page_" + page + suffix));
        Files.writeString(folder.resolve("running" + suffix), source.replace("localhost:8080", address));
        return Packaged.run(program(language, "running", List.of()));
    }

    ProcessBuilder story(Language language, String story, Path signals, List<String> urls) {
        List<String> arguments = new ArrayList<>(List.of(story, signals.toString()));
        arguments.addAll(urls);
        return program(language, "stories", arguments);
    }

    private ProcessBuilder program(Language language, String name, List<String> arguments) {
        List<String> command = new ArrayList<>(List.of("timeout", "300"));
        command.addAll(language == Language.PYTHON ? List.of(PYTHON, name + ".py") : List.of("node", name + ".mjs"));
        command.addAll(arguments);
        ProcessBuilder builder = new ProcessBuilder(command).directory(folder.toFile());
        builder.environment().put("PYTHONPATH", "site");
        builder.environment().put("NO_PROXY", "*");
        return builder;
    }

    private void run(String... command) throws Exception {
        Packaged.run(new ProcessBuilder(command).directory(folder.toFile()));
    }
}
