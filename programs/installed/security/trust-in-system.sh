# trust_in_system: rebuilds the system's list of authorities. If neither program exists yet, their package does it at its installation.

trust_in_system() {
  for tool in update-ca-trust update-ca-certificates; do ! command -v $tool > /dev/null || $tool; done
}
