# shellcheck shell=bash
# Summarizes a test run from Surefire's reports and Maven's log. Sourced by test.sh.

# The line that Surefire prints for each class: tests, failures, errors, skipped.
CLASS_RESULT='\] Tests run: ([0-9]+), Failures: ([0-9]+), Errors: ([0-9]+), Skipped: ([0-9]+),.* -- in [A-Za-z0-9_.$]+$'

reports_of_this_run() {
  find "$root"/*/*/target/surefire-reports -name 'TEST-*.xml' 2>/dev/null || true
}

# Prints the tests that skipped themselves, each with its reason.
print_skipped() {
  reports_of_this_run | while IFS= read -r report; do
    LC_ALL=C awk '
      /<testcase / { name = $0; class = $0
        sub(/.* name="/, "", name); sub(/".*/, "", name); sub(/.* classname="/, "", class); sub(/".*/, "", class) }
      /<skipped/ { why = $0
        if (why ~ /message="/) { sub(/.*message="/, "", why); sub(/".*/, "", why) }
        else if (why ~ /CDATA\[[^ ]*: /) sub(/.*CDATA\[[^ ]*: /, "", why)
        else why = "no reason given"
        gsub(/&quot;/, "\"", why); gsub(/&lt;/, "<", why); gsub(/&gt;/, ">", why); gsub(/&#10;/, " ", why); gsub(/&amp;/, "\\&", why)
        print "  " class "." name ": " why }' "$report"
  done
}

print_class_times() {
  reports_of_this_run | while IFS= read -r report; do
    LC_ALL=C sed -n '/<testsuite /{s/.* name="\([^"]*\)".* time="\([0-9.]*\)".*/\2 \1/p;q;}' "$report"
  done | LC_ALL=C sort -rn | LC_ALL=C awk '{ printf "  %6.1f s  %s\n", $1, $2 }'
}

# Maven prints totals only for each module.
print_totals() {
  LC_ALL=C awk -F '[:,]' '/^\[[A-Z]+\] Tests run: .*Skipped: [0-9]+(, Flakes: [0-9]+)?$/ { run += $2; failed += $4 + $6; skipped += $8 }
    END { printf "%d passed, %d failed, %d skipped\n", run - failed - skipped, failed, skipped }' "$root/.build/test.log"
}

# Prints a heading and its lines, unless there are no lines.
print_section() { [ -z "$2" ] || say "moor: $1"$'\n'"$2"; }
