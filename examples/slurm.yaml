# Slurm with up to four workers, which come and go with its queue. The agents need the package slurm-wlm.
#   moor run examples/slurm.yaml      # prints how to use sbatch, srun, squeue and scancel
#   moor rm slurm --purge
kind: engine
id: slurm
template: slurm
# env: {WORK_DIRECTORY: /mnt/shared}  # where jobs start and write their output; by default a directory on each host
components:
  worker: {max: 4, cpus: 1, mem: 1088}  # 1 GiB for jobs, and 64 MiB for Slurm
  # large: {max: 2, cpus: 16, mem: 65536}
  # gpu: {max: 2, cpus: 8, mem: 32768, gpus: 1}
