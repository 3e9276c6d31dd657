# The settings of one node, with their defaults. Environment variables (WINDLASS_HTTP_PORT) and
# arguments (--set http.port=8081) override them. KEY.file names a file that holds the value of KEY,
# for secrets: WINDLASS_STRIPE_KEY_FILE=/run/secrets/stripe.

http:
  host: 127.0.0.1   # the address of all client ports; without API keys a node listens on loopback only
  port: 8080        # the HTTP port; 0: any free port
  url: ""           # the node's address for buyers and in links of alerts, such as https://pay.example;
                    # empty: the one that it listens on
  loops: 0          # dedicated event loops for HTTP; 0: one for each spare processor, or else HTTP
                    # shares the loops of the partitions
  keys: []          # API keys, as windlass keys new prints them; empty: no authentication. SIGHUP
                    # reloads them
  origins: []       # sites whose pages may call without a token (CORS), such as https://admin.example
  rate: 0           # rate limit for each key, in requests a second; 0: none. Each item of a batch and
                    # each line of a stream counts: they are served, and the next request gets 429
  burst: 0          # the size of the token bucket; 0: the requests of one second
  tls:
    certificate: "" # the certificate chain of all client ports, a PEM file that is reloaded without a
                    # restart; empty: no TLS
    key: ""         # the private key of the certificate, a PEM file
  connections: 0    # maximum open connections; further ones are closed. 0: what the heap and ulimit -n allow
  address:
    connections: 0  # maximum open connections from one client address; 0: half of all, or 5000
                    # if http.connections is below 10000
  idle:
    seconds: 75     # idle and keep-alive timeout. Keep it above that of your load balancer (often
                    # 60 s; 600 s on Google Cloud, so set 620), or it sends requests into closing
                    # connections
  header:
    seconds: 5      # timeout for the first request headers of a connection
    bytes: 16384    # maximum size of all headers of a request
  line:
    bytes: 8192     # maximum size of the request line
  body:
    seconds: 20     # timeout for a request body, plus a second for each KiB received
    bytes: 65536    # maximum size of a request body; batches have their own limit
  bodies:
    bytes: 0        # memory for all incomplete request bodies, above it 503; 0: the part requests of memory
  stream:           # limits of each WebSocket at /v1/stream
    bytes: 69632    # maximum size of a WebSocket message
    requests: 256   # maximum requests in flight on a WebSocket
    queue: 262144   # the unread bytes at which a WebSocket gets no further messages
    seconds: 10     # a client whose http.stream.queue is full is disconnected if it reads nothing for this time; a subscriber gets 8 times as long

console:            # the maps of the console
  tiles: ""         # the public address from which browsers load streets, such as
                    # https://tiles.example/{z}/{x}/{y}.png; empty: maps show only coasts
  attribution: ""   # the credit that the provider of the tiles asks for, as plain text

jwt:                # JWTs of an identity provider as tokens of end users
  keys: ""          # a JWKS address, or a file with a JWKS or a public key in PEM; empty: disabled
  issuer: ""        # the required claim iss
  audience: ""      # the required claim aud
  claim: sub        # the claim that names the user
  tenant: 0         # the tenant of these users

access:
  legacy: auto      # off: only tenant 0 can run the cluster and scrape files and private addresses;
                    # auto: off for new data, else see Upgrading

secrets:
  keys: ""          # keys that seal stored secrets, best as secrets.keys.file; the first seals, all open; empty: none

hotel:
  pay:
    unowned: auto   # on: any user's token can pay a draft that has no user; off: only a key can;
                    # auto: off for new data, else see Upgrading

outbound:           # webhooks, receivers, risk checks, scrapes and forwarding
  networks: []      # private and link-local ranges that all tenants may reach, such as 10.1.0.0/16
  proxy: ""         # an HTTP proxy, such as http://user:password@proxy:3128; for other tenants than 0
                    # it gets the checked address in place of the name
  direct: [localhost, 127.0.0.1, "::1"]   # hosts that are called without it; .example.org: its subdomains
  authority: ""     # a PEM file of certificate authorities, trusted beside those of the JVM
  directories: auto # the directories whose files scrape jobs and receivers may name, such as [/etc/prometheus];
                    # auto: none for new data, else see Upgrading

binary:
  port: 7070        # the binary protocol, with the host and TLS of http; 0: any free port; off: disabled
  credit: 32768     # maximum transfers and calls in flight on a connection; fewer with many connections

resp:
  port: 0           # the Redis protocol, usually 6379, with the host and TLS of http; 0: disabled

queue:
  port: 0           # the Kafka protocol, usually 9092, with the host and TLS of http; 0: disabled
  advertised: ""    # the advertised listener, host:port, of this node in a container or behind NAT
  backend: embedded # kafka: the HTTP API serves the topics of kafka.servers
  poll:
    ahead: auto     # on: an HTTP member gets later messages of its partition before it acknowledges earlier ones;
                    # off: it waits; auto: off for new consumer groups, else see Upgrading
  transaction:
    seconds: 900    # the longest transaction.timeout.ms of a producer, as transaction.max.timeout.ms in Kafka

kafka:              # an external Kafka, which gets every leaderboard score at least once
  servers: ""       # bootstrap servers, host:port separated by commas; empty: disabled
  topic: windlass-events   # the topic for the scores
  properties: ""    # a file with further client settings, such as security.protocol and sasl.jaas.config

wallet:
  topic: ""         # the Kafka topic for the events of accounts; empty: disabled
  events:
    topic: ""       # the Kafka topic for business events, such as transfer.succeeded; empty: disabled
    systems: wallet # all: that topic also gets the events of the other systems, and announcements

psp: sandbox        # the payment provider: sandbox, where test cards pay; stripe; or none

stripe:
  key: ""           # the secret key of the node's account at Stripe
  webhook:
    secret: ""      # the secret that Stripe signs its webhooks with
  url: https://api.stripe.com   # the address of Stripe's API
  tenant: 0         # the tenant that books the account's entries of no payment, such as payouts to the bank
  poll:
    seconds: 300    # maximum interval between two readings of the balance transactions

sandbox:
  webhooks: ""      # the address that the payment sandbox posts its webhooks to; empty: this node
  faults: []        # faults that the sandbox injects: slow, late, twice, reordered, silent

reconciliation:
  time: ""          # the UTC time of the nightly reconciliation of payments, such as "02:30"; empty: Stripe only, at 02:00

metrics:
  series: 20000000  # maximum active series of each tenant
  forward:
    url: ""         # another store that gets all samples by remote_write; empty: disabled
    token: ""       # the bearer token for that store
    kind: ""        # victoriametrics, mimir or thanos: how that store gets tenants and histograms; empty: as mimir
    query: ""       # the URL in front of its /api/v1/query, which makes it the only store; empty: the node keeps samples
    mebibytes: 4096 # the disk for the samples of one tenant that wait for one store
  queue:
    topic: ""       # a topic of the node's own queue that samples are read from; empty: disabled
  kafka:
    topic: ""       # a topic of kafka.servers that samples are read from; empty: disabled

smtp:
  host: ""          # a mail relay for alerts; empty: disabled
  port: 25          # the port of the relay
  from: windlass@localhost   # the sender of alerts by mail
  user: ""          # the login at the relay; empty: none
  password: ""      # the password of that login
  tls: auto         # starttls, implicit or none; auto: implicit on port 465, starttls with a login or an
                    # authority, else STARTTLS with any certificate if the relay offers it
  authority: ""     # a PEM file with the relay's own certificate or its authority; empty: the usual ones
  verify: true      # false: take any certificate of the relay
  hello: localhost  # the name that the node greets the relay with

phone:
  url: ""           # a voice provider for alerts, which calls when JSON is posted to it; with phone.account,
                    # the address of Twilio's API if it is not https://api.twilio.com
  account: ""       # the account SID at Twilio, which then makes the calls
  token: ""         # the auth token of that account, or the bearer token for the other provider
  from: ""          # the number that calls come from

friends:            # nearby friends
  backend: embedded # redis: redis.server also caches each location, with a TTL of 10 minutes
  inactive:
    seconds: 600    # a friend disappears after this time without a location update
  push:
    millis: 0       # minimum interval between pushes to a client, which coalesces updates; 0: none
  history:
    days: 30        # retention of the location history in data.dir/trails; 0: disabled
    topic: ""       # the Kafka topic that gets every location; empty: disabled

redis:              # mirrors leaderboards to sorted sets, one for each season: leaderboard:chess:1
  server: ""        # an external Redis, such as redis://127.0.0.1:6379, or rediss:// for TLS; empty: disabled
  prefix: "leaderboard:"   # the beginning of the names of the sorted sets

node:
  id: 1             # the name of this node in peers.nodes
  zone: ""          # its rack or availability zone; the replicas of a partition go to different zones

peers:              # the Raft cluster; conf/cluster.yaml is an example with three nodes
  nodes: []         # all nodes, this one included, as name=host:port; empty: standalone
  name: windlass    # the cluster name; a node with another name is rejected
  listen: ""        # the host or host:port to listen on, such as 0.0.0.0 in a container or behind NAT;
                    # empty: this node's address in peers.nodes, once its name resolves, within five minutes
  replicas: 0       # the copies of each partition, 1 to 7, the same on all nodes, of which there may be 64;
                    # 0: a copy on each of at most 7 nodes. A change takes effect with the next rebalance
  rebalance:
    bytes: 67108864 # the bytes per second at which a new replica copies old data
  tls:              # mutual TLS: only nodes with a certificate of this authority may connect
    certificate: "" # the certificate chain that this node shows to the others, a PEM file; empty: no TLS
    key: ""         # the private key of the certificate, a PEM file
    authority: ""   # the authority that signs the certificates of all nodes, a PEM file
    names: auto     # the nodes whose certificates must name them: all, newcomers, or warn for none.
                    # auto: newcomers for new data, else see Upgrading
  timeout:
    millis: 500     # the silence after which a leader is replaced, 300 to 30000, the same on all nodes;
                    # at least ten round trips

directory:          # a Hazelcast map of leaders, for when the local replica does not know the leader
  port: 0           # the Hazelcast port; 0: disabled. Its offset from the port in peers.nodes must be
                    # the same on all nodes. It has no authentication; with peers.tls it needs directory.listen
  listen: ""        # this node's address in a network that only the nodes reach, to which its host in
                    # peers.nodes leads; empty: that of the peer port

data:
  dir: ./data       # the data directory, which one process locks

disk:
  reserve:
    bytes: 0        # free space that only money may use; 0: a twentieth of the disk, 12 MiB to 1 GiB

groups:
  money:
    partitions: 1   # partitions for wallet, payments and hotels at the first start; a split doubles them
    pinning: auto   # on: the event loop of each of them is bound to one processor; off; auto: on with two
                    # processors for each of them and two more
    writes: direct  # how its logs are written, all equally durable. direct: past the page cache; buffered:
                    # through it; mapped: through a memory mapping
  live:
    partitions: 1   # partitions for leaderboards, each in one partition, at the first write; a split doubles them
    layout: together # a tenant's Redis keys and single leaderboards share a partition; spread: they use all, as in
                    # Redis Cluster. The data keeps its first layout for ever
    days: auto      # retention of the log; 0: unlimited. auto: 30 for new data, else see Upgrading
    writes: direct  # direct, buffered or mapped, as groups.money.writes
  queue:
    partitions: 1   # logs of the message queue, over which topics spread, at the first write; a split doubles them
    writes: buffered  # buffered or mapped keep messages in the page cache for consumers; direct does not
  metrics:
    writes: direct  # direct, buffered or mapped, for the log of alerts and rules

inbox:
  commands: 32768   # maximum commands in flight in each partition; above it 503 with Retry-After

log:
  segment:
    bytes: auto        # the size to which log segments grow, which are preallocated; at least 1 MiB.
                       # auto: 256 MiB, but 16 MiB with a heap below 448 MiB
  archive:
    days: auto         # the age at which segments of money are compressed into data.dir/archive; 0: at
                       # once; or never. auto: 7 for new data, else see Upgrading
    store: ""          # s3://bucket/prefix: archived segments and daily snapshots move there; empty: they stay
    cache: 1073741824  # bytes on the disk for what was read from there; at least 64 MiB
  scrub:
    hours: 24          # the interval of checksum scrubs, the first after a start; 0: disabled

backup:
  to: ""          # s3://bucket/prefix or a directory: the repository of scheduled backups; empty: none
  minutes: 1440   # the time between two scheduled backups; 0: none are scheduled
  keep: 7         # the number of this cluster's backups that stay after a scheduled one; 0: all. One that
                  # log shipping has started is kept in addition, until the next scheduled one
  log:
    seconds: 0    # ships the logs to the newest backup this often, up to 60; 0: never

s3:
  endpoint: ""       # like https://s3.example.org; empty: AWS_ENDPOINT_URL_S3, AWS_ENDPOINT_URL, or Amazon
  region: ""         # empty: AWS_REGION, AWS_DEFAULT_REGION, or us-east-1
  addressing: auto   # path or host: where a URL has the bucket. auto: path if there is an endpoint
  credentials: key   # key: the key below. sdk: the sources of the AWS SDK, with profiles and roles
  key: ""            # the access key id; empty: AWS_ACCESS_KEY_ID, with its secret and token
  secret: ""         # the secret access key
  token: ""          # the session token of temporary credentials

snapshot:
  bytes: 268435456   # a snapshot is written after this many bytes of events
  events: 2000000    # a snapshot is written after this many events, or this number / 200 of log frames
                     # (at least 10,000). A large state waits until the new log is half its size;
                     # above 64 MiB, twice its size

ids:                 # idempotency keys (transaction ids), which never expire
  hot: 1000000       # this many transaction ids of each partition stay in memory, about 80 bytes each;
                     # fewer once the tables use half of their memory
  sealed: 1000000    # older ids in each file on disk; fewer when memory is short

systems: all         # the systems to serve: all, or a list of wallet, payments, hotel, leaderboards, friends,
                     # places, queue, metrics; the same on all nodes. Payments bring the wallet, and
                     # hotels both

memory:              # one pool of 80% of the heap; GET /v1/info shows its parts
  parts: []          # caps of some parts in percent of the heap, like [series=20%, live=2%]
  tenants: []        # percent of each part that a tenant may take, like [7=20%, default=50%]; unnamed: all
  tables: 0          # a cap for money in bytes, and beside it a quarter of that for live, an eighth each for
                     # queue and alerts; 0: as memory.parts says
