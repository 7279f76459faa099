/** Lets running validators decide on a change, with nothing but the commands. */
import { strict as assert } from 'node:assert'
import { psephosJson } from './processes.ts'
import { statusOf } from './town.ts'

/**
 * Blocks between a proposal and its effect, tried one after the other: ten of them are the notice, in the
 * others everybody has to approve.
 */
const AHEAD: readonly number[] = [18, 60, 120]

interface Motion {
  readonly motion: string
  readonly decided: boolean
}

/**
 * One validator proposes, others approve it at the same time, and it is decided; the height of the effect.
 */
export async function decide(homes: readonly string[], proposal: readonly string[]): Promise<number> {
  const [first = '', ...others] = homes
  for (const ahead of AHEAD) {
    const at = (await statusOf(first)).height + ahead
    const propose = ['governance', 'propose', ...proposal, '--at', `${at}`, '--home', first]
    try {
      const { motion, decided } = await psephosJson<Motion>(propose)
      const approve = (home: string): Promise<Motion> =>
        psephosJson(['governance', 'approve', motion, '--home', home])
      const approved = await Promise.all(others.map(approve))
      if (decided || approved.some((one) => one.decided)) return at
    } catch (error) {
      // On a busy machine commands take longer than the blocks that they have.
      if (!/unknown-motion|too early/.test(String(error))) throw error
    }
  }
  return assert.fail('nothing was decided in time')
}
