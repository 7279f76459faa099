/**
 * Decides with the roll, before anybody votes, whether an election counts every ballot. A roll that makes a
 * disclosure likely (`core/election/voters/secrecy.ts`) cannot be signed unless its registrar accepts that.
 * Any other roll may be signed so. The ledger stores the acceptance from protocol version 7 on.
 */

import { type Member, memberFor } from '../../../../client/group/member.ts'
import { collect } from '../../../../core/base/lists.ts'
import { type WeightGroup, weightGroups } from '../../../../core/election/voters/secrecy.ts'
import { applies } from '../../../../core/ledger/protocol-version.ts'
import { registrarSeatOf } from '../../../../core/ledger/record/registrars.ts'
import { isDistrict } from '../../../../core/ledger/record/secrecy.ts'
import { say } from '../../base/diagnostics/message.ts'
import type { Problem } from '../../base/diagnostics/problem.ts'
import { Refusal } from '../../base/diagnostics/refusal.ts'
import { type RollFile, rollOfPeople } from '../../register/codes/roll.ts'
import { describeExposure, isWholeResult } from '../../register/codes/weight-report.ts'
import type { PublishedTerms } from '../draft/terms.ts'
import type { ActPlan } from '../plan.ts'

/** An election, and the one that it corrects. */
interface Origin {
  readonly election: Member
  readonly original?: Member | undefined
}

/** The people on an election's roll, without its spare codes. */
export interface RollPeople {
  readonly groups: readonly WeightGroup[]
  /** The weight of one vote, unless it is 1. */
  readonly scale?: bigint | undefined
}

export interface WeighedRoll extends Origin, RollPeople {
  /** The registrars who have signed this roll. */
  readonly signers?: readonly Uint8Array[] | undefined
}

export function peopleOn(roll: RollFile): RollPeople {
  return { groups: weightGroups(rollOfPeople(roll).weights), scale: roll.weightScale }
}

/** Plans the one acceptance of the rolls of an act. Fails if their election has no step that could store it. */
export function planRollSecrecy(rolls: readonly WeighedRoll[]): Pick<ActPlan, 'problems' | 'disclosure'> {
  const undecided = rolls.filter((roll) => isUndecided(roll) && !isAcceptedBefore(roll))
  const problems = collect(undecided, (roll) => findExposure(roll, rolls.length > 1))
  if (problems.length === 0 && undecided.some(isAcceptedBySigners))
    problems.push({ code: 'disclosure-accepted', message: say.weights.accepted, isAdvisory: true })

  const isOptional = problems.length === 0 || undecided.every(({ election }) => election.roll !== undefined)
  const codes = isOptional ? [] : problems.map(({ code }) => code)
  // A registrar sees which voters the draft's choice exposes.
  for (const { election, groups, scale } of rolls) {
    const text = election.terms.leastBallots === undefined && describeExposure(groups, true, scale)
    if (text && !problems.some(({ code }) => code === 'weights'))
      problems.push({ code: 'weights', message: say.weights.sentence({ text }), isAdvisory: true })
  }
  if (isOptional && !undecided.some(({ election }) => applies('secrecy', election.record)))
    return { problems }

  const elections = undecided.map(({ election }) => election.uuid)
  return { problems, disclosure: { act: 'roll', elections, codes, ...(isOptional && { isOptional }) } }
}

/** Whether a registrar's signature under this election's roll accepts disclosures. */
export function acceptsDisclosure({ disclosure }: ActPlan, origin: Origin): boolean {
  const isAccepted =
    isAcceptedBefore(origin) || (disclosure?.act === 'roll' && disclosure.reason !== undefined)
  return isAccepted && isUndecided(origin) && applies('secrecy', origin.election.record)
}

/** Whether the draft leaves the decision to the roll. The result of an exchange has no votes. */
function isUndecided({ election }: Origin): boolean {
  return election.terms.leastBallots !== undefined && !election.isExchange
}

function isAcceptedBefore({ original }: Origin): boolean {
  return original?.record.secrecy?.isAcceptedWithRoll === true
}

/** The acceptance holds only if all signers give it. */
function isAcceptedBySigners({ election, signers = [] }: WeighedRoll): boolean {
  const seats = election.record.secrecy?.acceptingSeats ?? []
  return (
    signers.length > 0 && signers.every((signer) => seats.includes(registrarSeatOf(election.record, signer)))
  )
}

function findExposure(roll: WeighedRoll, isNamed: boolean): Problem | undefined {
  const { election, original, groups, scale } = roll
  // A copy becomes a district only with its roll.
  const exposure = describeExposure(
    groups,
    isWholeResult(election.record, isDistrict((original ?? election).record)),
    scale,
  )
  if (exposure === undefined) return undefined

  const text = isNamed ? say.papers.about({ name: election.title, text: exposure }) : exposure
  // Before protocol version 7, only a release or the closing of a motion can carry an acceptance.
  const canAccept =
    applies('secrecy', election.record) || election.terms.release === true || !election.isVotedOn
  if (election.roll === undefined && !canAccept)
    throw new Refusal('reveals-votes', say.weights.needsDraft({ text }))
  const message = say.weights.needsAcceptance({ text, isStored: applies('secrecy', election.record) })
  return { code: groups.length > 1 ? 'weights' : 'few-voters', message, isAdvisory: true }
}

/** Returns the members that published terms name. */
export function originOf({ election, original }: PublishedTerms): Origin {
  return { election: memberFor(election), original: original && memberFor(original) }
}
