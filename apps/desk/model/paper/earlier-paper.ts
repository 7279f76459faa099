/** Carries the paper voters of a corrected election over to its copy. */

import { type Member, originalsOf } from '../../../../client/group/member.ts'
import { setOf } from '../../../../core/base/collections.ts'
import { collect, mapAsync, unique, without } from '../../../../core/base/lists.ts'
import { canStrikeVotersOff } from '../../../../core/ledger/record/status.ts'
import { type ApprovedSession, coveredBy } from '../../../office/acts/plan.ts'
import { fetchOriginals } from '../../../office/acts/strike/carried-strikes.ts'
import { namedIn } from '../../../office/acts/strike/standing.ts'
import { signStrikes } from '../../../office/acts/strike/strike.ts'
import { fetchMember } from '../../../office/network/queries/members.ts'
import {
  changePaperFile,
  type KnownVoter,
  loadPaperFile,
  type PaperFile,
  type UnenrolledVoter,
} from '../../store/paper.ts'
import type { Desk } from '../desk.ts'
import { type DeskElection, loadElection } from '../load-election.ts'
import { fetchVotersHome, registerFor } from '../spares.ts'
import { findUncarriedTicks } from './carried.ts'
import { findUncopiedVoters, isReadyCopy, withClerkDecision, withRefusals } from './copies.ts'
import { fetchUnstruck } from './late.ts'
import { changeTicks } from './namesakes.ts'
import { loadPaperElectorate, loadPaperPeople } from './people.ts'
import { labelOf, planTicks } from './strike.ts'
import { ticked, tickOf, waitingIn, withUnenrolled } from './ticks.ts'
import { findTakenBack, hasUnstrikes } from './unstrike.ts'

/** Decides on the paper voters from before a correction. If their ballots still count, ticks them off again. */
export async function carryOver(
  desk: Desk,
  election: DeskElection,
  stillCount: boolean,
  copy: string,
): Promise<void> {
  const copies = election.members.filter((member) => isReadyCopy(member) && (!copy || member.uuid === copy))
  const lineages = copies.map((member) => [member, ...originalsOf(member, election.versions)] as const)
  // An original can still have ticks whose strikes were taken back.
  for (const { uuid } of lineages.flat().filter(hasUnstrikes))
    await findTakenBack(desk, (await loadElection(desk, uuid))!, true)
  const { ticks: earlier, ...uncopied } = await findUncopiedVoters(desk, election.uuid, copies)

  // A corrected election has other credentials. A label that fits several people identifies none.
  const people = new Map<string, KnownVoter | undefined>()
  const registered = (await loadPaperPeople(election)) ?? []
  for (const voter of registered) people.set(labelOf(voter), people.has(labelOf(voter)) ? undefined : voter)
  const labels = earlier.map(labelOf)
  const matched = collect(labels, (label) => people.get(label))
  const unclear = labels.filter((label) => !people.get(label))
  const late = await findLateEnrolled(election, copies, stillCount ? uncopied.unenrolled : [], people)
  const agreed: KnownVoter[] = []
  for (const member of copies)
    if (stillCount && member.uuid in uncopied.named)
      agreed.push(...(await findUncarriedTicks(desk, election, member)))

  await changeTicks(election, registered, (before) => {
    const decided = { ...before, copies: [...(before.copies ?? []), ...Object.keys(uncopied.named)] }
    const file = withCarried(decided, uncopied.named, stillCount)
    if (election.papers) {
      const ticks = withRefusals(before, late.ticks)
      const carried = ticked(withClerkDecision(ticked(file, ticks), lineages, stillCount), agreed)
      return { ...carried, unclear: unique([...file.unclear, ...late.unclear]) }
    }
    if (!stillCount) return file
    const names = unique([...file.unclear, ...uncopied.unclear, ...unclear, ...late.unclear])
    const carried = ticked(file, [...matched, ...late.ticks, ...agreed])
    return withUnenrolled({ ...carried, unclear: names }, uncopied.unenrolled)
  })
}

/**
 * Finds the paper voters who have enrolled only since the correction. `people` has the enrolled voters by their
 * labels. A voter is unclear unless the desk sees that the voter has enrolled, or is still not enrolled.
 */
async function findLateEnrolled(
  election: DeskElection,
  copies: readonly Member[],
  unenrolled: readonly UnenrolledVoter[],
  people: ReadonlyMap<string, KnownVoter | undefined>,
): Promise<{ readonly ticks: readonly KnownVoter[]; readonly unclear: readonly string[] }> {
  const ticks: KnownVoter[] = []
  const unclear: string[] = []
  if (unenrolled.length === 0) return { ticks, unclear }

  const electorate = await loadPaperElectorate(election)
  const registers = election.papers ? await mapAsync(copies, (copy) => registerFor(election, copy)) : []
  const absent = setOf(registers.includes(undefined) ? [] : (electorate?.absent ?? []), labelOf)
  for (const voter of unenrolled) {
    const enrolled = people.get(labelOf(voter))
    if (enrolled) ticks.push({ ...enrolled, copies: voter.copies })
    else if (!absent.has(labelOf(voter))) unclear.push(labelOf(voter))
  }
  return { ticks, unclear }
}

/** Notes whether earlier paper ballots count in some copies. `named` has the number of their voters. */
function withCarried(
  file: PaperFile,
  named: Readonly<Record<string, number>>,
  stillCount: boolean,
): PaperFile {
  const carried = { ...file.carried, ...named }
  if (!stillCount) for (const uuid in named) delete carried[uuid]
  return { ...file, carried }
}

/**
 * Records the answer that came with the signature under a copy's roll, and signs the strikes that the
 * registrars had agreed on in the original. If the copy takes no strikes yet, they become a task later.
 */
export async function settleEarlierPaper(
  desk: Desk,
  uuid: string,
  stillCount: boolean,
  session: ApprovedSession,
): Promise<void> {
  desk.network!.forgetAll()
  const copy = await fetchMember(session.client, uuid)
  const home = (await loadElection(desk, await fetchVotersHome(desk, copy)))!
  // The copy has no place among the ballot papers before its roll is accepted.
  const originals = await fetchOriginals(session.client, copy)

  await changePaperFile(home, (before) => {
    const others = without(before.copies ?? [], [uuid])
    const file = withCarried(
      { ...before, copies: stillCount ? others : [...others, uuid] },
      { [uuid]: namedIn(originals[0]!) },
      stillCount,
    )
    return home.papers && !stillCount ? withClerkDecision(file, [[copy, ...originals]], false) : file
  })

  if (!stillCount || !canStrikeVotersOff(copy)) return
  await carryOver(desk, home, true, uuid)
  const agreed = setOf(await findUncarriedTicks(desk, home, copy), tickOf)
  const carried = waitingIn(await loadPaperFile(home)).filter((tick) => agreed.has(tickOf(tick)))
  // A tick is for all ballot papers, but the clerk has approved no new strike outside the copy.
  const unapproved = await fetchUnstruck(
    desk,
    home,
    carried,
    (member) => canStrikeVotersOff(member) && !member.corrects,
  )
  const ticks = without(carried, new Set(unapproved))
  if (ticks.length === 0) return

  await signStrikes(coveredBy(session.approved, await planTicks(session.client, home, ticks)), session)
}
