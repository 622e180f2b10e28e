/** Milliseconds, of all threads. Other load on the machine hardly affects it. */
export function processorTime(): number {
  const { user, system } = process.cpuUsage();
  return (user + system) / 1000;
}
