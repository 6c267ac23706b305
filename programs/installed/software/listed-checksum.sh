# listed_checksum URL NAME FILE: sets `listed` to the SHA-256 of a name in a release's list of checksums. FILE is for the download.
listed_checksum() {
  step="downloading $1"
  retry curl -fsSL --connect-timeout 30 --speed-limit 1 --speed-time 60 -o "$3" "$1"
  step="finding the SHA-256 of $2 in $1"
  listed=$(awk -v name="$2" '$2 == name && length($1) == 64 && $1 !~ /[^0-9a-f]/ { print $1; exit }' "$3")
  rm "$3"
  [ -n "$listed" ]
}
