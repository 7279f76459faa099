/**
 * Records end only after the act of two registrars and 30 running days without a hold, and then for all elections
 * of the run in one block. Their results stay, and no tally stays that was never decrypted.
 */

import type { Transaction } from '../../../../../core/ledger/transactions/transaction.ts'
import type { ElectionRecord } from '../../../../../core/ledger/types.ts'
import type { CreateElectionChecker, Final } from '../types.ts'
import { exchangesIn } from '../world/contests.ts'
import { textOf } from './minutes.ts'

const DAY_MS = 86_400_000

export const disposal: CreateElectionChecker = ({ truth, fail }) => {
  const holders = new Set<string>()
  /** The signers of each request since the last hold. */
  const signers = new Map<string, Set<string>>()
  /** The requests that were signed before a hold. */
  const outdated = new Set<string>()
  /** The running time since the act, up to the previous block. */
  let runningMs: number | undefined
  let previous: Final | undefined
  let isDone = false

  /** A copy that never had a roll has not joined the others. */
  const groupIn = ({ elections }: Final): readonly ElectionRecord[] =>
    truth.contests.flatMap((contest) => {
      const uuids = [contest.draft, ...exchangesIn(contest)].map(({ uuid }) => uuid)
      const records = elections.map(({ record }) => record).filter(({ draft }) => uuids.includes(draft.uuid))
      return records.filter(({ roll }) => contest.original === undefined || roll !== undefined)
    })

  const note = (transaction: Transaction, group: readonly ElectionRecord[]): void => {
    if (transaction.kind === 'hold') {
      if (transaction.isLifting) return void holders.delete(transaction.holder.join())
      holders.add(transaction.holder.join())
      for (const request of signers.keys()) outdated.add(request)
      runningMs = undefined
    }
    if (transaction.kind !== 'request') return
    const { parts, expiresAt } = transaction.request
    const { act } = parts[0]!
    if (act.kind !== 'dispose') return

    const request = `${act.figures} ${expiresAt}`
    if (holders.size > 0 || outdated.has(request))
      fail('a signature for a disposal counts in spite of a hold')
    if (group.some(({ phase }) => phase !== 'tallied' && phase !== 'abandoned'))
      fail('a signature for a disposal counts before the end')
    signers.set(request, (signers.get(request) ?? new Set()).add(transaction.registrar.join()))
    if (signers.get(request)!.size === 2) runningMs = 0
  }

  const judge = (before: readonly ElectionRecord[], after: readonly ElectionRecord[]): void => {
    const isDue = runningMs !== undefined && runningMs >= 30 * DAY_MS
    for (const [i, { draft, disposal, result, tally, ending }] of after.entries()) {
      if ((disposal?.doneAt !== undefined) !== isDue)
        fail(`${draft.uuid} is ${isDue ? 'not ' : ''}disposed of after ${runningMs ?? 'no act and 0'} ms`)
      if (!isDue) continue
      if (textOf([result, ending]) !== textOf([before[i]!.result, before[i]!.ending]))
        fail('a disposal changes a result')
      if (result === undefined && tally !== undefined)
        fail('a disposal keeps a tally that was never decrypted')
    }
    isDone = isDue
  }

  return {
    block: (final) => {
      if (isDone) return
      const group = groupIn(final)
      judge(previous ? groupIn(previous) : [], group)
      const gapMs = final.time - (previous?.time ?? final.time)
      if (runningMs !== undefined && gapMs <= DAY_MS) runningMs += gapMs
      for (const { transaction } of final.transactions) note(transaction, group)
      previous = final
    },
  }
}
