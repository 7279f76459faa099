import { strict as assert } from 'node:assert'
import * as fc from 'fast-check'
import { encodeMessage } from '../../../../consensus/message.ts'
import type { AuthenticMessage, Input } from '../../../../consensus/types.ts'
import { decodeWalRecord, encodeWalRecord } from '../../../../node/chain/validators/wal-record.ts'

const ID = 'ab'.repeat(32)
const message = {
  kind: 'prepare',
  signed: {
    statement: { kind: 'prepare', height: 5, round: 2, blockId: ID },
    validator: 3,
    signature: new Uint8Array(64).fill(7),
  },
} as unknown as AuthenticMessage

const INPUTS: readonly Input[] = [
  { type: 'work' },
  { type: 'timeout', round: 7 },
  { type: 'blockBuilt', round: 2, blockId: ID },
  { type: 'blockChecked', blockId: ID, isValid: true },
  { type: 'blockChecked', blockId: ID, isValid: false },
  { type: 'message', message },
  { type: 'message', message, isLate: true },
]

describe('a record of the WAL', () => {
  for (const input of INPUTS) {
    const name = 'isLate' in input ? 'late message' : input.type
    it(`gives back the input ${name}, with and without a block`, () => {
      const block = Uint8Array.of(1, 2, 3)
      assert.deepEqual(decodeWalRecord(encodeWalRecord({ input })), { ok: true, value: { input } })
      assert.deepEqual(decodeWalRecord(encodeWalRecord({ input, block })), {
        ok: true,
        value: { input, block },
      })
    })
  }

  it('begins with the number of its input: 0 to 4 are those of the first release', () => {
    assert.deepEqual(
      INPUTS.map((input) => encodeWalRecord({ input })[0]),
      [0, 4, 2, 3, 3, 1, 5],
    )
  })

  it('is refused, never thrown at, when its bytes are anything else', async () => {
    const records = INPUTS.map((input) => encodeWalRecord({ input }))
    await fc.assert(
      fc.property(fc.nat(), fc.nat(), fc.integer({ min: 1, max: 255 }), (which, at, flip) => {
        const bytes = records[which % records.length]!.slice()
        bytes[at % bytes.length]! ^= flip
        const decoded = decodeWalRecord(bytes)
        if (decoded.ok) assert.deepEqual(encodeWalRecord(decoded.value), bytes)
      }),
      { numRuns: 300 },
    )
    assert.equal(decodeWalRecord(new Uint8Array(0)).ok, false)
    assert.equal(decodeWalRecord(encodeMessage(message)).ok, false)
  })
})
