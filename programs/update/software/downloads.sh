# record_of PATH: prints the name of the file that stores a download's checksum or URL
record_of() {
  echo "$STATE/downloads/$(echo "$1" | tr / _)"
}

# contents_of PATH: prints the name of the file that lists an unpacked archive's contents
contents_of() {
  echo "$STATE/contents/$(echo "$1" | tr / _)"
}

# Each input line describes a download: SHA-256 or content ID, kind, path.
compare_downloads() {
  step="comparing the downloads"
  while read -r sha256 kind path; do
    record=$(record_of "$path")
    if [ -e "$path" ] && [ ! -e "$record" ]; then
      # An unpacked archive has no checksum to compute, so look for it in the user data of the first boot.
      if ! lacks_boot_software && grep -qs "$sha256" "$CLOUD_CONFIG"; then
        echo "$sha256" > "$record"
      elif [ "$kind" = file ] && echo "$sha256  $path" | sha256sum -c --quiet > /dev/null 2>&1; then
        echo "$sha256" > "$record"
      fi
    fi
    { [ -e "$path" ] && [ "$(cat "$record" 2> /dev/null)" = "$sha256" ]; } || mark_changed "download $path"
  done < "$NEW/downloads"
  grep -vxF -f "$NEW/paths" -f "$NEW/secret-files" -f "$NEW/places" "$STATE/places" > "$NEW/left-places" || true
  while read -r path; do
    if [ -e "$path" ] || [ -L "$path" ]; then mark_changed "download $path"; fi
  done < "$NEW/left-places"
}

# fetch CHECKSUM URL [SHA]: downloads to $NEW/fetched and verifies the checksum. SHA is 1 for a SHA-1.
fetch() {
  step="downloading $2"
  case $2 in
    s3://*) retry /usr/local/sbin/s3-copy "$2" "$NEW/fetched" ;;
    *) retry curl -fsSL --connect-timeout 30 --speed-limit 1 --speed-time 60 -o "$NEW/fetched" "$2" ;;
  esac
  step="checking the SHA-${3:-256} of $2"
  echo "$1  $NEW/fetched" | "sha${3:-256}sum" -c --quiet || wrong_checksum
  step="unpacking $2"
}

# download_file SHA256 PATH URL MODE OWNER
download_file() {
  is_changed "download $2" || {
    chown "$5:$5" "$2"
    chmod "$4" "$2"
    return 0
  }
  fetch "$1" "$3"
  track places "$2"
  make_parents "$2"
  install -m "$4" -o "$5" -g "$5" "$NEW/fetched" "$2"
  echo "$1" > "$(record_of "$2")"
}

# check_archive DIRECTORY COMMAND
check_archive() {
  step="checking the archive in $1"
  why=$(sh -c "$2" check "$1" 2>&1) || {
    step="$step: $why"
    return 1
  }
}

# download_archive SHA256 PATH URL [CHECK]
download_archive() {
  is_changed "download $2" || return 0
  fetch "$1" "$3"
  unpack_fetched "$1" "$2" "${4-}"
}

# download_zip SHA256 PATH URL [CHECK]
download_zip() {
  is_changed "download $2" || return 0
  fetch "$1" "$3"
  zip_to_tar "$NEW/fetched"
  unpack_fetched "$1" "$2" "${4-}"
}

# unpack_fetched SHA256 PATH CHECK
unpack_fetched() {
  stage_archive "$2"
  tar -xf "$NEW/fetched" --no-same-owner --strip-components=1 -C "$2.new"
  install_staged "$@"
}

# stage_archive PATH: creates the empty directory PATH.new
stage_archive() {
  track places "$1"
  make_parents "$1"
  rm -rf "$1.new"
  mkdir "$1.new"
}

# install_staged CHECKSUM PATH CHECK: replaces the files of the previous version with those in PATH.new, and keeps unrelated files
install_staged() {
  [ -z "$3" ] || check_archive "$2.new" "$3" || {
    rm -rf "$2.new"
    exit 1
  }
  step="installing $2"
  (cd "$2.new" && find . -mindepth 1 -depth) > "$NEW/contents"
  contents=$(contents_of "$2")
  cat "$NEW/contents" >> "$contents"
  [ -d "$2" ] || rm -f "$2"
  mkdir -p "$2"
  remove_contents "$2"
  # Hard links need no extra space, and running processes keep their old files. A separate file system needs a copy.
  find "$2.new" -mindepth 1 -maxdepth 1 -exec cp -al --remove-destination -t "$2" {} + 2> /dev/null ||
    find "$2.new" -mindepth 1 -maxdepth 1 -exec cp -a --remove-destination -t "$2" {} +
  rm -rf "$2.new"
  mv "$NEW/contents" "$contents"
  grep -e "^$2/" "$NEW/paths" > "$NEW/below" || true
  while read -r path; do replace "$path"; done < "$NEW/below"
  echo "$1" > "$(record_of "$2")"
}

# remove_contents PATH: removes unpacked files, unless the configuration declares them too
remove_contents() {
  [ -e "$(contents_of "$1")" ] || return 0
  cat "$NEW/paths" "$NEW/secret-files" "$NEW/places" | sed -n "s|^$1/|./|p" > "$NEW/kept"
  grep -vxF -f "$NEW/kept" "$(contents_of "$1")" | tr '\n' '\0' > "$NEW/going"
  # Keep directories that contain other files.
  (cd "$1" && xargs -0 rm -df < "$NEW/going") 2> /dev/null || true
}

# remove_download PATH: removes a download that is no longer in the configuration
remove_download() {
  if [ -d "$1" ]; then
    log "removing $1"
    remove_contents "$1"
    rmdir "$1" 2> /dev/null || log "keeping $1, because it contains other files"
  elif [ -e "$1" ] || [ -L "$1" ]; then
    log "removing $1"
    rm -f "$1"
  fi
  rm -f "$(record_of "$1")" "$(contents_of "$1")"
  remove_parents "$1"
}

# Runs before restarts, because some services read every file in a directory.
remove_obsolete_downloads() {
  step="removing obsolete downloads"
  while read -r path; do
    if [ ! -d "$path" ]; then
      remove_download "$path"
    elif /sbin/ldconfig -p | grep -qF "=> $path/"; then
      # A package's daemons would load the archive's libraries, which have the same names and take precedence.
      remove_contents "$path"
      /sbin/ldconfig
    fi
  done < "$NEW/left-places"
}

# Runs after restarts, when no process uses the archives.
remove_obsolete_archives() {
  step="removing obsolete archives"
  while read -r path; do
    [ ! -d "$path" ] || remove_download "$path"
  done < "$NEW/left-places"
}

# signing_key PATH URL COMMAND...: downloads a repository's key, and converts it with the command
signing_key() {
  path=$1 url=$2
  shift 2
  record=$(record_of "$path")
  [ ! -e "$path" ] || [ -e "$record" ] || echo "$url" > "$record"
  if [ -e "$path" ] && [ "$(cat "$record")" = "$url" ]; then
    if changes_packages; then renew_key "$@"; fi
    return 0
  fi
  step="fetching the key $url"
  track places "$path"
  make_parents "$path"
  retry /usr/lib/apt/apt-helper download-file "$url" "$NEW/key"
  "$@" < "$NEW/key" > "$path"
  echo "$url" > "$record"
}

# renew_key COMMAND...: requires `path` and `url`. Vendors renew keys at the same URL. Without a usable new one, the old key stays.
renew_key() {
  if /usr/lib/apt/apt-helper -o Acquire::Retries=2 download-file "$url" "$NEW/key" > "$NEW/log" 2>&1 &&
    grep -q '^-----BEGIN PGP PUBLIC KEY BLOCK-----' "$NEW/key" && "$@" < "$NEW/key" > "$NEW/renewed"; then
    cat "$NEW/renewed" > "$path"
  else
    log "the signing key at $url cannot be fetched; using the copy in $path"
  fi
}

# A secret file counts as changed if its line in the description differs.
compare_secrets() {
  [ -s "$NEW/secret-files" ] || return 0
  step="comparing the secrets"
  old=$SECRETS
  [ -e "$old" ] || old=/dev/null
  sed 's/,$//' "$old" > "$NEW/secrets-before"
  sed -n 's/^\({.*}\),*$/\1/p' "$NEW/root$SECRETS" | grep -vxF -f "$NEW/secrets-before" > "$NEW/secrets-changed" || true
  sed 's/^{"path":"\([^"]*\)".*/\1/' "$NEW/secrets-changed" > "$NEW/secrets-to-write"
  while read -r path; do
    [ -e "$path" ] || echo "$path"
  done < "$NEW/secret-files" >> "$NEW/secrets-to-write"
  while read -r path; do mark_changed "secret $path"; done < "$NEW/secrets-to-write"
}

write_secrets() {
  [ -s "$NEW/secret-files" ] || return 0
  grep -q -e '^secret ' -e "^$SECRETS\$" -e "^$WRITE_SECRETS\$" "$CHANGED" || return 0
  step="fetching the secrets"
  if systemctl --quiet is-active secrets.service; then
    # Run the script directly. Restarting its unit would restart every dependent service.
    "$WRITE_SECRETS" "$SECRETS"
  else
    start_setup_unit secrets.service '^write-secrets: '
  fi
}
