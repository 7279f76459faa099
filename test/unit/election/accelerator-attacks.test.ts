/**
 * What whoever sends ballots can try with accelerators, performed; docs/specification/accelerators.md says
 * what comes of it.
 */

import { strict as assert } from 'node:assert'
import { invert } from '@noble/curves/abstract/modular.js'
import { concat, toHex } from '../../../core/base/bytes.ts'
import { unwrap } from '../../../core/base/result.ts'
import { COORDINATES_BYTES, encodeCoordinates } from '../../../core/crypto/coordinates.ts'
import { eighthOf, octupled } from '../../../core/crypto/eighths.ts'
import {
  encodePoint,
  GENERATOR,
  IDENTITY,
  modOrder,
  multiply,
  ORDER,
  type Point,
  pointsToHex,
} from '../../../core/crypto/group.ts'
import { withPlainBatch } from '../../../core/crypto/plain-batch.ts'
import { arithmetic } from '../../../core/crypto/points.ts'
import { type Random, randomScalar } from '../../../core/crypto/random.ts'
import { drawWeights } from '../../../core/crypto/weights.ts'
import { verifyBallot } from '../../../core/election/ballots/verify-ballot.ts'
import { accelerateBallot } from '../../../core/election/batch-verification/accelerate.ts'
import {
  type BatchTools,
  verifyAccelerated,
} from '../../../core/election/batch-verification/verify-accelerated.ts'
import { buildIntervalPrefix, buildS, buildS0 } from '../../../core/election/homomorphic/proofs.ts'
import { MAX_SEARCH_PASSES } from '../../../core/election/limits.ts'
import type { Ballot } from '../../../core/election/types.ts'
import { byDepth } from '../../support/basics/depth.ts'
import {
  anAcceleratedBallot,
  asSent,
  type BallotBeside,
  outcomes,
  pointOf,
  pointsOf,
  TOOLS,
  withCoordinates,
  withPoint,
} from '../../support/election/accelerated.ts'
import {
  anElection,
  aQuestion,
  aVoter,
  replaced,
  seeded,
  signedBy,
  TORSION_POINTS,
  withAnswer,
  withTorsion,
} from '../../support/election/builders.ts'
import { cheatingBallot } from '../../support/election/cheating-voter.ts'
import {
  fittedBallot,
  withFittedSignature,
  withShiftedSignature,
  withSignaturePoint,
} from '../../support/election/false-accelerators.ts'
import { proveDisjunction } from '../../support/election/prove-disjunction.ts'

const random = seeded('accelerator attacks')
/** One answer, yes or no: 12 points. */
const election = anElection({ questions: [aQuestion({ answers: ['Yes'], min: 0, max: 1 })] })
const [alice, bob, mallory] = ['alice', 'bob', 'mallory'].map((name) => aVoter(election, name)) as [
  ReturnType<typeof aVoter>,
  ReturnType<typeof aVoter>,
  ReturnType<typeof aVoter>,
]
const good = anAcceleratedBallot(election, alice, [[1]])
const other = anAcceleratedBallot(election, bob, [[0]])
const PLACES = good.accelerator.length / COORDINATES_BYTES
/** Of a ballot. */
const BRANCHES = 4

/** The arithmetic of nodes. BigInt takes twenty times longer. */
const KERNEL: BatchTools = {
  ...TOOLS,
  withBatch: (groups, random, work) => arithmetic().withBatch(groups, random, work),
}
/** The tools for attacks that are repeated at each point of an accelerator. */
const FOR_EACH_POINT = byDepth(KERNEL, TOOLS)

/** Between two others that are in order, and must stay so. */
function between(sent: Omit<BallotBeside, 'election'>, tools = TOOLS): string {
  const [before, outcome, after] = outcomes([good, { election, ...sent }, other], tools)
  assert.deepEqual([before, after], ['valid right', 'valid right'])
  return outcome!
}

describe('T06 accelerators with components of small order', () => {
  for (const [index, torsion] of TORSION_POINTS.entries())
    it(`component ${index} of 8, in each point: the octuple is the same, and so is what is found`, () => {
      const changed = Array.from({ length: PLACES }, (_, place) =>
        withPoint(good.accelerator, place, (point) => point.add(torsion)),
      )
      const all = encodeCoordinates(pointsOf(good.accelerator).map((point) => point.add(torsion)))
      for (const accelerator of changed)
        assert.deepEqual(outcomes([{ ...good, accelerator }], FOR_EACH_POINT), ['valid right'])
      assert.deepEqual(outcomes([{ ...good, accelerator: all }]), ['valid right'])
    })

  it('do not help a ballot that has such a component itself: nothing octuples to its point', () => {
    const { ballot } = good
    const [choice] = ballot.answers[0]!.choices
    for (const torsion of TORSION_POINTS.slice(1))
      for (const half of ['alpha', 'beta'] as const) {
        const mixed = { ...choice!, [half]: withTorsion(choice![half], torsion) }
        const damaged = signedBy(withAnswer(ballot, 0, { choices: [mixed] }), alice.secret)
        const refused = accelerateBallot(election, damaged)
        assert.equal(refused.ok || refused.error.code, 'point-outside-subgroup')
        const accelerator = withSignaturePoint(damaged, good.accelerator)
        assert.deepEqual(outcomes([{ election, ballot: damaged, accelerator }]), [
          'point-outside-subgroup wrong',
        ])
      }
  })

  it('do not help a ballot all of whose equations hold: with even challenges a component of order 2 vanishes from them', () => {
    const s0 = buildS0(election.fingerprint, toHex(mallory.publicCredential))
    for (;;) {
      const r = randomScalar(random)
      const eighths = [multiply(GENERATOR, eighthOf(r)), multiply(election.publicKey, eighthOf(r))] as const
      const halves = [octupled(eighths[0]).add(TORSION_POINTS[4]!), octupled(eighths[1])] as const
      const pair = pointsToHex(halves).join(',')
      const proofs = [buildIntervalPrefix(s0, pair), buildIntervalPrefix(buildS(s0, [pair]), pair)].map(
        (text) => {
          const witnesses = [0, 1].map((value) => ({ randomness: r, plaintext: 0, value }))
          return proveDisjunction(text, election.publicKey, witnesses, 0, random)
        },
      )
      const challenges = proofs.flatMap((made) => made.proofs.map(({ challenge }) => challenge))
      if (challenges.some((challenge) => challenge % 2n === 1n)) continue
      const answer = {
        choices: [{ alpha: encodePoint(halves[0]), beta: encodePoint(halves[1]) }],
        individualProofs: [proofs[0]!.proofs],
        overallProof: proofs[1]!.proofs,
      }
      const ballot = signedBy({ ...good.ballot, answers: [answer] }, mallory.secret)
      const own = multiply(GENERATOR, eighthOf(mallory.secret))
      const points = [own, own, ...eighths, ...proofs.flatMap((made) => made.eighths)]
      const accelerator = withSignaturePoint(ballot, encodeCoordinates(points))
      assert.equal(between({ ballot, accelerator }), 'point-outside-subgroup wrong')
      break
    }
  })
})

const codeOf = (ballot: Ballot): string => {
  const verdict = verifyBallot(election, ballot)
  return verdict.ok ? 'valid' : verdict.error.code
}

describe('T10 wrong accelerators of valid ballots', () => {
  it('cost time alone, wherever the wrong point is: the ballot is valid, and its sender is named', () => {
    const changes: readonly ((point: Point) => Point)[] = [
      (point) => point.add(GENERATOR),
      (point) => point.negate(),
      () => IDENTITY,
    ]
    for (let place = 0; place < PLACES; place++)
      for (const change of changes) {
        const accelerator = withPoint(good.accelerator, place, change)
        assert.equal(
          between({ ballot: good.ballot, accelerator }, FOR_EACH_POINT),
          'valid wrong',
          `place ${place}`,
        )
      }
  })

  it('are wrong where two ballots have exchanged theirs, or two points of a ballot', () => {
    const { accelerator } = good
    assert.deepEqual(
      outcomes([
        { ...good, accelerator: other.accelerator },
        { ...other, accelerator },
      ]),
      ['valid wrong', 'valid wrong'],
    )
    const points = pointsOf(accelerator)
    const swapped = encodeCoordinates([...points.slice(0, 4), points[5]!, points[4]!, ...points.slice(6)])
    assert.equal(between({ ballot: good.ballot, accelerator: swapped }), 'valid wrong')
  })

  it('are wrong with coordinates that are not canonical or off the curve', () => {
    const { x, y } = pointsOf(good.accelerator)[3]!.toAffine()
    const p = 2n ** 255n - 19n
    const written = (...numbers: readonly bigint[]): Uint8Array =>
      concat(
        ...numbers.map((number) =>
          Uint8Array.from(Buffer.from(number.toString(16).padStart(64, '0'), 'hex')).reverse(),
        ),
      )
    for (const coordinates of [
      written(x + p, y),
      written(x, y + p),
      written(y, x),
      written(x, y ^ 1n),
      written(0n, 0n),
    ])
      assert.equal(
        between({ ballot: good.ballot, accelerator: withCoordinates(good.accelerator, 3, coordinates) }),
        'valid wrong',
      )
  })

  it('of another length are refused before anything is computed', () => {
    const { accelerator, ballot } = good
    const wrong = [
      new Uint8Array(),
      accelerator.subarray(1),
      accelerator.subarray(COORDINATES_BYTES),
      concat(accelerator, Uint8Array.of(0)),
      concat(accelerator, accelerator.subarray(0, COORDINATES_BYTES)),
    ]
    const sent = wrong.map((bytes) => ({ election, ballot, accelerator: bytes }))
    const found = verifyAccelerated(asSent(sent), { random: unasked, withBatch: unasked })
    assert.deepEqual(found, Array(wrong.length).fill('wrong'))
    assert.deepEqual(outcomes(sent), Array(wrong.length).fill('valid wrong'))
  })
})

function unasked(): never {
  assert.fail('nothing is computed')
}

describe('T08 invalid ballots with accelerators', () => {
  it('2, -1 and 7 with the best proofs there are: what the equations make of them does not hash to the challenges', () => {
    for (const value of [2, -1, 7]) {
      const ballot = cheatingBallot(election, mallory, [[value]], random)
      const accelerator = unwrap(accelerateBallot(election, ballot))
      assert.equal(between({ ballot, accelerator }), 'individual-proof wrong')
    }
  })

  it('2 with commitments whose hashes fit: the equations do not hold, and the exact verification says why', () => {
    assert.equal(between(fittedBallot(election, mallory, [[2]], random)), 'individual-proof wrong')
  })

  it('even 1, where the proofs do not show it', () => {
    assert.equal(between(fittedBallot(election, mallory, [[1]], random)), 'individual-proof wrong')
  })

  it('without a credential: a signature whose hash fits is found out by its equation', () => {
    assert.equal(between(withFittedSignature(good, random)), 'bad-signature wrong')
  })

  it('with any one number of any proof changed, and signed again', () => {
    const { answers } = good.ballot
    const [proofs] = answers[0]!.individualProofs
    for (const branch of [0, 1])
      for (const part of ['challenge', 'response'] as const) {
        const proof = { ...proofs![branch]!, [part]: modOrder(proofs![branch]![part] + 1n) }
        const individualProofs = [replaced(proofs!, branch, proof)]
        const ballot = signedBy(withAnswer(good.ballot, 0, { individualProofs }), alice.secret)
        const accelerator = withSignaturePoint(ballot, good.accelerator)
        assert.equal(between({ ballot, accelerator }), 'individual-proof wrong')
      }
  })
})

describe('errors that cancel', () => {
  /** A verifier without weights, which is to say with equal ones. */
  const EQUAL_WEIGHTS = { ...TOOLS, random: (length: number): Uint8Array => new Uint8Array(length).fill(1) }
  const found = (all: readonly BallotBeside[], tools = TOOLS): readonly string[] =>
    verifyAccelerated(asSent(all), tools)
  /** The signatures of two neighbours are never added up in one sum. */
  const withGoodBetween = (
    first: Omit<BallotBeside, 'election'>,
    last: Omit<BallotBeside, 'election'>,
  ): readonly BallotBeside[] => [{ election, ...first }, good, { election, ...last }]

  it('between two ballots pass a verifier without weights, and fail here', () => {
    const sent = withGoodBetween(withShiftedSignature(good, 5n), withShiftedSignature(other, -5n))
    assert.deepEqual(found(sent, EQUAL_WEIGHTS), ['right', 'right', 'right'])
    assert.deepEqual(found(sent), ['wrong', 'right', 'wrong'])
    assert.deepEqual(outcomes(sent), ['bad-signature wrong', 'valid right', 'bad-signature wrong'])
  })

  it('between two neighbours, whose signatures have one weight, fail: they are in different sums', () => {
    const sent = [withShiftedSignature(good, 5n), withShiftedSignature(other, -5n)].map((one) => {
      return { election, ...one }
    })
    for (const tools of [TOOLS, EQUAL_WEIGHTS]) assert.deepEqual(found(sent, tools), ['wrong', 'wrong'])
  })

  it('between two branches of a proof pass a verifier without weights, and fail here', () => {
    const [first, second] = good.ballot.answers[0]!.individualProofs[0]!
    const individualProofs = [
      [
        { ...first!, response: modOrder(first!.response + 5n) },
        { ...second!, response: modOrder(second!.response - 5n) },
      ],
    ]
    const ballot = signedBy(withAnswer(good.ballot, 0, { individualProofs }), alice.secret)
    const sent = [{ election, ballot, accelerator: withSignaturePoint(ballot, good.accelerator) }]
    assert.deepEqual(found(sent, EQUAL_WEIGHTS), ['right'])
    assert.deepEqual(found(sent), ['wrong'])
    assert.equal(codeOf(ballot), 'individual-proof')
  })

  it('pass whenever the weights are known beforehand: they come from the system, after everything is fixed', () => {
    const foreseen = (): Random => seeded('foreseen')
    // Those of three signatures, of which the first two share one, come before those of all branches.
    const weights = drawWeights(foreseen(), 2 + 3 * BRANCHES)
    const weight = (index: number): bigint =>
      BigInt(`0x${Buffer.from(weights.slice(32 * index, 32 * index + 32).reverse()).toString('hex')}`)
    const shift = modOrder(-5n * weight(0) * invert(weight(1), ORDER))
    const sent = withGoodBetween(withShiftedSignature(good, 5n), withShiftedSignature(other, shift))
    assert.deepEqual(found(sent, { ...TOOLS, random: foreseen() }), ['right', 'right', 'right'])
    assert.deepEqual(found(sent), ['wrong', 'right', 'wrong'])
  })

  it('asks for weights when all points are kept and all hashes compared, and not before', () => {
    const order: string[] = []
    const tools: BatchTools = {
      random: (length) => {
        order.push('weights')
        return TOOLS.random(length)
      },
      withBatch: (groups, random, work) =>
        withPlainBatch(groups, random, (batch) => {
          order.push('points and hashes')
          return work({
            ...batch,
            vanishes: (some) => {
              order.push('equations')
              return batch.vanishes(some)
            },
          })
        }),
    }
    assert.deepEqual(verifyAccelerated(asSent([good, other]), tools), ['right', 'right'])
    assert.deepEqual(order, ['points and hashes', 'equations', 'weights'])
  })
})

describe('T10 floods of ballots whose hashes fit', () => {
  it('are searched within a limit, and none of it changes what a ballot is', () => {
    const bad = { election, ...withFittedSignature(other, random) }
    const sent = Array.from({ length: 128 }, (_, index) => (index % 8 === 3 ? good : bad))
    let asked = 0
    const tools: BatchTools = {
      ...TOOLS,
      // As nodes verify, because BigInt takes twenty times longer.
      withBatch: (groups, random, work) =>
        arithmetic().withBatch(groups, random, (batch) =>
          work({
            ...batch,
            vanishes: (some) => {
              asked += some.length
              return batch.vanishes(some)
            },
          }),
        ),
    }
    assert.deepEqual(
      outcomes(sent, tools),
      sent.map((one) => (one === good ? 'valid right' : 'bad-signature wrong')),
    )
    assert.ok(asked <= MAX_SEARCH_PASSES * sent.length, `${asked}`)
    assert.ok(verifyAccelerated(asSent(sent), tools).includes('unknown'))
  })
})

describe('encodings', () => {
  it('of a ballot that are not canonical are nobody else than themselves: no accelerator fits them', () => {
    const [choice] = good.ballot.answers[0]!.choices
    const notCanonical = Uint8Array.from(Buffer.from(`7f${'ff'.repeat(30)}ee`, 'hex'))
    const ballot = signedBy(
      withAnswer(good.ballot, 0, { choices: [{ ...choice!, alpha: notCanonical }] }),
      alice.secret,
    )
    // y = p + 1 would be the neutral element.
    const accelerator = withSignaturePoint(
      ballot,
      withPoint(good.accelerator, 2, () => IDENTITY),
    )
    assert.equal(between({ ballot, accelerator }), 'point-malformed wrong')
    assert.throws(() => pointOf(notCanonical))
  })
})
