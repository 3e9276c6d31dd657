package io.windlass.server.walls;

import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClasses;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The walls that keep the list of queues true.
 *
 * @param page Markdown with a table whose rows name classes, what waits, and its bound
 */
record Queues(String page) {
    static final String PAGE = "verticles/queues.md";

    private static final Pattern ROW = Pattern.compile("(?m)^\\| (`[^|]+) \\| [^|]+ \\| [^|]+ \\|$");
    private static final Pattern NAME = Pattern.compile("`(\\w+)`");

    /** Constructors and methods that make a thread or a queue between threads, or that use a common pool. */
    private static final Pattern QUEUEING = Pattern.compile(String.join(
            "|",
            "java\\.lang\\.Thread\\.<init>",
            "java\\.util\\.Timer\\.<init>",
            "java\\.util\\.concurrent\\.\\w*(Queue|Deque|Executor|Pool)\\.(<init>|commonPool)",
            "java\\.util\\.concurrent\\.Executors\\.new\\w+",
            "java\\.util\\.concurrent\\.Completable\\w+\\.\\w+Async",
            "io\\.netty\\..*(Group|Executor|EventLoop)\\.<init>",
            "io\\.vertx\\..*\\.(executeBlocking|blockingHandler|create\\w*Worker\\w+|setThreadingModel)",
            "io\\.vertx\\.core\\.Vertx\\.(vertx|builder)",
            ".*\\.(WorkQueue|hosting\\.Mailbox|LoopVerticle)\\.<init>"));

    List<Wall> walls() {
        return List.of(
                new Wall(
                        "every executor and queue is listed with its bound",
                        "bound it with a WorkQueue or a TaskLimit, and add the class to " + PAGE,
                        this::unlisted),
                new Wall("every class in the list of queues has one", "remove it from " + PAGE, this::stale));
    }

    /** Each mention stands for one class, since two packages may use the same name. */
    private Stream<String> unlisted(JavaClasses classes) {
        List<String> names = listed();
        return owners(classes).stream().filter(owner -> !names.remove(simpleName(owner)));
    }

    private Stream<String> stale(JavaClasses classes) {
        List<String> names = listed();
        owners(classes).forEach(owner -> names.remove(simpleName(owner)));
        return names.stream();
    }

    private List<String> listed() {
        return ROW.matcher(page)
                .results()
                .flatMap(row -> NAME.matcher(row.group(1)).results())
                .map(name -> name.group(1))
                .collect(Collectors.toCollection(ArrayList::new));
    }

    /** The full names of the outermost classes. */
    private static List<String> owners(JavaClasses classes) {
        return classes.stream()
                .filter(type -> type.getCodeUnitAccessesFromSelf().stream().anyMatch(Queues::isQueueing))
                .map(type -> type.getName().replaceFirst("\\$.*", ""))
                .distinct()
                .sorted()
                .toList();
    }

    private static boolean isQueueing(JavaAccess<?> call) {
        String owner = call.getTargetOwner().getName();
        return QUEUEING.matcher(owner + "." + call.getName()).matches();
    }

    private static String simpleName(String name) {
        return name.substring(name.lastIndexOf('.') + 1);
    }
}
