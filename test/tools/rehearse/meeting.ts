/**
 * A general meeting of 500 members with ten motions. The chair and a second registrar work at two desks, and
 * the hall has its screen. The second registrar presses each button as soon as the chair's request appears.
 */

import { strict as assert } from 'node:assert'
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Page } from 'playwright-core'
import { asResult } from '../../../client/error.ts'
import { letterLink } from '../../../client/voting/letter-link.ts'
import { unwrap } from '../../../core/base/result.ts'
import { createBallot } from '../../../core/election/ballots/create-ballot.ts'
import type { Ballot } from '../../../core/election/types.ts'
import { credentialSecret } from '../../../core/election/voters/credentials.ts'
import { closingOf, openingOf } from '../../../core/ledger/record/course.ts'
import { memberUuid, seriesIdIn } from '../../../core/ledger/record/series.ts'
import { twoDesks } from '../../browser/desk/settled.ts'
import { MAX_WAIT_MS } from '../../support/basics/max-wait.ts'
import { inTemporaryDirectory } from '../../support/basics/temporary-directory.ts'
import { startChromium } from '../../support/browser/chromium.ts'
import { aClerk, type BrowserClerk, dayIn, importList } from '../../support/browser/clerk.ts'
import { aContext } from '../../support/browser/clock.ts'
import { axeViolations } from '../../support/browser/screen.ts'
import { aTownWithPages, type PagesTown } from '../../support/browser/town.ts'
import { choiceElectionOf } from '../../support/ledger/whole-state.ts'
import { officialRejections } from '../../support/processes/official-tool.ts'
import { psephosJson } from '../../support/processes/processes.ts'
import { bringList, compareAndSign, printLetters, saveHandover, say, toTasks } from './steps.ts'
import { aTelephone, castAll, random } from './voters.ts'

const NAME = 'General meeting of the rowing club'
/** Ballots of each motion that the official tool also verifies one by one. */
const SINGLE_BALLOTS = 5

const LOOKS = { polling: 50 }

export interface MeetingSize {
  /** A part of the members and motions. */
  readonly scale: number
  readonly validators: number
  /** A directory for pictures of the screens. */
  readonly out?: string | undefined
}

interface Scene extends MeetingSize {
  readonly directory: string
  readonly network: PagesTown
  readonly chair: BrowserClerk
  readonly second: BrowserClerk
  readonly hall: Page
  /** The telephone of member 1. The others vote with the client. */
  readonly telephone: Page
}

interface Item {
  readonly question: string
  readonly candidates?: string
  /** The places on the ballot that members choose, in turn. */
  readonly choices: readonly number[]
  /** The answer on the telephone. */
  readonly answer: string
  readonly verdict: RegExp
}

const AGENDA: readonly Item[] = [
  {
    question: 'Shall the club build a new boathouse?',
    choices: [0, 0, 0, 1, 2],
    answer: 'Yes',
    verdict: /is carried/,
  },
  {
    question: 'Who shall be treasurer?',
    candidates: 'Ada\nBen',
    choices: [2, 2, 2, 1, 0],
    answer: 'Ben',
    verdict: /Ben/,
  },
  { question: 'Shall the dues be doubled?', choices: [1, 1, 1, 0, 2], answer: 'No', verdict: /has failed/ },
]

export function meeting(size: MeetingSize): Promise<void> {
  return inTemporaryDirectory(async (directory) => {
    const network = await aTownWithPages(join(directory, 'town'), size.validators)
    const browser = await startChromium()
    const desks = await twoDesks(network)
    try {
      const [chair, second] = (await Promise.all(desks.map(({ url }) => aClerk(browser, url, true)))) as [
        BrowserClerk,
        BrowserClerk,
      ]
      const hall = await (await aContext(browser, { viewport: { width: 1920, height: 1080 } })).newPage()
      const telephone = await aTelephone(browser, 'about:blank')
      await hold({ ...size, directory, network, chair, second, hall, telephone }).catch(async (error) => {
        for (const page of [chair.page, second.page, hall, telephone])
          say(`${await page.locator('body').textContent()}`)
        throw error
      })
    } finally {
      await browser.close()
      for (const desk of desks) await desk.stop()
      await network.close()
    }
  })
}

async function hold(scene: Scene): Promise<void> {
  const { network, chair, second, hall } = scene
  const codes = await setUp(scene, Math.max(10, Math.round(500 * scene.scale)))
  const id = seriesIdIn(new URL(chair.page.url()).searchParams.get('election') ?? '')!
  await hall.goto(`${network.pages[1 % scene.validators]}results.html#${id}/hall`)
  await hall.getByText('The first motion will appear here').waitFor()
  await scene.telephone.goto(letterLink(network.pages[2 % scene.validators]!, memberUuid(id, 0), codes[1]!))
  await press(scene.telephone, 'Start', 'Continue')
  await chair.click('New motion')
  await word(scene, { ...AGENDA[0]!, question: 'Shall the club build a new bathhouse?' })
  await second.click('Sign the motion')
  await hall.getByText('bathhouse').waitFor()
  await chair.page.getByRole('button', { name: 'Open the vote' }).waitFor()
  const uuids = Array.from({ length: Math.max(2, Math.round(10 * scene.scale)) }, (_, i) =>
    memberUuid(id, i + 2),
  )
  const times: (readonly [number, number])[] = []
  for (const [i, uuid] of uuids.entries()) {
    const item = AGENDA[i % AGENDA.length]!
    const next = item.candidates === undefined ? 'New motion' : 'New choice of persons'
    await chair.click(i === 0 ? 'Word it again' : next)
    await word(scene, item)
    if (i === 0) await agree(second, 'For cancelling', 'Cancel this motion')
    await second.click('Sign the motion')
    await chair.sees('Voting has not begun')
    say(`vote ${i + 1} is worded and signed`)
    times.push([await open(scene, uuid, item, codes), await count(scene, uuid, item)])
  }
  for (const clerk of [chair, second]) {
    await clerk.click('Declare all results')
    await clerk.page.getByRole('heading', { level: 1, name: 'Declare all results' }).waitFor()
    await look(scene, 'declaration', clerk.page)
    await clerk.sign('Declare all results')
  }
  await second.sees('The result is declared')
  await hall.context().setOffline(true)
  await hall.clock.setFixedTime(Date.now() + 60_000)
  await hall.getByText('This screen may be out of date').waitFor()
  for (const uuid of uuids) {
    const file = join(scene.directory, `${uuid}.bel`)
    await psephosJson(['export', uuid, '--out', file, '--home', network.homes[0]!])
    assert.deepEqual(officialRejections(readFileSync(file), uuid, SINGLE_BALLOTS), [])
  }
  say(`the official tool accepts all ${uuids.length} archives, each with ${codes.length} ballots`)
  for (const [i, what] of [
    '"Open" to the first final ballot',
    '"Close" to the verdict in the hall',
  ].entries()) {
    const sorted = times.map((pair) => pair[i]!).sort((a, b) => a - b)
    say(`${what}: median ${seconds(sorted[sorted.length >> 1]!)}, longest ${seconds(sorted.at(-1)!)}`)
  }
}

const seconds = (ms: number): string => `${(ms / 1000).toFixed(1)} s`

/** Does all that happens before the meeting, and returns the codes in the letters. */
async function setUp(scene: Scene, members: number): Promise<readonly string[]> {
  const { chair, second } = scene
  const list = join(scene.directory, 'members.csv')
  writeFileSync(list, ['Name', ...Array.from({ length: members }, (_, i) => `Member ${i + 1}`)].join('\n'))
  await chair.click('Elections')
  await chair.click('New meeting')
  await chair.type('Name of the meeting', NAME)
  for (const [name, time] of Object.entries({ 'The meeting begins': '18:00', 'Latest end': '23:00' })) {
    await chair.page.getByRole('group', { name }).getByLabel('Date').fill(dayIn(2))
    await chair.page.getByRole('group', { name }).getByLabel('Time').fill(time)
  }
  await look(scene, 'new', chair.page)
  await importList(chair, list, members)
  await chair.sign('Publish this meeting')
  await chair.click('Next: Give each voter a voting code')
  await look(scene, 'codes', chair.page)
  await chair.sign(/^Make .* codes and publish the list/)
  const file = await saveHandover(chair)
  await toTasks(second, NAME)
  await bringList(second, list, members)
  await compareAndSign(second, file)
  await toTasks(chair, NAME)
  const codes = await printLetters(chair)
  assert.equal(codes.length, members)
  for (const clerk of [chair, second]) {
    await toTasks(clerk, NAME)
    await clerk.click('Next: Hold the meeting')
    await clerk.clickWithKey('Unlock for this meeting')
  }
  say(`${members} members have their letters`)
  return codes
}

async function press(page: Page, ...names: readonly string[]): Promise<void> {
  for (const name of names) await page.getByRole('button', { name }).click()
}

async function word(scene: Scene, { question, candidates }: Item): Promise<void> {
  const { chair } = scene
  await chair.type(/^Question$/, question)
  if (candidates !== undefined) await chair.type('Candidates', candidates)
  await chair.page.getByLabel('Turnout that a decision needs').selectOption('half')
  await look(scene, 'wording', chair.page)
  await chair.click('Publish this wording')
}

async function agree(second: BrowserClerk, request: string, button: string): Promise<void> {
  // Locators wait longer and longer between two looks, which would add to the measured time.
  await second.page.waitForFunction((text) => document.body?.textContent?.includes(text), request, LOOKS)
  await second.click(button)
}

/** Opens a motion and lets all members vote. Returns the time from the click to the first receipt. */
async function open(
  scene: Scene,
  uuid: string,
  { choices, answer }: Item,
  codes: readonly string[],
): Promise<number> {
  const { network, chair, second, hall } = scene
  const begun = Date.now()
  const clicks = Promise.all([chair.click('Open the vote'), agree(second, 'For opening', 'Open the vote')])
  const { record } = await network.client.waitFor(uuid, ({ phase }) => phase === 'open', MAX_WAIT_MS)
  const ballotOf = (member: number): Ballot => {
    const answers = [[0, 1, 2].map((place) => Number(place === choices[member % choices.length]))]
    return unwrap(
      createBallot(choiceElectionOf(record)!, credentialSecret(uuid, codes[member]!), answers, random),
    )
  }
  await castAll(network, [ballotOf(0)])
  const took = Date.now() - begun
  say(`  open after ${seconds(openingOf(record) - begun)}, first final ballot after ${seconds(took)}`)
  await clicks
  await scene.telephone.getByLabel(answer, { exact: true }).check()
  await press(scene.telephone, 'Continue', 'Cast my ballot')
  await castAll(network, [...codes.keys()].slice(2).map(ballotOf))
  for (const page of [hall, chair.page])
    await page.getByText(`${codes.length} of ${codes.length} have voted`).waitFor()
  await look(scene, 'hall-open', hall)
  await look(scene, 'chair-open', chair.page)
  return took
}

/** Closes a motion. Returns the time from the click until the hall shows the verdict. */
async function count(scene: Scene, uuid: string, { verdict }: Item): Promise<number> {
  const { network, chair, second, hall } = scene
  const begun = Date.now()
  const [tallied] = await Promise.all([
    asResult(network.client.waitFor(uuid, ({ phase }) => phase === 'tallied', MAX_WAIT_MS)),
    chair.click('Close the vote'),
    agree(second, 'For closing', 'Close the vote'),
    hall.waitForFunction(() => document.querySelector('.headline') !== null, undefined, LOOKS),
  ])
  const took = Date.now() - begun
  const { record, time } = unwrap(tallied)
  say(
    `  closed after ${seconds(closingOf(record) - begun)}, counted after ${seconds(time - begun)}, ` +
      `in the hall after ${seconds(took)}`,
  )
  for (const page of [hall, chair.page]) assert.match(await page.locator('.headline').innerText(), verdict)
  assert.equal((await hall.locator('main').innerText()).match(/quorum/gi)?.length, 1)
  await scene.telephone.locator('.verdict').getByText(verdict).first().waitFor()
  await look(scene, `hall-verdict-${uuid.slice(-2)}`, hall)
  await look(scene, 'chair-verdict', chair.page)
  return took
}

/** Checks the accessibility of a screen, and keeps a picture of it if pictures are wanted. */
async function look({ out }: Scene, name: string, page: Page): Promise<void> {
  if (out !== undefined) await page.screenshot({ path: join(out, `${name}.png`), fullPage: true })
  assert.deepEqual(await axeViolations(page), [], name)
}
