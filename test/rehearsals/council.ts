/**
 * A small town elects two councillors and decides on a motion. Two clerks hold the election in three sittings,
 * with a misspelt name, a stolen code, an extension and a voter on paper. The scenario counts their effort.
 */
import assert from 'node:assert/strict'
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Page } from 'playwright-core'
import { letterLink } from '../../client/index.ts'
import { awaitsCount, hasResult } from '../../core/ledger/index.ts'
import {
  answerOnPaper,
  bringVoters,
  type Clerk,
  continueTo,
  dayIn,
  importList,
  typeTime,
} from '../browser/desk/clerk.ts'
import { skipToClosing, skipToOpening } from '../e2e/town.ts'
import { MAX_WAIT_MS } from '../support/basics/max-wait.ts'
import {
  agreeOn,
  bothSign,
  type CouncilOptions,
  countsOf,
  doTask,
  findDue,
  leaveAt,
  NAME,
  press,
  recordOnce,
  type Scene,
  scan,
  sitting,
  withScene,
} from './council-scene.ts'
import { TELEPHONE } from './screens.ts'
import {
  codesIn,
  compareAndSign,
  countPaper,
  printLetters,
  reloadUntil,
  saveHandover,
  say,
  strikeFromFile,
  strikeTicked,
} from './steps.ts'

const TOWN_TELEPHONE = '01632 960123'
const DESCRIPTION = 'Elect two councillors, and decide on the old library.'
const SEATS = 'Who should sit on the council?'
const MOTION = 'Should the old library be restored?'
const MISSPELT = 'Kathrine Voss'
export const CANDIDATES = ['Katherine Voss', 'Omar Haddad', 'Mei Tanaka'] as const
const [VOSS, HADDAD, TANAKA] = CANDIDATES
const JAPANESE = {
  [NAME]: 'ミルブルック町議会選挙',
  [DESCRIPTION]: '町議会議員2名を選び、旧図書館について決めます。',
  [SEATS]: '町議会議員に誰を選びますか？',
  [MOTION]: '旧図書館の修復に賛成ですか？',
  Yes: '賛成',
  No: '反対',
}
const VOTERS = ['Ashgrove', 'Birch', 'Cole', 'Dunn', 'Ellis'].flatMap((family) =>
  ['Ada', 'Ben', 'Cy', 'Dev', 'Eva', 'Finn', 'Gita', 'Hugo'].map((given) => `${given} ${family}`),
)

/** The corrected election, with the only letters that are printed. Their links name the `original`. */
export interface Council {
  readonly uuid: string
  readonly original: string
  /** The first voter's code is stolen, and the second voter also votes on paper. */
  readonly codes: readonly string[]
  readonly spares: readonly string[]
}

type Choices = readonly [councillors: readonly string[], motion: 'Yes' | 'No']

export function council(options: CouncilOptions): Promise<void> {
  return withScene(options, async (scene) => {
    const election = await beforeTheVote(scene)
    say('the corrected election is signed, and its letters are printed')
    await duringTheVote(scene, election)
    await vote(scene, election, election.codes[2]!, [[VOSS], 'Yes'])
    await vote(scene, election, election.codes[3]!, [[VOSS, HADDAD], 'Yes'])
    say('a code is replaced, the voting is extended, and a voter on paper is struck off')
    await skipToClosing(scene.town, election.uuid, scene.skipTo)
    const notice = await sitting(scene, { signatures: 6, files: 0 }, () => afterTheVote(scene, election))
    assert.match(notice, /4 of 40/)
    const { passphrases, signatures, files } = countsOf(scene)
    assert.ok(passphrases <= 6 && files <= 3)
    say(`${signatures} signatures took ${passphrases} passphrase entries and ${files} files`)
    say(`${scene.screens.count} screens; words of steps and signing pages (and of their whole text):`)
    for (const [name, [words, all]] of scene.screens.words) say(`${name}: ${words} (${all})`)
    process.stdout.write(`\n${notice}\n`)
  })
}

/** The first sitting. `chooseMore` can tick further options at the step "How people vote". */
export function beforeTheVote(scene: Scene, chooseMore?: (clerk: Clerk) => Promise<void>): Promise<Council> {
  return sitting(scene, { signatures: 8, files: 2 }, async () => {
    const { town, pat, sam } = scene
    const list = join(town.directory, 'voters.csv')
    writeFileSync(
      list,
      [
        'Name,Street,Postcode,City',
        ...VOTERS.map((name, i) => `${name},${i + 1} Mill Lane,MB1 2AB,Millbrook`),
      ].join('\n'),
    )
    await writeDetails(pat)
    await importList(pat, list, VOTERS.length)
    await writeBallot(pat)
    await continueTo(pat, 'How people vote')
    await answerOnPaper(pat, true)
    await pat.type('Where and until when', 'Town hall, until noon on the last day')
    await chooseMore?.(pat)
    await continueTo(pat, 'Review')
    const { uuid: original, file } = await publishWithCodes(pat)
    await findDue(pat, /Waiting for \W?Sam Reed/)
    await findDue(sam, 'Import the list of voters')
    await bringVoters(sam, list, VOTERS.length)
    await compareAndSign(sam, file)
    await findDue(pat, 'Print the letters')
    const codes = await printLetters(pat)
    const [letters] = await Promise.all([pat.page.waitForEvent('popup'), pat.click('Open the spare letters')])
    await letters.waitForLoadState()
    const spares = await codesIn(letters)
    assert.match(await letters.locator('section').first().innerText(), new RegExp(TOWN_TELEPHONE))
    await letters.close()
    assert.deepEqual([codes.length, spares.length], [VOTERS.length, 5])
    return { uuid: await correct(scene), original, codes, spares }
  })
}

async function writeDetails(clerk: Clerk): Promise<void> {
  await clerk.click('Your town or organisation')
  await clerk.type('Name of your town', 'Town of Millbrook')
  await clerk.type('Telephone number', TOWN_TELEPHONE)
  for (const name of ['Save', 'New election']) await clerk.click(name)
  await clerk.page.getByLabel('Several answers, up to a limit').check()
  await clerk.click('Begin')
  await clerk.type('Name of the election', NAME)
  await clerk.type('What voters should know', DESCRIPTION)
  await typeTimes(clerk, 2)
  await continueTo(clerk, 'Voters')
}

async function typeTimes(clerk: Clerk, days: number): Promise<void> {
  await typeTime(clerk, 'Voting begins', [dayIn(days), '09:00'])
  await typeTime(clerk, 'Voting ends', [dayIn(days + 2), '13:00'])
}

async function writeBallot(clerk: Clerk): Promise<void> {
  const { page } = clerk
  await clerk.type(/^Question$/, SEATS)
  for (const [i, name] of [MISSPELT, HADDAD, TANAKA].entries())
    await clerk.type(new RegExp(`^Answer ${i + 1}$`), name)
  await page.getByLabel('Kind of a further question').selectOption({ label: 'Yes or no' })
  await clerk.click('Add a question')
  await page
    .getByLabel(/^Question$/)
    .nth(1)
    .fill(MOTION)
  await clerk.unfold('Translate the ballot')
  await clerk.click('日本語')
  for (const [original, text] of Object.entries(JAPANESE))
    await page.getByLabel(original, { exact: true }).fill(text)
  await continueTo(clerk, 'Ballot')
}

/** Publishes the reviewed draft, signs its roll, and saves the file for the second registrar. */
async function publishWithCodes(clerk: Clerk): Promise<{ readonly uuid: string; readonly file: string }> {
  await clerk.sign('Publish this election')
  await clerk.sign(/publish the list$/)
  return { uuid: new URL(clerk.page.url()).searchParams.get('election')!, file: await saveHandover(clerk) }
}

/** Corrects the name and the times, and returns the copy's uuid. Neither desk imports the list again. */
async function correct(scene: Scene): Promise<string> {
  const { pat, sam } = scene
  for (const name of ['All tasks of this election', 'Change plans', 'Correct a mistake'])
    await pat.click(name)
  await agreeOn(scene, 'A name is misspelt')
  await reloadUntil(pat, 'The registrars cancelled this election')
  await pat.click('Correct the draft')
  await typeTimes(pat, 3)
  await continueTo(pat, 'Ballot')
  await pat.type(/^Answer 1$/, VOSS)
  await pat.click(/^Review$/)
  await seesCorrection(pat)
  const { uuid, file } = await publishWithCodes(pat)
  await pat.sees('The old letters stay valid. You need not send new ones.')
  await sam.click('Elections')
  await reloadUntil(sam, 'Compare the list of voters')
  await sam.click('Compare the list of voters')
  await compareAndSign(sam, file, seesCorrection)
  await followUp(scene, 'Tell the voters')
  return uuid
}

async function seesCorrection({ page }: Clerk): Promise<void> {
  await page.getByRole('deletion').getByText(MISSPELT).waitFor()
  await page.getByRole('insertion').getByText(VOSS).waitFor()
}

/** Both desks show a follow-up until their clerks say that it is done. */
async function followUp({ pat, sam }: Scene, task: string | RegExp): Promise<void> {
  for (const clerk of [pat, sam]) {
    await findDue(clerk, task)
    await clerk.click('This is done')
    await clerk.page.waitForLoadState()
    assert.equal(await clerk.page.locator('#due').getByText(task).count(), 0)
  }
}

/** The second sitting. Of its three electronic ballots, only the one with the spare code counts. */
export function duringTheVote(scene: Scene, election: Council): Promise<void> {
  return sitting(scene, { signatures: 6, files: 1 }, async () => {
    const { uuid, codes, spares } = election
    await skipToOpening(scene.town, uuid, scene.skipTo)
    for (const code of codes.slice(0, 2)) await cast(scene, election, code, [[TANAKA], 'No'])
    await replaceCode(scene, VOTERS[0]!)
    await extend(scene)
    await vote(scene, election, spares[0]!, [[VOSS, HADDAD], 'Yes'])
    const thief = await scanLetter(scene, election, codes[0]!)
    await press(scene, thief, 'Start', 'Continue')
    await thief.getByText(TOWN_TELEPHONE).filter({ visible: true }).first().waitFor()
    await leaveAt(scene, thief, 'The office has replaced this voting code')
    await strikeOff(scene, VOTERS[1]!)
  })
}

async function replaceCode(scene: Scene, voter: string): Promise<void> {
  const { pat, sam } = scene
  for (const name of ['Change plans', 'Replace a code']) await pat.click(name)
  await pat.type('Name of the voter', voter)
  await pat.click('Find')
  await pat.page.getByLabel('The code was stolen').check()
  await pat.click('Continue')
  await pat.sign('Sign this change')
  await pat.sees('Hand out no letter yet')
  await findDue(pat, /Waiting for \W?Sam Reed/)
  await doTask(sam, 'Decide on a requested change')
  await sam.sees('A ballot was cast with the old code')
  await sam.sees(new RegExp(`Replace the code of \\W?${voter}`))
  await sam.sign('Sign this change')
  await followUp(scene, new RegExp(`Give spare letter 1 to \\W?${voter}`))
}

async function extend(scene: Scene): Promise<void> {
  const { pat } = scene
  for (const name of ['Change plans', 'Extend voting']) await pat.click(name)
  await pat.page.getByRole('group', { name: 'New end of voting' }).getByLabel('Time').fill('15:00')
  await agreeOn(scene, 'Some letters arrived late')
  await followUp(scene, 'Tell the voters')
}

async function strikeOff({ pat, sam }: Scene, voter: string): Promise<void> {
  const risk = '1 paper voter can still be counted twice'
  await pat.click('Next: Strike off voters')
  await pat.type('Name of the voter', voter)
  for (const name of ['Find', voter]) await pat.click(name)
  await strikeTicked(pat, 1)
  await findDue(pat, risk)
  await pat.click('Get the file to send')
  const file = await saveHandover(pat)
  await findDue(sam, risk)
  await sam.click('Next: Strike off voters')
  await strikeFromFile(sam, file, 1)
}

/**
 * Adds the paper ballot, releases the count, recounts and declares. Returns the text for the notice board. Expects
 * two more ballots for the motion and the first candidate, one of which is also for the second candidate.
 */
export async function afterTheVote(scene: Scene, { uuid }: Council): Promise<string> {
  const { pat, sam } = scene
  await recordOnce(scene, uuid, awaitsCount)
  for (const clerk of [pat, sam]) {
    await findDue(clerk, 'Count the paper ballots')
    await countPaper(clerk, 1, { [VOSS]: 1, [HADDAD]: 0, [TANAKA]: 1, Yes: 0, No: 1 })
    if (clerk === pat) await findDue(pat, /Waiting for \W?Sam Reed/)
  }
  await bothSign(scene, 'Release the count')
  const { result } = await recordOnce(scene, uuid, hasResult)
  assert.deepEqual(result?.map(String), ['0,3,2,0', '0,3,0'], 'blank first; no revoked ballot counts')
  await doTask(pat, 'Check the provisional result')
  await pat.click(/^Recount all/)
  await pat.sees(/result of these ballots is right/)
  await bothSign(scene, 'Declare the result')
  await doTask(pat, 'Print the declaration')
  await pat.click('I have printed it')
  await pat.sees('Open the report')
  await pat.look()
  const notice = await pat.page.getByLabel('Text for the notice board and newspapers').inputValue()
  assert.match(notice, new RegExp(`${VOSS}\\W* and \\W*${HADDAD}\\W* are elected`))
  assert.match(notice, /The motion is carried/)
  for (const [answer, votes] of Object.entries({ [VOSS]: 4, [HADDAD]: 2, [TANAKA]: 1, Yes: 3, No: 1 }))
    assert.match(notice, new RegExp(`${answer}\\W+${votes}\\b`))
  return notice
}

export function scanLetter(scene: Scene, { original }: Council, code: string): Promise<Page> {
  return scan(scene, letterLink(scene.town.pages[0]!, original, code))
}

/** Votes on a telephone. The first screen shows its button without scrolling, in both languages. */
async function vote(
  scene: Scene,
  election: Council,
  code: string,
  [councillors, motion]: Choices,
): Promise<void> {
  const page = await scanLetter(scene, election, code)
  await page.getByText('This vote replaces one that was called off').waitFor({ state: 'attached' })
  for (const [language, title, start] of [
    ['ja', JAPANESE[NAME], '始める'],
    ['en', NAME, 'Start'],
  ] as const) {
    await page.locator('#language').selectOption(language)
    await page.getByRole('heading', { name: title }).waitFor()
    const bottom = await page
      .getByRole('button', { name: start })
      .evaluate((button) => button.getBoundingClientRect().bottom + scrollY)
    if (bottom > TELEPHONE.height) scene.screens.faults.push(`"${start}" ends ${bottom} px down`)
  }
  await press(scene, page, 'Start', 'Continue')
  for (const answers of [councillors, [motion]]) {
    for (const answer of answers) await page.getByLabel(answer, { exact: true }).check()
    await press(scene, page, 'Continue')
  }
  await press(scene, page, 'Cast my ballot')
  await leaveAt(scene, page, /^You have voted$/)
}

/** Votes without a browser. */
export async function cast(
  { town }: Scene,
  { uuid }: Council,
  code: string,
  [councillors, motion]: Choices,
): Promise<void> {
  const marks = [CANDIDATES.map((name) => councillors.includes(name)), [motion === 'Yes', motion === 'No']]
  await town.client.vote(
    uuid,
    code,
    marks.map((row) => [0, ...row.map(Number)]),
    MAX_WAIT_MS,
  )
}
