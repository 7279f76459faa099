/** Two clerks prepare an election with one question and five voters. */
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import {
  type BrowserClerk,
  bringVoters,
  continueTo,
  dayIn,
  importList,
  typeTime,
} from '../../support/browser/clerk.ts'
import { compareAndSign, printLetters, saveHandover } from '../../tools/rehearse/steps.ts'
import { findDue, NAME, type TownScene } from './scene.ts'

export const CANDIDATES = ['Katherine Voss', 'Omar Haddad', 'Mei Tanaka'] as const
export const VOTERS: readonly string[] = ['Ada Birch', 'Ben Cole', 'Cy Dunn', 'Dev Ellis', 'Eva Frost']

export interface PlainElection {
  readonly uuid: string
  readonly codes: readonly string[]
}

/** Goes from the draft to the letters. `choose` fills in the step "How people vote". */
export async function aPlainElection(
  { town, pat, sam }: TownScene,
  choose: (pat: BrowserClerk) => Promise<void>,
): Promise<PlainElection> {
  const list = join(town.directory, 'voters.csv')
  writeFileSync(list, ['Name', ...VOTERS].join('\n'))
  await pat.click('New election')
  await pat.click('One of several answers')
  await pat.type('Name of the election', NAME)
  await typeTime(pat, 'Voting begins', [dayIn(2), '09:00'])
  await typeTime(pat, 'Voting ends', [dayIn(4), '13:00'])
  await continueTo(pat, 'Voters')
  await importList(pat, list, VOTERS.length)
  await pat.type(/^Question$/, 'Who should lead the council?')
  for (const [i, name] of CANDIDATES.entries()) await pat.type(new RegExp(`^Answer ${i + 1}$`), name)
  await continueTo(pat, 'How people vote')
  await choose(pat)
  await continueTo(pat, 'Review')
  await pat.sign('Publish this election')
  await pat.sign(/publish the list$/)
  const uuid = new URL(pat.page.url()).searchParams.get('election')!
  const file = await saveHandover(pat)
  await findDue(sam, 'Import the list of voters')
  await bringVoters(sam, list, VOTERS.length)
  await compareAndSign(sam, file)
  await findDue(pat, 'Print the letters')
  return { uuid, codes: await printLetters(pat) }
}
