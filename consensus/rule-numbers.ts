/**
 * Lists the numbers of the rules in README.md. `step` reports which rules fired, so that traces can cite the
 * README and a test can show that it has exercised every rule.
 *
 * A rule fires when it affects the outcome. For example:
 * - a threshold was reached [R1]
 * - a message's justification was checked [R6] [R14]
 * - we skipped signing a statement because we had already signed a later kind in that round [R17]
 * - a limit was reached [R19]
 * - a timer was not started because the node is an observer [R20]
 *
 * Three rules fire outside `step`: [R21] when the node replays its WAL, [R24] when it skips a round, and [R25]
 * when it finds a validator cut off.
 */

export type Rule =
  `R${1 | 2 | 3 | 4 | 5 | 6 | 7 | 8 | 9 | 10 | 11 | 12 | 13 | 14 | 15 | 16 | 17 | 18 | 19 | 20 | 21 | 22 | 23 | 24 | 25}`

export const RULES: readonly Rule[] = [
  ...(['R1', 'R2', 'R3', 'R4', 'R5', 'R6', 'R7', 'R8', 'R9', 'R10', 'R11'] as const),
  ...(['R12', 'R13', 'R14', 'R15', 'R16', 'R17', 'R18', 'R19', 'R20', 'R21', 'R22', 'R23', 'R24'] as const),
  'R25',
]
