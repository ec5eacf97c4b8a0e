# Prints the demand for each size of worker: the busy workers, and enough more for the pending jobs.
# Input: the lines "COMPONENT CPUS MIB GPUS", smallest first, and then the output of squeue and sinfo in bin/hook.
function up(number) { return int(number + 0.999999) }
function least(one, other) { return one < other ? one : other }

function gpus_in(text, parts, count) {
  if (text !~ /gpu/) return 0
  count = split(text, parts, /[:=]/)
  return parts[count] + 0 > 0 ? parts[count] + 0 : 1
}

function mebibytes(text, unit) {
  if (!match(text, /mem=[0-9.]+[KMGT]?/)) return 0
  unit = index("KMGT", substr(text, RSTART + RLENGTH - 1, 1))
  return substr(text, RSTART + 4, RLENGTH - 4) * 1024 ^ (unit ? unit - 2 : 0)
}

# Counts the current job for the first size that takes it on the given nodes, or on as many as its CPUs need.
function place(spread, i, count, gpus, sharing) {
  for (i = 1; i <= sizes; i++) {
    count = spread ? up($3 / (cpus[i] - cpus[i] % $4 + (cpus[i] < $4))) : $2 + 0
    gpus = gpus_in($6) + up(gpus_in($7) / count)
    sharing = least(int(cpus[i] / up($3 / count)), int(mem[i] / (mebibytes($5) / count + 0.001)))
    if (gpus) sharing = least(sharing, int(size_gpus[i] / gpus))
    if ($10 == "NO") sharing = least(sharing, 1) # --exclusive
    if (sharing && $4 <= cpus[i] && ($8 !~ /^(worker|large|gpu)$/ || $8 == name[i])) {
      load[i] += count / sharing
      if (count > widest[i]) widest[i] = count
      return 1
    }
  }
}

FILENAME == "sizes" {
  split($0, size, " ")
  name[++sizes] = size[1]; cpus[sizes] = size[2] + 0; mem[sizes] = size[3] + 1; size_gpus[sizes] = size[4] + 0
}
$1 == "node" && $3 ~ /^(alloc|mix|comp|drng)/ { busy[$2]++ }
$1 == "PD" && $9 !~ /Dependency|BeginTime|[Hh]eld|Limit|PartitionDown|PartitionInactive|^Reservation|Licenses|BadConstraints/ {
  if (!place(0)) place(1)
}
END {
  for (i = 1; i <= sizes; i++) print "demand", name[i], busy[name[i]] + (widest[i] > load[i] ? widest[i] : up(load[i]))
}
