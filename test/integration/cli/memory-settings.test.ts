import { strict as assert } from 'node:assert'
import { spawnSync } from 'node:child_process'
import { join } from 'node:path'
import { GLIBC_TUNABLES } from '../../../apps/cli/memory.ts'
import { requireBuild } from '../../support/processes/processes.ts'
import { ROOT } from '../../support/source/source-files.ts'

/** Runs `psephos start` without a home, and returns the memory settings with which the process has ended. */
function listSettings(...options: readonly string[]): unknown {
  const probe =
    'process.on("exit",()=>console.log(JSON.stringify([process.execArgv[0],process.env.GLIBC_TUNABLES])))'
  const env = { NODE_OPTIONS: `--import=data:text/javascript,${encodeURIComponent(probe)}` }
  const args = [join(ROOT, 'dist/program/main.js'), 'start', '--home', '/nonexistent', ...options]
  return JSON.parse(spawnSync(process.execPath, args, { env, encoding: 'utf8' }).stdout)
}

describe("a daemon's memory settings", () => {
  before(requireBuild)

  it('need no variable on Linux', () => {
    const canReplace = process.platform === 'linux'
    assert.deepEqual(listSettings(), canReplace ? ['--max-semi-space-size=8', GLIBC_TUNABLES] : [null, null])
  })

  it('stay unset if the passphrase comes through a descriptor, which would be lost', () => {
    assert.deepEqual(listSettings('--passphrase-file', '/dev/fd/3'), [null, null])
  })
})
