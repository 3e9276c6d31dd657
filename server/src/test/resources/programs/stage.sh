#!/usr/bin/env bash
# stage.sh NEW|UPGRADED RELEASE ROOT TARGET: makes the directory NEW or UPGRADED, which the tests of the checkout RELEASE
# take for their project. It has their classes and sources, and the server that ROOT has built into TARGET.
set -euo pipefail
data=$1 release=$2 root=$3 target=$4
package=io/windlass/server/released

mkdir -p "$data"/{.mvn,scripts,server,"$target","mains/$package"}
cd "$data"
ln -s "$root/conf" .
ln -s "$release"/server/{src,manual} "$root/server/$target" server
ln -s "$root"/scripts/{run,windlass} scripts
# The tests take the name of the build from the directory of their classes.
cp -r "$release/server/target-run/test-classes" "$target"
cp "$root/server/$target/test-classes/$package"/{ReleasedTest,UpgradedNode}Main.class "mains/$package"

# The tests ask this file for the JVM options of a node. Those end with the class path, and the main class follows.
printf 'source %q\n' "$root/scripts/common.sh" > scripts/common.sh
[[ $data == NEW ]] || cat >> scripts/common.sh << END
program_options() {
    echo "\$(source ${root@Q}/scripts/common.sh && program_options "\$@"):mains"
    printf '%s\n' ${package//\//.}.UpgradedNodeMain ${release@Q}
}
END
