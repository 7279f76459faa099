/**
 * Compares the audit of an archive with the certified record, and explains the audit's checks to people who
 * know no cryptography.
 */

import type { AuditReport } from '../../core/election/audit/index.ts'
import type { AnyResult } from '../../core/election/internal.ts'
import {
  type ElectionRecord,
  isUnderWay,
  madeChanges,
  provisionsOf,
  resultOf,
  statusOf,
} from '../../core/ledger/index.ts'

/** Counts the ballots in an election's archive. Those of struck-off voters leave it after the closing. */
export function ballotsOnBoard(record: ElectionRecord): number {
  const { ballots, paper, board } = record
  // A cancellation can interrupt the sorting. The board then has only its setup and some of the ballots.
  if (statusOf(record) === 'cancelled') return board?.height ?? 0
  return ballots - (paper?.leftOut ?? 0)
}

/** Whether `client.urn` has anything to verify that an audit of the archive does not cover. */
export function needsUrn(record: ElectionRecord): boolean {
  const { paper, course } = record
  if (statusOf(record) === 'sorting') return false
  const hasProvisions = Object.keys(provisionsOf(record)).length > 0
  return (paper?.leftOut ?? 0) > 0 || hasProvisions || course !== undefined || madeChanges(record).length > 0
}

/**
 * Says how an archive that passed its audit differs from the election's certified record. Undefined if they
 * agree.
 */
export function differenceOf(record: ElectionRecord, report: AuditReport): string | undefined {
  const { uuid } = record.draft
  if (report.election !== uuid) return `the archive is of election ${report.election}, not ${uuid}`
  const onBoard = ballotsOnBoard(record)
  if (statusOf(record) !== 'sorting' && report.ballots !== onBoard)
    return `the archive has ${report.ballots} ballots, but the validators' state has ${onBoard}`
  // The ballots of struck-off voters stay on the board until the closing. In `sorting`, the board is rebuilt
  // without them, so it may still lack ballots that count.
  const isCancelled = statusOf(record) === 'cancelled'
  const isPartial = statusOf(record) === 'sorting' || (isCancelled && onBoard < record.ballots)
  const isUnsorted = !isPartial && (isUnderWay(record) || isCancelled)
  const counted = record.voted + (isUnsorted ? (record.paper?.withdrawn ?? 0) : 0)
  if (isPartial ? report.counted > counted : report.counted !== counted)
    return `${report.counted} ballots count in the archive, but ${counted} in the validators' state`
  const [claimed, certified] = [claimedResult(report), resultOf(record)].map((result) =>
    result?.map((row) => row.join(';')),
  )
  return claimed?.join('|') === certified?.join('|')
    ? undefined
    : "the archive's result differs from the one in the validators' state"
}

/**
 * Returns the result that an archive claims, in the same format as `resultOf`. Undefined if the archive has
 * no result.
 */
export function claimedResult({ outcomes }: AuditReport): AnyResult | undefined {
  const rows = outcomes.flatMap(({ type, votes }) =>
    votes === undefined ? [] : [type === 'Lists' ? votes.flat() : votes],
  )
  return rows.length === 0 || rows.length < outcomes.length ? undefined : rows
}

/** A plain-language explanation of each audit check, keyed by the check's number. */
export const PLAIN_WORDS: Readonly<Record<string, string>> = {
  A01: 'The file with the public record is whole and can be read.',
  A02: 'No part of the record was altered: each still has the fingerprint that it is filed under.',
  A03: 'Every entry is complete and of a known kind.',
  A04: 'Each entry names the one before it: none was taken out, put in or moved.',
  A05: 'The entries come in the order of an election: opening, ballots, end of the voting, count.',
  A06: 'Everything that an entry refers to is there, and nothing besides.',
  A07: 'The questions and answers are complete and unambiguous.',
  A08: 'The roll is in order: every voter has one valid entry.',
  A09: 'The trustees’ keys are genuine: each trustee proved that it has the secret part of its own.',
  A10: 'Ballots were encrypted under the key that all trustees made together, and under no other.',
  A11: 'Every ballot is complete, and was made for this election.',
  A12: 'Nobody voted who is not on the roll.',
  A13: 'No ballot was put in twice.',
  A14: 'Every ballot was signed by its voter, and proves that it has a permitted choice in it.',
  A15: 'The encrypted sum is that of the ballots that count, each voter’s last one, and of no others.',
  A16: 'Every trustee that decrypted its part of that sum did so once, and the proofs that came with it are valid.',
  A17: 'As many trustees took part in decrypting as the election demands.',
  A18: 'The result is what the decrypted sum says.',
  A19: 'Every trustee that shuffled the ballots gave out the same votes that it got, in another order.',
  A20:
    'The ballots were shuffled in secret before they were decrypted, ' +
    'so the public record does not say whose they are.',
}
