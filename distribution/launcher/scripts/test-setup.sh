# shellcheck shell=bash
# Installs and starts what the tests need beyond a JDK and Maven. Sourced by test.sh.

# A row applies if a selected test has its JUnit tag. The check tells whether this machine meets the requirement.
# tag      | check            | apt packages       | start         | purpose
needs_table() {
  cat <<'TABLE'
docker     | docker_answers   | docker.io          | start_docker  | a Docker engine (for tests that run containers)
docker     | busybox_is_there | busybox-static     | -             | a static busybox (for test images)
buildah    | buildah_there    | buildah slirp4netns runc | -       | Buildah with slirp4netns (for builds of images)
buildah    | tun_is_open      | slirp4netns        | open_tun      | a /dev/net/tun that every user can open (for the network of builds)
podman     | podman_there     | podman runc netavark iptables iproute2 busybox-static curl | - | Podman with busybox (for the plugin podman)
registry   | registry_there   | docker-registry    | -             | docker-registry (for tests of private images)
browser    | browser_is_there | chromium           | -             | Chromium (for tests of the user interface)
shellcheck | shellcheck_there | shellcheck         | -             | shellcheck (to lint the scripts)
redis      | redis_there      | redis-server bind9-dnsutils python3 curl | - | Redis with dig (for the example group)
hosts      | host_tools_there | docker.io iproute2 iptables nftables bind9-dnsutils python3 curl | - | dockerd with ip, dig and curl (for the multi-host cluster)
seaweedfs  | find_seaweedfs   | -                  | -             | SeaweedFS' weed, or micromamba to install it (for the S3 store)
restic     | find_restic      | -                  | -             | restic, or micromamba to install it (for snapshots of volumes)
uv         | python_there     | python3-venv git   | -             | Python with venv (for Python environments)
uv         | find_uv          | -                  | -             | uv, or pip to install it (for Python environments)
python     | python_there     | python3-venv git   | -             | Python with venv (for the Python client)
tzdata     | tzdata_there     | tzdata             | -             | the time zone database (for the tests that read it)
knot       | knot_there       | knot               | -             | Knot (a DNS server, for wildcard certificates)
root       | is_root          | -                  | -             | root (for tests that use cgroups or network namespaces)
TABLE
  [ -n "$full$pattern" ] || [ "$tier" = gate ] || return 0
  [ "${suite:-scenarios}" != scenarios ] || cat <<'TABLE'
isolation  | isolation_tools_there | bubblewrap containernetworking-plugins iproute2 iptables nftables busybox-static curl | - | bubblewrap with CNI plugins (for the agent plugins)
postgres   | postgres_there   | postgresql         | -             | PostgreSQL (for the tests of databases)
patroni    | patroni_there    | postgresql patroni etcd-server etcd-client python3-etcd curl | - | PostgreSQL with Patroni and etcd (for the kind postgres)
nginx      | nginx_there      | nginx-light        | -             | nginx (for the example stack)
mkfs       | mkfs_there       | btrfs-progs xfsprogs e2fsprogs | - | mkfs for btrfs, XFS and ext4 (for copies of volumes)
moto       | moto_tools_there | python3-venv iproute2 | -          | Python with venv (to install moto, which imitates EC2)
compose    | find_compose     | -                  | -             | micromamba (to install Docker Compose)
onnx       | python_there     | python3-venv git   | -             | Python with venv (to download ONNX Runtime)
onnx       | find_onnx        | -                  | -             | access to PyPI and Hugging Face (for ONNX Runtime and a model)
pytorch    | find_pytorch     | -                  | -             | micromamba (to install PyTorch and Jupyter)
ray        | python_there     | python3-venv git   | -             | Python with venv (to install Ray)
ray        | find_ray         | -                  | -             | access to PyPI (for Ray)
wireguard  | wireguard_there  | wireguard-tools wireguard-go nftables iptables tcpdump iperf3 curl | - | WireGuard with tcpdump and iperf3 (for the mesh)
wireguard  | wirefilter_there | vde-wirefilter vdeplug iproute2 iputils-ping | - | wirefilter with ping (for slow links)
traefik    | find_traefik     | -                  | -             | micromamba (to install Traefik, grpcurl and gRPC for Python)
traefik    | pebble_there     | pebble openssl     | -             | Pebble (a test server for ACME)
pebble     | pebble_there     | pebble openssl     | -             | Pebble (a test server for ACME)
gitea      | git_tools_there  | git openssh-client curl python3 | - | git with ssh and curl (for deployments on a push)
gitea      | find_gitea       | -                  | -             | micromamba (to install Gitea)
prometheus | find_prometheus  | -                  | -             | prometheus with promtool (for the monitoring examples)
TABLE
  [ "${suite:-soak}" != soak ] || cat <<'TABLE'
pebble     | pebble_there     | pebble openssl     | -             | Pebble (a test server for ACME)
postgres   | postgres_there   | postgresql         | -             | PostgreSQL (for the tests of databases)
faketime   | faketime_there   | libfaketime e2fsprogs | -          | libfaketime with mkfs.ext4 (for stepped clocks and small disks)
TABLE
  [ "${suite:-faults}" != faults ] || cat <<'TABLE'
patroni    | patroni_there    | postgresql patroni etcd-server etcd-client python3-etcd curl | - | PostgreSQL with Patroni and etcd (for the kind postgres)
wirefilter | wirefilter_there | vde-wirefilter vdeplug iproute2 iputils-ping | - | wirefilter with ping (for slow links)
porcupine  | go_there         | -                  | -             | Go 1.27 or newer (to build the linearizability checker)
TABLE
  [ "${suite:-packaging}" != packaging ] || cat <<'TABLE'
arm64      | vm_tools_there   | mmdebstrap debian-archive-keyring e2fsprogs procps | - | mmdebstrap (for Debian's JDK and QEMU)
arm64      | go_there         | -                  | -             | Go 1.27 or newer (to compile restic for ARM64)
TABLE
  [ "${suite:-vm}" != vm ] || cat <<'TABLE'
vm         | is_x86_64        | -                  | -             | an x86-64 host (the guest runs this host's Java)
vm         | vm_tools_there   | mmdebstrap debian-archive-keyring e2fsprogs procps | - | mmdebstrap (for the guest's image)
postgres   | postgres_there   | postgresql         | -             | PostgreSQL (for the tests of databases)
vm         | kernel_tools_there | gcc libc6-dev make flex bison bc xz-utils | - | a C compiler with flex, bison and bc (for the guest's kernel)
vm         | socat_there      | socat              | -             | socat (to connect the guest to its store)
site       | site_tools_there | buildah docker-registry pebble nftables qemu-system-x86 openssl curl | - | QEMU with Pebble and a registry (for the site on three guests)
TABLE
  [ "${suite:-spark}" != spark ] || cat <<'TABLE'
spark      | pip_is_there     | python3-pip        | -             | Python with pip (to install PySpark)
spark      | find_spark_java  | openjdk-17-jre-headless | -        | Java 17 in /usr/lib/jvm or SPARK_JAVA_HOME (for Spark)
TABLE
  [ "${suite:-engines}" != engines ] || cat <<'TABLE'
engines    | engine_tools_there | python3-venv maven curl iproute2 openjdk-17-jdk-headless | - | Python with venv, Maven and JDK 17 (for Ray, Flink and Hadoop)
engines    | slurm_there      | slurm-wlm python3-mpi4py openmpi-bin libpmix-dev | - | Slurm, and MPI for Python
engines    | pip_is_there     | python3-pip        | -             | Python with pip (to install PySpark)
engines    | find_spark_java  | openjdk-17-jre-headless | -        | Java 17 in /usr/lib/jvm or SPARK_JAVA_HOME (for Spark)
TABLE
}

slurm_there() {
  [ -x /usr/sbin/slurmctld ] && compgen -G '/usr/lib/*/pmix2/lib/libpmix.so' >/dev/null && /usr/bin/python3 -c 'import mpi4py' 2>/dev/null
}

engine_tools_there() {
  python3 -c 'import ensurepip' 2>/dev/null && hash mvn curl ip ss 2>/dev/null && compgen -G '/usr/lib/jvm/*17*/bin/javac' >/dev/null
}

python_there() { python3 -c 'import ensurepip' 2>/dev/null && hash git 2>/dev/null; }

wirefilter_there() { hash wirefilter vde_plug dpipe ip ping 2>/dev/null; }

wireguard_there() { hash wg wireguard-go nft iptables tcpdump iperf3 curl 2>/dev/null; }

podman_there() { hash podman runc iptables ip curl 2>/dev/null && busybox_is_there; }
buildah_there() { hash buildah slirp4netns runc 2>/dev/null; }

tun_is_open() { [ -n "$(find /dev/net/tun -perm -666 2>/dev/null)" ]; }

# udev sets this mode at boot, but containers and small virtual machines have no udev.
open_tun() {
  say "moor: setting /dev/net/tun to Debian's default mode, 666, until the next boot."
  chmod 666 /dev/net/tun
}

go_there() { command -v go >/dev/null; }

moto_tools_there() { python3 -c 'import ensurepip' 2>/dev/null && hash ip unshare 2>/dev/null; }

isolation_tools_there() { [ -x /usr/lib/cni/bridge ] && hash bwrap ip iptables nft busybox curl 2>/dev/null; }

# Unpacks Debian's package, because installing it would start a service that listens on every address.
find_prometheus() {
  local directory=$root/.build/prometheus package
  if hash prometheus promtool 2>/dev/null || [ -x "$directory/usr/bin/promtool" ]; then return; fi
  may_install || return 1
  say "moor: unpacking Prometheus into .build/prometheus (log: .build/setup.log)."
  apt_update_once
  mkdir -p "$directory"
  # Newer distributions package promtool separately.
  for package in prometheus promtool; do
    [ -x "$directory/usr/bin/$package" ] ||
      (cd "$directory" && apt-get download "$package" && dpkg -x "$package"_*.deb . && rm "$package"_*.deb) \
        >>"$root/.build/setup.log" 2>&1 || return 1
  done
}

git_tools_there() { hash git ssh ssh-keygen curl python3 2>/dev/null; }

# Debian has no package of Gitea.
find_gitea() {
  local directory=$root/.build/gitea
  [ ! -x "$directory/bin/gitea" ] || return 0
  [ "$setup" != no ] && [ -z "${MOOR_NO_SETUP:-}" ] && command -v micromamba >/dev/null || return 1
  say "moor: installing Gitea into .build/gitea (log: .build/setup.log)."
  micromamba create -y -p "$directory" -c conda-forge gitea=1.25 >>"$root/.build/setup.log" 2>&1 </dev/null
}

# Debian has no package of SeaweedFS.
find_seaweedfs() {
  local directory=$root/.build/seaweedfs
  if [ -x "$directory/bin/weed" ] || command -v weed >/dev/null; then return; fi
  [ "$setup" != no ] && [ -z "${MOOR_NO_SETUP:-}" ] && command -v micromamba >/dev/null || return 1
  say "moor: installing SeaweedFS into .build/seaweedfs (log: .build/setup.log)."
  micromamba create -y -p "$directory" -c conda-forge seaweedfs=4.18 >>"$root/.build/setup.log" 2>&1 </dev/null
}

find_restic() {
  if [ -z "${MOORAGE_RESTIC:-}${MOOR_NO_SETUP:-}" ] && [ "$setup" != no ]; then
    "$root/distribution/archive/fetch-restic.sh" || return 1
  fi
  [ -x "${MOORAGE_RESTIC:-$root/.build/restic/restic}" ]
}

find_uv() {
  if [ -z "${MOORAGE_UV:-}${MOOR_NO_SETUP:-}" ] && [ "$setup" != no ]; then
    "$root/distribution/archive/fetch-uv.sh" || return 1
  fi
  [ -x "${MOORAGE_UV:-$root/.build/uv/uv}" ]
}

# PyPI's build of PyTorch needs gigabytes of CUDA libraries.
find_pytorch() {
  local directory=$root/.build/pytorch
  if [ -x "$directory/bin/torchrun" ] && [ -x "$directory/bin/jupyter" ]; then return; fi
  [ "$setup" != no ] && [ -z "${MOOR_NO_SETUP:-}" ] && command -v micromamba >/dev/null || return 1
  say "moor: installing PyTorch and Jupyter into .build/pytorch (log: .build/setup.log)."
  micromamba create -y -p "$directory" -c conda-forge pytorch-cpu python=3.12 'libblas=*=*openblas' notebook \
    >>"$root/.build/setup.log" 2>&1 </dev/null
}

find_ray() {
  local directory=$root/.build/ray
  if [ -x "$directory/bin/ray" ]; then return; fi
  [ "$setup" != no ] && [ -z "${MOOR_NO_SETUP:-}" ] || return 1
  # The tasks of a team cannot read a Python in the home directory of root.
  say "moor: installing Ray into .build/ray (log: .build/setup.log)."
  { /usr/bin/python3 -m venv "$directory" && "$directory/bin/pip" install 'ray[default]==2.60.0'; } >>"$root/.build/setup.log" 2>&1 </dev/null
}

# The guide that serves a model runs without a network.
find_onnx() {
  local directory=$root/.build/onnx file
  local model=${HF_ENDPOINT:-https://huggingface.co}/Xenova/all-MiniLM-L6-v2/resolve/751bff37182d3f1213fa05d7196b954e230abad9
  if cmp -s "$root/examples/model/requirements.txt" "$directory/requirements.txt"; then return; fi
  [ "$setup" != no ] && [ -z "${MOOR_NO_SETUP:-}" ] || return 1
  say "moor: downloading ONNX Runtime and a model into .build/onnx (log: .build/setup.log)."
  {
    for file in tokenizer.json onnx/model.onnx onnx/model_quantized.onnx; do
      curl -fsSL --create-dirs -o "$directory/model/$file" "$model/$file" || return 1
    done
    /usr/bin/python3 -m venv "$directory/venv" &&
      "$directory/venv/bin/pip" download -d "$directory/wheels" -r "$root/examples/model/requirements.txt" &&
      cp "$root/examples/model/requirements.txt" "$directory"
  } >>"$root/.build/setup.log" 2>&1 </dev/null
}

find_compose() {
  local directory=$root/.build/docker-compose
  if [ -x "$directory/bin/docker-compose" ]; then return; fi
  [ "$setup" != no ] && [ -z "${MOOR_NO_SETUP:-}" ] && command -v micromamba >/dev/null || return 1
  say "moor: installing Docker Compose into .build/docker-compose (log: .build/setup.log)."
  micromamba create -y -p "$directory" -c conda-forge docker-compose=5 >>"$root/.build/setup.log" 2>&1 </dev/null
}

find_traefik() {
  local directory=$root/.build/traefik
  if [ -x "$directory/bin/traefik" ] && [ -x "$directory/bin/grpcurl" ]; then return; fi
  [ "$setup" != no ] && [ -z "${MOOR_NO_SETUP:-}" ] && command -v micromamba >/dev/null || return 1
  say "moor: installing Traefik into .build/traefik (log: .build/setup.log)."
  micromamba create -y -p "$directory" -c conda-forge traefik=3.7 grpcurl grpcio python=3.12 \
    >>"$root/.build/setup.log" 2>&1 </dev/null
}

knot_there() { [ -x /usr/sbin/knotd ]; }

pebble_there() { hash pebble pebble-challtestsrv openssl 2>/dev/null; }

faketime_there() { compgen -G '/usr/lib/*/faketime/libfaketimeMT.so.1' >/dev/null && hash mkfs.ext4 2>/dev/null; }

mkfs_there() { hash mkfs.btrfs mkfs.xfs mkfs.ext4 2>/dev/null; }

is_x86_64() { [ "$(uname -m)" = x86_64 ]; }

site_tools_there() { hash buildah docker-registry pebble nft qemu-system-x86_64 openssl curl 2>/dev/null; }
vm_tools_there() { hash mmdebstrap mke2fs pgrep 2>/dev/null; }

kernel_tools_there() { hash gcc make flex bison bc xz 2>/dev/null; }

pip_is_there() { python3 -m pip --version >/dev/null 2>&1; }

find_spark_java() {
  local candidate java_version
  for candidate in "${SPARK_JAVA_HOME:-}" /usr/lib/jvm/*; do
    [ -n "$candidate" ] || continue
    java_version_of "$candidate"
    if [ "$java_version" = 17 ]; then export SPARK_JAVA_HOME=$candidate && return; fi
  done
  return 1
}

docker_answers() {
  if command -v docker >/dev/null; then
    docker version >/dev/null 2>&1
  else
    [ -S /var/run/docker.sock ] && command -v curl >/dev/null &&
      curl -s --max-time 5 --unix-socket /var/run/docker.sock http://docker/_ping >/dev/null 2>&1
  fi
}

busybox_is_there() { [ -x /bin/busybox ] || [ -x /usr/bin/busybox ]; }

browser_is_there() { command -v chromium >/dev/null || command -v chromium-browser >/dev/null || command -v google-chrome >/dev/null; }

registry_there() { command -v docker-registry >/dev/null; }

host_tools_there() { [ -x /usr/bin/python3 ] && hash dockerd docker ip iptables nft nsenter dig curl 2>/dev/null; }

redis_there() { hash redis-server redis-cli dig python3 curl 2>/dev/null; }
nginx_there() { [ -x /usr/sbin/nginx ]; }
socat_there() { command -v socat >/dev/null; }
patroni_there() { postgres_there && hash patroni etcd etcdctl curl 2>/dev/null && /usr/bin/python3 -c 'import etcd' 2>/dev/null; }
postgres_there() { compgen -G '/usr/lib/postgresql/*/bin/initdb' >/dev/null; }
tzdata_there() { [ -f /usr/share/zoneinfo/Europe/Berlin ]; }
shellcheck_there() { command -v shellcheck >/dev/null; }

started_docker=
stop_docker_service=

# An engine that was killed leaves its process id behind; once another process has that number, the next engine takes
# itself for a second one and does not start.
forget_dead_engines() {
  local name pid
  for name in dockerd:/var/run/docker.pid containerd:/var/run/docker/containerd/containerd.pid; do
    pid=$(cat "${name#*:}" 2>/dev/null) || continue
    [ "$(cat "/proc/$pid/comm" 2>/dev/null)" = "${name%%:*}" ] || rm -f "${name#*:}"
  done
}

# A container inside a container may refuse overlay file systems or packet filters, so plainer ways are tried in turn.
start_docker() {
  local way i
  command -v dockerd >/dev/null || return 1
  forget_dead_engines
  for way in "" "--storage-driver=vfs" "--storage-driver=vfs --iptables=false --ip6tables=false --bridge=none"; do
    say "moor: no Docker engine is running; starting dockerd${way:+ $way} (log: .build/dockerd.log)."
    # shellcheck disable=SC2086 # several flags in one variable
    dockerd $way >>"$root/.build/dockerd.log" 2>&1 &
    started_docker=$!
    for ((i = 0; i < 60; i++)); do
      docker_answers && return 0
      kill -0 "$started_docker" 2>/dev/null || break
      sleep 0.5
    done
    stop_docker
  done
  return 1
}

stop_docker() {
  if [ -n "$started_docker" ]; then
    kill "$started_docker" 2>/dev/null || true
    wait "$started_docker" 2>/dev/null || true
    started_docker=
  fi
  if [ -n "$stop_docker_service" ]; then
    if [ -d /run/systemd/system ]; then systemctl stop docker.socket docker; else service docker stop; fi >/dev/null 2>&1 || true
    stop_docker_service=
  fi
}

# Meets one requirement of the table, or else adds its tag to left_out and the cause to reasons.
meet_need() {
  local tag=$1 check=$2 packages=$3 start=$4 purpose=$5 tests why had_redis
  had_redis=$(command -v redis-server || true)
  case ",$left_out," in *",$tag,"*) return ;; esac
  tests=$(selected_files_with_tag "$tag" | wc -l | tr -d ' ')
  if [ "$tests" = 0 ] || "$check"; then return; fi
  why="it is not available"
  if [ "$setup" = no ] && [ "$packages" != - ]; then
    why="it is missing and --no-setup was given"
  elif may_install && [ "$packages" != - ]; then
    if ! { [ "$start" != - ] && "$start"; }; then
      apt_update_once
      # shellcheck disable=SC2086 # several packages in one field
      apt_install "$purpose" $packages || why="apt-get could not install $packages; see .build/setup.log"
      if "$check"; then
        # The package started its service by itself.
        if [ "$check" = docker_answers ]; then stop_docker_service=yes; fi
        if [ "$check" = redis_there ] && [ -z "$had_redis" ]; then
          { systemctl disable --now redis-server || service redis-server stop; } >/dev/null 2>&1 || true
        fi
        if [ "$check" = patroni_there ]; then
          { systemctl disable --now etcd patroni || service etcd stop; } >/dev/null 2>&1 || true
        fi
        if [ "$check" = postgres_there ] || [ "$check" = patroni_there ]; then
          { systemctl disable --now postgresql || service postgresql stop; } >/dev/null 2>&1 || true
        fi
        if [ "$check" = nginx_there ]; then
          { systemctl disable --now nginx || service nginx stop; } >/dev/null 2>&1 || true
        fi
        # Debian's registry service listens on every address. The tests start their own on loopback.
        if [ "$check" = registry_there ]; then
          { systemctl disable --now docker-registry || service docker-registry stop; } >/dev/null 2>&1 || true
        fi
      elif [ "$start" != - ]; then
        "$start" || true
      fi
    fi
    if "$check"; then return; fi
    case $why in apt-get*) ;; *) why="it is installed but does not respond; see .build/*.log" ;; esac
    if [ "$start" = start_docker ] && [ -s "$root/.build/dockerd.log" ]; then why="$why; dockerd reported: $(tail -n 1 "$root/.build/dockerd.log")"; fi
  elif [ "$packages" != - ]; then
    why="it is missing, and moor installs it only as root on Debian or Ubuntu"
  fi
  left_out="$left_out${left_out:+,}$tag"
  reasons="$reasons  $tests test file(s) tagged \"$tag\" need $purpose: $why."$'\n'
}

field() {
  local value=$1
  value=${value#"${value%%[![:space:]]*}"}
  printf '%s' "${value%"${value##*[![:space:]]}"}"
}

meet_needs() {
  local tag check packages start purpose
  left_out='' reasons=''
  while IFS='|' read -r tag check packages start purpose <&3; do
    meet_need "$(field "$tag")" "$(field "$check")" "$(field "$packages")" "$(field "$start")" "$(field "$purpose")"
  done 3< <(needs_table)
}
