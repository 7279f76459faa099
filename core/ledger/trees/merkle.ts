/**
 * Computes and verifies Merkle branches as SSZ defines them (consensus-specs, ssz/merkle-proofs.md). A branch
 * lists the siblings from the leaf upwards, and each pair of nodes is hashed with SHA-256.
 */
import { hashInto, zeroHash } from '@chainsafe/persistent-merkle-tree'
import { concat, equalBytes } from '../../base/bytes.ts'
import { type CodedError, ok, type Result, refuse } from '../../base/result.ts'
import { sha256 } from '../../crypto/hash.ts'
import { isIntegerIn } from '../checks.ts'

export type ProofResult<T = void> = Result<T, CodedError<'bad-proof'>>

export function toProofResult(isProved: boolean, detail: string): ProofResult {
  return isProved ? ok(undefined) : refuseProof(detail)
}

export const ROOT_BYTES = 32
export const ZERO_ROOT: Uint8Array = new Uint8Array(ROOT_BYTES)

export function hashPair(left: Uint8Array, right: Uint8Array): Uint8Array {
  return sha256(concat(left, right))
}

/**
 * Computes the parents of `nodes`. `level` is the height of `nodes` above the leaves. If the number of nodes
 * is odd, the last one is paired with the root of an all-zero subtree.
 */
export function hashLevel(nodes: Uint8Array, level: number): Uint8Array {
  const count = nodes.length / ROOT_BYTES
  const pairs = count % 2 === 0 ? nodes : concat(nodes, zeroHash(level))
  const parents = new Uint8Array(pairs.length / 2)
  hashInto(pairs, parents)
  return parents
}

/** Computes the node on level `to` above packed `nodes` on level `from`. All further nodes are zero subtrees. */
export function hashLevels(nodes: Uint8Array, from: number, to: number): Uint8Array {
  if (nodes.length === 0) return zeroHash(to).slice()

  let parents = nodes
  for (let level = from; level < to; level++) parents = hashLevel(parents, level)
  return parents
}

/** Returns the chunk that SSZ mixes into the root of a list: its length as 32 little-endian bytes. */
export function encodeSszLengthChunk(length: number): Uint8Array {
  const chunk = new Uint8Array(ROOT_BYTES)
  new DataView(chunk.buffer).setBigUint64(0, BigInt(length), true)
  return chunk
}

/**
 * Computes the root from a leaf and its siblings, lowest first. Bit k of `index` is set if the
 * node at level k is a right child.
 */
export function computeBranchRoot(
  leaf: Uint8Array,
  index: number,
  branch: readonly Uint8Array[],
): Uint8Array {
  let node = leaf
  let slot = index
  for (const sibling of branch) {
    node = slot % 2 === 1 ? hashPair(sibling, node) : hashPair(node, sibling)
    slot = Math.floor(slot / 2)
  }
  return node
}

/**
 * Whether the branch proves that `leaf` is element `index` of the SSZ list with this `root`. The list holds
 * up to 2^depth elements. Safe to call with hostile input.
 */
export function isProvedInList(
  root: Uint8Array,
  depth: number,
  index: number,
  leaf: Uint8Array,
  branch: readonly Uint8Array[],
): boolean {
  const isValidIndex = isIntegerIn(index, 0, 2 ** depth - 1)
  return isValidIndex && leaf.length === ROOT_BYTES && isValidBranch(root, depth + 1, index, leaf, branch)
}

/**
 * Whether a branch of `depth` siblings leads from `node` to `root`. `index` must be valid; `node` and
 * `branch` may be hostile.
 */
export function isValidBranch(
  root: Uint8Array,
  depth: number,
  index: number,
  node: Uint8Array,
  branch: readonly Uint8Array[],
): boolean {
  return isWellFormedBranch(branch, depth) && equalBytes(computeBranchRoot(node, index, branch), root)
}

export function isWellFormedBranch(branch: readonly Uint8Array[], length: number): boolean {
  return branch.length === length && branch.every((sibling) => sibling.length === ROOT_BYTES)
}

export function isZeroRoot(value: Uint8Array): boolean {
  return equalBytes(value, ZERO_ROOT)
}

/** Refuses a proof. The detail of a `cause` follows after a colon. */
export function refuseProof(detail: string, cause?: CodedError): ProofResult<never> {
  return refuse('bad-proof', cause === undefined ? detail : `${detail}: ${cause.detail}`)
}
