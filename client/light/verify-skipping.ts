/**
 * Implements skipping verification: verifies that a head descends from a trusted block, using light blocks
 * from one peer. The peer also sends hints: the blocks at which the validator set changed. False hints cannot
 * make the client accept an invalid head.
 *
 * If too few trusted validators signed a block, the client bisects: it first verifies the block halfway
 * between that block and the trusted one. Correct hints make bisection unnecessary, so the cost grows with
 * the number of validator changes and not with the number of blocks.
 *
 * Every block on the path is verified. There are limits on the size of each response and on the total number
 * of blocks. A peer that breaks a rule is treated as lying, and verification stops.
 */
import { assert } from '../../core/base/assert.ts'
import { ok, type Result, refuse } from '../../core/base/result.ts'
import { MAX_LIGHT_BLOCKS } from '../../network/limits.ts'
import { decodeLightBlock, encodeLightRequest, type LightRequest } from '../../network/messages/blocks.ts'
import { LIGHT_BLOCKS_MAX, LIGHT_REQUESTS_MAX, LIGHT_TIMEOUT_MS } from '../limits.ts'
import type { BufferedQuery } from '../rpc/query.ts'
import type { LightBlock } from '../types.ts'
import { decodeSentLightBlock, type TrustedHead, toTrustedHead } from './light-block.ts'
import { LIGHT_RESPONSE_BYTES_MAX } from './limits.ts'
import { type LightRejection, type TrustLevel, type TrustTiming, verifyHeader } from './verify-header.ts'

/** Sends a request for light blocks to one peer. Rejects if the peer does not answer. */
export type LightBlockProvider = (request: LightRequest) => Promise<readonly Uint8Array[]>

/** Wraps a request for light blocks as a `PeerQuery`. The caller adds the `check` function. */
export function createLightBlockQuery(request: LightRequest, signal?: AbortSignal): BufferedQuery {
  return {
    protocol: 'light',
    request: encodeLightRequest(request),
    chunksMax: MAX_LIGHT_BLOCKS,
    bytesMax: LIGHT_RESPONSE_BYTES_MAX,
    timeoutMs: LIGHT_TIMEOUT_MS,
    signal,
  }
}

/** A sequence of light blocks, each verified against the one before it. The last one is the head. */
export type LightTrace = readonly LightBlock[]

/** Returns the head of a trace, which is never empty. */
export function headOfTrace(trace: LightTrace): LightBlock {
  const block = trace.at(-1)
  assert(block !== undefined, 'a trace has a head')
  return block
}

/**
 * Decodes the light blocks in a peer's response, without verifying them. They must be in ascending order of
 * height, and the last one must be the requested block.
 */
export function decodeLightTrace(
  chunks: readonly Uint8Array[],
  { from, to }: LightRequest,
): Result<LightTrace, LightRejection> {
  const blocks: LightBlock[] = []
  for (const chunk of chunks) {
    const sent = decodeLightBlock(chunk)
    if (!sent.ok) return sent
    const block = decodeSentLightBlock(sent.value)
    if (!block.ok) return block
    blocks.push(block.value)
  }

  const target = blocks.at(-1)
  if (target === undefined) return refuse('malformed', 'an answer without a light block')
  const heights = blocks.map(({ header }) => header.height)
  const [lowest = 0] = heights
  const areAscending = heights.every((height, i) => height > (heights[i - 1] ?? -1))
  if (!areAscending || (heights.length > 1 && lowest <= from))
    return refuse('malformed', `light blocks of heights ${heights.join(', ')} above ${from}`)
  if (to !== 0 && target.header.height !== to)
    return refuse('malformed', `the light block of height ${target.header.height} in place of ${to}`)
  return ok(blocks)
}

/**
 * Verifies that the last block of `response` descends from `trusted`. `response` holds the light blocks that
 * the peer sent when asked for blocks above the trusted height.
 */
export async function verifySkipping(
  trusted: TrustedHead,
  response: LightTrace,
  provider: LightBlockProvider,
  timing?: TrustTiming,
  overlap: TrustLevel = 'third',
): Promise<Result<LightTrace, LightRejection>> {
  const path: LightBlock[] = []
  const goals: LightBlock[] = []
  let from = trusted
  let seen = 0
  /**
   * Advances the trusted block to `block` if `verifyHeader` accepts it. Returns false if too few trusted
   * validators signed `block`.
   */
  const advance = (block: LightBlock): Result<boolean, LightRejection> => {
    const step = verifyHeader(from, block, timing, overlap)
    if (!step.ok) return step.error.code === 'not-enough-trust' ? ok(false) : step
    path.push(block)
    from = toTrustedHead(block)
    return ok(true)
  }

  let blocks = response
  for (let requests = 0; ; requests++) {
    seen += blocks.length
    if (seen > LIGHT_BLOCKS_MAX) return refuseLongTrace(`more than ${LIGHT_BLOCKS_MAX} light blocks`)

    // All blocks of a response except the last are hints. Verify the hints in order until one has too few
    // trusted signers. The response's last block becomes the next goal.
    for (const hint of blocks.slice(0, -1)) {
      const isReached = advance(hint)
      if (!isReached.ok) return isReached
      if (!isReached.value) break
    }

    goals.push(...blocks.slice(-1))
    for (let goal = goals.at(-1); goal !== undefined; goal = goals.at(-1)) {
      const isReached = advance(goal)
      if (!isReached.ok) return isReached
      if (!isReached.value) break
      goals.pop()
    }

    const goal = goals.at(-1)
    if (goal === undefined) return ok(path)
    if (requests >= LIGHT_REQUESTS_MAX) return refuseLongTrace(`${requests} more requests`)
    const to = from.height + Math.floor((goal.header.height - from.height) / 2)
    const between = decodeLightTrace(await provider({ from: from.height, to }), { from: from.height, to })
    if (!between.ok) return between
    blocks = between.value
  }
}

function refuseLongTrace(what: string): Result<never, LightRejection> {
  return refuse('not-enough-trust', `${what} do not lead to its head`)
}
