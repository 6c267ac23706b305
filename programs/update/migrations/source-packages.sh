# Until 0.3.0, the boot let apt install a vendor's recommended package that adds its own entry for a repository. apt refuses to work while two
# entries name one repository with different keys.

# remove_source_package PACKAGE NAME: NAME is that of its file in sources.list.d, which has one of two formats
remove_source_package() {
  step="removing the repository of $1"
  # On a machine that the library has not booted, the package and its list can be the user's.
  grep -qs 'mesos-constructs: stopped while' "$CLOUD_CONFIG" || return 0
  dpkg-query -W -f='${Status}' "$1" 2> /dev/null | grep -qv not-installed || return 0
  for list in "/etc/apt/sources.list.d/$2.list" "/etc/apt/sources.list.d/$2.sources"; do
    grep -qxF "$list" "$NEW/paths" || rm -f "$list"
  done
  retry purge_package "$1"
  log "removed $1 and its repository"
}

purge_package() {
  recover_dpkg && dpkg --purge "$1"
}
