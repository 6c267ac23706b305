#!/bin/bash
# shell.sh NAME COMMAND: runs a command on the machine as root, with the caller's input and terminal.
. "${BASH_SOURCE[0]%/*}/machine.sh" "$@"
inside TERM="${TERM:-xterm}" sh -c "$2"
