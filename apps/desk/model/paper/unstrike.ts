/** Takes back strikes that enough registrars have signed. */
import { fromHex, toHex } from '../../../../core/base/index.ts'
import { firstCredential, type Unstrike } from '../../../../core/ledger/index.ts'
import { type AnyPlan, requireInTime, signChange } from '../../../office/changes/plan.ts'
import type { AnyRequested } from '../../../office/changes/standing.ts'
import type { Session } from '../../../office/offices.ts'
import type { Approved } from '../../../office/plan.ts'
import { credentialIn } from '../../../office/voters/voter-register.ts'
import { type KnownVoter, paperFileOf } from '../../store/paper.ts'
import type { DeskElection } from '../situation.ts'
import { boxesOf } from './boxes.ts'
import { paperPeopleOf } from './people.ts'
import { tickOf, unsigned, unticked } from './ticks.ts'

/** Returns the people of this desk's register, and the other voters whose strike it has signed. */
export async function knownVoters(election: DeskElection): Promise<readonly KnownVoter[]> {
  const { sent } = await paperFileOf(election.folder).read()
  const all = [...sent, ...((await paperPeopleOf(election)) ?? [])]
  return [...new Map(all.map((voter) => [tickOf(voter), voter])).values()]
}

/** Finds the voters whom a request names; undefined unless this desk knows all of them. */
export async function votersOfRequest(
  election: DeskElection,
  { record, request }: AnyRequested,
): Promise<readonly KnownVoter[] | undefined> {
  const { voters, tickets } = request.change as Unstrike
  const box = (await boxesOf(election)).find(({ read }) => read.record.draft.uuid === record.draft.uuid)
  const [byTicket, byCredential] = [new Map<string, KnownVoter>(), new Map<string, KnownVoter>()]
  for (const voter of await knownVoters(election)) {
    const key = box && credentialIn(box, fromHex(voter.credential)!)
    if (key && voter.isTicket) byTicket.set(toHex(key), voter)
    else if (key) byCredential.set(toHex(firstCredential(record, key)), voter)
  }
  const found = [
    ...voters.map((key) => byCredential.get(toHex(firstCredential(record, key)))),
    ...tickets.map((key) => byTicket.get(toHex(key))),
  ]
  return found.every((voter) => voter !== undefined) ? found : undefined
}

/** Signs the requests, and forgets the voters' ticks, so that this desk does not strike them off again. */
export async function signUnstrike(
  { folder }: DeskElection,
  voters: readonly KnownVoter[],
  plan: Approved<AnyPlan>,
  session: Session,
): Promise<void> {
  requireInTime(plan, await signChange(plan, session))
  await paperFileOf(folder).change((before) => unsigned(unticked(before, voters.map(tickOf)), voters))
}
