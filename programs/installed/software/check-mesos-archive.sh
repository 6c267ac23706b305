# Checks an unpacked build of Mesos, and prints the first problem.
#
# Usage: DIRECTORY PREFIX VERSION [PROPERTY=SYMBOL]...
# DIRECTORY differs from PREFIX while an update checks a new build beside the installed one.

set -eu
export LC_ALL=C
directory=$1 prefix=$2 version=$3
shift 3
cd "$directory"

fail() {
  echo "$*" >&2
  exit 1
}

# Prints nothing for scripts.
architecture() {
  case $(od -An -tx1 -w20 -N20 "$1") in
    ' 7f 45 4c 46'*'3e 00') echo amd64 ;;
    ' 7f 45 4c 46'*'b7 00') echo arm64 ;;
    ' 7f 45 4c 46'*) echo "a different processor" ;;
  esac
}

libraries='' preload=''
if [ "$directory" = "$prefix" ]; then
  /sbin/ldconfig
else
  libraries=$directory/lib
  # A program's RPATH would select the installed libmesos.
  [ ! -e lib/libmesos.so ] || preload=$libraries/libmesos.so
fi

run() {
  env LD_LIBRARY_PATH="$libraries" LD_PRELOAD="$preload" PATH="$directory/sbin:$directory/bin" "$@" 2>&1
}

# Includes versions of symbols, and libraries that an update would remove with the installed build.
missing_libraries() {
  needed=$(LD_LIBRARY_PATH=$libraries ldd "$1" 2>&1) || true
  echo "$needed" | sed -n 's/ => not found//p; s/.*version .\(.*\). not found.*/\1/p'
  for path in $(echo "$needed" | sed -n "s|.* => $prefix/\([^ ]*\).*|./\1|p"); do
    [ -e "$path" ] || ! grep -qsxF "$path" "/var/lib/mesos-constructs/contents/$(echo "$prefix" | tr / _)" || basename "$path"
  done
}

machine=$(architecture /bin/sh)
for file in lib/libmesos*.so sbin/mesos-* bin/mesos-* libexec/mesos/* lib/mesos/modules/*.so; do
  [ -f "$file" ] || continue
  built=$(architecture "$file")
  [ -n "$built" ] || continue
  [ "$built" = "$machine" ] || fail "$file is built for $built, but this machine is $machine; build Mesos on $machine"
  missing=$(missing_libraries "$file" | sort -u | xargs)
  [ -z "$missing" ] || fail "$file needs $missing, which this machine lacks; add the package to runtimePackages, or build Mesos on this system"
done

for daemon in mesos-master mesos-agent; do
  [ -x "sbin/$daemon" ] || [ -x "bin/$daemon" ] || fail "sbin/$daemon is missing; pack the prefix as the only top-level directory"
  found=$(run "$daemon" --version) || fail "$daemon cannot run: $found"
  case $found in
    *" $version" | *" $version"-*) ;;
    *) fail "version is $version, but $daemon reports $found; correct version or url" ;;
  esac
done

built=$(run mesos-agent --help | sed -n 's|.*(default: \(/.*\)/libexec/mesos).*|\1|p' | head -n 1)
[ "${built:-$prefix}" = "$prefix" ] || fail "prefix is $prefix, but Mesos is built for $built; correct prefix"

for option in "$@"; do
  grep -qsF "${option#*=}" lib/libmesos.so lib/libprocess.so ||
    fail "${option%=*} is true, but lib/libmesos.so is built without it; rebuild Mesos, or remove the property"
done
