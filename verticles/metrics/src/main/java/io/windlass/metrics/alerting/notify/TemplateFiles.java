package io.windlass.metrics.alerting.notify;

import io.windlass.metrics.alerting.template.TemplateException;
import io.windlass.metrics.alerting.template.TemplateLibrary;
import io.windlass.metrics.config.AlertingException;
import io.windlass.metrics.config.Section;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystems;
import java.nio.file.Path;
import java.nio.file.PathMatcher;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The uploaded template files of a tenant, over the built-in templates. Not thread-safe. */
public final class TemplateFiles {
    static final TemplateLibrary BUILT_IN = builtIn();

    /** Each star multiplies the time of a match. */
    private static final int STARS_MAX = 3;

    private static final int GLOBS_MAX = 100;
    private static final List<String> ARGUMENTS = List.of(".", ".Alerts", "(index .Alerts 0)");

    private final Map<String, String> files;
    private TemplateLibrary all;

    TemplateFiles(Map<String, String> files) {
        this.files = new TreeMap<>(files);
    }

    private static TemplateLibrary builtIn() {
        try (InputStream in = TemplateFiles.class.getResourceAsStream("built-in.tmpl")) {
            String text = new String(in.readAllBytes(), StandardCharsets.UTF_8);
            return TemplateLibrary.EMPTY.with(Map.of("", text));
        } catch (IOException broken) {
            throw new UncheckedIOException(broken);
        }
    }

    /**
     * Tries the templates of a new file beside the others, and returns the warnings.
     *
     * @throws AlertingException if it is malformed
     */
    public static List<String> check(String text, Map<String, String> others) {
        try {
            var trial = GroupData.trial(BUILT_IN.with(others).with(Map.of("", text)));
            List<String> warnings = new ArrayList<>();
            for (String name : TemplateLibrary.roots(text)) {
                // Only its callers know what a template takes.
                List<String> faults = ARGUMENTS.stream()
                        .flatMap(data -> trial.apply("{{ template `" + name + "` " + data + " }}").stream())
                        .toList();
                if (faults.size() == ARGUMENTS.size()) {
                    warnings.add(name + ": " + faults.get(0));
                }
            }
            return warnings;
        } catch (TemplateException malformed) {
            throw AlertingException.invalid("the template is not valid: " + malformed.getMessage());
        }
    }

    TemplateLibrary all() {
        if (all == null) {
            all = BUILT_IN.with(files);
        }
        return all;
    }

    /** The files whose names match the last element of a path in {@code templates}. */
    TemplateLibrary named(Section config) {
        List<String> paths = config.texts("templates");
        if (paths.size() > GLOBS_MAX) {
            throw config.invalid("templates", "it may have " + GLOBS_MAX + " items");
        }
        Map<String, String> chosen = new LinkedHashMap<>();
        for (String path : paths) {
            PathMatcher glob = glob(config, path.substring(path.lastIndexOf('/') + 1));
            List<String> names = files.keySet().stream()
                    .filter(name -> glob.matches(Path.of(name)))
                    .toList();
            if (names.isEmpty()) {
                config.warn("templates", "no file matches " + path + ": upload it to /v1/alert-templates/NAME");
            }
            names.forEach(chosen::remove);
            names.forEach(name -> chosen.put(name, files.get(name)));
        }
        return BUILT_IN.with(chosen);
    }

    private static PathMatcher glob(Section config, String glob) {
        if (glob.contains("{") || glob.chars().filter(next -> next == '*').count() > STARS_MAX) {
            throw config.invalid("templates", glob + " may have " + STARS_MAX + " stars, no braces");
        }
        try {
            return FileSystems.getDefault().getPathMatcher("glob:" + glob.replace("[^", "[!"));
        } catch (IllegalArgumentException malformed) {
            throw config.invalid("templates", glob + " is not a valid pattern");
        }
    }
}
