/** Loads the register of voters from the files that this desk has made or kept. */

import { existsSync } from 'node:fs'
import { basename, dirname, join } from 'node:path'
import { type CertifiedMember, type Member, memberOf } from '../../../client/group/member.ts'
import { fromHex, toHex } from '../../../core/base/bytes.ts'
import { flatMapAsync } from '../../../core/base/lists.ts'
import { describeVoterChanges } from '../../office/acts/code-change/code-change.ts'
import { asMember } from '../../office/acts/requests/faults.ts'
import { say } from '../../office/base/diagnostics/message.ts'
import { Refusal } from '../../office/base/diagnostics/refusal.ts'
import { createReadCache } from '../../office/base/files/read-cache.ts'
import { changesMaker } from '../../office/importing/drafts/copy.ts'
import { cancelledWithSpares } from '../../office/network/queries/papers.ts'
import { ADDED_FILE, type SharedRegisters } from '../../office/register/codes/changes/added.ts'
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
import { isSameKey } from '../store/keys.ts'
import { rollHash } from '../store/roll-hash.ts'
import { ifExists } from '../store/small-files.ts'
import type { Desk } from './desk.ts'
import { type PublishedElection, readPlace } from './members.ts'

/** The registers at this desk, each with its election. */
export type DeskRegisters = SharedRegisters<{ readonly read: CertifiedMember; readonly register: string }>

/** Whether an election's codes were made together with those of the other ballot papers. */
function sharesCodes({ codesId, membership }: Member): boolean {
  return codesId === membership?.id
}

/** Whether the codes that were first made for `id` are those of this election's ballot papers. */
export function areSeriesCodes({ group }: Pick<PublishedElection, 'group'>, id: string | undefined): boolean {
  return id !== undefined && group?.sharedId === id
}

/** Returns the path of the register of a member's accepted roll, if this desk has it. */
export function registerFor(
  { folder, voteId }: PublishedElection,
  member: Member,
): Promise<string | undefined> {
  const [home, part] = sharesCodes(member) ? [voteId, member.uuid] : [member.uuid]
  const path = join(folder.path, '..', home)
  const files = home === folder.uuid ? folder : { path, credentials: fileIn(path, 'credentials') }
  return registerIn(files, member.roll && toHex(member.roll.hash), part)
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
export function cancelledIn({ papers }: PublishedElection): readonly CertifiedMember[] {
  return papers ? cancelledWithSpares(papers).map(memberOf) : []
}

/** Pairs members with this desk's registers, or else tells `onMissing` their names. `all` is the register of all voters. */
export async function knownRegisters(
  election: PublishedElection,
  all: string,
  members: readonly CertifiedMember[] = election.members,
  onMissing?: (name: string) => never,
): Promise<DeskRegisters> {
  const pair = async (read: CertifiedMember) => {
    const register = election.papers ? ((await registerFor(election, read)) ?? onMissing?.(read.title)) : all
    return register ? [{ read, register }] : []
  }
  return {
    all,
    papers: await flatMapAsync(members, pair),
    cancelled: await flatMapAsync(cancelledIn(election), pair),
  }
}

/** Returns this desk's files of the election that the visited one corrects. */
export async function findOldFiles(
  { network, folder: desk }: Pick<Desk, 'network' | 'folder'>,
  election: PublishedElection,
  corrects: string | undefined = election.single?.corrects,
  copy: Member | Parameters<typeof keepsCodes>[1] | undefined = election.single,
): Promise<Pick<CopyOptions, 'oldRegister' | 'oldCodes' | 'registerOf'> | undefined> {
  if (corrects === undefined) return undefined

  const { value: position } = await readPlace(network!, corrects)
  const original = position?.read
  if (!original) throw new Refusal('no-peer', say.striking.unread({ election: corrects }))
  const oldRegister = await registerFor({ ...election, voteId: position.voteId }, original)
  if (oldRegister === undefined) return undefined

  // Ballot papers and their copies use the codes of the series.
  let oldCodes = dirname(oldRegister)
  if (basename(oldRegister) === 'register.csv' && !hasCodesIn(oldCodes)) {
    const { codesFrom = '' } = await new ElectionFolder(desk, original.uuid).progress.read()
    if (sharesCodes(original)) oldCodes = dirname(oldCodes)
    else if (areSeriesCodes(position, codesFrom)) oldCodes = new ElectionFolder(desk, codesFrom).credentials
  }
  const hasCodes = keepsCodes(original, copy!) && hasCodesIn(oldCodes)
  return {
    oldRegister,
    registerOf: (paper) => registerFor(election, asMember(paper)),
    ...(hasCodes && { oldCodes }),
  }
}

/** Whether a copy can keep its original's letters. This desk cannot see whether another one still has the codes. */
export async function mayKeepLetters(
  desk: Desk,
  election: PublishedElection,
  registrar: Uint8Array | undefined,
  original: Member,
  copy: Parameters<typeof keepsCodes>[1],
): Promise<boolean> {
  if (original.roll === undefined || changesMaker(original, copy)) return false
  if (!isSameKey(registrar, original.roll.registrar)) return keepsCodes(original, copy)
  return (await findOldFiles(desk, election, original.uuid, copy))?.oldCodes !== undefined
}

/** A long register takes seconds to read, and a mailing's page asks for it every second. */
const cache = createReadCache<VoterRegister>()

/** Loads an election's register of voters. Undefined if no voter has changed, or this desk has no register. */
export async function loadChangedRegister(election: PublishedElection): Promise<VoterRegister | undefined> {
  const version = describeVoterChanges([...election.members, ...cancelledIn(election)], Date.now())
  if (version === undefined) return undefined
  const all = await wholeRegister(election)
  if (all === undefined) {
    cache.forget()
    return undefined
  }

  const registers = await knownRegisters(election, all)
  const files = [all, join(all, '..', ADDED_FILE), ...registers.papers.map(({ register }) => register)]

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
    const number = state === 'made' ? spare : undefined
    for (const id of requests)
      letters.set(id, { number, name: person && labelOf(person), isProxy: kind === 'proxy', state, requests })
  }
  return letters
}

/** Returns the id under which an election's voters change. Ballot papers and their copies share one. */
export async function fetchVotersHome({ network }: Pick<Desk, 'network'>, member: Member): Promise<string> {
  if (!member.corrects && !sharesCodes(member)) return member.uuid
  return (await readPlace(network!, member.uuid)).value?.group.sharedId ?? member.uuid
}
