# Keys with fingerprints on running machines. Requires check-signer.sh and export-key.sh.

# pinned_source LIST FINGERPRINTS: checks a repository if its definition or any package changes. It follows signing_key.
pinned_source() {
  # A new fingerprint needs the new key, which signing_key fetches only for new packages.
  if is_changed "$1" && ! changes_packages; then renew_key cat; fi
  if is_changed "$1" || changes_packages; then check_signer "$@"; fi
}

# pinned_key FINGERPRINTS OPTION PATH COMMAND...: installs the key that the command downloads. After a mismatch, the old key stays.
pinned_key() {
  fingerprints=$1 option=$2 path=$3
  shift 3
  if ! changes_packages && export_key "$path" "$fingerprints" "$option" /dev/null > /dev/null 2>&1; then return 0; fi
  step="fetching the key $path"
  track places "$path"
  make_parents "$path"
  key=$NEW/pinned-key
  rm -f "$key"
  # Wait for the server only if new packages need a key that the machine lacks.
  if [ ! -e "$path" ] && changes_packages; then set -- retry "$@"; fi
  if ! "$@" "$key" > "$NEW/fetching" 2>&1 || ! grep -q '^-----BEGIN PGP PUBLIC KEY BLOCK-----' "$key"; then
    log "the signing key for $path cannot be fetched; using the machine's keys. $(tail -n 1 "$NEW/fetching")"
    [ -e "$path" ] || return 0
    key=$path
  fi
  step=$(export_key "$key" "$fingerprints" "$option" "$path") || exit 1
}
