/** Replays a chain to listeners of its events, and says independently which events its blocks had. */
import { strict as assert } from 'node:assert'
import type { EventOptions, NetworkEvent } from '../../../client/api/events.ts'
import { createReader } from '../../../client/connection/connect.ts'
import { selectEvents } from '../../../client/records/event-cursor.ts'
import { EventFeed } from '../../../client/records/event-feed.ts'
import type { VotingReader } from '../../../client/voting/cast.ts'
import { equalBytes, toHex } from '../../../core/base/bytes.ts'
import { madeChanges } from '../../../core/ledger/record/course.ts'
import { type ElectionStatus, statusOf } from '../../../core/ledger/record/status.ts'
import { genesisAt, holdersOf } from '../../../core/ledger/state/amendments.ts'
import { OFFICES } from '../../../core/ledger/state/measure.ts'
import { electionRecord, elections, governance, type State } from '../../../core/ledger/state/state.ts'
import type { Genesis } from '../../../core/ledger/types.ts'
import type { TestChain } from '../ledger/ledger-builders.ts'
import {
  aHub,
  aPeer,
  aSleepClock,
  erasedViewOf,
  type PeerLies,
  type PeerView,
  viewOf,
} from './certified-peers.ts'

/** Leaves out the events that a late listener may miss, because the state forgets them. */
export function withoutMotions(events: readonly NetworkEvent[]): NetworkEvent[] {
  return events.filter(({ type }) => !['proposed', 'decided', 'lapsed', 'moved'].includes(type))
}

export class RecordedChain {
  readonly chain: TestChain
  /** The height that the peers show. By default, they show the newest. */
  shown: number | undefined
  /** Whether the peers erase what their state disposes of. */
  erases = false
  readonly warnings: string[] = []
  /** By height. */
  readonly #states: State[]

  /** Records a chain's states from its present one on. */
  constructor(chain: TestChain) {
    this.chain = chain
    const states: State[] = []
    states[chain.state.head.height] = chain.state
    this.#states = states
    Object.defineProperty(chain, 'state', {
      enumerable: true,
      get: () => states.at(-1),
      set: (state: State) => {
        states[state.head.height] = state
      },
    })
  }

  view(): PeerView {
    const height = this.shown ?? this.chain.blocks.length
    const shown = { ...this.chain, state: this.#states[height]!, blocks: this.chain.blocks.slice(0, height) }
    return this.erases ? erasedViewOf(shown) : viewOf(shown)
  }

  /** Connects a new client to one peer for each set of lies. */
  async connect(...peers: readonly PeerLies[]): Promise<VotingReader> {
    const { hub, transport } = await aHub()
    let last: PeerView | undefined
    const view = (): PeerView => {
      if (last?.blocks.length !== (this.shown ?? this.chain.blocks.length)) last = this.view()
      return last
    }
    const started = await Promise.all(peers.map((lies, i) => aPeer(hub, `peer ${i + 1}`, view, lies)))
    const options = { trust: this.chain, peers: started.map(({ address }) => address) }
    return createReader(options, {
      transport,
      ...aSleepClock(),
      onWarning: (line) => this.warnings.push(line),
    })
  }

  /** Returns a function that reads the next events of a new listener. */
  async listen(
    options: EventOptions = {},
    peers: readonly PeerLies[] = [{}],
  ): Promise<() => Promise<NetworkEvent[]>> {
    const feed = new EventFeed(
      await this.connect(...peers),
      selectEvents(toHex(this.chain.networkId), options),
    )
    const told = new Set<unknown>()
    return async () => {
      const { events, turnouts } = await feed.read()
      return [...events, ...turnouts.filter((one) => !told.has(one) && told.add(one))].map(
        ({ event }) => event,
      )
    }
  }

  /**
   * Listens from the first block to the last, with `step` blocks between two reads. Before each event, `isCut` may
   * end the listener, and a new one goes on from the cursor. Checks each turnout, and returns the other events without motions.
   */
  async replay(
    step: () => number,
    isCut: () => boolean,
    options: EventOptions = {},
  ): Promise<NetworkEvent[]> {
    const heard: NetworkEvent[] = []
    let after: string | undefined
    let read = await this.listen(options)
    for (this.shown = 0; this.shown < this.chain.blocks.length;) {
      this.shown = Math.min(this.shown + step(), this.chain.blocks.length)
      const state = this.#states[this.shown]!
      for (let events = await read(); events.length > 0;) {
        const event = events.shift()!
        if (event.type !== 'turnout') heard.push(...withoutMotions([event]))
        else assert.equal(event.voted, electionRecord(state, event.subject)!.voted, 'a turnout is false')
        after = event.cursor
        if (!isCut()) continue
        read = await this.listen({ ...options, after })
        events = (await read()).filter(({ type }) => type !== 'turnout')
      }
    }
    this.shown = undefined
    return heard
  }

  /** Lists what each block changed, by comparing its state with the one before. */
  witness(): readonly Happening[] {
    return this.#states.slice(1).flatMap((state, height) => {
      const before = this.#states[height]!
      const happened = [...changesOfOffices(before, state), ...changesOfElections(before, state)]
      return happened.map(([subject, type]) => ({
        subject,
        type,
        after: before.head.time,
        time: state.head.time,
      }))
    })
  }

  /** Fails unless each subject's events are those of the blocks, each with a time that falls to its block. */
  assertWitnessed(events: readonly NetworkEvent[]): void {
    const bySubject = <T extends { subject: string }>(all: readonly T[]): T[] =>
      all.toSorted((a, b) => a.subject.localeCompare(b.subject))
    const [heard, seen] = [bySubject(events), bySubject(this.witness())]
    const lineOf = ({ subject, type }: NetworkEvent | Happening): string => `${subject} ${type}`
    assert.deepEqual(heard.map(lineOf), seen.map(lineOf), 'the events differ from the blocks')
    for (const [i, { type, time }] of heard.entries()) {
      const earliest = type === 'opened' || type === 'closed' ? seen[i]!.after + 1 : seen[i]!.time
      assert.ok(
        type === 'failed' || (time >= earliest && time <= seen[i]!.time),
        `"${type}" has a false time`,
      )
    }
  }
}

interface Happening {
  readonly subject: string
  readonly type: string
  /** The times of the previous block and of this one. */
  readonly after: number
  readonly time: number
}

function changesOfOffices(before: State, state: State): (readonly [string, string])[] {
  const [old, now] = [before, state].map((one) => genesisAt(one, one.head.height))
  const missing = (from: Genesis, to: Genesis, type: string) =>
    OFFICES.flatMap((office) =>
      holdersOf(from, office)
        .filter(({ publicKey }) => !holdersOf(to, office).some((one) => equalBytes(one.publicKey, publicKey)))
        .map(({ publicKey }) => [toHex(publicKey), type] as const),
    )
  const isUpgraded = governance(state).version > governance(before).version
  const upgrades = isUpgraded ? [[toHex(state.networkId), 'upgraded'] as const] : []
  return [...missing(old!, now!, 'left'), ...missing(now!, old!, 'joined'), ...upgrades]
}

const ENDS: Partial<Record<ElectionStatus, string>> = {
  tallied: 'counted',
  declared: 'declared',
  cancelled: 'cancelled',
  abandoned: 'failed',
  failed: 'failed',
}

function changesOfElections(before: State, state: State): (readonly [string, string])[] {
  return elections(state).flatMap((record) => {
    const old = electionRecord(before, record.draft.uuid)
    const [was, is] = [old && statusOf(old), statusOf(record)]
    const made = madeChanges(record).slice(old && madeChanges(old).length)
    const types = [
      was === undefined && 'drafted',
      was === 'open' && is !== 'open' && is !== 'cancelled' && 'closed',
      ...made.map(({ request }) => !['cancel', 'open'].includes(request.change.kind) && 'changed'),
      was !== is && (is === 'open' ? 'opened' : ENDS[is]),
    ]
    return types.flatMap((type) => (type ? [[record.draft.uuid, type] as const] : []))
  })
}
