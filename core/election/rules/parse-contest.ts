/** Reads the fields that all rules for seats or money share. */
import { list, throwJsonError } from '../../base/json/strict.ts'
import { within } from './optional-fields.ts'
import type { ContestRule, TieRule } from './types.ts'

export const CONTEST_KEYS: readonly string[] = ['tieOrder', 'cannotWin']

/** Reads the rule for ties, and the answers that cannot win. `answers` is the number of answers, lists or projects. */
export function requireContest(
  fields: Readonly<Record<string, unknown>>,
  where: string,
  answers: number,
): ContestRule {
  const ties = requireTies(fields.tieOrder, where, answers)
  if (fields.cannotWin === undefined) return ties

  const last = answers - 1
  const named = list(fields.cannotWin, `${where}, cannotWin`, [1, last], within([0, last]))
  return { ...ties, cannotWin: [...new Set(named)].sort((a, b) => a - b) }
}

function requireTies(json: unknown, where: string, length: number): TieRule {
  if (json === undefined) return {}

  const tieOrder = list(json, `${where}, tieOrder`, [length, length], within([0, length - 1]))
  if (new Set(tieOrder).size < length) throwJsonError(`${where}, tieOrder`, 'must name each answer once')
  return { tieOrder }
}
