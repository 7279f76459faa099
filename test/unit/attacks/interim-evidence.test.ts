/** A cheating enrolment desk holds back the file of an honest one, or passes on an early export of it. */
import { strict as assert } from 'node:assert'
import { readFile, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import type { EvidenceHead } from '../../../apps/enrolment/evidence/file.ts'
import { LATE_ENTRY_MS } from '../../../apps/enrolment/limits.ts'
import { toHex } from '../../../core/base/index.ts'
import { keyOf } from '../../support/basics/parties.ts'
import { inTemporaryDirectory } from '../../support/basics/temporary-directory.ts'
import { anEnrolment, DESKS, type TestEnrolment } from '../../support/enrolment/merged-desks.ts'
import { type CommandRun, runCommand } from '../cli/command-line.ts'

describe('psephos enrolment roll, with files that can lack entries', () => {
  const names = Object.fromEntries(DESKS.map((name) => [toHex(keyOf(name)), name]))
  const registrars = Object.keys(names)
  let town: TestEnrolment
  let final: Partial<EvidenceHead>
  before(() => {
    town = anEnrolment()
    final = { registrars, names, exportedAt: town.terms.closesAt + LATE_ENTRY_MS + 1 }
  })

  function roll(
    heads: Readonly<Record<string, Partial<EvidenceHead>>>,
    change = (text: string): string => text,
  ): Promise<CommandRun> {
    return inTemporaryDirectory(async (directory) => {
      const entries = [await town.entry('ada', [town.ticket(0)])]
      const files = await Promise.all(
        Object.entries(heads).map(([name, head]) => town.evidence(directory, name, { entries, head })),
      )
      await writeFile(files[0]!, change(await readFile(files[0]!, 'utf8')))
      const voters = join(directory, 'voters.csv')
      await writeFile(voters, 'name,email\nAda,ada@x.example\n')
      return runCommand(['enrolment', 'roll', ...files, '--voters', voters, '--out', join(directory, 'roll')])
    })
  }

  async function warnings(heads: Readonly<Record<string, Partial<EvidenceHead>>>): Promise<string> {
    const { exitCode, stderr } = await roll(heads)
    assert.equal(exitCode, 0, stderr)
    return stderr
  }

  it('names the registrar whose file is missing, although one of two files conceals it', async () => {
    const Sparta = { ...final, registrars: [registrars[0]!, registrars[2]!], names: {} }
    assert.match(await warnings({ Athens: final, Sparta }), /no file from Corinth/)
    assert.doesNotMatch(await warnings({ Athens: final, Corinth: final, Sparta: final }), /file/)
  })

  it('warns of a file that was exported while entries could come, whatever its settings', async () => {
    for (const terms of [town.terms, { ...town.terms, closesAt: 2_000_000 }]) {
      const Corinth = { ...final, terms, exportedAt: final.exportedAt! - 1 }
      assert.match(await warnings({ Athens: final, Corinth, Sparta: final }), /still come: Corinth\./)
    }
  })

  it('counts files of an earlier release, and says what it cannot know', async () => {
    assert.match(await warnings({ Athens: {}, Sparta: {} }), /3 enrolment desks.*time of export: .*Athens/s)
  })

  it('refuses a file whose time was changed or removed', async () => {
    for (const time of ['"exportedAt":99999999,', '']) {
      const run = await roll({ Athens: final }, (text) => text.replace(/"exportedAt":\d+,/, time))
      assert.match(run.stderr, /was altered/)
    }
  })
})
