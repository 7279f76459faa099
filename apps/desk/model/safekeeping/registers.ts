/**
 * Passes a vote's rolls and registers on as their maker wrote them, and takes them back without a list of voters.
 * The files of the edition that a hand-over file names have their own names, as older desks expect. Those of the
 * other editions are named `UUID/NAME`.
 */

import { existsSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { type Member, originalsOf } from '../../../../client/group/member.ts'
import { equalBytes, fromHex, toHex } from '../../../../core/base/bytes.ts'
import type { HandoverFiles } from '../../../office/acts/handover.ts'
import {
  type AcceptedRegister,
  checkAcceptedRegister,
  checkJointRegister,
} from '../../../office/acts/roll/accepted.ts'
import { say } from '../../../office/base/diagnostics/message.ts'
import { Refusal } from '../../../office/base/diagnostics/refusal.ts'
import { isFailure } from '../../../office/base/error.ts'
import { changeFile } from '../../../office/base/files/change-file.ts'
import { makePrivateDirectory, readInput, replaceFile } from '../../../office/base/files/read-write.ts'
import { REGISTERS_BYTES_MAX } from '../../../office/base/limits.ts'
import { ADDED_FILE, mergeNotes } from '../../../office/register/codes/changes/added.ts'
import { deletePrivate } from '../../../office/register/codes/forget.ts'
import { MOTIONS_FILE, motionRollsIn } from '../../../office/register/codes/motion-rolls.ts'
import type { RollFile } from '../../../office/register/codes/roll.ts'
import {
  REGISTERS_FILE,
  type RollPaths,
  withRegisters,
} from '../../../office/register/rolls/series/registers.ts'
import { receivedPath } from '../../store/election.ts'
import { fileIn } from '../../store/files.ts'
import { findMotions, saveMotions } from '../../store/motions.ts'
import type { Desk } from '../desk.ts'
import { noteRolls, type PublishedElection } from '../members.ts'
import { wholeRegister } from '../spares.ts'
import { storeRegister } from '../voters/stored-register.ts'
import { findMadeRoll, loadAdded, loadEditions } from './editions.ts'
import { networkParts, partsBelow } from './network-parts.ts'

/** Returns the names of the files that the other registrars compare. */
export function partNames({ papers }: PublishedElection): readonly string[] {
  return papers ? [REGISTERS_FILE] : ['roll.json', 'register.csv']
}

/** Returns the paths of the maker's files by their names; none unless this desk has them all. */
export async function findMakersFiles(edition: PublishedElection): Promise<Map<string, string>> {
  const { folder, acceptedRoll } = edition
  const isOwn = !acceptedRoll || (await findMadeRoll(edition))
  const files = new Map(
    partNames(edition).map((name) => [
      name,
      isOwn ? join(folder.credentials, name) : receivedPath(folder, acceptedRoll!, name),
    ]),
  )
  return files.values().every(existsSync) ? files : new Map()
}

/** Returns all that another registrar's desk needs of the vote's registers. It has no code. */
export async function packRegisters(desk: Desk, named: PublishedElection): Promise<HandoverFiles> {
  const parts = { ...(await networkParts(desk)) }
  for (const edition of await loadEditions(desk, named)) {
    const { folder, acceptedRoll = await findMadeRoll(edition) } = edition
    const prefix = edition === named ? '' : `${folder.uuid}/`
    const files = await findMakersFiles(edition)
    const motions = acceptedRoll && findMotions(folder, fromHex(acceptedRoll)!)
    if (motions) files.set(MOTIONS_FILE, motions)
    for (const [name, path] of files) parts[prefix + name] = await readInput(path, REGISTERS_BYTES_MAX)
    const added = await loadAdded(edition)
    if (added) parts[prefix + ADDED_FILE] = added
    if ((await folder.progress.read()).needsLetters) parts[prefix + NEW_LETTERS] = new Uint8Array()
  }
  return parts
}

/** An empty part that says that people also vote on paper. The record does not say so. */
export const ON_PAPER = 'voting-on-paper'
/** An empty part that says that no old letter is valid in a corrected copy. */
export const NEW_LETTERS = 'new-letters'

/** Runs `use` with the paths of another registrar's files, in the order of {@link partNames}. */
export async function withOffered<T>(
  edition: PublishedElection,
  parts: HandoverFiles,
  use: (paths: readonly string[]) => Promise<T>,
): Promise<T> {
  const names = partNames(edition)
  const paths = names.map((name) => fileIn(edition.folder.path, `register-offered-${name}`))
  try {
    await makePrivateDirectory(edition.folder.path)
    for (const [i, name] of names.entries()) await replaceFile(paths[i]!, parts[name] ?? '', 0o600)
    return await use(paths)
  } catch (error) {
    // Change the error code, because the desk reports `register-invalid` as damage to one of its own files.
    if (isFailure(error, 'register-invalid'))
      throw new Refusal('register-unfit', say.restoring.unfit).causedBy(error)
    throw error
  } finally {
    await deletePrivate(paths)
  }
}

/** Stores the checked parts that came with the roll of all voters. Earlier ones stay, unless it `replaces`. */
export async function storeParts(
  edition: PublishedElection,
  roll: RollFile,
  parts: HandoverFiles,
  replaces = false,
): Promise<void> {
  const { folder, papers, members } = edition
  for (const name of partNames(edition)) {
    const path = receivedPath(folder, toHex(roll.hash), name)
    await changeFile(path, async () => (replaces || !existsSync(path) ? parts[name] : undefined))
  }
  if (!papers) await replaceFile(fileIn(folder.path, 'roll-of-others.json'), parts['roll.json']!)

  const first = members[0]!
  if (!first.isVotedOn && MOTIONS_FILE in parts) {
    const motions = new TextDecoder().decode(parts[MOTIONS_FILE])
    motionRollsIn(motions, first, MOTIONS_FILE, roll)
    await saveMotions(folder, motions, roll.hash)
  }

  await folder.progress.set({
    ...(ON_PAPER in parts && { votingOnPaper: true }),
    needsLetters: NEW_LETTERS in parts || undefined,
  })
}

export interface HandedBack {
  /** The id of the edition that the file names. */
  readonly named: string
  readonly parts: HandoverFiles
  readonly registrar: Uint8Array
  /** Whether the clerk takes registers whose names the network cannot confirm. */
  readonly isTrusted: boolean
}

/** Keeps the registers of the vote's accepted rolls. It replaces none that the desk has. */
export async function takeRegisters(
  desk: Desk,
  election: PublishedElection,
  file: HandedBack,
): Promise<void> {
  let isUseful = false
  for (const edition of await loadEditions(desk, election)) {
    const prefix = edition.folder.uuid === file.named ? '' : `${edition.folder.uuid}/`
    const parts = Object.fromEntries(partsBelow(file.parts, prefix))
    if (!edition.acceptedRoll || !partNames(edition).every((name) => name in parts)) continue

    isUseful = true
    if ((await findMakersFiles(edition)).size === 0) await takeEdition(edition, { ...file, parts })
    const register = await wholeRegister(edition)
    if (ADDED_FILE in parts)
      await mergeNotes(register ? dirname(register) : edition.folder.path, parts[ADDED_FILE]!)
  }
  if (!isUseful) throw new Refusal('register-unsigned', say.restoring.unsigned)
}

async function takeEdition(
  edition: PublishedElection,
  { parts, registrar, isTrusted }: HandedBack,
): Promise<void> {
  const { folder, papers } = edition
  const checked = new Map<string, AcceptedRegister>()
  const check = async (member: Member, files: RollPaths): Promise<AcceptedRegister> => {
    const register = await checkAcceptedRegister(member, files)
    const { registrar: maker, signers } = member.roll!
    // A maker can seal a second register with swapped names. So another registrar must have signed this one.
    const isSure = equalBytes(maker, registrar)
      ? register.proof !== 'none'
      : register.proof === 'signed' && signers.length > 1
    if (!isSure && !isTrusted) throw new Refusal('register-unconfirmed', say.restoring.unconfirmed)
    checked.set(member.uuid, register)
    return register
  }

  const whole = await withOffered(edition, parts, ([roll = '', register = '']) =>
    papers === undefined
      ? check(edition.single!, { roll, register })
      : withRegisters(roll, papers, async (files) => {
          for (const member of edition.members) {
            const first = originalsOf(member, edition.versions).at(-1) ?? member
            if (first.roll) await check(first, files.get(first.uuid)!)
          }
          return checkJointRegister(papers.id, files.get(papers.id)!, [...checked.values()])
        }),
  )

  if (!(await wholeRegister(edition))) await folder.progress.set({ isHandedBack: true })
  for (const { roll, lines } of new Set([...checked.values(), whole])) {
    const people = lines.map((line) => ({ ...line, credential: toHex(line.credentialOf()) }))
    await storeRegister(folder, roll.hash, people)
  }
  if (papers)
    await noteRolls(
      folder,
      whole.roll.hash,
      new Map([...checked].map(([uuid, { roll }]) => [uuid, roll.hash])),
    )
  await storeParts(edition, whole.roll, parts)
}
