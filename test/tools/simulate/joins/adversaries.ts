/** A validator that votes correctly, but answers the requests of joining nodes with lies, silence or other cuts. */
import { unwrap } from '../../../../core/base/result.ts'
import { decodeBlock, encodeBlock } from '../../../../core/ledger/blocks/block.ts'
import { cutBlock } from '../../../../core/ledger/blocks/cut-block.ts'
import type { Block } from '../../../../core/ledger/types.ts'
import { decodeCertifiedBlock, encodeCertifiedBlock } from '../../../../network/messages/blocks.ts'
import { NetworkError } from '../../../../network/network-error.ts'
import type { Protocol, RequestHandler } from '../../../../network/types.ts'
import type { Tampering } from '../../../support/node/gaps.ts'
import type { Dice } from '../types.ts'

interface Means {
  readonly dice: Dice
  /** The whole blocks before the run. */
  readonly history: readonly Block[]
}

type Trick = (honest: RequestHandler, means: Means) => RequestHandler

const changeChunks =
  (change: (chunk: Uint8Array, means: Means) => Uint8Array): Trick =>
  (honest, means) =>
    async function* (...request) {
      for await (const chunk of honest(...request)) yield change(chunk, means)
    }

const flipBit = changeChunks((chunk, { dice }) => {
  if (chunk.length === 0) return Uint8Array.of(0)
  const at = dice.between(0, chunk.length - 1)
  return chunk.with(at, chunk[at]! ^ (1 << dice.between(0, 7)))
})

/** Sends true chunks in the place of others. */
const reverse: Trick = (honest) =>
  async function* (...request) {
    yield* (await Array.fromAsync(honest(...request))).reverse()
  }

/** Sends the first chunks, or none, and then keeps the request open. */
const stall: Trick = (honest, { dice }) =>
  async function* (from, request, signal) {
    const chunks = await Array.fromAsync(honest(from, request, signal))
    yield* chunks.slice(0, dice.between(0, Math.max(0, chunks.length - 1)))
    if (!signal.aborted) await new Promise((resolve) => signal.addEventListener('abort', resolve))
  }

const refuse: Trick = () => () => {
  throw new NetworkError('refused', 'not now')
}

const changeBlocks = (change: (block: Block, means: Means) => Block): Trick =>
  changeChunks((chunk, means) => {
    const { block, certificate } = unwrap(decodeCertifiedBlock(chunk))
    return encodeCertifiedBlock({
      block: encodeBlock(change(unwrap(decodeBlock(block)), means)),
      certificate,
    })
  })

const cut = changeBlocks((block, { dice }) => cutBlock(block, () => dice.chance(0.6)))
const hoard = changeBlocks((block, { history }) => history[block.header.height - 1] ?? block)

const ALL: readonly Protocol[] = ['keep-state', 'light', 'snapshot', 'blocks', 'transactions']

export const ADVERSARIES: Readonly<
  Record<string, { readonly protocols: readonly Protocol[]; readonly tricks: readonly Trick[] }>
> = {
  'lies about pieces': { protocols: ['snapshot'], tricks: [flipBit, reverse] },
  'lies about all': { protocols: ALL, tricks: [flipBit, reverse] },
  stalls: { protocols: ALL, tricks: [stall, refuse] },
  'cuts kept transactions': { protocols: ['blocks'], tricks: [cut] },
  'serves disposed transactions': { protocols: ['blocks'], tricks: [hoard] },
}

/** Returns an adversary's answers. It answers a share of the requests honestly, so that its peers go on asking. */
export function createTampering(
  name: string,
  means: Means,
  onTrick: (protocol: Protocol) => void,
): Tampering {
  const { protocols, tricks } = ADVERSARIES[name]!
  const { dice } = means
  const honestShare = dice.pick([0, 0.3, 0.7])
  const tamper = (protocol: Protocol) => (honest: RequestHandler) => {
    if (dice.chance(honestShare)) return honest
    onTrick(protocol)
    return dice.pick(tricks)(honest, means)
  }
  return Object.fromEntries(protocols.map((protocol) => [protocol, tamper(protocol)]))
}
