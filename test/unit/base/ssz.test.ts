import { strict as assert } from 'node:assert'
import { AssertionFailure } from '../../../core/base/assert.ts'
import { toHex } from '../../../core/base/bytes.ts'
import { unwrap } from '../../../core/base/result.ts'
import { checkedCodecOf, codecOf, type SszCodec, type SszSchema } from '../../../core/base/ssz/codec.ts'
import {
  BYTES32,
  bytesUpTo,
  container,
  listOf,
  oneOf,
  optional,
  SAFE_UINT64,
  textUpTo,
  UINT16,
  UINT64,
} from '../../../core/base/ssz/schema.ts'

interface Guest {
  readonly name: string
  readonly meal: 'fish' | 'soup'
  readonly key?: Uint8Array
  readonly seats: readonly number[]
}

const GUEST: SszSchema<Guest> = container({
  name: textUpTo(3),
  meal: oneOf('meal', ['fish', 'soup'], 1),
  key: optional(BYTES32),
  seats: listOf(UINT16, 2),
})
const guests: SszCodec<Guest> = codecOf(GUEST, 100)
const checked: SszCodec<Guest> = checkedCodecOf('guest', GUEST, 100)
const ANN: Guest = { name: 'Ann', meal: 'soup', seats: [7, 8] }

describe('SSZ schemas', () => {
  it('encode a record as the specification says, and decode it to an equal value', () => {
    assert.equal(toHex(guests.encode(ANN)), `0d000000021000000010000000${toHex(Buffer.from('Ann'))}07000800`)
    for (const guest of [ANN, { ...ANN, key: new Uint8Array(32).fill(1) }])
      assert.deepEqual(unwrap(guests.decode(guests.encode(guest))), guest)
  })

  it('read a number above 2^53, as all releases do', () => {
    assert.equal(unwrap(codecOf(UINT64, 8).decode(Uint8Array.of(0, 0, 0, 0, 0, 0, 0, 1))), 2 ** 56)
  })

  it('refuse an unknown number, a text that is not UTF-8, and an inexact number', () => {
    const refusal = <V>(codec: SszCodec<V>, bytes: Uint8Array): string | undefined => {
      const decoded = codec.decode(bytes)
      return decoded.ok ? undefined : decoded.error.detail
    }
    assert.equal(refusal(codecOf(oneOf('meal', ['fish']), 1), Uint8Array.of(1)), 'no meal is numbered 1')
    assert.equal(refusal(codecOf(textUpTo(1), 1), Uint8Array.of(255)), 'a text is not UTF-8')
    assert.equal(
      refusal(codecOf(SAFE_UINT64, 8), Uint8Array.of(0, 0, 0, 0, 0, 0, 0, 1)),
      'a number is out of range',
    )
  })

  it('assert the limits of a value in a checked codec', () => {
    assert.deepEqual(checked.encode(ANN), guests.encode(ANN))
    for (const wrong of [
      { name: 'Anna' },
      { key: new Uint8Array(31) },
      { seats: [1, 2, 3] },
      { seats: [2 ** 16] },
      { seats: [-1] },
    ])
      assert.throws(() => checked.encode({ ...ANN, ...wrong }), AssertionFailure, JSON.stringify(wrong))
    const four = checkedCodecOf('note', bytesUpTo(9), 4)
    assert.equal(four.encode(new Uint8Array(4)).length, 4)
    assert.throws(() => four.encode(new Uint8Array(5)), AssertionFailure)
  })
})
