# Writes the arguments of a step's program to CONSENT_FILE: the accepted losses, and the word `destroy` in a destroy. Requires accepted-losses.sh.

# Terraform passes its command to no provisioner. Small containers lack ps, and macOS lacks /proc.
terraform_arguments() {
  tr '\0' '\n' 2> /dev/null < "/proc/$PPID/cmdline" || ps -ww -o args= -p "$PPID" | tr ' ' '\n'
}

has_argument() { terraform_arguments | grep -qxE -- "$1"; }

# After `apply`, the plain word is the name of a saved plan.
is_destroy() { has_argument '--?destroy' || { has_argument destroy && ! has_argument apply; }; }

rm -f "$CONSENT_FILE"
words=$(accepted_losses)
if is_destroy; then words="${words}destroy"; fi
if [ -n "$words" ]; then mkdir -p "$(dirname "$CONSENT_FILE")" && printf %s "$words" > "$CONSENT_FILE"; fi
