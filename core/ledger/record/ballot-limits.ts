/** Finds the limits that an election's ballots must prove, from protocol version 7 on. */
import { listProvedLimits, type ProvedLimit } from '../../election/budgets/limit-statement.ts'
import { companionOf, memoizeByDraft, type WithCompanion } from './companion.ts'

const NONE: readonly ProvedLimit[] = []

const listLimits = /* @__PURE__ */ memoizeByDraft((election) =>
  listProvedLimits(election.draft.questions, companionOf(election).rules),
)

/** Returns the same list at each call for an election. */
export function provedLimitsOf(election: WithCompanion): readonly ProvedLimit[] {
  return election.companion === undefined ? NONE : listLimits(election)
}
