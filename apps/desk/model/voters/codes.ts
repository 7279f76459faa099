/** Makes voting codes, and publishes their roll. Until a roll is accepted, a new list of voters replaces both. */
import { readdir, rm } from 'node:fs/promises'
import { dirname, join, relative, sep } from 'node:path'
import { toHex } from '../../../../core/base/index.ts'
import { companionOf, memberUuids, provisionsOf } from '../../../../core/ledger/index.ts'
import { createDirectory } from '../../../../node/file-system.ts'
import { warn } from '../../../office/message.ts'
import type { Session } from '../../../office/offices.ts'
import { generatePapers } from '../../../office/series/codes.ts'
import { REGISTERS_FILE } from '../../../office/series/registers.ts'
import { copyCodes } from '../../../office/spares/copy.ts'
import { generateCredentials, tableOf } from '../../../office/voters/credentials.ts'
import { readRoll } from '../../../office/voters/roll.ts'
import type { VotersFile } from '../../../office/voters/voters-in.ts'
import { ElectionFolder, type StoredList } from '../../store/election.ts'
import { versionOf } from '../../store/json-file.ts'
import type { Desk } from '../desk.ts'
import { noteRolls } from '../members.ts'
import type { DeskElection } from '../situation.ts'
import { oldFilesOf } from '../spares.ts'
import { keepCodes, useCodes } from './code-sets.ts'
import { votersOf } from './list.ts'
import { signOwnRolls } from './rolls.ts'

/** Whether the codes in use were made from this list. */
export function hasCodesFor({ journal, situation: { files } }: DeskElection, voters: StoredList): boolean {
  return (
    files.roll !== undefined &&
    versionOf(journal.codeSets?.[files.roll] ?? journal.voters) === versionOf(voters)
  )
}

/** Makes codes for `voters` unless an interrupted run has made them. Then publishes and signs their rolls. */
export async function publishCodes(
  desk: Desk,
  election: DeskElection,
  voters: StoredList,
  session: Session,
): Promise<void> {
  const { uuid, folder, papers } = election
  const hashIn = async (...place: string[]): Promise<Uint8Array> =>
    (await readRoll(join(...place, 'roll.json'))).hash
  if (!hasCodesFor(election, voters)) {
    for (const name of await readdir(folder.path))
      if (name.startsWith('credentials.new-')) await rm(join(folder.path, name), { recursive: true })
    const replaces = (await folder.roll()) !== undefined
    const directory = replaces ? `${folder.credentials}.new-roll` : folder.credentials
    await createDirectory(directory, 'file-exists', (out) => generate(desk, election, voters, out, session))
    if (replaces) {
      const hash = toHex(await hashIn(directory))
      await keepCodes(folder, directory, hash, voters)
      await useCodes(folder, hash)
    }
  }
  if (papers !== undefined) {
    const hashes = new Map<string, Uint8Array>()
    for (const paper of memberUuids(uuid, papers.series))
      hashes.set(paper, await hashIn(folder.credentials, paper))
    await noteRolls(folder, await hashIn(folder.credentials), hashes)
  }
  const file = join(folder.credentials, papers ? REGISTERS_FILE : 'roll.json')
  await signOwnRolls(desk, session, uuid, file, { publishes: true })
}

async function generate(
  desk: Desk,
  election: DeskElection,
  voters: StoredList,
  out: string,
  { client, reporter }: Session,
): Promise<unknown> {
  const { uuid, papers, members, folder } = election
  const { page } = await desk.folder.settings.read()
  const read = (): Promise<VotersFile> => votersOf(folder, voters)
  const options = {
    voters: voters.file,
    election: uuid,
    out,
    listOnly: true,
    ...(page.length > 0 && { page: page.slice(0, 1) }),
  }
  // The clerk has seen the warnings about the list when importing it.
  const quiet = { ...reporter, warn: () => {} }
  if (papers !== undefined) return generatePapers(papers, tableOf(await read()), options, quiet)
  const old = await oldFilesOf(desk, election)
  const { record } = members[0]!
  const { spares = 0, returnCodes = false } = provisionsOf(record)
  if (old === undefined)
    return generateCredentials(tableOf(await read()), { ...options, spares, returnCodes }, quiet)
  const { newLetters } = await copyCodes(client, await read(), { ...options, ...old }, reporter)
  if (old.oldCodes === undefined) return folder.journal.change((journal) => ({ ...journal, printed: [] }))
  const names = newLetters.join(', ')
  warn(reporter, ({ spares: t }) => (names === '' ? t.oldLetters : t.newLetters({ names })))
  const [holder] = relative(dirname(folder.path), old.oldCodes).split(sep)
  const codesFrom = await originOf(new ElectionFolder(desk.folder, holder!))
  // The batches that were printed for the cancelled election serve the copy, too.
  const before = await new ElectionFolder(desk.folder, companionOf(record).corrects!).journal.read()
  return folder.journal.change((journal) => ({
    ...journal,
    codesFrom,
    printed: names === '' ? before.printed : [],
  }))
}

/** Returns the election or series for which a folder's codes were first made. */
export async function originOf({ journal, uuid }: ElectionFolder): Promise<string> {
  return (await journal.read()).codesFrom ?? uuid
}
