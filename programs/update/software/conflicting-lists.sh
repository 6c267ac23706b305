# A host can have a vendor's own entry for a repository. apt refuses to work while two entries name one repository with different keys.

# disable_conflicting_list NAME: NAME is that of a file in sources.list.d, which has one of two formats
disable_conflicting_list() {
  step="checking the repository $1"
  for list in "/etc/apt/sources.list.d/$1.list" "/etc/apt/sources.list.d/$1.sources"; do
    if [ -e "$list" ] && ! grep -qxF "$list" "$NEW/paths" && conflicts_with_own_lists "$list"; then
      mv "$list" "$list.disabled"
      log "renamed $list to $list.disabled, because apt rejects it beside the stack's entry for the same repository"
    fi
  done
}

conflicts_with_own_lists() {
  apt-get update --print-uris -o "Dir::Etc::SourceList=$1" -o "Dir::Etc::SourceParts=$NEW/root/etc/apt/sources.list.d" 2>&1 |
    grep '^E: Conflicting values' > /dev/null
}
