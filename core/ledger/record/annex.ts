/**
 * Encodes the large parts that protocol version 4 adds to a record: the companion, the ids of its files'
 * pieces, and the details of paper totals. They form a field of their own, the *annex*. So the other fields
 * keep their bytes, and receipts and lists of elections carry only the annex's root. Each part is hashed
 * once, however often the record changes.
 */

import { present } from '../../base/present.ts'
import { type CodedError, ok, type Result, refuse } from '../../base/result.ts'
import * as ssz from '../../base/ssz/index.ts'
import { MAX_COMPANION_BYTES, MAX_PIECES } from '../../election/rules/limits.ts'
import { MAX_REGISTRARS } from '../limits.ts'
import type { ElectionRecord, PaperDetails, PaperTotals, Pieces } from '../types.ts'
import { memoizeByDraft } from './companion.ts'
import { withoutDerivedReasonText } from './ending-ssz.ts'
import { PAPER_DETAILS } from './paper-details.ts'

interface Annex {
  /** The text is wrapped, because only an object can cache its root. */
  readonly companion?: { readonly text: string }
  /** The details of each registrar's statement, then those of the agreed totals. */
  readonly details: readonly (PaperDetails | undefined)[]
  readonly pieces?: Pieces
}

/** A record as it is encoded. The encodings of `paper` and `safeguards` omit the details. */
export interface AnnexedRecord extends Omit<ElectionRecord, 'companion' | 'pieces'> {
  readonly annex?: Annex
}

export const COMPANION: ssz.SszSchema<string> = ssz.textUpTo(MAX_COMPANION_BYTES)
export const ANNEX: ssz.SszSchema<Annex> = ssz.container({
  companion: ssz.optional(ssz.constant<{ readonly text: string }>({ text: COMPANION })),
  details: ssz.listOf(ssz.optional(PAPER_DETAILS), MAX_REGISTRARS + 1),
  pieces: ssz.optional(
    ssz.constant<Pieces>({ ids: ssz.listOf(ssz.optional(ssz.BYTES32), MAX_PIECES), own: ssz.UINT16 }),
  ),
})

const wrapCompanion = memoizeByDraft(({ companion }) =>
  companion === undefined ? undefined : { text: companion },
)

/**
 * Returns a record as it is encoded: with its annex unless that would be empty, and without a derived reason.
 */
export function toAnnexedRecord(whole: ElectionRecord): AnnexedRecord {
  const record = withoutDerivedReasonText(whole)
  const details = listPaperTotals(record).map((totals) => totals.details)
  const { companion, pieces } = record
  if (isAnnexEmpty(companion, pieces, details)) return record

  return { ...record, annex: { ...present({ companion: wrapCompanion(record), pieces }), details } }
}

function isAnnexEmpty(companion: unknown, pieces: Pieces | undefined, details: Annex['details']): boolean {
  return companion === undefined && pieces === undefined && details.every((entry) => entry === undefined)
}

/** Reverses {@link toAnnexedRecord}. Refuses an annex that `toAnnexedRecord` would not have made. */
export function fromAnnexedRecord({
  annex,
  ...record
}: AnnexedRecord): Result<ElectionRecord, CodedError<'malformed'>> {
  if (annex === undefined) return ok(record)

  const { companion, details, pieces } = annex
  if (details.length !== listPaperTotals(record).length)
    return refuse('malformed', 'the annex does not match the paper totals')
  if (isAnnexEmpty(companion, pieces, details)) return refuse('malformed', 'the annex is empty')

  const addDetails = <T extends { readonly totals: PaperTotals }>(statement: T, index: number): T => ({
    ...statement,
    totals: { ...statement.totals, ...present({ details: details[index] }) },
  })
  const { paper, safeguards } = record
  if (paper) record.paper = { ...paper, totals: paper.totals.map(addDetails) }
  if (safeguards?.agreement)
    record.safeguards = { ...safeguards, agreement: addDetails(safeguards.agreement, details.length - 1) }
  return ok({ ...record, ...present({ companion: companion?.text, pieces }) })
}

/** Lists each registrar's stated totals, then the agreed ones. */
function listPaperTotals({ paper, safeguards }: ElectionRecord): readonly PaperTotals[] {
  const stated = (paper?.totals ?? []).map(({ totals }) => totals)
  return safeguards?.agreement === undefined ? stated : [...stated, safeguards.agreement.totals]
}
