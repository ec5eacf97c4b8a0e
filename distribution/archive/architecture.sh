# shellcheck shell=bash
# The architecture of a build. Sets host_cpu, and cpu, which is MOOR_ARCH or else the host's.

case $(uname -m) in
  x86_64) host_cpu=x64 ;;
  aarch64) host_cpu=arm64 ;;
  *) host_cpu=$(uname -m) ;;
esac
cpu=${MOOR_ARCH:-$host_cpu}

is_foreign() { [ "$cpu" != "$host_cpu" ]; }

# Prints the name of architecture $1 in the kernel, in QEMU and in a JDK's release file.
machine_of() { case $1 in x64) echo x86_64 ;; arm64) echo aarch64 ;; *) echo "$1" ;; esac; }

# Prints the name of architecture $1 in Debian and in Go.
debian_name_of() { case $1 in x64) echo amd64 ;; *) echo "$1" ;; esac; }

# Prints the suffix of the directories that cache files for this architecture.
cache_suffix() { if is_foreign; then echo "-$cpu"; fi; }
