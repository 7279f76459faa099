/** Says how the rolls and strikes of an election differ if it was drafted under an earlier protocol version. */
import { applies, type ElectionRecord } from '../../../../core/ledger/index.ts'

/** Whether a signature under a strike lapses if the other registrars do not follow, and can be retracted. */
export function canStrikesLapse(record: ElectionRecord): boolean {
  return applies('requests', record)
}

/** Whether the registrars can together take back a strike that is made. */
export function canUndoStrikes(record: ElectionRecord): boolean {
  return applies('reconciliation', record)
}

/** Whether an election gives out spare codes while it is closed and its count waits. */
export function takesSparesWhenClosed(record: ElectionRecord): boolean {
  return !applies('removals', record)
}

/** Whether the voters of one weight may be divided among several exchanges that have reserves. */
export function takesDividedReserves(record: ElectionRecord): boolean {
  return !applies('endings', record)
}

/** Whether a registrar cannot replace a roll that another registrar has signed. */
export function keepsCosignedRolls(record: ElectionRecord): boolean {
  return applies('strictRolls', record)
}
