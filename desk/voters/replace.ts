/** Replaces a published roll that is not accepted yet by one for a newer list of voters. */
import { toHex } from '../../base/index.ts'
import type { Desk } from '../../office/desk.ts'
import { withOffice } from '../../office/offices.ts'
import { despiteCopies, publishRoll, readRoll, signRollFile } from '../../office/voters/roll.ts'
import type { ElectionVisit } from '../elections/situation.ts'
import type { StoredList } from '../folder/election.ts'
import { keyPath } from '../keys/offices.ts'
import { FINALITY_TIMEOUT_S } from '../limits.ts'
import type { Visit } from '../page.ts'
import { keepCodes, useCodes } from './code-sets.ts'
import { writeCodes } from './codes.ts'

/** Makes codes for `voters`, and publishes and signs their roll. An interrupted run starts afresh. */
export async function replaceRoll(
  visit: Visit,
  { uuid, folder }: ElectionVisit,
  voters: StoredList,
  person: Desk,
): Promise<void> {
  const { town } = visit
  const options = { ...town!.options, key: keyPath(visit.folder, 'registrar'), timeout: FINALITY_TIMEOUT_S }
  const next = `${folder.credentials}.new-roll`
  try {
    const roll = await readRoll(await writeCodes(visit, folder, voters, next, person))
    await keepCodes(folder, next, toHex(roll.hash), voters)
    await withOffice('registrar', options, person, (connection, registrar) =>
      despiteCopies(connection, uuid, registrar, async () => {
        await publishRoll(connection, uuid, roll, registrar, options.timeout, person.progress)
        await useCodes(folder, toHex(roll.hash))
        await signRollFile(uuid, (await folder.roll())!, options, person)
      }),
    )
  } finally {
    town!.forget(uuid)
  }
}
