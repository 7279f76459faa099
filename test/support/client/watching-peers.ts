/** Peers on virtual time that answer `watch` with the code of a node, from a {@link TestChain}. */
import { createReader } from '../../../client/connection/connect.ts'
import type { VotingReader } from '../../../client/voting/cast.ts'
import { unwrap } from '../../../core/base/result.ts'
import { decodeHeader } from '../../../core/ledger/blocks/block.ts'
import type { VoterRequest } from '../../../network/messages/voting.ts'
import { NetworkError } from '../../../network/network-error.ts'
import { PROTOCOL_LIMITS } from '../../../network/protocol-limits.ts'
import type { Protocol, RequestHandler, Transport } from '../../../network/types.ts'
import { buildVoterProofChunks } from '../../../node/rpc/election-queries.ts'
import { createElectionWatchHandler, type WatchDependencies } from '../../../node/rpc/watch.ts'
import { type Clock, sleep } from '../../../node/system/time/clock.ts'
import { createManualClock, type ManualClock } from '../basics/manual-clock.ts'
import type { TestChain } from '../ledger/ledger-builders.ts'
import { createMemoryHub } from '../network/memory-hub.ts'
import { type PeerView, startPeer, viewOf } from './certified-peers.ts'

/** A node's answer to `watch`. It learns of the blocks of the test's chain through `commit`. */
export interface WatchedChain {
  readonly answer: RequestHandler
  commit(state?: TestChain['state']): void
}

export function aWatchedChain(
  chain: Pick<TestChain, 'state'>,
  clock: Clock,
  loadVoterProofs: WatchDependencies['loadVoterProofs'] = () => [],
): WatchedChain {
  let { state } = chain
  const listeners: (() => void)[] = []
  const onCommit = (listener: () => void): void => void listeners.push(listener)
  return {
    answer: createElectionWatchHandler({ chain: { state: () => state, onCommit }, clock, loadVoterProofs }),
    commit: (next = chain.state) => {
      state = next
      for (const listener of listeners) listener()
    },
  }
}

function voterChunks({ state, head }: PeerView, voter: VoterRequest): readonly Uint8Array[] {
  const certified = { header: unwrap(decodeHeader(head.header)), certificate: head.certificate }
  return buildVoterProofChunks({ state: () => state, head: () => certified }, voter)
}

export interface WatchBehaviour {
  /** Replaces the honest answer to `watch`. An `older` node does not know the protocol. */
  readonly watch?: RequestHandler | 'older'
  /** Changes the proofs that follow an honest answer to `watch`. */
  readonly proofs?: (honest: readonly Uint8Array[]) => readonly Uint8Array[]
  /** How long a block takes to reach the peer. */
  readonly lagMs?: number
}

export interface WatchingPeers {
  readonly clock: ManualClock
  readonly reader: VotingReader
  /** The protocols of the client's requests. A test may empty the list. */
  readonly requests: Protocol[]
  /** Gives the chain's new blocks to the peers, and lets time pass. */
  run(ms: number): Promise<void>
  /** Restarts a peer with the chain's present state. It forgets earlier changes. */
  restart(index: number): Promise<void>
  /** Makes the client's connections drop all answers without an error, or work again for new requests. */
  setDead(isDead: boolean): void
}

/** Starts a peer for each manner, and a client that asks them in this order. */
export async function watchingPeers(
  chain: TestChain,
  manners: readonly WatchBehaviour[],
): Promise<WatchingPeers> {
  const clock = createManualClock(0)
  const time = { now: clock.monotonic, setTimer: clock.setTimer }
  const hub = createMemoryHub(time)
  const start = async ({ watch, proofs = (honest) => honest, lagMs = 0 }: WatchBehaviour, index: number) => {
    let view = viewOf(chain)
    const watched = aWatchedChain(chain, clock, (voter) => proofs(voterChunks(view, voter)))
    const transport = hub.transport(`peer-${index + 1}`)
    if (watch !== 'older') transport.handle('watch', watch ?? watched.answer)
    const { address } = await startPeer(transport, () => view)
    const deliver = (next = viewOf(chain)): unknown =>
      clock.setTimer(lagMs, () => {
        view = next
        watched.commit(next.state)
      })
    return { address, transport, deliver }
  }
  const peers = await Promise.all(manners.map(start))
  const requests: Protocol[] = []
  let isDead = false
  let deaths = 0
  const transport = hub.transport('client')
  const request = transport.request.bind(transport)
  transport.request = async function* (...all: Parameters<Transport['request']>) {
    const [, protocol, , signal] = all
    requests.push(protocol)
    const [until, before] = [clock.monotonic() + PROTOCOL_LIMITS[protocol].idleMs, deaths]
    for await (const chunk of isDead ? [undefined] : request(...all)) {
      if (chunk !== undefined && deaths === before) yield chunk
      else {
        await sleep(clock, until - clock.monotonic(), signal)
        throw new NetworkError('timeout', `${protocol}: no answer in time`)
      }
    }
  }
  await transport.start()
  const reader = createReader(
    { trust: chain, peers: peers.map(({ address }) => address) },
    { transport, ...time, sleep: (ms) => sleep(clock, ms) },
  )
  return {
    clock,
    reader,
    requests,
    run: (ms) => {
      for (const peer of peers) peer.deliver()
      return clock.advance(ms)
    },
    restart: async (index) => {
      const name = peers[index]!.transport.self
      hub.cut('client', name)
      await peers[index]!.transport.stop()
      peers[index] = await start(manners[index]!, index)
      hub.heal('client', name)
    },
    setDead: (now) => {
      isDead = now
      if (now) deaths++
    },
  }
}
