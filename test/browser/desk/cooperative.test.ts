/**
 * A co-operative of 40 members fills three seats and decides two motions, with a quorum, a lost code and four paper
 * ballots. The test counts the registrars' effort, and prints the words of each page with `PSEPHOS_SHOW=1`.
 */
import assert from 'node:assert/strict'
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { awaitsCount, hasResult } from '../../../core/ledger/record/status.ts'
import { MAX_WAIT_MS } from '../../support/basics/max-wait.ts'
import { requireChromium } from '../../support/browser/chromium.ts'
import {
  answerOnPaper,
  type BrowserClerk,
  continueTo,
  dayIn,
  importList,
  typeTime,
} from '../../support/browser/clerk.ts'
import { requireBuild } from '../../support/processes/processes.ts'
import { skipToClosing, skipToOpening } from '../../support/processes/town.ts'
import { openHandover, reloadUntil, saved, saveHandover } from '../../tools/rehearse/steps.ts'
import { recordOnce, type TownScene, withScene } from './scene.ts'
import { deleteCodes } from './town/after.ts'
import { backUp, printLetters, signRoll } from './town/before.ts'
import { choose, opened, resume, tick } from './town/clicks.ts'

/**
 * Maximum effort: the clicks and visible words of the first registrar, and the signatures of the second. One click
 * unlocks the key that encrypts the list of voters, two count every ballot, and one confirms the printed
 * declaration. The words have a margin, because dates differ in length.
 */
const MAX_EFFORT = { clicks: 45, words: 3220, signatures: 4 }

const GIVEN = ['Ada', 'Ben', 'Cy', 'Dev', 'Eva', 'Finn', 'Gita', 'Hugo', 'Iris', 'Jonas']
const MEMBERS = ['Ashgrove', 'Birch', 'Cole', 'Dunn'].flatMap((family) =>
  GIVEN.map((one) => `${one} ${family}`),
)
const BOARD = ['Ida Frost', 'Leo Marsh', 'Una Pike', 'Rosa Quill', 'Tom Baird']
const MOTIONS = ['Shall the accounts be approved?', 'Shall rule 12 be changed?']

/** The first 17 members vote online. All approve the accounts, and twelve are for the new rule. */
const ONLINE = Array.from({ length: 17 }, (_, i) => [
  i % 2 ? [1, 2, 3, 0, 0] : i % 4 ? [2, 1, 3, 0, 0] : [3, 2, 1, 4, 0],
  [0, 1, 0],
  i < 12 ? [0, 1, 0] : [0, 0, 1],
])
const ON_PAPER = MEMBERS.slice(30, 34)
const COUNTED = { ballots: '4', 'votes-2-2': '3', 'votes-2-3': '1', 'votes-3-2': '2', 'votes-3-3': '2' }
const RANKINGS = '123--\n123--\n21-3-\n--1-2'

describe("a co-operative's yearly vote", () => {
  before(function () {
    requireChromium(this)
    requireBuild()
  })

  it('is declared rightly with few clicks, words and signatures', () =>
    withScene({ out: process.env.PSEPHOS_PICTURES, checksAccess: true }, async (scene) => {
      const { town, skipTo } = scene
      const list = join(town.directory, 'members.csv')
      const lines = MEMBERS.map((name, i) => `${name},${1 + Math.floor(i / 4)}${'ABCD'[i % 4]}`)
      writeFileSync(list, ['Name,Flat', ...lines].join('\n'))

      const uuid = await publish(scene, list)
      // A box of four ballots would stay sealed.
      await scene.pat.unfold('Count every ballot')
      await tick(scene.pat, scene.pat.page.getByLabel('I accept the disclosure'))
      await signRoll(scene, list, MEMBERS.length)
      await backUp(scene)
      const { codes, spares } = await printLetters(scene, MEMBERS.length)
      await recordOnce(scene, uuid, ({ phase }) => phase === 'frozen')

      await skipToOpening(town, uuid, skipTo)
      await replaceCode(scene)
      const valid = codes.with(0, spares[0]!)
      await Promise.all(ONLINE.map((answers, i) => town.client.vote(uuid, valid[i]!, answers, MAX_WAIT_MS)))
      await tickOff(scene)

      await skipToClosing(town, uuid, skipTo)
      await recordOnce(scene, uuid, awaitsCount)
      await countPaper(scene)
      await recordOnce(scene, uuid, hasResult)
      await deleteCodes(scene)
      await declare(scene)
      checkEffort(scene)
    }))
})

async function publish({ pat }: TownScene, list: string): Promise<string> {
  const { page } = pat
  await pat.click('New election')
  await pat.click('Put answers in order')
  await pat.type('Name of the election', 'Yearly vote')
  await pat.type('Telephone number', '01632 960123')
  await typeTime(pat, 'Voting begins', [dayIn(2), '09:00'])
  await typeTime(pat, 'Voting ends', [dayIn(4), '13:00'])
  await continueTo(pat, 'Voters')
  await choose(pat, page.getByLabel('Quorum, for all questions'), 'At least half')
  await importList(pat, list, MEMBERS.length)

  await pat.type(/^Question$/, 'Who shall sit on the board?')
  await pat.type('One answer on each line', BOARD.join('\n'))
  await pat.type('How many seats', '3')
  for (const [i, motion] of MOTIONS.entries()) {
    await pat.click('Add a question')
    await page.locator(`#question-${i + 2}`).fill(motion)
  }
  await choose(pat, page.getByLabel('Majority that the motion needs').last(), 'At least two thirds')

  await continueTo(pat, 'How people vote')
  await answerOnPaper(pat, true)
  await pat.type('Where and until when', 'Common room, until noon on the last day')
  await continueTo(pat, 'Review')
  await pat.sign('Publish this election')
  return new URL(page.url()).searchParams.get('election')!
}

async function replaceCode({ pat, sam }: TownScene): Promise<void> {
  await reloadUntil(pat, 'Voting now')
  await pat.type('Name of the voter', MEMBERS[0]!)
  await pat.click('Find')
  await pat.click('Continue')
  await pat.sign('Sign this change')
  await resume(sam, 'Decide on a requested change')
  await sam.sign('Sign this change')
  await resume(pat, 'This is done')
}

async function tickOff({ pat }: TownScene): Promise<void> {
  await resume(pat, 'Strike off voters')
  for (const [i, name] of ON_PAPER.entries()) {
    await pat.type('Name of the voter', name)
    await pat.click('Add a voter to strike off')
    await pat.sees(`Review ${i + 1} voter`)
  }
}

/** Pat signs strikes and totals, Sam signs these and the release, and Pat releases the count. */
async function countPaper({ pat, sam }: TownScene): Promise<void> {
  await resume(pat, 'Count the paper ballots')
  await typeTotals(pat)
  await pat.sign('Strike off, and sign the totals')
  const file = await saveHandover(pat)

  await resume(sam, 'Strike off voters')
  await openHandover(sam, file, /^Import$/)
  await typeTotals(sam)
  await sam.sign('Strike off, sign the totals and release the count')

  await reloadUntil(pat, 'Compare these figures with your lists')
  await pat.sign('Release the count')
}

async function typeTotals(clerk: BrowserClerk): Promise<void> {
  await clerk.sees('Check the totals')
  for (const field of await clerk.page.locator('.count input').all()) await field.fill('0')
  for (const [id, number] of Object.entries(COUNTED)) await clerk.page.locator(`#${id}`).fill(number)
  await clerk.type('Ballots, one on each line', RANKINGS)
  await clerk.click('Check the totals')
}

async function declare({ pat, sam }: TownScene): Promise<void> {
  await pat.sees(/result of these ballots is right/)
  for (const clerk of [pat, sam]) {
    await (clerk === pat ? pat.click('Declare the result') : resume(sam, 'Declare the result'))
    await clerk.page.getByRole('heading', { level: 1, name: 'Declare the result' }).waitFor()
    await clerk.sign('Declare the result')
  }

  await reloadUntil(pat, 'Open the declaration')
  await (await opened(pat, 'Open the declaration')).close()
  await pat.click('I have printed it')
  const report = await (await opened(pat, 'Open the report')).locator('body').innerText()
  assert.match(report, /Ida Frost, Leo Marsh, Una Pike Elected/)
  assert.match(report, /21 of 40.*accounts.*is carried.*Yes\s+20\b.*rule 12.*is carried.*Yes\s+14\b/s)
  await saved(pat, 'Save the dossier')
}

function checkEffort({ pat, sam }: TownScene): void {
  const pages = [...pat.views.values()]
  const words = pages.flatMap((page) => page.words).length
  const effort = { clicks: pat.effort.clicks, words, signatures: sam.counts.signatures }
  if (process.env.PSEPHOS_SHOW)
    for (const page of pages)
      process.stdout.write(`${page.path} ${page.words.length}: ${page.words.join(' ')}\n`)
  process.stdout.write(`${JSON.stringify({ ...effort, pages: pages.length })}\n`)

  for (const key of ['clicks', 'words', 'signatures'] as const)
    assert.ok(effort[key] <= MAX_EFFORT[key], `${effort[key]} ${key}`)
}
