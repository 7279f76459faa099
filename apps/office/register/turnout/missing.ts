/**
 * Reads the lists of voters who have not enrolled. `psephos enrolment roll` writes these lists next to the
 * registers.
 */
import { basename, dirname, join, resolve } from 'node:path'
import { isUuid } from '../../../../core/election/setup/election.ts'
import { personKey } from '../../importing/voters/directory.ts'
import type { ListedVoter } from '../../importing/voters/voter-list.ts'
import { readVoters } from '../../importing/voters/voters-file.ts'
import { findExisting } from '../codes/forget.ts'
import { readRegister } from '../codes/register.ts'

/**
 * Reads the lists of missing (not enrolled) voters that are stored next to these registers. Returns each
 * voter only once.
 */
export async function loadMissingVoters(registers: readonly string[]): Promise<readonly ListedVoter[]> {
  const folders = registers
    .map((path) => dirname(resolve(path)))
    // The register of an exchange is in a subdirectory, so also look for the list in the parent directory.
    .flatMap((folder) => (isUuid(basename(folder)) ? [folder, dirname(folder)] : [folder]))

  const voters = new Map<string, ListedVoter>()
  for (const folder of new Set(folders))
    for (const path of await findExisting(folder, ['missing.csv', 'missing.xlsx'])) {
      const list = await readVoters(path, { nameColumn: 'name', decimalSign: '.', isInUse: true })
      for (const voter of list.voters) voters.set(personKey(voter), voter)
    }
  return [...voters.values()]
}

/**
 * Returns the voters in the other registers of an election's `exchanges`. Looks for them in the directories next to the directories
 * that hold `registers`.
 *
 * A voter might have a ticket for the reserve exchange only. That voter is neither in the list of missing
 * voters nor in the register of the exchange that took place. Without the other registers, the voter could be
 * mistaken for another voter with the same name.
 */
export async function loadEnrolledVoters(
  registers: readonly string[],
  exchanges: readonly string[],
): Promise<readonly ListedVoter[]> {
  const paths = registers.map((path) => resolve(path))
  const parents = paths.flatMap((path) => (isUuid(basename(dirname(path))) ? dirname(dirname(path)) : []))

  const voters = new Map<string, ListedVoter>()
  for (const parent of new Set(parents))
    for (const uuid of exchanges)
      for (const path of await findExisting(join(parent, uuid), ['register.csv', 'register.xlsx'])) {
        if (paths.includes(path)) continue
        // The user did not ask for this file, so an error in it must not stop the command.
        const people = await readRegister(uuid, path).catch(() => [])
        for (const { name, id = '', email = '' } of people)
          voters.set(personKey({ name, id, email }), { name, id, email, weight: 1n })
      }
  return [...voters.values()]
}
