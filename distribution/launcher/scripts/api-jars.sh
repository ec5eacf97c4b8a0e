# shellcheck shell=bash
# Functions for split-api.sh and document-api.sh.

# Prints the files of the @Internal types in module $1, relative to its source directory.
internal_sources() { (cd "$root/$1/src/main/java" && grep -rlx '@Internal' io); }

# Packs directory $1 as jar $2. The fixed date keeps the release archive reproducible.
pack() {
  "$JAVA_HOME/bin/jar" --create --no-manifest --date 2000-01-01T00:00:00Z --file "$2.$$" -C "$1" .
  mv "$2.$$" "$2"
}
