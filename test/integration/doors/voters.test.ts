/** The acts that name voters raise the same doubts at the desk and in a command. The library has no such acts. */

import { strict as assert } from 'node:assert'
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { TEXTS as DESK_TEXTS } from '../../../apps/locales/compiled/desk.ts'
import { say } from '../../../apps/office/base/diagnostics/message.ts'
import { utf8 } from '../../../core/base/bytes.ts'
import { pollDrafts } from '../../../core/ledger/record/verify-poll.ts'
import { makeCodes, registerOf } from '../../support/desk/corrections.ts'
import { atADesk } from '../../support/desk/desk.ts'
import { pressButton } from '../../support/desk/lists.ts'
import { plainCodes } from '../../support/desk/plain-codes.ts'
import { aDeskDraft, cosign } from '../../support/desk/registrar.ts'
import { sharedScene } from '../../support/desk/shared-scene.ts'
import { codesIn, type SparesScene, withSpares } from '../../support/desk/spares.ts'
import { findVoter } from '../../support/desk/voter-page.ts'
import { ANY, assertFails, assertLacks, assertShows, failure } from '../../support/doors/outcomes.ts'
import { withFrontEnds } from '../../support/doors/scene.ts'
import { plainText } from '../../support/doors/words.ts'
import { aDraftWith, draftBy } from '../../support/ledger/companions.ts'
import { extend, keyOf } from '../../support/ledger/ledger-builders.ts'

const NAMES = ['Ada', 'Ben', 'Cleo', 'Dan', 'Eve'].flatMap((first) =>
  ['Lind', 'Moe', 'Nash', 'Orr', 'Pike', 'Quist', 'Reed', 'Sand'].map((last) => `${first} ${last}`),
)

const MOTION = {
  question: 'Build it?',
  answers: ['Yes', 'No'],
  min: 1,
  max: 1,
  motion: { for: 'Yes', against: 'No' },
  majority: 'more than 1/2 of eligible voters',
}

/** An open election of forty voters. */
const withScene = sharedScene<[SparesScene]>((use) =>
  withSpares(
    async (scene) => {
      await makeCodes(scene, scene.uuid, ['Name', ...NAMES, ''].join('\n'))
      scene.open()
      await use(scene)
    },
    { questions: [MOTION], quorum: 'at least 100% of eligible voters' },
  ),
)

interface MarkedList {
  readonly heading: string
  /** Returns the cell of the nth voter who has voted on paper. */
  readonly mark: (n: string) => string
  /** The cell of the other voters. Default: empty. */
  readonly otherwise?: string
  /** Whether the cells are words that psephos does not know. Default: if the other voters have a cell. */
  readonly hasWords?: boolean
}

/** Each list has all voters. The first, the third and so on have voted on paper. */
const LISTS: readonly MarkedList[] = [
  { heading: 'Voted', mark: () => 'x' },
  { heading: 'Ballot Return Date', mark: (n) => `05/${n}/2027` },
  { heading: 'Checked in at', mark: (n) => `09:${n}` },
  { heading: 'Ballot paper', mark: (n) => `B-00${n}` },
  { heading: 'Ballot status', mark: () => 'Returned', otherwise: 'Not returned' },
  { heading: 'State', mark: () => 'returned', otherwise: 'sent' },
  { heading: 'Mail', mark: () => 'received', hasWords: true },
  { heading: 'Number', mark: (n) => n },
]

function listText({ heading, mark, otherwise = '' }: MarkedList): string {
  const cellOf = (i: number): string => (i % 2 === 0 ? mark(`${i / 2 + 1}`.padStart(2, '0')) : otherwise)
  return [`Name,${heading}`, ...NAMES.map((name, i) => `${name},${cellOf(i)}`), ''].join('\n')
}

describe("a station's list of all voters", () => {
  for (const list of LISTS)
    it(`strikes off only the voters who are marked under "${list.heading}"`, () =>
      withScene(async (scene) => {
        const { uuid: election, browser, as, save, chain } = scene
        const { heading, mark, otherwise, hasWords = otherwise !== undefined } = list
        const file = await save('station.csv', listText(list))
        const strike = (...options: readonly string[]) =>
          as('registrar 2', 'roll', 'strike', election, file, ...registerOf(scene, election), ...options)
        // Unknown words stop a script only if an online ballot is at stake. Marks always stop it.
        const [, code = ''] = codesIn(plainCodes(scene.folder, election, 'credentials.csv'))
        if (hasWords) scene.vote(code)
        const { height } = chain.state.head

        const stopped = await strike('--yes')
        assertShows(stopped.stderr, failure('voters-invalid', `"${heading}"`))
        assert.equal(chain.state.head.height, height)
        const asked = await browser.send('paper', { election, does: 'bring', list: utf8(listText(list)) })
        assert.match(plainText(asked.text), new RegExp(`Which lines are meant.*${heading}`))
        assertLacks(asked.text, 'value="take"', ' checked')

        const shown = await strike('--only', otherwise ? `${heading}=${mark('')}` : heading)
        const ticked = await pressButton(browser, asked, 'rows', { 'value-1-0': 'yes' })
        for (const text of [shown.stdout, plainText(ticked.text)]) {
          assert.match(text, /\b20 voters|voters 20\b/)
          assertShows(text, 'Ada Lind')
          assertLacks(text, 'Ada Moe')
        }
      }))

  it('discards no online ballot before anybody is marked, but needs no question without that column', () =>
    withScene(async (scene) => {
      const { uuid: election, browser, as, save } = scene
      const bring = async (text: string) => {
        const file = await save('station.csv', text)
        const command = await as(
          'registrar 2',
          'roll',
          'strike',
          election,
          file,
          ...registerOf(scene, election),
        )
        const desk = await browser.send('paper', { election, does: 'bring', list: utf8(text) })
        return { stderr: command.stderr, page: desk.text }
      }
      const [code = ''] = codesIn(plainCodes(scene.folder, election, 'credentials.csv'))
      scene.vote(code)

      const unmarked = await bring(listText({ heading: 'Voted on paper', mark: () => '' }))
      assertFails(
        unmarked.stderr,
        'voters-invalid',
        say.mapping.unusedValues({ columns: ANY, values: ANY }),
        '"Voted on paper"',
      )
      assertShows(plainText(unmarked.page), 'Voted on paper', DESK_TEXTS.columns.rowsTitle)

      const plain = await bring('Name\nAda Lind\n')
      assertLacks(plain.stderr, 'error:')
      assertShows(plain.page, 'value="take"')
    }))
})

describe('the removal of a voter', () => {
  it('shows how it lowers the majority and the quorum', () =>
    withScene(async (scene) => {
      const { uuid: election, browser, as } = scene
      const name = 'Ada Lind'
      const { voter } = await findVoter(browser, election, name)

      const desk = await browser.send('spares', { election, voter, cause: 'remove', does: 'check' })
      const options = ['--reason', 'Moved away', ...registerOf(scene, election)]
      const command = await as('registrar 2', 'change', 'remove', election, name, ...options)

      for (const text of [plainText(desk.text), command.stderr + command.stdout]) {
        assertShows(text, say.spares.majority({ name: 'Build it?', before: '21', after: '20' }))
        assertShows(text, say.spares.quorum({ name: 'Club', before: '40', after: '39' }))
      }
    }))
})

describe('the rolls of three wards that a program signs at once', () => {
  it('make a command refuse a register in which two voters have changed places', () =>
    atADesk(async (desk) => {
      const { chain, folder } = desk
      extend(chain, [], Date.now())
      const draft = aDraftWith({}, aDeskDraft({ opensAt: Date.now() + 2_000_000 }))
      const wards = { poll: 'Town', electorates: ['North', 'South', 'East'] }
      const { drafts } = pollDrafts(chain.networkId, keyOf('administrator 1'), wards, [draft, draft, draft])
      for (const one of drafts) extend(chain, [draftBy(chain, one)])
      const voters = NAMES.slice(0, 3).map((name) => ({ name }))
      const pathOf = (...names: readonly string[]): string => join(folder, '..', ...names)

      await withFrontEnds(desk, async ({ registrar, sign }) => {
        const plans = []
        for (const { uuid } of drafts) {
          const { files } = await registrar.makeCodes(uuid, { voters, out: pathOf(uuid) })
          plans.push(await registrar.planRoll(uuid, files, voters))
        }
        await Promise.all(plans.map((plan) => plan.sign({ accept: plan.problems.map(({ code }) => code) })))

        writeFileSync(pathOf('station.csv'), 'Name\nAda Lind\n')
        for (const { uuid } of drafts) {
          cosign(desk, uuid, 'registrar 1')
          const register = readFileSync(pathOf(uuid, 'register.csv'), 'utf8')
          const unsealed = register.replace(/^([^,\n]*,[^,\n]*),.*/gm, '$1')
          const swapped = unsealed.replace(/Lind|Moe/g, (name) => (name === 'Lind' ? 'Moe' : 'Lind'))
          writeFileSync(pathOf('wrong.csv'), swapped)
          const files = [pathOf('station.csv'), '--register', pathOf('wrong.csv')]
          assertFails(await sign('roll', 'strike', uuid, ...files, '--yes'), 'register-differs')
        }
      })
    }))
})
