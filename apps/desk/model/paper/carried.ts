/** Compares a corrected copy with its original and with the other ballot papers, person by person. */

import { type Member, originalsOf } from '../../../../client/group/member.ts'
import { collect } from '../../../../core/base/lists.ts'
import {
  type CarryComparison,
  checkCarried,
  fetchUncarried,
} from '../../../office/acts/release/carried-notes.ts'
import type { Registers } from '../../../office/acts/release/release.ts'
import { asMember } from '../../../office/acts/requests/faults.ts'
import { fetchCarriedStrikes } from '../../../office/acts/strike/carried-strikes.ts'
import {
  fetchMissedRevocations,
  type MissedRevocation,
} from '../../../office/register/codes/changes/later-changes.ts'
import { tracerOf } from '../../../office/register/codes/compare.ts'
import type { KnownVoter } from '../../store/paper.ts'
import type { Desk } from '../desk.ts'
import { findAcceptedRegisters } from '../enrolment/registers.ts'
import { unlessFailed } from '../failures.ts'
import { type DeskElection, loadElection } from '../load-election.ts'
import { loadChangedRegister, registerFor } from '../spares.ts'
import { loadPaperFileOf, refusedIn, withCopies } from './copies.ts'
import { loadPaperPeople } from './people.ts'

/** Returns this desk's register of an election, or else its registers of the election's tickets. */
async function findRegisters(desk: Desk, home: DeskElection, member: Member): Promise<readonly string[]> {
  const register = await registerFor(home, member)
  if (register !== undefined) return [register]
  const election = await loadElection(desk, member.uuid)
  return election?.snapshot.exchanges?.length ? [...(await findAcceptedRegisters(election)).values()] : []
}

/** Finds the people who are struck off in a copy's original only; undefined without both registers. */
async function compareWithOriginal(
  desk: Desk,
  home: DeskElection,
  copy: Member,
  original: Member | undefined = originalsOf(copy, home.versions)[0],
): Promise<CarryComparison<KnownVoter> | undefined> {
  if (original === undefined) return undefined
  const [register, ...others] = await findRegisters(desk, home, copy)
  const [oldRegister, ...oldOthers] = await findRegisters(desk, home, original)
  if (register === undefined || oldRegister === undefined) return undefined

  const client = await desk.network!.client()
  // A voter who showed a code from a telephone can be in no register.
  const carried = await unlessFailed(
    fetchCarriedStrikes(client, copy, {
      register,
      oldRegister,
      otherRegisters: [...others, ...oldOthers],
      registerOf: (other) => registerFor(home, asMember(other)),
    }),
    'register-unfit',
  )
  if (carried === undefined) return undefined

  const find = tracerOf((await loadPaperPeople(home)) ?? [])
  const lacking = await fetchUncarried(client, copy, carried.voters)
  const people = collect(lacking, ({ person }) => find(person))
  return {
    found: carried.voters.length + carried.settled - lacking.length + people.length,
    uncarried: people,
  }
}

/** Returns ticks for the struck-off voters of a copy's original, even if another desk ticked them. */
export async function findUncarriedTicks(
  desk: Desk,
  home: DeskElection,
  copy: Member,
): Promise<readonly KnownVoter[]> {
  const { uncarried = [] } = (await compareWithOriginal(desk, home, copy)) ?? {}
  return home.papers ? withCopies(uncarried, { [copy.uuid]: 'yes' }) : uncarried
}

/** Gives a release the registers of these elections and series. */
export function registersOf(desk: Desk, homes: readonly DeskElection[]): Registers<KnownVoter> {
  return {
    loadVoters: async (series) => {
      const home = homes.find(({ uuid }) => uuid === series)
      return home && loadChangedRegister(home)
    },
    findUncarried: async (member) => {
      const home = homes.find(({ members }) => members.some(({ uuid }) => uuid === member.uuid))
      if (home === undefined) return undefined
      return checkCarried(await desk.network!.client(), member, async (copy, original) => {
        const file = await loadPaperFileOf(desk, (home.papers ? home : copy).uuid)
        return refusedIn(file)[copy.uuid] ? 'void' : compareWithOriginal(desk, home, copy, original)
      })
    },
  }
}

/** Returns the ballots of corrected papers whose codes are revoked on another paper. */
export async function findMissedRevocations(
  { network }: Desk,
  home: DeskElection,
): Promise<readonly MissedRevocation[]> {
  const register =
    home.papers && home.members.some(({ corrects }) => corrects) && (await loadChangedRegister(home))
  return register ? fetchMissedRevocations(await network!.client(), register) : []
}
