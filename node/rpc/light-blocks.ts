/**
 * Answers a light client (a client that verifies only block headers). For each validator set that ends in the
 * requested range, the response contains the last block that this set signed. The block that the client asked
 * for comes last. The state records the height at which each set ends, so the node reads only the blocks that
 * it sends.
 */
import { encodeHeader } from '../../core/ledger/blocks/block.ts'
import { setEnds, validatorsAt } from '../../core/ledger/state/amendments.ts'
import { MAX_LIGHT_BLOCKS } from '../../network/limits.ts'
import { encodeLightBlock, type LightRequest, type SentLightBlock } from '../../network/messages/blocks.ts'
import { NetworkError } from '../../network/network-error.ts'
import type { Chain } from '../chain/chain.ts'
import type { StoredBlocks, TakeTurn } from '../chain/stored-blocks.ts'

interface LightBlockSource {
  readonly chain: Pick<Chain, 'state' | 'head'>
  readonly blocks: Pick<StoredBlocks, 'loadSignedHeader'>
  readonly takeTurn?: TakeTurn
}

/**
 * Yields the certified headers in order of height. If the range has more changes of the validator set than
 * fit into one response, the client must request the rest.
 */
export async function* streamLightBlocks(
  { from, to }: LightRequest,
  source: LightBlockSource,
): AsyncGenerator<Uint8Array> {
  const newest = source.chain.state().head.height
  if (newest === 0) throw new NetworkError('refused', 'there is no block yet: try again in a moment')
  const target = to === 0 ? newest : to
  if (target > newest) throw new NetworkError('refused', `no block ${target} yet, the newest is ${newest}`)

  const lastHeightsOfSets = setEnds(source.chain.state(), from + 1, target - 1, MAX_LIGHT_BLOCKS - 1)
  for (const height of [...lastHeightsOfSets, target])
    yield encodeLightBlock(await loadLightBlock(height, source))
}

/** Returns the light block at a height that the chain has reached. */
export async function loadLightBlock(height: number, source: LightBlockSource): Promise<SentLightBlock> {
  const { chain } = source
  const [state, head] = [chain.state(), chain.head()]
  const signed =
    height === head?.header.height
      ? { header: encodeHeader(head.header), certificate: head.certificate }
      : await source.blocks.loadSignedHeader(height, source.takeTurn)

  const isLastOfSet = setEnds(state, height, height, 1).length > 0
  const nextValidators = isLastOfSet ? validatorsAt(state, height + 1) : []
  return { ...signed, validators: validatorsAt(state, height), nextValidators }
}
