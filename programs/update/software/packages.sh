# is_installed NAME VERSION: VERSION is a pattern
is_installed() {
  # shellcheck disable=SC2254
  case $(installed "$1") in
    '') return 1 ;;
    $2) return 0 ;;
    *) return 1 ;;
  esac
}

# is_wanted NAME VERSION FALLBACK: a machine keeps the fallback that it installed for this version
is_wanted() {
  is_installed "$1" "$2" || { [ -n "$3" ] && grep -qsxF "$2 $(installed "$1")" "$STATE/fallbacks/$1"; }
}

# Each input line describes a package: name, version pattern, the oldest version that can upgrade to it, and optionally a fallback pattern.
compare_packages() {
  step="comparing the packages"
  while read -r name version oldest fallback; do
    ! is_wanted "$name" "$version" "$fallback" || continue
    have=$(installed "$name")
    wanted="${version%\*}"
    [ -z "$have" ] || [ "$oldest" = 0 ] || [ "$(printf '%s\n' "$have" "$oldest" | sort -V | head -n 1)" = "$oldest" ] ||
      fail "$name $have cannot be upgraded to ${wanted%-}: upgrade to $oldest first; nothing was changed"
    mark_changed "package $name"
  done < "$NEW/packages"
}

# Prevents packages from starting services during the installation. Running services continue.
mask_temporarily() {
  temporary_masks=$SERVICES
  # shellcheck disable=SC2086 # the names contain no spaces
  [ -z "$temporary_masks" ] || systemctl --quiet mask --runtime $temporary_masks
}

remove_temporary_masks() {
  # shellcheck disable=SC2086
  [ -z "$temporary_masks" ] || systemctl --quiet unmask --runtime $temporary_masks
  temporary_masks=
}

# Vendors remove old versions, so list the available ones. The subshell keeps the caller's variables.
log_versions() (
  while read -r name version oldest fallback; do
    [ "$version" = '*' ] || is_wanted "$name" "$version" "$fallback" ||
      log "$name $version is not installed; available: $(versions_of "$name" | head -n 5 | tr '\n' ' ')" >&2
  done < "$NEW/packages"
)

# available_version NAME VERSION FALLBACK: prints VERSION, or the newest match of FALLBACK if the repositories have only that
available_version() {
  newest=
  [ -z "$3" ] || for offered in $(versions_of "$1"); do
    # shellcheck disable=SC2254
    case $offered in
      $2) newest=$2 && break ;;
      $3) newest=${newest:-$offered} ;;
    esac
  done
  echo "${newest:-$2}"
}

# Prints the packages to install. A resumed update can already have installed a fallback.
changed_packages() {
  while read -r name version oldest fallback; do
    is_changed "package $name" || continue
    if [ -n "$fallback" ] && is_wanted "$name" "$version" "$fallback"; then version=$(installed "$name") fallback=; fi
    printf ' %s' "$(package_spec "$name" "$(available_version "$name" "$version" "$fallback")")"
  done < "$NEW/packages"
}

install_packages() {
  wanted=$(changed_packages)
  [ -n "$wanted" ] || return 0
  step="installing the packages$wanted"
  mask_temporarily
  install_wanted || {
    log_versions
    exit 1
  }
  remove_temporary_masks
  while read -r name version oldest fallback; do
    [ -z "$fallback" ] || ! is_changed "package $name" || record_fallback "$name" "$version"
    is_wanted "$name" "$version" "$fallback" || downgrade "$(package_spec "$name" "$version")"
    is_wanted "$name" "$version" "$fallback" || {
      log_versions
      fail "$name is $(installed "$name") after the installation, expected $version; use an available version"
    }
  done < "$NEW/packages"
}
