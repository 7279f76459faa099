/** Plans to take back strikes that enough registrars have signed. */

import type { Member } from '../../../../client/group/member.ts'
import { fromHex, toHex } from '../../../../core/base/bytes.ts'
import { indexBy } from '../../../../core/base/collections.ts'
import { without } from '../../../../core/base/lists.ts'
import { firstCredential } from '../../../../core/ledger/record/course.ts'
import { resolveUnstrikeAct } from '../../../../core/ledger/requests/unstrike.ts'
import type { Unstrike, WholeAct } from '../../../../core/ledger/types.ts'
import { say } from '../../base/diagnostics/message.ts'
import { Refusal } from '../../base/diagnostics/refusal.ts'
import type { NetworkConnection } from '../../network/connection.ts'
import type { AnyRequested, RequestedChange } from '../../network/queries/request-status.ts'
import { credentialIn, type RegisterElection } from '../../register/codes/voter-register.ts'
import { struckKeys } from '../../register/turnout/double-votes.ts'
import type { PaperVoter } from '../../register/turnout/paper-voters.ts'
import { offerOf } from '../offer.ts'
import { listSubjects } from '../requests/act.ts'
import { type ChangePlan, changePlan } from '../requests/plan.ts'
import { planRequests, type RequestSigner } from '../requests/requests.ts'
import { distinctKeys } from './send.ts'
import { checkUnstrike } from './standing.ts'
import { listVoters, planKeys } from './strike.ts'

export type UnstrikePlan = ChangePlan<Unstrike>

/** Whether an election has strikes that its registrars can take back now. */
export function takesUnstrikes(member: Member): boolean {
  return offerOf(() => checkUnstrike({ selected: [member] })).ok
}

/**
 * Plans a request for each election in which some of these voters are struck off. Fails if a voter is struck off
 * in none. Without `reason`, it joins the waiting requests for exactly the same voters.
 */
export async function planUnstrike(
  { client }: Pick<NetworkConnection, 'client'>,
  elections: readonly RegisterElection[],
  voters: readonly PaperVoter[],
  signer: RequestSigner,
  { reason, now }: { readonly reason?: string | undefined; readonly now?: number } = {},
): Promise<UnstrikePlan> {
  const listed = voters.map(({ name }) => name)
  const { members, content, problems } = await planKeys(client, elections, voters, (group) =>
    checkUnstrike(group, { registrar: signer.publicKey }, listed),
  )

  const struckVoters = new Set<PaperVoter>()
  const wishes = []
  for (const [i, { record, uuid }] of members.entries()) {
    const struck = await struckKeys(client, uuid)
    const listStruckKeys = (kind: 'credentials' | 'tickets'): readonly Uint8Array[] => {
      const strikes = content[i]![kind].map(({ voter, key }) => ({
        voter,
        key: kind === 'tickets' ? key : firstCredential(record, key),
      })).filter(({ key }) => struck[kind].has(toHex(key)))
      for (const { voter } of strikes) struckVoters.add(voter)
      return distinctKeys(strikes)
    }
    const change = resolveUnstrikeAct(record, listStruckKeys('credentials'), listStruckKeys('tickets'))
    if (change.voters.length + change.tickets.length > 0) wishes.push({ record, change })
  }

  const names = without(voters, struckVoters).map(({ name }) => name)
  if (names.length > 0) throw new Refusal('change-invalid', say.ending.notStruck({ names }))
  const requests = wishes.flatMap((wish) => planRequests([wish], reason, signer, now))
  return { ...unstrikePlan(requests, voters), problems }
}

/** Returns the plan to sign these requests, whose `voters` the registrar has found in its own register. */
export function unstrikePlan<A extends WholeAct>(
  requests: readonly RequestedChange<A>[],
  voters: readonly PaperVoter[],
): ChangePlan<A> {
  return {
    ...changePlan(requests),
    view: (_, plan) => ({
      title: say.unstrike.title,
      button: say.request.sign,
      parts: [listVoters(voters), say.unstrike.restores, listSubjects(plan)],
      canBeUndone: true,
    }),
  }
}

/** Finds the voters whom a request for an unstrike names; undefined if one of them is not among `known`. */
export function findRequestVoters<
  V extends { readonly credential: string; readonly isTicket?: boolean | undefined },
>(
  { record, request }: AnyRequested,
  elections: readonly RegisterElection[],
  known: readonly V[],
): readonly V[] | undefined {
  const { voters, tickets } = request.change as Unstrike
  const election = elections.find(({ read }) => read.record.draft.uuid === record.draft.uuid)
  // One public key can be a voter's credential and another voter's ticket.
  const idOf = (key: Uint8Array, isTicket?: boolean): string =>
    isTicket ? `ticket ${toHex(key)}` : toHex(firstCredential(record, key))

  const byId = indexBy(known, ({ credential, isTicket }) => {
    const key = election && credentialIn(election, fromHex(credential)!)
    return key && idOf(key, isTicket)
  })
  const matched = [...voters.map((key) => idOf(key)), ...tickets.map((key) => idOf(key, true))].map((id) =>
    byId.get(id),
  )
  return matched.every((voter) => voter !== undefined) ? matched : undefined
}
