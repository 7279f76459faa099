/**
 * Hashes Merkle trees with a native library if it has a build for this machine and gives the same result. It
 * was measured nine times as fast as the portable WebAssembly, and even a small ballot needs 26 hashes in its
 * block's root.
 */
import { setHasher } from '@chainsafe/persistent-merkle-tree'
import { hasher as portable } from '@chainsafe/persistent-merkle-tree/hasher/as-sha256'
import { equalBytes } from '../core/base/index.ts'

/** Test input: more nodes than any instruction processes at once, and an odd number of pairs. */
const SAMPLE: Uint8Array = Uint8Array.from({ length: 64 * 37 }, (_, i) => (i * 167 + (i >> 8)) % 256)

/** Switches tree hashing to the native library. Returns false and changes nothing without a working build. */
export async function hashNatively(): Promise<boolean> {
  try {
    const native = await import('@chainsafe/hashtree')
    if (!equalBytes(hashesBy(native.hashInto), hashesBy(portable.hashInto))) return false
    const { hasher } = await import('@chainsafe/persistent-merkle-tree/hasher/hashtree')
    // Load this module first, because it sets the portable hasher and would undo our choice later.
    await import('../core/base/ssz/index.ts')
    setHasher(hasher)
    return true
  } catch {
    return false
  }
}

function hashesBy(hashInto: (pairs: Uint8Array, hashes: Uint8Array) => void): Uint8Array {
  const hashes = new Uint8Array(SAMPLE.length / 2)
  hashInto(SAMPLE, hashes)
  return hashes
}
