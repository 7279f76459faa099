/** Says how far the strikes of an election are, and checks which acts about them a registrar can sign now. */

import type { Member } from '../../../../client/group/member.ts'
import { reconciliationOf } from '../../../../client/result/reconciliation.ts'
import { toHex } from '../../../../core/base/bytes.ts'
import { canStrikeVotersOff, isBeforeCount, isDraft } from '../../../../core/ledger/record/status.ts'
import type { ElectionRecord } from '../../../../core/ledger/types.ts'
import { say } from '../../base/diagnostics/message.ts'
import { Refusal } from '../../base/diagnostics/refusal.ts'
import { requestDeadline, requestsOf } from '../../network/queries/requests.ts'
import { requireCurrent } from '../../network/require-version.ts'
import type { Asker, Scope } from '../offer.ts'
import { asMember, requireSeat } from '../requests/faults.ts'
/** What the network certifies about strikes. It has counters, and does not say who has named whom. */
export interface StrikeStanding {
  /** The number of strikes that enough registrars have signed. */
  readonly made: number

  /** The groups of half-signed strikes that have not lapsed. */
  readonly unlapsed: readonly { readonly lapsesAt: number; readonly voters: number }[]
  /** Whether strikes that others made without one registrar can hide a lapsed one. A release has checked that. */
  readonly mayHideLapses: boolean
  /** Whether a registrar has ever named a voter, and whether one has named a ticket. */
  readonly isUsed: boolean
  readonly hasTickets: boolean
  /** The ids of the acts that have taken strikes back, in hexadecimal. */
  readonly unstrikes: readonly string[]
}

export function strikesOf({ record, registrars, registrarThreshold }: Member): StrikeStanding {
  const { paper, tickets, ending, requests, unstrikes = [] } = record

  const hasOthers = registrarThreshold > 1 && registrarThreshold < registrars.length
  return {
    made: reconciliationOf(record).struckOff,
    unlapsed: requests?.strikes.filter(({ lapsesAt }) => lapsesAt > 0) ?? [],
    mayHideLapses: hasOthers && ending !== undefined && ending.release === undefined,
    isUsed: (paper ?? tickets) !== undefined,
    hasTickets: tickets !== undefined,
    unstrikes: unstrikes.map(({ id }) => toHex(id)),
  }
}

/** Counts the voters whose strike has at least one signature. */
export function namedIn(election: Member | ElectionRecord): number {
  const member = asMember(election)
  return strikesOf(member).made + member.undecidedStrikes
}

/** Returns the time by which the next strikes must be signed in these elections. */
export function findStrikeDeadline(members: readonly Member[]): number | undefined {
  const waiting = requestsOf(members, 0).find(({ kind }) => kind === 'strikes')
  return waiting?.deadline ?? requestDeadline('strikes', members)
}

/** The elections that a check is about. A `GroupModel` has those that its id names. */
export interface NamedMembers {
  readonly selected: readonly Member[]
}

/** Returns the elections in which voters can be struck off now. */
export function checkStrike({ selected }: NamedMembers, asker?: Pick<Asker, 'registrar'>): Scope {
  requireCurrent(selected)
  if (asker) requireSeat(selected, asker.registrar)

  // An election holds up strikes until it is ready, unless it is a copy.
  const members = selected.filter((member) => isBeforeCount(member) && !(isDraft(member) && member.corrects))
  for (const member of members.length > 0 ? members : selected) {
    const name = member.title
    if (!member.isVotedOn) throw new Refusal('refused', say.striking.meeting, 'remove-voter')
    if (member.terms.paper === false) throw new Refusal('refused', say.striking.noPaper({ name }))
    if (!canStrikeVotersOff(member))
      throw new Refusal('wrong-phase', say.strike.notNow({ name, isEarly: isDraft(member) }))
  }
  return { members }
}

/** Like {@link checkStrike}, but some strike must lack signatures. */
export function checkStrikeRetraction(group: NamedMembers, asker?: Pick<Asker, 'registrar'>): Scope {
  const scope = checkStrike(group, asker)
  if (scope.members.some(({ undecidedStrikes }) => undecidedStrikes > 0)) return scope
  throw new Refusal('nothing-to-retract', say.striking.nothingWaits, 'unstrike')
}

/** Like {@link checkStrike}, but some strike must be made. `names` are those of the voters, if they are chosen. */
export function checkUnstrike(
  group: NamedMembers,
  asker?: Pick<Asker, 'registrar'>,
  names?: readonly string[],
): Scope {
  const scope = checkStrike(group, asker)
  if (scope.members.some((member) => strikesOf(member).made > 0)) return scope
  throw new Refusal('change-invalid', names ? say.ending.notStruck({ names }) : say.striking.noneStruck)
}
