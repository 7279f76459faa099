/** Names an election's status for the table of a vote. */
import { exchangeIn } from '../../core/election/exchange/exchange.ts'
import { isRoster } from '../../core/ledger/record/series.ts'
import { hasEndedWithoutResult, isUpcoming, statusOf } from '../../core/ledger/record/status.ts'
import type { ElectionRecord } from '../../core/ledger/types.ts'
import type { ChangeLocale } from './texts.ts'

/** Whether a record is a meeting's roster with its roll. To cancel it ends the meeting, and counted motions stand. */
export function isMeetingRoll(record: Pick<ElectionRecord, 'draft' | 'companion' | 'roll'>): boolean {
  return isRoster(record) && record.roll !== undefined
}

/** Whether a record is the roster of a meeting that the registrars or its time have ended. */
export function isPastMeeting(record: ElectionRecord): boolean {
  return isMeetingRoll(record) && hasEndedWithoutResult(record)
}

/** Whether a record is that of an exchange of credentials, in which nobody votes. */
export function isExchangeRecord({ draft }: Pick<ElectionRecord, 'draft'>): boolean {
  return exchangeIn(draft.questions) !== undefined
}

/** Names the status in a few words. */
export function stateText(record: ElectionRecord, { changes }: Pick<ChangeLocale, 'changes'>): string {
  const { states, stages } = changes
  // The ledger never opens a meeting's roster, so its status says nothing about the motions.
  if (isMeetingRoll(record) && isUpcoming(record)) return states.roster
  if (isPastMeeting(record)) return states.over

  const { coming, counting, counted } = stages
  const tallied = record.ending === undefined ? counted : states.provisional
  const others = { draft: coming, frozen: coming, sorting: counting, decrypting: counting, tallied }
  return { ...states, ...stages, ...others, 'on-hold': states.held }[statusOf(record)]
}

/** Whether voting has begun, and its ballots can count. */
export function hasTurnout(record: ElectionRecord): boolean {
  return record.board !== undefined && (!hasEndedWithoutResult(record) || record.result !== undefined)
}
