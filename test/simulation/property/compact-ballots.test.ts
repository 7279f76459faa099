import { strict as assert } from 'node:assert'
import {
  ByteListType,
  ByteVectorType,
  ContainerType,
  ListCompositeType,
  UintBigintType,
  VectorCompositeType,
} from '@chainsafe/ssz'
import * as fc from 'fast-check'
import { equalBytes } from '../../../core/base/bytes.ts'
import { ORDER } from '../../../core/crypto/group.ts'
import { decodeBallot, encodeBallot } from '../../../core/election/formats/ballot-ssz.ts'
import { MAX_CHOICES, MAX_QUESTIONS, MAX_UUID_LENGTH } from '../../../core/election/limits.ts'
import type { Ballot } from '../../../core/election/types.ts'

/** docs/specification/transactions.md's compact form, by the library alone. */
const PROOF = new ContainerType({ challenge: new UintBigintType(32), response: new UintBigintType(32) })
const PAIR = new VectorCompositeType(PROOF, 2)
const POINT = new ByteVectorType(32)
const ANSWER = new ContainerType({
  choices: new ListCompositeType(new ContainerType({ alpha: POINT, beta: POINT, proofs: PAIR }), MAX_CHOICES),
  overallProof: new ListCompositeType(PROOF, MAX_CHOICES + 2),
  blankProof: new ListCompositeType(PAIR, 1),
})
const BALLOT = new ContainerType({
  uuid: new ByteListType(MAX_UUID_LENGTH),
  electionHash: POINT,
  credential: POINT,
  answers: new ListCompositeType(ANSWER, MAX_QUESTIONS),
  signature: PROOF,
})

const PLAIN = { noNullPrototype: true }
const scalar = fc.bigInt({ min: 0n, max: ORDER - 1n })
const proof = fc.record({ challenge: scalar, response: scalar }, PLAIN)
const pair = fc.array(proof, { minLength: 2, maxLength: 2 })
const point = fc.uint8Array({ minLength: 32, maxLength: 32 })
const answer = fc
  .array(fc.tuple(fc.record({ alpha: point, beta: point }, PLAIN), pair), { maxLength: 3 })
  .chain((choices) =>
    fc.record(
      {
        choices: fc.constant(choices.map(([choice]) => choice)),
        individualProofs: fc.constant(choices.map(([, proofs]) => proofs)),
        overallProof: fc.array(proof, { maxLength: 4 }),
        blankProof: pair,
      },
      { requiredKeys: ['choices', 'individualProofs', 'overallProof'], ...PLAIN },
    ),
  )
const ballot: fc.Arbitrary<Ballot> = fc.record(
  {
    uuid: fc.string({ maxLength: MAX_UUID_LENGTH }).map((text) => text.replace(/[^a-zA-Z0-9]/g, 'x')),
    electionHash: point,
    credential: point,
    answers: fc.array(answer, { maxLength: 3 }),
    signature: proof,
  },
  PLAIN,
)

/** Whether the library reads the bytes, and writes the same again. */
function isCanonical(bytes: Uint8Array): boolean {
  try {
    return equalBytes(BALLOT.serialize(BALLOT.deserialize(bytes)), bytes)
  } catch {
    return false
  }
}

describe('the compact form of ballots', () => {
  it('is read back as it was written', async () => {
    await fc.assert(
      fc.property(ballot, (written) => {
        const bytes = encodeBallot(written)
        const read = decodeBallot(bytes)
        assert.deepEqual(read, { ok: true, value: written })
      }),
      { numRuns: 200 },
    )
  })

  it('T05 is taken where the SSZ library writes the same bytes again, and nowhere else', async () => {
    const changes = fc.array(fc.tuple(fc.nat(), fc.oneof(fc.nat(255), fc.constantFrom(0, 4, 12, 136))), {
      minLength: 1,
      maxLength: 2,
    })
    let taken = 0
    await fc.assert(
      fc.property(
        ballot,
        changes,
        fc.integer({ min: -70, max: 70 }),
        fc.boolean(),
        (written, all, more, isCut) => {
          let bytes = encodeBallot(written)
          if (isCut) {
            const resized = new Uint8Array(Math.max(0, bytes.length + more))
            resized.set(bytes.subarray(0, resized.length))
            bytes = resized
          } else {
            // Offsets lie at the beginnings of parts: these are what there is to get wrong.
            const places = [0, 68, 136 + written.uuid.length]
            for (const [where, byte] of all)
              bytes[(where % 3 === 0 ? where : places[where % 3]! + (where % 24)) % bytes.length] = byte
          }
          const read = decodeBallot(bytes)
          if (read.ok) taken++
          // What is wrong with a value may be found before what is wrong with the form.
          const isOfValue = !read.ok && /scalar|text/.test(read.error.detail)
          assert.ok(
            isCanonical(bytes) ? read.ok || isOfValue : !read.ok,
            read.ok ? 'taken' : read.error.detail,
          )
        },
      ),
      { numRuns: 2000 },
    )
    assert.ok(taken > 0, 'some changes are in values')
  })
})
