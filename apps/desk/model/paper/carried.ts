/** Compares a corrected copy with its original and with the other ballot papers, person by person. */
import { type ElectionRecord, isCopy } from '../../../../core/ledger/index.ts'
import { uncarriedAmong } from '../../../office/ending/carried-notes.ts'
import { isFailure } from '../../../office/error.ts'
import { paperVotersOf } from '../../../office/spares/carried-strikes.ts'
import { type MissedRevocation, missedRevocations } from '../../../office/spares/later-changes.ts'
import { finderOf } from '../../../office/voters/compare.ts'
import type { Person } from '../../../office/voters/directory.ts'
import { type KnownVoter, paperFileOf } from '../../store/paper.ts'
import type { Desk } from '../desk.ts'
import { originalsOf, recordsOf } from '../members.ts'
import type { DeskElection } from '../situation.ts'
import { changedRegisterOf, registerFor } from '../spares.ts'
import { refusedIn } from './copies.ts'
import { paperPeopleOf } from './people.ts'

/** Returns the people who are struck off in a copy's original only; undefined without both registers. */
async function uncarriedPeople(
  { network }: Desk,
  home: DeskElection,
  copy: ElectionRecord,
): Promise<readonly Person[] | undefined> {
  const [original] = await originalsOf(network!, copy)
  if (original === undefined) return undefined
  const [register, oldRegister] = [await registerFor(home, copy), await registerFor(home, original)]
  if (register === undefined || oldRegister === undefined) return undefined
  const { client } = await network!.connection()
  const carried = await paperVotersOf(client, copy, { register, oldRegister }).catch((error: unknown) => {
    // A voter who showed a code from a telephone can be in no register.
    if (isFailure(error, 'register-unfit')) return undefined
    throw error
  })
  return carried && (await uncarriedAmong(client, copy, carried.voters)).map(({ person }) => person)
}

/** Returns ticks for the voters whom the registrars had struck off in a copy's original, at any desk. */
export async function uncarriedTicks(
  desk: Desk,
  home: DeskElection,
  copy: ElectionRecord,
): Promise<readonly KnownVoter[] | undefined> {
  const people = await uncarriedPeople(desk, home, copy)
  const find = finderOf((await paperPeopleOf(home)) ?? [])
  const own = home.papers && { copies: { [copy.draft.uuid]: 'yes' as const } }
  return people?.flatMap((person) => find(person) ?? []).map((voter) => ({ ...voter, ...own }))
}

/** Returns the voters who lack their strike, for each copy that this desk can check. */
export async function uncarriedIn(
  desk: Desk,
  home: DeskElection,
): Promise<ReadonlyMap<string, readonly KnownVoter[]>> {
  const refused = new Map(refusedIn(await paperFileOf(home.folder).read()))
  const found = new Map<string, readonly KnownVoter[]>()
  for (const copy of recordsOf(home).filter(isCopy)) {
    const ticks = refused.has(copy.draft.uuid) ? [] : await uncarriedTicks(desk, home, copy)
    if (ticks !== undefined) found.set(copy.draft.uuid, ticks)
  }
  return found
}

/** Returns the ballots of corrected papers whose codes are revoked on another paper. */
export async function missedIn({ network }: Desk, home: DeskElection): Promise<readonly MissedRevocation[]> {
  const register = home.papers && recordsOf(home).some(isCopy) && (await changedRegisterOf(home))
  return register ? missedRevocations((await network!.connection()).client, register) : []
}
