/**
 * Asks other nodes for their certified head and validators, with one light client for each address. A node
 * can show an old head, but it cannot forge a later one. So an answer can forbid signing, but never allows
 * it.
 */
import { setTimeout as wait } from 'node:timers/promises'
import { wrapReader } from '../../client/connection/client.ts'
import { type ClientConnection, connect, createClientTransport } from '../../client/connection/connect.ts'
import { asResult } from '../../client/error.ts'
import { readOldBlocks } from '../../client/queries/blocks.ts'
import type { TrustRoot } from '../../client/types.ts'
import { fromJson, toHex } from '../../core/base/bytes.ts'
import { unwrap } from '../../core/base/result.ts'
import { blockId, decodeHeaderOf } from '../../core/ledger/blocks/block.ts'
import { amendedAt } from '../../core/ledger/state/amendments.ts'
import { NetworkError } from '../../network/network-error.ts'
import { requirePeerIdInAddress } from '../../network/peers/addresses.ts'
import { findGap } from '../../storage/missing-history.ts'
import type { ChainStore } from '../../storage/types.ts'
import { QUERY_OTHERS_MS } from '../safety/limits.ts'
import { lacksHistory } from '../state-sync/peer-history.ts'

/** A node that has shown a certified head. `validators` has the names of those of the next block. */
export interface RespondingNode {
  readonly address: string
  readonly is: 'same-chain' | 'other-chain'
  readonly height: number
  readonly time: number
  readonly validators: readonly string[]
  /** Whether it has joined by state sync, and says that it does not have all older blocks and lists yet. */
  readonly lacksHistory?: boolean
}

/** The answer of an `unproven` node does not follow from this home's genesis file and checkpoint. */
export type OtherNode = RespondingNode | { readonly address: string; readonly is: 'silent' | 'unproven' }

/**
 * Asks all addresses at once, and compares their chains with `store` if that is given. Omits a silent address
 * if its node has answered at another one.
 */
export async function fetchOtherNodeHeads(
  trust: TrustRoot,
  addresses: readonly string[],
  store: ChainStore | undefined,
): Promise<readonly OtherNode[]> {
  const answers = await Promise.all(
    [...new Set(addresses)].map((address) => fetchNodeHead(trust, address, store)),
  )
  const heard = new Set(
    answers.filter(({ is }) => is !== 'silent').map(({ address }) => requirePeerIdInAddress(address)),
  )
  return answers.filter(({ is, address }) => is !== 'silent' || !heard.has(requirePeerIdInAddress(address)))
}

async function fetchNodeHead(
  trust: TrustRoot,
  address: string,
  store: ChainStore | undefined,
): Promise<OtherNode> {
  const connection = await connect({ trust, peers: [address] }, { createTransport: createClientTransport })
  const timer = new AbortController()
  try {
    const timeout = wait(QUERY_OTHERS_MS, undefined, { signal: timer.signal })
    const answer = await Promise.race([asResult(fetchAndCompareHead(connection, address, store)), timeout])
    if (answer?.ok) return answer.value
    return { address, is: answer === undefined || answer.error.code === 'no-peer' ? 'silent' : 'unproven' }
  } finally {
    timer.abort()
    await connection.close()
  }
}

async function fetchAndCompareHead(
  { reader, transport }: ClientConnection,
  address: string,
  store: ChainStore | undefined,
): Promise<OtherNode> {
  const { height, time, amendments } = await wrapReader(reader).governance()
  const validators = amendedAt(reader.trust.genesis, amendments, height + 1).validators.map(
    ({ name }) => name,
  )
  const answer = {
    address,
    height,
    time,
    validators,
    lacksHistory: await fetchLacksHistory(transport, address),
  }

  const shared = Math.min(height, store?.height() ?? 0)
  // A head that this home cannot compare says nothing.
  if (store !== undefined && findGap(store.missingHistory(), shared)) return { address, is: 'silent' }
  const ownBlock = await store?.loadBlock(shared)
  if (ownBlock === undefined) return { ...answer, is: 'same-chain' }

  const { value: theirBlock } = await readOldBlocks(reader, { from: shared, count: 1 }).next()
  const isSame = theirBlock.head.id === toHex(blockId(unwrap(decodeHeaderOf(ownBlock.block))))
  return { ...answer, is: isSame ? 'same-chain' : 'other-chain' }
}

/** A node that does not tell is not known to have the history. */
async function fetchLacksHistory(
  transport: ClientConnection['transport'],
  address: string,
): Promise<boolean> {
  try {
    const peer = await transport.dial(address)
    for await (const chunk of transport.request(peer, 'diagnostics', new Uint8Array(0)))
      return lacksHistory(fromJson(chunk), 0)
  } catch (error) {
    if (!(error instanceof NetworkError)) throw error
  }
  return true
}
