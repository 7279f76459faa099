/** Loads the register of voters from the files that this desk has made or kept. */

import { existsSync } from 'node:fs'
import { basename, dirname, join } from 'node:path'
import type { CertifiedElection } from '../../../client/types.ts'
import { fromHex, toHex } from '../../../core/base/bytes.ts'
import { mapAsync } from '../../../core/base/lists.ts'
import { isVoterChange, openRequests } from '../../../core/ledger/changes/allowed.ts'
import { companionOf } from '../../../core/ledger/record/companion.ts'
import { madeChanges } from '../../../core/ledger/record/course.ts'
import { isCorrectedElectionCopy } from '../../../core/ledger/record/group.ts'
import { statusOf } from '../../../core/ledger/record/status.ts'
import type { ElectionRecord } from '../../../core/ledger/types.ts'
import { OfficeError } from '../../office/base/error.ts'
import { createReadCache } from '../../office/base/files/read-cache.ts'
import { changesMaker } from '../../office/importing/drafts/copy.ts'
import { cancelledWithSpares, isFirstPaper } from '../../office/network/queries/papers.ts'
import { requestId } from '../../office/network/queries/request-status.ts'
import {
  ADDED_FILE,
  type PaperRegister,
  type SharedRegisters,
} from '../../office/register/codes/changes/added.ts'
import { type CopyOptions, keepsCodes } from '../../office/register/codes/changes/copy.ts'
import { labelOf } from '../../office/register/codes/compare.ts'
import { registersIn } from '../../office/register/codes/forget.ts'
import {
  loadVoterRegister,
  type VoterChangeRow,
  type VoterRegister,
} from '../../office/register/codes/voter-register.ts'
import { ElectionFolder, storedRegisterPath } from '../store/election.ts'
import { fileIn } from '../store/files.ts'
import type { DeskFolder } from '../store/folder.ts'
import { isSameKey } from '../store/keys.ts'
import { rollHash } from '../store/roll-hash.ts'
import { ifExists } from '../store/small-files.ts'
import type { Desk } from './desk.ts'
import { ownRecord, type PublishedElection, readPlace, recordsIn, recordsOf } from './members.ts'

/** Returns the id of the folder that has the codes of a record of this election's vote. */
export function codesHomeOf({ voteId }: Pick<PublishedElection, 'voteId'>, record: ElectionRecord): string {
  return isFirstPaper(record) ? voteId : record.draft.uuid
}

/** Whether the codes that were first made for `id` are those of this election's ballot papers. */
export function areSeriesCodes({ group }: Pick<PublishedElection, 'group'>, id: string | undefined): boolean {
  return group?.kind === 'papers' && group.id === id
}

/** Returns the path of the register of a record's accepted roll, if this desk has it. */
export function registerFor(
  election: PublishedElection,
  record: ElectionRecord,
): Promise<string | undefined> {
  const { folder } = election
  const home = codesHomeOf(election, record)
  const path = join(folder.path, '..', home)
  return registerIn(
    home === folder.uuid ? folder : { path, credentials: fileIn(path, 'credentials') },
    record.roll && toHex(record.roll.hash),
    isFirstPaper(record) ? record.draft.uuid : '',
  )
}

/** Returns the path of the register of all voters, whether this desk has made or kept it. */
export function wholeRegister({ folder, acceptedRoll }: PublishedElection): Promise<string | undefined> {
  return registerIn(folder, acceptedRoll)
}

async function registerIn(
  { path, credentials }: Pick<ElectionFolder, 'path' | 'credentials'>,
  hash: string | undefined,
  part = '',
): Promise<string | undefined> {
  if (hash === undefined) return undefined
  const directory = join(credentials, part)
  const [made] = existsSync(directory) ? await registersIn(directory) : []
  if (made !== undefined && (await rollHash(join(made, '../roll.json'), hash)) === hash) return made
  return ifExists(storedRegisterPath({ path }, fromHex(hash)!))
}

export function hasCodesIn(directory: string): boolean {
  return existsSync(join(directory, 'credentials.csv'))
}

/** Returns the cancelled ballot papers that gave out spares. */
export function cancelledIn({ papers }: PublishedElection): readonly CertifiedElection[] {
  return papers ? cancelledWithSpares(papers) : []
}

/** Pairs each of these records with its register. `all` is the register of all voters. */
export async function knownRegisters(election: PublishedElection, all: string): Promise<SharedRegisters> {
  const paired = async (record: ElectionRecord): Promise<readonly PaperRegister[]> => {
    const register = election.papers === undefined ? all : await registerFor(election, record)
    return register === undefined ? [] : [{ read: { record }, register }]
  }
  const papers = await mapAsync(recordsOf(election), paired)
  const cancelled = await mapAsync(cancelledIn(election), ({ record }) => paired(record))
  return { all, papers: papers.flat(), cancelled: cancelled.flat() }
}

/** Returns this desk's files of the election that the visited one corrects. */
export async function findOldFiles(
  { network, folder: desk }: Pick<Desk, 'network' | 'folder'>,
  election: PublishedElection,
  copy: Parameters<typeof keepsCodes>[1] | undefined = ownRecord(election),
): Promise<Pick<CopyOptions, 'oldRegister' | 'oldCodes' | 'registerOf'> | undefined> {
  const corrects = copy && companionOf(copy).corrects
  if (corrects === undefined) return undefined

  const { value: position } = await readPlace(network!, corrects)
  if (position?.read === undefined)
    throw new OfficeError('no-peer', `no peer shows election ${corrects}; try again`)
  const { record } = position.read
  const oldRegister = await registerFor({ ...election, voteId: position.voteId }, record)
  if (oldRegister === undefined) return undefined

  const oldCodes = await codesFor(desk, position, record, oldRegister)
  const hasCodes = keepsCodes(record, copy!) && hasCodesIn(oldCodes)
  return { oldRegister, registerOf: (paper) => registerFor(election, paper), ...(hasCodes && { oldCodes }) }
}

/** Returns the directory for the codes of a register. Ballot papers and their copies use those of the series. */
async function codesFor(
  desk: DeskFolder,
  position: Pick<PublishedElection, 'group'>,
  record: ElectionRecord,
  register: string,
): Promise<string> {
  const directory = dirname(register)
  if (basename(register) !== 'register.csv' || hasCodesIn(directory)) return directory
  if (isFirstPaper(record)) return dirname(directory)
  const { codesFrom = '' } = await new ElectionFolder(desk, record.draft.uuid).progress.read()
  return areSeriesCodes(position, codesFrom) ? new ElectionFolder(desk, codesFrom).credentials : directory
}

/** Whether a copy can keep its original's letters. This desk cannot see whether another one still has the codes. */
export async function mayKeepLetters(
  desk: Desk,
  election: PublishedElection,
  registrar: Uint8Array | undefined,
  original: ElectionRecord,
  copy: Parameters<typeof keepsCodes>[1],
): Promise<boolean> {
  if (original.roll === undefined || changesMaker(original, copy)) return false
  if (!isSameKey(registrar, original.roll.registrar)) return keepsCodes(original, copy)
  return (await findOldFiles(desk, election, copy))?.oldCodes !== undefined
}

/** A long register takes seconds to read, and a mailing's page asks for it every second. */
const cache = createReadCache<VoterRegister>()

/** Loads an election's register of voters. Undefined if no voter has changed, or this desk has no register. */
export async function loadChangedRegister(election: PublishedElection): Promise<VoterRegister | undefined> {
  const records = [...recordsOf(election), ...recordsIn(cancelledIn(election))]
  if (!records.flatMap(madeChanges).some(({ request }) => isVoterChange(request.change))) return undefined
  const all = await wholeRegister(election)
  if (all === undefined) {
    cache.forget()
    return undefined
  }

  const registers = await knownRegisters(election, all)
  const files = [all, join(all, '..', ADDED_FILE), ...registers.papers.map(({ register }) => register)]
  const version = records.map((record) => [
    statusOf(record),
    [...madeChanges(record), ...openRequests(record, Date.now())].map(({ request }) => requestId(request)),
    madeChanges(record).length,
  ])
  return cache.read(files, () => loadVoterRegister(registers), version)
}

export interface SpareLetter extends Pick<VoterChangeRow, 'state' | 'requests'> {
  readonly isProxy: boolean
  /** Undefined unless the letter is valid in all of the person's elections. */
  readonly number: number | undefined
  readonly name: string | undefined
}

/** Returns the spare letter of each change of a voter, by `requestId`. Empty if this desk has no register. */
export async function loadSpareLetters(
  election: PublishedElection,
): Promise<ReadonlyMap<string, SpareLetter>> {
  const letters = new Map<string, SpareLetter>()
  for (const { kind, person, spare, state, requests } of (await loadChangedRegister(election))?.changes ??
    []) {
    const letter = {
      number: state === 'made' ? spare : undefined,
      name: person && labelOf(person),
      isProxy: kind === 'proxy',
      state,
      requests,
    }
    for (const id of requests) letters.set(id, letter)
  }
  return letters
}

/** Returns the id under which an election's voters change. Ballot papers and their copies share one. */
export async function fetchVotersHome(
  { network }: Pick<Desk, 'network'>,
  record: ElectionRecord,
): Promise<string> {
  const { uuid } = record.draft
  const position =
    isCorrectedElectionCopy(record) || isFirstPaper(record)
      ? (await readPlace(network!, uuid)).value
      : undefined
  return position?.group.kind === 'papers' ? position.voteId : uuid
}
