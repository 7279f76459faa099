/**
 * Decides what a store keeps when it is opened with a checkpoint. The keys of former validators may have put
 * false blocks or a fork into the store while its client had no checkpoint, or an older one.
 */
import type { LightBlock, SignedHeader, TrustRoot } from '../types.ts'
import { checkpointHeadOrGenesis } from './checkpoint.ts'
import { type TrustedHead, toTrustedHead } from './light-block.ts'
import { verifyDescent } from './verify-header.ts'

/** Returns the stored blocks that follow from the floor. */
export function selectCheckpointDescendants(
  trust: TrustRoot,
  stored: readonly LightBlock[],
): readonly LightBlock[] {
  let from = checkpointHeadOrGenesis(trust)
  return stored.filter((block) => {
    if (!descendsFrom(from, block)) return false
    from = toTrustedHead(block)
    return true
  })
}

/** Whether both headers of a fork follow from the floor, through the blocks that the store keeps. */
export function descendsFromCheckpoint(
  trust: TrustRoot,
  blocks: readonly LightBlock[],
  sides: readonly SignedHeader[],
): boolean {
  return sides.every((side) => {
    const below = blocks.findLast(({ header }) => header.height < side.header.height)
    return descendsFrom(below === undefined ? checkpointHeadOrGenesis(trust) : toTrustedHead(below), side)
  })
}

function descendsFrom(from: TrustedHead, next: SignedHeader): boolean {
  return verifyDescent(from, next, 'quorum').ok
}
