/** Draws the pages of the desk on chains in memory, in all phases of an election. */

import assert from 'node:assert/strict'
import { readFileSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import { PAGES } from '../../../apps/desk/pages/index.ts'
import { startDesk } from '../../../apps/desk/server.ts'
import { TEMPLATES } from '../../../apps/desk/store/draft.ts'
import { DESK_LANGUAGES } from '../../../apps/locales/languages.ts'
import { byDepth } from '../../support/basics/depth.ts'
import { inTemporaryDirectory } from '../../support/basics/temporary-directory.ts'
import { kindsIn } from '../../support/browser/screen.ts'
import {
  countPapers,
  generated,
  openPapers,
  succeeded,
  voteOn,
  WARD_LIST,
  withPapers,
} from '../../support/desk/ballot-papers.ts'
import {
  aBrowser,
  atADesk,
  type DeskBrowser,
  PASSPHRASE as passphrase,
  requestPage,
} from '../../support/desk/desk.ts'
import { aDraftAtTheDesk, FORM_STEPS, formFields, WRITTEN } from '../../support/desk/desk-drafts.ts'
import { anEditor } from '../../support/desk/draft-editor.ts'
import { aClosedVote, paperLine, replaceRegistrar } from '../../support/desk/ending.ts'
import { withEnrolmentClerk } from '../../support/desk/enrolment-clerk.ts'
import { examplesPage } from '../../support/desk/examples-page.ts'
import { pressButton } from '../../support/desk/lists.ts'
import { ELECTION, settingsOf, withMail } from '../../support/desk/mail-desk.ts'
import { aPaperBudget, BUDGETS } from '../../support/desk/paper-budgets.ts'
import { bringList, strike, takeOver } from '../../support/desk/registrar.ts'
import { aCouncilVote, castCouncilBallots } from '../../support/desk/short-paper.ts'
import { LIST, type SparesScene, withSpares } from '../../support/desk/spares.ts'
import { someEvidence } from '../../support/enrolment/server-evidence.ts'
import { aDeclaredElection, disposeOf } from '../../support/ledger/disposals.ts'
import { agreeOn, declaring, decryptBy } from '../../support/ledger/endings.ts'
import {
  aDecryption,
  aPreparation,
  aRoll,
  closeElection,
  extend,
  runUntil,
} from '../../support/ledger/ledger-builders.ts'
import { inAMeeting } from '../../support/office/meeting.ts'
import type { Asking, Typist } from './typing.ts'

export interface DrawnPage {
  readonly path: string
  readonly html: string
  /** Its kinds of tags. */
  readonly kinds: readonly string[]
  /** The HTML by language, if the page is long and can be opened again. */
  readonly translations: Readonly<Record<string, string>>
}

/** German has the longest words, and Arabic runs from right to left. */
const OTHER_LANGUAGES = byDepth(
  ['de', 'ar'],
  DESK_LANGUAGES.filter((language) => language !== 'en'),
)

const LETTER_SETTINGS = {
  does: 'settings',
  language: 'en',
  page: 'http://127.0.0.1/vote/',
  contact: 'Office',
}

/** Pages with fewer characters are drawn only in English. */
const TRANSLATED_FROM = 8000

/** These paths have no page of the desk: they redirect, or send the voters' page, a document or a file. */
const WITHOUT_PAGE =
  /^(?:vote|kept|trial-letter|(?:letters|declaration|paper|reply|key)-file|copy|language|lock|card)\b/

/** `town.test.ts` makes a correction. The other page needs a publication that was interrupted. */
const UNREACHED: readonly string[] = ['correction', 'publish-files']

const PATHS = PAGES.map(({ path }) => path).filter(
  (path) => !WITHOUT_PAGE.test(path) && !UNREACHED.includes(path),
)

/** Keeps pages. It translates only those that have a new path or a new kind of tag. */
class Album {
  readonly pages: DrawnPage[] = []
  readonly #seen = new Set<string>()
  readonly #typist: Typist

  constructor(typist: Typist) {
    this.#typist = typist
  }

  async add(address: string, html: string, translate?: (language: string) => Promise<string>): Promise<void> {
    if (!html.includes('<main id="main"')) return
    const path = address.split('?')[0]!
    const kinds = kindsIn(html)
    const isNew = [path, ...kinds].some((kind) => !this.#seen.has(kind))
    for (const kind of [path, ...kinds]) this.#seen.add(kind)

    const translations: Record<string, string> = {}
    if (isNew && translate !== undefined && html.length >= TRANSLATED_FROM)
      for (const language of OTHER_LANGUAGES) translations[language] = await translate(language)
    this.pages.push({ path, html, kinds, translations })
  }

  async open({ host, place, cookie, folder }: DeskBrowser, address: string): Promise<void> {
    const draw = async (language: string): Promise<string> => {
      const headers = { cookie, 'accept-language': language }
      return (await requestPage(`http://${host}/${place}/${address}`, headers)).text
    }
    const html = await draw('en')
    await this.add(address, html, draw)
    await this.#typist.visit(folder!, address, html)
  }

  /** Opens the pages of an election, with unlocked keys. If only some are `changed`, the usual run opens only these. */
  async openAll(browser: DeskBrowser, election: string, changed = PATHS): Promise<void> {
    await browser.open(`unlock?next=${encodeURIComponent(`election?election=${election}`)}`)
    const query = `election=${election}&what=codes&mailing=notice&act=cancel&office=registrar`
    for (const path of byDepth(changed, PATHS)) await this.open(browser, `${path}?${query}`)
  }

  /** Sends a form, and keeps and returns the page that follows. */
  async post(
    browser: DeskBrowser,
    path: string,
    fields: Parameters<DeskBrowser['post']>[1],
  ): Promise<string> {
    const { page, text } = await browser.post(path, fields)
    await this.add(page, text)
    if (page.includes('?')) await this.#typist.visit(browser.folder!, page, text)
    return text
  }

  /** Sends a form that changes nothing, and tries the form that answers it. */
  async ask(browser: DeskBrowser, path: string, asking: Asking): Promise<void> {
    await this.#typist.visit(browser.folder!, path, await this.post(browser, path, asking), asking)
  }
}

/** Walks through the questions about a list that has many lines, a sum, and doubtful numbers of votes. */
async function drawMapping(album: Album, browser: DeskBrowser, election: string): Promise<void> {
  const address = `voters?election=${election}`
  const press = async (does: string, typed = {}): Promise<void> => {
    await pressButton(browser, await browser.open(address), does, typed)
    await album.open(browser, address)
  }
  const lines = Array.from(
    { length: 40 },
    (_, i) => `Voter ${i};${i === 0 ? '1.250' : 2};${i % 2 ? 'North' : 'South'}`,
  )
  await album.post(browser, 'voters', {
    election,
    does: 'bring',
    pasted: ['Name;Votes;Ward', ...lines, 'Total;1328;'].join('\n'),
  })
  await press('columns', { 'line-42': 'skip' })
  await press('votes', { weighted: 'yes' })
  await press('decimals', { decimalSign: ',' })
  await press('to-rows')
  await press('discard')
}

function drawDrafts(album: Album): Promise<void> {
  return atADesk(async (scene) => {
    const { browser } = scene
    await album.open(browser, 'unlock?next=keys')
    await album.openAll(browser, await aDraftAtTheDesk(browser))
    const onPaper = await aDraftAtTheDesk(browser, { paper: 'yes', paperPlace: 'Town hall' })
    await album.open(browser, `publish?election=${onPaper}`)
    for (const template of TEMPLATES) {
      const { election } = await anEditor(scene, template)
      for (const step of FORM_STEPS) await album.open(browser, `draft?election=${election}&step=${step}`)
      await album.open(browser, `publish?election=${election}`)
    }

    const budget = await anEditor(scene, 'budget')
    await budget.press('save', { 'answer-1-1': 'Park', 'category-1-1': 'Green' })
    await album.open(browser, `draft?election=${budget.election}&step=ballot`)

    const { election, press } = await anEditor(scene)
    const ballot = `draft?election=${election}&step=ballot`
    await album.open(browser, `draft?election=${election}&into=de`)
    await press('add-question', { lists: 'papers', template: 'one' })
    await press('abstain-2')
    await album.open(browser, ballot)
    await drawMapping(album, browser, election)
    await bringList(browser, election, WARD_LIST)
    await album.open(browser, ballot)
    await album.open(browser, `new?from=${election}`)

    // Mistakes in forms.
    await album.post(browser, 'new-meeting', formFields((await browser.open('new-meeting')).text))
    for (const path of ['key', 'replace-key', 'invitation', 'restore', 'unlock'])
      await album.post(browser, path, { office: 'registrar' })
  })
}

/** Makes the codes of the list, and signs the roll as both registrars. */
async function signRoll({ uuid: election, browser, save, cosign }: SparesScene): Promise<void> {
  await browser.send('codes', { election, passphrase })
  await save('register.csv', (await browser.open(`roll?election=${election}&register=1`)).bytes)
  succeeded(await cosign(await save('roll.json', (await browser.open(`roll?election=${election}`)).bytes)))
}

function drawOneElection(album: Album): Promise<void> {
  return withSpares(
    async (scene) => {
      const { uuid: election, browser, chain } = scene
      await album.openAll(browser, election, ['election', 'draft', 'voters'])
      await album.post(browser, 'voters', { election, does: 'bring', pasted: 'A;B\nAda;1\nBen;2\nCy;3' })
      await bringList(browser, election, LIST)
      await album.openAll(browser, election, ['voters', 'all-voters', 'codes', 'compare'])
      await signRoll(scene)

      scene.open()
      const voting = await scene.restart()
      await album.post(voting, 'letters', { election, ...LETTER_SETTINGS })
      await album.post(voting, 'all-voters', { election, search: 'a' })
      await album.ask(voting, 'all-voters', { election, search: 'Ben' })
      await album.open(voting, `register?election=${election}&view=plain`)
      const found = await album.post(voting, 'paper', { election, does: 'find', name: 'a' })
      const voter = /name="voter" value="(\w+)"/.exec(found)![1]!
      await album.post(voting, 'mail-voter', { election, voter, mailing: 'notice' })
      await album.post(voting, 'paper', { election, voter })
      await album.openAll(voting, election)
      await album.post(voting, 'mail-server', { election })

      closeElection(chain, election)
      for (const { name } of scene.record().draft.trustees)
        extend(chain, [aDecryption(chain, election, name)])
      await album.openAll(await scene.restart(), election)

      agreeOn(chain, election, declaring())
      await album.openAll(await scene.restart(), election, ['election', 'declaration', 'result', 'put-away'])
    },
    { closesAt: new Date(Date.now() + 400_000).toISOString() },
  )
}

function drawDisposal(album: Album): Promise<void> {
  return atADesk(
    async ({ browser, chain, restart }) => {
      const election = aDeclaredElection(chain)
      await browser.send('result', { election })
      await album.open(browser, `disposal?election=${election}`)
      await album.post(browser, 'disposal-hold', { election, why: 'A court case', lift: 'no' })
      disposeOf(chain, election)
      await album.openAll(await restart(), election, ['disposal', 'disposal-copies'])
    },
    { registrars: 3 },
  )
}

function drawMails(album: Album): Promise<void> {
  return withMail(
    'Name,Email\nAda,ada@club.example\nBen,ben@club.example\n',
    {},
    async ({ browser, server }) => {
      const notice = { election: ELECTION, mailing: 'notice' }
      await browser.send('mail-server', settingsOf(server))
      await album.open(browser, `mailing?election=${ELECTION}&mailing=notice`)
      const example = await album.post(browser, 'mailing', {
        ...notice,
        does: 'text',
        subject: 'Vote',
        text: 'Soon',
      })
      await album.post(browser, 'mailing', { ...notice, does: 'send', seen: formFields(example).seen! })
      const found = await album.post(browser, 'all-voters', { election: ELECTION, search: 'Ada' })
      await album.ask(browser, 'mail-voter', { ...notice, voter: formFields(found).voter! })
    },
  )
}

function drawLot(album: Album): Promise<void> {
  return atADesk(async ({ browser, chain }) => {
    const election = aClosedVote(chain, {}, [1, 1])
    decryptBy(chain, election)
    await album.open(browser, `declare?election=${election}`)
  })
}

function drawHalfStrike(album: Album): Promise<void> {
  return atADesk(async ({ browser, chain }) => {
    const election = aClosedVote(chain, { paper: true, release: true, releaseMs: 600_000_000 }, [1, 1])
    await takeOver(browser, election, paperLine(0))
    await strike(browser, election, { trust: 'yes' })
    await album.open(browser, `retract-strike?election=${election}`)
  })
}

function drawSuccessor(album: Album): Promise<void> {
  return atADesk(async ({ browser, chain }) => {
    const election = aClosedVote(chain, { release: true }, [2, 1])
    replaceRegistrar(chain, 'registrar 2', 'registrar 3')
    await album.open(browser, `successor?election=${election}&own=yes`)
  })
}

function drawFailedCount(album: Album): Promise<void> {
  return atADesk(async ({ browser, chain }) => {
    const election = aClosedVote(chain, { paper: false, countMs: 5000 }, [2, 1])
    runUntil(chain, chain.state.head.time + 6000)
    await album.open(browser, `election?election=${election}`)
  })
}

function drawChanges(album: Album): Promise<void> {
  return atADesk(async ({ browser, chain }) => {
    extend(chain, [], Date.now())
    const election = await aDraftAtTheDesk(browser, { 'has-latest': 'yes', 'has-withdrawals': 'yes' })
    await browser.send('publish', { election, name: WRITTEN.name, passphrase })
    for (const act of ['move', 'withdraw'])
      await album.open(browser, `change?election=${election}&act=${act}`)
    await album.ask(browser, 'network', { present: 'mistyped' })
  })
}

function drawBallotPapers(album: Album): Promise<void> {
  return withPapers(async (scene) => {
    const letters = await generated(scene)
    const file = `${letters}/registers.zip`
    const list = ['--voters', await scene.save('wards.csv', WARD_LIST)]
    succeeded(await scene.as('registrar 1', 'roll', 'publish', scene.id, file, ...list))
    succeeded(await scene.as('registrar 2', 'roll', 'sign', scene.id, file, ...list))
    openPapers(scene)
    await voteOn(scene, letters, 0, 0)
    await album.openAll(await scene.restart(), scene.id, ['election', 'draft', 'change', 'result'])

    countPapers(scene)
    await album.openAll(await scene.restart(), scene.id, ['declare', 'result'])
  })
}

function drawMeeting(album: Album): Promise<void> {
  return atADesk(
    ({ browser, chain }) =>
      inAMeeting(chain, async ({ roster: election, motions }) => {
        await album.openAll(browser, election, ['election', 'draft', 'meeting'])
        await album.open(browser, `change?election=${election}&act=end`)
        await album.post(browser, 'meeting', { election, does: 'unlock', passphrase })
        await album.post(browser, 'meeting', { election, does: 'bring', motions: readFileSync(motions) })
        for (const kind of ['motion', 'persons'])
          await album.open(browser, `motion?election=${election}&kind=${kind}`)
      }),
    { registrar: 'registrar 2' },
  )
}

function drawReturnCodes(album: Album): Promise<void> {
  return withSpares(
    async (scene) => {
      const { uuid: election, browser, chain } = scene
      await bringList(browser, election, LIST)
      await signRoll(scene)
      extend(chain, aPreparation(chain.networkId, scene.record().draft, aRoll(1)).keys)
      await album.openAll(await scene.restart(), election, ['election', 'letters', 'return-key', 'calls'])
    },
    { returnCodes: true, printer: 'registrar 1' },
    { trustees: 2 },
  )
}

function drawPaperTotals(album: Album): Promise<void> {
  return withSpares(
    async (scene) => {
      const { uuid: election, browser, chain } = scene
      await bringList(browser, election, LIST)
      await signRoll(scene)
      scene.open()
      closeElection(chain, election)
      await album.open(await scene.restart(), `totals?election=${election}`)
    },
    { paper: true },
  )
}

async function drawPaperBudgets(album: Album): Promise<void> {
  for (const budget of [BUDGETS.ticks, BUDGETS.ranks])
    await atADesk(async ({ browser, chain }) => {
      const election = aPaperBudget(chain, budget)
      for (const page of ['paper-forms?', 'paper-forms?sheet=yes&', 'totals?'])
        await album.open(browser, `${page}election=${election}`)
    })
}

function drawCorrectedList(album: Album): Promise<void> {
  return withSpares(async (scene) => {
    await bringList(scene.browser, scene.uuid, LIST)
    await signRoll(scene)
    const election = await scene.correct()
    const browser = await scene.restart()
    await bringList(browser, election, 'Name,Weight\nAda,1\nBenno,1\nCyril,2\n')
    await album.open(browser, `codes?election=${election}`)
  })
}

function drawEnrolment(album: Album): Promise<void> {
  return withEnrolmentClerk({ access: 'hidden' }, async ({ browser, place, bring, exchanges }) => {
    await album.openAll(browser, place.election, ['election', 'enrolment', 'missing', 'exchanged'])
    await bring(await someEvidence(place, ['ada'], Date.now() + 3_600_000, 'registrar 1', exchanges))
    await album.open(browser, `enrolment?election=${place.election}`)
  })
}

function drawEmptyDesk(album: Album): Promise<void> {
  return inTemporaryDirectory(async (folder) => {
    const desk = await startDesk({ folder })
    try {
      const browser = await aBrowser(desk.url, desk)
      for (const path of ['network', 'invitation', 'recover']) await album.open(browser, path)
    } finally {
      await desk.stop()
    }
  })
}

function drawDeskWithoutKeys(album: Album): Promise<void> {
  return atADesk(async ({ folder, restart }) => {
    rmSync(join(folder, 'keys'), { recursive: true })
    const browser = await restart()
    for (const path of ['reply', 'key?office=registrar']) await album.open(browser, path)
  })
}

function drawShortPaper(album: Album): Promise<void> {
  return atADesk(async ({ browser, chain }) => {
    const vote = aCouncilVote(chain)
    castCouncilBallots(chain, vote)
    extend(chain, [], vote.closesAt)
    for (const path of ['election', 'count-others']) await album.open(browser, `${path}?election=${vote.id}`)
  })
}

const SCENES = [
  drawEmptyDesk,
  drawDeskWithoutKeys,
  drawDrafts,
  drawMails,
  // The reason of a change is tried first at a meeting, where the desk proposes one.
  drawMeeting,
  drawChanges,
  drawDisposal,
  drawLot,
  drawHalfStrike,
  drawSuccessor,
  drawFailedCount,
  drawOneElection,
  drawReturnCodes,
  drawPaperTotals,
  drawPaperBudgets,
  drawCorrectedList,
  drawBallotPapers,
  drawShortPaper,
  drawEnrolment,
]

/** Returns the pages of the desk in many states, which `typist` also tries. Fails if a path has no page among them. */
export async function drawPages(typist: Typist): Promise<readonly DrawnPage[]> {
  const album = new Album(typist)
  const examples = (language: string): Promise<string> => examplesPage(language, 'An example')
  await album.add('components', await examples('en'), examples)
  for (const draw of SCENES) await draw(album)

  const missing = PATHS.filter((path) => !album.pages.some((page) => page.path === path))
  assert.deepEqual(missing, [], 'no scene draws these pages')
  return album.pages
}
