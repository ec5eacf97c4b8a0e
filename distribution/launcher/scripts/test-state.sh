# shellcheck shell=bash
# The results of "./moor test --full", and the code for which they count. Sourced by test-full.sh.
#
# Each version of the code has a directory with a journal, which only grows. Its lines are
#   SUITE CLASS DOCUMENTS EVENT SECONDS [TESTS FAILED SKIPPED]
# DOCUMENTS is a hash of the documents that the class reads. The events are "maven" (Maven starts), "start", "result" and "rerun".

DOCUMENTS='^(docs/.*|.*[.]md)$'
# Stands for a class in the journal: the build of the default tiers, and "./moor check".
ANALYSIS=analysis

# The classes that read documents, and which. SuiteTagsTest checks the list.
document_readers() {
  cat <<'TABLE'
TenantConsoleTest   ^docs/
MarkdownLinksTest   .
ArchiveTest         .
GeneratedReferenceTest ^docs/reference/generated/
MessagesTest        ^docs/reference/generated/commands[.]md
ManualLengthTest    ^docs/
MonitoringTest      ^docs/operate/monitoring[.]md
ManualExamplesTest  ^docs/
FirstClusterTest    ^docs/start/first-cluster[.]md
DocumentedDefinitionsTest .
ShippedDefinitionsTest .
PluginTutorialsTest ^docs/extend/your-first-
TenantIsolationTest ^docs/workloads/spark[.]md
TABLE
}

digest() { git -C "$root" hash-object --stdin | cut -c 1-12; }

# Prints the mode, hash and path of each file that git does not ignore: with $1 = 1 the documents, with 0 the others.
# A private index saves reading the unchanged files, and leaves the user's index alone.
work_tree() (
  export GIT_INDEX_FILE=$results/index.$$
  [ -f "$GIT_INDEX_FILE" ] || git -C "$root" read-tree HEAD || exit
  git -C "$root" add --all || exit
  git -C "$root" ls-files --stage | awk -F '\t' -v documents="$DOCUMENTS" -v wanted="$1" \
    '($2 ~ documents && $2 !~ /\/src\//) == wanted'
)

# Variables that change what the tests do. A shortened run must not count as a whole one.
test_variables() { env | { grep -E '^MOORAGE_|^[A-Z]+_BENCH_|-Dmoorage[.]' || true; } | LC_ALL=C sort; }

code_version() { { work_tree 0 && echo "$java_version $seeds" && test_variables; } | digest; }

# Sets document_hashes to pairs of a class's simple name and the hash of the documents that it reads.
hash_documents() {
  local documents class paths
  documents=$(work_tree 1)
  document_hashes=
  while read -r class paths; do
    document_hashes="$document_hashes $class $(awk -F '\t' -v paths="$paths" '$2 ~ paths' <<<"$documents" | digest)"
  done < <(document_readers)
}

# Appends a line to the journal: SUITE CLASS EVENT [TESTS FAILED SKIPPED].
record() {
  local documents=-
  if [[ "$document_hashes" =~ \ ${2##*.}\ ([0-9a-f]+) ]]; then documents=${BASH_REMATCH[1]}; fi
  echo "$1 $2 $documents $3 $SECONDS ${*:4}" >>"$state/journal"
}

# Prints SUITE MODULE CLASS for each class with a suite tag. A class belongs to the first suite that its file names.
suite_classes() {
  local module='' pattern=''
  selected_files | grep 'Test[.]java$' | LC_ALL=C sort |
    (cd "$root" && { xargs grep -E "^ *@Tag\(\"(${SUITES// /|})\"\)" /dev/null || true; }) |
    awk -F '[:"]' '!seen[$1]++ { sub(/[.]java$/, "", $1); split($1, part, "/src/test/java/"); gsub("/", ".", part[2])
      print $3, part[1], part[2] }'
}

# Prints SUITE MODULE CLASS STATE TESTS FAILED SKIPPED RERUNS INTERRUPTIONS for each class of the suites, and for each class of
# the default tier that has started. STATE is "pending", "passed" or "failed"; only a "rerun" clears a result.
class_states() {
  { echo "default - $ANALYSIS" && echo "$plan"; } | awk -v hashes="$document_hashes" '
    function add(id, module) { if (!(id in modules)) { modules[id] = module; ids[++count] = id } }
    BEGIN { n = split(hashes, word, " "); for (i = 1; i < n; i += 2) hash[word[i]] = word[i + 1] }
    NR == FNR { if (NF) add($1 " " $3, $2); next }
    $4 == "maven" { next }
    { id = $1 " " $2; name = $2; sub(/.*[.]/, "", name); add(id, "-") }
    $3 != (name in hash ? hash[name] : "-") { next }
    $4 == "start" { interruptions[id] += running[id]; running[id] = 1 }
    $4 == "rerun" { reruns[id]++; delete result[id]; delete failed[id] }
    $4 == "result" && NF == 8 && !(id in failed) { running[id] = 0; result[id] = $6 " " $7 " " $8; if ($7 + $8) failed[id] = 1 }
    END { for (i = 1; i <= count; i++) { id = ids[i]; split(id, word, " ")
      print word[1], modules[id], word[2], (id in failed ? "failed" : id in result ? "passed" : "pending"),
        (id in result ? result[id] : "0 0 0"), reruns[id] + 0, interruptions[id] + 0 } }' - "$state/journal"
}

# Prints the lines of class_states for the suites in $1 whose state matches $2.
classes_in() { class_states | awk -v suites=" $1 " -v state="^($2)\$" 'index(suites, " " $1 " ") && $4 ~ state'; }

print_table() {
  local changes='' variables
  [ -z "$(git -C "$root" status --porcelain)" ] || changes=' with uncommitted changes'
  variables=$(test_variables | cut -d = -f 1 | xargs)
  echo "Commit $(git -C "$root" rev-parse --short=9 HEAD)$changes (code $version), JDK $java_version${seeds:+, $seeds seeds}${variables:+, with $variables}"
  class_states | awk -v suites="default $SUITES" -v analysis="$ANALYSIS" '
    function row(key) {
      printf "%-11s %6d %6d %6d %7d %3d:%02d:%02d  %s%s%s\n", key, tests[key], tests[key] - failed[key] - skipped[key],
        failed[key], skipped[key], time[key] / 3600, time[key] / 60 % 60, time[key] % 60,
        (bad[key] ? "FAILED" : !done[key] ? "NOT RUN" : done[key] < all[key] ? "INCOMPLETE" : "passed"),
        (done[key] && done[key] < all[key] ? ", " (all[key] - done[key]) " to run" : ""), (reruns[key] ? ", " reruns[key] " rerun" : "")
    }
    function count(key) {
      all[key]++; done[key] += $4 != "pending"; bad[key] += $4 == "failed"; reruns[key] += $8 > 0
      if ($3 != analysis) { tests[key] += $5; failed[key] += $6; skipped[key] += $7 }
    }
    NR == FNR { count($1); count("total")
      if ($4 == "failed") notes = notes "\nFailed: " $3 " (" $1 ")" ($7 ? ", " $7 " skipped" : "")
      if ($8) notes = notes "\nRerun after a failure: " $3 " (" $1 "), " $8 " time(s)"
      if ($9) notes = notes "\nRestarted after an interruption: " $3 " (" $1 "), " $9 " time(s)"
      next }
    $4 == "result" { time[$1] += $5 - last[$1]; time["total"] += $5 - last["total"] }
    $4 == "result" || $4 == "maven" { last[$1] = last["total"] = $5 }
    END { printf "%-11s %6s %6s %6s %7s %9s  %s\n", "SUITE", "TESTS", "PASSED", "FAILED", "SKIPPED", "TIME", "RESULT"
      n = split(suites, suite, " "); for (i = 1; i <= n; i++) row(suite[i])
      row("total"); if (notes) print substr(notes, 2) }' - "$state/journal"
}
