/**
 * Each step at the desk that changes something, for tests in which something goes wrong meanwhile. The
 * network is in memory.
 */

import { strict as assert } from 'node:assert'
import { mkdir, readdir, readFile, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { createUuid } from '../../core/election/setup/election.ts'
import { publicCredentialsJson } from '../../core/election/voters/roll.ts'
import { elections } from '../../core/ledger/state/state.ts'
import type { ElectionDraft } from '../../core/ledger/types.ts'
import { type DeskBrowser, type DeskReply, type DeskScene, PASSPHRASE } from '../support/desk/desk.ts'
import { beginDraft, formFields, WRITTEN, wholeForm } from '../support/desk/desk-drafts.ts'
import { soon } from '../support/desk/ending.ts'
import { previewList } from '../support/desk/lists.ts'
import { signingForm } from '../support/desk/signing-form.ts'
import {
  aDraft,
  anOpenElection,
  aPreparation,
  aRoll,
  aStrike,
  aTrustee,
  closeElection,
  extend,
  keyOf,
  recordOf,
  seededRandom,
  signed,
} from '../support/ledger/ledger-builders.ts'
import { until } from '../support/processes/processes.ts'

/** What all steps share. */
export interface StepScene extends DeskScene {
  /** Being written, for several groups. */
  readonly written: string
  /** Published. Its letters come from this desk. */
  readonly own: string
  /** Published. Another registrar has made its codes. */
  readonly foreign: string
  /** Over, with two voters on paper. */
  readonly closed: string
}

export interface ClerkStep {
  readonly name: string
  /** Does the step like a clerk, who first looks at the page. */
  readonly act: (browser: DeskBrowser, scene: StepScene) => Promise<DeskReply>
  /** The page that the clerk opens after the desk was killed. */
  readonly page: (scene: StepScene) => string
  /** Whether the step works on a full disk, because it deletes files. */
  readonly makesRoom?: boolean
  /** Nothing is doubled, and nothing half done. */
  readonly check: (scene: StepScene, reply: DeskReply) => Promise<void>
}

const LIST = Buffer.from('Name\nAda\nBen\nCy\n')

const dates = { opensAt: Date.now() + 1e9, closesAt: Date.now() + 2e9 }
const COMMON: Partial<ElectionDraft> = {
  registrars: [keyOf('registrar 1'), keyOf('registrar 2')],
  mandatoryTrustees: [],
  trustees: [aTrustee('trustee 1')],
  trusteeThreshold: 1,
}
const drafted = (name: string): ElectionDraft =>
  aDraft({ ...COMMON, ...dates, name, uuid: createUuid(seededRandom(name)) })

const json = async (
  { folder }: StepScene,
  election: string,
  file: string,
): Promise<Record<string, unknown>> =>
  JSON.parse(await readFile(join(folder, 'elections', election, file), 'utf8'))

async function bringList(browser: DeskBrowser, election: string): Promise<DeskReply> {
  const { text } = await previewList(browser, { election, list: LIST })
  const seen = /name="seen" value="(\w+)"/.exec(text)?.[1] ?? ''
  return browser.send('voters', { election, does: 'take', seen })
}

const COUNTED = { ballots: '2', 'votes-1-1': '1', 'votes-1-2': '1', 'votes-1-3': '0' }

/** Types the totals, or goes on where the desk was, and signs them. */
async function count(browser: DeskBrowser, election: string): Promise<DeskReply> {
  for (let pages = 0; pages < 10; pages++) {
    const page = await browser.open(`totals?election=${election}`)
    const seen = /name="seen" value="(\w+)"/.exec(page.text)?.[1]
    if (signingForm(page.text)) await browser.sign(page)
    else if (seen === undefined) return page
    else await browser.send('totals', { ...COUNTED, election, seen, does: 'type' })
  }
  assert.fail('the desk does not take the totals')
}

export const STEPS: readonly ClerkStep[] = [
  {
    name: 'a draft is saved',
    act: async (browser, { written }) => {
      const fields = formFields(await wholeForm(browser, written, ['details', 'ballot']))
      const groups = { lists: 'several', groups: 'Athens\nPiraeus' }
      return browser.send('draft', { ...fields, ...WRITTEN, ...groups, does: 'check' })
    },
    page: ({ written }) => `draft?election=${written}`,
    check: async (scene, { text }) => {
      assert.match(text, /Publish these 2 elections/)
      assert.equal((await json(scene, scene.written, 'draft.json')).name, WRITTEN.name)
    },
  },
  {
    name: 'an election for several groups is published',
    act: (browser, { written }) =>
      browser.send('publish', { election: written, passphrase: PASSPHRASE, proofreader: 'Ben' }),
    page: ({ written }) => `election?election=${written}`,
    check: async ({ chain }, { text }) => {
      assert.match(text, /2 groups answer the same questions/)
      const names = elections(chain.state).map(({ draft }) => draft.name)
      const own = names.filter((name) => name.startsWith(WRITTEN.name)).sort()
      assert.deepEqual(own, [`${WRITTEN.name}: Athens`, `${WRITTEN.name}: Piraeus`])
    },
  },
  {
    name: 'a list of voters is brought',
    act: (browser, { own }) => bringList(browser, own),
    page: ({ own }) => `voters?election=${own}`,
    check: async (scene, { text }) => {
      assert.match(text, /3 voters are on the list|Give each voter a voting code/)
      const { voters, offered } = await json(scene, scene.own, 'journal.json')
      assert.deepEqual([(voters as { voters: number }).voters, offered], [3, undefined])
    },
  },
  {
    name: 'voting codes are made',
    act: (browser, { own }) => browser.send('codes', { election: own, passphrase: PASSPHRASE }),
    page: ({ own }) => `codes?election=${own}`,
    check: async ({ chain, own }, { text }) => {
      assert.match(text, /You have signed the list/)
      const [roll, ...others] = recordOf(chain, own).rolls
      assert.deepEqual(others, [])
      const signature = { kind: 'rollSignature', uuid: own, registrar: keyOf('registrar 1') } as const
      extend(chain, [signed(chain.networkId, { ...signature, rollHash: roll!.hash }, 'registrar 1')])
    },
  },
  {
    name: 'letters are made and printed',
    act: async (browser, { own: election }) => {
      const isSigned = async (): Promise<true | undefined> =>
        /must sign/.test((await browser.open(`letters?election=${election}`)).text) ? undefined : true
      await until('the desk reads the signature of the other registrar', isSigned)
      const settings = { language: 'en', page: 'http://127.0.0.1/vote/', contact: 'Town hall' }
      await browser.send('letters', { election, does: 'settings', ...settings })
      const letters = await browser.open(`letters-file?election=${election}&batch=1`)
      assert.equal(letters.text.match(/<section/g)?.length, 3)
      await browser.send('letters', { election, does: 'printed', batch: '1' })
      return browser.open(`letters?election=${election}`)
    },
    page: ({ own }) => `letters?election=${own}`,
    check: async (scene, { text }) => {
      assert.match(text, /Print letters 1 to 3.*Printed/s)
      assert.deepEqual((await json(scene, scene.own, 'journal.json')).printed, [1])
    },
  },
  {
    name: "another registrar's list is signed",
    act: (browser, { foreign: election }) => {
      const roll = Buffer.from(publicCredentialsJson(aRoll(3), false))
      const lines = aRoll(3).map(
        ({ credential }, i) => `${['Ada', 'Ben', 'Cy'][i]},${Buffer.from(credential).toString('hex')}`,
      )
      const register = Buffer.from(['name,credential', ...lines].join('\n'))
      return browser.send('compare', { election, roll, register, trust: 'yes', passphrase: PASSPHRASE })
    },
    page: ({ foreign }) => `compare?election=${foreign}`,
    check: async ({ chain, foreign }, { text }) => {
      assert.match(text, /You have signed the list/)
      assert.equal(recordOf(chain, foreign).roll?.signers.length, 2)
    },
  },
  {
    name: 'a copy of a key is checked',
    act: async (browser) => {
      const copy = (await browser.open('key-file?office=registrar')).bytes
      return browser.send('backup', { copy })
    },
    page: () => 'backup',
    check: async ({ folder }, { text }) => {
      assert.match(text, /Save the registrar&#39;s key<\/a> <span[^>]*>A copy exists/)
      const { backups } = JSON.parse(await readFile(join(folder, 'desk.json'), 'utf8'))
      assert.deepEqual(Object.keys(backups), ['registrar'])
    },
  },
  {
    name: 'paper ballots are counted',
    act: (browser, { closed }) => count(browser, closed),
    page: ({ closed }) => `totals?election=${closed}`,
    check: async ({ chain, closed }, { text }) => {
      assert.match(text, /You have signed these totals/)
      const { requests, changes } = recordOf(chain, closed)
      const stated = requests?.waiting.map(({ act }) => act.kind)
      assert.deepEqual([stated, changes?.acts], [['totals'], [0, 1]])
    },
  },
  {
    name: 'the files about voters are deleted',
    makesRoom: true,
    act: async (browser, { closed: election }) => {
      for (const what of ['codes', 'register', 'lists', 'paper', 'attendance'])
        await browser.send('destroy', { election, what })
      return browser.open(`put-away?election=${election}`)
    },
    page: ({ closed }) => `put-away?election=${closed}`,
    check: async ({ folder, closed }, { text }) => {
      assert.match(text, /no more files about the voters/)
      assert.equal(text.match(/Deleted on/g)?.length, 5)
      const own = join(folder, 'elections', closed)
      assert.deepEqual(await readdir(join(own, 'credentials')), ['roll.json'])
      assert.ok(!(await readdir(own)).some((name) => /voters|voted/.test(name)))
    },
  },
]

/** Brings the elections into the states that the steps need. */
export async function prepare(scene: DeskScene, browser: DeskBrowser): Promise<StepScene> {
  const { chain, folder } = scene
  const closed = anOpenElection(chain, { draft: { ...soon(chain), ...COMMON }, voters: 4 })
  extend(
    chain,
    ['registrar 1', 'registrar 2'].map((name) => aStrike(chain, closed, name, [1, 2])),
  )
  closeElection(chain, closed)
  while (recordOf(chain, closed).phase === 'sorting') extend(chain, [])
  const credentials = join(folder, 'elections', closed, 'credentials')
  await mkdir(credentials, { recursive: true })
  for (const name of ['credentials.csv', 'register.csv', '../voters-1.csv', '../who-voted.xlsx'])
    await writeFile(join(credentials, name), 'name,credential\nAda,x\n')
  await writeFile(join(credentials, 'roll.json'), publicCredentialsJson(aRoll(4), false))

  const [own, foreign] = [drafted('own'), drafted('foreign')]
  extend(chain, [aPreparation(chain.networkId, own, aRoll(3)).draft])
  const other = aPreparation(chain.networkId, foreign, aRoll(3))
  extend(chain, [other.draft])
  extend(chain, [...other.chunks, other.signatures[0]!])
  await bringList(browser, foreign.uuid)
  const { election: written = '' } = await beginDraft(browser)
  return { ...scene, written, closed, own: own.uuid, foreign: foreign.uuid }
}
