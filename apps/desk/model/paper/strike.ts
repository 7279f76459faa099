/** Strikes off the voters who are ticked off at this desk. An interrupted run can be repeated. */

import { fromHex, toHex } from '../../../../core/base/index.ts'
import { takesStrikes } from '../../../../core/ledger/index.ts'
import type { Session } from '../../../office/offices.ts'
import type { Approved } from '../../../office/plan.ts'
import { planStrikes, requireAllStruck, type StrikePlan, signStrikes } from '../../../office/voters/strike.ts'
import { type KnownVoter, paperFileOf } from '../../store/paper.ts'
import type { Desk } from '../desk.ts'
import { recordsOf } from '../members.ts'
import type { DeskElection } from '../situation.ts'
import { boxesOf } from './boxes.ts'
import { uncheckedAmong } from './checked.ts'
import { paperPeopleOf } from './people.ts'
import { copiesAmong } from './status.ts'
import { struckOff, ticked, waitingIn } from './ticks.ts'

export interface TicksPlan extends StrikePlan {
  readonly ticks: readonly KnownVoter[]
  /** The ticks whose names come only from another registrar. */
  readonly unchecked: ReadonlySet<KnownVoter>
}

/** Whether the clerk can still strike off voters. */
export function isStrikeable({ slowest, registrar }: DeskElection['situation']): boolean {
  return registrar !== undefined && takesStrikes(slowest?.record)
}

/** Plans the strikes; undefined if nobody can be struck off now. */
export async function planTicks({ network }: Desk, election: DeskElection): Promise<TicksPlan | undefined> {
  const ticks = waitingIn(await paperFileOf(election.folder).read())
  if (ticks.length === 0 || !isStrikeable(election.situation)) return undefined
  const unchecked = new Set(uncheckedAmong(ticks, await paperPeopleOf(election)))
  const voters = ticks.map((tick) => ({
    name: tick.name,
    label: tick.about,
    credential: fromHex(tick.credential)!,
    isCode: tick.code !== undefined,
    isUnconfirmed: unchecked.has(tick),
  }))
  const plan = await planStrikes(await network!.connection(), await boxesOf(election), voters)
  const problems = [...plan.problems]
  if (unchecked.size > 0) problems.push({ code: 'names-unchecked', message: (t) => t.uncheckedNames })
  return { ...plan, problems, ticks, unchecked }
}

/** Signs the strikes. A voter who is on no roll stays ticked off. */
export async function signTicks(
  election: DeskElection,
  plan: Approved<TicksPlan>,
  session: Session,
): Promise<void> {
  const struck = await signStrikes(plan, session)
  const leftOut = new Set(struck.flatMap((one) => one.leftOut).map(({ voter }) => toHex(voter.credential)))
  const done = plan.ticks.filter(({ credential }) => !leftOut.has(credential))
  await paperFileOf(election.folder).change((before) => ({
    ...struckOff(before, done),
    // Ballot papers that were corrected before the first strike lack none.
    ...(election.papers && before.sent.length === 0 && { copies: [...copiesAmong(recordsOf(election))] }),
  }))
  requireAllStruck(struck)
}

/** Removes the lines that this desk cannot check. A checked line of the same voter stays. */
export async function untickUnchecked(election: DeskElection): Promise<void> {
  const people = await paperPeopleOf(election)
  await paperFileOf(election.folder).change((before) => {
    const gone = new Set(uncheckedAmong(before.waiting, people))
    return { ...before, waiting: before.waiting.filter((line) => !gone.has(line)) }
  })
}

/** Ticks off again those voters from before a correction whose paper ballots still count. */
export async function carryOver(election: DeskElection, earlier: readonly KnownVoter[]): Promise<void> {
  const labelOf = ({ name, about }: KnownVoter): string => (about === '' ? name : `${name} (${about})`)
  // A corrected election has other credentials. A label that fits several people identifies none.
  const people = new Map<string, KnownVoter | undefined>()
  for (const one of (await paperPeopleOf(election)) ?? [])
    people.set(labelOf(one), people.has(labelOf(one)) ? undefined : one)
  const found = earlier.flatMap((one) => people.get(labelOf(one)) ?? [])
  const unclear = earlier.map(labelOf).filter((label) => people.get(label) === undefined)
  await paperFileOf(election.folder).change((before) => {
    const file = { ...before, copies: [...copiesAmong(recordsOf(election))] }
    if (election.papers && earlier.length > 0) return ticked({ ...file, sent: [] }, file.sent)
    return { ...ticked(file, found), unclear: [...new Set([...file.unclear, ...unclear])] }
  })
}
