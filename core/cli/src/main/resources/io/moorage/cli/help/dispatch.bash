
# Replaces the entry point above, which accepts a command name anywhere on the line and so would complete
# "moor init batch" as "moor batch". This version follows the words in order.
function _complete_moor() {
  local handler=_picocli_moor position nested
  for (( position = 1; position < COMP_CWORD; position++ )); do
    nested=${handler}_${COMP_WORDS[position]//[^a-zA-Z0-9]/}
    typeset -f "$nested" >/dev/null || break
    handler=$nested
  done
  "$handler"
}
