#!/bin/sh
# Lists the parts of the packaged node, and explains each one that the build has omitted. mvnw runs it after `package`.
cd "$(dirname "$0")/.." || exit
tree=distribution/target/starling

if ! command -v npm >/dev/null; then
  without_node='it needs Node.js 20.19 or later, with npm'
else
  without_node="npm has failed, see above. It needs Node.js 20.19 or later, and this is $(node --version)"
fi

# part NAME FILE REASON [LOCATION]
part() {
  if [ -e "$2" ]; then
    printf 'Built    %-18s %s\n' "$1" "${4:-$2}"
  else
    printf 'OMITTED  %-18s %s\n' "$1" "$3"
  fi
}

first() { echo "$1"; }

echo
part 'router' $tree/bin/starling 'see above'
part 'console' distribution/target/classes/starling-console/index.html "$without_node" 'part of the router'
part 'Java client' "$(first $tree/lib/starling-client-*.jar)" 'see above'
part 'Python client' "$(first $tree/clients/*.whl)" 'see above'
part 'TypeScript client' "$(first $tree/clients/*.tgz)" "$without_node"
part 'class caches' $tree/lib/node.aot "they only speed up starts, and 'starling cache' creates them" 'part of the router'
echo
