/** Finds the ballot papers of each voter, in the registers that were made with the codes of a series. */
import { join } from 'node:path'
import type { Member } from '../../../../client/group/member.ts'
import { toHex } from '../../../../core/base/bytes.ts'
import { memberUuid } from '../../../../core/ledger/record/series.ts'
import { pathExists } from '../../../../node/home/home.ts'
import { beginsCorrection } from '../../acts/requests/announcement.ts'
import { personKey } from '../../importing/voters/directory.ts'
import { registerIn } from '../../register/codes/credentials-file.ts'
import { readRegister } from '../../register/codes/register.ts'

/** A ballot paper as it is now, after any correction. */
export interface NamedPaper {
  readonly election: string
  readonly name: string
  readonly status: string
}

/** The names of each voter's papers, by the public credential on the roll of all voters, in hexadecimal. */
export type VotersPapers = ReadonlyMap<string, readonly string[]>

const VOID: readonly string[] = ['cancelled', 'abandoned', 'failed']

/**
 * `papers` are in the order of the series. Returns no voter, rather than wrong papers, if a register is missing or
 * a paper is a corrected copy. A copy can have other voters and other codes than its original.
 */
export async function readVotersPapers(
  directory: string,
  series: string,
  papers: readonly NamedPaper[],
): Promise<VotersPapers> {
  const seriesRegister = await registerIn(directory)
  if (papers.length === 0 || !(await pathExists(seriesRegister))) return new Map()

  const people = await readRegister('', seriesRegister)
  const names = new Map(people.map((person): [string, string[]] => [personKey(person), []]))
  for (const [number, { election, name, status }] of papers.entries()) {
    if (VOID.includes(status)) continue
    const register = await registerIn(join(directory, election))
    if (election !== memberUuid(series, number) || !(await pathExists(register))) return new Map()
    for (const person of await readRegister('', register)) names.get(personKey(person))?.push(name)
  }

  return new Map(people.map((person) => [toHex(person.credentialOf()), names.get(personKey(person)) ?? []]))
}

/** Lists ballot papers as they are now. Lists none while a paper awaits its copy. */
export function listNamedPapers(papers: readonly Member[]): readonly NamedPaper[] {
  if (papers.flatMap(({ changes }) => changes).some(({ request }) => beginsCorrection(request))) return []
  return papers.map(({ uuid, title, status }) => ({ election: uuid, name: title, status }))
}
