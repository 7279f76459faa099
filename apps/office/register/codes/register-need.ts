/** Decides whether the register in a directory is still needed. It cannot be made again. */
import { join } from 'node:path'
import { allRecords, type Client, currentRecords } from '../../../../client/index.ts'
import { equalBytes } from '../../../../core/base/index.ts'
import { exchangeIn } from '../../../../core/election/internal.ts'
import { type ElectionRecord, hasEnded, statusOf } from '../../../../core/ledger/index.ts'
import { pathExists } from '../../../../node/home/index.ts'
import { OfficeError } from '../../error.ts'
import { codeDirectories } from './forget.ts'
import { asAccepted, readRoll } from './roll.ts'

/** Fails with `register-needed` unless the directory has a roll of this election, and all its parts have ended. */
export async function requireRegisterUnneeded(client: Client, id: string, directory: string): Promise<void> {
  const named = await client.wholeGroup(id)
  // The register of an exchange serves the election that follows it.
  const served = exchangeIn(currentRecords(named)[0]?.draft.questions ?? [])?.election
  const group = served === undefined ? named : await client.wholeGroup(served)

  const running = currentRecords(group).find((record) => !hasEnded(record))
  if (running !== undefined)
    throw new OfficeError(
      'register-needed',
      `nothing was deleted, because election ${running.draft.uuid} has not ended: it is ${statusOf(running)}. ` +
        'Its register is needed to replace codes and to strike voters off. To delete only the codes, leave out --election',
    )

  const records = [...allRecords(group)]
  for (const election of group.members.flatMap(({ corrected, read }) => [...corrected, read]))
    records.push(...(await client.exchanges(election)).map(({ read }) => read.record))
  if (await hasAcceptedRoll(directory, records)) return
  throw new OfficeError(
    'register-needed',
    `nothing was deleted, because ${id} has accepted no roll in ${directory}. Name the election of this ` +
      'directory. If its roll was never used, delete the directory yourself',
  )
}

async function hasAcceptedRoll(directory: string, records: readonly ElectionRecord[]): Promise<boolean> {
  for (const folder of await codeDirectories(directory)) {
    const file = join(folder, 'roll.json')
    if (!(await pathExists(file))) continue
    const roll = await readRoll(file)
    if (records.some((record) => record.roll && equalBytes(asAccepted(roll, record).hash, record.roll.hash)))
      return true
  }
  return false
}
