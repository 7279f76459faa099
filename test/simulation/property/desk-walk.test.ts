/**
 * Two clerks, the voters and the clock take random steps from a vote's publication to the deletion of its lists.
 * The desks are real, and share a ledger in memory. In each state, each listed task must be possible, the pages
 * must agree with what the people have done, and no page may fail. After each change of a record, desk, command and
 * library must offer the same acts, and the ledger must take them.
 *
 * The walk has no ballot papers, corrections, return codes, log-ins, outages or vacant seats, and its draft allows no
 * withdrawal or early closing. It sees the acts that need those only when they are refused.
 */

import { strict as assert } from 'node:assert'
import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { TEXTS } from '../../../apps/locales/compiled/desk.ts'
import type { ChangeAct } from '../../../apps/office/acts/requests/changes.ts'
import { memberFor } from '../../../client/group/member.ts'
import { utf8 } from '../../../core/base/bytes.ts'
import { without } from '../../../core/base/lists.ts'
import { unwrap } from '../../../core/base/result.ts'
import { createBallot } from '../../../core/election/ballots/create-ballot.ts'
import { credentialSecret } from '../../../core/election/voters/credentials.ts'
import { checkTransaction } from '../../../core/ledger/kinds/check.ts'
import { closingOf, madeChanges } from '../../../core/ledger/record/course.ts'
import { isRoster } from '../../../core/ledger/record/series.ts'
import {
  hasEnded,
  isBeforeClosing,
  isDraft,
  isUpcoming,
  statusOf,
  takesBallots,
} from '../../../core/ledger/record/status.ts'
import { electionCeremony, elections } from '../../../core/ledger/state/state.ts'
import type { ElectionRecord } from '../../../core/ledger/types.ts'
import { byDepth, IS_DEEP, SEED } from '../../support/basics/depth.ts'
import { type SkipTo, withSkippingClock } from '../../support/basics/shifted-clock.ts'
import {
  atADesk,
  type DeskBrowser,
  type DeskReply,
  type DeskScene,
  PASSPHRASE,
} from '../../support/desk/desk.ts'
import { formFields, WRITTEN } from '../../support/desk/desk-drafts.ts'
import { type ActOffers, LibraryActs, PAPER_VOTER } from '../../support/desk/library-acts.ts'
import { visibleHtml } from '../../support/desk/page-rules.ts'
import {
  type Answers,
  DUE,
  type Offer,
  offersIn,
  ownOffers,
  press,
  wordsIn,
} from '../../support/desk/plain-clerk.ts'
import { plainCodes } from '../../support/desk/plain-codes.ts'
import { SECOND } from '../../support/desk/registrar.ts'
import { Doors, previewChange } from '../../support/desk/same-offers.ts'
import { shows } from '../../support/desk/shows.ts'
import { codesIn } from '../../support/desk/spares.ts'
import { officeTexts } from '../../support/desk/texts.ts'
import * as ledger from '../../support/ledger/ledger-builders.ts'

type Kind = 'election' | 'poll' | 'meeting'

const { tasks: TASKS } = TEXTS.elections
const PEOPLE = ['Ada', 'Ben', 'Cy', 'Dora', 'Eli', 'Fay', 'Gus', 'Hana', 'Ivo', 'Jo', 'Kai', 'Lea']
const LIST = `Name\n${PEOPLE.join('\n')}\n`
const MINUTE_MS = 60_000
/** Maximum number of steps of a walk, and of clicks for one task. */
const [STEPS_MAX, CLICKS_MAX] = [250, 24]
/** The steps that a page offers without a main button. */
const QUIET_STEPS =
  /^(?:letters#printed|spares#check|paper#take-over|put-away#(?!undo|until)|result#all|declaration#|destroy\?|spares\?.*request=)/
/** The changes of plans that a clerk may sign. All others would end the walk early. */
const CLOSING_CHANGES = ['move', 'shorten', 'close'] as const
/** The page on which the other clerk saves the file that a page asks for. */
const FILE_SOURCES: Readonly<Record<string, string>> = {
  compare: 'codes',
  paper: 'paper',
  meeting: 'meeting',
}

interface Clerk {
  readonly name: string
  readonly registrar: string
  readonly scene: DeskScene
  browser: DeskBrowser
}

/** A task that a clerk's page of an election lists as to do. */
interface Task extends Offer {
  readonly clerk: Clerk
  readonly uuid: string
  /** Its words, with its subject. */
  readonly about: string
}

/** What the people of one electorate have done. */
interface Electorate {
  codes?: { readonly voters: readonly string[]; readonly spares: readonly string[] }
  onPaper: number
  /** The people whose codes were changed, or who were added. */
  readonly changed: string[]
}

class Walk {
  readonly story: string[] = []
  readonly #kind: Kind
  readonly #clerks: readonly [Clerk, Clerk]
  readonly #chain: ledger.TestChain
  readonly #skipTo: SkipTo
  readonly #random: (bytes: number) => Uint8Array
  readonly #electorates = new Map<string, Electorate>()
  /** The clerks and elections whose register is deleted. */
  readonly #deleted = new Set<string>()
  /** The page of each clerk and election, as it was last opened. */
  readonly #pages = new Map<string, DeskReply>()
  #crawled = ''
  /** The records at the last comparison of the doors, and the elections' offers then. */
  #compared: readonly ElectionRecord[] = []
  readonly #offers = new Map<string, ActOffers>()
  /** The clerk who has ticked off a paper voter in the last step. */
  #ticker: Clerk | undefined
  #hasChangedPlans = false
  /** Whether a motion was signed before a voter changed. These clerks cancel nothing, so it must lapse. */
  #hasOutdatedMotion = false

  constructor(kind: Kind, seed: number, first: DeskScene, second: DeskScene, skipTo: SkipTo) {
    this.#kind = kind
    this.#clerks = [
      { name: 'first', registrar: 'registrar 1', scene: first, browser: first.browser },
      { name: 'second', registrar: 'registrar 2', scene: second, browser: second.browser },
    ]
    this.#chain = first.chain
    this.#skipTo = skipTo
    this.#random = ledger.seededRandom(`${kind} ${seed}`)
  }

  async run(): Promise<void> {
    await using library = new LibraryActs(
      this.#clerks.map(({ scene }) => scene),
      PEOPLE,
    )
    const doors = new Doors(library)
    this.#passTo(Date.now())
    await this.#publish()
    for (let step = 0; step < STEPS_MAX; step++) {
      this.#runTrustee()
      // The desks' cached answers are outdated after this.
      this.#passTo(Date.now() + 2000)
      const tasks = await this.#check()
      await this.#compareDoors(doors)
      if (tasks.length === 0 && this.#records().every(hasEnded))
        return assert.equal(this.#deleted.size, 2 * this.#electorates.size, 'a register is left')
      await this.#pick(this.#listSteps(tasks))()
    }
    assert.fail('the vote has not come to its end')
  }

  #pick<T>(choices: readonly T[]): T {
    return choices[Buffer.from(this.#random(2)).readUInt16LE() % choices.length]!
  }

  async #press(...pressing: Parameters<typeof press>): Promise<DeskReply> {
    this.story.push(`    ${pressing[1].label} (${pressing[1].target})`)
    return assertSucceeded(await press(...pressing))
  }

  #records(): readonly ElectionRecord[] {
    return elections(this.#chain.state).map(({ draft }) => ledger.recordOf(this.#chain, draft.uuid))
  }

  /** Publishes a draft with the defaults of its forms. */
  async #publish(): Promise<void> {
    const { browser } = this.#clerks[0]
    const isMeeting = this.#kind === 'meeting'
    const typed = {
      ...WRITTEN,
      ...(isMeeting && { 'closes-date': WRITTEN['opens-date']!, motions: '2' }),
      ...(this.#kind === 'poll' && { lists: 'several', groups: 'North\nSouth' }),
      ...(this.#kind === 'election' && { paper: 'yes', paperPlace: 'Town hall' }),
      passphrase: PASSPHRASE,
    }
    let page = await browser.open(isMeeting ? 'new-meeting' : 'new')
    if (!isMeeting) page = await browser.post('new', { ...formFields(page.text), template: 'yes-no' })
    for (let clicks = 0; clicks < CLICKS_MAX && this.#records().length === 0; clicks++)
      page = await this.#press(browser, stepsOn(page)[0]!, async () => undefined, typed)
    for (const { draft } of this.#records()) this.#electorates.set(draft.uuid, { onPaper: 0, changed: [] })
    assert.equal(this.#electorates.size, this.#kind === 'poll' ? 2 : 1)
  }

  /** Lists the possible steps. A step that stands there several times is more likely. */
  #listSteps(tasks: readonly Task[]): readonly (() => unknown)[] {
    const records = this.#records()
    const clerk = this.#pick(this.#clerks)
    const [uuid, people] = this.#pick([...this.#electorates])
    const record = ledger.recordOf(this.#chain, uuid)
    const open = records.filter(takesBallots)
    const isPrepared = records.every((one) => !isDraft(one) || isRoster(one)) && record.roll !== undefined
    const mayChange =
      isPrepared && isBeforeClosing(record) && !(isRoster(record) && !records.slice(1).every(hasEnded))
    const isSettled = tasks.every(({ about }) => !/Print the letters|Strike off/.test(about))
    const isLively =
      this.#kind === 'meeting'
        ? this.#hasOutdatedMotion || (records.length > 2 && records.slice(1).every(hasEnded))
        : open.every(({ voted }) => voted > 0) && (open.length === 0 || people.changed.length > 0)
    const changes = CLOSING_CHANGES.filter((act) => this.#offers.get(uuid)![act].isPossible)

    const steps: readonly (readonly [weight: number | boolean, name: string, () => unknown])[] = [
      [tasks.length > 0 && 10, '', () => this.#perform(this.#pick(tasks))],
      [
        1,
        `${clerk.name} restarts`,
        async () => Object.assign(clerk, { browser: await clerk.scene.restart() }),
      ],
      [1, 'twenty minutes pass', () => this.#passTo(Date.now() + 20 * MINUTE_MS)],
      [open.length > 0 && 6, 'people vote', () => this.#vote(this.#pick(open))],
      [
        mayChange && people.changed.length < 2 && 3,
        `${clerk.name} changes a voter`,
        () => this.#changeVoter(clerk, uuid),
      ],
      [
        changes.length > 0 && open.length > 0 && !this.#hasChangedPlans && 2,
        `${clerk.name} changes the closing`,
        () => this.#changePlans(clerk, uuid, this.#pick(changes)),
      ],
      [
        this.#kind === 'election' && open.length > 0 && people.onPaper === 0 && 4,
        `${clerk.name} ticks off a paper voter`,
        () => this.#tickOff(clerk, uuid),
      ],
      [
        isPrepared && isSettled && isLively && (tasks.length === 0 ? 6 : 2),
        'the next date comes',
        () => this.#passDate(),
      ],
    ]
    return steps.flatMap(([weight, name, step]) =>
      Array.from({ length: Number(weight) }, () => () => {
        if (name) this.story.push(name)
        return step()
      }),
    )
  }

  #passTo(time: number): void {
    const next = Math.max(Math.ceil(time), this.#chain.state.head.time + 1)
    ledger.extend(this.#chain, [], next)
    this.#skipTo(next)
  }

  /** Lets the opening or the closing come. Without either, lets a day pass. */
  #passDate(): void {
    const now = this.#chain.state.head.time
    const dates = this.#records()
      .filter(isBeforeClosing)
      .map((record) =>
        isUpcoming(record) && now < record.draft.opensAt ? record.draft.opensAt : closingOf(record),
      )
    const date = dates.length > 0 ? Math.min(...dates) : now + 1440 * MINUTE_MS
    for (const time of [date - 1, date]) this.#passTo(time)
  }

  #runTrustee(): void {
    const chain = this.#chain
    for (const record of this.#records()) {
      const { draft, phase } = record
      if (isDraft(record) && electionCeremony(chain.state, draft.uuid)!.step !== 'done')
        ledger.extend(chain, ledger.aPreparation(chain.networkId, draft, ledger.aRoll(1)).keys)
      if (phase === 'decrypting') ledger.extend(chain, [ledger.aDecryption(chain, draft.uuid, 'trustee 1')])
    }
  }

  /** Lets some people try their codes, and those who have a spare letter. */
  #vote({ draft: { uuid, questions } }: ElectionRecord): void {
    const chain = this.#chain
    const people = this.#electorates.get(uuid) ?? [...this.#electorates.values()][0]!
    const { voters, spares } = people.codes!
    const given = madeChanges(ledger.recordOf(chain, uuid)).some(({ request }) => 'spare' in request.change)
    for (const code of [...voters.filter(() => this.#pick([true, false])), ...(given ? spares : [])]) {
      const yes = this.#pick([0, 0, 1])
      const question = questions[0]!
      const answers = [question.answers.map((_, i) => Number(i === yes))]
      const belenios = ledger.beleniosOf(chain, uuid)
      const full = 'blank' in question && question.blank ? [[0, ...answers[0]!]] : answers
      const ballot = ledger.cast(
        unwrap(createBallot(belenios, credentialSecret(uuid, code), full, this.#random)),
      )
      if (!checkTransaction(chain.state, ballot, chain.state.head.time + 100).ok) continue
      ledger.extend(chain, [ballot])
    }
  }

  async #changeVoter(clerk: Clerk, election: string): Promise<void> {
    const { changed } = this.#electorates.get(election)!
    // Each electorate gets one added voter and one replaced code, in any order.
    const isAdded = changed.length === 0 ? this.#pick([true, false]) : changed[0] !== 'Zoe'
    changed.push(isAdded ? 'Zoe' : 'Ada')
    const fields = isAdded
      ? { cause: 'add', person: 'Zoe' }
      : { cause: 'lost', voter: await this.#find(clerk, election, 'Ada') }
    const preview = await clerk.browser.post('spares', { election, ...fields, does: 'check' })
    assertSucceeded(await clerk.browser.sign(assertSucceeded(preview)))
  }

  /** Signs a change with the values that the desk suggests. The colleague then has it as a task. */
  async #changePlans({ browser }: Clerk, uuid: string, act: ChangeAct): Promise<void> {
    this.#hasChangedPlans = true
    this.story.push(`    ${act}`)
    const [member, offer] = [memberFor(ledger.recordOf(this.#chain, uuid)), this.#offers.get(uuid)![act]]
    assert.ok(offer.isPossible)
    assertSucceeded(await browser.sign(assertSucceeded(await previewChange(browser, member, act, offer))))
  }

  async #tickOff(clerk: Clerk, election: string): Promise<void> {
    this.#electorates.get(election)!.onPaper++
    this.#ticker = clerk
    assertSucceeded(
      await clerk.browser.post('paper', { election, voter: await this.#find(clerk, election, PAPER_VOTER) }),
    )
  }

  async #find({ browser }: Clerk, election: string, search: string): Promise<string> {
    return formFields((await browser.post('all-voters', { election, search })).text).voter!
  }

  #answersOf({ clerk, uuid }: Task): Answers {
    const { onPaper } = this.#electorates.get(uuid)!
    const typed: Readonly<Record<string, string>> = {
      passphrase: PASSPHRASE,
      person: 'Zoe',
      question: `Motion ${this.#records().length}?`,
      page: 'https://vote.example.org/',
      contact: 'Town hall',
      paperPlace: 'Town hall',
      reason: 'Statutes',
      disclosure: 'Statutes',
      acceptance: 'Statutes',
    }
    return async (field, tag, path) => {
      if (field === 'list') return utf8(LIST)
      if (tag.includes('type="file"') && FILE_SOURCES[path]) {
        const { browser } = this.#clerks.find((other) => other !== clerk)!
        const file = await browser.post(FILE_SOURCES[path], {
          election: uuid,
          does: 'handover',
          passphrase: PASSPHRASE,
        })
        return assertSucceeded(file).bytes
      }
      if (path === 'totals' && tag.includes('inputmode'))
        return /ballots|1-1$/.test(field) ? `${onPaper}` : '0'
      return /type="radio"/.test(tag) ? / value="([^"]*)"/.exec(tag)![1] : typed[field]
    }
  }

  /** Presses the main buttons until the task has left the list. A meeting stays, so one signature is enough. */
  async #perform(task: Task): Promise<void> {
    const { clerk, uuid, about } = task
    const isMeeting = about.includes(TASKS.meeting)
    const { height } = this.#chain.state.head
    const pressed = new Set<string>()
    this.story.push(`${clerk.name}: ${about}`)

    let page = await clerk.browser.open(`election?election=${uuid}`)
    for (let offer: Offer | undefined = task, clicks = 0; offer && clicks < CLICKS_MAX; clicks++) {
      pressed.add(keyOf(offer))
      const reply = await this.#press(clerk.browser, offer, this.#answersOf(task))
      if (reply.text.includes('<main id="main">')) page = reply
      if (offer.form?.includes('name="what" value="register"')) this.#deleted.add(clerk.name + uuid)

      const isOver = async (): Promise<boolean> =>
        isMeeting
          ? this.#chain.state.head.height > height
          : !(await this.#listTasks(clerk, uuid)).some((listed) => listed.about === about)
      if ((offer.form || !page.page.includes('?')) && (await isOver())) return
      offer = stepsOn(page).find((step) => !pressed.has(keyOf(step)))
    }
    this.#hasOutdatedMotion ||= shows(page, officeTexts.motionError.outdated({}))
    assert.ok(isMeeting, `the task stays listed, and ${page.page} says: ${wordsIn(visibleHtml(page.text))}`)
  }

  /** Reads the tasks that an election's page lists as due or as to do. */
  async #listTasks(clerk: Clerk, uuid: string): Promise<readonly Task[]> {
    const reply = await clerk.browser.open(`election?election=${uuid}`)
    const { text, page } = reply
    this.#pages.set(clerk.name + uuid, reply)
    if (!page.startsWith('election?')) return []
    const main = visibleHtml(text)
    this.#checkFacts(uuid, wordsIn(main))

    const due = (DUE.exec(main)?.[0] ?? '').split('<li>').flatMap((row) => {
      const offers = row.includes('Waiting for') ? [] : offersIn(row, text)
      const offer = offers.find(({ form }) => form) ?? (row.includes('class="button') && offers[0])
      const about = wordsIn(row.replace(/<p class="deadline.*?<\/p>/s, '')).replace('Next: ', '')
      return offer ? { ...offer, about } : []
    })
    const later = offersIn(main.replace(DUE, ''), text).filter(({ label }) => label.endsWith(' To do'))
    const listed = [
      ...due,
      ...later.map((offer) => ({ ...offer, about: offer.label.replace(/ To do$/, '') })),
    ]
    return listed.map((task) => ({ ...task, clerk, uuid }))
  }

  /** Compares the words of an election's page with what the people have done. */
  #checkFacts(uuid: string, words: string): void {
    const record = ledger.recordOf(this.#chain, uuid)
    const { onPaper } = this.#electorates.get(uuid)!
    const given = madeChanges(record).filter(({ request }) => 'spare' in request.change).length
    const owed = isBeforeClosing(record) ? given : 0
    assert.ok(
      (words.match(/Give spare letter|Hand out a spare/g) ?? []).length <= owed,
      `a needless letter: ${words}`,
    )
    if (onPaper === 0) assert.doesNotMatch(words, /Next: Strike off/)
    if (!this.#records().every(isUpcoming) && this.#kind === 'meeting')
      assert.doesNotMatch(words, /Upcoming|Voting begins/)
  }

  /** Checks the present state, and returns the tasks of both desks. */
  async #check(): Promise<readonly Task[]> {
    const tasks: Task[] = []
    for (const [uuid, people] of this.#electorates)
      for (const clerk of this.#clerks) {
        tasks.push(...(await this.#listTasks(clerk, uuid)))
        const { folder } = clerk.scene
        if (people.codes || !ledger.recordOf(this.#chain, uuid).roll) continue
        if (!existsSync(join(folder, 'elections', uuid, 'credentials'))) continue
        const read = (name: string): readonly string[] => codesIn(plainCodes(folder, uuid, name))
        people.codes = { voters: read('credentials.csv'), spares: read('spare-codes.csv') }
      }

    for (const task of tasks.filter(({ form, about }) => !form && !about.includes(TASKS.meeting))) {
      const page = assertSucceeded(await press(task.clerk.browser, task, async () => undefined))
      const next = offersIn(DUE.exec(visibleHtml(page.text))?.[0] ?? '', page.text)
      const says = `${task.clerk.name}: "${task.about}" leads to: ${wordsIn(visibleHtml(page.text))}`
      assert.ok(stepsOn(page).length > 0, `no step: ${says}`)
      assert.ok(!next.some(({ target }) => target === task.target), `it is its own next task: ${says}`)
    }

    const isLast = tasks.length === 0 && this.#records().every(hasEnded)
    // The usual run opens all pages of one desk when a status changes or a register goes, and otherwise a few.
    const state = `${this.#records().map(statusOf)} ${this.#deleted.size}`
    const chosen = this.#pick(this.#clerks)
    const isWhole = IS_DEEP || state !== this.#crawled || isLast
    for (const clerk of IS_DEEP || isLast ? this.#clerks : [chosen])
      await this.#crawl(clerk, isWhole ? Infinity : 3)
    this.#crawled = state
    return tasks
  }

  /** Compares the doors in each election whose record has changed. The usual run asks the clerks in turn. */
  async #compareDoors(doors: Doors): Promise<void> {
    const records = this.#records()
    const changed = without(records, this.#compared).map(({ draft }) => draft.uuid)
    const ticker = this.#ticker
    this.#compared = records
    this.#ticker = undefined

    const clerks = IS_DEEP ? this.#clerks : [ticker ?? this.#clerks[this.story.length % 2]!]
    for (const uuid of this.#electorates.keys()) {
      const isChanged = this.#kind === 'meeting' || IS_DEEP ? changed.length > 0 : changed.includes(uuid)
      if (!isChanged && !ticker) continue
      const hasRoll = ledger.recordOf(this.#chain, uuid).roll !== undefined
      for (const clerk of clerks) {
        const hasRegister = hasRoll && !this.#deleted.has(clerk.name + uuid)
        this.#offers.set(
          uuid,
          await doors.assertSameOffers(clerk, uuid, {
            hasRegister,
            hasTick: clerk === ticker,
            page: this.#pages.get(clerk.name + uuid)!,
          }),
        )
      }
    }
  }

  /** Opens up to `most` pages about the vote, by the links of those that are open already. */
  async #crawl({ name, browser }: Clerk, most: number): Promise<void> {
    const seen = new Set(['elections'])
    const waiting = [...seen]
    // The number of pages must not change the walk.
    const random = ledger.seededRandom(`${this.story.length}`)
    for (let opened = 0; opened < most && waiting.length > 0; opened++) {
      const [address] = waiting.splice(random(1)[0]! % waiting.length, 1)
      const { text, status, page } = await browser.open(address!)
      const says = `${name}: ${address} says: ${wordsIn(/<main.*<\/main>/s.exec(text)?.[0] ?? '')}`
      assert.ok(status < 400 && !text.includes(TEXTS.errors.unknown), says)
      if (!text.includes('<main id="main">')) continue
      if (this.#deleted.has(name + /election=(\w+)/.exec(page)?.[1]))
        assert.ok(!text.includes('href="restore?'), says)

      for (const [, link] of text.matchAll(
        /<a [^>]*href="((?!vote|trial|new)[\w-]+\?(?:election|poll)=[^"#]*)/g,
      )) {
        const target = link!.replaceAll('&amp;', '&')
        if (!seen.has(target)) waiting.push(target)
        seen.add(target)
      }
    }
  }
}

/** Tells apart the same button on the forms of two steps. */
const keyOf = ({ target, label, form = '' }: Offer): string =>
  `${target} ${label} ${form.match(/name="(?:what|plan|step)"[^>]*/g)}`

/** Lists the offers of a page that take its task further. */
function stepsOn(page: DeskReply): readonly Offer[] {
  const offers = ownOffers(page).filter(({ target }) => !/^election\?|#handover/.test(target))
  return [
    ...offers.filter(({ isMain }) => isMain),
    ...offers.filter(({ target }) => QUIET_STEPS.test(target)),
  ]
}

function assertSucceeded(reply: DeskReply): DeskReply {
  const { status, text, page } = reply
  const hasFailed =
    status !== 200 || text.includes('class="mistakes"') || text.includes(`<h1>${TEXTS.problem}`)
  assert.ok(!hasFailed, `${page} says: ${wordsIn(/<main.*<\/main>/s.exec(text)?.[0] ?? '')}`)
  return reply
}

describe('the desks, on a random walk', () => {
  const first = SEED
  for (const kind of ['election', 'poll', 'meeting'] as const)
    for (let seed = first; seed < first + byDepth(1, 8); seed++)
      it(`list only possible tasks and fail on no page: ${kind}, seed ${seed}`, () =>
        withSkippingClock((skipTo) =>
          atADesk((desk) =>
            atADesk(
              async (other) => {
                const walk = new Walk(kind, seed, desk, other, skipTo)
                await walk.run().catch((error: Error) => {
                  const advice = `Repeat it with PSEPHOS_SEED=${seed} and -g ${kind}`
                  throw new Error([...walk.story, error.stack, advice].join('\n'))
                })
                if (process.env.PSEPHOS_SHOW) process.stdout.write(`${walk.story.join('\n')}\n`)
              },
              { ...SECOND, beside: desk },
            ),
          ),
        ))
})
