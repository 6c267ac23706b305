# Until 0.6.0, every read-only API of a hardened Marathon masked nginx, even if its proxy was not nginx. Such a machine can have the package
# from an earlier proxy. The update would disable nginx as an obsolete service, which also removes the mask in old versions of systemd.

keep_nginx_masked() {
  if grep -qx nginx "$STATE/services" && ! is_among nginx "$SERVICES $MASKED" && is_masked nginx; then
    MASKED="$MASKED nginx"
  fi
}
