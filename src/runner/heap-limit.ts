/** What determines how much memory a thread may use; sizes in bytes. */
export interface MachineMemory {
  readonly total: number;
  /** The memory limit of the container; undefined or 0 when there is none. */
  readonly constrained: number | undefined;
  /** Options of Node.js, from the command line and NODE_OPTIONS. */
  readonly nodeOptions: string;
}

/**
 * Heap limit in mebibytes for each of `threads` threads, which share three quarters of the memory: overloaded clusters
 * of hundreds of nodes need more than the 4 GiB of V8's default. Undefined keeps V8's default: when it is larger, or
 * the user has set a limit.
 */
export function heapLimit(threads: number, { total, constrained, nodeOptions }: MachineMemory): number | undefined {
  if (/--max[-_]old[-_]space[-_]size/.test(nodeOptions)) return undefined;
  const memory = constrained ? Math.min(total, constrained) : total;
  const share = Math.floor((0.75 * memory) / threads / mebibyte);
  return share > usual ? share : undefined;
}

const mebibyte = 1024 * 1024;
/** V8's default limit on most machines. */
const usual = 4096;
