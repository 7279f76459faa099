import assert from 'node:assert/strict'
import * as fc from 'fast-check'
import type { Result } from '../../../core/base/result.ts'
import { MAX_BLOCKS_PER_REQUEST } from '../../../network/limits.ts'
import {
  decodeBlocksRequest,
  decodeCertifiedBlock,
  decodeEnvelope,
  decodeLightBlock,
  decodeLightRequest,
  decodeReached,
  decodeReachedRequest,
  decodeStatementRequest,
  decodeStatus,
  encodeBlocksRequest,
  encodeCertifiedBlock,
  encodeEnvelope,
  encodeLightBlock,
  encodeLightRequest,
  encodeReached,
  encodeReachedRequest,
  encodeStatementRequest,
  encodeStatus,
} from '../../../network/messages/blocks.ts'
import {
  decodeBallotRequest,
  decodeCertifiedResponse,
  decodeElectionsRequest,
  decodeEnvelopesRequest,
  decodeGrowthRequest,
  decodeUuid,
  encodeBallotRequest,
  encodeCertifiedResponse,
  encodeElectionsRequest,
  encodeEnvelopesRequest,
  encodeGrowthRequest,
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

const bytes = (maxLength: number): fc.Arbitrary<Uint8Array> => fc.uint8Array({ maxLength })
const hash: fc.Arbitrary<Uint8Array> = fc.uint8Array({ minLength: 32, maxLength: 32 })
const branch = fc.array(hash, { maxLength: 5 })
/** Records like literals: with the usual prototype. */
function plain<T, K extends keyof T = keyof T>(
  model: { [P in keyof T]: fc.Arbitrary<T[P]> },
  optional?: { readonly requiredKeys: K[] },
): fc.Arbitrary<Pick<T, K> & Partial<Omit<T, K>>> {
  return fc.record(model, { noNullPrototype: true, ...optional }) as never
}
const number = fc.maxSafeNat()
const word = (maxLength: number): fc.Arbitrary<string> =>
  fc.string({ unit: 'grapheme-ascii', minLength: 1, maxLength })
const sentence = fc.string({ unit: 'grapheme', maxLength: 40 })
const head = plain({ header: bytes(100), certificate: bytes(100) })

/** A kind of message as the properties see it. */
interface Kind<T> {
  readonly encode: (value: T) => Uint8Array
  readonly decode: (bytes: Uint8Array) => Result<T, { readonly code: 'malformed' }>
  readonly values: fc.Arbitrary<T>
}
const kind = <T>(
  encode: Kind<T>['encode'],
  decode: Kind<T>['decode'],
  values: fc.Arbitrary<NoInfer<T>>,
): Kind<unknown> => ({ encode, decode, values }) as Kind<unknown>

const KINDS: Readonly<Record<string, Kind<unknown>>> = {
  'a batch of transactions': kind(
    encodeTransactionBatch,
    decodeTransactionBatch,
    fc.array(
      fc.oneof(
        plain({ bytes: bytes(60) }),
        plain({ bytes: bytes(60), accelerator: fc.uint8Array({ minLength: 1, maxLength: 60 }) }),
      ),
      { maxLength: 6 },
    ),
  ),
  'a consensus envelope': kind(
    encodeEnvelope,
    decodeEnvelope,
    plain(
      { message: bytes(60), block: bytes(60), repeat: fc.integer({ min: 1 }) },
      { requiredKeys: ['message'] },
    ),
  ),
  'a certified block': kind(
    encodeCertifiedBlock,
    decodeCertifiedBlock,
    plain({ block: bytes(60), certificate: bytes(60) }),
  ),
  'a status': kind(
    encodeStatus,
    decodeStatus,
    plain({ networkId: hash, height: number, blockId: hash, time: number }),
  ),
  'a request for a statement': kind(
    encodeStatementRequest,
    decodeStatementRequest,
    plain({ validator: hash }),
  ),
  'a request for a height': kind(encodeReachedRequest, decodeReachedRequest, plain({ nonce: hash })),
  'the height of a validator': kind(
    encodeReached,
    decodeReached,
    plain({ validator: number, signature: bytes(64), certificate: bytes(100) }),
  ),
  'a request for blocks': kind(
    encodeBlocksRequest,
    decodeBlocksRequest,
    plain({ from: number, count: fc.integer({ min: 1, max: MAX_BLOCKS_PER_REQUEST }) }),
  ),
  'a request of a light client': kind(
    encodeLightRequest,
    decodeLightRequest,
    plain({ from: number, to: number }),
  ),
  'a light block': kind(
    encodeLightBlock,
    decodeLightBlock,
    plain({ header: bytes(100), certificate: bytes(100), validators: branch, nextValidators: branch }),
  ),
  'a list of ids': kind(encodeIds, decodeIds, fc.array(hash, { maxLength: 6 })),
  'a list of outcomes': kind(
    encodeOutcomes,
    decodeOutcomes,
    fc.array(plain({ code: word(20), detail: sentence }), { maxLength: 5 }),
  ),
  'a uuid': kind(encodeUuid, decodeUuid, word(64)),
  'a certified answer': kind(
    encodeCertifiedResponse,
    decodeCertifiedResponse,
    plain({ head, proof: bytes(100) }),
  ),
  'a question about elections': kind(encodeElectionsRequest, decodeElectionsRequest, plain({ from: number })),
  'a question about the growth of a board': kind(
    encodeGrowthRequest,
    decodeGrowthRequest,
    plain({ uuid: word(20), ballots: number }),
  ),
  'a request for envelopes': kind(
    encodeEnvelopesRequest,
    decodeEnvelopesRequest,
    plain({ uuid: word(20), credential: hash }, { requiredKeys: ['uuid'] }),
  ),
  'a question about a ballot': kind(
    encodeBallotRequest,
    decodeBallotRequest,
    plain({ uuid: word(20), ballotId: hash, credential: hash }, { requiredKeys: ['uuid'] }),
  ),
}

/** Any way of damaging bytes: flip, cut, append, or something else altogether. */
const damage: fc.Arbitrary<(input: Uint8Array) => Uint8Array> = fc.oneof(
  fc.tuple(fc.nat(), fc.integer({ min: 1, max: 255 })).map(([at, mask]) => (input: Uint8Array) => {
    const copy = input.slice()
    if (copy.length > 0) copy[at % copy.length]! ^= mask
    return copy
  }),
  fc.nat().map((at) => (input: Uint8Array) => input.slice(0, at % (input.length + 1))),
  bytes(8).map((more) => (input: Uint8Array) => Uint8Array.from([...input, ...more])),
  bytes(200).map((other) => () => other),
)

describe('messages of the network', () => {
  for (const [name, { encode, decode, values }] of Object.entries(KINDS)) {
    it(`gives ${name} back as it was`, async () => {
      await fc.assert(
        fc.property(values, (value) => {
          assert.deepEqual(decode(encode(value)), { ok: true, value })
        }),
        { numRuns: 60 },
      )
    })

    it(`T32 never throws on the bytes of ${name}, and takes no second encoding`, async () => {
      await fc.assert(
        fc.property(values, damage, (value, change) => {
          const changed = change(encode(value))
          const decoded = decode(changed)
          if (decoded.ok) assert.deepEqual(encode(decoded.value), changed)
          else assert.equal(decoded.error.code, 'malformed')
        }),
        { numRuns: 200 },
      )
    })
  }
})
