/** Writes and reads letters with check numbers, by the commands and without a network. */
import { strict as assert } from 'node:assert'
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Question } from '../../../core/election/types.ts'
import { runCommand } from '../processes/command-line.ts'

export const YES_NO: Question = {
  question: 'Shall the bridge be built?',
  answers: ['Yes', 'No'],
  blank: false,
  min: 1,
  max: 1,
}

export const CONTACT: readonly string[] = ['--contact', 'Town hall, 21 0555 0100']

/** Returns the rows of each letter in a file, as pairs of the label and its check number. */
export function rowsIn(letters: string): readonly (readonly (readonly [string, string])[])[] {
  return letters
    .split('<section>')
    .slice(1)
    .map((letter) =>
      [...letter.matchAll(/<b>(\d{4})<\/b><span>(.*?)<\/span>/g)].map(
        ([, digits, label]) => [label!.replace('<br>', ' / ').replace(/<.*?>/g, ''), digits!] as const,
      ),
    )
}

/**
 * Makes the codes of an election with return codes and two spares in `directory`. `paper` replaces its name,
 * questions or translations. Returns a function that writes letters into a file of this name.
 */
export async function aPrinter(
  directory: string,
  list: string,
  paper: { readonly name?: string; readonly [field: string]: unknown } = {},
): Promise<(name: string, ...args: readonly string[]) => Promise<string>> {
  const [voters, draft, codes] = ['list.csv', 'show.json', 'codes'].map((name) => join(directory, name))
  const sheet = { election: 'TheBridgeVote27', name: 'The bridge', questions: [YES_NO], ...paper }
  const shown = {
    election: sheet.election,
    name: sheet.name,
    organiser: { name: 'Town of Marathon' },
    opensAt: '2027-05-02T08:00:00Z',
    closesAt: '2027-05-09T18:00:00Z',
    timeZone: 'Europe/Athens',
    provisions: { oneBallot: true, returnCodes: true, spares: 2 },
    sheets: { network: 'ab'.repeat(32), papers: [sheet] },
  }
  writeFileSync(voters!, list)
  writeFileSync(draft!, JSON.stringify(shown))
  const run = async (...args: readonly string[]): Promise<void> => {
    const { exitCode, stderr } = await runCommand(['credentials', ...args, '--draft', draft!])
    assert.equal(exitCode, 0, stderr)
  }
  await run('generate', '--voters', voters!, '--election', sheet.election, '--out', codes!)
  return async (name, ...args) => {
    await run('letters', codes!, '--out', join(codes!, name), ...args)
    return join(codes!, name)
  }
}
