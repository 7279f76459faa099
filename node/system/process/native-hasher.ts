/**
 * Hashes Merkle trees with a native library. The library is used only if it has a build for this machine and
 * gives the same results as the portable WebAssembly hasher. In measurements it was nine times as fast as
 * that hasher. Speed matters because even a small ballot adds 26 hashes to the work of computing a block's
 * Merkle root.
 */
import { setHasher } from '@chainsafe/persistent-merkle-tree'
import { hasher as portable } from '@chainsafe/persistent-merkle-tree/hasher/as-sha256'
import { equalBytes } from '../../../core/base/bytes.ts'

/**
 * Test input for the native library: 37 pairs of tree nodes. That number is odd, and larger than the number
 * of pairs that a processor can hash in parallel.
 */
const SAMPLE: Uint8Array = Uint8Array.from({ length: 64 * 37 }, (_, i) => (i * 167 + (i >> 8)) % 256)

/**
 * Switches tree hashing to the native library. If the library does not work on this machine, changes nothing
 * and returns false.
 */
export async function tryEnableNativeHasher(): Promise<boolean> {
  try {
    const native = await import('@chainsafe/hashtree')
    if (!equalBytes(hashSelfTestInput(native.hashInto), hashSelfTestInput(portable.hashInto))) return false

    const { hasher } = await import('@chainsafe/persistent-merkle-tree/hasher/hashtree')
    // Load the SSZ module first. When that module loads, it installs the portable hasher, which would undo
    // our `setHasher`.
    await import('../../../core/base/ssz/index.ts')
    setHasher(hasher)
    return true
  } catch {
    return false
  }
}

function hashSelfTestInput(hashInto: (pairs: Uint8Array, hashes: Uint8Array) => void): Uint8Array {
  const hashes = new Uint8Array(SAMPLE.length / 2)
  hashInto(SAMPLE, hashes)
  return hashes
}
