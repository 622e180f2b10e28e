/**
 * Structured cloning turns a `Buffer` into a plain `Uint8Array`. It keeps identity, so a list can say which to restore.
 */
export interface Parcel<Value> {
  readonly value: Value;
  readonly buffers: readonly Uint8Array[];
}

export function pack<Value>(value: Value): Parcel<Value> {
  const objects = new Set<object>([[value]]);
  for (const object of objects) {
    if (ArrayBuffer.isView(object)) continue;
    for (const member of object instanceof Map || object instanceof Set ? object : Object.values(object))
      if (typeof member === "object" && member !== null) objects.add(member);
  }
  return { value, buffers: [...objects].filter(Buffer.isBuffer) };
}

export function unpack<Value>({ value, buffers }: Parcel<Value>): Value {
  for (const buffer of buffers) Object.setPrototypeOf(buffer, Buffer.prototype);
  return value;
}

/** Copies the arguments or the result of a program's method. */
export function cloneForCall<Value>(method: string, value: Value): Value {
  try {
    return unpack(structuredClone(pack(value)));
  } catch (cause) {
    const rule = "a program runs in another thread, so its methods take and return data, and no functions";
    throw new TypeError(`${method}: ${rule}`, { cause });
  }
}
