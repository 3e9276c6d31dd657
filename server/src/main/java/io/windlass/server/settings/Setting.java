package io.windlass.server.settings;

import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;

/** Everything that can be set, with its default. */
public enum Setting {
    /** The address HTTP listens on. */
    HTTP_HOST("127.0.0.1"),
    /** The port HTTP listens on, 0 for any free one. */
    HTTP_PORT("8080"),
    /**
     * The number of event loops for HTTP; 0 for one less than there are processors, at least one.
     */
    HTTP_LOOPS("0"),
    /**
     * The API keys, a list of lines that {@code --new-key} prints; without any, everybody on this
     * machine may call.
     */
    HTTP_KEYS(""),
    /** The requests a second for each key, and for all callers without one; 0: no limit. */
    HTTP_RATE("0"),
    /** The requests at once after a rest; 0: as many as in a second. */
    HTTP_BURST("0"),
    /** The certificate chain for TLS, a PEM file; empty for plain HTTP. */
    HTTP_TLS_CERTIFICATE(""),
    /** The private key of the certificate, a PEM file. */
    HTTP_TLS_KEY(""),
    /** The largest body of a single request in bytes. */
    HTTP_BODY_BYTES("65536"),
    /**
     * All bodies together that come in several pieces, in bytes; 0 for their part of the memory
     * budget.
     */
    HTTP_BODIES_BYTES("0"),
    /** The seconds for a body, with a second more for each KiB that came. */
    HTTP_BODY_SECONDS("20"),
    /** All header fields of a request together, in bytes. */
    HTTP_HEADER_BYTES("16384"),
    /** The seconds for the header fields of a connection's first request. */
    HTTP_HEADER_SECONDS("5"),
    /** The longest request line in bytes. */
    HTTP_LINE_BYTES("8192"),
    /** The seconds for which a connection may be open without traffic or a request. */
    HTTP_IDLE_SECONDS("75"),
    /** The highest number of open connections. */
    HTTP_CONNECTIONS("10000"),
    /** The highest number of open connections of one client address. */
    HTTP_ADDRESS_CONNECTIONS("5000"),
    /** The largest message of a WebSocket in bytes. */
    HTTP_STREAM_BYTES("69632"),
    /** The highest number of requests in flight on a WebSocket. */
    HTTP_STREAM_REQUESTS("256"),
    /** The bytes that may wait for the client of a WebSocket. */
    HTTP_STREAM_QUEUE("262144"),
    /** The seconds for which they may wait before the WebSocket is closed. */
    HTTP_STREAM_SECONDS("10"),
    /** The port of the binary protocol, 0 for any free one; its host and TLS are those of HTTP. */
    BINARY_PORT("7070"),
    /** The commands and calls that a connection of the binary port may have in flight. */
    BINARY_CREDIT("32768"),
    /** The port of the Redis protocol, 0 for none; its host and TLS are those of HTTP. */
    RESP_PORT("0"),
    /** The port for Kafka's clients, 0 for none; its host and TLS are those of HTTP. */
    QUEUE_PORT("0"),
    /**
     * The {@code host:port} that a single node advertises to Kafka's clients; empty for its own.
     */
    QUEUE_ADVERTISED(""),
    /** The store of topics: {@code embedded}, or {@code kafka} for {@link #KAFKA_SERVERS}. */
    QUEUE_BACKEND("embedded"),
    /** Brokers of Kafka that events are sent to, {@code host:port} with commas; empty for none. */
    KAFKA_SERVERS(""),
    /** The topic that they are sent to. */
    KAFKA_TOPIC("windlass-events"),
    /** The Kafka topic that receives the events of accounts; empty for none. */
    WALLET_TOPIC(""),
    /**
     * The Kafka topic that receives transfer.succeeded and the other business events; empty for
     * none.
     */
    WALLET_EVENTS_TOPIC(""),
    /** A Redis that scores are mirrored to, like redis://127.0.0.1:6379; empty for none. */
    REDIS_SERVER(""),
    /** The beginning of the names of its sorted sets. */
    REDIS_PREFIX("leaderboard:"),
    /** The engine that has where users are: embedded, or redis as well. */
    FRIENDS_BACKEND("embedded"),
    /** Seconds without a new location after which a friend is not shown any more. */
    FRIENDS_INACTIVE_SECONDS("600"),
    /** The shortest time between two pushes to a client; 0 pushes each change at once. */
    FRIENDS_PUSH_MILLIS("0"),
    /** Days for which locations are kept; 0 keeps none. */
    FRIENDS_HISTORY_DAYS("30"),
    /** The topic of Kafka that locations are sent to; empty for none. */
    FRIENDS_HISTORY_TOPIC(""),
    /** The highest number of series of metrics that each tenant may have. */
    METRICS_SERIES("500000"),
    /** Another store that gets all samples by remote_write; empty for none. */
    METRICS_FORWARD_URL(""),
    /** The token that proves to it who sends; empty for none. */
    METRICS_FORWARD_TOKEN(""),
    /** A topic of the node's own queue that samples are read from; empty for none. */
    METRICS_QUEUE_TOPIC(""),
    /** A topic of kafka.servers that samples are read from; empty for none. */
    METRICS_KAFKA_TOPIC(""),
    /** The address that browsers reach the node by, like https://pay.example; empty: its own. */
    HTTP_URL(""),
    /** The address that the payment sandbox posts its messages to; empty for this node. */
    SANDBOX_WEBHOOKS(""),
    /** Mistakes of the payment sandbox: slow, twice, late, reordered, silent. */
    SANDBOX_FAULTS(""),
    /** The server that takes mail about alerts; empty for none. */
    SMTP_HOST(""),
    /** Its port. */
    SMTP_PORT("25"),
    /** The address that mail comes from. */
    SMTP_FROM("windlass@localhost"),
    /** The address of a provider that calls a number when JSON is posted to it; empty for none. */
    PHONE_URL(""),
    /** The token that proves to it who calls; empty for none. */
    PHONE_TOKEN(""),
    /** The number that calls come from. */
    PHONE_FROM(""),
    /** The payment provider: sandbox, stripe or none. */
    PSP("sandbox"),
    /** The secret key of an account at Stripe. */
    STRIPE_KEY(""),
    /** The secret that Stripe signs its messages with. */
    STRIPE_WEBHOOK_SECRET(""),
    /** The address of Stripe's API. */
    STRIPE_URL("https://api.stripe.com"),
    /** The tenant that books the payouts to the bank and other entries of that account. */
    STRIPE_TENANT("0"),
    /** The longest pause between two readings of an account's balance transactions. */
    STRIPE_POLL_SECONDS("300"),
    /** The UTC time, such as 02:30, of the nightly reconciliation of payments; empty for none. */
    RECONCILIATION_TIME(""),
    /** The origins of web pages that may call without a token, like https://admin.example. */
    HTTP_ORIGINS(""),
    /** The file or the JWKS address of an identity provider's public keys; empty for none. */
    JWT_KEYS(""),
    /** The claim {@code iss} of its tokens. */
    JWT_ISSUER(""),
    /** The claim {@code aud} of the tokens that are meant for this node. */
    JWT_AUDIENCE(""),
    /** The claim that names the end user. */
    JWT_CLAIM("sub"),
    /** The tenant of these users. */
    JWT_TENANT("0"),
    /** {@code off} ends the rights that other tenants keep in data of an earlier release. */
    ACCESS_LEGACY("auto"),
    /** The private and link-local networks that the requests of all tenants may reach. */
    OUTBOUND_NETWORKS(""),
    /** The HTTP proxy for outgoing requests, like http://proxy:3128; empty for none. */
    OUTBOUND_PROXY(""),
    /** The hosts that are called without the proxy. */
    OUTBOUND_DIRECT("localhost,127.0.0.1,::1"),
    /** Further certificate authorities of the servers that the node calls, a PEM file. */
    OUTBOUND_AUTHORITY(""),
    /** A properties file for Kafka's clients, with the settings of TLS and SASL; empty for none. */
    KAFKA_PROPERTIES(""),
    /** The directory of all data. */
    DATA_DIR("./data"),
    /** The free disk space that only money may use, in bytes; 0 for a twentieth of the disk. */
    DISK_RESERVE_BYTES("0"),
    /** The name of this node among its peers. */
    NODE_ID("1"),
    /** All nodes of the cluster, this one among them, as {@code name=host:port}; none: alone. */
    PEERS_NODES(""),
    /** The name of the cluster: nodes of another one are turned away. */
    PEERS_NAME("windlass"),
    /** The certificate chain this node shows to the others, a PEM file; empty for plain TCP. */
    PEERS_TLS_CERTIFICATE(""),
    /** The private key of the certificate, a PEM file. */
    PEERS_TLS_KEY(""),
    /** The authority that signs the certificates of all nodes, a PEM file. */
    PEERS_TLS_AUTHORITY(""),
    /** The port of this node's member of the directory of leaders, 0 for no directory. */
    DIRECTORY_PORT("0"),
    /** Partitions of the group of wallet, payment and hotel; fixed at the first start. */
    GROUPS_MONEY_PARTITIONS("1"),
    /** Partitions of the group of leaderboards; fixed when the first one is opened. */
    GROUPS_LIVE_PARTITIONS("1"),
    /** The days for which events of leaderboards, friends and places are kept; 0 for ever. */
    GROUPS_LIVE_DAYS("auto"),
    /** Partitions of the group of the message queue; fixed when the queue is first used. */
    GROUPS_QUEUE_PARTITIONS("1"),
    /** The commands of a partition that may wait for their answers. */
    INBOX_COMMANDS("32768"),
    /** The size of a log segment in bytes, at least 1 MiB. */
    LOG_SEGMENT_BYTES("268435456"),
    /** The age in days at which sealed segments of money move to the archive, or {@code never}. */
    LOG_ARCHIVE_DAYS("auto"),
    /** The hours between two checks of all sealed segments; 0 for none. */
    LOG_SCRUB_HOURS("24"),
    /** The highest number of bytes of events between two state snapshots of a partition. */
    SNAPSHOT_BYTES("268435456"),
    /** The highest number of events between two state snapshots of a partition. */
    SNAPSHOT_EVENTS("2000000"),
    /** The number of a partition's newest transaction ids that stay in memory. */
    IDS_HOT("4000000"),
    /** The number of older ids in a file. */
    IDS_SEALED("1000000"),
    /** Memory for the tables of money in bytes; 0 for their part of the memory budget. */
    MEMORY_TABLES("0"),
    /** The shares of the heap for parts of the memory budget, like {@code series=20%}. */
    MEMORY_PARTS(""),
    /** The shares of each part that tenants may take, like {@code 7=20%,default=50%}. */
    MEMORY_TENANTS(""),
    /** The systems that the node serves, like {@code wallet,queue}. */
    SYSTEMS("all");

    private static final String VARIABLE_PREFIX = "WINDLASS_";

    private final String defaultValue;

    Setting(String defaultValue) {
        this.defaultValue = defaultValue;
    }

    /** The default value. */
    public String defaultValue() {
        return defaultValue;
    }

    /** The path in the YAML file, for example {@code http.port}. */
    public String key() {
        return name().toLowerCase(Locale.ROOT).replace('_', '.');
    }

    /** The environment variable, for example {@code WINDLASS_HTTP_PORT}. */
    public String variable() {
        return VARIABLE_PREFIX + name();
    }

    /** Whether the value is kept out of everything that is printed. */
    public boolean isHidden() {
        return switch (this) {
            case HTTP_KEYS,
                    REDIS_SERVER,
                    STRIPE_KEY,
                    STRIPE_WEBHOOK_SECRET,
                    PHONE_TOKEN,
                    METRICS_FORWARD_TOKEN ->
                    true;
            default -> false;
        };
    }

    /** Whether the value is the path of a file or directory. */
    public boolean isPath() {
        return switch (this) {
            case DATA_DIR,
                    OUTBOUND_AUTHORITY,
                    KAFKA_PROPERTIES,
                    JWT_KEYS,
                    HTTP_TLS_CERTIFICATE,
                    HTTP_TLS_KEY,
                    PEERS_TLS_CERTIFICATE,
                    PEERS_TLS_KEY,
                    PEERS_TLS_AUTHORITY ->
                    true;
            default -> false;
        };
    }

    /** The setting with this key. */
    public static Optional<Setting> ofKey(String key) {
        return Arrays.stream(values()).filter(setting -> setting.key().equals(key)).findFirst();
    }

    /** The setting of this environment variable. */
    public static Optional<Setting> ofVariable(String variable) {
        return Arrays.stream(values())
                .filter(setting -> setting.variable().equals(variable))
                .findFirst();
    }
}
