/** Finds the registers that this desk has made or kept for other elections than the visited one. */
import { join } from 'node:path'
import { toHex } from '../../../../core/base/index.ts'
import { companionOf, type ElectionRecord, membershipOf } from '../../../../core/ledger/index.ts'
import { exists } from '../../../../node/home/home.ts'
import { OfficeError } from '../../../office/error.ts'
import { readText } from '../../../office/files.ts'
import { ROLL_BYTES_MAX } from '../../../office/limits.ts'
import type { Paper, Registers } from '../../../office/spares/added.ts'
import { type CopyOptions, keepsCodes } from '../../../office/spares/copy.ts'
import { isRollOf } from '../../../office/voters/roll-forms.ts'
import type { DeskElection } from '../../model/situation.ts'
import { keptPath } from '../../model/voters/kept-register.ts'
import type { PageRequest } from '../page.ts'

/** Returns the path of the register of a record's accepted roll, if this desk has it. */
async function registerFor({ folder }: DeskElection, record: ElectionRecord): Promise<string | undefined> {
  const { draft, roll } = record
  if (roll === undefined) return undefined
  const member = membershipOf(record)
  const [home, part] = member?.series.kind === 'papers' ? [member.id, draft.uuid] : [draft.uuid, '']
  const path = join(folder.path, '..', home)
  const own = join(path, 'credentials', part, 'register.csv')
  if (
    (await exists(own)) &&
    isRollOf(await readText(join(own, '../roll.json'), ROLL_BYTES_MAX), toHex(roll.hash))
  )
    return own
  const kept = keptPath({ path }, roll.hash)
  return (await exists(kept)) ? kept : undefined
}

/** Returns the records of an election's ballot papers, or its only record. */
export function recordsOf({ papers, situation: { election } }: DeskElection): readonly ElectionRecord[] {
  return (papers?.papers ?? (election ? [election] : [])).map(({ record }) => record)
}

/** Pairs each of these records with its register. `all` is the register of all voters. */
export async function knownRegisters(election: DeskElection, all: string): Promise<Registers> {
  const paired = async (record: ElectionRecord): Promise<readonly Paper[]> => {
    const register = election.papers === undefined ? all : await registerFor(election, record)
    return register === undefined ? [] : [{ read: { record }, register }]
  }
  const papers = await Promise.all(recordsOf(election).map(paired))
  const cancelled = await Promise.all((election.papers?.cancelled ?? []).map(({ record }) => paired(record)))
  return { all, papers: papers.flat(), cancelled: cancelled.flat() }
}

/** Returns this desk's files of the election that the visited one corrects. */
export async function oldFilesOf(
  { network }: PageRequest,
  election: DeskElection,
): Promise<Pick<CopyOptions, 'oldRegister' | 'oldCodes'> | undefined> {
  const copy = election.papers === undefined ? election.situation.election?.record : undefined
  const corrects = copy && companionOf(copy).corrects
  if (corrects === undefined) return undefined
  const { value } = await network!.election(corrects)
  if (value === undefined) throw new OfficeError('no-peer', `no peer shows election ${corrects}; try again`)
  const oldRegister = await registerFor(election, value.record)
  if (oldRegister === undefined) return undefined
  const oldCodes = join(oldRegister, '..')
  const hasCodes = keepsCodes(value.record, copy!) && (await exists(join(oldCodes, 'credentials.csv')))
  return { oldRegister, ...(hasCodes && { oldCodes }) }
}
