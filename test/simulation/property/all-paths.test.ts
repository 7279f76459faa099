/**
 * Every fast path gets the same hostile elections and ballots, and must decide like plain arithmetic on one
 * ballot.
 */
import { strict as assert } from 'node:assert'
import * as fc from 'fast-check'
import { fromUtf8, toHex, utf8 } from '../../../core/base/bytes.ts'
import type { GroupArithmetic } from '../../../core/crypto/arithmetic.ts'
import { sha256 } from '../../../core/crypto/hash.ts'
import { createPlainArithmetic } from '../../../core/crypto/plain-arithmetic.ts'
import { EncodedBallot } from '../../../core/election/ballots/encoded-ballot.ts'
import { ballotId, ballotIdOf } from '../../../core/election/ballots/tracker.ts'
import { verifyAnyBallots, verifyBallots } from '../../../core/election/ballots/verify-ballot.ts'
import { accelerateBallot } from '../../../core/election/batch-verification/accelerate.ts'
import {
  ballotPlan,
  concatBallotValues,
  isRecord,
  planBallots,
} from '../../../core/election/batch-verification/batch-plan.ts'
import { verifySentBallots } from '../../../core/election/batch-verification/verify-accelerated.ts'
import { decodeAnyBallot, encodeAnyBallot } from '../../../core/election/formats/ballot-bytes.ts'
import { ballotJson, parseBallot } from '../../../core/election/formats/ballot-json.ts'
import { encodeBallot } from '../../../core/election/formats/ballot-ssz.ts'
import type { Ballot, Election } from '../../../core/election/types.ts'
import { byDepth } from '../../support/basics/depth.ts'
import { seeded } from '../../support/election/builders.ts'
import {
  aHostileElection,
  aMarkedElection,
  hostileBallots,
  otherRecords,
  otherTexts,
} from '../../support/election/hostile.ts'
import { everyKernel } from '../../support/election/kernels.ts'

const PLAIN = createPlainArithmetic()
const KERNELS = await everyKernel()

/** A ballot with what the plain path says about it. */
interface Judged {
  readonly ballot: Ballot
  readonly encoded: Uint8Array
  readonly isValid: boolean
  readonly id: string
  /** Its own accelerator if one can be computed, otherwise that of a valid ballot. */
  readonly accelerator: Uint8Array
}

function judge(election: Election, ballots: readonly Ballot[], by: GroupArithmetic): readonly Judged[] {
  const accelerators = ballots.map((ballot) => accelerateBallot(election, ballot))
  return ballots.map((ballot, index) => {
    const made = [accelerators[index]!, accelerators[0]!].find((one) => one.ok)
    assert.ok(made?.ok, 'the first ballot has an accelerator')
    const isValid = verifyBallots(election, [ballot], by)[0]!.ok
    const id = toHex(sha256(ballotJson(ballot)))
    return { ballot, encoded: encodeBallot(ballot), isValid, id, accelerator: made.value }
  })
}

/** The paths of a node: ballots that stay in their bytes, and ids that are hashed from these. */
function compareEncoded(election: Election, all: readonly Judged[], dice: number): void {
  for (const { ballot, encoded, isValid, id } of all) {
    assert.equal(toHex(ballotIdOf(election, { ...ballot }, encoded)), id, 'id from the bytes')
    const read = EncodedBallot.read(encoded, 0, () => election)
    assert.ok(read !== undefined || !isValid, 'a valid ballot stays in its bytes')
    if (read === undefined) continue
    assert.deepEqual([toHex(ballotId(read)), verifyAnyBallots(election, [read])[0]!.ok], [id, isValid])
  }
  const [good] = all as [Judged]
  for (const bytes of [...otherRecords(election, good.encoded, dice), utf8(ballotJson(good.ballot))]) {
    const [read, decoded] = [EncodedBallot.read(bytes, 0, () => election), decodeAnyBallot(bytes)]
    assert.ok(decoded.ok || read === undefined, 'the decoder takes what the fast path takes')
    if (!decoded.ok) continue
    assert.deepEqual(encodeAnyBallot(decoded.value), bytes, 'a ballot has one compact form')
    assert.notEqual(toHex(ballotId(decoded.value)), good.id, 'other bytes have another id')
    if (read !== undefined) assert.deepEqual(ballotId(read), ballotId(decoded.value))
  }
}

/** The paths for compact forms: all ballots together, exactly and with accelerators. */
function compareRecords(election: Election, all: readonly Judged[], name: string, by: GroupArithmetic): void {
  const expected = all.map(({ isValid }) => isValid)
  const ballots = all.map(({ ballot }) => ballot)
  const exact = verifyBallots(election, ballots, by).map(({ ok }) => ok)
  assert.deepEqual(exact, expected, `${name}, together`)
  const sent = all.map(({ encoded, accelerator }) => ({ election, encoded, accelerator }))
  const outcomes = verifySentBallots(sent, { withBatch: by.withBatch, random: seeded('weights') })
  const found = outcomes.map(({ verdict, accelerator }) => [verdict.ok, accelerator === 'right'])
  const both = expected.map((isValid) => [isValid, isValid])
  assert.deepEqual(found, both, `${name}, accelerated`)
  const plan = ballotPlan(election)
  for (const { encoded, id } of all)
    if (isRecord(plan, encoded)) assert.equal(toHex(by.hashText(plan, encoded)), id, `${name}, id`)
}

/** The paths of an audit: texts without hints and with them. */
function compareTexts(
  election: Election,
  all: readonly Judged[],
  dice: number,
  name: string,
  by: GroupArithmetic,
): void {
  const [good] = all as [Judged]
  const others = otherTexts(ballotJson(good.ballot), dice)
  for (const text of others) assert.ok(!parseBallot(fromUtf8(text) ?? '').ok, 'a ballot has one text')
  const texts = [...all.map(({ ballot }) => utf8(ballotJson(ballot))), ...others]
  const expected = texts.map((_, index) => all[index]?.isValid ?? false)
  const [plan, key] = [planBallots(election, concatBallotValues), election.publicKey]
  const weighted = texts.map((text) => ({ text, weight: 1n }))
  assert.deepEqual(by.proveTexts(plan, key, weighted).isProven, expected, `${name}, texts`)
  const hinted = by.readTexts(plan, texts).map((bytes, index) => {
    if (bytes === undefined) return false
    const records = [{ bytes, eighths: (all[index] ?? good).accelerator }]
    return by.withBatch([{ plan, key, records }], seeded('weights'), (batch) => {
      return batch.isFaithful[0] === true && batch.vanishes([0])
    })
  })
  assert.deepEqual(hinted, expected, `${name}, hinted`)
}

function comparePaths(election: Election, dice: number, plain: GroupArithmetic): void {
  const ballots = hostileBallots(election, dice).filter((one) => decodeAnyBallot(encodeBallot(one)).ok)
  const all = judge(election, ballots, plain)
  assert.ok(all[0]!.isValid && all.at(-1)!.isValid, 'honest ballots are valid')
  compareEncoded(election, all, dice)
  for (const [name, by] of KERNELS) {
    compareRecords(election, all, name, by)
    compareTexts(election, all, dice, name, by)
  }
  if (plain === PLAIN) compareRecords(election, all.slice(0, 3), 'plain', PLAIN)
}

describe('all paths that verify a ballot', () => {
  it('T43 give the same verdicts and ids, whatever the administrator and the voters choose', async () => {
    const property = fc.property(aHostileElection, fc.nat(), (election, dice) =>
      comparePaths(election, dice, PLAIN),
    )
    await fc.assert(property, { numRuns: byDepth(2, 4), endOnFailure: true })
  })

  it('give the same verdicts and ids if the uuid is a mark of the batch plan', () => {
    // This election has many answers, for which plain arithmetic is slow.
    comparePaths(aMarkedElection(), 1, [...KERNELS.values()][0]!)
  })
})
