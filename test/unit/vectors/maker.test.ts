/**
 * The bytes of a signature that covers a register, written out as docs/specification/rolls.md states them.
 */
import { strict as assert } from 'node:assert'
import { createHash } from 'node:crypto'
import { toHex, utf8 } from '../../../core/base/bytes.ts'
import { unwrap } from '../../../core/base/result.ts'
import { sealFingerprint } from '../../../core/election/voters/seal.ts'
import { decodeTransaction, encodeTransaction } from '../../../core/ledger/transactions/transaction-ssz.ts'

const filled = (byte: number, length = 32): Uint8Array => new Uint8Array(length).fill(byte)
const hash = (text: string): string => createHash('sha256').update(text).digest('hex')
const uuid = 'Bridge1Vote2345'

describe('the bytes of a signature that covers a register', () => {
  const plain = {
    kind: 'rollSignature',
    uuid,
    registrar: filled(1),
    rollHash: filled(2),
    signature: filled(9, 64),
  } as const

  it('begin with 37, and end their fixed part with the fingerprint', () => {
    const transaction = { ...plain, step: 258, spares: [7], fingerprint: filled(3) }
    const fixed = ['6c000000', '01'.repeat(32), '02'.repeat(32), '02010000', '7b000000', '03'.repeat(32)]
    const bytes = encodeTransaction(transaction)
    assert.equal(toHex(bytes), ['25', '09'.repeat(64), ...fixed, toHex(utf8(uuid)), '07000000'].join(''))
    assert.deepEqual(unwrap(decodeTransaction(bytes)), transaction)
  })

  it('have that form also at step 0 and with a fingerprint of zeros, and never without a fingerprint', () => {
    const all = [plain, { ...plain, step: 1 }, { ...plain, fingerprint: filled(0) }]
    assert.deepEqual(
      all.map((one) => encodeTransaction(one)[0]),
      [4, 23, 37],
    )
    for (const one of all) assert.deepEqual(unwrap(decodeTransaction(encodeTransaction(one))), one)
  })

  it("name a hash of the election, the roll, the register's lines and its seal", () => {
    const register = {
      uuid,
      isWeighted: false,
      roll: 'ab'.repeat(32),
      lines: [{ credential: filled(4), owner: 'ada' }],
    }
    const digest = hash(`seal-lines|${uuid}|0|${register.roll}|${hash(`seal-line|${'04'.repeat(32)}|ada`)}`)
    assert.equal(
      toHex(sealFingerprint(register, filled(5, 64), filled(2))),
      hash(`psephos/sealed-register/1|${uuid}|${'02'.repeat(32)}|${digest}|${'05'.repeat(64)}`),
    )
  })
})
