/** Encodes the pieces of a snapshot that are not about lists: the summary, and each election. */
import * as ssz from '../../base/ssz/index.ts'
import * as limits from '../limits.ts'
import { decodeCeremony, encodeCeremony } from '../record/ceremony-ssz.ts'
import { decodeRecord, encodeRecord } from '../record/record.ts'
import { recordCodec } from '../schemas.ts'
import { amendmentsRoot, decodeAmendments, encodeAmendments } from '../state/amendments.ts'
import type { ElectionEntry } from '../state/election-state.ts'
import { convictionsRoot, decodeConvictions, encodeConvictions } from '../state/evidence-ssz.ts'
import { decodeGovernance, encodeGovernance, governanceRoot } from '../state/governance-ssz.ts'
import type { State, StateInternals } from '../state/state.ts'
import { trieRoot } from '../trees/id-trie.ts'
import { hashPair, ROOT_BYTES } from '../trees/merkle.ts'
import { computeListRoot, hashListPieces } from './list-pieces.ts'

/** All fields of the state, as values or as roots. Loading computes `keyRoots` and `uuidsRoot` again. */
export interface Summary
  extends Pick<StateInternals, 'keyRoots' | 'convictions' | 'governance' | 'amendments'> {
  readonly uuidsRoot: Uint8Array
  readonly elections: number
  /** The digest of each piece `roots`, packed. */
  readonly digests: Uint8Array
}

/** Declares a value that is encoded on its own, and then included as bytes. */
function nested<V>(maxBytes: number, encode: ssz.SszEncode<V>, decode: ssz.SszDecode<V>): ssz.SszSchema<V> {
  return ssz.converted(ssz.bytesUpTo(maxBytes), encode, (bytes) => {
    const decoded = decode(bytes)
    if (!decoded.ok) throw new ssz.SszDecodeError(decoded.error.detail)
    return decoded.value
  })
}

const MAX_DIGESTS_BYTES = (ROOT_BYTES * limits.MAX_ELECTIONS) / 2 ** limits.PIECE_DEPTH
const MAX_CONVICTIONS_BYTES = limits.CONVICTION_BYTES * limits.MAX_VALIDATORS
/** Maximum size of a summary. The bytes for a proof's keys and branch cover its small fields. */
export const MAX_SUMMARY_BYTES: number =
  limits.MAX_GOVERNANCE_PROOF_BYTES + MAX_CONVICTIONS_BYTES + MAX_DIGESTS_BYTES

export const summaryCodec: ssz.SszCodec<Summary> = /* @__PURE__ */ recordCodec(MAX_SUMMARY_BYTES, {
  keyRoots: ssz.container({ left: ssz.BYTES32, registrars: ssz.BYTES32 }),
  uuidsRoot: ssz.BYTES32,
  elections: ssz.UINT32,
  digests: ssz.bytesUpTo(MAX_DIGESTS_BYTES),
  convictions: nested(MAX_CONVICTIONS_BYTES, encodeConvictions, decodeConvictions),
  governance: nested(limits.MAX_GOVERNANCE_BYTES, encodeGovernance, decodeGovernance),
  amendments: nested(limits.MAX_AMENDMENTS_BYTES, encodeAmendments, decodeAmendments),
})

export function summariseState({ inside }: State): Summary {
  const { keyRoots, convictions, governance, amendments, places, records } = inside
  const digests = hashListPieces(records, limits.PIECE_DEPTH)
  const uuidsRoot = trieRoot(places)
  return { keyRoots, uuidsRoot, elections: records.length, digests, convictions, governance, amendments }
}

/** Computes the state root that a summary stands for; undefined if its digests do not fit its count. */
export function computeSummaryRoot(summary: Summary): Uint8Array | undefined {
  const { keyRoots, uuidsRoot, elections, digests, convictions, governance, amendments } = summary
  const shape = { depth: limits.ELECTIONS_DEPTH, pieceDepth: limits.PIECE_DEPTH, length: elections }
  const recordsRoot = computeListRoot(shape, digests)
  if (recordsRoot === undefined) return undefined

  return hashPair(
    hashPair(keyRoots.left, hashPair(keyRoots.registrars, recordsRoot)),
    hashPair(
      hashPair(convictionsRoot(convictions), uuidsRoot),
      hashPair(governanceRoot(governance), amendmentsRoot(amendments)),
    ),
  )
}

export const electionPieceCodec: ssz.SszCodec<Pick<ElectionEntry, 'record' | 'ceremony'>> =
  /* @__PURE__ */ recordCodec(limits.MAX_SNAPSHOT_PIECE_BYTES, {
    record: nested(limits.MAX_RECORD_BYTES, encodeRecord, decodeRecord),
    ceremony: nested(limits.MAX_CEREMONY_BYTES, encodeCeremony, decodeCeremony),
  })
