/** The refusal of an old Node.js. This Node.js stands in for it, under that version's number. */
import { strict as assert } from 'node:assert'
import { spawnSync } from 'node:child_process'
import { ROOT } from '../../scripts/build/settings.ts'
import { MAIN, requireBuild } from '../support/processes/processes.ts'

function runAs(version: string, ...words: readonly string[]) {
  const code = `Object.defineProperty(process.versions, "node", { value: "${version}" })`
  const env = { ...process.env, NODE_OPTIONS: `--import=data:text/javascript,${encodeURIComponent(code)}` }
  return spawnSync(process.execPath, words, { cwd: ROOT, env, encoding: 'utf8' })
}

describe('an old Node.js', () => {
  before(requireBuild)

  for (const [what, version, ...words] of [
    ['the command', '26.8.2', MAIN, '--help'],
    ['the installation', '24.22.2', 'scripts/prepare.js'],
  ] as const)
    it(`is refused by ${what} in one sentence`, () => {
      const { status, stdout, stderr } = runAs(version, ...words)
      const refusal = `psephos does not run on Node.js ${version}: install Node.js 26.9 or newer, and try again\n`
      assert.deepEqual([status, stdout, stderr], [1, '', refusal])
    })

  it('is none from 26.9 on', () => {
    for (const version of ['26.9.0', '26.10.0', '27.0.0'])
      assert.equal(runAs(version, 'scripts/require-node.js').status, 0, version)
  })
})
