/**
 * Pins the bytes of return codes, and follows docs/specification/return-codes.md step by step without the
 * product's code.
 */
import { strict as assert } from 'node:assert'
import { toHex } from '../../../core/base/bytes.ts'
import { GENERATOR, modOrder } from '../../../core/crypto/group.ts'
import { sha256Hex } from '../../../core/crypto/hash.ts'
import { computeDigits } from '../../../core/election/return-codes/digits.ts'
import { makeEnvelopes } from '../../../core/election/return-codes/envelopes.ts'
import { proveShare } from '../../../core/election/return-codes/key.ts'
import { anElection, seeded } from '../../support/election/builders.ts'
import {
  aDealtKey,
  anEnvelopeSubject,
  aPlainAnswer,
  hashOf,
  lineText,
  NETWORK_ID,
  PRINTERS_SECRET,
  plainDigits,
  plainPoint,
  pointOf,
  sheetOf,
  textOf,
  times,
} from '../../support/election/envelopes.ts'

const LETTER = {
  '0|choice|0': '1812',
  '0|choice|1': '5257',
  '0|count|0': '2203',
  '1|choice|0': '3691',
  '1|choice|1': '3552',
  '1|choice|2': '1927',
  '1|choice|3': '4662',
  '1|count|1': '7857',
  '1|count|2': '2397',
}
const KEY_HASH = '5d111eca73192dafa894337a6acf0cbf5dadf1542dfee3c66113cf1b6b959a32'
const ANSWER_HASH = '50a76bdff36d1379679a9f210c359e3106ff382f99210bb6ed5d2228bca8d676'
const MEMBER_HASH = '2622f4bc06432446d744accb73422a8a84876ab1b6c5a9a0a8a25297dcc03c9e'

function theVector() {
  const election = anElection()
  const dealt = aDealtKey(election.uuid, 3, 2)
  const answers = [
    [0, 1],
    [0, 1, 0, 1],
  ]
  return { ...dealt, ...anEnvelopeSubject(election, dealt.key, answers), uuid: election.uuid }
}

describe('the vector of return codes', () => {
  it('has these digits on the letter', () => {
    const sheet = sheetOf(theVector().asked)
    const plain = Object.keys(LETTER).map((line) =>
      plainDigits(times(plainPoint(lineText(sheet, line)), PRINTERS_SECRET)),
    )
    assert.deepEqual(computeDigits(PRINTERS_SECRET, sheet), plain)
    assert.deepEqual(plain, Object.values(LETTER))
  })

  it('has this key, whose shares lie on its polynomial', () => {
    const { key, decryptions, uuid } = theVector()
    const [constant, linear] = key.coefficients.map(pointOf)
    assert.ok(constant!.equals(times(GENERATOR, PRINTERS_SECRET)))
    for (const [i, decryption] of decryptions.entries()) {
      const points = `${toHex(key.ephemeral)}|${textOf(times(pointOf(key.ephemeral), decryption))}`
      const pad = hashOf(`psephos/return-share/1|${toHex(NETWORK_ID)}|${uuid}|${i + 1}|${points}`)
      const share = modOrder(key.shares[i]! - BigInt(`0x${pad}`))
      assert.ok(times(GENERATOR, share).equals(constant!.add(times(linear!, BigInt(i + 1)))))
    }
    const points = [...key.coefficients, key.ephemeral].map((point) => toHex(point))
    assert.equal(hashOf([...points, ...key.shares].join()), KEY_HASH)
  })

  it("has this answer of a member, and this proof of the member's share", () => {
    const { asked, shares, uuid } = theVector()
    const answer = makeEnvelopes(asked, 2, shares[1]!, seeded('answer'))
    assert.equal(toHex(answer), toHex(aPlainAnswer(asked, 2, shares[1]!, seeded('answer'))))
    const proof = proveShare({ networkId: NETWORK_ID, uuid, index: 2 }, shares[1]!, seeded('proof'))
    assert.deepEqual([sha256Hex(answer), sha256Hex(proof)], [ANSWER_HASH, MEMBER_HASH])
  })
})
