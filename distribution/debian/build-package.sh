#!/usr/bin/env bash
# Builds the Debian package from a release archive. The same archive and dpkg give the same bytes.
# Usage: build-package.sh ARCHIVE [OUTPUT_DIRECTORY]      Prints the package's path.
# MOOR_MAINTAINER sets the maintainer. For an archive of another architecture, JAVA_HOME must be a Java for this host.
set -euo pipefail
export LC_ALL=C
umask 022

here=$(cd "$(dirname "$0")" && pwd -P)
archive=${1:?the release archive is missing}
target=$(realpath -m "${2:-$(dirname "$archive")}")
mkdir -p "$target"
tree=$(mktemp -d "$target/package.XXXXXX")
trap 'rm -rf "$tree"' EXIT

mkdir -p "$tree"/{DEBIAN,usr/{bin,lib/{moorage,systemd/system},share/doc/moorage}} \
  "$tree"/usr/share/{bash-completion/completions,zsh/vendor-completions}
tar --extract --file "$archive" --directory "$tree"
cd "$tree"
name=$(echo moorage-*)
app=usr/lib/moorage/package
mv "$name" "$app"

export SOURCE_DATE_EPOCH=${SOURCE_DATE_EPOCH:-$(stat -c %Y "$app/moor")}
version=${name#moorage-}
# A tilde sorts before the release, and the commit's time orders the snapshots.
version=${version/-SNAPSHOT/"~$(date -u -d "@$SOURCE_DATE_EPOCH" +%Y%m%d%H%M%S)"}
case $(sed -n 's/^os.arch=//p' "$app/runtime/origin.properties") in
  amd64) architecture=amd64 ;;
  aarch64) architecture=arm64 ;;
  *) architecture=$(dpkg --print-architecture) ;;
esac
# The agent needs glibc 2.29. A distribution's own JDK usually needs more.
glibc=$({ echo GLIBC_2.29 && grep -rahoE 'GLIBC_2\.[0-9]+' "$app"/runtime/{bin,lib} --exclude=modules --exclude='*.jsa'; } | sort -V | tail -n 1)
[ "$architecture" = "$(dpkg --print-architecture)" ] || export MOOR_JAVA_HOME=${JAVA_HOME:?set it to a Java for this host}

MOOR_NO_CACHE=1 "$app/moor" completion bash >usr/share/bash-completion/completions/moor
MOOR_NO_CACHE=1 "$app/moor" completion zsh >usr/share/zsh/vendor-completions/_moor
# Minimal systems exclude /usr/share/doc, and a Prometheus configuration may refer to these files.
mkdir usr/share/moorage
cp -R "$app/examples/monitoring" usr/share/moorage
mv "$app"/{README.md,CHANGELOG.md,LICENSE,SECURITY.md,docs,examples} usr/share/doc/moorage
cat usr/share/doc/moorage/LICENSE "$app/THIRD-PARTY-NOTICES.txt" >usr/share/doc/moorage/copyright
cp "$here"/../../core/server/src/main/resources/io/moorage/server/setup/host/*.service usr/lib/systemd/system
cp -R "$here/etc" .
# "moor setup" edits these. As conffiles, they would stop every upgrade that changes them, with a question.
mv etc/moor/* usr/share/moorage
ln -s ../lib/moorage/current/moor usr/bin/moor

for script in postinst prerm postrm; do cp "$here/maintainer-script" "DEBIAN/$script"; done
find etc -type f -printf '/%p\n' | sort >DEBIAN/conffiles
find usr -type f -print0 | sort -z | xargs -0 md5sum >DEBIAN/md5sums
size=$(find etc usr -type f -printf '%s\n' | awk '{ sum += $1 } END { printf "%d", sum / 1024 }')
sed "s/@VERSION@/$version/; s/@ARCHITECTURE@/$architecture/; s/@SIZE@/$size/; s/@GLIBC@/${glibc#GLIBC_}/" "$here/control" |
  awk '/^Maintainer:/ && ENVIRON["MOOR_MAINTAINER"] != "" { $0 = "Maintainer: " ENVIRON["MOOR_MAINTAINER"] } 1' >DEBIAN/control
chmod -R u=rwX,go=rX,g-s .
find . -exec touch --no-dereference --date "@$SOURCE_DATE_EPOCH" {} +

package=$target/moorage_${version}_$architecture.deb
# The jars and the runtime are compressed already.
dpkg-deb --root-owner-group -Zgzip -z1 --build . "$package" >/dev/null
echo "$package"
