# Prints the demand for each size of worker: the busy workers, and enough more for the pending jobs.
# Input: the lines "COMPONENT CPUS MIB GPUS", smallest first, and then the output of scontrol, squeue and sinfo in bin/hook.
function up(number) { return int(number + 0.999999) }
function least(one, other) { return one < other ? one : other }
function most(one, other) { return one > other ? one : other }

# Returns the number for GPUs in a list such as 'gres:gpu:a100:2', or from Slurm 23.11 'cpu=4,gres/gpu=2'.
function gpus_in(text, entries, i, parts, last, sum) {
  for (i = split(text, entries, ","); i > 0; i--) {
    if (entries[i] !~ /^(gres[:\/])?gpu([:=]|$)/) continue
    last = split(entries[i], parts, /[:=]/)
    sum += parts[last] ~ /^[0-9]+$/ ? parts[last] : 1
  }
  return sum + 0
}

function mebibytes(text, unit) {
  if (!match(text, /mem=[0-9.]+[KMGT]?/)) return 0
  unit = index("KMGT", substr(text, RSTART + RLENGTH - 1, 1))
  return substr(text, RSTART + 4, RLENGTH - 4) * 1024 ^ (unit ? unit - 2 : 0)
}

# Reads the current job's requests for GPUs.
function read_gpus() {
  per_node = most(gpus_in($6), gpus_in($13) * most($14 + 0, 1))
  per_task = gpus_in($11)
  per_job = most(gpus_in($7), per_task * $12)
  if (!per_node && !per_job && tasks_per_gpu[$17]) per_job = up($12 / tasks_per_gpu[$17])
  cpus_per_gpu = gpus_in($15)
  mem_per_gpu = gpus_in($16)
}

# Returns how many workers of size i have the CPUs and GPUs of the current job. A task's share cannot be split.
function nodes_needed(i, usable) {
  usable = size_gpus[i]
  if (cpus_per_gpu) usable = least(usable, int(cpus[i] / cpus_per_gpu))
  if (mem_per_gpu) usable = least(usable, int(mem[i] / mem_per_gpu))
  if (per_task) usable -= usable % per_task
  return most(up($3 / (cpus[i] - cpus[i] % $4 + (cpus[i] < $4))), usable ? up(per_job / usable) : 0)
}

# Counts the current job for the first size that takes it on the given nodes, or on as many as it needs.
function place(spread, i, count, gpus, sharing) {
  for (i = 1; i <= sizes; i++) {
    count = most($2 + 0, spread ? nodes_needed(i) : 1)
    gpus = most(per_node, most(up(per_job / count), per_task * up($12 / count)))
    sharing = int(cpus[i] / most(up($3 / count), gpus * cpus_per_gpu))
    sharing = least(sharing, int(mem[i] / (most(mebibytes($5) / count, gpus * mem_per_gpu) + 0.001)))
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
$1 == "tasks-per-gpu" { tasks_per_gpu[$2] = $3 + 0 }
$1 == "node" && $3 ~ /^(alloc|mix|comp|drng)/ { busy[$2]++ }
$1 == "PD" && $9 !~ /Dependency|BeginTime|[Hh]eld|Limit|PartitionDown|PartitionInactive|^Reservation|Licenses|BadConstraints/ {
  read_gpus()
  if (!place(0)) place(1)
}
END {
  for (i = 1; i <= sizes; i++) print "demand", name[i], busy[name[i]] + (widest[i] > load[i] ? widest[i] : up(load[i]))
}
