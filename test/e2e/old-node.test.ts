/** The refusal of Node.js 24. This Node.js stands in for it, under that version's number. */
import { strict as assert } from 'node:assert'
import { spawnSync } from 'node:child_process'
import { ROOT } from '../../scripts/build/settings.ts'
import { MAIN, requireBuild } from '../support/processes/processes.ts'

const OLDER = 'Object.defineProperty(process.versions, "node", { value: "24.22.2" })'
const env = {
  ...process.env,
  NODE_OPTIONS: `--import=data:text/javascript,${encodeURIComponent(OLDER)}`,
}

describe('an old Node.js', () => {
  before(requireBuild)

  for (const [what, ...words] of [
    ['the command', MAIN, '--help'],
    ['the installation', 'scripts/prepare.js'],
  ])
    it(`is refused by ${what} in one sentence`, () => {
      const { status, stdout, stderr } = spawnSync(process.execPath, words, {
        cwd: ROOT,
        env,
        encoding: 'utf8',
      })
      assert.deepEqual([status, stdout], [1, ''])
      assert.match(
        stderr,
        /^psephos does not run on Node\.js 24\.22\.2: install Node\.js 26, and try again\n$/,
      )
    })
})
