installed() {
  ! rpm -q --quiet "$1" || rpm -q --queryformat '%{VERSION}-%{RELEASE}\n' "$1" | tail -n 1
}

# Packages from the user's bucket are files. The first one is the package itself, and the others are its dependencies.
package_spec() {
  [ -z "${mirrored-}" ] || ! cat "$mirrored/$1.files" 2> /dev/null || return 0
  [ "$2" = '*' ] && echo "$1" || echo "$1-$2"
}

# By default, yum waits for its lock forever, and prints only the holder's process ID.
yum_get() {
  retry yum -q -y --setopt=exit_on_lock=1 --setopt=metadata_expire=0 "$@" || {
    holder=$(sed -n 's/.*another copy is running as pid \([0-9]*\).*/\1/p' "$ATTEMPT")
    [ -z "$holder" ] || ps -o pid= -o args= -p "$holder" >&2 || true
    return 1
  }
}

install_wanted() {
  # shellcheck disable=SC2046
  yum_get install $(changed_packages) || {
    # For the file of an older version, yum 3 fails. A downgrade follows.
    [ -n "${mirrored-}" ] && printed 'Nothing to do'
  }
}

# Resets includepkgs, because it hides the package's other versions.
versions_of() {
  yum -q "--setopt=$1.includepkgs=" --showduplicates list available "$1" 2> /dev/null | awk -v name="$1." 'index($1, name) == 1 { print $2 }' | sort -rV
}

# `yum install` does not downgrade packages.
downgrade() {
  yum_get downgrade "${1%% *}" || true
}
