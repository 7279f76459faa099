/**
 * Encodes a key ceremony in SSZ. An election's record contains only the ceremony's root. The full encoding
 * appears in the stored state and in responses to clients.
 */
import { memoize } from '../../base/memoize.ts'
import * as ssz from '../../base/ssz/index.ts'
import * as limits from '../limits.ts'
import { optionalRecord, recordCodec, recordsUpTo } from '../schemas.ts'
import type { Ceremony, CeremonyFaultKind, CeremonyStep } from '../types.ts'

/** The steps in order. The index of a step is its number in the encoding. */
export const STEPS: readonly CeremonyStep[] = ['certificates', 'commitments', 'dealings', 'keys', 'done']

/** The kinds of fault. Each is encoded as its index in this list, so the order must never change. */
const FAULT_KINDS: readonly CeremonyFaultKind[] = [
  'no-certificate',
  'no-commitment',
  'no-dealing',
  'no-key',
  'bad-share',
  'false-complaint',
  'late-commitment',
  'late-key',
]

const ceremonies: ssz.SszCodec<Ceremony> = recordCodec(limits.MAX_CEREMONY_BYTES, {
  attempt: ssz.UINT16,
  step: ssz.oneOf('step', STEPS),
  deadline: ssz.UINT64,
  members: recordsUpTo(limits.MAX_TRUSTEES, {
    place: ssz.UINT16,
    certificate: ssz.optional(ssz.bytesUpTo(limits.CERTIFICATE_BYTES)),
    commitment: ssz.optional(ssz.BYTES32),
    dealing: optionalRecord({
      polynomial: ssz.bytesUpTo(limits.MAX_POLYNOMIAL_BYTES),
      sharesRoot: ssz.BYTES32,
      transaction: ssz.BYTES32,
    }),
    key: ssz.optional(ssz.bytesUpTo(limits.MEMBER_KEY_BYTES)),
  }),
  faults: recordsUpTo(limits.MAX_TRUSTEES, {
    place: ssz.UINT16,
    attempt: ssz.UINT16,
    kind: ssz.oneOf('kind of fault', FAULT_KINDS),
    other: ssz.optional(ssz.UINT16),
  }),
  mandatory: recordsUpTo(limits.MAX_TRUSTEES, {
    commitment: ssz.optional(ssz.BYTES32),
    key: ssz.optional(ssz.bytesUpTo(limits.MAX_TRUSTEE_KEY_BYTES)),
  }),
})

export const encodeCeremony: ssz.SszEncode<Ceremony> = ceremonies.encode

export const decodeCeremony: ssz.SszDecode<Ceremony> = ceremonies.decode

/** Computes the ceremony's `hash_tree_root`. Cached, because every block with ballots needs it. */
export const ceremonyRoot: (ceremony: Ceremony) => Uint8Array = memoize(ceremonies.root)
