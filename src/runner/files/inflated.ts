import { UnsuitableFile } from "../../node/files/file-error.ts";

/** Runs a decompression whose output is limited to `limit` bytes, and tells a bomb from damaged data. */
export function inflated(inflate: () => Buffer, limit: number): Buffer {
  try {
    return inflate();
  } catch (error) {
    throw (error as NodeJS.ErrnoException).code === "ERR_BUFFER_TOO_LARGE" ? tooLargeData(limit) : damagedData();
  }
}

export function damagedData(): UnsuitableFile {
  return new UnsuitableFile("damaged: its end is missing, or it was changed");
}

export function tooLargeData(limit: number): UnsuitableFile {
  return new UnsuitableFile(`larger than the limit of ${limit / (1024 * 1024)} MiB`);
}
