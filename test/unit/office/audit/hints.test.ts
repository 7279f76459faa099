import { strict as assert } from 'node:assert'
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { hintsPath, writeHints } from '../../../../apps/office/audit/hints.ts'
import { auditFile } from '../../../../apps/office/documents/report/audit-file.ts'
import { inTemporaryDirectory } from '../../../support/basics/temporary-directory.ts'
import { aQuestion } from '../../../support/election/builders.ts'
import { aWholeElection } from '../../../support/election/whole-election.ts'

const prompter = { progress: () => {}, signal: () => new AbortController().signal }

describe('the hints of an archive', () => {
  it('are written beside it by several threads, and an audit takes them', () =>
    inTemporaryDirectory(async (directory) => {
      const { archive } = aWholeElection({
        seed: 'written hints',
        questions: [aQuestion({ answers: ['a'], min: 0, max: 1 })],
        // Enough for threads.
        weights: Array.from({ length: 200 }, () => 1n),
      })
      const path = join(directory, 'election.bel')
      writeFileSync(path, archive)
      const hints = await writeHints(path, prompter)
      assert.equal(hints, join(directory, 'election.hints'))
      // Twelve points for each ballot: credential, signature, ciphertext, and the commitments of four
      // branches.
      assert.equal(readFileSync(hints!).length, 48 + 200 * 12 * 64)
      const audits = [
        await auditFile(path, { hints: hints! }, prompter as never),
        await auditFile(path, {}, prompter as never),
      ]
      assert.deepEqual(audits[0]!.report, audits[1]!.report)
      assert.ok(audits[0]!.report.ok)
    }))

  it('are not written for rankings, whose ballots have no accelerators', () =>
    inTemporaryDirectory(async (directory) => {
      const path = join(directory, 'all.bel')
      writeFileSync(path, readFileSync('test/vectors/belenios/every-type-of-question.bel'))
      assert.equal(await writeHints(path, prompter), undefined)
    }))

  it('have the name of the archive', () => {
    assert.equal(hintsPath('a/election.bel'), 'a/election.hints')
    assert.equal(hintsPath('archive'), 'archive.hints')
  })
})
