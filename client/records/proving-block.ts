/** Finds the certified blocks that prove an act, or prove that a time was reached. */
import { equalBytes } from '../../core/base/bytes.ts'
import { validatorsRoot } from '../../core/ledger/state/state.ts'
import type { BlockHeader } from '../../core/ledger/types.ts'
import { encodeSignedHead } from '../light/light-block.ts'
import { readHeader } from '../queries/blocks.ts'
import type { ChainReader } from '../queries/certified-reads.ts'
import type { CertifiedGenesis, SignedHead } from '../types.ts'
import type { ProvingBlock } from './types.ts'

/**
 * Converts a verified block header to a `ProvingBlock`. Each signer is shown with the name that it had at
 * that height, or with its number if the validators of that height are unknown.
 */
export function provingBlock(head: SignedHead, genesis: CertifiedGenesis): ProvingBlock {
  const { height, time, validatorsRoot: root } = head.header
  const { validators } = genesis.at(height)
  const areThose = equalBytes(root, validatorsRoot(validators.map(({ publicKey }) => publicKey)))
  const signers = head.certificate.signatures.map(
    ({ validator }) => (areThose && validators[validator]?.name) || `validator ${validator + 1}`,
  )
  return { height, time, blockId: head.id, signers, head: encodeSignedHead(head) }
}

/**
 * Finds the first block at or after `time`, by binary search. The block at `above` must be earlier than
 * `time`, and the block at `upTo` must not be.
 */
export async function firstBlockAt(
  reader: ChainReader,
  time: number,
  range: HeightRange,
  genesis: CertifiedGenesis,
): Promise<ProvingBlock> {
  return provingBlock(await findFirstBlock(reader, range, (header) => header.time >= time), genesis)
}

interface HeightRange {
  readonly above: number
  readonly upTo: number
}

/** Finds the block from which on `isReached` holds. It must hold at `upTo`. */
export async function findFirstBlock(
  reader: ChainReader,
  { above, upTo }: HeightRange,
  isReached: (header: BlockHeader) => boolean,
): Promise<SignedHead> {
  let low = above
  let high = await readHeader(reader, upTo)
  while (high.header.height - low > 1) {
    const middle = await readHeader(reader, low + Math.floor((high.header.height - low) / 2))
    if (isReached(middle.header)) high = middle
    else low = middle.header.height
  }
  return high
}
