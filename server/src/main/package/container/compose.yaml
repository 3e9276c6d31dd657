# Three nodes on one machine, at localhost:8081 to 8083. Build the image as the Containerfile says, then:
#   docker run --rm windlass:@VERSION@ keys new 0 read+write+operate | tee owner.txt
#   awk '/^line/ { print $NF }' owner.txt > http-keys && chmod 644 http-keys
#   docker compose up -d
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
  WINDLASS_GROUPS_MONEY_PARTITIONS: "3"

services:
  node-1:
    <<: *node
    environment: {<<: *settings, WINDLASS_NODE_ID: node-1, WINDLASS_HTTP_URL: "http://localhost:8081"}
    ports: ["127.0.0.1:8081:8080"]
    volumes: ["node-1:/var/lib/windlass"]
  node-2:
    <<: *node
    environment: {<<: *settings, WINDLASS_NODE_ID: node-2, WINDLASS_HTTP_URL: "http://localhost:8082"}
    ports: ["127.0.0.1:8082:8080"]
    volumes: ["node-2:/var/lib/windlass"]
  node-3:
    <<: *node
    environment: {<<: *settings, WINDLASS_NODE_ID: node-3, WINDLASS_HTTP_URL: "http://localhost:8083"}
    ports: ["127.0.0.1:8083:8080"]
    volumes: ["node-3:/var/lib/windlass"]

secrets:
  # Lines for http.keys: hashes, not the keys themselves.
  http-keys:
    file: ./http-keys

volumes:
  node-1:
  node-2:
  node-3:
