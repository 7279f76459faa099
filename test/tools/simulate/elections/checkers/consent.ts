/**
 * Fewer registrars than the threshold change nothing, and enough registrars change only what the draft
 * provides for. The administrator alone can only withdraw a draft without a roll.
 */
import type { Provisions } from '../../../../../core/election/rules/provisions.ts'
import type { ElectionRecord, PlanChange } from '../../../../../core/ledger/types.ts'
import type { CreateElectionChecker } from '../types.ts'
import { hex } from './chain.ts'
import { textOf } from './minutes.ts'
import { byMinutes } from './proceedings.ts'

const NEEDED: Readonly<Record<Exclude<PlanChange['kind'], 'cancel'>, keyof Provisions>> = {
  open: 'opensByHand',
  close: 'closing',
  move: 'closing',
  replace: 'spares',
  proxy: 'spares',
  add: 'spares',
  remove: 'spares',
  withdraw: 'withdrawals',
}

export const consent: CreateElectionChecker = byMinutes((minutes) => {
  let withdrawer: string | undefined
  const withdrawalFault = ({ roll, administrator }: ElectionRecord): string | undefined => {
    if (withdrawer === undefined) return undefined
    if (withdrawer !== hex(administrator)) return 'another party than its administrator has withdrawn it'
    return roll && 'the administrator has withdrawn it after the roll was accepted'
  }
  return {
    transaction: (transaction) => {
      if (transaction.kind === 'draftWithdrawal') withdrawer = hex(transaction.administrator)
      return undefined
    },
    change: ({ kind }) =>
      kind === 'cancel' || (kind === 'remove' && minutes.isReconciled) || NEEDED[kind] in minutes.provisions
        ? undefined
        : `the draft does not allow "${kind}"`,
    record: (record) => {
      const made = record.changes?.made.map(({ request }) => request.change) ?? []
      if (textOf(made) === textOf(minutes.made)) return withdrawalFault(record)
      const [listed, signed] = [made, minutes.made].map((all) => all.map(({ kind }) => kind).join())
      return `the record has the changes [${listed}], and enough registrars have signed [${signed}]`
    },
  }
})
