# Functions shared by the scripts; source this file, do not run it. Needs `set -euo pipefail`.

root=$(dirname "$(dirname "$(readlink -f "${BASH_SOURCE[0]}")")")

# The directory of each module that all scripts build into. Maven uses others when it is called by hand,
# so that tests never change the files of a program that runs; BUILT_TARGET is one of those, taken as it is.
target=${BUILT_TARGET:-target-run}

# The options of every JVM.
jvm_options=$root/conf/jvm-25.options

# Numbers are printed alike everywhere, and a JVM reads any file name, also where no locale is set.
export LC_ALL=C.UTF-8

# Maven's JVM. The optimizing compiler would take more processor time than the build itself; without that
# compiler the code cache would be too small for javac and its checkers.
maven_jvm="-XX:TieredStopAtLevel=1 -XX:ReservedCodeCacheSize=400m -XX:+UseTransparentHugePages"
maven_jvm+=" ${MAVEN_OPTS:--XX:+UseParallelGC -XX:InitialRAMPercentage=8 -XX:MetaspaceSize=256m}"

say() { echo "$*" >&2; }

die() {
    say "$*"
    exit 1
}

# help_if_asked ARGUMENTS: with --help, prints the comment at the head of the script and ends it.
help_if_asked() {
    [[ " $* " == *" --help "* ]] || return 0
    sed -n '2,/^[^#]/s/^# //p' "$0"
    exit 0
}

# need COMMAND PACKAGE...: installs, all at once, the Debian package of each command that is missing.
need() {
    local missing=() sudo=()
    while [[ $# -gt 0 ]]; do
        command -v "$1" > /dev/null || missing+=("$2")
        shift 2
    done
    [[ ${#missing[@]} -gt 0 ]] || return 0
    command -v apt-get > /dev/null \
        || die "please install these programs, named as Debian's packages, and start again: ${missing[*]}"
    if [[ $EUID -ne 0 ]]; then
        sudo=(sudo -n)
        sudo -n true 2> /dev/null || die "packages are missing. Run this as root, and start again:
    apt-get update && apt-get install --no-install-recommends ${missing[*]}
scripts/install-packages takes the same names, and neither starts nor enables a service."
    fi
    say "installing from Debian, without starting or enabling a service: ${missing[*]}"
    "${sudo[@]}" "$root/scripts/install-packages" "${missing[@]}" >&2 \
        || die "cannot install ${missing[*]}: please install them and start again"
}

# need_jdk: sets home to the JDK that builds and runs the program.
need_jdk() {
    home=$(find_jdk)
    [[ -n $home ]] || die "no JDK ${JDK_MAJOR:+$JDK_MAJOR }found: please install one, 25 or newer, or set JAVA_HOME"
}

# need_maven: Maven itself refuses a build if it is too old.
need_maven() { command -v mvn > /dev/null || die "no Maven found: please install 3.10 or newer"; }

need_node() {
    [[ $(node --version 2> /dev/null) =~ ^v([0-9]+) && ${BASH_REMATCH[1]} -ge 26 ]] && command -v npm > /dev/null \
        || die "no Node.js 26 or newer found: please install it, with npm"
}

# java_major HOME: the major version of the JDK there, nothing if there is no JDK.
java_major() {
    [[ -x $1/bin/javac && -r $1/release ]] || return 0
    sed -nE 's/^JAVA_VERSION="([0-9]+).*/\1/p' "$1/release"
}

# find_jdk: the home of the first JDK of 25 or newer, nothing if there is none; with JDK_MAJOR=25 of that
# version only, whatever JAVA_HOME says.
find_jdk() {
    local home major compiler
    compiler=$(readlink -f "$(command -v javac || true)")
    for home in "${JAVA_HOME:-}" "${compiler%/bin/javac}" \
        /usr/lib/jvm/* /opt/*jdk* "${HOME:-}"/.sdkman/candidates/java/*; do
        major=$(java_major "$home")
        if [[ -n $major && $major -ge 25 && $major == "${JDK_MAJOR:-$major}" ]]; then
            echo "$home"
            return
        fi
    done
}

# prepare: sets home to the JDK that runs the program, and builds the server if needed.
prepare() {
    need_jdk
    if [[ -n ${JAVA_HOME:-} && $home != "$JAVA_HOME" && -z ${JDK_MAJOR:-} ]]; then
        say "JAVA_HOME=$JAVA_HOME is no JDK of 25 or newer: using $home"
    fi
    need flock util-linux
    [[ -n ${BUILT_TARGET:-} ]] || is_built server || build server
    hold_build "$target"
}

# prepare_tools: as prepare, and builds the benchmarks, and the simulators that live among the tests.
prepare_tools() {
    prepare
    [[ -n ${BUILT_TARGET:-} ]] || is_built perf || build perf
    hold_build "$target" perf
}

# commit: of the sources, with -dirty if they differ from it; nothing outside a clone.
commit() {
    [[ ! -e $root/.git ]] || git -C "$root" describe --always --dirty --abbrev=8 --exclude='*' 2> /dev/null || true
}

# is_built server|perf: whether the last build up to that module is newer than its sources.
is_built() {
    local built=$root/$1/$target/built
    local inputs=("$root"/pom.xml "$root"/{verticles/*,server}/{pom.xml,src/main} "$root"/server/{console,manual})
    [[ $1 == server ]] || inputs+=("$root"/{verticles/*,server}/src/test "$root"/perf/{pom.xml,src})
    [[ -e $built && -z $(find "${inputs[@]}" -newer "$built" -print -quit) ]]
}

# build server|perf: builds the server alone, or all modules with their tests, which it does not run. Files
# of a running program are not changed: then, and where this user may not write, the last build is used.
# A subshell, so that no program inherits the locks.
build() (
    out=$root/$1/$target
    if ! mkdir -p "$out" 2> /dev/null || [[ ! -w $out ]]; then
        [[ -e $out/built ]] || die "$(id -un) may not write to $root: run $0 once as its owner"
        say "the sources are newer than the build, which $(id -un) may not change: using it as it is"
        exit
    fi
    exec 9> "$root/server/$target/build.lock"
    flock 9
    ! is_built "$1" || exit 0
    exec 8>> "$out/used.lock"
    if ! flock -n 8; then
        say "the sources are newer than the build, from which a program runs: using it as it is." \
            "To build, stop that program first"
        exit
    fi
    need_maven
    commit > "$out/started"
    if [[ $1 == server ]]; then
        say "building the server, with libraries from Maven Central"
        package_modules -Dserver.only -pl server -am 8>&- 9>&-
        keep_old_paths
    else
        say "building the benchmarks and simulators, with libraries from Maven Central"
        package_modules -Ptools -DskipTests dependency:build-classpath \
            -Dmdep.includeScope=test -Dmdep.outputFile="$target/class.path" 8>&- 9>&-
    fi
    mv "$out/started" "$out/built"
)

# package_modules OPTION...: runs Maven, and prints only its errors and each module that it begins.
package_modules() {
    JAVA_HOME=$home MAVEN_OPTS=$maven_jvm \
        mvn -f "$root/pom.xml" -B -ntp -T 2 -Pfast -Dtarget.name="$target" -Dbuild.commit="$(commit)" \
        package "$@" 2>&1 \
        | sed -uE -e 's/\x1b\[[0-9;]*m//g' -e 's,^\[INFO] Building (.*) [0-9][^ ]* +(\[[0-9]+/[0-9]+])$,  \2 \1,' \
            -e '/^(\[(INFO|WARNING)]|$)/d' >&2
}

# keep_old_paths: the first release told Java programs to take its classes from server/target-fast/lib, and
# perf/target-perf/built told whether scripts/demo was built. Each library has its own link: a build with
# -Pfast empties that directory, and would follow a link to the whole of it.
keep_old_paths() {
    local old=$root/server/target-fast/lib
    [[ ! -L $old ]] || rm "$old"
    mkdir -p "$old" "$root"/perf/target-perf
    find "$old" -type l -delete
    [[ -n $(ls -A "$old") ]] || (cd "$old" && ln -s "../../$target"/lib/* .)
    touch "$root/perf/target-perf/built"
}

# hold_build TARGET [MODULE]: no build changes the files there while this process or the program that it
# becomes is running.
hold_build() {
    local lock=$root/${2:-server}/$1/used.lock held
    [[ -r $lock ]] || return 0
    exec {held}< "$lock"
    flock -s "$held"
}

# program_options HOME TARGET: the JVM options, a line each, that load the server which was built into
# that directory; for a JVM that is started in the project's root.
program_options() {
    echo "-XX:SharedArchiveFile=$(archive_of "$1" "$2")"
    # The JVM calls it an error that the archive does not know --add-opens, and uses it all the same.
    echo "-Xlog:cds=off"
    echo "-cp"
    echo "server/$2/windlass-server.jar:server/$2/lib/*"
}

# archive_of HOME TARGET: where the classes of the server there are written down for that JDK.
archive_of() { echo "server/$2/classes-$(java_major "$1").jsa"; }

# archive_classes HOME TARGET: has the server there start and stop once, unless it has since it was
# built, so that the JVM writes down the classes it loads (JEP 350): later starts take half the time.
archive_classes() (
    cd "$root"
    archive=$(archive_of "$1" "$2")
    # Another user starts without it, or with the one that is there.
    [[ -w server/$2 ]] || exit 0
    exec 9> "server/$2/archive.lock"
    flock 9
    [[ ! $archive -nt server/$2/windlass-server.jar ]] || exit 0
    [[ ! -t 2 ]] || say "archiving the classes, which speeds up every later start"
    dump_classes "$1" "server/$2/windlass-server.jar:server/$2/lib/*" "$archive"
)

# dump_classes HOME CLASS_PATH ARCHIVE: starts and stops a node in the current directory, which has conf, to
# write the archive.
dump_classes() (
    # This node has nothing to do with the settings of the one that is wanted, say its peers.
    for variable in "${!WINDLASS_@}"; do unset "$variable"; done
    data=$(mktemp -d)
    trap 'rm -rf "$data"' EXIT
    coproc started {
        exec "$1/bin/java" "@$jvm_options" -XX:TieredStopAtLevel=1 -XX:ArchiveClassesAtExit="$3" \
            -Dlogback.configurationFile=conf/logging.xml \
            -cp "$2" io.windlass.server.Main --settings /dev/null \
            --set "data.dir=$data" --set http.port=0 --set binary.port=0 2> /dev/null
    }
    pid=$started_PID
    # Without the archive a start takes longer, no more: whatever is wrong here, the next one says.
    # A first request loads the classes of HTTP and of the wallet's path.
    if read -r _ address <&"${started[0]}" && exec {socket}<> "/dev/tcp/127.0.0.1/${address##*:}"; then
        printf '%s\r\n' 'PUT /v1/accounts/a HTTP/1.1' 'Host: localhost' 'Content-Type: application/json' \
            'Content-Length: 20' '' '{"currency":"USD"}' >&"$socket"
        read -r -t 60 <&"$socket" || true
        exec {socket}>&-
    fi
    kill "$pid" 2> /dev/null || true
    wait "$pid" || true
)

# tests_path: the class path of the programs that live among the tests of the server.
tests_path() {
    local out=$root/server/$target
    echo "$out/test-classes:$out/classes:$(< "$out/class.path")"
}

# maven_jars DIRECTORY GROUP:ARTIFACT:VERSION...: fills the directory with these jars and their
# dependencies, unless it exists.
maven_jars() (
    [[ ! -d $1 ]] || exit 0
    need_maven
    mkdir -p "$1.new"
    cd "$1.new"
    {
        echo '<project><modelVersion>4.0.0</modelVersion><groupId>io.windlass</groupId>'
        echo '<artifactId>jars</artifactId><version>1</version><dependencies>'
        for jar in "${@:2}"; do
            IFS=: read -r group artifact release <<< "$jar"
            echo "<dependency><groupId>$group</groupId><artifactId>$artifact</artifactId>"
            echo "<version>$release</version></dependency>"
        done
        echo '</dependencies></project>'
    } > pom.xml
    JAVA_HOME=$(find_jdk) mvn -B -ntp -q dependency:copy-dependencies -DoutputDirectory=. >&2 || die "cannot download ${*:2}"
    mv "$1.new" "$1"
)
