/** Checks the budgets of a plan against the network and the list of voters. */

import { hasPublicBallots, shownAnswers } from '../../../../core/election/rules/budget-question.ts'
import { CITY_FIELDS } from '../../../../core/election/rules/parse-budget.ts'
import type { AccompaniedDraft } from '../../../../core/ledger/record/companion.ts'
import { say, someOf } from '../../base/diagnostics/message.ts'
import type { Problem } from '../../base/diagnostics/problem.ts'
import { refusal } from '../../base/diagnostics/refusal.ts'
import type { VoterList } from '../../importing/voters/voter-list.ts'
import { rulesIn } from './preview.ts'

interface Around {
  readonly lacksSecrecy?: boolean | undefined
  readonly hasUnequalWeights?: boolean | undefined
  readonly list?: VoterList | undefined
}

/** Refuses what the ledger would refuse only after a signature: a newer field, or weights with public ballots. */
export function findBudgetFault(
  drafts: readonly AccompaniedDraft[],
  { lacksSecrecy, hasUnequalWeights, list }: Around,
): ReturnType<typeof refusal<'wrong-version' | 'draft-invalid'>> | undefined {
  const rules = drafts.flatMap((draft) => rulesIn(draft)?.questions ?? [])
  // Both the sealing of subtotals and these fields came with protocol version 7.
  const field = lacksSecrecy && CITY_FIELDS.find((name) => rules.some((rule) => name in rule))
  if (field) return refusal('wrong-version', say.draft['needs-version']({ field }))

  const isWeighted = hasUnequalWeights || list?.voters.some(({ weight }) => weight !== 1n)
  return isWeighted && rules.some(hasPublicBallots)
    ? refusal('draft-invalid', say.draft['public-weights'])
    : undefined
}

/** Warns of projects that cost more than a ballot may spend on them, or than their category has. */
export function budgetWarnings(draft: AccompaniedDraft): Problem[] {
  return draft.questions.flatMap((asked, i): Problem[] => {
    const rule = rulesIn(draft)?.questions[i]
    if (rule?.kind !== 'budget') return []

    const limitsOf = (project: number) => [
      rule,
      ...(rule.categories ?? []).filter((c) => c.projects.includes(project)),
    ]
    const warn = (
      code: 'out-of-reach' | 'over-category',
      isTooCostly: (cost: number, project: number) => boolean,
      name = '',
    ): Problem[] => {
      const names = shownAnswers(asked, rule)
        .flat()
        .filter((_, k) => isTooCostly(rule.costs[k]!, k))
      if (names.length === 0) return []
      return [{ code, message: (t) => t.draft[code]({ name, names: someOf(t, names, String) }) }]
    }
    // The money that other categories leave can still fund such a project.
    const capped = rule.poolLeftover ? [] : (rule.categories ?? [])
    return [
      ...warn('out-of-reach', (cost, k) =>
        limitsOf(k).some(({ spending }) => cost > (spending?.max ?? cost)),
      ),
      ...capped.flatMap(({ name, projects, amount = Infinity }) =>
        warn('over-category', (cost, k) => projects.includes(k) && cost > amount, name),
      ),
    ]
  })
}
