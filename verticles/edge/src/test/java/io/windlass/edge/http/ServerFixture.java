package io.windlass.edge.http;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.buffer.Buffer;
import io.windlass.base.client.RawClient;
import io.windlass.edge.access.Callers;
import io.windlass.edge.access.Quota;
import io.windlass.edge.access.RefusedCredentials;
import io.windlass.edge.http.handler.SharedHttp;
import io.windlass.edge.http.pages.Asset;
import io.windlass.edge.http.pages.ClusterRoutes;
import io.windlass.edge.http.pages.NodeStatus;
import io.windlass.edge.listener.OpenConnections;
import io.windlass.edge.overload.Shed;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Document;
import io.windlass.kernel.answer.Unavailable;
import io.windlass.kernel.ports.MemoryPool;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.slf4j.LoggerFactory;

/** A server on one event loop that serves counters, with its log. */
public final class ServerFixture implements AutoCloseable {

    final CounterFeature feature = new CounterFeature();
    final CounterService service = new CounterService(feature);
    final Status status = new Status();
    private final Vertx vertx = Vertx.vertx(new VertxOptions().setEventLoopPoolSize(1));
    private final ListAppender<ILoggingEvent> log = new ListAppender<>();
    private final HttpVerticle verticle;

    private final SharedHttp shared;

    /** Creates a fixture with the default limits and without keys. */
    public ServerFixture() {
        this(HttpSettings.of("127.0.0.1", 0), new Callers(List.of(), () -> Quota.UNLIMITED));
    }

    public ServerFixture(HttpSettings settings, Callers callers) {
        PrometheusMeterRegistry registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
        shared = SharedHttp.of(
                registry, callers, new MemoryPool("requests", settings.sizes().bodies()), new OpenConnections());
        verticle = new HttpVerticle(settings, List.of(feature), service, status, shared);
        vertx.deployVerticle(verticle).await();
        log.start();
        root().addAppender(log);
    }

    /** The node's words about itself; starts when told. */
    static final class Status implements NodeStatus {
        volatile Optional<Unavailable> trouble = Optional.empty();

        /** The console's files and rebalances wait for it. */
        volatile CompletableFuture<Void> gate = CompletableFuture.completedFuture(null);

        final AtomicInteger arrivals = new AtomicInteger();

        @Override
        public String version() {
            return "test";
        }

        @Override
        public Document info() {
            return out -> out.text("name", "windlass");
        }

        @Override
        public Optional<Document> digest(String partition) {
            return partition.equals("1") ? Optional.of(out -> out.text("digest", "0f")) : Optional.empty();
        }

        @Override
        public Future<Document> handOver() {
            return Future.succeededFuture(out -> out.text("leader", "2"));
        }

        /** One of the nodes is missing as long as this one is in trouble. */
        @Override
        public ClusterRoutes cluster() {
            return new ClusterRoutes() {
                @Override
                public Document state() {
                    return out -> out.number("format", 1);
                }

                @Override
                public Future<Answer> rebalance(boolean isDryRun) {
                    arrivals.incrementAndGet();
                    return Future.fromCompletionStage(gate, Vertx.currentContext())
                            .map(Answer.done(out -> out.flag("dry", isDryRun)));
                }

                @Override
                public Future<Answer> split(String group, int count, boolean isDryRun) {
                    return ClusterRoutes.NONE.split(group, count, isDryRun);
                }

                @Override
                public Future<Answer> remove(String node, boolean isDryRun, boolean isForced) {
                    return Future.succeededFuture(Answer.done(out -> out.text("node", node)));
                }
            };
        }

        @Override
        public Future<Answer> raiseFormat() {
            return Future.succeededFuture(
                    trouble.<Answer>map(why -> why).orElse(Answer.done(out -> out.number("format", 1))));
        }

        @Override
        public Optional<Asset> console(List<String> path) {
            arrivals.incrementAndGet();
            gate.join();
            return Optional.of(new Asset("text/html; charset=utf-8", Buffer.buffer("a page")));
        }

        @Override
        public Optional<Unavailable> trouble() {
            return trouble;
        }
    }

    public RawClient connect() throws IOException {
        return new RawClient(verticle.port());
    }

    /** The number of the server's open connections. */
    int connections() {
        return shared.connections().count();
    }

    /** The number of client addresses that have one. */
    int addresses() {
        return shared.connections().addresses();
    }

    /** The memory that bodies have taken. */
    long bodyBytes() {
        return shared.bodies().used();
    }

    /** Takes all the memory for bodies that the counters may use. */
    void fillBodies() {
        shared.bodies(feature).acquire(shared.bodies(feature).free());
    }

    int port() {
        return verticle.port();
    }

    /** The warnings and errors that were logged, except for refused credentials and shed work. */
    List<String> complaints() {
        return List.copyOf(log.list).stream()
                .filter(event -> event.getLevel().isGreaterOrEqual(Level.WARN))
                .filter(event -> !event.getLoggerName().equals(RefusedCredentials.class.getName()))
                .filter(event -> !event.getLoggerName().equals(Shed.class.getName()))
                .map(ILoggingEvent::toString)
                .toList();
    }

    @Override
    public void close() {
        root().detachAppender(log);
        vertx.close().await();
    }

    private static Logger root() {
        return (Logger) LoggerFactory.getLogger(org.slf4j.Logger.ROOT_LOGGER_NAME);
    }
}
