/**
 * Simulates network delay between voters and peers, on virtual time. Records the requests that a voter waits
 * for.
 */
import type { Voter } from '../../../client/api.ts'
import { openVoter } from '../../../client/voter.ts'
import { genesisFile, type Transaction } from '../../../core/ledger/index.ts'
import type { Transport } from '../../../network/index.ts'
import { createManualClock, type ManualClock } from '../basics/manual-clock.ts'
import { aPeer, viewOf } from '../client/certified-peers.ts'
import { extend, type TestChain } from '../ledger/ledger-builders.ts'
import { createMemoryHub } from './memory-hub.ts'

const ROUND_TRIP_MS = 100
const TICK_MS = 10

/** A question to a peer, with the times at which it was sent and answered. */
export interface Asked {
  readonly protocol: string
  readonly peer: string
  readonly from: number
  readonly to: number
}

export interface SlowNetworkOptions {
  /** How long a submitted ballot takes until it is in a block. */
  readonly finalAfterMs: number
  /** Time between blocks of other voters. Without it, there are none, and both peers have the same head. */
  readonly blockEveryMs?: number
  readonly roundTripMs?: number
}

export interface SlowNetwork {
  /**
   * Lets a voter act until it is done. Returns how long that took, and all questions in the order of their
   * answers.
   */
  run(
    act: (voter: Voter) => Promise<void>,
  ): Promise<{ readonly ms: number; readonly asked: readonly Asked[] }>
}

/**
 * Creates two peers of the chain. On a network with other voters, the second one is always a block behind.
 */
export async function aSlowNetwork(
  chain: TestChain,
  { finalAfterMs, blockEveryMs, roundTripMs = ROUND_TRIP_MS }: SlowNetworkOptions,
): Promise<SlowNetwork> {
  const hub = createMemoryHub()
  const clock = createManualClock(0)
  const submitted = new Map<string, { readonly transaction: Transaction; readonly at: number }>()
  let newest = viewOf(chain)
  let behind = newest
  const addBlock = (transactions: readonly Transaction[]): void => {
    const before = newest
    extend(chain, transactions)
    newest = viewOf(chain)
    behind = blockEveryMs === undefined ? newest : before
  }
  if (blockEveryMs !== undefined) addBlock([])
  const submit = (batch: readonly Transaction[]) => {
    for (const transaction of batch) {
      const id = JSON.stringify(transaction, (_, value) => (typeof value === 'bigint' ? `${value}` : value))
      if (!submitted.has(id)) submitted.set(id, { transaction, at: clock.monotonic() })
    }
    return batch.map(() => ({ code: 'accepted' as const, detail: '' }))
  }
  const holds = { now: clock.monotonic, sleep: (ms: number) => sleepOn(clock, ms) }
  const peers = [
    await aPeer(hub, 'peer-1', () => newest, { submit, holds }),
    await aPeer(hub, 'peer-2', () => behind, { submit, holds }),
  ]
  let included = 0
  let blockAt = blockEveryMs ?? Number.POSITIVE_INFINITY
  const tick = async (): Promise<void> => {
    await clock.advance(TICK_MS)
    const now = clock.monotonic()
    const due = [...submitted.values()].slice(included).filter(({ at }) => now >= at + finalAfterMs)
    if (due.length === 0 && now < blockAt) return
    included += due.length
    blockAt = now + (blockEveryMs ?? Number.POSITIVE_INFINITY)
    addBlock(due.map(({ transaction }) => transaction))
  }
  return {
    run: async (act) => {
      const asked: Asked[] = []
      const voter = await openVoter(
        { genesis: genesisFile(chain.genesis), peers: peers.map(({ address }) => address) },
        {
          createTransport: async () => slowed(hub.transport('voter'), clock, asked, roundTripMs),
          openDatabase: () => Promise.reject(new Error('no store was named')),
          canDial: () => true,
          dials: 'addresses in memory',
          now: () => clock.monotonic(),
          sleep: (ms) => sleepOn(clock, ms),
          setTimer: clock.setTimer,
        },
      )
      const from = clock.monotonic()
      let isDone = false
      const done = act(voter).finally(() => {
        isDone = true
      })
      while (!isDone) await tick()
      await done
      const ms = clock.monotonic() - from
      await voter.close()
      return { ms, asked }
    },
  }
}

function sleepOn(clock: ManualClock, ms: number): Promise<void> {
  return new Promise((resolve) => {
    clock.setTimer(ms, resolve)
  })
}

/** Puts the distance between a transport and its peers. */
function slowed(transport: Transport, clock: ManualClock, asked: Asked[], roundTripMs: number): Transport {
  const slow: Pick<Transport, 'request'> = {
    request: async function* (peer, protocol, request, signal) {
      const from = clock.monotonic()
      await sleepOn(clock, roundTripMs / 2)
      const chunks: Uint8Array[] = []
      for await (const chunk of transport.request(peer, protocol, request, signal)) chunks.push(chunk)
      await sleepOn(clock, roundTripMs / 2)
      asked.push({ protocol, peer, from, to: clock.monotonic() })
      yield* chunks
    },
  }
  return new Proxy(transport, {
    get: (target, name) => {
      if (name === 'request') return slow.request
      const value: unknown = Reflect.get(target, name)
      return typeof value === 'function' ? value.bind(target) : value
    },
  })
}

/**
 * Returns the longest sequence of questions in which each was sent only after the previous one was answered.
 */
export function oneAfterTheOther(asked: readonly Asked[]): readonly string[] {
  const row: Asked[] = []
  for (const one of asked) if (one.from >= (row.at(-1)?.to ?? 0)) row.push(one)
  return row.map(({ protocol }) => protocol)
}
