/** What registrars do with lists of voters, offline. */
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { writeTable } from '../../../apps/office/files/spreadsheet.ts'
import { enrolmentLine } from '../../../apps/office/register/codes/enrolments-file.ts'
import { createCredential, createEnrolment, createUuid } from '../../../core/election/index.ts'
import { systemRandom } from '../../../node/index.ts'
import { measured } from '../measured.ts'
import type { Note } from './note.ts'

const HEADING = ['name', 'email', 'street', 'postcode', 'city']

export async function holdLists(voters: number, directory: string, note: Note): Promise<void> {
  const at = (name: string): string => join(directory, name)
  const rows = Array.from({ length: voters }, (_, i) => [
    `Jörg Weiß ${i}`,
    `v${i}@town.example`,
    `Mill Lane ${i}`,
    '10551',
    'Athens',
  ])
  await writeTable(at('voters.csv'), HEADING, rows, 0o600)
  await writeTable(at('voters.xlsx'), HEADING, rows, 0o600)
  const uuid = createUuid(systemRandom)
  const draft = {
    uuid,
    name: 'Council',
    opensAt: '2030-05-02T08:00:00+02:00',
    closesAt: '2030-05-03T08:00:00+02:00',
    questions: [{ question: 'Shall it be built?', answers: ['Yes'], blank: false, min: 0, max: 1 }],
  }
  writeFileSync(at('draft.json'), JSON.stringify(draft))
  const step = async (name: string, ...args: readonly string[]): Promise<void> =>
    note(name, await measured(args))

  const election = ['--election', uuid, '--yes']
  await step(
    'generate',
    'credentials',
    'generate',
    '--voters',
    at('voters.csv'),
    '--out',
    at('letters'),
    ...election,
  )
  const asWorkbook = ['--format', 'xlsx', '--out', at('workbooks')]
  await step(
    'generate-xlsx',
    'credentials',
    'generate',
    '--voters',
    at('voters.xlsx'),
    ...asWorkbook,
    ...election,
  )
  const page = ['--page', 'https://vote.athens.example/']
  await step(
    'letters',
    'credentials',
    'letters',
    at('letters'),
    '--draft',
    at('draft.json'),
    '--out',
    at('l.html'),
    ...page,
  )
  await step('roll-check', 'roll', 'check', at('letters/roll.json'), '--voters', at('voters.csv'))
  await step('forget', 'credentials', 'forget', at('letters'), '--yes')

  const entries = rows.map(([name = '']) =>
    enrolmentLine(createEnrolment(uuid, name, createCredential(systemRandom), systemRandom)),
  )
  writeFileSync(at('entries.csv'), `name,credential,proof\n${entries.join('\n')}\n`)
  const collected = ['--out', at('roll'), '--election', uuid]
  await step(
    'collect',
    'credentials',
    'collect',
    at('entries.csv'),
    '--voters',
    at('voters.csv'),
    ...collected,
  )
}
