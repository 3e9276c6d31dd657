package io.windlass.server.settings;

import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;

/**
 * Everything that can be set, with its default. {@code conf/windlass.yaml} describes each setting,
 * and the manual's reference is generated from that file.
 */
public enum Setting {
    HTTP_HOST("127.0.0.1"),
    HTTP_PORT("8080"),
    HTTP_LOOPS("0"),
    HTTP_KEYS("", Kind.SECRET),
    HTTP_RATE("0"),
    HTTP_BURST("0"),
    HTTP_TLS_CERTIFICATE("", Kind.PATH),
    HTTP_TLS_KEY("", Kind.PATH),
    HTTP_BODY_BYTES("65536"),
    HTTP_BODIES_BYTES("0"),
    HTTP_BODY_SECONDS("20"),
    HTTP_HEADER_BYTES("16384"),
    HTTP_HEADER_SECONDS("5"),
    HTTP_LINE_BYTES("8192"),
    HTTP_IDLE_SECONDS("75"),
    HTTP_CONNECTIONS("0"),
    HTTP_ADDRESS_CONNECTIONS("0"),
    HTTP_STREAM_BYTES("69632"),
    HTTP_STREAM_REQUESTS("256"),
    HTTP_STREAM_QUEUE("262144"),
    HTTP_STREAM_SECONDS("10"),
    BINARY_PORT("7070"),
    BINARY_CREDIT("32768"),
    RESP_PORT("0"),
    QUEUE_PORT("0"),
    QUEUE_ADVERTISED(""),
    QUEUE_TRANSACTION_SECONDS("900"),
    QUEUE_BACKEND("embedded"),
    QUEUE_POLL_AHEAD("auto"),
    KAFKA_SERVERS(""),
    KAFKA_TOPIC("windlass-events"),
    WALLET_TOPIC(""),
    WALLET_EVENTS_TOPIC(""),
    WALLET_EVENTS_SYSTEMS("wallet"),
    REDIS_SERVER("", Kind.SECRET),
    REDIS_PREFIX("leaderboard:"),
    FRIENDS_BACKEND("embedded"),
    FRIENDS_INACTIVE_SECONDS("600"),
    FRIENDS_PUSH_MILLIS("0"),
    FRIENDS_HISTORY_DAYS("30"),
    FRIENDS_HISTORY_TOPIC(""),
    METRICS_SERIES("20000000"),
    METRICS_FORWARD_URL(""),
    METRICS_FORWARD_TOKEN("", Kind.SECRET),
    METRICS_FORWARD_KIND(""),
    METRICS_FORWARD_QUERY(""),
    METRICS_FORWARD_MEBIBYTES("4096"),
    METRICS_QUEUE_TOPIC(""),
    METRICS_KAFKA_TOPIC(""),
    HTTP_URL(""),
    SANDBOX_WEBHOOKS(""),
    SANDBOX_FAULTS(""),
    SMTP_HOST(""),
    SMTP_PORT("25"),
    SMTP_FROM("windlass@localhost"),
    SMTP_USER(""),
    SMTP_PASSWORD("", Kind.SECRET),
    SMTP_TLS("auto"),
    SMTP_AUTHORITY("", Kind.PATH),
    SMTP_VERIFY("true"),
    SMTP_HELLO("localhost"),
    PHONE_URL(""),
    PHONE_ACCOUNT(""),
    PHONE_TOKEN("", Kind.SECRET),
    PHONE_FROM(""),
    PSP("sandbox"),
    STRIPE_KEY("", Kind.SECRET),
    STRIPE_WEBHOOK_SECRET("", Kind.SECRET),
    STRIPE_URL("https://api.stripe.com"),
    STRIPE_TENANT("0"),
    STRIPE_POLL_SECONDS("300"),
    RECONCILIATION_TIME(""),
    HTTP_ORIGINS(""),
    CONSOLE_TILES(""),
    CONSOLE_ATTRIBUTION(""),
    JWT_KEYS("", Kind.PATH),
    JWT_ISSUER(""),
    JWT_AUDIENCE(""),
    JWT_CLAIM("sub"),
    JWT_TENANT("0"),
    ACCESS_LEGACY("auto"),
    SECRETS_KEYS("", Kind.SECRET),
    HOTEL_PAY_UNOWNED("auto"),
    OUTBOUND_NETWORKS(""),
    OUTBOUND_PROXY(""),
    OUTBOUND_DIRECT("localhost,127.0.0.1,::1"),
    OUTBOUND_AUTHORITY("", Kind.PATH),
    OUTBOUND_DIRECTORIES("auto"),
    KAFKA_PROPERTIES("", Kind.PATH),
    DATA_DIR("./data", Kind.PATH),
    DISK_RESERVE_BYTES("0"),
    NODE_ID("1"),
    NODE_ZONE(""),
    PEERS_NODES(""),
    PEERS_NAME("windlass"),
    PEERS_LISTEN(""),
    PEERS_REPLICAS("0"),
    PEERS_REBALANCE_BYTES("67108864"),
    PEERS_TLS_CERTIFICATE("", Kind.PATH),
    PEERS_TLS_KEY("", Kind.PATH),
    PEERS_TLS_AUTHORITY("", Kind.PATH),
    PEERS_TLS_NAMES("auto"),
    PEERS_TIMEOUT_MILLIS("500"),
    DIRECTORY_PORT("0"),
    DIRECTORY_LISTEN(""),
    GROUPS_MONEY_PARTITIONS("1"),
    GROUPS_MONEY_PINNING("auto"),
    GROUPS_MONEY_WRITES("direct"),
    GROUPS_LIVE_PARTITIONS("1"),
    GROUPS_LIVE_LAYOUT("together"),
    GROUPS_LIVE_DAYS("auto"),
    GROUPS_LIVE_WRITES("direct"),
    GROUPS_QUEUE_PARTITIONS("1"),
    GROUPS_QUEUE_WRITES("buffered"),
    GROUPS_METRICS_WRITES("direct"),
    INBOX_COMMANDS("32768"),
    LOG_SEGMENT_BYTES("auto"),
    LOG_ARCHIVE_DAYS("auto"),
    LOG_ARCHIVE_STORE("", Kind.PATH),
    LOG_ARCHIVE_CACHE("1073741824"),
    LOG_SCRUB_HOURS("24"),
    BACKUP_TO("", Kind.PATH),
    BACKUP_MINUTES("1440"),
    BACKUP_KEEP("7"),
    BACKUP_LOG_SECONDS("0"),
    S3_ENDPOINT(""),
    S3_REGION(""),
    S3_ADDRESSING("auto"),
    S3_CREDENTIALS("key"),
    S3_KEY("", Kind.SECRET),
    S3_SECRET("", Kind.SECRET),
    S3_TOKEN("", Kind.SECRET),
    SNAPSHOT_BYTES("268435456"),
    SNAPSHOT_EVENTS("2000000"),
    IDS_HOT("1000000"),
    IDS_SEALED("1000000"),
    MEMORY_TABLES("0"),
    MEMORY_PARTS(""),
    MEMORY_TENANTS(""),
    SYSTEMS("all");

    private static final String VARIABLE_PREFIX = "WINDLASS_";

    private final String defaultValue;
    private final Kind kind;

    /** The values that need care. */
    private enum Kind {
        PLAIN,
        SECRET,
        PATH
    }

    Setting(String defaultValue) {
        this(defaultValue, Kind.PLAIN);
    }

    Setting(String defaultValue, Kind kind) {
        this.defaultValue = defaultValue;
        this.kind = kind;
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
        return kind == Kind.SECRET;
    }

    /** Whether the value is the path of a file or directory. */
    public boolean isPath() {
        return kind == Kind.PATH;
    }

    /** The setting with this key. */
    public static Optional<Setting> ofKey(String key) {
        return Arrays.stream(values())
                .filter(setting -> setting.key().equals(key))
                .findFirst();
    }

    /** The setting of this environment variable. */
    public static Optional<Setting> ofVariable(String variable) {
        return Arrays.stream(values())
                .filter(setting -> setting.variable().equals(variable))
                .findFirst();
    }
}
