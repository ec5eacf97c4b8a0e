# shellcheck shell=bash
# "./moor dist": builds the files of a release. Sourced by ./moor.

dist_usage() {
  cat <<'TEXT'
Usage: ./moor dist [OPTION...]
Build a release: the archive with a Java runtime, the Debian package, the client, the Python wheel, a Maven repository,
SBOMs, SHA256SUMS and install.sh.

  --all                build for both x86-64 and ARM64, and skip nothing
  --jdk-x64 JDK        the JDK for that runtime: a directory, or 'debian' to download Debian 13's
  --jdk-arm64 JDK      (default: the build's JDK for this host's architecture, and 'debian' for the other)
  --key FILE           sign SHA256SUMS with this ECDSA or RSA private key; MOOR_SIGNING_PASSWORD decrypts it
  --url URL            the default download address of install.sh; it replaces {version} in it
  --maintainer TEXT    the Debian package's maintainer, as 'Name <address>'
  --version VERSION    build the last commit as this version instead of a snapshot, in a temporary copy
  --output DIRECTORY   (default: distribution/archive/target)
TEXT
}

dist_usage_error() { fail "Cannot build the release." "$1" "${2:-See ./moor dist --help.}"; }

absolute_path() { case $1 in /*) echo "$1" ;; *) echo "$PWD/$1" ;; esac; }

jdk_setting() {
  if [ "$1" = debian ]; then echo debian && return; fi
  [ -x "$1/bin/jlink" ] || dist_usage_error "'$1' is not a JDK, because it has no bin/jlink." "Pass a JDK's directory, or 'debian'."
  absolute_path "$1"
}

# Sets version and output, and exports the settings of build-release.sh.
parse_dist_arguments() {
  while [ $# -gt 0 ]; do
    case $1 in
      -h | --help) dist_usage && exit ;;
      --all) export MOOR_DIST_ALL=yes && shift && continue ;;
      --jdk-x64 | --jdk-arm64 | --key | --url | --maintainer | --version | --output) ;;
      *) dist_usage_error "Unknown option '$1'." ;;
    esac
    [ -n "${2:-}" ] || dist_usage_error "$1 has no value."
    case $1 in
      --jdk-x64) MOOR_JDK_X64=$(jdk_setting "$2") ;;
      --jdk-arm64) MOOR_JDK_ARM64=$(jdk_setting "$2") ;;
      --key) MOOR_SIGNING_KEY=$(absolute_path "$2") ;;
      --url) MOOR_RELEASE_URL=$2 ;;
      --maintainer) MOOR_MAINTAINER=$2 ;;
      --version) version=${2#v} ;;
      --output) output=$(absolute_path "$2") ;;
    esac
    shift 2
  done
  export MOOR_JDK_X64 MOOR_JDK_ARM64 MOOR_SIGNING_KEY MOOR_RELEASE_URL MOOR_MAINTAINER
}

# The POMs of a checkout keep their snapshot version. A copy of the last commit gets the release's, and the pinned Maven builds it.
build_as_version() {
  local copy=$root/.build/dist snapshot cache
  snapshot=$(LC_ALL=C sed -n 's|^  <version>\(.*\)</version>|\1|p' "$root/pom.xml")
  [[ $version =~ ^([0-9]+\.[0-9]+)\.[0-9]+$ && ${BASH_REMATCH[1]} == "${snapshot%.*}" ]] ||
    dist_usage_error "'$version' is not a version of these sources, which are $snapshot." "Pass a version such as ${snapshot%-*}."
  [[ -e $root/.git && -z $(git -C "$root" status --porcelain) ]] ||
    dist_usage_error "--version builds the last commit, but this directory has other changes or is no git clone." "Commit them first."
  rm -rf "$copy"
  git -c advice.detachedHead=false clone --quiet --shared "$root" "$copy"
  mkdir "$copy/.build"
  for cache in debian {restic,uv}{,-x64,-arm64}; do
    mkdir -p "$root/.build/$cache"
    ln -s "../../$cache" "$copy/.build/$cache"
  done
  (
    cd "$copy" || exit
    git ls-files -z pom.xml '*/pom.xml' | xargs -0 sed -i "s|<version>$snapshot</version>|<version>$version</version>|"
    sed -i "s|^version = .*|version = \"$version\"|" distribution/python/pyproject.toml
    # The SBOM must not count the version as a modification of the commit.
    git diff --name-only -z | xargs -0 -r git update-index --assume-unchanged
    MOOR_MAVEN=$copy/mvnw ./moor dist --output "$output"
  )
  rm -rf "$copy"
}

run_dist() {
  local version='' output=$root/distribution/archive/target
  parse_dist_arguments "$@"
  "$root/distribution/archive/sign-release.sh" --check
  if [ -n "$version" ]; then
    with_build_lock build_as_version
    return
  fi
  require_current_manual
  find_app benchmarks
  with_build_lock compile_client spark
  with_build_lock compile_optional_plugin ec2 plugins/ec2-provider
  with_build_lock compile_optional_plugin gce plugins/gce-provider
  with_build_lock compile_optional_plugin s3 plugins/s3-store
  document_api
  JAVA_HOME=$java_home "$root/distribution/archive/build-release.sh" "$app" "$output"
}
