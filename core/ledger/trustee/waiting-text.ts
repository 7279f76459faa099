/** Says in English which trustees an election waits for. Validators, commands and the API use these words. */

import { setOf } from '../../base/collections.ts'
import { isoTime } from '../../base/iso-time.ts'
import { compact } from '../../base/lists.ts'
import { shell } from '../../base/shell.ts'
import { awaitedPlaces, awaitedTrustees, stepText } from '../dkg/ceremony.ts'
import { awaitsValidators } from '../mixing/review.ts'
import { awaitsTickets } from '../record/preconditions.ts'
import { leastToDecrypt } from '../record/secrecy.ts'
import { isDraft, statusOf } from '../record/status.ts'
import { allTrustees, missingDecryptions, placeOfOwner } from '../record/trustees.ts'
import type { ElectionDraft, ElectionWithCeremony } from '../types.ts'
import { missingForTickets, type TicketStep, ticketSteps } from './awaited-tickets.ts'
import { mayNeedOperators, revealsVotes } from './held-count.ts'

/** Maximum number of names that a sentence lists. Further names are only counted. */
const MAX_NAMED_TRUSTEES = 8

/** Returns the names of the trustees that the election waits for. */
export function missingNames(election: ElectionWithCeremony): readonly string[] {
  return listAwaitedTrustees(election).map((place) => trusteeNameAt(election.record.draft, place))
}

/** Returns the positions of the trustees that the election waits for. */
export function listAwaitedTrustees(election: ElectionWithCeremony): readonly number[] {
  const { mandatory, members } = missingForTickets(election)
  return [...awaitedTrustees(election.record, election.ceremony), ...mandatory, ...members]
}

/**
 * Describes the current step of the key ceremony, the trustees that it waits for, and their deadline. For
 * mandatory trustees, the deadline is the election's opening.
 */
export function ceremonyText(election: ElectionWithCeremony): string {
  const { record, ceremony } = election
  const { step, attempt, deadline } = ceremony
  const which = attempt === 1 ? 'the key ceremony' : `the key ceremony (attempt ${attempt})`
  if (step === 'done') return `${which} is done`

  const awaited = awaitedPlaces(ceremony)
  const others = awaited.filter((place) => place >= ceremony.mandatory.length)
  const mandatory = awaited.filter((place) => place < ceremony.mandatory.length)
  const awaitedTexts = compact([
    others.length > 0 && `${namesText(election, others)} until ${isoTime(deadline)}`,
    mandatory.length > 0 &&
      `${namesText(election, mandatory)} (mandatory) until the opening at ${isoTime(record.draft.opensAt)} at the latest`,
  ])

  return `${which} is at ${stepText(ceremony)}, waits for ${awaitedTexts.join(', and for ')}`
}

/** Says which trustees an election waits for, and what they must do. Undefined if it waits for no trustee. */
export function waitingText(election: ElectionWithCeremony): string | undefined {
  const { record, ceremony } = election
  if (statusOf(record) === 'decrypting') return decryptingText(election)
  if (statusOf(record) === 'sorting' && awaitsTickets(record)) return ticketsText(election)
  if (!isDraft(record)) return undefined
  return ceremony.step === 'done' ? undefined : ceremonyText(election)
}

function ticketsText(election: ElectionWithCeremony): string {
  const count = election.record.tickets?.waiting
  const text = `waits for the trustees to open the tickets of voters who voted on paper: ${count}`
  return [text, ...setOf(ticketSteps(election), (step) => ticketStepText(election, step))].join('; ')
}

function ticketStepText(
  election: ElectionWithCeremony,
  { step, mandatory, members, needed }: TicketStep,
): string {
  const next = compact([
    mandatory.length > 0 && `${namesText(election, mandatory)} (mandatory)`,
    members.length > 0
      ? `${needed} of: ${namesText(election, members)}`
      : needed > 0 && `${needed} of the trustees that are not mandatory`,
  ])
  return `to ${step} a batch, it needs ${next.join(', and ')}`
}

function decryptingText(election: ElectionWithCeremony): string {
  const { record, ceremony } = election
  if (awaitsValidators(record)) return 'waits for the validators to verify a step of the count'
  const { turn = 0, deadline = 0 } = record.mixing ?? {}
  if (turn !== 0) {
    const name = namesText(election, [placeOfOwner(record.draft, ceremony, turn)])
    return `waits for ${name} to shuffle the ballots, until ${isoTime(deadline)}; then the next trustee takes its turn`
  }

  const least = leastToDecrypt(record)
  const waits = decryptionsText(election)
  const allow = shell`psephos trustee allow ${record.draft.uuid} --home DIR`
  const needs = `a trustee decrypts only after its operator runs ${allow}`
  if (revealsVotes(record.voted, least))
    return `${waits}; it has ${record.voted} of the ${least} ballots that keep votes secret, so ${needs}`
  return mayNeedOperators(record)
    ? `${waits}; if the result would show how fewer than ten voters voted, and the registrars have not accepted that, ${needs}`
    : waits
}

function decryptionsText(election: ElectionWithCeremony): string {
  const { mandatory, members, needed } = missingDecryptions(election.record, election.ceremony)
  const of = `of: ${namesText(election, members)}`
  if (mandatory.length === 0)
    return `waits for ${needed} more partial decryption${needed === 1 ? '' : 's'} ${of}`
  const plural = mandatory.length === 1 ? '' : 's'
  const first = `the partial decryption${plural} of ${namesText(election, mandatory)} (mandatory)`
  return needed === 0 ? `waits for ${first}` : `waits for ${first}, and for ${needed} more ${of}`
}

/** Lists up to `MAX_NAMED_TRUSTEES` trustees by name, followed by the number of further trustees. */
function namesText({ record }: ElectionWithCeremony, places: readonly number[]): string {
  const names = places.map((place) => trusteeNameAt(record.draft, place))
  const rest = names.length - MAX_NAMED_TRUSTEES
  return `${names.slice(0, MAX_NAMED_TRUSTEES).join(', ')}${rest > 0 ? ` and ${rest} more` : ''}`
}

/** Returns the name of the trustee at this index; empty for an invalid index. */
export function trusteeNameAt(draft: ElectionDraft, place: number): string {
  return allTrustees(draft)[place]?.name ?? ''
}
