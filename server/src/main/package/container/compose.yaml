# Three nodes on one machine, at https://localhost:8081 to 8083, and for Kafka's clients at localhost:9091 to 9093.
# Build the image as the Containerfile says, then:
#   docker run --rm windlass:@VERSION@ keys new 0 read+write+operate | tee owner.txt
#   awk '/^line/ { print $NF }' owner.txt > http-keys && chmod 644 http-keys
#   docker compose run --rm certify node-1=node-1 node-2=node-2 node-3=node-3
#   docker compose up -d && docker compose cp node-1:/tls/authority.crt .
# For other machines, replace localhost and 127.0.0.1 below. To grow, certify a node, add it to the services and to
# WINDLASS_PEERS_NODES, and run windlass cluster rebalance. After windlass cluster remove, delete its service.
# A cluster without TLS upgrades by changing only the image in its own file: see manual/upgrading.md.
name: windlass

x-node: &node
  image: windlass:@VERSION@
  restart: unless-stopped
  # A graceful shutdown takes at most 20 s.
  stop_grace_period: 30s
  # The heap follows this limit.
  mem_limit: 1g
  ulimits:
    nofile: 65536
  secrets: [http-keys]

x-settings: &settings
  WINDLASS_HTTP_KEYS_FILE: /run/secrets/http-keys
  # Only containers of this project's network reach the port between the nodes.
  WINDLASS_PEERS_NODES: node-1=node-1:7100,node-2=node-2:7100,node-3=node-3:7100
  WINDLASS_PEERS_LISTEN: 0.0.0.0
  # Fixed at the first start. A cluster that began with the file of 0.3.0 needs 3.
  WINDLASS_GROUPS_MONEY_PARTITIONS: "1"
  WINDLASS_PEERS_REPLICAS: "3"
  WINDLASS_PEERS_TLS_AUTHORITY: /tls/authority.crt
  WINDLASS_PEERS_TLS_NAMES: all
  WINDLASS_QUEUE_PORT: "9092"
  # The payment sandbox calls its own node.
  WINDLASS_SANDBOX_WEBHOOKS: https://localhost:8080/v1/psp/sandbox/webhooks
  WINDLASS_OUTBOUND_AUTHORITY: /tls/authority.crt

services:
  certify:
    image: windlass:@VERSION@
    profiles: [setup]
    # The authority's key stays in a volume that no node mounts.
    entrypoint:
      - sh
      - -ec
      - |
        windlass cluster certify --alias localhost /var/lib/windlass "$$@"
        find /var/lib/windlass -type f ! -name authority.key -exec cp -p -t /tls {} +
      - certify
    volumes: ["authority:/var/lib/windlass", "tls:/tls"]
  node-1:
    <<: *node
    environment:
      <<: *settings
      WINDLASS_NODE_ID: node-1
      WINDLASS_HTTP_URL: https://localhost:8081
      WINDLASS_QUEUE_ADVERTISED: localhost:9091
      WINDLASS_HTTP_TLS_CERTIFICATE: /tls/node-1.crt
      WINDLASS_HTTP_TLS_KEY: /tls/node-1.key
      WINDLASS_PEERS_TLS_CERTIFICATE: /tls/node-1.crt
      WINDLASS_PEERS_TLS_KEY: /tls/node-1.key
    ports: ["127.0.0.1:8081:8080", "127.0.0.1:9091:9092"]
    volumes: ["node-1:/var/lib/windlass", "tls:/tls:ro"]
  node-2:
    <<: *node
    environment:
      <<: *settings
      WINDLASS_NODE_ID: node-2
      WINDLASS_HTTP_URL: https://localhost:8082
      WINDLASS_QUEUE_ADVERTISED: localhost:9092
      WINDLASS_HTTP_TLS_CERTIFICATE: /tls/node-2.crt
      WINDLASS_HTTP_TLS_KEY: /tls/node-2.key
      WINDLASS_PEERS_TLS_CERTIFICATE: /tls/node-2.crt
      WINDLASS_PEERS_TLS_KEY: /tls/node-2.key
    ports: ["127.0.0.1:8082:8080", "127.0.0.1:9092:9092"]
    volumes: ["node-2:/var/lib/windlass", "tls:/tls:ro"]
  node-3:
    <<: *node
    environment:
      <<: *settings
      WINDLASS_NODE_ID: node-3
      WINDLASS_HTTP_URL: https://localhost:8083
      WINDLASS_QUEUE_ADVERTISED: localhost:9093
      WINDLASS_HTTP_TLS_CERTIFICATE: /tls/node-3.crt
      WINDLASS_HTTP_TLS_KEY: /tls/node-3.key
      WINDLASS_PEERS_TLS_CERTIFICATE: /tls/node-3.crt
      WINDLASS_PEERS_TLS_KEY: /tls/node-3.key
    ports: ["127.0.0.1:8083:8080", "127.0.0.1:9093:9092"]
    volumes: ["node-3:/var/lib/windlass", "tls:/tls:ro"]

secrets:
  # Lines for http.keys: hashes, not the keys themselves.
  http-keys:
    file: ./http-keys

volumes:
  authority:
  tls:
  node-1:
  node-2:
  node-3:
