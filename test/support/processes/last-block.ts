/** Finds the value of `repair --confirm-block` for a stopped home. */
import { strict as assert } from 'node:assert'
import { runCommand } from './command-line.ts'

/** Returns the name of the home's last block, as the refusal of another block gives it. */
export async function lastBlockOf(home: string): Promise<string> {
  const { stderr } = await runCommand(['repair', '--home', home, '--confirm-block', '0-00000000'])
  return /other-block: the last block of this home is (\S+), not/.exec(stderr)?.[1] ?? assert.fail(stderr)
}
