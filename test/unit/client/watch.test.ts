/** Telephones and programs that wait for a change, on virtual time. */
import { strict as assert } from 'node:assert'
import type { OwnPaper } from '../../../client/api.ts'
import { asResult } from '../../../client/error.ts'
import {
  MEETING_PAUSE_MS,
  POLL_INTERVAL_MS,
  READ_ANYWAY_MS,
  WATCH_GRACE_MS,
  WATCH_RETRY_MS,
  WATCHED_NAMES_MAX,
  WATCHES_MAX,
} from '../../../client/limits.ts'
import { waitFor } from '../../../client/queries/wait.ts'
import { ElectionWatch } from '../../../client/queries/watch.ts'
import { followMeeting } from '../../../client/voting/meeting.ts'
import { memberUuid } from '../../../core/ledger/record/series.ts'
import { takesBallots } from '../../../core/ledger/record/status.ts'
import { MAX_WATCH_MS, MAX_WATCHED_CHANGES, WATCH_MS } from '../../../network/limits.ts'
import { encodeChanges, type WatchResponse } from '../../../network/messages/voting.ts'
import { NetworkError } from '../../../network/network-error.ts'
import { PROTOCOL_LIMITS } from '../../../network/protocol-limits.ts'
import type { RequestHandler } from '../../../network/types.ts'
import { ADA, aMeetingWithCodes, COPY, change, withCodes } from '../../support/client/voters-with-codes.ts'
import { type WatchBehaviour, watchingPeers } from '../../support/client/watching-peers.ts'
import { atSecond } from '../../support/ledger/changes.ts'
import { aChain, extend } from '../../support/ledger/ledger-builders.ts'

/** The time within which a telephone shall see an opening. */
const OPENING_MS = 2000
const FAR = 1_000_000

const silent: RequestHandler = async function* (_from, _request, signal) {
  await new Promise((resolve) => signal.addEventListener('abort', resolve))
  yield* []
}
const busy: RequestHandler = () => {
  throw new NetworkError('refused', 'busy')
}
const saying = (changes: () => Partial<WatchResponse>): RequestHandler =>
  async function* () {
    yield encodeChanges({ height: FAR, changed: [], isComplete: true, ...changes() })
  }

/** A meeting whose first motion is ready to open, and a client of these peers. */
async function aMeeting(manners: (id: string) => readonly WatchBehaviour[] = () => [{}, {}]) {
  const chain = aChain()
  const meeting = aMeetingWithCodes(chain)
  const uuid = meeting.word(1)
  const peers = await watchingPeers(chain, manners(meeting.id))
  return { ...peers, chain, meeting, uuid, open: (one = uuid) => change(chain, one, { kind: 'open' }) }
}

/** Like {@link aMeeting}, with a telephone that has followed it for some seconds. */
async function aHall(manners?: Parameters<typeof aMeeting>[0]) {
  const hall = await aMeeting(manners)
  const ending = new AbortController()
  let screen = ''
  const following = followMeeting(hall.reader, {
    series: hall.meeting.id,
    credential: ADA,
    signal: ending.signal,
    onChange: (motions: readonly OwnPaper[]) => {
      screen = motions.map(({ election }) => election.status).join()
    },
    onTrouble: () => {
      screen = 'trouble'
    },
  })
  await hall.run(5000)
  assert.equal(screen, 'frozen')
  hall.requests.length = 0
  const shows = async (expected: string, withinMs = OPENING_MS): Promise<void> => {
    await hall.run(withinMs)
    assert.equal(screen, expected)
  }
  /** Asserts that the telephone has come to rest, and sends only two watches in the time of one. */
  const rests = async (): Promise<void> => {
    hall.requests.length = 0
    await hall.run(WATCH_MS + POLL_INTERVAL_MS)
    assert.deepEqual(hall.requests, ['watch', 'watch'])
  }
  return { ...hall, shows, rests, ending, following }
}

describe('a telephone in a meeting', () => {
  it('only renews two watches while it waits, and needs no request to see the next motion open', async () => {
    const hall = await aHall(() => [{}, {}, {}])
    extend(hall.chain, [])
    await hall.rests()
    await hall.run(5000)
    hall.requests.length = 0
    // One peer's response is enough only if its block is fresh.
    extend(hall.chain, [], hall.chain.state.head.time + hall.clock.now())
    hall.open()
    await hall.shows('open', POLL_INTERVAL_MS)
    await hall.run(10_000)
    assert.deepEqual(hall.requests, ['watch', 'watch'])
  })

  it('reads a motion that opens out of turn with one request', async () => {
    const hall = await aHall()
    const second = hall.meeting.word(2)
    await hall.shows('frozen,frozen', 10_000)
    hall.requests.length = 0
    extend(hall.chain, [], hall.chain.state.head.time + hall.clock.now())
    hall.open(second)
    await hall.shows('frozen,open', POLL_INTERVAL_MS)
    assert.deepEqual(hall.requests, ['voter'])
  })

  it('ends its requests when its signal aborts', async () => {
    const hall = await aHall()
    hall.ending.abort()
    await hall.run(MEETING_PAUSE_MS)
    await hall.following
    assert.equal(hall.clock.nextTimer(), undefined)
  })

  it('follows new motions and a corrected copy, and stops at the end', async () => {
    const hall = await aHall()
    const { chain, meeting, uuid } = hall
    change(chain, uuid, { kind: 'cancel' })
    await hall.shows('cancelled')
    withCodes(chain, { corrects: uuid }, { uuid: COPY, opensAt: atSecond(50), closesAt: atSecond(200) })
    await hall.shows('frozen')
    extend(chain, [], atSecond(50))
    await hall.shows('open')
    const second = meeting.word(2)
    await hall.shows('open,frozen')
    await hall.rests()
    for (const one of [COPY, second, memberUuid(meeting.id, 0)]) change(chain, one, { kind: 'cancel' })
    await hall.shows('cancelled,cancelled', 10_000)
    await hall.following
  })

  const faults: Readonly<Record<string, (id: string) => WatchBehaviour>> = {
    'is silent': () => ({ watch: silent }),
    'denies every change': () => ({ watch: saying(() => ({})) }),
    'calls every answer incomplete': () => ({ watch: saying(() => ({ isComplete: false })) }),
    'invents changes': (id) => ({
      watch: saying(() => ({ changed: [0, 2, 3].map((i) => ({ uuid: memberUuid(id, i), height: FAR })) })),
    }),
    'invents one change': (id) => ({
      watch: saying(() => ({ changed: [{ uuid: memberUuid(id, 1), height: FAR }] })),
    }),
    'sends no proofs': () => ({ proofs: () => [] }),
    'sends false proofs': () => ({ proofs: (honest) => honest.map((chunk) => chunk.toReversed()) }),
    'is an older node': () => ({ watch: 'older' }),
    'has no free slot': () => ({ watch: busy }),
    'gets its blocks late': () => ({ lagMs: 10_000 }),
  }
  for (const [what, manner] of Object.entries(faults))
    it(`sees an opening in time, and at worst polls, if one of two peers ${what}`, async () => {
      const hall = await aHall((id) => [manner(id), {}])
      await hall.run(10 * MEETING_PAUSE_MS)
      const count = (protocol: string): number => hall.requests.filter((one) => one === protocol).length
      assert.equal(count('watch') + count('summary'), hall.requests.length)
      assert.ok(count('watch') <= 10 && count('summary') <= 20, hall.requests.join())
      hall.open()
      await hall.shows('open')
    })

  it('waits only once for the proofs of a silent peer, and then gets them from the other', async () => {
    const hall = await aHall(() => [{ watch: silent }, {}])
    hall.open()
    await hall.shows('open')
    await hall.run(5000)
    change(hall.chain, hall.uuid, { kind: 'cancel' })
    await hall.shows('cancelled', POLL_INTERVAL_MS)
  })

  it('drops proofs that came late, and reads the next change anew', async () => {
    const hall = await aHall(() => [{ lagMs: 3000 }, {}])
    hall.open()
    await hall.shows('open')
    await hall.run(5000)
    change(hall.chain, hall.uuid, { kind: 'cancel' })
    await hall.shows('cancelled')
  })

  it('passes over older nodes and full ones, and watches two others', async () => {
    const hall = await aHall(() => [{ watch: 'older' }, { watch: busy }, {}, {}])
    await hall.rests()
  })

  it('makes at most eight requests in each minute while it waits', async () => {
    const hall = await aHall(() => [{}, {}, {}, {}])
    for (let minute = 0; minute < 3; minute++) {
      await hall.run(60_000)
      assert.ok(hall.requests.splice(0).length <= 8)
    }
  })

  it('keeps waiting at older nodes, which hold a request longer', async () => {
    const hall = await aHall(() => [{ watch: silent }, { watch: silent }])
    await hall.run(MAX_WATCH_MS - 5000)
    assert.deepEqual(hall.requests, [])
  })

  it('watches its only peer', async () => {
    const hall = await aHall(() => [{}])
    await hall.run(2 * WATCH_MS)
    assert.deepEqual(hall.requests, ['watch', 'watch'])
    hall.open()
    await hall.shows('open')
  })

  it('reads again if the peers that it reads are a moment behind the one that named the change', async () => {
    const hall = await aHall(() => [
      { watch: 'older', lagMs: 600 },
      { watch: 'older', lagMs: 600 },
      {},
      { watch: silent },
    ])
    hall.open()
    await hall.shows('open')
  })

  it('finds what changed while its peers restarted, and then rests again', async () => {
    const hall = await aHall()
    change(hall.chain, hall.uuid, { kind: 'cancel' })
    hall.open(hall.meeting.word(2))
    for (const index of [0, 1]) await hall.restart(index)
    await hall.shows('cancelled,open')
    await hall.run(WATCH_RETRY_MS + 20_000)
    await hall.rests()
  })

  it('notices a connection that died silently, and catches up when it returns', async () => {
    const hall = await aHall()
    hall.setDead(true)
    change(hall.chain, hall.uuid, { kind: 'cancel' })
    await hall.shows('trouble', MAX_WATCH_MS + WATCH_GRACE_MS + PROTOCOL_LIMITS.summary.idleMs)
    hall.open(hall.meeting.word(2))
    hall.setDead(false)
    await hall.shows('cancelled,open', PROTOCOL_LIMITS.summary.idleMs + 2 * OPENING_MS)
  })

  it('holds no request while its page is hidden, and catches up when the page is shown', async () => {
    const page = Object.assign(new EventTarget(), { hidden: false })
    const setHidden = (hidden: boolean): unknown =>
      Object.assign(page, { hidden }).dispatchEvent(new Event('visibilitychange'))
    Object.assign(globalThis, { document: page })
    try {
      const hall = await aHall()
      setHidden(true)
      change(hall.chain, hall.uuid, { kind: 'cancel' })
      hall.meeting.word(2)
      hall.open(hall.meeting.word(3))
      await hall.shows('frozen', 2 * WATCH_MS)
      assert.deepEqual(hall.requests, [])
      setHidden(false)
      await hall.shows('cancelled,frozen,open', POLL_INTERVAL_MS)
      await hall.run(5000)
      await hall.rests()
    } finally {
      Reflect.deleteProperty(globalThis, 'document')
    }
  })

  it('reads now and then, although both peers hide every change', async () => {
    const hiding = { watch: saying(() => ({})) }
    const hall = await aHall(() => [hiding, hiding])
    hall.open()
    await hall.shows('open', READ_ANYWAY_MS)
  })
})

describe('a program that waits for an election', () => {
  const reads = (requests: readonly string[]): number => requests.filter((one) => one === 'election').length

  it('reads once before and once after the change, and leaves no request or timer behind', async () => {
    const { reader, uuid, run, open, requests, clock } = await aMeeting()
    const waiting = waitFor(reader, uuid, takesBallots, FAR)
    await run(2 * WATCH_MS)
    open()
    await run(POLL_INTERVAL_MS)
    await waiting
    assert.equal(reads(requests), 2 * 2)
    assert.equal(clock.nextTimer(), undefined)
  })

  it('sees a change between its read and its watch', async () => {
    const { reader, uuid, run, open } = await aMeeting()
    const watch = new ElectionWatch(reader, 'record', (await waitFor(reader, uuid, () => true, 0)).height)
    open()
    await run(0)
    const next = watch.next({ subjects: [uuid], pauseMs: 100, isDue: () => watch.namedAt(uuid) > 0 })
    await run(100)
    await next
  })

  it('ends when its condition turns true without a block, or its time is over', async () => {
    const { reader, uuid, run, clock } = await aMeeting()
    const ends: number[] = []
    const noted = (): unknown => ends.push(clock.now())
    void waitFor(reader, uuid, () => clock.now() >= 3000, FAR).then(noted)
    const late = asResult(waitFor(reader, uuid, takesBallots, 7000)).finally(noted)
    await run(10_000)
    assert.deepEqual(ends, [3000, 7000])
    const outcome = await late
    assert.equal(!outcome.ok && outcome.error.code, 'not-final-in-time')
  })

  it('polls in the waits beyond the limit of watches', async () => {
    const { reader, uuid, run, open, requests } = await aMeeting()
    const all = Array.from({ length: WATCHES_MAX + 1 }, () => waitFor(reader, uuid, takesBallots, FAR))
    await run(2000)
    assert.equal(requests.filter((one) => one === 'watch').length, 2 * WATCHES_MAX)
    open()
    await run(POLL_INTERVAL_MS)
    await Promise.all(all)
  })

  it('keeps a limited number of the names that a peer invents', async () => {
    let count = 0
    const invented = () => ({ uuid: `invented ${count++}`, height: FAR })
    const watch = saying(() => ({ changed: Array.from({ length: MAX_WATCHED_CHANGES }, invented) }))
    const { reader, run } = await aMeeting(() => [{ watch }, {}])
    const watching = new ElectionWatch(reader, 'record', 1)
    void watching.next({ subjects: ['invented'], pauseMs: 1000, isDue: () => false })
    await run(1000 * (WATCHED_NAMES_MAX / MAX_WATCHED_CHANGES - 1))
    assert.deepEqual([count, watching.namedAt('invented 0')], [WATCHED_NAMES_MAX, FAR])
    await run(1000)
    assert.deepEqual([watching.namedAt('invented 0'), watching.changedAt('invented 0')], [0, FAR])
  })
})
