/**
 * An honest trustee decrypts too few ballots or a small subtotal only after its own operator has allowed that.
 * It asks about no other count, so a refusal cannot hide a count that should have finished.
 */
import type { CreateElectionChecker } from '../types.ts'
import { isDecryption } from './chain.ts'
import { MinutedProceedings } from './proceedings.ts'

export const permission: CreateElectionChecker = ({ truth, fail }) => {
  const proceedings = new MinutedProceedings(truth)
  const wanted = truth.contests.flatMap(({ draft, exchange }) => [draft.uuid, exchange?.uuid])
  const checkQuestions = (): void => {
    for (const { trustee, uuid } of truth.decisions)
      if (wanted.includes(uuid) && !proceedings.of(uuid)?.needsPermission)
        fail(`${trustee} asks its operator about election ${uuid}, which needs no permission`)
  }
  return {
    block: (final) => {
      checkQuestions()
      proceedings.add(final)
    },
    act: ({ trustee, transaction, shown }) => {
      if (shown === undefined || !isDecryption(transaction, shown.record)) return
      const { uuid } = shown.record.draft
      const minutes = proceedings.of(uuid)
      if (!minutes?.needsPermission) return
      if (!truth.decisions.some((one) => one.trustee === trustee && one.uuid === uuid && one.isAllowed))
        fail(`${trustee} decrypts ${minutes.inTally.length} ballots of ${uuid} without its operator`)
    },
    end: checkQuestions,
  }
}
