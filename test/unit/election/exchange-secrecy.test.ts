/** Who can tell whose credential is whose after an exchange: a threshold of trustees, and nobody else. */
import { strict as assert } from 'node:assert'
import { equalBytes } from '../../../core/base/bytes.ts'
import { encodePoints, GENERATOR, modOrder, multiply, POINT_BYTES } from '../../../core/crypto/group.ts'
import { decodePoint } from '../../../core/crypto/points.ts'
import { randomScalar } from '../../../core/crypto/random.ts'
import { createExchangeBallot } from '../../../core/election/exchange/ballot.ts'
import { exchangeQuestion } from '../../../core/election/exchange/exchange.ts'
import { createAnyElection } from '../../../core/election/formats/election-json.ts'
import { isNumbersAnswer } from '../../../core/election/question-types.ts'
import type { EncodedCiphertext } from '../../../core/election/types.ts'
import { publicCredential } from '../../../core/election/voters/credentials.ts'
import { byDepth } from '../../support/basics/depth.ts'
import { anElection, seeded } from '../../support/election/builders.ts'
import { collectNumbersRows, createShuffle } from '../../support/election/plain-mixing.ts'
import {
  type CorruptTrustee,
  guesses,
  HUNCHES,
  type SpyKnowledge,
  traces,
} from '../../support/ledger/exchange-spy.ts'

/** Three of four trustees can decrypt. The first three shuffle. */
const [TRUSTEES, THRESHOLD] = [4, 3]
const VOTERS = 10
const EXCHANGES = byDepth(6, 20)

interface Held {
  readonly seen: SpyKnowledge
  readonly trustees: readonly CorruptTrustee[]
  /** The credential of each voter. */
  readonly credentials: readonly Uint8Array[]
}

/** Holds an exchange with the shuffles of the product. */
function anExchange(seed: string): Held {
  const random = seeded(seed)
  const polynomial = Array.from({ length: THRESHOLD }, () => randomScalar(random))
  const shareOf = (number: bigint): bigint =>
    polynomial.reduceRight((sum, coefficient) => modOrder(sum * number + coefficient), 0n)
  const trustees = Array.from({ length: TRUSTEES }, (_, i) => ({
    number: i + 1,
    share: shareOf(BigInt(i + 1)),
    replay: () => seeded(`${seed}, trustee ${i + 1}`),
  }))
  const { uuid } = anElection()
  const question = exchangeQuestion({ election: uuid, weight: 1n, group: 0, groups: 1, isReserve: false })
  const secret = shareOf(0n)
  const election = createAnyElection({
    ...anElection({ publicKey: multiply(GENERATOR, secret) }),
    questions: [question],
  })
  const credentials = Array.from({ length: VOTERS }, () => publicCredential(randomScalar(random)))
  const ballots = credentials.map((credential) =>
    createExchangeBallot(election, randomScalar(random), credential, random),
  )
  const stages: (readonly EncodedCiphertext[])[] = [...collectNumbersRows([question], ballots)]
  const shufflers = trustees.slice(0, THRESHOLD)
  for (const { replay } of shufflers)
    stages.push(...createShuffle(election, [stages.at(-1)!], replay()).ciphertexts)
  const decrypted = stages.at(-1)!.map(({ alpha, beta }) => {
    const [a, b] = [decodePoint(alpha), decodePoint(beta)]
    assert(a.ok && b.ok)
    return b.value.subtract(multiply(a.value, secret))
  })
  const encoded = encodePoints(decrypted)
  const seen = {
    ballots: ballots.flatMap(({ answers: [answer] }) =>
      answer !== undefined && isNumbersAnswer(answer) ? [answer.choices] : [],
    ),
    stages,
    shufflers: shufflers.map(({ number }) => number),
    credentials: decrypted.map((_, i) => encoded.slice(i * POINT_BYTES, (i + 1) * POINT_BYTES)),
  }
  return { seen, trustees, credentials }
}

/** How many credentials the spy guesses right with the help of these trustees, by each hunch. */
function hits({ seen, trustees, credentials }: Held, numbers: readonly number[]): readonly number[] {
  const found = traces(
    seen,
    trustees.filter(({ number }) => numbers.includes(number)),
  )
  return Object.values(HUNCHES).map((hunch) => {
    const guessed = guesses(seen, found, hunch)
    return credentials.filter((credential, voter) => equalBytes(credential, guessed[voter]!)).length
  })
}

describe('T41 after an exchange, whose credential is whose', () => {
  const all = Object.keys(HUNCHES).map(() => VOTERS)
  let held: readonly Held[] = []
  before(() => {
    held = Array.from({ length: EXCHANGES }, (_, i) => anExchange(`exchange ${i}`))
  })

  for (const trustees of [[], [1, 2], [1, 3], [2, 3], [3, 4]])
    it(`is only guessed by all registrars with ${trustees.length === 0 ? 'no trustee' : `trustees ${trustees.join(' and ')}`}, as if by chance`, () => {
      const right = held.map((one) => hits(one, trustees))
      for (const [i, name] of Object.keys(HUNCHES).entries()) {
        const sum = right.reduce((total, one) => total + one[i]!, 0)
        // One of ten is right by chance. A sum of five deviations more happens once in a million tests.
        assert.ok(sum < EXCHANGES + 5 * Math.sqrt(EXCHANGES), `${name}: ${sum} of ${EXCHANGES * VOTERS}`)
      }
    })

  for (const trustees of [
    [1, 2, 3],
    [2, 3, 4],
    [1, 2, 3, 4],
  ])
    it(`is known to trustees ${trustees.join(', ')}, who can decrypt, together with a registrar`, () => {
      for (const one of held.slice(0, 3)) assert.deepEqual(hits(one, trustees), all)
    })

  it('is known to those who made all shuffles, even without their shares', () => {
    for (const one of held.slice(0, 3)) {
      const trustees = one.trustees.map((trustee) => ({ ...trustee, share: 1n }))
      assert.deepEqual(hits({ ...one, trustees }, [1, 2, 3]), all)
    }
  })
})
