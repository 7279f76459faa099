import { join } from 'node:path'
import { utf8 } from '../../../../core/base/bytes.ts'
import { isUpcoming } from '../../../../core/ledger/record/status.ts'
import type { HandoverFiles } from '../../../office/acts/handover.ts'
import { planRolls, type RollPlan } from '../../../office/acts/roll/roll-signing.ts'
import { warn } from '../../../office/base/diagnostics/message.ts'
import type { Reporter } from '../../../office/base/diagnostics/reporter.ts'
import { readInput } from '../../../office/base/files/read-write.ts'
import { REGISTERS_BYTES_MAX } from '../../../office/base/limits.ts'
import type { SigningKey } from '../../../office/network/session.ts'
import { MOTIONS_FILE, motionsText } from '../../../office/register/codes/motion-rolls.ts'
import type { StoredList } from '../../store/election.ts'
import { versionOf } from '../../store/json-file.ts'
import { keyPath } from '../../store/keys.ts'
import type { BackgroundWork } from '../background-work.ts'
import type { Desk } from '../desk.ts'
import type { DeskElection } from '../load-election.ts'
import { noteRolls } from '../members.ts'
import { holdsCodes } from '../safekeeping/editions.ts'
import { ON_PAPER, packRegisters, storeParts, withOffered } from '../safekeeping/registers.ts'
import { findOldFiles } from '../spares.ts'
import { findTask } from '../tasks/index.ts'
import { loadVoters } from './list.ts'
import { findStoredRegister, noteComparedList, storeRegister } from './stored-register.ts'

export function readPart({ folder }: DeskElection, name: string): Promise<Uint8Array> {
  return readInput(join(folder.credentials, name), REGISTERS_BYTES_MAX)
}

/** Returns all that a desk passes to the other registrars. */
export async function partsOf(desk: Desk, election: DeskElection): Promise<HandoverFiles> {
  const parts = { ...(await packRegisters(desk, election)) }
  if (election.snapshot.files.allowsPaper) parts[ON_PAPER] = new Uint8Array()
  const member = election.members[0]!
  if (!member.isVotedOn && !(MOTIONS_FILE in parts) && holdsCodes(election))
    parts[MOTIONS_FILE] = utf8(await motionsText(member, election.folder.credentials))
  return parts
}

/** Says whether this registrar can `sign` another one's roll, or only `keep` the register of the accepted roll. */
export async function comparingOf(election: DeskElection): Promise<'sign' | 'keep' | undefined> {
  const task = findTask(election.snapshot, 'compare')
  if (task?.state === 'todo') return 'sign'
  if (task === undefined || !election.acceptedRoll || !isUpcoming(election.slowest!)) return undefined
  return findStoredRegister(election) === undefined ? 'keep' : undefined
}

/** Rolls that match this desk's list, and wait for the clerk's signature. */
export interface ComparedRolls {
  readonly uuid: string
  readonly list: StoredList
  readonly plan: RollPlan
  /** Whether their registers replace those of an earlier comparison. */
  readonly replaces: boolean
  readonly parts: HandoverFiles
}

/** A desk remembers only its last comparison, because signing one exchange's roll can spoil another's. */
const comparisons = new WeakMap<BackgroundWork, ComparedRolls>()

/** Returns the last comparison, if it was made with this election's present list. */
export function comparedIn({ work }: Desk, { uuid, progress }: DeskElection): ComparedRolls | undefined {
  const compared = comparisons.get(work)
  return compared?.uuid === uuid && versionOf(compared.list) === versionOf(progress.voters)
    ? compared
    : undefined
}

/** Compares another registrar's files with this desk's list. Keeps an accepted roll's register at once. */
export async function compareParts(
  desk: Desk,
  election: DeskElection,
  {
    parts,
    unproven,
    key,
  }: { readonly parts: HandoverFiles; readonly unproven: 'trust' | 'refuse'; readonly key: SigningKey },
  reporter: Reporter,
): Promise<void> {
  const { uuid, folder, progress, papers, members } = election
  comparisons.delete(desk.work)

  // The registers of ballot papers and exchanges are noted beside the key, and that note is never replaced.
  const isNoted = papers !== undefined || members[0]!.isExchange
  await withOffered(election, parts, async (paths) => {
    const input = {
      ...(await findOldFiles(desk, election)),
      ...(!papers && { register: paths.slice(1) }),
      ...(isNoted && { signer: { key: keyPath(desk.folder, 'registrar'), signingKey: key } }),
      list: await loadVoters(folder, progress.voters!),
      registrar: key.publicKey,
      unproven,
    }
    const plan = await desk.network!.whileSending(reporter, ({ client }) =>
      planRolls(client, uuid, paths[0]!, input, reporter),
    )

    const isAccepted = plan.rolls.every(({ member }) => member.roll !== undefined)
    const replaces = unproven === 'refuse' && !isAccepted && !isNoted
    const compared = { uuid, list: progress.voters!, plan, replaces, parts }
    if (!isAccepted) return void comparisons.set(desk.work, compared)
    for (const { message } of plan.problems) warn(reporter, message)
    await keepCompared(desk, election, compared)
  })
}

/** Keeps the registers of a comparison, and forgets it. The clerk has approved it, or its roll is accepted. */
export async function keepCompared(
  { work }: Desk,
  election: DeskElection,
  { plan: { all, rolls }, list, replaces, parts }: ComparedRolls,
): Promise<void> {
  const { folder, papers } = election
  comparisons.delete(work)
  if (papers)
    await noteRolls(folder, all.roll.hash, new Map(rolls.map(({ member, roll }) => [member.uuid, roll.hash])))
  for (const { roll, lines } of new Set([...rolls, all]))
    await storeRegister(folder, roll.hash, lines, replaces)
  await noteComparedList(folder, all.roll.hash, list, replaces)
  await storeParts(election, all.roll, parts, replaces)
}
