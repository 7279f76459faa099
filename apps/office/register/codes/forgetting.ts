/**
 * Deletes the private files of a directory once the letters are posted. Codes and registers cannot be made again. So
 * the register, the spare codes and their letters stay while they are needed, and so do codes that no e-mail has delivered.
 */

import { readFile, rmdir } from 'node:fs/promises'
import { join } from 'node:path'
import type { Client } from '../../../../client/connection/client.ts'
import type { GroupModel } from '../../../../client/group/model.ts'
import { allRecords, currentRecords } from '../../../../client/queries/group.ts'
import { setOf } from '../../../../core/base/collections.ts'
import { compact, flatMapAsync, includesAny, mapAsync, without } from '../../../../core/base/lists.ts'
import { ignoreError } from '../../../../core/base/unknown.ts'
import { exchangeIn } from '../../../../core/election/exchange/exchange.ts'
import { canElectionBeCopied } from '../../../../core/ledger/changes/copy.ts'
import { hasEnded, statusOf } from '../../../../core/ledger/record/status.ts'
import { pathExists } from '../../../../node/home/home.ts'
import type { Remedy } from '../../base/diagnostics/refusal.ts'
import { OfficeError } from '../../base/error.ts'
import { changeFile } from '../../base/files/change-file.ts'
import { csvChunks, encodeWorkbook } from '../../base/files/spreadsheet.ts'
import { tableFormatOf } from '../../base/files/table-format.ts'
import { indent } from '../../base/format/text.ts'
import { joinLines } from '../../base/lists.ts'
import { fetchWholeModel } from '../../network/queries/members.ts'
import { versionsOf } from '../../network/queries/papers.ts'
import { recordsRead } from '../../network/queries/records.ts'
import { labelOf, quotedNames } from './compare.ts'
import {
  type CredentialHolder,
  credentialsIn,
  loadVotersCodes,
  RETURN_SECRET_FILE,
  registerIn,
} from './credentials-file.ts'
import { codeDirectories, deletePrivate, findExisting, findPrivateFiles, registersIn } from './forget.ts'
import { MOTIONS_FILE } from './motion-rolls.ts'
import { readRegisterFile, readSpareCodes } from './register.ts'
import { isAcceptedBy, readRoll } from './roll.ts'
import { findMeetingOf } from './shared-codes.ts'
import { SPARE_CODES_FILE } from './spare-lines.ts'

/** Fails with `codes-needed` if the directory has a meeting's codes, and lacks the file that is made from them. */
export async function requireMotionsFile(directory: string): Promise<void> {
  const register = await registerIn(directory)
  const files = [register, await credentialsIn(directory), join(directory, MOTIONS_FILE)]
  const [hasRegister, hasCodes, hasMotions] = await mapAsync(files, pathExists)
  if (!hasRegister || !hasCodes || hasMotions) return

  // The first ballot paper of a series has the same number as a roster, but its register lies in a subdirectory.
  const { claimedUuid = '' } = await readRegisterFile('', register)
  const meeting = findMeetingOf(claimedUuid)
  if (meeting === undefined) return
  throw new OfficeError(
    'codes-needed',
    `nothing was deleted, because no motion can be signed without ${MOTIONS_FILE}, which is made from these codes`,
  ).withRemedy('prepare-meeting', { meeting, directory })
}

/**
 * Fails with `register-needed` unless the directory has a roll of this election, and no part of the election can
 * still be changed or corrected. `withoutCorrection` says that parts without a result get no corrected copy.
 */
export async function requireRegisterUnneeded(
  client: Client,
  id: string,
  directory: string,
  withoutCorrection = false,
): Promise<void> {
  const named = await fetchWholeModel(client, id)
  // The register of an exchange serves the election that follows it.
  const served = exchangeIn(currentRecords(named)[0]?.draft.questions ?? [])?.election
  const group = served === undefined ? named : await fetchWholeModel(client, served)

  const running = currentRecords(group).find((record) => !hasEnded(record))
  if (running)
    throw new OfficeError(
      'register-needed',
      `nothing was deleted, because election ${running.draft.uuid} has not ended: it is ${statusOf(running)}. ` +
        'Its register is needed to replace codes and to strike voters off',
    ).withRemedy('forget-codes-only')

  await requireNoCorrection(client, group, withoutCorrection)

  const records = [...allRecords(group)]
  for (const election of group.members.flatMap(versionsOf))
    records.push(...recordsRead(await client.exchanges(election)))
  for (const folder of await codeDirectories(directory))
    for (const roll of await mapAsync(await findExisting(folder, ['roll.json']), readRoll))
      if (records.some((record) => isAcceptedBy(record, roll))) return
  throw new OfficeError(
    'register-needed',
    `nothing was deleted, because ${id} has accepted no roll in ${directory}. Name the election of this ` +
      'directory. If its roll was never used, delete the directory yourself',
  )
}

async function requireNoCorrection(
  client: Client,
  group: GroupModel,
  withoutCorrection: boolean,
): Promise<void> {
  // A meeting words a motion again without its register. No electorate of a declared poll can vote again.
  if (group.roster || (group.addsUp && group.members.some(({ status }) => status === 'declared'))) return

  for (const record of currentRecords(group)) {
    const refuse = (advice: string, remedy?: Remedy) =>
      new OfficeError(
        'register-needed',
        `nothing was deleted, because election ${record.draft.uuid} is ${statusOf(record)}, and a corrected copy would need its register${advice}`,
      ).withRemedy(remedy)
    // Before protocol version 5, a result is final without a declaration.
    if (statusOf(record) === 'tallied' && record.ending !== undefined)
      throw refuse('. Declare the result first')
    if (!canElectionBeCopied(record)) continue

    const copy = record.course?.successor
    if (copy !== undefined && !hasEnded((await client.election(copy)).record))
      throw refuse(`. Wait until its copy ${copy} is declared`)
    if (!withoutCorrection) throw refuse('', 'without-correction')
  }
}

const CODE_FORM = /\b\w{5}-\w{6}-\w{5}-\w{6}\b/g

const LOST_CODES = "No voter's letter can be printed again."

const LOST_DELIVERED = 'No delivered code can be sent or printed again.'

const LOST_REGISTER =
  'Nobody can tell any more which entry of the roll is whose, as for a list of who has voted.'

const KEPT =
  "What is not deleted: roll.json, which is public; copies in other places, such as backups, a printer's " +
  'memory, or letters that were written to another directory; and traces of deleted files that the disk may keep.'

interface KeptCodes {
  readonly path: string
  readonly holders: readonly CredentialHolder[]
  /** The number of codes that the list loses. */
  readonly deleted: number
}

/** The private files of a directory, and a text that says what is lost with them. */
interface Forgetting {
  readonly places: readonly string[]
  readonly files: readonly string[]
  /** The list of codes, if it is only cut down to the undelivered ones. */
  readonly kept: KeptCodes | undefined
  readonly text: string
  /** Says how to delete the register later, if one stays. */
  readonly remedy: Remedy | undefined
}

/** Finds the files to delete. Call `requireKeysSent` first, and `requireRegisterUnneeded` or `requireMotionsFile`. */
export async function planForgetting(
  directory: string,
  keepRegister: boolean,
  isUndelivered?: (code: string) => boolean,
): Promise<Forgetting> {
  const folders = await codeDirectories(directory)
  const kept = isUndelivered && (await findKeptCodes(directory, isUndelivered))
  const folderFiles = await mapAsync(folders, async (folder) => {
    const { lists, single } = await findPrivateFiles(folder, keepRegister)
    const spares = keepRegister ? await findSpareFiles(folder, lists) : []
    return { lists: without(lists, compact([...spares, kept?.path])), single }
  })
  // Delete the per-voter files first and the lists last. If the deletion is interrupted, the next run finds
  // the remaining files.
  const files = [...folderFiles.flatMap(({ single }) => single), ...folderFiles.flatMap(({ lists }) => lists)]
  const registers = keepRegister ? await flatMapAsync(folders, registersIn) : []
  const remedy = kept ? 'forget-undelivered' : registers.length === 0 ? undefined : 'forget-register'
  const staying =
    kept &&
    `${kept.path} keeps the codes that no e-mail has delivered (${kept.holders.length}): ` +
      `${quotedNames(kept.holders.map(labelOf))}.`
  if (files.length === 0 && !kept?.deleted) {
    const why = staying ?? `there are no private credentials in ${directory}`
    throw new OfficeError('nothing-to-forget', why).withRemedy(remedy, { directory })
  }

  const names = folderFiles.flatMap(({ lists, single }, i) =>
    compact([
      ...lists.map((path) => `  ${path}`),
      single.length > 0 && `  ${join(folders[i]!, 'voters')}/  ${single.length} files, one per voter`,
    ]),
  )

  const text = joinLines(
    'These files will be deleted:',
    ...names,
    kept && `  ${kept.deleted} codes in ${kept.path}`,
    '',
    'What is lost for good:',
    indent(joinLines(kept ? LOST_DELIVERED : LOST_CODES, !keepRegister && LOST_REGISTER)),
    KEPT,
    staying,
  )
  return { places: folders, files, kept, text, remedy }
}

async function findKeptCodes(
  directory: string,
  isUndelivered: (code: string) => boolean,
): Promise<KeptCodes | undefined> {
  const path = await credentialsIn(directory)
  const all = await loadVotersCodes(directory, true)
  const holders = all.filter(({ credential }) => isUndelivered(credential))
  return holders.length === 0 ? undefined : { path, holders, deleted: all.length - holders.length }
}

/**
 * Finds the spare codes and their letters among a folder's private files. Fails if the letters are missing, and
 * need the secret of the check numbers. That secret cannot stay, because it gives all voters' numbers.
 */
async function findSpareFiles(folder: string, paths: readonly string[]): Promise<readonly string[]> {
  const list = join(folder, SPARE_CODES_FILE)
  if (!paths.includes(list)) return []

  const codes = setOf(await readSpareCodes(folder), ({ credential }) => credential)
  const letters: string[] = []
  for (const path of paths.filter((name) => name.endsWith('.html'))) {
    const words = (await readFile(path, 'latin1')).match(CODE_FORM) ?? []
    if (includesAny(codes, words)) letters.push(path)
  }

  if (letters.length > 0 || !paths.includes(join(folder, RETURN_SECRET_FILE))) return [list, ...letters]
  throw new OfficeError(
    'codes-needed',
    `nothing was deleted, because the spare letters need ${RETURN_SECRET_FILE} for their check numbers`,
  ).withRemedy('write-spare-letters', { file: join(folder, 'spares.html') })
}

export async function forgetCredentials({ places: folders, files, kept }: Forgetting): Promise<void> {
  await deletePrivate(files)
  if (kept) {
    const heading = Object.keys(kept.holders[0]!.columns)
    const rows = kept.holders.map(({ columns }) => Object.values(columns))
    await changeFile(kept.path, async () =>
      tableFormatOf(kept.path) === 'csv' ? csvChunks(heading, rows) : encodeWorkbook(heading, rows),
    )
  }
  // `voters/` stays if it contains other files.
  for (const folder of folders) await rmdir(join(folder, 'voters')).catch(ignoreError)
}
