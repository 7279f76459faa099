import { strict as assert } from 'node:assert'
import { bytesToHex } from '@noble/hashes/utils.js'
import {
  compareBytes,
  concat,
  equalBytes,
  fromBase64,
  fromHex,
  readBase64,
  splitToHex,
  toBase64,
  toHex,
  writeBase64,
} from '../../../core/base/bytes.ts'
import { TextBuffer } from '../../../core/base/text-buffer.ts'

function withoutBuffer<T>(run: () => T): T {
  const original = Object.getOwnPropertyDescriptor(globalThis, 'Buffer')!
  Reflect.deleteProperty(globalThis, 'Buffer')
  try {
    return run()
  } finally {
    Object.defineProperty(globalThis, 'Buffer', original)
  }
}

describe('texts of bytes', () => {
  const samples = Array.from({ length: 70 }, (_, length) =>
    Uint8Array.from({ length }, (_, index) => (index * 89 + length * 31) % 256),
  )

  it('are the same with and without Node, and read back', () => {
    for (const bytes of samples) {
      assert.equal(toHex(bytes), bytesToHex(bytes))
      assert.equal(toBase64(bytes), writeBase64(bytes))
      assert.deepEqual(fromHex(toHex(bytes)), bytes)
      assert.deepEqual(fromBase64(toBase64(bytes)), bytes)
      assert.deepEqual(readBase64(toBase64(bytes)), bytes)
    }
  })

  it('have one character or two digits for each byte, with and without Buffer', () => {
    const bytes = Uint8Array.from({ length: 256 }, (_, byte) => byte)
    const text = String.fromCharCode(...bytes)
    const create = (): readonly [TextBuffer, readonly string[]] => [
      new TextBuffer(257),
      splitToHex(bytes.subarray(250), 2),
    ]

    for (const [buffer, digits] of [create(), withoutBuffer(create)]) {
      assert.deepEqual(digits, ['fafb', 'fcfd', 'feff'])
      assert.equal(buffer.write(text, 1), 257)
      assert.deepEqual(buffer.start(257), concat(Uint8Array.of(0), bytes))
      assert.equal(buffer.read(2, 257), text.slice(1))
      assert.throws(() => buffer.write(text, 2), /fits its buffer/)
      assert.throws(() => buffer.start(258), RangeError)
    }
  })

  it('are refused in base64 unless they are the only encoding of their bytes', () => {
    const characters = [...'ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/-_= \né']
    for (const start of ['', 'Q', 'QU', 'QUJ', 'QUJD', 'QUJDR', 'QUJDRE'])
      for (const text of characters.map((last) => start + last)) {
        const bytes = new Uint8Array(Buffer.from(text, 'base64'))
        assert.deepEqual(fromBase64(text), toBase64(bytes) === text ? bytes : undefined, text)
      }
  })

  it('are those of a part where the bytes are a part of others', () => {
    const part = Uint8Array.of(1, 254, 2, 3, 253, 4).subarray(1, 5)
    assert.equal(toHex(part), 'fe0203fd')
    assert.equal(toBase64(part), '/gID/Q')
  })
})

describe('the order of bytes', () => {
  it('is that of their first difference, then that of their lengths, whatever their number', () => {
    for (const length of [1, 32, 127, 128, 600]) {
      const bytes = new Uint8Array(length).fill(7)
      const larger = Uint8Array.from(bytes).fill(8, length - 1)
      assert.equal(compareBytes(bytes, Uint8Array.from(bytes)), 0)
      assert.ok(compareBytes(bytes, larger) < 0 && compareBytes(larger, bytes) > 0)
      assert.ok(
        compareBytes(bytes, concat(bytes, bytes)) < 0 && compareBytes(larger, concat(bytes, bytes)) > 0,
      )
      assert.ok(equalBytes(bytes, Uint8Array.from(bytes)) && !equalBytes(bytes, larger))
    }
  })
})
