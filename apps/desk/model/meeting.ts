/**
 * Keeps what a clerk needs to act on a motion with one click: the unlocked keys and the checked rolls. They
 * stay in memory for this one meeting, until the clerk locks them, their time ends or the desk closes.
 */

import { existsSync } from 'node:fs'
import type { Member } from '../../../client/group/member.ts'
import type { MeetingMotion } from '../../../client/queries/motions.ts'
import { toHex } from '../../../core/base/bytes.ts'
import { memoize } from '../../../core/base/memoize.ts'
import type { Meeting } from '../../office/acts/meeting/acts.ts'
import type { MotionWording } from '../../office/acts/meeting/drafts.ts'
import { readText } from '../../office/base/files/read-write.ts'
import { MOTIONS_BYTES_MAX } from '../../office/base/limits.ts'
import { includesBytes } from '../../office/base/lists.ts'
import type { SigningKey } from '../../office/network/session.ts'
import { credentialsIn } from '../../office/register/codes/credentials-file.ts'
import {
  type MotionRolls,
  motionRoll,
  motionRollsIn,
  motionsText,
} from '../../office/register/codes/motion-rolls.ts'
import type { RollFile } from '../../office/register/codes/roll.ts'
import { UNLOCKED_MS } from '../limits.ts'
import type { DeskFolder } from '../store/folder.ts'
import { type DeskOffice, heldOffices } from '../store/keys.ts'
import { findMotions } from '../store/motions.ts'
import { rollHash } from '../store/roll-hash.ts'
import { type Desk, folderOf } from './desk.ts'
import type { Keyring } from './keyring.ts'
import type { CachedRead, NetworkCache } from './network-cache.ts'
import { acceptedCodes } from './voters/code-sets.ts'

export interface Seat {
  readonly keyring: Keyring
  motions?: { readonly text: string; readonly rolls: MotionRolls }
  /** The last wording, for rewording. */
  worded?: MotionWording
}

const seatsIn = memoize((_: DeskFolder) => new Map<string, Seat>())

/** The ids of meetings, by the uuids of their elections. */
const meetingIdsIn = memoize((_: NetworkCache) => new Map<string, string>())

/** Reads the id of an election's meeting. It asks only once, because a meeting's page follows the network. */
export async function readMeetingId(network: NetworkCache, uuid: string): Promise<CachedRead<string>> {
  const known = meetingIdsIn(network).get(uuid)
  if (known !== undefined) return { value: known }

  const { value: group, ...reading } = await network.wholeGroup(uuid)
  if (group?.roster === undefined) return reading
  meetingIdsIn(network).set(uuid, group.id)
  return { value: group.id }
}

export function seatIn({ folder, keyring }: Desk, { id }: Pick<Meeting, 'id'>): Seat {
  return seatsIn(folder).getOrInsertComputed(id, () => ({ keyring: keyring.separate(UNLOCKED_MS) }))
}

/** The offices that this desk holds in a meeting, and those of their keys that are unlocked. */
export interface MeetingKeys {
  readonly offices: readonly DeskOffice[]
  readonly keys: Partial<Record<DeskOffice, SigningKey>>
}

/** Loads the keys, after trying `passphrase` on the locked ones. */
export async function loadMeetingKeys(desk: Desk, meeting: Meeting, passphrase = ''): Promise<MeetingKeys> {
  const holders = { administrator: [meeting.roster.administrator], registrar: meeting.roster.registrars }
  const offices = (await heldOffices(desk.folder))
    .filter(({ office, publicKey }) => includesBytes(holders[office], publicKey))
    .map(({ office }) => office)

  const keys: MeetingKeys['keys'] = {}
  for (const office of offices) {
    const key = await seatIn(desk, meeting).keyring.unlock(office, passphrase)
    if (key !== undefined) keys[office] = key
  }
  return { offices, keys }
}

/**
 * Returns the rolls of the motions, from their file or from the accepted voting codes. Returns undefined if the
 * clerk has yet to bring the file.
 */
export async function loadMotions(desk: Desk, meeting: Meeting): Promise<Seat['motions']> {
  const seat = seatIn(desk, meeting)
  const { roster } = meeting
  const path = findMotions(folderOf(desk, roster.uuid), roster.roll!.hash)
  const codes = path ? undefined : await findCodes(desk, roster)
  if (path === undefined && codes === undefined) return undefined
  if (seat.motions !== undefined) return seat.motions

  const text = await (path ? readText(path, MOTIONS_BYTES_MAX) : motionsText(roster, codes!))
  seat.motions = { text, rolls: motionRollsIn(text, roster) }
  return seat.motions
}

/** Returns the directory with the codes of the accepted roll, if this desk has them. */
async function findCodes(desk: Desk, roster: Member): Promise<string | undefined> {
  const accepted = toHex(roster.roll!.hash)
  const { folder } = await acceptedCodes(folderOf(desk, roster.uuid), accepted)
  const roll = folder.roll()
  if (roll === undefined || (await rollHash(roll, accepted)) !== accepted) return undefined
  return existsSync(await credentialsIn(folder.credentials)) ? folder.credentials : undefined
}

/** Returns the roll of a motion; undefined without the file of the motions. */
export async function loadMotionRoll(
  desk: Desk,
  meeting: Meeting,
  { number }: MeetingMotion,
): Promise<RollFile | undefined> {
  const motions = await loadMotions(desk, meeting)
  return motions && motionRoll(motions.rolls, meeting.roster, number)
}
