/**
 * Encodes evidence and convictions. Evidence shows that a validator signed two different consensus statements
 * for one slot (kind, height and round). The state then records a conviction.
 *
 * The ledger knows only the layout of a signed statement: domain tag, network id, slot, and the rest, here
 * called *content*. The layout is defined in consensus/README.md, "Encodings", and a test checks that the
 * ledger and the consensus code agree on it.
 *
 * Evidence omits the tag and the network id. The verifier inserts them, so evidence is valid only in its own
 * network (T15). The two contents are listed in ascending byte order, so that swapping them does not give a
 * second valid encoding.
 */
import { assert } from '../../base/assert.ts'
import { compareBytes, concat, utf8 } from '../../base/bytes.ts'
import { memoize } from '../../base/memoize.ts'
import * as ssz from '../../base/ssz/index.ts'
import { SIGNATURE_BYTES } from '../../crypto/signatures.ts'
import * as limits from '../limits.ts'

/**
 * The kind, height and round of a consensus statement. An honest validator signs at most one statement for
 * each slot.
 */
export interface StatementSlot {
  readonly kind: 'proposal' | 'prepare' | 'commit' | 'roundChange'
  readonly height: number
  readonly round: number
}

/**
 * The part of a statement that follows its slot (kind, height, round), with the signature of the whole
 * statement.
 */
export interface SignedContent {
  /** 37 bytes: the block id, a flag for a prepared block, and the prepared round. */
  readonly content: Uint8Array
  readonly signature: Uint8Array
}

/**
 * Two statements that one validator signed for one slot. The content of `first` comes first in byte order.
 */
export interface Equivocation {
  readonly validator: Uint8Array
  readonly slot: StatementSlot
  readonly first: SignedContent
  readonly second: SignedContent
}

/**
 * The state's record that a validator signed contradictory statements. It is created from the first evidence
 * that the ledger accepts against that validator.
 */
export interface Conviction {
  readonly validator: Uint8Array
  readonly slot: StatementSlot
  readonly height: number
  readonly evidence: Uint8Array
}

const STATEMENT_TAG = new Uint8Array(limits.STATEMENT_TAG_BYTES)
STATEMENT_TAG.set(utf8('psephos/consensus/statement/1'))

const SLOT: ssz.SszSchema<StatementSlot> = ssz.container({
  kind: ssz.oneOf('kind of statement', ['proposal', 'prepare', 'commit', 'roundChange'], 1),
  height: ssz.SAFE_UINT64,
  round: ssz.UINT32,
})
const SIGNED_CONTENT: ssz.SszSchema<SignedContent> = ssz.container({
  content: ssz.fixedBytes(limits.STATEMENT_CONTENT_BYTES),
  signature: ssz.fixedBytes(SIGNATURE_BYTES),
})
const CONVICTION: ssz.SszSchema<Conviction> = ssz.container({
  validator: ssz.BYTES32,
  slot: SLOT,
  height: ssz.UINT64,
  evidence: ssz.BYTES32,
})

const slots: ssz.SszCodec<StatementSlot> = ssz.codecOf(SLOT, limits.STATEMENT_SLOT_BYTES)
const equivocations: ssz.SszCodec<Equivocation> = ssz.codecOf(
  ssz.converted(
    ssz.container<Equivocation>({
      validator: ssz.BYTES32,
      slot: SLOT,
      first: SIGNED_CONTENT,
      second: SIGNED_CONTENT,
    }),
    (equivocation) => {
      const { first, second } = equivocation
      assert(compareBytes(first.content, second.content) < 0, 'the contents of evidence ascend')
      return equivocation
    },
    (equivocation) => {
      const order = compareBytes(equivocation.first.content, equivocation.second.content)
      if (order === 0) throw new ssz.SszDecodeError('the two statements say the same')
      if (order > 0) throw new ssz.SszDecodeError('the contents of the two statements must ascend')
      return equivocation
    },
  ),
  limits.EVIDENCE_BODY_BYTES,
)
const convictions: ssz.SszCodec<Conviction> = ssz.codecOf(CONVICTION, limits.CONVICTION_BYTES)
const convictionLists: ssz.SszCodec<readonly Conviction[]> = ssz.codecOf(
  ssz.listOf(CONVICTION, limits.MAX_VALIDATORS),
  limits.CONVICTION_BYTES * limits.MAX_VALIDATORS,
)

export const encodeEquivocation: ssz.SszEncode<Equivocation> = equivocations.encode

/**
 * Decodes the body of an evidence transaction. Checks that the body holds two different statements for one
 * slot, but does not verify their signatures. Never throws.
 */
export const decodeEquivocation: ssz.SszDecode<Equivocation> = equivocations.decode

/**
 * Rebuilds the bytes of the two statements, 114 each, that the validator signed if the evidence is genuine
 * and comes from this network.
 */
export function encodeEquivocationStatements(
  networkId: Uint8Array,
  { slot, first, second }: Equivocation,
): readonly [Uint8Array, Uint8Array] {
  assert(networkId.length === 32, 'a network id has 32 bytes')
  const prefix = concat(STATEMENT_TAG, networkId, slots.encode(slot))
  return [concat(prefix, first.content), concat(prefix, second.content)]
}

export const convictionsRoot: (list: readonly Conviction[]) => Uint8Array = memoize(convictionLists.root)

export const encodeConviction: ssz.SszEncode<Conviction> = convictions.encode
export const decodeConviction: ssz.SszDecode<Conviction> = convictions.decode

export const encodeConvictions: ssz.SszEncode<readonly Conviction[]> = convictionLists.encode
export const decodeConvictions: ssz.SszDecode<readonly Conviction[]> = convictionLists.decode
