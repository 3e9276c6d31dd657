package io.windlass.server.it.harness;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * The commands of a document with what they print, taken from its fenced {@code console} blocks.
 *
 * <pre>
 *   $ a command, which goes on behind a line that ends with \ or within '...'
 *   what it prints, where ... stands for any text, across lines too
 * </pre>
 */
public final class Session {
    private static final String FENCE = "```";
    private static final String PROMPT = "$ ";
    private static final String ANYTHING = "...";

    private Session() {}

    /** A command and its documented output, which may be empty. */
    public record Step(String command, String output) {

        /** Whether {@code actual} matches the documented output; a table may have wider columns. */
        public boolean isPrinted(String actual) {
            String pattern = Pattern.quote(narrow(output)).replace(ANYTHING, "\\E.*\\Q");
            String text = narrow(actual.replace("\r", ""));
            return Pattern.compile(pattern, Pattern.DOTALL).matcher(text).matches();
        }

        private static String narrow(String text) {
            return text.strip().replaceAll(" +", " ");
        }
    }

    /** All commands of a document in Markdown, in their order. */
    public static List<Step> of(String markdown) {
        List<Step> steps = new ArrayList<>();
        boolean inside = false;
        boolean goesOn = false;
        for (String line : markdown.lines().toList()) {
            if (line.startsWith(FENCE)) {
                inside = line.equals(FENCE + "console");
            } else if (inside && (goesOn || line.startsWith(PROMPT))) {
                String command = goesOn ? last(steps).command + "\n" + line : line.substring(2);
                if (goesOn) {
                    steps.remove(steps.size() - 1);
                }
                steps.add(new Step(command, ""));
                goesOn = line.endsWith("\\") || isQuoteOpen(command);
            } else if (inside) {
                Step step = steps.remove(steps.size() - 1);
                steps.add(new Step(step.command, step.output + line + "\n"));
            }
        }
        return steps;
    }

    private static boolean isQuoteOpen(String command) {
        return command.chars().filter(letter -> letter == '\'').count() % 2 == 1;
    }

    private static Step last(List<Step> steps) {
        return steps.get(steps.size() - 1);
    }
}
