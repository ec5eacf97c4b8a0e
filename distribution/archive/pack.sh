# shellcheck shell=bash
# What the archives share. Sourced by their scripts, which set here, root and target.
# shellcheck disable=SC2154

version=$(sed -n 's|^  <version>\(.*\)</version>|\1|p' "$root/pom.xml" | head -n 1)
# Every file carries the date of the commit, else that of the sources' own archives.
date=@${SOURCE_DATE_EPOCH:-$(git -C "$root" log -1 --format=%ct 2>/dev/null || true)}
[ "$date" != @ ] || date=$(sed -n 's|.*<project.build.outputTimestamp>\(.*\)<.*|\1|p' "$root/pom.xml")

# Adds the SBOM and the notices to the directory $target/content/$1, and packs it as the file $2.
pack() {
  local name=$1 archive=$2
  "$here/describe-release.sh" "$target/content/$name" "$version" "$(date -u -d "$date" +%Y-%m-%dT%H:%M:%SZ)"
  cp "$target/content/$name/sbom.cdx.json" "${archive%.tar.gz}.cdx.json"
  compress "$name" "$archive"
}

# Packs the directory $target/content/$1 as the file $2, and deletes it.
compress() {
  local name=$1 archive=$2
  # Whoever unpacks it may read it, whatever the umask was here.
  chmod -R u=rwX,go=rX "$target/content/$name"
  tar --create --directory "$target/content" --sort=name --mtime="$date" --owner=0 --group=0 --numeric-owner --format=gnu "$name" |
    gzip --no-name >"$archive.new"
  mv "$archive.new" "$archive"
  rm -rf "$target/content"
}
