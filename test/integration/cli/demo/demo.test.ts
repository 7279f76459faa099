import { strict as assert } from 'node:assert'
import type { CommandContext } from '../../../../apps/cli/context.ts'
import { estimateSlowness, planTimes } from '../../../../apps/cli/demo/plan.ts'
import { DEFAULT_DEMO_ELECTION, readDemoElection } from '../../../../apps/cli/demo/questions.ts'
import { type DemoStage, withRetries } from '../../../../apps/cli/demo/stage.ts'
import { castBallots } from '../../../../apps/cli/demo/story.ts'
import { countInTheClear, createVoters, isSameResult } from '../../../../apps/cli/demo/voters.ts'
import { OfficeError } from '../../../../apps/office/base/error.ts'
import type { IssuedCredential } from '../../../../apps/office/register/codes/credentials.ts'
import { createCeremonyWatcher } from '../../../../apps/office/voting/rehearsal.ts'
import { unwrap } from '../../../../core/base/result.ts'
import { faultText } from '../../../../core/ledger/dkg/ceremony.ts'
import { FIRST_ATTEMPT_FRACTION } from '../../../../core/ledger/limits.ts'
import { electionCeremony } from '../../../../core/ledger/state/state.ts'
import { aHub, aPeer, aSleepClock, type PeerLies, viewOf } from '../../../support/client/certified-peers.ts'
import { createClient } from '../../../support/client/client.ts'
import { aCeremonyRun } from '../../../support/ledger/ceremony-builders.ts'
import { LATE_OPENING, passDeadline } from '../../../support/ledger/ceremony-stage.ts'
import {
  aChain,
  aDraft,
  aPreparation,
  aRoll,
  beleniosOf,
  closeElection,
  extend,
  recordOf,
  seededRandom,
  thresholdTrustees,
} from '../../../support/ledger/ledger-builders.ts'
import { ALL_TYPES } from '../../../support/ledger/mixing-builders.ts'
import { aVotersElection, CREDENTIALS, VOTERS_UUID } from '../../../support/ledger/voters-election.ts'

const QUESTIONS = [
  { question: 'Who?', answers: ['Ada', 'Bo', 'Cy'], blank: true, min: 1, max: 2 },
  { question: 'Yes?', answers: ['Yes', 'No'], blank: false, min: 0, max: 1 },
]

describe("a demo's voters", () => {
  it('choose within the rules of every question, blank votes among them', () => {
    const voters = createVoters(200, QUESTIONS, undefined, seededRandom('voters'))
    let blanks = 0
    for (const { choices } of voters)
      for (const choice of choices) {
        const [blank = 0, ...who] = choice[0] ?? []
        const chosen = who.reduce((sum, one) => sum + one, 0)
        assert.ok(blank === 1 ? chosen === 0 : chosen >= 1 && chosen <= 2)
        blanks += blank
        assert.equal(choice[1]?.length, 2)
        assert.ok((choice[1]?.[0] ?? 0) + (choice[1]?.[1] ?? 0) <= 1)
      }
    assert.ok(blanks > 0)
    assert.equal(voters.filter(({ choices }) => choices.length === 2).length, 40, 'every fifth votes twice')
  })

  it('also choose lists, rankings and grades that a ballot can have, each voter by chance', () => {
    const grades = { type: 'NonHomomorphic', question: 'How good?', answers: ['Tea', 'Milk'] } as const
    const extra =
      '{"type":"ScoreVoting","blank":true,"method":"MajorityJudgment","grades":["Good","Fair","Poor"]}'
    const questions = [...ALL_TYPES, { ...grades, extra }]
    const voters = createVoters(40, questions, undefined, seededRandom('voters'))
    for (const { choices } of voters) {
      const [, list = [], ranking = [], graded = []] = choices[0]
      const [engineers, ada, grace, masons, sofia] = list
      assert.equal(engineers! + masons!, 1)
      assert.ok(engineers === 1 ? ada! + grace! > 0 && sofia === 0 : sofia === 1 && ada! + grace! === 0)
      const ranks = ranking.filter((rank) => rank > 0)
      assert.deepEqual(ranks.toSorted(), [1, 2, 3].slice(0, ranks.length))
      assert.ok(ranks.length > 0 && graded.every((grade) => grade >= 1 && grade <= 3))
    }
    const result = countInTheClear(questions, voters)
    const another = result.map((row) => (typeof row[0] === 'bigint' ? row : row.toReversed()))
    assert.ok(isSameResult(result, another), 'the order of rankings says nothing')
    assert.ok(!isSameResult(result, countInTheClear(questions, voters.slice(1))))
  })

  it('count with the last choice of each, times the weight', () => {
    const voters = [
      {
        weight: 2n,
        choices: [
          [
            [0, 1, 0, 0],
            [1, 0],
          ],
          [
            [1, 0, 0, 0],
            [0, 0],
          ],
        ],
      },
      {
        weight: 3n,
        choices: [
          [
            [0, 1, 1, 0],
            [0, 1],
          ],
        ],
      },
    ] as const
    assert.deepEqual(countInTheClear(QUESTIONS, voters), [
      [2n, 3n, 3n, 0n],
      [0n, 3n],
    ])
  })

  it('have the weights of the list in turn', () => {
    const voters = createVoters(5, QUESTIONS, [1n, 2n], seededRandom('weights'))
    assert.deepEqual(
      voters.map(({ weight }) => weight),
      [1n, 2n, 1n, 2n, 1n],
    )
  })
})

describe("a demo's file of questions", () => {
  it("is a list in Belenios' form, or an object around it with weights", () => {
    const list = unwrap(readDemoElection(QUESTIONS))
    assert.deepEqual(list.questions, QUESTIONS)
    assert.equal(list.name, DEFAULT_DEMO_ELECTION.name)
    assert.equal(list.weights, undefined)
    assert.deepEqual(unwrap(readDemoElection({ questions: QUESTIONS, weights: true })).weights, [1n, 2n, 3n])
    assert.deepEqual(unwrap(readDemoElection({ questions: QUESTIONS, weights: [7] })).weights, [7n])
  })

  it('is refused with unknown fields, question types and weights that are none', () => {
    for (const json of [
      { questions: QUESTIONS, colour: 'red' },
      { questions: [{ type: 'NonHomomorphic', value: {} }] },
      { questions: QUESTIONS, weights: [0] },
      { questions: QUESTIONS, weights: [] },
      'questions',
      null,
    ]) {
      const read = readDemoElection(json)
      assert.ok(!read.ok && read.error.code === 'election-invalid', JSON.stringify(json))
    }
  })
})

describe("a demo's times", () => {
  const size = { validators: 4, voters: 25, ballots: 30, cores: 2 }
  const cost = { createMs: 20, verifyMs: 40, multiplyMs: 0.5, slowness: 1 }

  it('leave a third of 20 s for the rest with the defaults on two quiet cores', () => {
    const { opensInMs, openForMs } = planTimes(size, { ...cost, createMs: 3, verifyMs: 2, multiplyMs: 0.3 })
    assert.ok(opensInMs + openForMs < (2 / 3) * 20_000)
  })

  it('give each step of the key ceremony the time that it is expected to take, with room to spare', () => {
    for (const validators of [1, 4, 7, 32]) {
      // A model of its own: a daemon has 150 ms of a core to do a step, and a dealing has two points a share
      // to be checked.
      const step = (150 * validators) / Math.min(2, validators)
      const dealings = (validators ** 2 * 2 * validators * cost.multiplyMs) / Math.min(2, validators)
      let left = planTimes({ ...size, validators }, cost).opensInMs
      for (const expected of [step, step, step + dealings, step + dealings / 3]) {
        assert.ok(left / FIRST_ATTEMPT_FRACTION > 1.3 * expected, `${validators} validators`)
        left -= expected
      }
    }
  })

  it('leave at least twice the time that the work needs, and grow with it', () => {
    for (const validators of [1, 4, 7])
      for (const ballots of [1, 100]) {
        const { openForMs } = planTimes({ ...size, validators, ballots }, cost)
        assert.ok(openForMs > 2 * ((ballots * (validators * cost.verifyMs)) / 2))
      }
    const more = planTimes({ ...size, ballots: 60 }, cost)
    assert.ok(more.openForMs > planTimes(size, cost).openForMs)
  })
})

describe('a demo on a busy machine', () => {
  it('knows how much slower it runs beside other programs, and ignores what its own daemons take', () => {
    assert.equal(estimateSlowness(200, 190), 1)
    assert.equal(estimateSlowness(200, 170), 1)
    assert.equal(estimateSlowness(1000, 200), 3)
  })

  it('takes it for a failure when the election closes before all ballots are final, and so holds another one', async () => {
    const chain = aVotersElection()
    const { draft } = recordOf(chain, VOTERS_UUID)
    const { hub, transport } = await aHub()
    const submit: PeerLies['submit'] = (batch) => {
      if (recordOf(chain, VOTERS_UUID).phase === 'open') closeElection(chain, VOTERS_UUID)
      return batch.map(() => ({ code: 'accepted', detail: '' }))
    }
    const { address } = await aPeer(hub, 'peer', () => viewOf(chain), { submit })
    const client = createClient(
      { trust: chain, peers: [address] },
      { transport, random: seededRandom('demo'), ...aSleepClock() },
    )
    const stage = {
      context: {
        progress: () => {},
        show: () => {},
        warn: () => {},
        signal: () => new AbortController().signal,
      },
      connection: { client },
      voters: createVoters(2, beleniosOf(chain, VOTERS_UUID).questions, undefined, seededRandom('voters')),
    } as unknown as DemoStage
    const issued = CREDENTIALS.map((credential) => ({ credential })) as unknown as IssuedCredential[]
    await assert.rejects(
      castBallots(stage, draft, beleniosOf(chain, VOTERS_UUID), issued),
      /closed with 0 of \d ballots final/,
    )
  })

  it('does a step again when peers answered late, and gives up at once when they refuse it', async () => {
    const context = { signal: () => new AbortController().signal } as unknown as CommandContext
    let attempts = 0
    const act = async (code: string): Promise<number> => {
      attempts++
      if (attempts % 2 === 1) throw new OfficeError(code, 'not done')
      return attempts
    }
    assert.equal(await withRetries(context, () => act('no-peer')), 2)
    await assert.rejects(
      withRetries(context, () => act('answers-invalid')),
      /not done/,
    )
    assert.equal(attempts, 3)
  })
})

describe("a demo's ceremony", () => {
  it('is told part by part, each number once, and begins anew with each attempt', () => {
    const chain = aChain()
    const draft = aDraft({ ...thresholdTrustees(3, 2), ...LATE_OPENING })
    extend(chain, [aPreparation(chain.networkId, draft, aRoll(1)).draft])
    const lines: string[] = []
    const watch = createCeremonyWatcher(
      (line) => lines.push(line),
      (fault) => faultText(draft, fault),
    )
    const look = (): void => watch(electionCeremony(chain.state, draft.uuid) ?? assert.fail('no ceremony'))
    look()
    const [first] = aCeremonyRun(chain.networkId, draft).certificates
    extend(chain, [first!, aCeremonyRun(chain.networkId, draft).certificates[1]!])
    look()
    look()
    passDeadline({ chain, draft })
    look()
    extend(chain, aCeremonyRun(chain.networkId, draft, 2, ['trustee 3']).all)
    look()
    assert.deepEqual(lines, [
      'ceremony: attempt 1, 2 of 3 certificates',
      'ceremony: trustee 3 published no certificate, and is left out',
      'ceremony: attempt 2, 2 of 2 certificates',
      'ceremony: attempt 2, 2 of 2 commitments',
      'ceremony: attempt 2, 2 of 2 dealings',
      'ceremony: attempt 2, 2 of 2 key shares',
    ])
  })
})
