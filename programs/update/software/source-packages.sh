# Vendors' packages that add their own entry for a repository. apt refuses to work while two entries name one repository with different keys.
#
# Earlier versions of the library let apt install such packages as recommendations.

# source_package PACKAGE NAME: NAME is that of its file in sources.list.d, which has one of two formats
source_package() {
  step="removing the repository of $1"
  # On a machine that the library has not booted, the package and its list can be the user's.
  is_ours=
  ! grep -qs 'mesos-constructs: stopped while' "$CLOUD_CONFIG" || is_ours=$(dpkg-query -W -f='${Status}' "$1" 2> /dev/null | grep -v not-installed) || true
  for list in "/etc/apt/sources.list.d/$2.list" "/etc/apt/sources.list.d/$2.sources"; do
    if [ ! -e "$list" ] || grep -qxF "$list" "$NEW/paths"; then
      continue
    elif [ -n "$is_ours" ]; then
      rm "$list"
    elif conflicts_with_own_lists "$list"; then
      mv "$list" "$list.disabled"
      log "renamed $list to $list.disabled, because apt rejects it beside the stack's entry for the same repository"
    fi
  done
  [ -n "$is_ours" ] || return 0
  retry purge_package "$1"
  log "removed $1 and its repository"
}

conflicts_with_own_lists() {
  apt-get update --print-uris -o "Dir::Etc::SourceList=$1" -o "Dir::Etc::SourceParts=$NEW/root/etc/apt/sources.list.d" 2>&1 |
    grep '^E: Conflicting values' > /dev/null
}

purge_package() {
  recover_dpkg && dpkg --purge "$1"
}
