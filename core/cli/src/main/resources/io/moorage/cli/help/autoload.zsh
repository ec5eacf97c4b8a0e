
# When zsh autoloads this file as _moor, the completion that loaded it is still pending.
if [[ ${funcstack[1]} == _moor ]]; then eval "${_comps[moor]}"; fi
