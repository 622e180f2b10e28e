/** Made-up text of the kind that modern descriptors have: paths, a device, mount options, host names and tiers. */
const typical =
  "/cockroach/data-1 ext4 /dev/nvme2n1 /mnt/disks/pd-ssd0 rw,nosuid,nodev,relatime,discard,nobarrier,errors=remount-ro,stripe=16,commit=30 " +
  "wal-failover/auxiliary region=europe-west4 zone=b rack=r17 crdb-public.production.svc.cluster.local";

/** The share of a filler that stands for numbers which differ between descriptors, such as I/O thresholds and rates. */
const varyingShare = 0.15;

/**
 * ASCII text that stands in for the fields of a descriptor that are not modelled, and compresses about like them: it
 * does not repeat within itself, most of it is the same in all descriptors, and the rest depends on `variant`.
 *
 * Rules: A.1 (sizes of descriptors).
 */
export function filler(length: number, variant: number): string {
  const varying = Math.round(length * varyingShare);
  const shared = length - varying;
  return typical.slice(0, shared) + noise(shared - typical.length, 0) + noise(varying, variant + 1);
}

function noise(length: number, seed: number): string {
  let text = "";
  let state = Math.imul(seed, 0x9e3779b1);
  for (let left = length; left > 0; left--) {
    state = (Math.imul(state, 1_664_525) + 1_013_904_223) | 0;
    text += String.fromCharCode(48 + (state >>> 26));
  }
  return text;
}
