#!/bin/bash
# One shard for each task of a Slurm array:
#   sbatch --wait shards.sbatch
#   npx gossipsim sweep merge study.yaml reports/*.journal
#SBATCH --array=1-4
#SBATCH --cpus-per-task=8
#SBATCH --requeue
exec node_modules/.bin/gossipsim sweep study.yaml --shard "$SLURM_ARRAY_TASK_ID/$SLURM_ARRAY_TASK_COUNT" --jobs "$SLURM_CPUS_PER_TASK"
