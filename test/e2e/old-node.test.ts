/** The refusal of Node.js 18. This Node.js stands in for it, without the function that 18 lacks. */
import { strict as assert } from 'node:assert'
import { spawnSync } from 'node:child_process'
import { ROOT } from '../../scripts/build/settings.ts'
import { MAIN, requireBuild } from '../support/processes/processes.ts'

const env = {
  ...process.env,
  NODE_OPTIONS: '--import=data:text/javascript,delete%20process.getBuiltinModule',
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
      assert.match(stderr, /^psephos does not run on Node\.js [\d.]+: install Node\.js 24, and try again\n$/)
    })
})
