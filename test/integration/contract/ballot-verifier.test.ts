/** Both verifiers of ballots, and what only threads can do. */

import { strict as assert } from 'node:assert'
import { AssertionFailure } from '../../../core/base/assert.ts'
import { sumOf } from '../../../core/base/collections.ts'
import { encodeAnyBallot } from '../../../core/election/formats/ballot-bytes.ts'
import type { Election } from '../../../core/election/types.ts'
import { MAX_OVERTAKING_BATCHES, MAX_THREAD_DEATHS } from '../../../node/chain/verifier/limits.ts'
import type { BallotJob } from '../../../node/chain/verifier/verifier.ts'
import { createVerifierPool } from '../../../node/chain/verifier/verifier-pool.ts'
import { SILENT } from '../../../node/system/log/logger.ts'
import { type Meter, NO_METER } from '../../../node/system/meter.ts'
import { createManualClock } from '../../support/basics/manual-clock.ts'
import { testBallotVerifier } from '../../support/contract/ballot-verifier-suite.ts'
import { aTalliedBoardOfAnyType } from '../../support/election/any-election.ts'
import { accelerated, anElectionNamed, ballotsOf, jobsOf, spoiled } from '../../support/node/ballot-jobs.ts'
import { createInlineVerifier } from '../../support/node/inline-verifier.ts'
import { DEATHS, POISON } from '../../support/node/mortal-verifier.ts'

const logger = SILENT
const onFailure = (error: unknown): void => {
  throw new AssertionFailure(`the pool fails: ${error}`)
}

const mortalProgram = new URL('../../support/node/mortal-verifier.ts', import.meta.url)

testBallotVerifier('in this thread', (maxJobs) =>
  createInlineVerifier({ clock: createManualClock(0), maxJobs }),
)
testBallotVerifier('in a thread of its own', (maxJobs) =>
  createVerifierPool({ threads: 1, logger, onFailure, maxJobs }),
)

describe('threads that verify ballots', () => {
  it('verify the past although other ballots keep coming', async () => {
    const pool = createVerifierPool({ threads: 1, logger, onFailure })
    const election = anElectionNamed('flooded')
    const [past, ...flood] = jobsOf(election, ballotsOf(election, 5))
    const limit = 20 * MAX_OVERTAKING_BATCHES
    let isDone = false
    let sent = 0
    const keepSending = async (job: BallotJob): Promise<void> => {
      while (!isDone && sent++ < limit) await pool.verify([{ ...job, id: `copy ${sent}` }], 'normal')
    }
    const sending = flood.map(keepSending)
    await pool.verify([past!], 'background')
    isDone = true
    await Promise.all(sending)
    await pool.stop()
    assert.ok(sent < limit, `${sent} ballots went first`)
  })

  it('have room as soon as gathered ballots leave the queue, before any verdict', async () => {
    const program = new URL('../../support/node/silent-verifier.ts', import.meta.url)
    const pool = createVerifierPool({ threads: 2, logger, onFailure, maxJobs: 2, program })
    const election = anElectionNamed('gathered')
    const calls = jobsOf(election, ballotsOf(election, 2)).map((job) => pool.verify([job], 'normal'))
    await pool.waitForRoom()
    assert.equal(pool.countPending(), 2)
    await Promise.all([pool.stop(), ...calls])
  })

  it('verify a ballot once when it is asked for twice, as urgently as the more urgent asks', async () => {
    const pool = createVerifierPool({ threads: 1, logger, onFailure })
    const election = anElectionNamed('twice')
    const jobs = jobsOf(election, ballotsOf(election, 6))
    const order: string[] = []
    const normal = jobs.map((job) => pool.verify([job], 'normal').then(() => order.push('normal')))
    const urgent = pool.verify(jobs.slice(5), 'urgent').then(() => order.push('urgent'))
    assert.equal(pool.countPending(), 6)
    await Promise.all([...normal, urgent])
    assert.ok(order.indexOf('urgent') < order.length - 2, 'the ones before it were overtaken')
    await pool.stop()
  })

  it('share a result between a proposal and gossip in either order, unless the accelerators differ', async () => {
    const sizes: number[] = []
    const meter: Meter = { ...NO_METER, recordVerifiedBatch: ({ ballots }) => void sizes.push(ballots) }
    const pool = createVerifierPool({ threads: 1, logger, onFailure, meter })
    const election = anElectionNamed('shared')
    const [a, b, c] = accelerated(jobsOf(election, ballotsOf(election, 3)))
    const forged = { ...jobsOf(election, [spoiled(c!.ballot)])[0]!, accelerator: c!.accelerator }
    const [gossip, proposal] = [
      [a!, forged, { ...b!, accelerator: c!.accelerator }],
      [forged, b!, a!, a!],
    ]
    const describe = async (jobs: BallotJob[]): Promise<string> => {
      const outcomes = await pool.verify(jobs, jobs === gossip ? 'normal' : 'urgent')
      assert.ok(outcomes !== 'busy')
      return outcomes.map(({ verdict, accelerator }) => `${verdict.ok} ${accelerator}`).join()
    }
    const expected = ['true right,false wrong,true wrong', 'false wrong,true right,true right,true right']

    assert.deepEqual(await Promise.all([gossip!, proposal!].map(describe)), expected)
    assert.equal(sumOf(sizes), 4)
    assert.deepEqual(await Promise.all([proposal!, gossip!].map(describe)), expected.toReversed())
    assert.equal(sumOf(sizes), 8)
    await pool.stop()
  })

  it('get ballots with accelerators in large batches however slow they seem, and those that come singly together', async () => {
    const sizes: number[] = []
    const meter: Meter = { ...NO_METER, recordVerifiedBatch: ({ ballots }) => void sizes.push(ballots) }
    const pool = createVerifierPool({ threads: 1, logger, onFailure, meter })
    const election = anElectionNamed('together')
    const jobs = accelerated(jobsOf(election, ballotsOf(election, 41)))
    // The first batch waits for the thread to start, so its ballots seem to take very long.
    const first = jobs.slice(0, 2).map((job) => pool.verify([job], 'normal'))
    await new Promise(setImmediate)
    await Promise.all([...first, ...jobs.slice(2).map((job) => pool.verify([job], 'normal'))])
    assert.deepEqual(sizes, [2, 39])
    await pool.stop()
  })

  it('refuse a ballot with a ranking in an election of plain questions, and go on', async () => {
    const pool = createVerifierPool({ threads: 1, logger, onFailure })
    const election = anElectionNamed('another form')
    const [good] = ballotsOf(election, 1)
    const { credential, signature } = good!
    const ranking = {
      ...good!,
      answers: [{ choices: { alpha: credential, beta: credential }, proof: signature }],
    }
    const [job] = jobsOf(election, [good!])
    const outcomes = await pool.verify(
      [{ ...job!, id: 'ranking', encoded: encodeAnyBallot(ranking) }, job!],
      'normal',
    )
    assert.ok(outcomes !== 'busy')
    assert.deepEqual(
      outcomes.map(({ verdict }) => verdict.ok),
      [false, true],
    )
    await pool.stop()
  })

  it('give each ranking its own verdict among ballots of other elections', async () => {
    const pool = createVerifierPool({ threads: 1, logger, onFailure })
    const rankings = ['Who?', 'Who else?'].map((question): readonly BallotJob[] => {
      const { election, ballots } = aTalliedBoardOfAnyType({
        questions: [{ type: 'NonHomomorphic', question, answers: ['Ada', 'Bob'] }],
        voters: 3,
        votes: [0, 1, 2].map((voter) => ({ voter, answers: [[1, 2]] })),
      })
      const wrong = question === 'Who?' ? 1 : 2
      return ballots.map((own, i) => {
        const ballot = i === wrong ? { ...own, signature: ballots[0]!.signature } : own
        return { election, ballot, encoded: encodeAnyBallot(ballot), id: `${question} ${i}` }
      })
    })
    const election = anElectionNamed('between the rankings')
    const plain = accelerated(jobsOf(election, ballotsOf(election, 1)))
    const outcomes = await pool.verify([...rankings[0]!, ...plain, ...rankings[1]!], 'normal')
    assert.ok(outcomes !== 'busy')
    assert.deepEqual(
      outcomes.map(({ verdict }) => verdict.ok),
      [true, false, true, true, true, true, false],
    )
    await pool.stop()
  })

  it('share the work, whatever the election', async () => {
    const pool = createVerifierPool({ threads: 2, logger, onFailure })
    const some = ['one', 'another', 'a third'].map((name) => {
      const election = anElectionNamed(name)
      const [good, other] = ballotsOf(election, 2)
      return jobsOf(election, [good!, spoiled(other!)])
    })
    for (const outcomes of await Promise.all(some.map((jobs) => pool.verify(jobs, 'normal')))) {
      assert.ok(outcomes !== 'busy')
      assert.deepEqual(
        outcomes.map(({ verdict }) => verdict.ok),
        [true, false],
      )
    }
    await pool.stop()
  })

  it('verify ballots of many elections together, and tell which of them are wrong', async () => {
    const pool = createVerifierPool({ threads: 1, logger, onFailure })
    const some = Array.from({ length: 6 }, (_, index) => {
      const election = anElectionNamed(`commune ${index}`)
      const [good, other] = jobsOf(election, ballotsOf(election, 2))
      const [wrong] = jobsOf(election, [spoiled(other!.ballot)])
      const [quick] = accelerated([index % 3 === 0 ? good! : other!])
      return [index % 3 === 2 ? good! : quick!, wrong!]
    })
    // One ballot of each election after the other, as people vote.
    const jobs = [0, 1].flatMap((voter) => some.map((own) => own[voter]!))
    // The thread is busy with the first one, so the others come together.
    const first = pool.verify(jobs.slice(0, 1), 'normal')
    const others = await pool.verify(jobs.slice(1), 'normal')
    const outcomes = await first
    assert.ok(outcomes !== 'busy' && others !== 'busy')
    assert.deepEqual(
      [...outcomes, ...others].map(({ verdict, accelerator }) => `${verdict.ok} ${accelerator}`),
      [
        'true right',
        'true right',
        'true none',
        'true right',
        'true right',
        'true none',
        ...Array<string>(6).fill('false none'),
      ],
    )

    // A smaller batch reuses a buffer that still holds those ballots.
    const again = await pool.verify([jobs[7]!, jobs[1]!, jobs[3]!, jobs[9]!], 'normal')
    assert.deepEqual(again !== 'busy' && again.map(({ verdict }) => verdict.ok), [false, true, true, false])
    await pool.stop()
  })

  const mortal = (election: Election): ReturnType<typeof createVerifierPool> => {
    assert.ok(Object.values<string>(DEATHS).includes(election.name))
    return createVerifierPool({ threads: 2, logger, onFailure, program: mortalProgram })
  }

  it('make an accelerator of a ballot that came without one, where it is wanted', async () => {
    const election = anElectionNamed('The bridge')
    const pool = createVerifierPool({ threads: 1, logger, onFailure })
    const [job, other] = jobsOf(election, ballotsOf(election, 2))
    const [{ accelerator } = job!] = accelerated([job!])
    const outcomes = await pool.verify([{ ...job!, wantsAccelerator: true }, other!], 'normal')
    assert.ok(outcomes !== 'busy')
    assert.deepEqual(
      outcomes.map(({ verdict, made }) => [verdict.ok, made]),
      [
        [true, accelerator],
        [true, undefined],
      ],
    )
    await pool.stop()
  })

  it('look at accelerators, and say of each what they found', async () => {
    const election = anElectionNamed('The tunnel')
    const pool = createVerifierPool({ threads: 1, logger, onFailure })
    const [first, second, third] = jobsOf(election, ballotsOf(election, 3))
    const [quick] = accelerated([first!])
    const outcomes = await pool.verify(
      [quick!, second!, { ...third!, accelerator: quick!.accelerator! }],
      'normal',
    )
    assert.ok(outcomes !== 'busy')
    assert.deepEqual(
      outcomes.map(({ accelerator }) => accelerator),
      ['right', 'none', 'wrong'],
    )
    assert.ok(outcomes.every(({ verdict }) => verdict.ok))
    await pool.stop()
  })

  it('are replaced when they die, and what they were at is done again', async () => {
    const election = anElectionNamed(DEATHS.company)
    const pool = mortal(election)
    const [a, b, c, d] = ballotsOf(election, 4)
    const outcomes = await pool.verify(jobsOf(election, [a!, spoiled(b!), c!, d!]), 'normal')
    assert.ok(outcomes !== 'busy')
    assert.deepEqual(
      outcomes.map(({ verdict }) => verdict.ok),
      [true, false, true, true],
    )
    assert.equal(pool.countPending(), 0)
    await pool.stop()
  })

  it('give no verdict on a ballot that kills them, and go on with the others', async () => {
    const election = anElectionNamed(DEATHS.poison)
    const pool = mortal(election)
    const [a, b, c] = ballotsOf(election, 3)
    const [good, poisoned, other] = jobsOf(election, [a!, spoiled(b!, POISON), c!])
    const deadly = pool.verify([poisoned!], 'normal')
    const harmless = pool.verify([good!, other!], 'normal')
    assert.equal(await deadly, 'busy')
    assert.notEqual(await harmless, 'busy')
    await pool.stop()
  })

  it('stop the node when none of them lives', async () => {
    const election = anElectionNamed(DEATHS.always)
    const failed = new Promise<unknown>((resolve) => {
      const pool = createVerifierPool({ threads: 1, logger, onFailure: resolve, program: mortalProgram })
      for (const job of jobsOf(election, ballotsOf(election, MAX_THREAD_DEATHS)))
        void pool.verify([job], 'normal')
    })
    assert.match(String(await failed), /die one after the other/)
  })

  it('let go of what waits when they are stopped in the middle', async () => {
    const pool = createVerifierPool({ threads: 1, logger, onFailure })
    const election = anElectionNamed('stopped')
    const work = pool.verify(jobsOf(election, ballotsOf(election, 8)), 'urgent')
    await pool.stop()
    assert.equal(await work, 'busy')
    assert.equal(pool.countPending(), 0)
  })
})
