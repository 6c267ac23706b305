# Installs folders from packages of DC/OS. Requires the variable `dcos`, a temporary directory on disk, and the function
# `download URL CHECKSUM [SHA]`, which sets `fetched`.
#
# dcos_fetch URL CHECKSUM NAMES: gets one package by its SHA-256, or several from the installer by its SHA-1. The installer is a script, followed
# by a tar with a saved Docker image. One layer of the image has the packages.
# dcos_unpack ID FOLDER NAMES DIRECTORY: merges the same folder of several packages. Updates search the user data for the ID.

dcos_fetch() {
  mkdir -p "$dcos"
  if [ ${#2} = 64 ]; then
    download "$1" "$2"
    mkdir -p "$dcos/$3"
    mv "$fetched" "$dcos/$3/$3.tar.xz"
    return
  fi
  step="checking that $dcos has 3 GiB free for the DC/OS installer"
  [ $(($(stat -f -c '%a * %S' "$dcos") >> 30)) -ge 3 ] || { fix='Use a larger root volume'; exit 1; }
  download "$1" "$2" 1
  echo "$3" | xargs printf 'artifacts/packages/%s\n' > "$dcos/names"
  LC_ALL=C sed '1,/^#EOF#$/d' "$fetched" | tar -xOf - | tar -xOf - --wildcards '*/layer.tar' |
    tar -xif - --strip-components=2 -C "$dcos" -T "$dcos/names"
  rm "$fetched"
}
dcos_unpack() {
  mkdir -p "$4"
  for name in $3; do
    step="unpacking the DC/OS package $name"
    tar -xf "$dcos/$name/"*.tar.xz --no-same-owner --strip-components="$(echo "$2" | tr / ' ' | wc -w)" -C "$4" "$2"
  done
}
