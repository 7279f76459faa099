import assert from 'node:assert/strict'
import { join } from 'node:path'
import { inTemporaryDirectory } from '../../support/basics/temporary-directory.ts'
import { runCommand, runCommandIn } from '../../support/processes/command-line.ts'

/** Returns the last line that a failing command shows at a terminal. */
async function lastLineOf(...args: readonly string[]): Promise<string> {
  let text = ''
  const stderr = { write: (part: string) => (text += part), isTTY: true, columns: 400 }
  assert.equal((await runCommandIn({ stderr }, args)).exitCode, 1)
  return text.trimEnd().split('\n').at(-1) ?? ''
}

describe('the advice after a failure', () => {
  it('names the expected file, and the status of a stopped node, but only at a terminal', () =>
    inTemporaryDirectory(async (town) => {
      await runCommand(['testnet', town, '--validators', '1'])
      const [list, home] = [join(town, 'voters.csv'), join(town, 'node-1')]

      assert.match(await lastLineOf('roll', 'check', list), /^A roll is the file roll\.json/)
      assert.match(await lastLineOf('audit', list), /^An archive is the \.bel file/)
      assert.ok(
        (await lastLineOf('governance', 'list', '--home', home)).endsWith(`psephos status --home ${home}`),
      )
      assert.match((await runCommand(['roll', 'check', list])).stderr, /^error: [^\n]*\n$/)
    }))
})
