# shellcheck shell=bash
# The launcher's part of "moor plugin", and "moor publish".

run_plugin_command() {
  if [ "${2:-}" = new ]; then
    (run_cli "$@")
    # A new plugin project cannot be built without the API jars.
    case " $* " in *" --help "* | *" -h "*) ;; *) publish ;; esac
    return
  fi
  local module
  for module in ec2-provider gce-provider s3-store; do
    if ! is_archive && [[ " $* " == *" install "* && " $* " == *" ${module%-*} "* ]]; then
      find_app built
      with_build_lock add_optional_plugin "${module%-*}" "plugins/$module"
    fi
  done
  run_cli "$@"
}

# Copies the plugin API jars, which are in no public repository, to a local Maven repository.
publish() {
  local repository=${1:-${HOME:-}/.m2/repository} file
  find_app latest
  [ -d "$app/maven" ] || fail "There is nothing to publish." "'$app/maven' does not exist." "Run ./moor build and try again."
  is_archive || document_api
  # Maven's metadata files are valid only in the repository that they were written for.
  (cd "$app/maven" && find . \( -name '*.jar' -o -name '*.pom' \) -print) | while IFS= read -r file; do
    mkdir -p "$repository/$(dirname "$file")"
    cp "$app/maven/$file" "$repository/$file"
  done
  say "moor: copied the plugin API jars to $repository."
}
