# mirrored-packages NAME[=VERSION]...: downloads packages and their dependencies from the bucket, and lists the files of each in `$folder/NAME.files`.
# It ignores the versions, which are for readers of the user data.
# Without names, it removes them again. Requires the variables `location`, `folder`, and `files`, whose lines have a name, a SHA-256, and a file.

set -eu
umask 022
list=/etc/apt/sources.list.d/mirrored-packages.list
rm -rf "$folder" "$list"
[ $# -gt 0 ] || exit 0
mkdir -p "$folder"
cd "$folder"
echo "$files" | while read -r name sha256 file; do
  case " $* " in *" $name"[\ =]*) ;; *) continue ;; esac
  url=$location/$sha256/$file
  path=$folder/$sha256.${file##*.}
  [ -e "$path" ] || /usr/local/sbin/s3-copy "$url" "$path"
  echo "$sha256  $path" | sha256sum -c --status || {
    echo "s3-copy: $url has changed; delete it, and run mesos-constructs mirror" >&2
    exit 1
  }
  printf '%s ' "$path" >> "$name.files"
done
