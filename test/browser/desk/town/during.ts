/** What voters and clerks do while the vote is open. */

import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { idText } from '../../../../apps/office/base/format/text.ts'
import { letterLink } from '../../../../client/voting/letter-link.ts'
import { splitReceipts } from '../../../../client/voting/receipt-file.ts'
import { MAX_WAIT_MS } from '../../../support/basics/max-wait.ts'
import { atTasks, type BrowserClerk, PASSPHRASE } from '../../../support/browser/clerk.ts'
import { reloadUntil, saveHandover, strikeFromFile, strikeTicked } from '../../../tools/rehearse/steps.ts'
import { leaveAt, press, scan, type TownScene } from '../scene.ts'
import { TELEPHONE } from '../screens.ts'
import { resume } from './clicks.ts'
import { MISSPELT, type MillbrookChoices, ON_PAPER, PAPERS, streetOf, VOSS, VOTERS } from './millbrook.ts'

/** Votes on a telephone by a letter's link. Returns the number of screens, without the wait for the network. */
export async function vote(
  scene: TownScene,
  id: string,
  code: string,
  [, mayor, ward, referendum]: MillbrookChoices,
): Promise<number> {
  const page = await scan(scene, letterLink(scene.town.pages[0]!, id, code))
  const start = (await page.getByRole('button', { name: 'Start' }).boundingBox())!
  if (start.y + start.height > TELEPHONE.height) scene.screens.faults.push('"Start" needs scrolling')
  const before = await page.evaluate(() => history.length)
  await press(scene, page, 'Start', 'Continue')
  for (const answers of [mayor, [ward], [referendum]]) {
    for (const answer of answers) await page.getByLabel(answer, { exact: true }).check()
    await press(scene, page, 'Continue')
  }
  await press(scene, page, 'Cast my ballots')
  await page.getByRole('heading', { level: 1, name: 'You have voted' }).waitFor()
  const screens = 1 + (await page.evaluate(() => history.length)) - before
  const [receipt] = await Promise.all([page.waitForEvent('download'), press(scene, page, 'Save the receipt')])
  assert.equal(splitReceipts(readFileSync(await receipt.path(), 'utf8')).length, 3)
  await leaveAt(scene, page, /^You have voted$/)
  return screens
}

/** Casts the same three ballots without a browser. `uuids` has one election for each paper. */
export async function voteByClient(
  { town }: TownScene,
  uuids: readonly string[],
  code: string,
  [, mayor, ...others]: MillbrookChoices,
): Promise<void> {
  const ranks = PAPERS[0]!.answers.map((name) => mayor.indexOf(name === MISSPELT ? VOSS : name) + 1)
  const ballots = [town.client.vote(uuids[0]!, code, [ranks], MAX_WAIT_MS)]
  for (const choice of others) {
    const paper = PAPERS.findIndex(({ answers }) => answers.includes(choice))
    const [question] = (await town.client.election(uuids[paper]!)).record.draft.questions
    const crosses = PAPERS[paper]!.answers.map((name) => Number(name === choice))
    const hasBlank = 'blank' in question! && question.blank
    ballots.push(town.client.vote(uuids[paper]!, code, [hasBlank ? [0, ...crosses] : crosses], MAX_WAIT_MS))
  }
  await Promise.all(ballots)
}

/** Gives the first voter a spare letter. */
export async function replaceCode({ pat, sam }: TownScene): Promise<void> {
  await pat.click('All tasks')
  await reloadUntil(pat, 'Name of the voter')
  await pat.type('Name of the voter', VOTERS[0]!)
  await pat.click('Find')
  await pat.click('Continue')
  await pat.sign('Sign this change')
  await resume(sam, 'Decide on a requested change')
  await sam.sign('Sign this change')
  await resume(pat, 'This is done')
}

/** Deletes a clerk's whole folder, and restores it from the keys and one file. */
export async function loseDesk(scene: TownScene, clerk: BrowserClerk, file: string): Promise<void> {
  const keys = await scene.replaceDesk(clerk)
  await clerk.click('Restore a lost desk')
  await clerk.page.getByLabel('Your backup, or another').setInputFiles(file)
  await clerk.page.getByLabel('The copies of your keys').setInputFiles(keys)
  await clerk.type('Passphrase', PASSPHRASE)
  if (clerk === scene.sam) await clerk.type('Network id', idText(scene.town.trust.networkId))
  await clerk.click(/^Restore$/)
  await atTasks(clerk)
  assert.doesNotMatch(
    await clerk.page.locator('#due').innerText(),
    /Print the letters|Import the list|Restore/,
  )
}

/** Strikes off the voters on paper. Pat tells the two John Smiths apart by their addresses. */
export async function strikeOff({ pat, sam }: TownScene): Promise<void> {
  await resume(pat, 'Strike off voters')
  for (const [i, voter] of ON_PAPER.entries()) {
    await pat.type('Name of the voter', VOTERS[voter]!)
    await pat.click('Add a voter to strike off')
    if (VOTERS[voter] === 'John Smith') await pat.click(streetOf(voter))
    await pat.sees(`Review ${i + 1} voter`)
  }
  await strikeTicked(pat, ON_PAPER.length)
  const file = await saveHandover(pat)
  await resume(sam, 'Strike off voters')
  await strikeFromFile(sam, file, ON_PAPER.length)
}
