# A cluster of three nodes on three hosts. A write is acknowledged once a quorum of two has it on disk,
# so any one node may fail without data loss. windlass cluster init writes such settings, with TLS and a key;
# this file is for setting up by hand. conf/windlass.yaml has the defaults.

# Only node.id and node.zone differ between the hosts. conf/windlass.service takes the short host name; by hand, run
#   bin/windlass --settings conf/cluster.yaml --set node.id=ledger-1

peers:
  name: ledger      # the cluster name; a node with another name is rejected
  nodes:            # node.id=host:port, the same on all nodes. Each node listens at its own address:
                    # open the port between these hosts only
    - ledger-1=10.0.0.1:7100
    - ledger-2=10.0.0.2:7100
    - ledger-3=10.0.0.3:7100
  replicas: 3       # the copies of each partition, so that further nodes add room. In a cluster that has
                    # run without it, no copy moves before POST /v1/cluster/rebalance
  tls:              # mutual TLS, from three PEM files that are reloaded without a restart. Without it,
                    # anyone who reaches the port is trusted as a node
    certificate: "" # /etc/windlass/node.crt
    key: ""         # /etc/windlass/node.key
    authority: ""   # /etc/windlass/authority.crt

http:               # every node serves every request, so clients or a load balancer may use any node
  host: 127.0.0.1   # 0.0.0.0 for remote clients, which requires API keys
  port: 8080
  keys: []          # API keys, as windlass keys new prints them; the same on all nodes
  tls:              # for all client ports; the files of peers.tls will do
    certificate: ""
    key: ""

data:
  dir: /var/lib/windlass   # on a local disk; a node with an empty directory replicates all data
                           # from the others

groups:
  money:
    partitions: 1   # at the first start, and the same on all nodes: an existing cluster keeps its number,
                    # and its new nodes need it here. One is fastest; see Partitions in the manual
  queue:
    partitions: 3   # each node leads a third of the topics; the same on all nodes
