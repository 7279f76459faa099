/**
 * Writes the sample election of a test network, and says how to hold it.
 *
 * An election is abandoned if its roll is missing at the opening. So the sample has a fixed id: a script can
 * make the roll first, and then publish draft and roll at once.
 */

import { readFile } from 'node:fs/promises'
import { join } from 'node:path'
import type { Member } from '../../../client/group/member.ts'
import { letterLink } from '../../../client/voting/letter-link.ts'
import { shell } from '../../../core/base/shell.ts'
import { jsonFileText } from '../../../core/base/text.ts'
import { isBeforeClosing } from '../../../core/ledger/record/status.ts'
import { pathExists } from '../../../node/home/home.ts'
import { usageError } from '../../office/base/error.ts'
import { writeNewFile } from '../../office/base/files/read-write.ts'
import type { OutputPassage } from '../layout/layout.ts'
import type { Testnet } from './testnet.ts'

export const SAMPLE_ID = 'MyFirstTownVote'
export const SAMPLE_DAYS = 30
/** An early closing needs three ballots. */
const VOTERS = 'name\nAda\nBen\nCy\n'
const QUESTION = {
  question: 'Shall the pool be rebuilt?',
  answers: ['Yes', 'No'],
  min: 1,
  max: 1,
  motion: { for: 'Yes', against: 'No' },
  majority: 'more than 1/2 of valid votes',
}

function sampleFiles({ directory, nodes }: Testnet): readonly (readonly [path: string, text: string])[] {
  // The key ceremony takes longer with more trustees, who all share this machine.
  const opensInS = Math.max(30, Math.ceil(nodes.length ** 2 / 2))
  const draft = {
    uuid: SAMPLE_ID,
    name: 'The town pool',
    questions: [QUESTION],
    registrars: ['registrar-1'],
    opensAt: `+${opensInS}s`,
    closesAt: `+${SAMPLE_DAYS}d`,
    earliestClosing: `+${opensInS + 1}s`,
    leastVoters: 3,
    paper: false,
    leastBallots: 3,
  }
  return [
    [join(directory, 'election.json'), jsonFileText(draft)],
    [join(directory, 'voters.csv'), VOTERS],
  ]
}

/** Writes `election.json` and `voters.csv` into the network's directory, unless they exist. */
export async function writeSample(testnet: Testnet): Promise<void> {
  for (const [path, text] of sampleFiles(testnet))
    if (!(await pathExists(path))) await writeNewFile(path, text, 0o644)
}

/** Fails if the user has changed a file of the sample, because `--sample` must not publish it unasked. */
export async function requireUnchangedSample(testnet: Testnet): Promise<void> {
  for (const [path, text] of sampleFiles(testnet))
    if ((await readFile(path, 'utf8')) !== text)
      throw usageError(`${path} is not the sample; leave out --sample, or choose a new directory`)
}

/** Returns the lines that invite the user to cast the sample's third ballot. */
export async function invitationLines(
  { directory, nodes }: Testnet,
  { title }: Member,
): Promise<readonly OutputPassage[]> {
  const letter = join('letters', 'voters', '1-Ada.txt')
  const page = nodes[0]?.pages
  const code = (await readFile(join(directory, letter), 'utf8')).trim()
  return [
    `"${title}" is open. Ben and Cy have voted. Vote as Ada in ${page ? 'a browser:' : 'another terminal:'}`,
    !!page && `  ${letterLink(page, SAMPLE_ID, code)}\nor in another terminal:`,
    shell`  cd ${directory} && export PSEPHOS_HOME=node-1`,
    shell`  psephos vote ${SAMPLE_ID} --credential ${letter}`,
  ]
}

/**
 * Returns the commands that are left to do. `sample` is the sample election if it is drafted, and `unlock` has
 * the options that open encrypted keys.
 */
export async function sampleAdvice(
  { directory }: Testnet,
  unlock: readonly string[],
  sample?: Member,
): Promise<readonly string[]> {
  const read = (name: string): Promise<string> => readFile(join(directory, name), 'utf8').catch(() => '')
  const steps = (goal: string, ...commands: readonly string[]): readonly string[] => [
    `To ${goal}, type in another terminal:`,
    ...[shell`cd ${directory}`, ...commands].map((command) => `  ${command}`),
  ]

  const draft = shell`psephos election draft election.json --key administrator.key --home node-1 ${unlock}`
  if (!(await read('election.json')).includes(`"${SAMPLE_ID}"`)) return steps('draft your election', draft)
  const voter = (await read('voters.csv')) === VOTERS ? '1-Ada' : 'VOTER'
  const vote = shell`psephos vote ${SAMPLE_ID} --credential letters/voters/${voter}.txt --home node-1`
  if (isBeforeClosing(sample)) return steps('vote in the sample election', vote)
  if (sample)
    return [
      ...steps('see how the sample election ended', shell`psephos election show ${SAMPLE_ID} --home node-1`),
      'To hold it again, start a network in a new directory.',
    ]

  const generate = shell`psephos credentials generate --voters voters.csv --election ${SAMPLE_ID} --out letters`
  return steps(
    'hold the sample election',
    ...((await pathExists(join(directory, 'letters/roll.json'))) ? [] : [generate]),
    `${draft} --yes && \\`,
    shell`  psephos roll publish ${SAMPLE_ID} letters/roll.json --key registrar-1.key --home node-1 ${unlock} --yes`,
    vote,
  )
}
