/** A voter hands in a file that shows one voter and enrols another. */
import { strict as assert } from 'node:assert'
import { readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { enrolmentLine } from '../../../apps/office/voters/enrolments-file.ts'
import { createCredential, createEnrolment } from '../../../core/election/index.ts'
import { inTemporaryDirectory } from '../../support/basics/temporary-directory.ts'
import { seededRandom } from '../../support/ledger/ledger-builders.ts'
import { anXlsx } from '../../support/office/workbooks.ts'
import { type CommandRun, runCommand } from '../cli/command-line.ts'

const UUID = 'aaaaaaaaaaaaaa'

function line(name: string): string {
  const credential = createCredential(seededRandom(name))
  return enrolmentLine(createEnrolment(UUID, name, credential, seededRandom(`proof ${name}`)))
}

/** Collects Ben's file and that of Mal, whose own name for it turns the text round. */
function collect(directory: string, content: string | Uint8Array, ...more: string[]): Promise<CommandRun> {
  const write = (name: string, bytes: string | Uint8Array): string => {
    writeFileSync(join(directory, name), bytes)
    return join(directory, name)
  }
  const files = [write('ben', line('7777')), write('mal\u202e\n', content)]
  const voters = write('voters.csv', 'name,id\nBen,7777\nCid,4321\nMal,1234\n')
  const options = ['--voters', voters, '--election', UUID, '--out', join(directory, 'roll')]
  return runCommand(['credentials', 'collect', ...files, ...options, '--missing', 'omit', ...more])
}

describe('a file that shows one voter and enrols another', () => {
  it("is listed with the voter from the registrar's own list, until the list is forgotten", () =>
    inTemporaryDirectory(async (directory) => {
      const [, credential, proof] = line('4321').split(',')
      const json = `{"name":"1234","credential":"${credential}","proof":"${proof}","\\u006eame":"4321"}`
      assert.match((await collect(directory, json)).stdout, /^Cid +4321 +line 1 +\S+mal\ufffd$/m)
      const out = join(directory, 'roll')
      const table = readFileSync(join(out, 'entries-matched.csv'), 'utf8')
      assert.match(table, /^Cid,4321,"line 1",.*mal\ufffd "$/m)
      await runCommand(['credentials', 'forget', out, '--keep-register', '--yes'])
      assert.deepEqual(readdirSync(out), ['roll.json'])
    }))

  it('causes a warning that names the voters, if it has a second entry', () =>
    inTemporaryDirectory(async (directory) => {
      const run = await collect(directory, `${line('4321')}\r${line('1234')}\n`, '--json')
      assert.match(run.stderr, /one file enrols 2 voters: "Cid" \(4321\), "Mal" \(1234\)/)
      const { matches } = JSON.parse(run.stdout) as { matches: { name: string }[] }
      assert.equal(matches.map(({ name }) => name).join(), 'Ben,Cid,Mal')
    }))

  it('is refused for a hidden row, unless the clerk keeps such rows', () =>
    inTemporaryDirectory(async (directory) => {
      const rows = [line('1234').split(','), line('4321').split(',')]
      const workbook = anXlsx([{ name: 'a', rows, hiddenRows: [2] }])
      assert.match((await collect(directory, workbook)).stdout, /line 2: this row is hidden/)
      assert.equal((await collect(directory, workbook, '--hidden-rows', 'keep')).exitCode, 0)
    }))

  it('is refused for a name that is turned round, but not for the marks around a copied number', () =>
    inTemporaryDirectory(async (directory) => {
      assert.match((await collect(directory, line('\u202e4321\u202c'))).stdout, /line 1: .* direction/)
      assert.equal((await collect(directory, line('\u202d1234\u202c'))).exitCode, 0)
    }))
})
