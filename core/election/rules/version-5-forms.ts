/** Finds the forms of a rule that need protocol version 5. */
import { majoritiesOf } from './base.ts'
import type { QuestionRule } from './types.ts'

/** Returns the location of each such form in a question of a draft file, such as `['costs', 2]`. */
export function findNewerForms(rule: QuestionRule): readonly (readonly (string | number)[])[] {
  const locations: (string | number)[][] = 'cannotWin' in rule ? [['cannotWin']] : []
  for (const [k, { base }] of majoritiesOf(rule).entries()) {
    if (rule.kind === 'lists' && base !== 'valid') locations.push(['threshold'])
    else if (typeof base !== 'string') locations.push(rule.kind === 'motion' ? ['majority', k] : ['majority'])
  }

  if (rule.kind !== 'budget') return locations
  if (!Number.isInteger(rule.amount)) locations.push(['budget'])
  return [...locations, ...rule.costs.flatMap((cost, k) => (Number.isInteger(cost) ? [] : [['costs', k]]))]
}
