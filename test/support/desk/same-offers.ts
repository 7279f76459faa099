/** Checks that a clerk's desk, the command and the library offer the same acts, and give the same reasons. */

import { strict as assert } from 'node:assert'
import { join } from 'node:path'
import { CHANGE_KINDS, type ChangeAct } from '../../../apps/office/acts/requests/changes.ts'
import { includesBytes } from '../../../apps/office/base/lists.ts'
import { type PossibleAct, Registrar, type Situation } from '../../../apps/office/library/office.ts'
import type { Member } from '../../../client/group/member.ts'
import { IS_DEEP } from '../basics/depth.ts'
import { keyOf } from '../ledger/ledger-builders.ts'
import { runCommand } from '../processes/command-line.ts'
import { type DeskBrowser, type DeskReply, type DeskScene, PASSPHRASE } from './desk.ts'
import {
  type ActName,
  type ActOffer,
  type ActOffers,
  type LibraryActs,
  ONLINE_VOTER,
} from './library-acts.ts'
import { visibleHtml } from './page-rules.ts'
import { DUE, offersIn, ownOffers, press, wordsIn } from './plain-clerk.ts'
import { shows } from './shows.ts'
import { signingForm } from './signing-form.ts'
import { officeTexts } from './texts.ts'

/** Leaves out what the desk and a terminal write differently: case, punctuation and marks of direction. */
const lettersIn = (text: string): string => text.toLowerCase().replace(/[^\p{L}\p{N}]/gu, '')

/** Opens the registrar's key of a desk in the library. */
export function openLibraryAt({ folder, peer }: DeskScene): Promise<Registrar> {
  return Registrar.open({
    genesisFile: join(folder, 'genesis.json'),
    keyFile: join(folder, 'keys', 'registrar', 'registrar.key'),
    passphrase: PASSPHRASE,
    peers: [peer],
    onWarning: () => {},
  })
}

/** A registrar at a desk. */
export interface RegistrarAtDesk {
  readonly registrar: string
  readonly scene: DeskScene
  readonly browser: DeskBrowser
}

/** What the walk knows about a desk, and the table cannot. */
export interface DeskState {
  readonly hasRegister: boolean
  /** Whether the clerk has just ticked off a paper voter. */
  readonly hasTick: boolean
  /** The election's page, as the clerk has just seen it. */
  readonly page: DeskReply
}

/** One desk's pages about an election, in one state. */
interface Visit extends DeskState {
  readonly member: Member
  readonly offers: ActOffers
  readonly hasSignedRoll: boolean
  /** Returns a page of the election. Each is opened once. */
  read(path: string): Promise<string>
  readVoter(): Promise<string>
}

/**
 * Says whether a desk offers an act. It returns undefined if that depends on the desk's own files.
 */
type Probe = (visit: Visit) => Promise<boolean | undefined>

const pageHas =
  (path: string, mark: string): Probe =>
  async ({ read }) =>
    (await read(path)).includes(mark)

/** Lets a desk hold an act back, unless `isExcused` says false. */
const unless =
  (isExcused: (visit: Visit) => boolean | ReturnType<Probe>, probe: Probe): Probe =>
  async (visit) => {
    const isOffered = await probe(visit)
    return isOffered === false && (await isExcused(visit)) !== false ? undefined : isOffered
  }

const withRegister =
  (probe: Probe): Probe =>
  async (visit) =>
    visit.hasRegister ? probe(visit) : undefined

const inMenu = (act: ChangeAct): Probe => pageHas('changes', `act=${act}"`)
const forVoter = (cause: string): Probe =>
  withRegister(async ({ readVoter }) => (await readVoter()).includes(`name="cause" value="${cause}"`))
/** A meeting's page first asks for the passphrase and the motions' file. A registrar who has signed waits. */
const inMeeting =
  (mark: string): Probe =>
  async ({ member, read }) => {
    const text = member.isVotedOn ? '' : await read('meeting')
    return text.includes(mark) || (/class="waiting"|value="(?:unlock|bring)"/.test(text) ? undefined : false)
  }
const onFloor = (act: string): Probe => inMeeting(`name="does" value="${act}"`)
/** Looks for a task with one of these pages. A task that waits for colleagues neither offers nor refuses its act. */
const asTask =
  (...paths: string[]): Probe =>
  async ({ read }) => {
    const text = await read('election')
    const linksIn = (part: string) =>
      offersIn(part, text).filter(({ target }) => paths.includes(target.split('?')[0]!))
    const rows = (DUE.exec(text)?.[0] ?? '').split('<li>').filter((row) => linksIn(row).length > 0)
    if (rows.length > 0) return rows.some((row) => !row.includes('Waiting for')) || undefined
    return linksIn(visibleHtml(text)).some(({ label }) => label.endsWith(' To do'))
  }

/** The acts that an election's list of tasks or its menu of changes offers. */
const OVERVIEW_PROBES = {
  // Codes need a list of voters. A desk offers no second roll beside a published one, and no second signature.
  'publish-roll': async (visit) =>
    visit.offers['sign-roll'].isPossible ? undefined : unless(asTask('voters'), asTask('codes'))(visit),
  'sign-roll': unless(({ hasSignedRoll }) => hasSignedRoll, asTask('compare')),
  'return-key': asTask('return-key'),
  reopen: inMenu('reopen'),
  count: inMenu('count'),
  move: inMenu('move'),
  correct: async ({ read }) => shows(await read('changes'), officeTexts.request.acts.correct),
  withdraw: inMenu('withdraw'),
  shorten: inMenu('shorten'),
  close: inMenu('close'),
  draft: inMenu('draft'),
  // The withdrawal of a draft takes the place of its cancellation.
  cancel: unless(({ offers }) => offers.draft.isPossible, inMenu('cancel')),
  end: inMenu('end'),
  void: inMenu('void'),
  // The desk asks for strikes and totals first.
  release: unless(asTask('totals', 'paper'), asTask('release')),
  'count-others': asTask('count-others'),
  declare: asTask('declare'),
  successor: asTask('successor'),
} satisfies Partial<Record<ActName, Probe>>

const PROBES: Readonly<Record<ActName, Probe>> = {
  ...OVERVIEW_PROBES,
  'new-code': forVoter('lost'),
  'remove-voter': forVoter('remove'),
  'add-voter': withRegister(pageHas('spares', 'name="cause" value="add"')),
  strike: unless(
    ({ hasTick }) => !hasTick,
    async ({ read }) => signingForm(await read('strike')) !== undefined,
  ),
  'retract-strike': withRegister(pageHas('retract-strike', 'name="voter"')),
  unstrike: pageHas('unstrike', 'action="unstrike"'),
  totals: pageHas('totals', 'action="totals"'),
  'word-motion': inMeeting('href="motion?'),
  'sign-motion': onFloor('sign'),
  // One click signs and opens a motion only for the last registrar.
  'open-motion': unless(({ offers }) => offers['sign-motion'].isPossible, onFloor('open')),
  'close-motion': onFloor('close'),
  'cancel-motion': onFloor('cancel'),
  dispose: pageHas('disposal', 'name="dossier"'),
}

/** Opens the page of an offered change, and sends its form with the suggested values. Returns the next page. */
export async function previewChange(
  browser: DeskBrowser,
  { uuid, timeZone }: Member,
  act: ChangeAct,
  { closing }: PossibleAct,
): Promise<DeskReply> {
  const page = await browser.open(`change?election=${uuid}&act=${act}`)
  // The desk leaves an earlier closing to the clerk, who types the table's suggestion.
  const end = closing && Temporal.Instant.from(closing.suggested).toZonedDateTimeISO(timeZone!).toString()
  const typed: Readonly<Record<string, string | undefined>> = {
    reason: 'Statutes',
    ...(act === 'shorten' && { 'end-date': end!.slice(0, 10), 'end-time': end!.slice(11, 16) }),
  }
  return press(browser, ownOffers(page).find(({ isMain, form }) => isMain && form)!, async (field, tag) =>
    /type="radio"/.test(tag) ? / value="([^"]*)"/.exec(tag)![1] : typed[field],
  )
}

/**
 * Compares the doors of one vote. Each comparison covers the command's and the library's offers, and the desk's
 * tasks and menu. A deep run also plans each act and opens its page. The usual run does that once for each case.
 */
export class Doors {
  readonly #library: LibraryActs
  readonly #acts: readonly ActName[]
  readonly #cases = new Set<string>()

  constructor(library: LibraryActs, acts = Object.keys(PROBES) as readonly ActName[]) {
    this.#library = library
    this.#acts = acts
  }

  /** Compares the doors for one election in its present state, and returns the offers. Changes nothing. */
  async assertSameOffers(clerk: RegistrarAtDesk, uuid: string, desk: DeskState): Promise<ActOffers> {
    const { browser } = clerk
    await using library = await this.#library.visit(clerk.registrar, uuid)
    const { member, situation, offers } = library
    assert.deepEqual(outline(await askCommand(clerk, uuid)), outline(situation), 'command and library differ')

    const pages = new Map([['election', Promise.resolve(desk.page)]])
    const readOnce = async (name: string, open: () => Promise<DeskReply>): Promise<string> =>
      (await pages.getOrInsertComputed(name, open)).text
    const visit: Visit = {
      ...desk,
      member,
      offers,
      hasSignedRoll: member.pendingRolls.some(({ signers }) =>
        includesBytes(signers, keyOf(clerk.registrar)),
      ),
      read: (path) => readOnce(path, () => browser.open(`${path}?election=${uuid}`)),
      readVoter: () =>
        readOnce(ONLINE_VOTER, () => browser.post('all-voters', { election: uuid, search: ONLINE_VOTER })),
    }

    for (const act of this.#acts) {
      const [offer, probe] = [offers[act], PROBES[act]]
      const isWhole = this.#noteCase(act, offer, visit) || IS_DEEP
      if (!isWhole && !(act in OVERVIEW_PROBES)) continue

      const isPossible = (!isWhole || (await library.assertPlan(act))) && offer.isPossible
      const says = isPossible ? `the desk does not offer ${act}` : `only the desk offers ${act}`
      assert.equal((await probe(visit)) ?? isPossible, isPossible, says)
      if (isWhole && act in CHANGE_KINDS) await assertChangePage(browser, member, act as ChangeAct, offer)
    }
    return offers
  }

  /** Notes an act's reason, or the status in which it is possible. Returns whether that case is new. */
  #noteCase(act: ActName, offer: ActOffer, { member, offers, hasTick }: Visit): boolean {
    const { status, waitsFor } = member
    const motion = offers['sign-motion']
    const about = offer.isPossible
      ? [status, waitsFor, motion.isPossible || motion.values.rule, act === 'strike' && hasTick]
      : [
          offer.code,
          offer.values.rule ?? offer.message.replaceAll(member.uuid, '').replaceAll(member.title, ''),
        ]
    const { size } = this.#cases
    return this.#cases.add(`${act} ${about}`).size > size
  }
}

/** Checks that the page of a change takes its suggested values, or has the table's reason. */
async function assertChangePage(
  browser: DeskBrowser,
  member: Member,
  act: ChangeAct,
  offer: ActOffer,
): Promise<void> {
  if (offer.isPossible) {
    const { text } = await previewChange(browser, member, act, offer)
    assert.ok(signingForm(text), `${act} fails as suggested: ${wordsIn(visibleHtml(text))}`)
    return
  }

  const { text } = await browser.open(`change?election=${member.uuid}&act=${act}`)
  const [reason, words] = [lettersIn(offer.message), wordsIn(visibleHtml(text))]
  // The desk writes times and long ids in its own way.
  if (!/\d/.test(reason))
    assert.ok(lettersIn(words).includes(reason), `${act}: ${offer.message}, but: ${words}`)
}

async function askCommand({ registrar, scene }: RegistrarAtDesk, uuid: string): Promise<Situation> {
  const network = ['--genesis', join(scene.folder, 'genesis.json'), '--peer', scene.peer]
  const { stdout, stderr } = await runCommand([
    'election',
    'show',
    uuid,
    '--officer',
    registrar,
    '--json',
    ...network,
  ])
  assert.ok(stdout.includes('"acts"'), stdout + stderr)
  return JSON.parse(stdout).situation
}

/** Leaves out the ranges, which begin at the moment of asking. */
function outline({ status, waitsFor, acts }: Situation): unknown {
  const offers = Object.entries(acts).map(([name, act]) => [
    name,
    act.isPossible ? act.elections : [act.code, act.message],
  ])
  return { status, waitsFor, offers }
}
