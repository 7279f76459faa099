/** Writes Protocol Buffers field by field, for frames that libp2p's own encoders would not write. */

const varint = (n: number): number[] => (n < 128 ? [n] : [(n % 128) | 128, ...varint(Math.floor(n / 128))])

/** Returns the parts after their total length. */
export function sized(...parts: readonly Uint8Array[]): Buffer {
  const body = Buffer.concat(parts)
  return Buffer.concat([Buffer.from(varint(body.length)), body])
}

/** Returns a field of bytes with a number below 16. */
export function field(number: number, ...parts: readonly Uint8Array[]): Buffer {
  return Buffer.concat([Buffer.of(8 * number + 2), sized(...parts)])
}
