# Reads the operator's consent on the computer that runs Terraform.

# The arguments for programs/api/consent.py. They contain only the ASCII characters of such names, because a machine's shell reads them.
accepted_losses() {
  printf '%s\n' "${MESOS_CONSTRUCTS_ACCEPT_LOSS-}" | tr , ' ' | tr ' ' '\n' |
    LC_ALL=C sed -n 's|^[A-Za-z0-9_%./-][A-Za-z0-9_%./-]*$|accept=&|p' | tr '\n' ' '
}
