/**
 * Simulates network delay between voters and peers, on virtual time. Records the requests that a voter waits
 * for.
 */
import type { Voter } from '../../../client/api.ts'
import { openVoter } from '../../../client/voter.ts'
import { toHex } from '../../../core/base/bytes.ts'
import { genesisFile } from '../../../core/ledger/genesis.ts'
import { checkTransaction } from '../../../core/ledger/kinds/check.ts'
import type { Transaction } from '../../../core/ledger/transactions/transaction.ts'
import { transactionId } from '../../../core/ledger/transactions/transaction-ssz.ts'
import { BUSY_LOADING, NetworkError } from '../../../network/network-error.ts'
import type { Transport } from '../../../network/types.ts'
import { createManualClock, type ManualClock } from '../basics/manual-clock.ts'
import { aPeer, type PeerLies, viewOf } from '../client/certified-peers.ts'
import { extend, type TestChain } from '../ledger/ledger-builders.ts'
import { createMemoryHub } from './memory-hub.ts'

const ROUND_TRIP_MS = 100
const TICK_MS = 10
const MAX_SKIP_MS = 1000
const HEARTBEAT_MS = 1000

/**
 * A query to a peer, with the times at which it was sent and answered. `to` is infinite without a response.
 */
export interface TimedRequest {
  readonly protocol: string
  readonly peer: string
  readonly from: number
  to: number
}

export interface SlowPeer extends PeerLies {
  /** Returns how many blocks the peer is behind. */
  readonly lag?: () => number
  /** Returns how much longer than a round trip the peer takes. */
  readonly delayMs?: () => number
  /** Returns how the peer fails at a request, if it does. */
  readonly fails?: (protocol: string) => 'busy' | 'loading' | 'silent' | 'unreachable' | 'refused' | undefined
}

export interface SlowNetworkOptions {
  /** How long a submitted ballot takes until it is in a block. */
  readonly finalAfterMs: number
  /** Time between blocks. Default: a second. */
  readonly blockEveryMs?: number
  readonly roundTripMs?: number
  /** Default: two honest peers. A peer with its own `submit` passes no ballot on. */
  readonly peers?: readonly SlowPeer[]
  /** The name of the peer that has served the voter's page. */
  readonly ownNode?: string
  /** How far the voter's clock is ahead. */
  readonly clockAheadMs?: number
}

export interface SlowNetwork {
  /** Returns the time since the start. */
  now(): number
  sleep(ms: number): Promise<void>
  /** Stops the time during work that asks no peer but takes real time, such as loading code. */
  atOnce(work: Promise<unknown>): Promise<unknown>
  /** The queries so far, in the order in which they were sent. */
  readonly asked: readonly TimedRequest[]
  /** The times at which the voter was told that a read waits in line. */
  readonly busy: readonly number[]
  /** Lets a voter act until it is done. Returns how long that took. */
  run(act: (voter: Voter) => Promise<unknown>): Promise<number>
}

/** Creates peers of the chain, named `peer-1` and so on. The chain grows while a voter acts. */
export async function aSlowNetwork(chain: TestChain, options: SlowNetworkOptions): Promise<SlowNetwork> {
  const { finalAfterMs, blockEveryMs = HEARTBEAT_MS, peers = [{}, {}], clockAheadMs = 0 } = options
  const hub = createMemoryHub()
  const clock = createManualClock(chain.state.head.time)
  const sleep = (ms: number): Promise<void> => sleepOn(clock, ms)
  const views = [viewOf(chain)]
  const submitted = new Map<string, { readonly transaction: Transaction; dueAt: number }>()
  const submit: PeerLies['submit'] = (batch) =>
    batch.map((transaction) => {
      const id = toHex(transactionId(transaction))
      if (submitted.has(id)) return { code: 'accepted', detail: '' }
      const checked = checkTransaction(chain.state, transaction, clock.now())
      if (checked.ok) submitted.set(id, { transaction, dueAt: clock.monotonic() + finalAfterMs })
      return checked.ok ? { code: 'accepted', detail: '' } : checked.error
    })
  const byName = new Map(peers.map((peer, i) => [`peer-${i + 1}`, peer]))
  const addresses: string[] = []
  for (const [name, peer] of byName) {
    const view = () => views[Math.max(0, views.length - 1 - (peer.lag?.() ?? 0))]!
    const holds = { now: clock.monotonic, sleep }
    addresses.push((await aPeer(hub, name, view, { submit, holds, ...peer })).address)
  }
  let timeless: Promise<unknown> | undefined
  const tick = async (): Promise<void> => {
    await clock.settle()
    if (timeless !== undefined) {
      await timeless.catch(() => undefined)
      timeless = undefined
      return
    }
    // Skip the ticks in which nothing is due.
    const quietMs = Math.min(
      (clock.nextTimer() ?? Number.POSITIVE_INFINITY) - clock.now(),
      chain.state.head.time + blockEveryMs - clock.now(),
      ...[...submitted.values()].map(({ dueAt }) => dueAt - clock.monotonic()),
      views.at(-1)!.state === chain.state ? MAX_SKIP_MS : 0,
    )
    await clock.advance(TICK_MS * Math.max(1, Math.floor(quietMs / TICK_MS)))
    const due = [...submitted.values()].filter(({ dueAt }) => clock.monotonic() >= dueAt)
    for (const one of due) one.dueAt = Number.POSITIVE_INFINITY
    const transactions = due.map(({ transaction }) => transaction)
    if (due.length > 0 || clock.now() >= chain.state.head.time + blockEveryMs)
      extend(chain, transactions, Math.max(clock.now(), chain.state.head.time + 1))
    if (views.at(-1)!.state !== chain.state) views.push(viewOf(chain))
  }
  const [asked, busy]: [TimedRequest[], number[]] = [[], []]
  const run: SlowNetwork['run'] = async (act) => {
    const voter = await openVoter(
      {
        genesis: genesisFile(chain.genesis),
        peers: addresses,
        ...(options.ownNode && { ownNode: options.ownNode }),
        onBusy: () => busy.push(clock.monotonic()),
      },
      {
        createTransport: async () =>
          slowed(hub.transport('voter'), clock, asked, byName, options.roundTripMs),
        openDatabase: () => Promise.reject(new Error('no store was named')),
        canDial: () => true,
        dials: 'addresses in memory',
        now: clock.monotonic,
        wallClock: () => clock.now() + clockAheadMs,
        sleep,
        setTimer: clock.setTimer,
      },
    )
    const from = clock.monotonic()
    let ms: number | undefined
    const done = act(voter).finally(() => {
      ms = clock.monotonic() - from
    })
    done.catch(() => undefined)
    while (ms === undefined) await tick()
    await done.finally(voter.close)
    return ms
  }
  return { now: clock.monotonic, sleep, atOnce: (work) => (timeless = work), asked, busy, run }
}

function sleepOn(clock: ManualClock, ms: number): Promise<void> {
  return new Promise((resolve) => {
    clock.setTimer(ms, resolve)
  })
}

/** Puts the distance between a transport and its peers. */
function slowed(
  transport: Transport,
  clock: ManualClock,
  asked: TimedRequest[],
  peers: ReadonlyMap<string, SlowPeer>,
  roundTripMs = ROUND_TRIP_MS,
): Transport {
  const slow: Pick<Transport, 'request'> = {
    request: async function* (peer, protocol, request, signal) {
      const question = { protocol, peer, from: clock.monotonic(), to: Number.POSITIVE_INFINITY }
      asked.push(question)
      await sleepOn(clock, roundTripMs / 2 + (peers.get(peer)?.delayMs?.() ?? 0))
      const failure = peers.get(peer)?.fails?.(protocol)
      if (failure === 'silent') await new Promise(() => undefined)
      const chunks: Uint8Array[] = []
      try {
        if (failure === 'busy') throw new NetworkError('refused', 'busy', undefined, 'busy')
        if (failure === 'loading') throw new NetworkError('refused', BUSY_LOADING, undefined, 'busy')
        if (failure !== undefined && failure !== 'silent') throw new NetworkError(failure, 'it fails')
        for await (const chunk of transport.request(peer, protocol, request, signal)) chunks.push(chunk)
      } finally {
        await sleepOn(clock, roundTripMs / 2)
        question.to = clock.monotonic()
      }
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
 * Returns the longest sequence of queries in which each was sent only after the previous one was answered.
 */
export function oneAfterTheOther(asked: readonly TimedRequest[]): readonly string[] {
  const row: TimedRequest[] = []
  for (const one of [...asked].sort((a, b) => a.to - b.to))
    if (one.from >= (row.at(-1)?.to ?? 0)) row.push(one)
  return row.map(({ protocol }) => protocol)
}
