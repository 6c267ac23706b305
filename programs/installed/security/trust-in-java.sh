# trust_in_java: adds the library's certificates to the store of every Java, and removes obsolete ones. An archive of Java has its own store,
# and Debian's hook can miss a removal. The aliases are those of that hook.

trust_in_java() {
  for java in /usr/lib/jvm/* /opt/java-* /opt/dcos/java; do
    for store in "$java/lib/security/cacerts" "$java/jre/lib/security/cacerts"; do
      if [ ! -f "$store" ] || [ ! -x "$java/bin/keytool" ]; then continue; fi
      set -- -keystore "$store" -storepass changeit -noprompt
      stale=$("$java/bin/keytool" -list "$@" | sed -n 's/^\(debian:mesos-constructs-[^,]*\),.*/\1/p')
      for file in /usr/local/share/ca-certificates/mesos-constructs-* /etc/pki/ca-trust/source/anchors/mesos-constructs-*; do
        name=debian:$(basename "$file" .crt).pem
        case $stale in
          *"$name"*) stale=$(echo "$stale" | sed "/$name/d") ;;
          *) [ ! -f "$file" ] || "$java/bin/keytool" -importcert -alias "$name" -file "$file" "$@" ;;
        esac
      done
      for name in $stale; do "$java/bin/keytool" -delete -alias "$name" "$@"; done
    done
  done
}
