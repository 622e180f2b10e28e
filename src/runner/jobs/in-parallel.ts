/**
 * Does `work` for each job in their order, `width` at a time, and resolves to the results in that order. Rejects at the
 * first failure, after which no more jobs begin.
 */
export async function inParallel<Job, Result>(
  jobs: readonly Job[],
  width: number,
  work: (job: Job) => Promise<Result>,
): Promise<Result[]> {
  const results: Result[] = [];
  const waiting = jobs.entries();
  let isOver = false;
  const lane = async (): Promise<void> => {
    for (const [index, job] of waiting) if (!isOver) results[index] = await work(job);
  };
  try {
    await Promise.all(Array.from({ length: Math.min(width, jobs.length) }, lane));
    return results;
  } finally {
    isOver = true;
  }
}
