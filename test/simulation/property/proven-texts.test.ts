import { strict as assert } from 'node:assert'
import * as fc from 'fast-check'
import { fromUtf8, toHex, utf8 } from '../../../core/base/bytes.ts'
import { unwrap } from '../../../core/base/result.ts'
import type { GroupArithmetic } from '../../../core/crypto/arithmetic.ts'
import { decodeCoordinates, encodeCoordinates } from '../../../core/crypto/coordinates.ts'
import { encodePoint, GENERATOR, ORDER } from '../../../core/crypto/group.ts'
import { withPlainBatch } from '../../../core/crypto/plain-batch.ts'
import { randomScalar } from '../../../core/crypto/random.ts'
import { multiplySecret } from '../../../core/crypto/secrets.ts'
import { signBallot } from '../../../core/election/ballots/create-ballot.ts'
import { verifyBallot } from '../../../core/election/ballots/verify-ballot.ts'
import { accelerateBallot } from '../../../core/election/batch-verification/accelerate.ts'
import { ballotPlan } from '../../../core/election/batch-verification/batch-plan.ts'
import { ballotJson, parseBallot } from '../../../core/election/formats/ballot-json.ts'
import { buildProofPrefixes, buildS0 } from '../../../core/election/homomorphic/proofs.ts'
import { addBallots, emptyTally, tallyPoints } from '../../../core/election/tally/encrypted-tally.ts'
import type { Ballot, Election, Proof } from '../../../core/election/types.ts'
import { runsByDepth } from '../../support/basics/depth.ts'
import {
  aBallot,
  anElection,
  aQuestion,
  aVoter,
  seeded,
  TORSION_POINTS,
  withTorsion,
} from '../../support/election/builders.ts'
import { everyKernel } from '../../support/election/kernels.ts'
import { proveDisjunction } from '../../support/election/prove-disjunction.ts'
import { aCase, anAnswer, DAMAGE } from '../../support/election/random-ballots.ts'

const KERNELS: readonly GroupArithmetic[] = [...(await everyKernel()).values()]

/** Which texts are proven, one answer for all kernels. */
function proven(election: Election, texts: readonly string[]): readonly boolean[] {
  const records = texts.map((text) => ({ text: utf8(text), weight: 1n }))
  const [first, ...others] = KERNELS.map(
    (kernel) => kernel.proveTexts(ballotPlan(election), election.publicKey, records).isProven,
  )
  for (const other of others) assert.deepEqual(other, first)
  return first!
}

/** What the exact verification says of a text. */
function isGood(election: Election, text: string): boolean {
  const ballot = parseBallot(text)
  return ballot.ok && verifyBallot(election, ballot.value).ok
}

/** Other texts for the same values, or nearly. */
const WRITTEN_OTHERWISE: readonly ((text: string, dice: number) => string)[] = [
  (text, dice) => {
    const bytes = utf8(text)
    bytes[dice % bytes.length]! ^= 1 << (dice % 7)
    return fromUtf8(bytes) ?? ''
  },
  (text, dice) => `${text.slice(0, dice % text.length)} ${text.slice(dice % text.length)}`,
  (text, dice) => text.slice(0, dice % text.length),
  (text) => `${text}}`,
  (text) => text.replace(/"alpha":"[^"]*"/, (point) => point.toUpperCase().replace('ALPHA', 'alpha')),
  (text) => text.replace('"challenge":"', '"challenge":"0'),
  (text) => text.replace(/"response":"(\d+)"/, (_, digits) => `"response":"${BigInt(digits) + ORDER}"`),
  (text) => text.replace(/"response":"(\d+)"/, (_, digits) => `"response":"${BigInt(digits) + 2n ** 256n}"`),
]

describe('the exact verification of texts, on every kernel', () => {
  it('proves every valid ballot, and adds up what the tally does', async () => {
    await fc.assert(
      fc.property(aCase, fc.array(fc.nat(1_000_000), { maxLength: 4 }), ({ questions, dice }, weights) => {
        const election = anElection({ questions })
        const counting = weights.map((weight, index) => {
          const voter = aVoter(election, `${index}`)
          const answers = questions.map((question) => anAnswer(question, dice + index))
          return { ballot: aBallot(election, voter, answers), weight: BigInt(weight) }
        })
        const records = counting.map(({ ballot, weight }) => ({ text: utf8(ballotJson(ballot)), weight }))
        const { ciphertexts } = addBallots(emptyTally(questions), counting)
        const expected = ciphertexts.flat().flatMap(({ alpha, beta }) => [alpha, beta])
        for (const kernel of KERNELS) {
          const { isProven, sums } = kernel.proveTexts(ballotPlan(election), election.publicKey, records)
          assert.ok(isProven.every((isOne) => isOne))
          const found = decodeCoordinates(sums)?.map((point) => toHex(encodePoint(point)))
          assert.deepEqual(
            found,
            expected.map((point) => toHex(encodePoint(point))),
          )
        }
      }),
      { numRuns: runsByDepth(10) },
    )
  })

  it('reads the record of every valid ballot, which a batch takes with its accelerator, and adds up the same', async () => {
    await fc.assert(
      fc.property(
        aCase,
        fc.array(fc.nat(1_000_000), { minLength: 1, maxLength: 3 }),
        ({ questions, dice }, weights) => {
          const election = anElection({ questions })
          const plan = ballotPlan(election)
          const counting = weights.map((weight, index) => {
            const answers = questions.map((question) => anAnswer(question, dice + index))
            return {
              ballot: aBallot(election, aVoter(election, `${index}`), answers),
              weight: BigInt(weight),
            }
          })
          const texts = counting.map(({ ballot }) => utf8(ballotJson(ballot)))
          const eighths = counting.map(({ ballot }) => unwrap(accelerateBallot(election, ballot)))
          const expected = encodeCoordinates(tallyPoints(addBallots(emptyTally(questions), counting)))
          for (const kernel of KERNELS) {
            const records = kernel.readTexts(plan, texts).map((bytes, i) => {
              assert.ok(bytes !== undefined)
              return { bytes, eighths: eighths[i]! }
            })
            for (const withBatch of [kernel.withBatch, withPlainBatch])
              withBatch([{ plan, key: election.publicKey, records }], seeded('hints'), (batch) => {
                assert.ok(batch.vanishes([...records.keys()]))
                assert.deepEqual(batch.sums(counting.map(({ weight }) => weight)), expected)
              })
            const others = WRITTEN_OTHERWISE.map((write) =>
              utf8(write(ballotJson(counting[0]!.ballot), dice)),
            )
            assert.ok(kernel.readTexts(plan, others).every((record) => record === undefined))
          }
        },
      ),
      { numRuns: runsByDepth(5) },
    )
  })

  it('T05 proves no text that is refused otherwise, and its neighbours all the same', async () => {
    await fc.assert(
      fc.property(aCase, ({ questions, dice }) => {
        const election = anElection({ questions })
        const voter = aVoter(election, 'one')
        const ballot = aBallot(election, voter)
        const good = ballotJson(ballot)
        const texts = [
          ...DAMAGE.map((damage) => ballotJson(damage(ballot, dice, voter))),
          ...WRITTEN_OTHERWISE.map((write) => write(good, dice)),
        ]
        assert.deepEqual(proven(election, [good, ...texts, good]), [
          true,
          ...texts.map((text) => isGood(election, text)),
          true,
        ])
      }),
      { numRuns: runsByDepth(15) },
    )
  })

  it('T06 proves no ballot with a component of small order, also where all of its equations hold', () => {
    const questions = [aQuestion({ answers: ['Yes'], min: 0, max: 1 })]
    const election = anElection({ questions })
    for (const twisted of ['alpha', 'beta', 'credential', 'nothing'] as const) {
      const text = ballotJson(ballotWithComponent(election, twisted))
      assert.deepEqual(proven(election, [text, text]), Array(2).fill(twisted === 'nothing'), twisted)
    }
  })
})

/**
 * A ballot with a component of order 2 in one of its points: even challenges make that vanish from every
 * equation.
 */
function ballotWithComponent(election: Election, twisted: string): Ballot {
  const random = seeded(twisted)
  const { secret, publicCredential } = aVoter(election)
  const twist = (name: string, point: Uint8Array): Uint8Array =>
    name === twisted ? withTorsion(point, TORSION_POINTS[4]!) : point
  const credential = twist('credential', publicCredential)
  const s0 = buildS0(election.fingerprint, toHex(credential))
  const isEven = ({ challenge }: Proof): boolean => challenge % 2n === 0n
  for (;;) {
    const randomness = randomScalar(random)
    const [alpha, beta] = [GENERATOR, election.publicKey].map((base) =>
      encodePoint(multiplySecret(base, randomness)),
    ) as [Uint8Array, Uint8Array]
    const choice = { alpha: twist('alpha', alpha), beta: twist('beta', beta) }
    const ciphertext = `${toHex(choice.alpha)},${toHex(choice.beta)}`
    const witnesses = [0, 1].map((value) => ({ randomness, plaintext: 0, value }))
    const [individual, overall] = buildProofPrefixes(
      election.questions[0]!,
      s0,
      [ciphertext],
      () => ciphertext,
    ).map((text) => proveDisjunction(text, election.publicKey, witnesses, 0, random).proofs) as [
      readonly Proof[],
      readonly Proof[],
    ]
    const answer = { choices: [choice], individualProofs: [individual], overallProof: overall }
    const { uuid, hash: electionHash } = election
    const unsigned = { uuid, electionHash, credential, answers: [answer] }
    const { ballot } = signBallot({ unsigned, eighths: [] }, secret, random)
    if ([ballot.signature, ...individual, ...overall].every(isEven)) return ballot
  }
}
