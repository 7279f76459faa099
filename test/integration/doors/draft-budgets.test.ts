/** A budget's projects come from a file, in a command and in a program. People then read only their names. */

import { mkdir, readFile, writeFile } from 'node:fs/promises'
import { dirname, join } from 'node:path'
import { TEXTS as RULES_TEXTS } from '../../../apps/locales/compiled/rules.ts'
import { Administrator } from '../../../apps/office/library/office.ts'
import { loadMailText, type MailContent } from '../../../apps/office/mail/compose.ts'
import { saveKey } from '../../../node/keys/files/key-files.ts'
import { succeeded } from '../../support/desk/ballot-papers.ts'
import { atADesk } from '../../support/desk/desk.ts'
import { assertLacks, assertShows } from '../../support/doors/outcomes.ts'
import { aPortrait } from '../../support/ledger/appearance.ts'
import { privateKeyOf } from '../../support/ledger/ledger-builders.ts'
import { runCommand } from '../../support/processes/command-line.ts'

const UUID = 'Budget11111111'
const PUBLIC = /each\s+ballot\s+becomes\s+public/
const ENCODED = /project \d:|byte \d|place \d/
const BUDGET = {
  question: 'Which?',
  projects: 'lists/projects.csv',
  budget: 1000,
  currency: 'EUR',
  tooCostly: 'skip',
  min: 1,
  max: 2,
} as const
const FILE = { name: 'Budget', timeZone: 'UTC', opensAt: '2099-03-09 08:00', closesAt: '2099-03-12 18:00' }

describe('a budget with imported projects', () => {
  it('is drafted by a command and a program, and voters are told of public ballots', () =>
    atADesk(async ({ folder, peer }) => {
      const directory = join(dirname(folder), 'budget')
      const at = (name: string): string => join(directory, name)
      await mkdir(at('lists'), { recursive: true })
      await writeFile(
        at(BUDGET.projects),
        'Name;Cost;Category;Picture\nPark;400;Green;park.jpg\nPool;700;;\n',
      )
      await writeFile(at('lists/park.jpg'), aPortrait(1))
      const ranks = { ...BUDGET, ballot: 'ranks', placeValues: [2, 1], publicBallots: true }
      await writeFile(at('draft.json'), JSON.stringify({ ...FILE, uuid: UUID, questions: [ranks] }))
      const [keyFile, genesisFile] = [at('key'), join(folder, 'genesis.json')]
      await saveKey(keyFile, privateKeyOf('administrator 1'), 'administrator')
      const run = (...args: string[]) =>
        runCommand(['election', ...args, '--genesis', genesisFile, '--peer', peer])

      const { stderr: preview } = await run('draft', at('draft.json'), '--key', keyFile, '--dry-run')
      succeeded(await run('draft', at('draft.json'), '--key', keyFile, '--yes'))
      for (const text of [preview, succeeded(await run('show', UUID))]) {
        assertShows(text, '400 EUR: Park', 'Green')
        assertShows(text, PUBLIC)
        assertLacks(text, ENCODED)
      }
      assertShows(preview, 'picture')

      await writeFile(at('shown.json'), succeeded(await run('show', UUID, '--json')))
      await writeFile(at('voters.csv'), 'name\nAda\nBo\nCy\n')
      const codes = (...args: string[]) => runCommand(['credentials', ...args]).then(succeeded)
      await codes('generate', '--voters', at('voters.csv'), '--election', UUID, '--out', at('codes'))
      const page = 'https://vote.example.org'
      await codes('letters', at('codes'), '--draft', at('shown.json'), '--out', at('l.html'), '--page', page)
      assertShows(await readFile(at('l.html'), 'utf8'), PUBLIC)
      const mail = { mailing: 'notice', name: 'Budget', language: 'en', timeZone: 'UTC', page, contact: '' }
      const content = { ...mail, directory: at('codes'), hasPublicBallots: true }
      assertShows((await loadMailText(content as MailContent)).text, PUBLIC)

      await using program = await Administrator.open({
        keyFile,
        genesisFile,
        peers: [peer],
        onWarning: () => {},
      })
      const questions = [{ ...BUDGET, ballot: 'points', max: 10 }]
      const plan = JSON.stringify(await program.planDraft({ ...FILE, questions }, { directory }))
      assertShows(
        plan,
        '700 EUR: Pool',
        RULES_TEXTS.budgets.marking.points({ isExact: false, max: 10, min: 1 }),
      )
      assertLacks(plan, ENCODED)
    }))
})
