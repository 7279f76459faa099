/** The clerks' work before people vote. */
import assert from 'node:assert/strict'
import {
  answerOnPaper,
  type BrowserClerk,
  continueTo,
  dayIn,
  importList,
  typeTime,
} from '../../../support/browser/clerk.ts'
import { openMailOffice } from '../../../tools/rehearse/mail-office.ts'
import { codesIn, openHandover, saved, saveHandover, setUpMail } from '../../../tools/rehearse/steps.ts'
import { NAME, type TownScene } from '../scene.ts'
import { choose, opened, resume, tick } from './clicks.ts'
import { EMAILS, MISSPELT, PAPERS, VOSS, VOTERS } from './millbrook.ts'

/** Writes and publishes the four ballot papers, and returns the id of the vote. */
export async function publish({ pat }: TownScene, list: string): Promise<string> {
  const { page } = pat
  await pat.click('New election')
  await pat.click('Put answers in order')
  await pat.type('Name of the election', NAME)
  await pat.type('Telephone number', '01632 960123')
  await typeTime(pat, 'Voting begins', [dayIn(2), '09:00'])
  await typeTime(pat, 'Voting ends', [dayIn(4), '13:00'])
  await continueTo(pat, 'Voters')
  await pat.unfold('Several ballot papers')
  await tick(pat, page.getByLabel('several ballot papers'))
  await importList(pat, list, VOTERS.length)
  for (const [i, { name, ward, question, answers }] of PAPERS.entries()) {
    if (answers[0] === 'Yes') await choose(pat, page.getByLabel('Kind of a further question'), 'Yes or no')
    if (i > 0) await pat.click('Add a question')
    const part = page.locator('.question').nth(i)
    await part.waitFor()
    await page.waitForLoadState()
    const texts = [
      ['Ballot paper', name],
      ['Question', question],
      ...(answers[0] === 'Yes' ? [] : answers).map((one, k) => [`Answer ${k + 1}`, one]),
    ]
    for (const [label, text] of texts) await part.getByLabel(label!, { exact: true }).fill(text!)
    if (ward) await tick(pat, part.getByLabel(`${ward} 30 voters`))
  }
  await continueTo(pat, 'How people vote')
  await answerOnPaper(pat, true)
  await pat.type('Where and until when', 'Town hall, until noon on the last day')
  await continueTo(pat, 'Review')
  // Millbrook has so few ballots that they would otherwise stay sealed.
  await pat.unfold('If your law counts every ballot')
  await tick(pat, page.getByLabel('Count every ballot'))
  await pat.click(/^Save$/)
  await pat.sign('Publish this election')
  return new URL(page.url()).searchParams.get('election')!
}

/** Pat makes the codes, and Sam compares them with a list of his own. */
export async function signRoll(
  { pat, sam }: TownScene,
  list: string,
  voters: number = VOTERS.length,
): Promise<void> {
  await pat.sign(/publish the list$/)
  const file = await saveHandover(pat)
  await resume(sam, 'Import the list of voters')
  await importList(sam, list, voters)
  await openHandover(sam, file, 'Open and compare')
  await sam.sign(/^Sign the list$/)
}

export const backUp = ({ pat }: TownScene): Promise<string> => saved(pat, 'Save the backup')

export interface PrintedLetters {
  readonly codes: readonly string[]
  readonly spares: readonly string[]
}

export async function printLetters(
  { pat }: TownScene,
  voters: number = VOTERS.length,
): Promise<PrintedLetters> {
  const print = async (link: string): Promise<readonly string[]> => {
    const tab = await opened(pat, link)
    return codesIn(tab).finally(() => tab.close())
  }
  await resume(pat, 'Print the letters')

  const letters = { codes: await print('Print letters 1'), spares: await print('Open the spare letters') }
  await pat.click('I have printed them')
  assert.deepEqual([letters.codes.length, letters.spares.length], [voters, 5])
  return letters
}

/** Sets up the mail server, announces the letters, and calls the voter whose e-mail is refused. */
export async function sendMail({ pat }: TownScene): Promise<void> {
  const mails = await openMailOffice()
  try {
    await pat.click('Send e-mails to the voters')
    await setUpMail(pat, mails, 600)
    for (const name of [/^Notice/, 'Show me an example', 'Send 3 e-mails']) await pat.click(name)
    await pat.sees('What happened to the e-mails')
    assert.deepEqual(mails.taken.slice(1), EMAILS.slice(0, 2))
    await pat.click('Contact voters you cannot reach')
    await pat.click(/has been reached$/)
  } finally {
    await mails.close()
  }
}

/** Corrects a candidate's name, and returns the file that Pat sends to Sam. */
export async function correctTypo({ pat, sam }: TownScene): Promise<string> {
  const task = 'Next: Finish the correction'
  await pat.click('Changes and corrections')
  await pat.click('Correct a mistake: Mayor')
  await pat.type(/^Answer 1$/, VOSS)
  await pat.click('Continue')
  await seesOneChange(pat)
  await pat.sign('Sign the correction')
  await resume(sam, task)
  await sam.sees(VOSS)
  await sam.sign(/^Sign /)
  // While a correction waits for the other desk, the task list moves on by itself.
  await pat.click(task)
  await pat.sign('Sign the correction')
  const file = await saveHandover(pat)
  await sam.click('Next: Compare the list of voters')
  await openHandover(sam, file, 'Open and compare')
  await seesOneChange(sam)
  await sam.sign(/^Sign the list$/)
  return file
}

async function seesOneChange(clerk: BrowserClerk): Promise<void> {
  await clerk.sees(MISSPELT)
  const changes = await clerk.page.locator(':is(del, ins):visible').allInnerTexts()
  assert.deepEqual(changes, [MISSPELT, VOSS])
}
