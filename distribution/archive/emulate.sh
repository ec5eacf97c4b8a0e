#!/usr/bin/env bash
# Runs a command for which ARM64 programs start under QEMU. The handler exists only in a new user namespace, which needs Linux 6.7.
# The network has only loopback, and every process ends with the command.
# Usage: emulate.sh COMMAND...
set -euo pipefail

here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd -P)
emulator=$(MOOR_ARCH=arm64 "$here/fetch-debian.sh" emulator)
# The start of the ELF header of a 64-bit little-endian program for AArch64. The mask accepts both kinds of executables.
magic='\x7fELF\x02\x01\x01\x00\x00\x00\x00\x00\x00\x00\x00\x00\x02\x00\xb7\x00'
mask='\xff\xff\xff\xff\xff\xff\xff\x00\xff\xff\xff\xff\xff\xff\xff\xff\xfe\xff\xff\xff'

# shellcheck disable=SC2016 # expanded inside the namespace
exec unshare --user --map-root-user --net --pid --fork --kill-child --mount-proc bash -euc '
  mount -t binfmt_misc none /proc/sys/fs/binfmt_misc || {
    echo "emulate: Cannot register QEMU in a user namespace. Use Linux 6.7 or newer." >&2
    exit 1
  }
  printf %s "$1" >/proc/sys/fs/binfmt_misc/register
  ip link set lo up
  # This shell stays, to reap orphans.
  "${@:2}" && exit
' - ":arm64:M::$magic:$mask:$emulator:" "$@"
