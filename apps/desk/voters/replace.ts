/**
 * Makes voting codes. Also replaces a published roll when the list of voters changes, provided that the roll
 * has not been accepted yet.
 */
import { readdir, rm } from 'node:fs/promises'
import { join } from 'node:path'
import { toHex } from '../../../core/base/index.ts'
import { createDirectory } from '../../../node/file-system.ts'
import { withOffice } from '../../office/offices.ts'
import type { Prompter } from '../../office/prompter.ts'
import { generatePapers } from '../../office/series/codes.ts'
import { generateCredentials } from '../../office/voters/credentials.ts'
import { readRoll } from '../../office/voters/roll.ts'
import { signRollFile } from '../../office/voters/roll-signing.ts'
import { despiteCopies, publishRoll } from '../../office/voters/roll-transactions.ts'
import type { ElectionVisit } from '../elections/situation.ts'
import type { StoredList } from '../folder/election.ts'
import { signingOptions } from '../keys/offices.ts'
import type { Visit } from '../page.ts'
import { publishPapers } from '../series/rolls.ts'
import { keepCodes, useCodes } from './code-sets.ts'

/** Makes codes for `voters`, and publishes and signs their roll. An interrupted run starts afresh. */
export async function replaceRoll(
  visit: Visit,
  election: ElectionVisit,
  voters: StoredList,
  prompter: Prompter,
): Promise<void> {
  const { network } = visit
  const { uuid, folder, papers } = election
  const options = signingOptions(visit, 'registrar')
  const next = `${folder.credentials}.new-roll`
  try {
    const roll = await readRoll(await writeCodes(visit, election, voters, next, prompter))
    await keepCodes(folder, next, toHex(roll.hash), voters)
    if (papers !== undefined) {
      await useCodes(folder, toHex(roll.hash))
      return await publishPapers(visit, election, prompter)
    }
    await withOffice('registrar', options, prompter, (connection, registrar) =>
      despiteCopies(connection, uuid, registrar, async () => {
        await publishRoll(connection, uuid, roll, registrar, options.timeout, prompter.progress)
        await useCodes(folder, toHex(roll.hash))
        await signRollFile(uuid, (await folder.roll())!, options, prompter)
      }),
    )
  } finally {
    network!.forget(uuid)
  }
}

/**
 * Makes the codes in a new directory, and returns the path of their roll. The directory appears only when it
 * is complete.
 */
export async function writeCodes(
  { folder: desk }: Visit,
  { uuid, folder: { path }, papers }: ElectionVisit,
  { file, options }: StoredList,
  directory: string,
  prompter: Prompter,
): Promise<string> {
  const { page } = await desk.settings.read()
  for (const name of await readdir(path))
    if (name.startsWith('credentials.new-')) await rm(join(path, name), { recursive: true })
  const generate = papers === undefined ? generateCredentials : generatePapers.bind(undefined, papers)
  await createDirectory(
    directory,
    'file-exists',
    (out): Promise<unknown> =>
      generate(
        {
          ...options,
          voters: join(path, file),
          election: uuid,
          out,
          listOnly: true,
          ...(page.length > 0 && { page: page.slice(0, 1) }),
        },
        { ...prompter, warn: () => {} },
      ),
  )
  return join(directory, 'roll.json')
}
