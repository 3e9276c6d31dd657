package io.windlass.server.walls;

import com.sun.source.tree.ClassTree;
import com.sun.source.tree.DoWhileLoopTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.tree.Tree;
import com.sun.source.tree.WhileLoopTree;
import com.sun.source.util.TreeScanner;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The style rules that need the syntax tree. */
final class TreeStyle {

    private static final int METHOD_LINES_MAX = 60;

    private static final Pattern EMPTY_NAME = Pattern.compile("Abstract.*|.*(Impl|Util|Utils|Helper|Manager)");

    private static final Pattern WAITING = Pattern.compile("\\b(nanoTime|currentTimeMillis|onSpinWait|parkNanos)\\(");

    /** Tests whose loops follow the clock: to send load at a rate, or to block an event loop. */
    private static final Pattern PACED =
            Pattern.compile(".*/(chaos/(RudeClient|cluster/(Campaign|Load))|LoopLagTest)\\.java");

    private TreeStyle() {}

    static List<Style> rules() {
        return List.of(
                new Style(
                        "at most " + METHOD_LINES_MAX + " lines a method",
                        "branches in the parent, the leaves in methods of their own",
                        sources -> find(sources, TreeStyle::longMethods)),
                new Style(
                        "no empty names: Abstract-, -Impl, -Util(s), -Helper, -Manager",
                        "the name of what it is or does",
                        sources -> find(sources, TreeStyle::emptyNames)),
                new Style(
                        "tests do not poll in loops of their own",
                        "Await.until",
                        sources -> find(sources, TreeStyle::pollingLoops)));
    }

    private static Stream<String> find(List<Source> sources, Function<ParsedSource, Stream<String>> finder) {
        return ParsedSource.of(sources).stream().flatMap(finder);
    }

    private static Stream<String> longMethods(ParsedSource parsed) {
        List<String> places = new ArrayList<>();
        new TreeScanner<Void, List<String>>() {
            @Override
            public Void visitMethod(MethodTree method, List<String> found) {
                if (parsed.lines(method) > METHOD_LINES_MAX) {
                    found.add(parsed.place(method) + " " + method.getName());
                }
                return super.visitMethod(method, found);
            }
        }.scan(parsed.unit(), places);
        return places.stream();
    }

    private static Stream<String> pollingLoops(ParsedSource parsed) {
        if (parsed.source().isMain()
                || PACED.matcher(parsed.source().path().toString()).matches()) {
            return Stream.empty();
        }
        List<String> places = new ArrayList<>();
        new TreeScanner<Void, List<String>>() {
            @Override
            public Void scan(Tree tree, List<String> found) {
                boolean isLoop = tree instanceof WhileLoopTree || tree instanceof DoWhileLoopTree;
                if (isLoop && WAITING.matcher(tree.toString()).find()) {
                    found.add(parsed.place(tree));
                }
                return super.scan(tree, found);
            }
        }.scan(parsed.unit(), places);
        return places.stream();
    }

    private static Stream<String> emptyNames(ParsedSource parsed) {
        List<String> places = new ArrayList<>();
        new TreeScanner<Void, List<String>>() {
            @Override
            public Void visitClass(ClassTree type, List<String> found) {
                if (EMPTY_NAME.matcher(type.getSimpleName()).matches()) {
                    found.add(parsed.place(type) + " " + type.getSimpleName());
                }
                return super.visitClass(type, found);
            }
        }.scan(parsed.unit(), places);
        return places.stream();
    }
}
