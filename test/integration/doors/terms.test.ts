/** The same short draft gets the same terms from the desk, from a file and from a program. */
import { strict as assert } from 'node:assert'
import { writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { saveOfficeKey } from '../../../apps/office/founding/officer-keys.ts'
import { Administrator, type DraftFields } from '../../../apps/office/library/office.ts'
import { present } from '../../../core/base/present.ts'
import { statedMethod } from '../../../core/election/numbers/stated-method.ts'
import { isNumbers } from '../../../core/election/question-types.ts'
import { MAX_SPARES } from '../../../core/election/rules/limits.ts'
import { companionOf } from '../../../core/ledger/record/companion.ts'
import { provisionsOf } from '../../../core/ledger/record/course.ts'
import { elections } from '../../../core/ledger/state/state.ts'
import type { ElectionRecord } from '../../../core/ledger/types.ts'
import { succeeded } from '../../support/desk/ballot-papers.ts'
import { atADesk, type DeskScene, PASSPHRASE } from '../../support/desk/desk.ts'
import { dayIn, WRITTEN } from '../../support/desk/desk-drafts.ts'
import { allFields, anEditor } from '../../support/desk/draft-editor.ts'
import { bringList } from '../../support/desk/registrar.ts'
import { extend, privateKeyOf } from '../../support/ledger/ledger-builders.ts'
import { BARE_TERMS } from '../../support/office/publication.ts'
import { runCommand } from '../../support/processes/command-line.ts'

const DAY_MS = 86_400_000
const NAMES = ['Ada', 'Ben', 'Cy', 'Di', 'Eva', 'Finn']
const TIMES = { opensAt: `${dayIn(20)} 08:00`, closesAt: `${dayIn(30)} 18:00`, timeZone: 'Europe/Athens' }
const MOTION = {
  question: 'Build it?',
  answers: ['Yes', 'No'],
  min: 1,
  max: 1,
  motion: { for: 'Yes', against: 'No' },
  majority: 'more than 1/2 of valid votes',
}
const RANKING = { question: 'Chair', answers: ['Adler', 'Zorn', 'Moss'], method: 'instant-runoff' }
const PLAIN = { ...TIMES, name: 'Bridge', questions: [MOTION], paper: false }
const USUAL = { leastBallots: 3, extensionMs: DAY_MS, spares: MAX_SPARES, maker: true, paper: false }

interface Row {
  readonly title: string
  readonly file: object
  /** What the clerk types at the desk, beside the name, the times and the question. */
  readonly typed?: Readonly<Record<string, string>>
  readonly terms: object
  /** Whether the voters have 1, 2, 3 and more votes. */
  readonly isWeighted?: true
}

const ROWS: readonly Row[] = [
  { title: 'a plain vote', file: PLAIN, terms: USUAL },
  {
    title: 'unequal weights',
    file: PLAIN,
    isWeighted: true,
    terms: USUAL,
  },
  {
    title: 'rankings',
    file: { ...PLAIN, questions: [RANKING] },
    typed: { 'answer-1-1': 'Adler', 'answer-1-2': 'Zorn', 'answer-1-3': 'Moss' },
    terms: { ...USUAL, hasLot: true },
  },
  {
    title: 'paper',
    file: { ...PLAIN, paper: undefined, paperPlace: 'Town hall' },
    typed: { paper: 'yes', paperPlace: 'Town hall' },
    terms: { ...USUAL, paper: true, release: true, reconcile: true },
  },
  {
    title: 'a poll',
    file: { ...PLAIN, electorates: ['North', 'South'] },
    typed: { lists: 'several', groups: 'North\nSouth' },
    terms: USUAL,
  },
  {
    title: 'a time of retention',
    file: { ...PLAIN, keepDays: 400 },
    typed: { keepDays: '400' },
    terms: { ...USUAL, keepMs: 400 * DAY_MS },
  },
  {
    title: 'log-ins',
    file: { ...PLAIN, logIn: true },
    typed: { access: 'log-in', 'has-spares': '', 'has-maker': '' },
    terms: { leastBallots: 3, extensionMs: DAY_MS, paper: false, eligible: NAMES.length },
  },
]

const listOf = (isWeighted = false): string =>
  isWeighted
    ? `Name,Weight\n${NAMES.map((name, i) => `${name},${i + 1}\n`).join('')}`
    : `Name\n${NAMES.join('\n')}\n`

function termsOf(record: ElectionRecord): object {
  const { closing, ...provisions } = provisionsOf(record)
  const { questions, closesAt } = record.draft
  return present({
    ...provisions,
    extensionMs: closing && closing.latest - closesAt,
    hasLot: questions.filter(isNumbers).map((asked) => statedMethod(asked)?.hasLot)[0],
    eligible: companionOf(record).rules?.eligible?.people,
  })
}

/** Returns the administrator's doors outside the desk. Both are given the list of voters. */
async function openDoors({ folder, peer, chain }: DeskScene, isWeighted = false) {
  const path = (name: string): string => join(dirname(folder), name)
  const [genesisFile, keyFile, name] = [join(folder, 'genesis.json'), path('chair.key'), 'administrator 1']
  await saveOfficeKey(keyFile, privateKeyOf(name), { office: 'administrator', name })
  writeFileSync(path('voters.csv'), listOf(isWeighted))
  extend(chain, [], Date.now())

  const command = async (file: object, kind = 'election'): Promise<void> => {
    writeFileSync(path('draft.json'), JSON.stringify(file))
    const list = kind === 'election' ? ['--voters', path('voters.csv')] : []
    const options = ['--key', keyFile, '--yes', '--genesis', genesisFile, '--peer', peer]
    succeeded(await runCommand([kind, 'draft', path('draft.json'), ...list, ...options]))
  }
  const library = async (file: object): Promise<void> => {
    const administrator = await Administrator.open({
      genesisFile,
      keyFile,
      peers: [peer],
      onWarning: () => {},
    })
    try {
      const voters = NAMES.map((voter, i) => ({ name: voter, ...(isWeighted && { weight: i + 1 }) }))
      const plan = await administrator.planDraft(file as DraftFields, { voters })
      await plan.sign({ accept: plan.problems.map(({ code }) => code) })
    } finally {
      await administrator.close()
    }
  }
  return { command, library }
}

describe('the default terms', () => {
  for (const { title, file, typed, terms, isWeighted } of ROWS)
    it(`are the same at all doors for ${title}`, () =>
      atADesk(async (scene) => {
        const { command, library } = await openDoors(scene, isWeighted)
        await command(file)
        await library({ ...file, name: 'Harbour' })

        const editor = await anEditor(scene, title === 'rankings' ? 'ranking' : 'yes-no')
        await bringList(scene.browser, editor.election, listOf(isWeighted))
        await editor.press('save', typed)
        await editor.publish()

        const count = 'electorates' in file ? 6 : 3
        assert.deepEqual([...elections(scene.chain.state)].map(termsOf), Array(count).fill(terms))
      }))

  // The library drafts no meetings.
  it('are the same at the desk and in a file for a meeting', () =>
    atADesk(async (scene) => {
      await (await openDoors(scene)).command({ ...TIMES, name: 'Club' }, 'meeting')
      const empty = allFields((await scene.browser.open('new-meeting')).text)
      await scene.browser.send('new-meeting', { ...empty, ...WRITTEN, passphrase: PASSPHRASE })

      const [byFile, atDesk] = [...elections(scene.chain.state)].map(termsOf)
      assert.deepEqual(byFile, atDesk)
      assert.deepEqual(byFile, { ...byFile, ...USUAL, extensionMs: 0 })
    }))

  // Release 0.9 added no terms, and these values state none.
  for (const [title, file] of Object.entries({
    'a poll': { ...PLAIN, electorates: ['North', 'South'] },
    'an election with exchanges': { ...PLAIN, exchange: { reserve: false }, eligible: NAMES.length },
  }))
    it(`do not publish ${title} again that was published without them`, () =>
      atADesk(async (scene) => {
        const { command, library } = await openDoors(scene)
        await command({ ...file, ...BARE_TERMS })
        const published = [...elections(scene.chain.state)]

        await command(file)
        await library(file)
        assert.deepEqual([...elections(scene.chain.state)], published)
      }))
})
