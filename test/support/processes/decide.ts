/** Lets running validators decide on a change, with nothing but the commands. */
import { strict as assert } from 'node:assert'
import { psephosJson } from './processes.ts'
import { statusOf } from './town.ts'

/** Blocks between a proposal and its effect. Ten of them are the notice, and the others are for approvals. */
const AHEAD = 24

interface Motion {
  readonly motion: string
  readonly decided: boolean
}

/**
 * One validator proposes, others approve it at the same time, and it is decided; the height of the effect.
 */
export async function decide(homes: readonly string[], proposal: readonly string[]): Promise<number> {
  const [first = '', ...others] = homes
  const at = (await statusOf(first)).height + AHEAD
  const propose = ['governance', 'propose', ...proposal, '--at', `${at}`, '--home', first]
  const { motion, decided } = await psephosJson<Motion>(propose)
  const approve = (home: string): Promise<Motion> =>
    psephosJson(['governance', 'approve', motion, '--home', home])
  const approved = await Promise.all(others.map(approve))
  assert.ok(decided || approved.some((one) => one.decided), 'nothing was decided')
  return at
}
