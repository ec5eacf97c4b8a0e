#!/bin/bash
# Usage: build.sh buildah CACHE UID DOCKERFILE OPTION...
#        build.sh docker MEMORY_BYTES CPU_SHARES DOCKERFILE OPTION...
#
# Builds the directory 'context' of the sandbox. Buildah leaves the image in the directory 'layout', and Docker its ID in the
# file 'image-id'. The names of the other files are those of the class ImageBuild. The agent puts dockerfile.sh before this text.
set -euo pipefail
shopt -s nullglob
export PATH=$PATH:/usr/local/sbin:/usr/sbin:/sbin
builder=$1 first=$2 second=$3 dockerfile=$4
shift 4
options=("$@")
secrets=(build-secrets/*)
cache=/run/build/cache
umask 022

# Replaces each line of a secret in the output, except lines that are too short to tell anything.
mask_secrets() {
  local line value values=() file
  for file in "${secrets[@]}"; do
    while IFS=$' \t\r' read -r value || [[ -n $value ]]; do
      if ((${#value} >= 4)); then values+=("$value"); fi
    done <"$file"
  done
  if ((${#values[@]} == 0)); then exec cat; fi
  while IFS= read -r line || [[ -n $line ]]; do
    for value in "${values[@]}"; do line=${line//"$value"/***}; done
    printf '%s\n' "$line"
  done
}

# Covers /run, with the host's sockets, and gives the builder paths that are the same in every build.
mount_directories() {
  local resolver search
  resolver=$(realpath -m /etc/resolv.conf)
  search=$(grep -sE '^(search|domain|options)\s' /etc/resolv.conf || true)
  exec 8<"$1"
  mount -n -t tmpfs -o mode=755 tmpfs /run
  mkdir -p /run/build/{cache,sandbox,state,home/.config/containers/registries.conf.d}
  mount -n --no-canonicalize --bind /proc/self/fd/8 /run/build/cache
  mount -n --no-canonicalize --rbind . /run/build/sandbox
  exec 8<&-
  cd /run/build/sandbox
  # slirp4netns forwards this address to the host's resolver, which may be on loopback.
  printf 'nameserver 10.0.2.3\n%s\n' "$search" >/run/build/resolv.conf
  if [[ $resolver == /run/* ]]; then
    install -D /run/build/resolv.conf "$resolver"
  elif [[ -e $resolver ]]; then
    mount -n --bind /run/build/resolv.conf "$resolver"
  fi
}

# The driver vfs copies every layer, but also works before Linux 5.11 and inside a container.
storage_driver() {
  local probe=$cache/probe-$$
  if [[ ! -s $cache/driver ]]; then
    mkdir -p "$probe"/{lower,upper,work,merged}
    if unshare --mount mount -n -t overlay -o "userxattr,lowerdir=$probe/lower,upperdir=$probe/upper,workdir=$probe/work" \
      overlay "$probe/merged"; then echo overlay; else echo vfs; fi >"$probe/driver" 2>/dev/null
    mv "$probe/driver" "$cache/driver"
    rm -rf "$probe"
  fi
  cat "$cache/driver"
}

# A killed build leaves its containers, and a crash of the host may leave damaged layers. Both can be removed only while
# the role has no other build here.
lock_cache() {
  mkdir -p "$cache/unfinished"
  exec 9>"$cache/lock"
  if flock --exclusive --nonblock 9; then
    local unfinished=("$cache"/unfinished/*)
    if ((${#unfinished[@]} > 0)); then
      if grep -qvFf /proc/sys/kernel/random/boot_id "${unfinished[@]}" || [[ -n $(find "$cache/unfinished" -type f -empty) ]] ||
        ! "${buildah[@]}" rm --all >/dev/null; then
        rm -rf "$cache/storage" "$cache/exported"
      fi
      find "$TMPDIR" -mindepth 1 -maxdepth 1 ! -name 'buildah-cache*' -exec rm -rf {} +
      rm -f "${unfinished[@]}"
    fi
  fi
  flock --shared 9
}

digests() { grep -oE '[0-9a-f]{64}'; }

# Writes a layout like that of 'buildah push ID dir:layout', without exporting the layers of recent builds again: Buildah skips
# the files that an OCI layout has. That format drops parts of Docker's configuration, so the original is used. A layer is kept
# under its uncompressed digest, which the agent verifies. The directories are the host's, because a hard link cannot cross mounts.
export_new_layers() {
  local id=$1 kept=$2/exported blobs=$3/layout/blobs/sha256 config layers files i entries=
  config=$("${buildah[@]}" inspect --type image --format '{{.Config}}' "$id") || return
  [[ $(printf %s "$config" | sha256sum) == "$id "* && $config =~ \"diff_ids\":\[([^]]+)\] ]] || return
  mapfile -t layers < <(digests <<<"${BASH_REMATCH[1]}")
  mkdir -p "$kept" "$blobs" || return
  ln -t "$blobs" "${layers[@]/#/$kept/}" # A missing one is exported.
  "${buildah[@]}" push --quiet --compression-format gzip --compression-level 0 "$id" oci:layout || return
  [[ $(<"$blobs/$(digests <layout/index.json)") =~ \"layers\":\[([^]]+)\] ]] || return
  mapfile -t files < <(digests <<<"${BASH_REMATCH[1]}")
  ((${#files[@]} == ${#layers[@]})) || return
  for i in "${!layers[@]}"; do
    [[ -e layout/${layers[i]} ]] || mv "layout/blobs/sha256/${files[i]}" "layout/${layers[i]}" || return
    entries+=",{\"digest\":\"sha256:${layers[i]}\"}"
  done
  touch -c "${layers[@]/#/layout/}"
  ln -t "$kept" "${layers[@]/#/$3/layout/}"
  find "$kept" -type f -mtime +0 -delete
  printf %s "$config" >"layout/$id" &&
    printf '{"config":{"digest":"sha256:%s"},"layers":[%s]}' "$id" "${entries#,}" >layout/manifest.json
}

export_image() {
  export_new_layers "$@" 2>/dev/null ||
    { rm -rf layout && "${buildah[@]}" push --quiet --disable-compression "$1" dir:layout; }
}

# Debian and Ubuntu have removed here-documents from some versions, so only a build can tell. Without them, each line is a step.
has_here_documents() {
  local probe=/run/build/probe
  mkdir -p "$probe/context"
  printf 'FROM scratch\nCOPY <<END /file\ntext\nEND\n' >"$probe/context/Dockerfile"
  [[ $(buildah --root "$probe/storage" --runroot "$probe/state" --storage-driver vfs \
    build --isolation rootless --network host "$probe/context" 2>&1) != *'STEP 1/4:'* ]]
}

# A user namespace cannot clear nosuid or nodev, which the agent's data directory may have. Older versions of runc try to when
# they make a bind mount read-only, unless its options repeat them.
wrap_runtime() {
  export BUILDAH_RUNTIME=/run/build/runtime
  cat >"$BUILDAH_RUNTIME" <<'END'
#!/bin/bash
if [[ " $* " == *' create '* ]]; then sed -Ei 's/"options":\[([^]]*"ro")/"options":["nosuid","nodev",\1/g' config.json; fi
exec "$(command -v crun || echo runc)" "$@"
END
  chmod +x "$BUILDAH_RUNTIME"
}

with_buildah() {
  local option sandbox=$PWD
  mount_directories "$1"
  export HOME=/run/build/home XDG_RUNTIME_DIR=/run/build/state TMPDIR=$cache/tmp
  export _CONTAINERS_USERNS_CONFIGURED='done' _CONTAINERS_ROOTLESS_UID=$2
  # As in Docker, a name without a registry is one of Docker Hub.
  echo 'unqualified-search-registries = ["docker.io"]' >"$HOME/.config/containers/registries.conf.d/docker.conf"
  # Buildah looks for netavark, which its package may only recommend, although it never runs it with '--network host'.
  export CONTAINERS_HELPER_BINARY_DIR=/run/build/helpers
  mkdir "$CONTAINERS_HELPER_BINARY_DIR"
  ln -s /bin/false "$CONTAINERS_HELPER_BINARY_DIR/netavark"
  wrap_runtime
  if [[ -e build-login.json ]]; then export REGISTRY_AUTH_FILE=$PWD/build-login.json; fi
  # Docker's engine has its own proxy for FROM.
  for option in "${options[@]}"; do
    if [[ ${option^^} =~ ^--BUILD-ARG=(HTTPS?|NO)_PROXY= ]]; then export "${option#--build-arg=}"; fi
  done
  local buildah=(buildah --root "$cache/storage" --runroot /run/build/state/storage --storage-driver "$(storage_driver)")
  local marker status=0 version
  read -r _ _ version _ < <(buildah --version)
  mkdir -p "$TMPDIR"
  adapt_dockerfile "$dockerfile" "$version" "${options[@]}" >/run/build/Dockerfile
  if is_at_least "$version" 1.26; then options+=(--identity-label=false); fi
  lock_cache
  marker=$(mktemp -p "$cache/unfinished")
  cat /proc/sys/kernel/random/boot_id >"$marker"

  # The client has applied .dockerignore, whose rules Buildah reads differently. 'host' is the build's private network.
  : >/run/build/ignore
  "${buildah[@]}" build --isolation rootless --network host --layers --force-rm --format docker \
    --ignorefile /run/build/ignore --iidfile /run/build/id --file /run/build/Dockerfile "${options[@]}" context &&
    export_image "$(sed 's/^sha256://' /run/build/id)" "$1" "$sandbox" || status=$?
  rm -f "$marker"
  return "$status"
}

with_docker() {
  if [[ -e build-login.json ]]; then
    mkdir -p docker-config
    ln -sf ../build-login.json docker-config/config.json
    export DOCKER_CONFIG=$PWD/docker-config
  fi
  if ((${#secrets[@]} > 0)) ||
    grep -qiE '^\s*(#\s*syntax\s*=|(RUN|COPY|ADD)\s.*<<-?["'\'']?[a-z]|RUN\s+--|(COPY|ADD)\s.*--(chmod|link|parents|exclude|checksum))|^\s*--mount=|\$\{?(BUILD|TARGET)(PLATFORM|OS|ARCH)' Dockerfile; then
    echo "This Dockerfile needs Docker's BuildKit, which ignores the build's limits on memory and CPUs."
    DOCKER_BUILDKIT=1 docker build --progress plain --iidfile image-id --file Dockerfile "${options[@]}" context
  else
    DOCKER_BUILDKIT=0 docker build --force-rm --memory "$1" --memory-swap "$1" --cpu-shares "$2" \
      --iidfile image-id --file Dockerfile "${options[@]}" context 2>&1 |
      sed -u '1,4{/^DEPRECATED: The legacy builder/,/^$/d}'
  fi
}

if [[ ! -f context/$dockerfile ]]; then
  echo "Cannot build: the context has no file '$dockerfile'. Correct 'build.dockerfile'." >&2
  exit 1
fi
chmod -R u=rwX,go=rX context
cp -- "context/$dockerfile" Dockerfile
rm -f context/.moorage.Dockerfile
for file in "${secrets[@]}"; do options+=("--secret=id=${file##*/},src=$file"); done

# One stream keeps the steps and their errors in order. A definition cannot pass the builder's flags.
if [[ $builder == buildah ]]; then with_buildah "$first" "$second"; else with_docker "$first" "$second"; fi 2>&1 |
  sed -u "s/Try adding .*--build-arg .* to the command line/Set it in 'build.args'/" | mask_secrets >&2
