/**
 * Replaces a published roll that is not accepted yet by one for a newer list of voters. The old codes stay until this
 * registrar's signature under the new roll is final, because the others can accept the old roll until then.
 */
import { rename, rm } from 'node:fs/promises'
import { equalBytes } from '../../base/index.ts'
import type { Desk } from '../../office/desk.ts'
import { OfficeError, orFail } from '../../office/error.ts'
import { type NetworkOptions, withNetwork } from '../../office/network.ts'
import { withOffice } from '../../office/offices.ts'
import { publishRoll, readRoll, signRollFile } from '../../office/voters/roll.ts'
import type { ElectionVisit } from '../elections/situation.ts'
import type { ElectionFolder, StoredList } from '../folder/election.ts'
import { keyPath } from '../keys/offices.ts'
import { FINALITY_TIMEOUT_S } from '../limits.ts'
import type { Visit } from '../page.ts'
import { writeCodes } from './codes.ts'

const WHOLE = { recursive: true, force: true } as const

/** Makes codes for `voters`, publishes and signs their roll, and deletes the old codes. */
export async function replaceRoll(
  visit: Visit,
  election: ElectionVisit,
  voters: StoredList,
  person: Desk,
): Promise<void> {
  const { town } = visit
  const { uuid, folder } = election
  const options = { ...town!.options, key: keyPath(visit.folder, 'registrar'), timeout: FINALITY_TIMEOUT_S }
  const next = `${folder.credentials}.new-roll`
  const hasOldCodes = (await folder.roll()) !== undefined
  try {
    const roll = await readRoll(await writeCodes(visit, folder, voters, next, person))
    await withOffice('registrar', options, person, (connection, registrar) =>
      publishRoll(connection, uuid, roll, registrar, options.timeout, person.progress),
    )
    await rm(replacedCodes(folder), WHOLE)
    if (hasOldCodes) await rename(folder.credentials, replacedCodes(folder))
    await useCodes(folder, next, voters)
    await signRollFile(uuid, (await folder.roll())!, options, person).catch(async (error: unknown) => {
      if (hasOldCodes) await returnToAccepted(election, options, person)
      throw error
    })
    await rm(replacedCodes(folder), WHOLE)
  } finally {
    town!.forget(uuid)
  }
}

function replacedCodes(folder: ElectionFolder): string {
  return `${folder.credentials}.replaced`
}

/** Makes the codes in `directory` the election's codes. */
async function useCodes(
  folder: ElectionFolder,
  directory: string,
  voters: StoredList | undefined,
): Promise<void> {
  await rm(folder.credentials, WHOLE)
  await rename(directory, folder.credentials)
  await folder.journal.change((before) => ({ ...before, voters, offered: undefined }))
}

/** If the network has accepted the old roll meanwhile, goes back to its codes and throws an error that says so. */
async function returnToAccepted(
  { uuid, folder, journal }: ElectionVisit,
  options: NetworkOptions,
  person: Desk,
): Promise<void> {
  const old = await readRoll(`${replacedCodes(folder)}/roll.json`)
  const { record } = await withNetwork(options, person, async ({ client }) =>
    orFail(await client.election(uuid)),
  )
  if (record.roll === undefined || !equalBytes(record.roll.hash, old.hash)) return
  await useCodes(folder, replacedCodes(folder), journal.voters)
  throw new OfficeError('roll-exists', `election ${uuid} has accepted the earlier roll; its codes are valid`)
}
