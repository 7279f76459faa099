/**
 * Asks other nodes for their certified head and validators, with one light client for each address. A node
 * can show an old head, but it cannot forge a later one. So an answer can forbid signing, but never allows
 * it.
 */
import { setTimeout as wait } from 'node:timers/promises'
import {
  asResult,
  type Connection,
  clientOf,
  connect,
  createClientTransport,
  readOldBlocks,
  type Trust,
} from '../../client/index.ts'
import { toHex, unwrap } from '../../core/base/index.ts'
import { amendedAt, blockId, decodeHeaderOf } from '../../core/ledger/index.ts'
import { peerAt } from '../../network/multiaddrs.ts'
import type { ChainStore } from '../../storage/index.ts'
import { ASK_OTHERS_MS, FIND_TWIN_MS } from './limits.ts'

/** A node that has shown a certified head. `validators` has the names of those of the next block. */
export interface Answered {
  readonly address: string
  readonly is: 'same-chain' | 'other-chain'
  readonly height: number
  readonly time: number
  readonly validators: readonly string[]
}

/** The answer of an `unproven` node does not follow from this home's genesis file and checkpoint. */
export type Other = Answered | { readonly address: string; readonly is: 'silent' | 'unproven' }

/**
 * Asks all addresses at once, and compares their chains with `store` if that is given. Omits a silent address
 * if its node has answered at another one.
 */
export async function askOthers(
  trust: Trust,
  addresses: readonly string[],
  store: ChainStore | undefined,
): Promise<readonly Other[]> {
  const all = await Promise.all([...new Set(addresses)].map((address) => ask(trust, address, store)))
  const heard = new Set(all.filter(({ is }) => is !== 'silent').map(({ address }) => peerAt(address)))
  return all.filter(({ is, address }) => is !== 'silent' || !heard.has(peerAt(address)))
}

/** Returns one of these addresses at which a node with that address's peer id answers. */
export async function findRunning(
  networkId: Uint8Array,
  addresses: readonly string[],
): Promise<string | undefined> {
  const transport = await createClientTransport(networkId)
  try {
    await transport.start()
    const signal = AbortSignal.timeout(FIND_TWIN_MS)
    const dials = addresses.map((address) => transport.dial(address, signal).then(() => address))
    return await Promise.any(dials).catch(() => undefined)
  } finally {
    await transport.stop()
  }
}

async function ask(trust: Trust, address: string, store: ChainStore | undefined): Promise<Other> {
  const connection = await connect({ trust, peers: [address] }, { createTransport: createClientTransport })
  const timer = new AbortController()
  try {
    const late = wait(ASK_OTHERS_MS, undefined, { signal: timer.signal })
    const answer = await Promise.race([asResult(headOf(connection, address, store)), late])
    if (answer?.ok) return answer.value
    return { address, is: answer === undefined || answer.error.code === 'no-peer' ? 'silent' : 'unproven' }
  } finally {
    timer.abort()
    await connection.close()
  }
}

async function headOf(
  { reader }: Connection,
  address: string,
  store: ChainStore | undefined,
): Promise<Answered> {
  const { height, time, amendments } = await clientOf(reader).governance()
  const validators = amendedAt(reader.trust.genesis, amendments, height + 1).validators.map(
    ({ name }) => name,
  )
  const answer = { address, height, time, validators }
  const shared = Math.min(height, store?.height() ?? 0)
  const own = await store?.block(shared)
  if (own === undefined) return { ...answer, is: 'same-chain' }
  const { value: theirs } = await readOldBlocks(reader, { from: shared, count: 1 }).next()
  const isSame = theirs.head.id === toHex(blockId(unwrap(decodeHeaderOf(own.block))))
  return { ...answer, is: isSame ? 'same-chain' : 'other-chain' }
}
