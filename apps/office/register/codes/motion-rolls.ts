/**
 * Derives the roll of each motion from `motions.json` and the roster's certified changes. The file has the
 * public credential of each voting code in the roster and in every motion, but no names and no codes.
 *
 * Its seal proves that its author holds the codes of the accepted roll. No check can prove that the
 * credentials of one line come from the same code, so the registrar who made the codes is trusted with that.
 */

import { join } from 'node:path'
import { setImmediate as pause } from 'node:timers/promises'
import * as z from 'zod'
import type { Member } from '../../../../client/group/member.ts'
import {
  concatAll,
  equalBytes,
  fromBase64,
  fromHex,
  jsonOf,
  toBase64,
  toHex,
} from '../../../../core/base/bytes.ts'
import { collect } from '../../../../core/base/lists.ts'
import type { RollEntry } from '../../../../core/election/types.ts'
import { flatRoll, hashedRoll, rollEntries } from '../../../../core/election/voters/roll.ts'
import type { SealedLine } from '../../../../core/election/voters/seal.ts'
import { memberUuids } from '../../../../core/ledger/record/series.ts'
import { say } from '../../base/diagnostics/message.ts'
import { Refusal } from '../../base/diagnostics/refusal.ts'
import { MOTION_CREDENTIALS_MAX } from '../../base/limits.ts'
import { byCredential } from './credentials.ts'
import { loadAllCodes } from './credentials-file.ts'
import { codesByCredential, POINT_BYTES, pointAt, pointsFor } from './issue.ts'
import { asAccepted, type RollFile, readRoll } from './roll.ts'
import { openSeal, sealCell } from './seal.ts'
import { isValidCode } from './validity.ts'

export const MOTIONS_FILE = 'motions.json'

/** The roster's roll in its order. `inMotions` has the code's credential in each motion, concatenated. */
export type MotionRolls = readonly (RollEntry & { readonly inMotions: Uint8Array })[]

const FILE = z.strictObject({
  seal: z.string(),
  codes: z.array(z.tuple([z.string().regex(/^[\da-f]{64}$/), z.int().min(1), z.string()])),
})

/** Returns the text of `motions.json`. `directory` has the roster's roll and voting codes. */
export async function motionsText(roster: Member, directory: string): Promise<string> {
  const roll = asAccepted(await readRoll(join(directory, 'roll.json')), roster.record)
  const codes = await loadAllCodes(directory)
  const uuids = motionUuids(roster)
  const { uuid } = roster
  const { hash, isWeighted } = roster.roll ?? roll
  requireRoom(codes.length, uuids.length)

  const codeOf = codesByCredential(uuid, codes)
  const entries = rollEntries(roll)
  const sorted = collect(entries, ({ credential }) => codeOf.get(toHex(credential)))
  if (!equalBytes(roll.hash, hash) || sorted.length < entries.length)
    throw new Refusal('motions-unfit', say.register.motionCodes)

  const columns: Uint8Array[] = []
  for (const motion of uuids) {
    columns.push(pointsFor(motion, sorted).points)
    await pause()
  }
  const rolls = entries.map((entry, i) => ({
    ...entry,
    inMotions: concatAll(columns.map((points) => pointAt(points, i))),
  }))

  return JSON.stringify({
    seal: sealCell({ uuid, isWeighted, roll: toHex(hash), lines: sealedLines(rolls) }, sorted),
    codes: rolls.map((entry) => [toHex(entry.credential), Number(entry.weight), toBase64(entry.inMotions)]),
  })
}

/** Fails if a meeting has too many codes for its number of motions. */
export function requireRoom(codes: number, motions: number): void {
  if (codes * motions <= MOTION_CREDENTIALS_MAX) return
  const most = Math.floor(MOTION_CREDENTIALS_MAX / codes)
  throw new Refusal('motions-unfit', say.register.tooManyMotions({ codes, most }))
}

/** Checks `motions.json`. Fails unless it has `roll` (default: the accepted one), sealed with its codes. */
export function motionRollsIn(
  text: string,
  roster: Member,
  path: string = MOTIONS_FILE,
  roll?: RollFile,
): MotionRolls {
  const { hash, isWeighted } = roll ?? acceptedRoll(roster)
  const uuids = motionUuids(roster)
  const unfit = (fault: 'kind' | 'roll' | 'seal'): Refusal =>
    new Refusal('motions-unfit', say.register.motionsFile({ file: path, fault }))

  const file = FILE.safeParse(jsonOf(text)).data
  if (file === undefined) throw unfit('kind')

  // The seal does not cover the order of the lines, but spares are known by their places.
  const rolls = file.codes
    .map(([credential, weight, points]) => ({
      credential: fromHex(credential)!,
      weight: isWeighted ? BigInt(weight) : 1n,
      inMotions: fromBase64(points) ?? new Uint8Array(),
    }))
    .sort(byCredential)

  if (!equalBytes(buildRoll(rolls, isWeighted).hash, hash)) throw unfit('roll')
  const isWhole = rolls.every(({ inMotions }) => inMotions.length === uuids.length * POINT_BYTES)
  if (!isWhole || openSeal(sealedLines(rolls), file.seal)?.uuid !== roster.uuid) throw unfit('seal')
  return rolls
}

/** Returns the roll of a motion: the codes that are valid on the roster now. */
export function motionRoll(rolls: MotionRolls, roster: Member, number: number): RollFile {
  const entries = rolls
    .filter(({ credential }, index) => isValidCode(roster.record, credential, index))
    .map(({ inMotions, weight }) => ({ credential: pointAt(inMotions, number - 1), weight }))
  return buildRoll(entries, acceptedRoll(roster).isWeighted)
}

/** Returns the roster's roll. Fails if registrars have not accepted one yet. */
export function acceptedRoll({ roll, uuid }: Member): NonNullable<Member['roll']> {
  if (roll !== undefined) return roll
  throw new Refusal('roll-unknown', say.register.meetingWithoutRoll({ election: uuid }))
}

function motionUuids({ membership }: Member): readonly string[] {
  const { id, series } = membership!
  return memberUuids(id, series).slice(1)
}

function buildRoll(entries: readonly RollEntry[], isWeighted: boolean): RollFile {
  return hashedRoll(flatRoll(entries, isWeighted))
}

/** A register's seal cannot pass for this one, because the owners in a register contain line breaks. */
function sealedLines(rolls: MotionRolls): readonly SealedLine[] {
  return rolls.map(({ credential, inMotions }) => ({ credential, owner: toBase64(inMotions) }))
}
