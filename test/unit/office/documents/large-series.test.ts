/** The saved output of `election show --json` can be much larger than a draft file. */
import { strict as assert } from 'node:assert'
import { writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { toJson } from '../../../../apps/office/base/format/text.ts'
import { DRAFT_BYTES_MAX } from '../../../../apps/office/base/limits.ts'
import { loadElection } from '../../../../apps/office/documents/letters/election-file.ts'
import { loadPapers } from '../../../../apps/office/network/queries/papers.ts'
import { inTemporaryDirectory } from '../../../support/basics/temporary-directory.ts'

function aLargeSeries() {
  const election = 'A'.repeat(14)
  const answers = Array.from({ length: 60 }, (_, i) => `Παπαδόπουλος Κωνσταντίνος του Γεωργίου ${i}`)
  const questions = [{ question: 'Ποιος;', answers, blank: false, min: 1, max: 1 }]
  const translations = { ru: Object.fromEntries(answers.map((name, i) => [name, `Пападопулос ${i}`])) }
  const papers = Array.from({ length: 128 }, (_, i) => ({ election, name: `${i}`, questions, translations }))
  const times = { opensAt: '2027-05-02T08:00:00Z', closesAt: '2027-05-09T08:00:00Z' }
  return { election, name: 'Wards', ...times, sheets: { network: '0'.repeat(64), papers } }
}

function withFile(text: string, use: (file: string) => Promise<void>): Promise<void> {
  return inTemporaryDirectory(async (directory) => {
    const file = join(directory, 'show.json')
    await writeFile(file, text)
    await use(file)
  })
}

describe('the file of a large series in Greek', () => {
  it('is read although it is larger than any draft', () => {
    const shown = aLargeSeries()
    const json = toJson(shown)
    assert.ok(json.length > 3 * DRAFT_BYTES_MAX)
    return withFile(json, async (file) => {
      assert.deepEqual((await loadElection(file)).sheets, shown.sheets)
      await assert.doesNotReject(loadPapers(file))
    })
  })

  it('is refused with a remedy if it is cut short', () =>
    withFile(toJson(aLargeSeries()).slice(0, DRAFT_BYTES_MAX + 1), (file) =>
      assert.rejects(loadElection(file), { code: 'file-malformed', remedy: 'save-election-json' }),
    ))
})
