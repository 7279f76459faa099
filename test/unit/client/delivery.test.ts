/** When a ballot goes to which peer, on virtual time. */
import { strict as assert } from 'node:assert'
import { asResult } from '../../../client/error.ts'
import { CAST_TIMEOUT_MS, GRACE_MS, IN_LINE_MAX_MS, SHORT_CAST_WAIT_MS } from '../../../client/limits.ts'
import { aLongElection } from '../../support/client/long-election.ts'
import { aSlowNetwork, type SlowPeer } from '../../support/network/slow-network.ts'

const FINAL_AFTER_MS = 300
/** The time of a cast at an honest peer: a round trip, and the wait for a block. */
const HONEST_MS = 100 + FINAL_AFTER_MS + 20

const says = (code: string): SlowPeer => ({ submit: () => [{ code, detail: 'so it says' }] })
const failsAtCast = (how: 'busy' | 'silent' | 'unreachable'): SlowPeer => ({
  fails: (protocol) => (protocol === 'cast' || protocol === 'submit' ? how : undefined),
})

const SWALLOWERS: Readonly<Record<string, SlowPeer>> = {
  'says accepted, and holds its answer': says('accepted'),
  'says known at once': says('known'),
  'says busy': says('busy'),
  'has the status 503': failsAtCast('busy'),
  'says nothing': failsAtCast('silent'),
  'cannot be reached': failsAtCast('unreachable'),
  'refuses without a reason': says('ballot-invalid'),
}

interface Scene {
  readonly finalAfterMs?: number
  readonly openS?: number
  readonly timeoutMs?: number
  readonly blockEveryMs?: number
  readonly leaving?: AbortSignal
}

/** Casts a prepared ballot. All times count from the start of the cast. */
async function cast(peers: (now: () => number) => readonly SlowPeer[], scene: Scene = {}) {
  const { chain, vote } = aLongElection(undefined, scene.openS)
  let from = Number.POSITIVE_INFINITY
  const now = (): number => network.now() - from
  const network = await aSlowNetwork(chain, { finalAfterMs: FINAL_AFTER_MS, ...scene, peers: peers(now) })
  const steps: string[] = []
  let [end, ms] = ['', 0]
  await network.run(async (voter) => {
    await voter.election(vote.election)
    const prepared = await voter.prepare(vote)
    from = network.now()
    const done = await asResult(
      prepared.cast(scene.timeoutMs, { onProgress: ({ step }) => steps.push(step), leaving: scene.leaving }),
    )
    ms = now()
    end = done.ok ? `counts: ${voter.verify(done.value.receipt).counts}` : done.error.code
  })
  const asked = network.asked
    .filter((one) => one.from >= from)
    .map((one) => ({ ...one, from: one.from - from }))
  const casts = asked.filter(({ protocol }) => protocol === 'cast').map(({ peer, from }) => `${peer} ${from}`)
  return { end, ms, steps, asked, casts }
}

const COUNTS = 'counts: true'

describe('a peer that swallows ballots', () => {
  for (const [name, swallower] of Object.entries(SWALLOWERS))
    it(`T27 delays a voter by at most 2 s if it ${name}`, async () => {
      const { end, ms } = await cast(() => [swallower, {}, {}, {}])
      assert.equal(end, COUNTS)
      assert.ok(ms <= HONEST_MS + 2000, `${ms} ms`)
    })

  for (const others of [0, 2])
    it(`T27 delays a slow ballot by at most 2 s as the second of ${others + 2} peers`, async () => {
      const peers = [{}, says('accepted'), ...Array<SlowPeer>(others).fill({})]
      const { end, ms } = await cast(() => peers, { finalAfterMs: 2000 })
      assert.equal(end, COUNTS)
      assert.ok(ms <= 2100 + 2000, `${ms} ms`)
    })

  it('T27 delays a voter by less than 4 s together with two others of eight', async () => {
    const peers = [says('accepted'), failsAtCast('silent'), says('busy'), {}, {}, {}, {}, {}]
    const { end, ms, casts } = await cast(() => peers)
    assert.equal(end, COUNTS)
    assert.deepEqual(casts, ['peer-1 0', 'peer-2 1900', 'peer-3 3700', 'peer-4 3700'])
    assert.ok(ms <= HONEST_MS + 3900, `${ms} ms`)
  })

  it('T27 does not delay a voter in the last minute', async () => {
    const { end, ms, casts } = await cast(() => [says('accepted'), {}, {}], { openS: 59 })
    assert.equal(end, COUNTS)
    assert.deepEqual(casts, ['peer-1 0', 'peer-2 0', 'peer-3 0'])
    assert.ok(ms <= HONEST_MS + 100, `${ms} ms`)
  })

  it('T27 is not the only one with the ballot once the voter leaves', async () => {
    const leaving = new AbortController()
    const holder: SlowPeer = {
      submit: () => {
        leaving.abort()
        return [{ code: 'accepted', detail: '' }]
      },
    }
    const { end, ms } = await cast(() => [holder, {}, {}], { leaving: leaving.signal })
    assert.equal(end, COUNTS)
    assert.ok(ms <= HONEST_MS + 200, `${ms} ms`)
  })

  it('T27 delays a voter only until the last minute begins', async () => {
    const { casts } = await cast(() => [says('accepted'), {}, {}], { openS: 61 })
    assert.deepEqual(casts, ['peer-1 0', 'peer-2 1000', 'peer-3 1000'])
  })

  it('T26 cannot refuse a slow ballot together with another, while the honest peer holds its response', async () => {
    const no = says('ballot-invalid')
    assert.equal((await cast(() => [no, no, {}], { finalAfterMs: 8000 })).end, COUNTS)
  })

  it('does not hide the refusal of most peers by saying nothing', async () => {
    const no = says('board-full')
    const { end, ms } = await cast(() => [no, failsAtCast('silent'), no])
    assert.equal(end, 'board-full')
    assert.ok(ms <= SHORT_CAST_WAIT_MS + GRACE_MS + 500, `${ms} ms`)
  })

  it('ends the cast at the deadline if it is the only peer', async () => {
    const { end, ms } = await cast(() => [says('accepted')], { timeoutMs: 3000 })
    assert.equal(end, 'not-final-in-time')
    assert.ok(ms >= 3000 && ms <= 3250, `${ms} ms`)
  })
})

describe('casting at busy peers', () => {
  const busyFor = (ms: number) => (now: () => number) =>
    Array<SlowPeer>(4).fill({ fails: () => (now() >= 0 && now() < ms ? 'busy' : undefined) })
  const blockEveryMs = 30_000

  it('keeps a voter who has left in line for three minutes, with few requests, and gives a receipt', async () => {
    const { end, ms, steps, asked } = await cast(busyFor(180_000), {
      blockEveryMs,
      leaving: AbortSignal.abort(),
    })
    assert.equal(end, COUNTS)
    assert.deepEqual(
      steps.filter((step) => step !== 'sent'),
      ['in-line', 'accepted', 'final'],
    )
    assert.ok(asked.length <= 20, `${asked.length} requests`)
    assert.ok(ms <= 180_000 + 26_000, `${ms} ms`)
  })

  it('gives up after ten minutes', async () => {
    const { end, ms } = await cast(busyFor(2 * IN_LINE_MAX_MS), { blockEveryMs })
    assert.equal(end, 'not-final-in-time')
    assert.ok(ms >= IN_LINE_MAX_MS && ms <= IN_LINE_MAX_MS + 1000, `${ms} ms`)
  })

  it('reads the proof of a ballot that was taken before', async () => {
    const peers = (now: () => number): readonly SlowPeer[] =>
      Array<SlowPeer>(4).fill({ fails: (name) => (name === 'cast' && now() > 1000 ? 'busy' : undefined) })
    const { end, ms } = await cast(peers, { finalAfterMs: 2500 })
    assert.equal(end, COUNTS)
    assert.ok(ms <= 5000, `${ms} ms`)
  })

  it('does not shorten a long time limit that the caller gave', async () => {
    const scene = { blockEveryMs, timeoutMs: 300_000, finalAfterMs: 80_000 }
    assert.equal((await cast(busyFor(3000), scene)).end, COUNTS)
  })

  it('keeps a time limit that the caller gave', async () => {
    const { end, ms } = await cast(busyFor(180_000), { blockEveryMs, timeoutMs: 10_000 })
    assert.equal(end, 'not-final-in-time')
    assert.ok(ms <= 11_000, `${ms} ms`)
  })

  it('does not let one busy peer extend the wait', async () => {
    const { end, ms, steps } = await cast(() => [says('busy'), says('accepted')], { blockEveryMs })
    assert.equal(end, 'not-final-in-time')
    assert.ok(ms <= CAST_TIMEOUT_MS + 1000 && !steps.includes('in-line'), `${ms} ms`)
  })
})
