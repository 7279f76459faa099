/** What every verifier of ballots promises. */
import { strict as assert } from 'node:assert'
import { signReplacement } from '../../../core/election/ballots/replacement.ts'
import type { BallotVerifier } from '../../../node/chain/verifier/verifier.ts'
import type { VerificationPriority } from '../../../node/system/meter.ts'
import { secretOf, seededRandom } from '../ledger/ledger-builders.ts'
import { accelerated, anElectionNamed, ballotsOf, jobsOf, spoiled } from '../node/ballot-jobs.ts'

const election = anElectionNamed('The bridge')

/** `create`: a verifier that takes so many normal jobs at once, and does few at a time. */
export function testBallotVerifier(name: string, create: (maxJobs: number) => BallotVerifier): void {
  describe(`the ballot verifier ${name}`, () => {
    let verifier: BallotVerifier
    const all = ballotsOf(election, 24)
    const verify = (
      from: number,
      to: number,
      urgency: VerificationPriority,
    ): ReturnType<BallotVerifier['verify']> => verifier.verify(jobsOf(election, all.slice(from, to)), urgency)

    // One for all, because a thread takes half a second of a processor to start. Each test waits for its own
    // ballots.
    before(() => {
      verifier = create(16)
    })
    after(() => verifier.stop())

    it('gives an outcome for each ballot, in order', async () => {
      const [good, other] = all
      assert.ok(good && other)
      const outcomes = await verifier.verify(jobsOf(election, [good, spoiled(other), other]), 'normal')
      assert.ok(outcomes !== 'busy')
      assert.deepEqual(
        outcomes.map(({ verdict }) => verdict.ok),
        [true, false, true],
      )
      const bad = outcomes[1]?.verdict
      assert.ok(bad?.ok === false)
      assert.equal(bad.error.code, 'bad-signature')
      assert.deepEqual(bad.error.place, { proof: 'signature' })
    })

    it('T27 verifies the replacement that comes with a ballot', async () => {
      // The second replacement is signed by another voter.
      const jobs = jobsOf(election, all.slice(0, 2)).map((job) => ({
        ...job,
        replacement: signReplacement(job.ballot, new Uint8Array(32), secretOf(0), seededRandom('a name')),
      }))
      const outcomes = await verifier.verify(jobs, 'normal')
      assert.ok(outcomes !== 'busy')
      assert.deepEqual(
        outcomes.map(({ verdict }) => verdict.ok || verdict.error.code),
        [true, 'bad-signature'],
      )
    })

    it('gives the same verdicts to ballots with accelerators, right ones and wrong ones', async () => {
      const [first, second, third] = accelerated(jobsOf(election, all.slice(0, 3)))
      assert.ok(first && second && third)
      const bad = { ...jobsOf(election, [spoiled(third.ballot)])[0]!, accelerator: third.accelerator! }
      const outcomes = await verifier.verify(
        [first, { ...second, accelerator: first.accelerator! }, bad],
        'normal',
      )
      assert.ok(outcomes !== 'busy')
      assert.deepEqual(
        outcomes.map(({ verdict }) => verdict.ok),
        [true, true, false],
      )
      // Who does not look at accelerators says so.
      const found = outcomes.map(({ accelerator }) => accelerator).join()
      assert.ok(found === 'right,wrong,wrong' || found === 'none,none,none', found)
    })

    it('verifies nothing in no time', async () => {
      assert.deepEqual(await verifier.verify([], 'urgent'), [])
    })

    it('is busy beyond its limit, and takes all of a request or nothing', async () => {
      assert.equal(await verify(0, 17, 'normal'), 'busy')
      assert.equal(verifier.countPending(), 0)
      assert.notEqual(await verify(0, 16, 'normal'), 'busy')
    })

    it('never refuses what is urgent for its number', async () => {
      const outcomes = await verify(0, 24, 'urgent')
      assert.equal(outcomes.length, 24)
    })

    it('serves a proposal before the rest of what waits, and the past after all', async () => {
      const order: string[] = []
      const note = (name: string, from: number, urgency: VerificationPriority): Promise<unknown> =>
        verify(from, from + 1, urgency).then(() => order.push(name))
      const normal = Array.from({ length: 8 }, (_, place) => note('normal', place, 'normal'))
      // Any other call could send off all gathered ballots in one batch, and then none would wait.
      const urgent = note('urgent', 11, 'urgent')
      const past = note('past', 10, 'background')
      await Promise.all([...normal, past, urgent])
      assert.ok(order.indexOf('urgent') < order.lastIndexOf('normal'))
      assert.equal(order.at(-1), 'past')
    })

    it('counts what waits, the background apart', async () => {
      const past = verify(0, 3, 'background')
      assert.equal(verifier.countPending(), 0)
      const now = verify(3, 6, 'normal')
      assert.equal(verifier.countPending(), 3)
      await Promise.all([past, now])
      assert.equal(verifier.countPending(), 0)
      assert.equal(await verify(0, 17, 'background'), 'busy')
    })

    it('says when there is room again', async () => {
      await verifier.waitForRoom()
      const work = verify(0, 16, 'normal')
      let isOver = false
      void work.then(() => {
        isOver = true
      })
      await verifier.waitForRoom()
      assert.equal(isOver, false)
      assert.notEqual(await verify(16, 20, 'normal'), 'busy')
      await work
    })

    // Another thread can answer before this one has had a turn, so the number of turns proves nothing.
    it('leaves the event loop its turns', async () => {
      let turns = 0
      let isDone = false
      const count = (): void => {
        turns++
        if (!isDone) setImmediate(count)
      }
      setImmediate(count)
      // A verifier that works in this thread reads `ballot`. Other threads get the bytes.
      const turnOf = new Map<string, number>()
      const jobs = jobsOf(election, all.slice(0, 4)).map((job) => ({
        ...job,
        get ballot() {
          turnOf.set(job.id, turns)
          return job.ballot
        },
      }))
      const work = verifier.verify(jobs, 'normal')
      // A tick that a microtask asks for comes after all microtasks, and before the event loop goes on.
      const tick = new Promise((resolve) => queueMicrotask(() => process.nextTick(resolve, 'waiting')))
      const first = await Promise.race([work, tick])
      const outcomes = await work
      isDone = true
      assert.equal(outcomes === 'busy' ? outcomes : outcomes.length, 4)
      assert.equal(first, 'waiting', 'it answered without returning to the event loop')
      assert.equal(new Set(turnOf.values()).size, turnOf.size, 'it verified several ballots in one turn')
    })

    it('takes nothing once it is stopped, and keeps nobody waiting for room', async () => {
      const stopped = create(16)
      await stopped.stop()
      assert.equal(await stopped.verify(jobsOf(election, all.slice(0, 1)), 'urgent'), 'busy')
      await stopped.waitForRoom()
    })
  })
}
