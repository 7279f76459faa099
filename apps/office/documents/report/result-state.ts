/** Says whether a stored recount or report still describes an election's result. */

import type { Member } from '../../../../client/group/member.ts'
import { recordFigures } from '../../../../client/queries/record-figures.ts'
import type { ElectionFigures } from '../../../../client/result/figures.ts'
import { sha256Hex } from '../../../../core/crypto/hash.ts'
import { agreedTotals } from '../../../../core/ledger/paper/paper-totals.ts'
import { companionOf } from '../../../../core/ledger/record/companion.ts'
import { votersOnPaper } from '../../../../core/ledger/record/course.ts'
import { statusOf } from '../../../../core/ledger/record/status.ts'
import { type MemberOrRecord, toRecord } from '../../network/queries/records.ts'
import { isTooOld } from '../../network/require-version.ts'

/**
 * Returns a string that identifies the state of a closed election. The string changes when the result
 * changes or is declared, or when the agreed totals of the paper ballots change.
 */
export function stateOf(election: MemberOrRecord): string {
  const record = toRecord(election)
  const agreed = agreedTotals(record)
  const phase = statusOf(record) === 'declared' ? 'declared' : record.phase
  const rule = mayBeMiscounted({ record }) ? ' by ballots' : ''
  if (agreed === undefined) return `${phase}${rule}`

  const state = `${phase}${rule} ${agreed.ballots}:${agreed.counts.join('|')}`
  if (agreed.details === undefined) return state
  const { weight, invalid, numbers } = agreed.details
  return `${state} ${weight}:${invalid}:${sha256Hex(JSON.stringify(numbers))}`
}

/**
 * Whether the stored reports of release 0.7 may be wrong, because its quorum of people counted strikes. The
 * declaration of an electorate is that of its whole poll, whose verdict can be wrong only if the registrars
 * accepted a difference.
 */
export function mayBeMiscounted({ record }: Pick<Member, 'record'>): boolean {
  if (isTooOld(record)) return false
  if (companionOf(record).rules?.quorum?.counts !== 'people') return false

  const isAcceptedPoll =
    record.ending?.electorates !== undefined && record.reconciliation?.isAccepted === true
  const agreed = agreedTotals(record)
  return isAcceptedPoll || (agreed !== undefined && agreed.ballots !== votersOnPaper(record))
}

/** Returns an election's figures. They give no verdict if a recount has found a fault. */
export function figuresAfterRecount({ record }: Member, hasFault: boolean): ElectionFigures {
  return { ...recordFigures(record), ...(hasFault && { gap: 'unverified' }) }
}
