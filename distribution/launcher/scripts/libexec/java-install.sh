# shellcheck shell=bash
# Installs a JDK, or explains how to. Sourced by java.sh when it finds no suitable Java.

. "$libexec/system.sh"

# Sets java_home or exits. $1 is "jdk" or "jre".
install_java_or_fail() {
  local required="JDK of $JDK_MIN or newer with javac"
  [ "$1" = jdk ] || required="Java of $JDK_MIN or newer"
  [ -z "${MOOR_JAVA_HOME:-}" ] || fail "Cannot use MOOR_JAVA_HOME '$MOOR_JAVA_HOME'." \
    "Moorage needs a $required; found $(describe_java "$MOOR_JAVA_HOME")." \
    "Correct MOOR_JAVA_HOME, or unset it to search the usual locations."
  if may_install && install_jdk && choose_java "$1"; then
    say "moor: installed $java_home."
    return
  fi
  {
    echo "moor: No $required was found on this system ($os_name)."
    echo "  Why:        Moorage requires Java. Searched MOOR_JAVA_HOME, JAVA_HOME, java on PATH, /usr/lib/jvm, ~/.sdkman"
    echo "              and ~/.jdks; found: $(list_installed_java)."
    echo "  What to do: install one, then run the same command again:"
    print_jdk_install_commands
  } >&2
  exit 1
}

install_jdk() {
  local package
  mkdir -p "$root/.build"
  apt_update_once
  for package in openjdk-25-jdk-headless openjdk-21-jdk-headless; do
    if apt_has "$package"; then
      apt_install "a JDK of $JDK_MIN or newer" "$package" && return 0
    fi
  done
  return 1
}

describe_java() {
  java_version_of "$1"
  if [ ! -d "$1" ]; then
    echo "no such directory"
  elif [ "$java_version" = 0 ]; then
    echo "no Java"
  elif [ ! -x "$1/bin/javac" ]; then
    echo "version $java_version without javac"
  else
    echo "version $java_version"
  fi
}

list_installed_java() {
  local candidate java_candidates found=
  find_java_candidates
  for candidate in "${java_candidates[@]}"; do
    java_version_of "$candidate"
    if [ "$java_version" != 0 ] && [[ $found != *"$candidate"* ]]; then
      found="$found${found:+, }$candidate ($java_version$([ -x "$candidate/bin/javac" ] || echo ", no javac"))"
    fi
  done
  echo "${found:-none}"
}

print_jdk_install_commands() {
  local sudo
  sudo=$(as_root)
  case $os_family in
    debian)
      local package
      for package in openjdk-25-jdk-headless openjdk-21-jdk-headless; do
        if command -v apt-cache >/dev/null && apt_has "$package"; then
          echo "    ${sudo}apt-get install -y $package"
          return
        fi
      done
      cat <<TEXT
    apt on $os_name has no suitable JDK. Use Temurin's package:
      ${sudo}apt-get install -y wget gpg
      wget -qO- https://packages.adoptium.net/artifactory/api/gpg/key/public | gpg --dearmor | ${sudo:-}tee /usr/share/keyrings/adoptium.gpg >/dev/null
      echo "deb [signed-by=/usr/share/keyrings/adoptium.gpg] https://packages.adoptium.net/artifactory/deb $os_codename main" | ${sudo:-}tee /etc/apt/sources.list.d/adoptium.list
      ${sudo}apt-get update && ${sudo}apt-get install -y temurin-25-jdk
    or SDKMAN, which needs curl, zip and unzip but not root:
      curl -s https://get.sdkman.io | bash && . ~/.sdkman/bin/sdkman-init.sh && sdk install java 25-tem
TEXT
      ;;
    fedora) echo "    ${sudo}dnf install -y java-25-openjdk-devel   (or java-21-openjdk-devel)" ;;
    arch) echo "    ${sudo}pacman -S jdk-openjdk" ;;
    alpine) echo "    ${sudo}apk add openjdk21-jdk" ;;
    suse) echo "    ${sudo}zypper install java-21-openjdk-devel" ;;
    macos) echo "    brew install openjdk@25 && export MOOR_JAVA_HOME=\"\$(brew --prefix openjdk@25)/libexec/openjdk.jdk/Contents/Home\"" ;;
    *) echo "    curl -s https://get.sdkman.io | bash && . ~/.sdkman/bin/sdkman-init.sh && sdk install java" ;;
  esac
}
