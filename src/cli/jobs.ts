import { UserError } from "../kernel/user-error.ts";

const maxJobs = 1024;

/** The value of `--jobs`; null if it is not given. */
export function readJobs(text: string | undefined): number | null {
  if (text === undefined) return null;
  const jobs = /^\d{1,4}$/.test(text) ? Number(text) : 0;
  if (jobs >= 1 && jobs <= maxJobs) return jobs;
  throw new UserError(`--jobs: expected a number of parallel runs (1 to ${maxJobs}), found ${JSON.stringify(text)}`);
}
