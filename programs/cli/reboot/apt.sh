# apt's part of upgrade.sh.

preferences=/etc/apt/preferences
sources=/etc/apt/sources.list.d
# The words of gpgv, and then those of sqv, which apt 3 can use instead.
EXPIRED='EXPKEYSIG|KEYEXPIRED|Expired on'
WRONG_KEY='NO_PUBKEY|Missing key|No good signature|parse keyring'

# Prints the name, the version, and the source of each package.
installed_packages() {
  dpkg-query -W -f='${Status} ${Package} ${Version} ${source:Package}\n' | sed -n 's/^[^ ]* ok [^nc][^ ]* //p'
}

# apt only warns about a repository that it cannot reach, and would then find no updates there.
read_repositories() {
  apt-get -q -o "Dir::Etc::SourceParts=$sources" --no-list-cleanup update > "$NEW/lists" 2>&1 &&
    ! grep -qE "^[WE]: (Failed to fetch|Some index files|.*($EXPIRED))" "$NEW/lists"
}

# rejects_signature LIST PATTERN: whether apt prints one of these errors for a single repository
rejects_signature() {
  apt-get -q -o Dir::Etc::SourceParts=- -o "Dir::Etc::SourceList=$1" --no-list-cleanup update 2>&1 | grep -E "$2" > /dev/null
}

# renew_expired_key LIST: fetches the key again from the URL of the last update. If apt rejects that key too, this restores the old one and fails.
renew_expired_key() {
  path=$(sed -n 's/.*signed-by=\([^],]*\).*/\1/p' "$1")
  # shellcheck disable=SC2034 # renew_key() reads it
  url=$(cat "$(record_of "$path")" 2> /dev/null) && cp "$path" "$NEW/expired-key" || return 1
  case $path in
    *.gpg) renew_key gpg --dearmor ;;
    *) renew_key cat ;;
  esac
  rejects_signature "$1" "$EXPIRED|$WRONG_KEY" || return 0
  cat "$NEW/expired-key" > "$path"
  return 1
}

# skip_repository LIST: leaves it out for this run
skip_repository() {
  [ -d "$NEW/sources" ] || cp -RL "$sources" "$NEW/sources"
  sources=$NEW/sources
  rm -f "$sources/${1##*/}"
  basename "$1" .list >> "$NEW/expired"
}

# A vendor's expired key must not hold back the updates of the system.
read_despite_expired_keys() {
  read_repositories && return 0
  if grep -qE "$EXPIRED" "$NEW/lists"; then
    for list in /etc/apt/sources.list.d/*.list; do
      if grep -qxF "$list" "$STATE/files" && [ -e "$sources/${list##*/}" ] && rejects_signature "$list" "$EXPIRED"; then
        renew_expired_key "$list" > /dev/null || skip_repository "$list"
      fi
    done
    read_repositories && return 0
  fi
  cat "$NEW/lists"
  return 1
}

refresh_lists() {
  retry read_despite_expired_keys && return 0
  # shellcheck disable=SC2034 # on_exit() prints it
  ! grep -qE "$EXPIRED" "$NEW/lists" || fix="A repository that the stack does not manage has an expired key; renew that key, or remove the repository"
  return 1
}

# These pins last only for this run. For each version, apt takes the first pin that matches, and it reads this file before all others.
hold_packages() {
  while read -r name version; do
    printf 'Package: %s\nPin: version %s\nPin-Priority: %s\n\n' "$name" "$version" 1001 "$name" '*' -1
  done < "$NEW/held" > "$NEW/preferences"
  [ ! -e "$preferences" ] || cat "$preferences" >> "$NEW/preferences"
  preferences=$NEW/preferences
}

# It removes no package. A new kernel is a new package. In its own session, it survives a lost connection and a canceled command.
apt_upgrade() {
  setsid apt-get -qq -y -o Dpkg::Options::=--force-confold -o Dpkg::Use-Pty=0 -o "Dir::Etc::Preferences=$preferences" \
    -o "Dir::Etc::SourceParts=$sources" --with-new-pkgs "$@" upgrade
}

list_updates() {
  apt_upgrade --simulate > "$NEW/simulated"
  awk '$1 == "Inst" { print $2 }' "$NEW/simulated"
}

recover_and_upgrade() {
  recover_dpkg && apt_upgrade
}

upgrade_packages() {
  retry recover_and_upgrade
}
