/**
 * Makes voting codes. Also replaces a published roll when the list of voters changes, provided that the roll
 * has not been accepted yet.
 */
import { readdir, rm } from 'node:fs/promises'
import { join } from 'node:path'
import { toHex } from '../../../../core/base/index.ts'
import { companionOf, provisionsOf } from '../../../../core/ledger/index.ts'
import { createDirectory } from '../../../../node/file-system.ts'
import { warn } from '../../../office/message.ts'
import { withOffice } from '../../../office/offices.ts'
import type { Prompter } from '../../../office/prompter.ts'
import { generatePapers } from '../../../office/series/codes.ts'
import { copyCodes } from '../../../office/spares/copy.ts'
import { type CredentialsOptions, generateCredentials } from '../../../office/voters/credentials.ts'
import { readRoll } from '../../../office/voters/roll.ts'
import { signRollFile } from '../../../office/voters/roll-signing.ts'
import { despiteCopies, publishRoll } from '../../../office/voters/roll-transactions.ts'
import { readVoters } from '../../../office/voters/voters-in.ts'
import type { PageRequest } from '../../pages/page.ts'
import { publishPapers } from '../../pages/series/rolls.ts'
import { noteSharedCodes } from '../../pages/voters/shared-codes.ts'
import { ElectionFolder, type StoredList } from '../../store/election.ts'
import { signingOptions } from '../../store/keys.ts'
import type { DeskElection } from '../situation.ts'
import { oldFilesOf } from '../spares.ts'
import { keepCodes, useCodes } from './code-sets.ts'

/** Makes codes for `voters`, and publishes and signs their roll. An interrupted run starts afresh. */
export async function replaceRoll(
  request: PageRequest,
  election: DeskElection,
  voters: StoredList,
  prompter: Prompter,
): Promise<void> {
  const { network } = request
  const { uuid, folder, papers } = election
  const options = signingOptions(request, 'registrar')
  const next = `${folder.credentials}.new-roll`
  try {
    const roll = await readRoll(await writeCodes(request, election, voters, next, prompter))
    await keepCodes(folder, next, toHex(roll.hash), voters)
    if (papers !== undefined) {
      await useCodes(folder, toHex(roll.hash))
      return await publishPapers(request, election, prompter)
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
  request: PageRequest,
  election: DeskElection,
  { file, options }: StoredList,
  directory: string,
  prompter: Prompter,
): Promise<string> {
  const {
    uuid,
    folder: { path },
  } = election
  const { page } = await request.folder.settings.read()
  for (const name of await readdir(path))
    if (name.startsWith('credentials.new-')) await rm(join(path, name), { recursive: true })
  await createDirectory(
    directory,
    'file-exists',
    (out): Promise<unknown> =>
      generate(
        request,
        election,
        {
          ...options,
          isInUse: true,
          voters: join(path, file),
          election: uuid,
          out,
          listOnly: true,
          ...(page.length > 0 && { page: page.slice(0, 1) }),
        },
        prompter,
      ),
  )
  return join(directory, 'roll.json')
}

async function generate(
  request: PageRequest,
  election: DeskElection,
  options: CredentialsOptions,
  prompter: Prompter,
): Promise<unknown> {
  const { papers, situation, folder } = election
  // The clerk has seen the warnings about the list when importing it.
  const quiet = { ...prompter, warn: () => {} }
  if (papers !== undefined) return generatePapers(papers, options, quiet)
  const old = await oldFilesOf(request, election)
  const record = situation.election?.record
  const { spares = 0, returnCodes = false } = record ? provisionsOf(record) : {}
  if (old === undefined) return generateCredentials({ ...options, spares, returnCodes }, quiet)
  const { client } = await request.network!.connection()
  const { newLetters } = await copyCodes(
    client,
    await readVoters(options.voters, options),
    { ...options, ...old },
    prompter,
  )
  const names = newLetters.join(', ')
  if (old.oldCodes !== undefined) {
    await noteSharedCodes(request.folder, folder, old.oldCodes)
    warn(prompter, ({ spares: t }) => (names === '' ? t.oldLetters : t.newLetters({ names })))
  }
  // The batches that were printed for the cancelled election serve the copy, too.
  const before = await new ElectionFolder(request.folder, companionOf(record!).corrects!).journal.read()
  const printed = old.oldCodes !== undefined && names === '' ? before.printed : []
  return folder.journal.change((journal) => ({ ...journal, printed }))
}
