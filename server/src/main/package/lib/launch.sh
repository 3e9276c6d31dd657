# shellcheck shell=bash
# Starts the verbs of the command, for an installation (bin/windlass) and for a checkout
# (scripts/windlass). Source this file, do not run it.

launch_directory=$(dirname "$(readlink -f "${BASH_SOURCE[0]}")")

# launch_if_no_java ARGUMENT...: runs the verb if it needs no JVM.
launch_if_no_java() {
    [[ ${1:-} != await ]] || exec "$launch_directory/await" "${@:2}"
    [[ $* != "help await" ]] || exec "$launch_directory/await" --help
}

# is_serve ARGUMENT...: whether the arguments are for a node, or for its help.
is_serve() { [[ ${1:-serve} =~ ^(serve|--settings|--set|--new-key)$ ]]; }

# asks_for_text ARGUMENT...: whether help or the version is wanted.
asks_for_text() {
    local argument
    for argument; do [[ ! $argument =~ ^(--help|-h|--version|-V)$ ]] || return 0; done
    return 1
}

# heap_option JAVA: the option that gives a node 40% of the first 2 GiB of its machine or container, and
# 65% of the rest. The remainder is for code, threads, direct buffers and the page cache. The user's own
# percentage is repeated, since the command line overrides these variables; -Xmx wins in any case.
heap_option() {
    local own="${JAVA_TOOL_OPTIONS:-} ${JDK_JAVA_OPTIONS:-}" small=$((2 << 30)) percent=40 flags
    local probe=(-XX:MaxRAMPercentage=100 -XX:+UseSerialGC -Xms8m -XX:+PrintFlagsFinal)
    if [[ $own =~ .*-XX:MaxRAMPercentage=([0-9.]+) ]]; then
        percent=${BASH_REMATCH[1]}
    else
        [[ ! $own =~ .*(-XX:MaxRAM=[0-9]+[a-zA-Z]?) ]] || probe+=("${BASH_REMATCH[1]}")
        # The JVM knows the limits of containers. It runs without the user's agents and heap sizes.
        flags=$(unset JAVA_TOOL_OPTIONS JDK_JAVA_OPTIONS _JAVA_OPTIONS && "$1" "${probe[@]}" -version 2>&1) || true
        if [[ $flags =~ \ MaxHeapSize\ +=\ ([0-9]+) ]] && ((BASH_REMATCH[1] > small)); then
            percent=$((65 - (65 - 40) * small / BASH_REMATCH[1]))
        fi
    fi
    echo "-XX:MaxRAMPercentage=$percent"
}

# launch JAVA ROOT CLASS_PATH ARCHIVE ARGUMENT...: becomes the JVM of a verb. The class path and
# the archive of classes are relative to ROOT, which has the directory conf.
launch() {
    local java=$1 root=$2 class_path=$3 archive=$4 caller=$PWD
    shift 4
    local options=("@$root/conf/jvm-25.options" -Dlogback.configurationFile="$root/conf/logging.xml")
    [[ ! -t 2 ]] || options+=(-Dwindlass.terminal=true)
    # A JVM reads any file name, also where no locale is set.
    export LC_ALL=C.UTF-8
    # Data and backups are for their owner alone.
    [[ ${1:-} == demo ]] || umask 077

    if is_serve "$@"; then
        [[ ${1:-} != serve ]] || shift
        if ! asks_for_text "$@"; then
            cd "$root" || exit
            # The JVM calls it an error that the archive does not know --add-opens, and uses it all the same.
            [[ ! -e $archive ]] || options+=(-XX:SharedArchiveFile="$archive" -Xlog:cds=off)
            exec "$java" "${options[@]}" "$(heap_option "$java")" @conf/jvm-node.options -Dwindlass.caller="$caller" \
                -cp "$class_path" io.windlass.server.Main "$@"
        fi
        set -- serve "$@"
    fi
    # These replay a partition, whose tables may need the heap of a node.
    [[ $1 != restore && $1 != replay && $* != backup*--verify* ]] || options+=("$(heap_option "$java")")
    [[ $1 != replay ]] || options+=("@$root/conf/jvm-replay.options")
    [[ ! $1 =~ ^(status|check|keys|cluster|help|completion|-.*)$ ]] || options+=("@$root/conf/jvm-brief.options")
    exec "$java" "${options[@]}" -Dwindlass.home="$root" -cp "$root/${class_path//:/":$root/"}" \
        io.windlass.server.Verbs "$@"
}
