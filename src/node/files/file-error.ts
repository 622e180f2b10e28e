import { SystemError, UserError } from "../../kernel/user-error.ts";

/** A file that is not of the kind or size that is read. The message does not name it. */
export class UnsuitableFile extends Error {
  override readonly name = "UnsuitableFile";
}

/**
 * Turns the error of a file operation into a `UserError` that begins with `what`, or a `SystemError` when it is not the
 * user's mistake. `UserError`s pass through. Rethrows anything that is not an error of the operating system.
 */
export function fileError(error: unknown, what: string): UserError {
  if (error instanceof UserError) return error;
  if (error instanceof UnsuitableFile) return new UserError(`${what}: ${error.message}`);
  const message = `${what}: ${fileProblem(error)}`;
  return isMistake(error) ? new UserError(message) : new SystemError(message);
}

/**
 * Why a file operation failed, in plain words, without the path and the system call. Rethrows anything that is not an
 * error of the operating system.
 */
export function fileProblem(error: unknown): string {
  const { code, syscall } = (error ?? {}) as NodeJS.ErrnoException;
  if (code === undefined || syscall === undefined) throw error;
  return mistakes[code] ?? refusals[code] ?? code;
}

/** Whether the cause is the path, and not the state of the machine. */
export function isMistake(error: unknown): boolean {
  const { code } = (error ?? {}) as NodeJS.ErrnoException;
  return code !== undefined && Object.hasOwn(mistakes, code);
}

const mistakes: Readonly<Record<string, string>> = {
  ENOENT: "no such file or folder",
  EISDIR: "it is a folder",
  ENOTDIR: "a part of the path is a file, not a folder",
  EEXIST: "it exists already",
  ELOOP: "too many symbolic links",
  ENAMETOOLONG: "the name is too long",
  ENXIO: "not a regular file",
  EADDRINUSE: "another program listens there",
  EADDRNOTAVAIL: "this machine does not have that address",
  ENOTFOUND: "no such host",
};

const refusals: Readonly<Record<string, string>> = {
  EACCES: "permission denied",
  EPERM: "operation not permitted",
  ENOSPC: "no space left on the device",
  EROFS: "the file system is read-only",
  EMFILE: "too many open files",
  ENFILE: "too many open files",
  EFBIG: "the file size limit is exceeded",
  EDQUOT: "the disk quota is exceeded",
  EIO: "input/output error",
  EBUSY: "it is in use",
  ENOMEM: "out of memory",
  ESTALE: "the file system is gone",
};
