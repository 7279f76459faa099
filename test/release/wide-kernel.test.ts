import { strict as assert } from 'node:assert'
import { execFile } from 'node:child_process'
import { cp, rm, symlink, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { createKernel } from '../../core/crypto/kernel/select-build.ts'
import { loadWideKernel, WIDE_KERNEL_FILE } from '../../core/crypto/kernel/wide-kernel.ts'
import { passesSelfTest } from '../../core/crypto/self-test.ts'
import { ROOT } from '../../scripts/build/settings.ts'
import { inTemporaryDirectory } from '../support/basics/temporary-directory.ts'
import { hasInstructions, WIDE_COMPILER } from '../support/election/kernels.ts'
import { aWholeElection } from '../support/election/whole-election.ts'
import { skipWithout } from '../support/programs/needs.ts'

/** Makes a process name the libraries that it has loaded when it ends. */
const NAMING = "process.on('exit', () => console.error(process.report.getReport().sharedObjects.join()))"

describe('the built program', () => {
  before(function () {
    skipWithout(this, WIDE_COMPILER)
  })

  it('has a sound wide kernel exactly if the processor has its instructions', () => {
    const wide = loadWideKernel(join(ROOT, 'dist/node', WIDE_KERNEL_FILE))
    const kernel = wide && createKernel(wide)
    assert.equal(kernel !== undefined && passesSelfTest(kernel), hasInstructions('avx2', 'fma'))
  })

  it('loads the wide kernel for an audit, and comes to the same result without its file', () =>
    inTemporaryDirectory(async (directory) => {
      const program = join(directory, 'dist/program')
      for (const folder of ['dist/program', 'dist/node'])
        await cp(join(ROOT, folder), join(directory, folder), { recursive: true })
      for (const name of ['package.json', 'node_modules'])
        await symlink(join(ROOT, name), join(directory, name))
      await writeFile(join(directory, 'naming.cjs'), NAMING)
      await writeFile(
        join(directory, 'a.bel'),
        aWholeElection({ seed: 'wide', weights: [1n, 2n, 3n] }).archive,
      )
      const words = ['-r', './naming.cjs', join(program, 'main.js'), 'audit', 'a.bel', '--threads', '1']
      const audit = async (): Promise<readonly [hasLoaded: boolean, text: string]> => {
        const { stdout, stderr } = await promisify(execFile)(process.execPath, words, { cwd: directory })
        return [stderr.includes(WIDE_KERNEL_FILE), stdout.replace(/; [\d.]+ s, .*/, '')]
      }
      const [hasLoaded, text] = await audit()
      assert.ok(hasLoaded)
      assert.match(text, /All checks passed: 3 ballots/)
      await rm(join(directory, 'dist/node', WIDE_KERNEL_FILE))
      assert.deepEqual(await audit(), [false, text])
    }))
})
