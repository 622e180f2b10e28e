#!/bin/bash
# Queue workers in Slurm. Set GOSSIPSIM_QUEUE in the environment of sbatch, which passes it on.
#SBATCH --array=1-4
#SBATCH --cpus-per-task=8
exec node_modules/.bin/gossipsim worker --jobs "$SLURM_CPUS_PER_TASK" --idle 1min
