import assert from 'node:assert/strict'
import {
  MAX_ACT_HEIGHTS,
  MAX_BATCH_BYTES,
  MAX_BATCH_TRANSACTIONS,
  MAX_BLOCK_BYTES,
  MAX_BLOCKS_PER_REQUEST,
  MAX_CERTIFICATE_BYTES,
  MAX_CONSENSUS_MESSAGE_BYTES,
  MAX_DETAIL_BYTES,
  MAX_HEADER_BYTES,
  MAX_IDS_PER_REQUEST,
  MAX_PROOF_BYTES,
  MAX_TRANSACTION_BYTES,
  MAX_UUID_BYTES,
  MAX_VALIDATOR_KEYS,
} from '../../../network/limits.ts'
import {
  decodeBlocksRequest,
  decodeCertifiedBlock,
  decodeEnvelope,
  decodeLightBlock,
  decodeStatus,
  encodeBlocksRequest,
  encodeCertifiedBlock,
  encodeEnvelope,
  encodeLightBlock,
  encodeStatus,
} from '../../../network/messages/blocks.ts'
import {
  type CertifiedHead,
  decodeBallotRequest,
  decodeCertifiedResponse,
  decodeHeights,
  decodeUuid,
  encodeBallotRequest,
  encodeCertifiedResponse,
  encodeHeights,
  encodeUuid,
} from '../../../network/messages/queries.ts'
import {
  decodeIds,
  decodeOutcomes,
  decodeTransactionBatch,
  encodeIds,
  encodeOutcomes,
  encodeTransactionBatch,
} from '../../../network/messages/transactions.ts'

const bytes = (length: number, fill = 7): Uint8Array => new Uint8Array(length).fill(fill)
const HASH = bytes(32)
const HEAD: CertifiedHead = { header: bytes(10), certificate: bytes(10) }

/** What a limit admits, and what is one past it. */
const LIMITS: readonly (readonly [
  string,
  (past: number) => Uint8Array,
  (bytes: Uint8Array) => { ok: boolean },
])[] = [
  [
    'a transaction',
    (past) => encodeTransactionBatch([{ bytes: bytes(MAX_TRANSACTION_BYTES + past) }]),
    decodeTransactionBatch,
  ],
  [
    'the transactions of a batch',
    (past) => encodeTransactionBatch(Array(MAX_BATCH_TRANSACTIONS + past).fill({ bytes: bytes(0) })),
    decodeTransactionBatch,
  ],
  ['ids', (past) => encodeIds(Array(MAX_IDS_PER_REQUEST + past).fill(HASH)), decodeIds],
  [
    'a block',
    (past) => encodeEnvelope({ message: bytes(1), block: bytes(MAX_BLOCK_BYTES + past) }),
    decodeEnvelope,
  ],
  [
    'a consensus message',
    (past) => encodeEnvelope({ message: bytes(MAX_CONSENSUS_MESSAGE_BYTES + past) }),
    decodeEnvelope,
  ],
  [
    'a certificate',
    (past) =>
      encodeCertifiedBlock({
        block: bytes(1),
        certificate: bytes(MAX_CERTIFICATE_BYTES + past),
      }),
    decodeCertifiedBlock,
  ],
  [
    'the keys of a set',
    (past) =>
      encodeLightBlock({
        header: bytes(1),
        certificate: bytes(1),
        validators: Array(MAX_VALIDATOR_KEYS + past).fill(HASH),
        nextValidators: [],
      }),
    decodeLightBlock,
  ],
  [
    'a proof',
    (past) => encodeCertifiedResponse({ head: HEAD, proof: bytes(MAX_PROOF_BYTES + past) }),
    decodeCertifiedResponse,
  ],
  [
    'a header',
    (past) =>
      encodeCertifiedResponse({
        head: { ...HEAD, header: bytes(MAX_HEADER_BYTES + past) },
        proof: bytes(0),
      }),
    decodeCertifiedResponse,
  ],
  [
    'the heights with acts of an election',
    (past) => encodeHeights(Array.from({ length: MAX_ACT_HEIGHTS + past }, (_, i) => i + 1)),
    decodeHeights,
  ],
  ['a uuid', (past) => encodeUuid('x'.repeat(MAX_UUID_BYTES + past)), decodeUuid],
]

describe('limits of messages', () => {
  for (const [what, encode, decode] of LIMITS) {
    it(`T32 admit ${what} at the limit and not one past it`, () => {
      assert.equal(decode(encode(0)).ok, true)
      assert.throws(() => encode(1), { name: 'AssertionFailure' })
    })
  }

  it('T32 refuse a list one past its limit that somebody else encoded', () => {
    const { length } = encodeIds(Array(MAX_IDS_PER_REQUEST).fill(HASH))
    assert.equal(decodeIds(bytes(length)).ok, true)
    assert.equal(decodeIds(bytes(length + 32)).ok, false)
  })

  it('T32 refuse a batch with one more transaction that somebody else encoded', () => {
    // SSZ: offsets of all, and of each the offsets of its two parts, which point behind them.
    const batchOf = (count: number): Uint8Array => {
      const words = new DataView(new ArrayBuffer(12 * count))
      for (let i = 0; i < count; i++) {
        words.setUint32(4 * i, 4 * count + 8 * i, true)
        words.setUint32(4 * count + 8 * i, 8, true)
        words.setUint32(4 * count + 8 * i + 4, 8, true)
      }
      return new Uint8Array(words.buffer)
    }
    assert.equal(decodeTransactionBatch(batchOf(MAX_BATCH_TRANSACTIONS)).ok, true)
    assert.equal(decodeTransactionBatch(batchOf(MAX_BATCH_TRANSACTIONS + 1)).ok, false)
  })

  it('T32 bound the whole batch, not its transactions alone', () => {
    const half = bytes(MAX_TRANSACTION_BYTES)
    const whole = encodeTransactionBatch([{ bytes: half }, { bytes: half }])
    assert.equal(whole.length <= MAX_BATCH_BYTES, true)
    assert.throws(
      () => encodeTransactionBatch([{ bytes: half }, { bytes: half }, { bytes: bytes(32 * 1024) }]),
      { name: 'AssertionFailure' },
    )
  })

  it('cut texts that are for people, between characters', () => {
    const long = `${'a'.repeat(MAX_DETAIL_BYTES - 1)}é`
    const decoded = decodeOutcomes(encodeOutcomes([{ code: 'busy', detail: long }]))
    const detail = 'a'.repeat(MAX_DETAIL_BYTES - 1)
    assert.deepEqual(decoded, { ok: true, value: [{ code: 'busy', detail }] })
  })
})

describe('decoding messages', () => {
  it('T05 refuses texts that are not UTF-8', () => {
    assert.equal(decodeUuid(Uint8Array.of(0xc3)).ok, false)
    assert.equal(decodeUuid(Uint8Array.of(0xc0, 0x80)).ok, false)
  })

  it('refuses an empty uuid', () => {
    assert.equal(decodeUuid(bytes(0)).ok, false)
  })

  it('refuses numbers above 2^53 - 1, which would not be exact', () => {
    const status = encodeStatus({
      networkId: HASH,
      height: Number.MAX_SAFE_INTEGER,
      blockId: HASH,
      time: 0,
    })
    assert.equal(decodeStatus(status).ok, true)
    for (const high of [0x20, 0x40, 0xff]) {
      const changed = status.slice()
      changed.set([0, 0, 0, 0, 0, 0, high, 0], 32)
      assert.equal(decodeStatus(changed).ok, false, `${high}`)
      changed.fill(0xff, 32, 40)
      assert.equal(decodeStatus(changed).ok, false)
    }
  })

  it('refuses heights that do not ascend strictly from 1 on', () => {
    for (const heights of [[0], [0, 1], [2, 1], [3, 3]])
      assert.equal(decodeHeights(encodeHeights(heights)).ok, false, `${heights}`)
    assert.deepEqual(decodeHeights(encodeHeights([1, 2, 9])), { ok: true, value: [1, 2, 9] })
  })

  it('refuses a request for no blocks or for too many, and asks for no more than allowed', () => {
    const request = (count: number): Uint8Array => {
      const encoded = encodeBlocksRequest({ from: 1, count: 1 })
      new DataView(encoded.buffer, encoded.byteOffset).setBigUint64(8, BigInt(count), true)
      return encoded
    }
    assert.equal(decodeBlocksRequest(request(MAX_BLOCKS_PER_REQUEST)).ok, true)
    assert.equal(decodeBlocksRequest(request(MAX_BLOCKS_PER_REQUEST + 1)).ok, false)
    assert.equal(decodeBlocksRequest(request(0)).ok, false)
    assert.deepEqual(decodeBlocksRequest(encodeBlocksRequest({ from: 1, count: 1e9 })), {
      ok: true,
      value: { from: 1, count: MAX_BLOCKS_PER_REQUEST },
    })
  })

  it('tells an absent field from an empty one, and refuses two of it', () => {
    const ballotId = bytes(32, 1)
    const without = encodeBallotRequest({ uuid: 'x' })
    const withOne = encodeBallotRequest({ uuid: 'x', ballotId })
    assert.deepEqual(decodeBallotRequest(without), { ok: true, value: { uuid: 'x' } })
    assert.deepEqual(decodeBallotRequest(withOne), { ok: true, value: { uuid: 'x', ballotId } })
    const withTwo = Uint8Array.from([...withOne, ...ballotId])
    // Three offsets of 4 bytes, the uuid, then the ballot ids; where the credentials begin moves.
    new DataView(withTwo.buffer).setUint32(8, 12 + 1 + 64, true)
    assert.equal(decodeBallotRequest(withTwo).ok, false)
    assert.deepEqual(decodeEnvelope(encodeEnvelope({ message: bytes(2), block: bytes(0) })), {
      ok: true,
      value: { message: bytes(2), block: bytes(0) },
    })
  })
})
