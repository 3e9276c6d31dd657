# What the peers' runners share; to be sourced. Gives a scratch directory on the same disk as the
# benchmark's own data ($work), which is removed at the end together with what was started.
# shellcheck shell=bash

[[ $(type -t finish) != function ]] || return 0
source "$(dirname "${BASH_SOURCE[0]}")/../../scripts/common.sh"
export LC_ALL=C
work=$(mktemp -d -t windlass-peer.XXXXXX)
started=()

finish() {
    local pid
    for pid in "${started[@]}"; do
        kill "$pid" 2> /dev/null || true
        wait "$pid" 2> /dev/null || true
    done
    rm -rf "$work"
}
trap finish EXIT
# A second signal must not end the clean-up.
trap 'trap "" INT TERM; exit 130' INT
trap 'trap "" INT TERM; exit 143' TERM

# listens PORT: whether somebody listens there.
listens() { grep -qsE "^ *[0-9]+: [0-9A-F]+:$(printf %04X "$1") [0-9A-F:]+ 0A " /proc/net/tcp /proc/net/tcp6; }

# free_port: a port of PORT_RANGE that nobody listens on and that no earlier call gave. The default range lies below
# the ports that the kernel hands out.
free_port() {
    local port
    for port in $(shuf -i "${PORT_RANGE:-20000-31999}" -n 100); do
        if ! listens "$port" && mkdir "$work/port-$port" 2> /dev/null; then
            echo "$port"
            return
        fi
    done
    die "there is no free port"
}

# opens PORT: waits until somebody listens there.
opens() {
    for _ in $(seq 1200); do
        ! listens "$1" || return 0
        sleep 0.1
    done
    die "nothing listens on port $1"
}

# package NAME COMMAND: installs a Debian package without starting its service.
package() { need "$2" "$1"; }

# start_server NAME COMMAND...: starts a server, waits until it is ready, and sets $address.
start_server() {
    launch_server "$@"
    await_server "$1"
}

# launch_server NAME COMMAND...: with its data in $work/NAME and its output in $work/NAME.log.
launch_server() {
    WINDLASS_DATA_DIR=$work/$1 "${@:2}" > "$work/$1.log" 2>&1 &
    started+=($!)
    echo $! > "$work/$1.pid"
}

# cpu_ticks PID...: the processor time of these processes and of their children, in hundredths of a second.
cpu_ticks() {
    { cat /proc/[0-9]*/stat 2> /dev/null || true; } | sed 's/(.*)/-/' | awk -v pids=" $* " '
        index(pids, " " $1 " ") || index(pids, " " $4 " ") { sum += $14 + $15 + $16 + $17 }
        END { print sum + 0 }'
}

# await_server NAME: waits for its line "ready http://HOST:PORT", and sets $address.
await_server() {
    until grep -qs '^ready' "$work/$1.log"; do
        kill -0 "$(< "$work/$1.pid")" 2> /dev/null || die "the server $1 does not start: $(tail -3 "$work/$1.log")"
        sleep 0.2
    done
    # shellcheck disable=SC2034 # The caller reads it.
    address=$(sed -n 's|^ready http://||p' "$work/$1.log")
}

# start_node OPTION...: starts a node with its data in $work, and waits until it is ready.
start_node() { start_server node "$root/scripts/run" --set http.port=0 --set binary.port=0 "$@"; }

# start_redis: starts a Redis that syncs each write, and sets $redis to its port.
start_redis() {
    package redis-server redis-server
    package redis-tools redis-benchmark
    redis=$(free_port)
    redis-server --bind 127.0.0.1 --port "$redis" --dir "$work" --save '' --appendonly yes \
        --appendfsync always --auto-aof-rewrite-percentage 0 > "$work/redis.log" &
    started+=($!)
    opens "$redis"
}

redis_version() { redis-server --version | sed -E 's/.*v=([0-9.]+).*/\1/'; }
