dcos=$NEW/dcos

download() {
  fetch "$2" "$1" "${3:-256}"
  fetched=$NEW/fetched
}

# fetch_dcos_packages URL CHECKSUM NAMES PATH...: downloads packages only if one of the directories that need them has changed
fetch_dcos_packages() {
  url=$1 checksum=$2 names=$3
  shift 3
  for path in "$@"; do
    is_changed "download $path" || continue
    dcos_fetch "$url" "$checksum" "$names"
    return
  done
}

# unpack_dcos_packages ID FOLDER NAMES PATH [CHECK]
unpack_dcos_packages() {
  is_changed "download $4" || return 0
  stage_archive "$4"
  dcos_unpack "$1" "$2" "$3" "$4.new"
  install_staged "$1" "$4" "${5-}"
}
