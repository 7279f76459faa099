/** Names an election's status for the table of a vote. */
import {
  type ElectionRecord,
  hasEndedWithoutResult,
  isRoster,
  isUpcoming,
  statusOf,
} from '../../core/ledger/index.ts'
import type { ChangeLocale } from './texts.ts'

/** Names the status in a few words. */
export function stateText(record: ElectionRecord, { changes }: Pick<ChangeLocale, 'changes'>): string {
  const { states, stages } = changes
  // The ledger never opens a meeting's roster, so its status says nothing about the motions.
  if (isRoster(record) && record.roll && isUpcoming(record)) return states.roster
  const { coming, counting, counted } = stages
  const tallied = record.ending === undefined ? counted : states.provisional
  const others = { draft: coming, frozen: coming, sorting: counting, decrypting: counting, tallied }
  return { ...states, ...stages, ...others, 'on-hold': states.held }[statusOf(record)]
}

/** Whether voting has begun, and its ballots can count. */
export function hasTurnout(record: ElectionRecord): boolean {
  return record.board !== undefined && (!hasEndedWithoutResult(record) || record.result !== undefined)
}
