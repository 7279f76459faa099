import { strict as assert } from 'node:assert'
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { TEXTS as REPORT_TEXTS } from '../../../apps/locales/compiled/report.ts'
import { encodeProofsFile } from '../../../core/election/audit/proofs-file.ts'
import { inTemporaryDirectory } from '../../support/basics/temporary-directory.ts'
import { assertFails, assertShows } from '../../support/doors/outcomes.ts'
import { aDecryptedRanking, proofsOf } from '../../support/election/false-factors.ts'
import { runCommand } from '../../support/processes/command-line.ts'

describe('psephos audit with a file of factor proofs', () => {
  it('finds the file beside the archive or by an option, and names no forged winner without it', () =>
    inTemporaryDirectory(async (directory) => {
      const [archive, beside, other, html] = ['a.bel', 'a.proofs', 'other', 'a.html'].map((name) =>
        join(directory, name),
      ) as [string, string, string, string]
      const extra = JSON.stringify({ type: 'PreferentialVoting', method: 'InstantRunoff' })
      writeFileSync(archive, aDecryptedRanking(undefined, { extra }).archive)
      const alone = await runCommand(['audit', archive, '--html', html])
      assert.equal(alone.exitCode, 0)
      assertShows(alone.stdout, 'Note on A16', 'trustees 1 and 2', '.proofs')
      assertShows(readFileSync(html, 'utf8'), REPORT_TEXTS.checks.unproven)

      const forged = aDecryptedRanking(2, { extra })
      writeFileSync(archive, forged.archive)
      const failed = await runCommand(['audit', archive, '--json'])
      const { ok, unproven, irregular, results } = JSON.parse(failed.stdout)
      assert.deepEqual([failed.exitCode, ok, unproven, irregular, results], [1, false, [1, 2], 3, undefined])
      assert.doesNotMatch((await runCommand(['audit', archive])).stdout, /Winner|All checks passed/)
      assertFails(await runCommand(['audit', archive, '--proofs', other]), 'file-not-found', other)
      for (const [path, options] of [
        [other, ['--proofs', other]],
        [beside, []],
      ] as const) {
        writeFileSync(path, encodeProofsFile(proofsOf(forged)))
        const run = await runCommand(['audit', archive, ...options])
        assert.equal(run.exitCode, 1)
        assertShows(run.stderr, 'trustee 2')
      }
    }))
})
