/**
 * Describes what an election's trustees have done, and which trustees the election is waiting for, both as
 * text and as machine-readable values. `psephos status`, `election show`, `election result` and the demo use
 * this module. The rules themselves are in the ledger.
 */

import { compact, isoTime, listText, present, setOf, shell, toHex } from '../../core/base/index.ts'
import {
  allTrustees,
  awaitedPlaces,
  awaitedTrustees,
  awaitsTickets,
  awaitsValidators,
  type CeremonyStep,
  type ElectionDraft,
  type ElectionWithCeremony,
  faultText,
  hasEndedWithoutResult,
  isDecryptingOrTallied,
  isDraft,
  leastToDecrypt,
  type MixingFaultKind,
  mayNeedOperators,
  memberNumber,
  missingDecryptions,
  ownerOf,
  placeOfOwner,
  revealsVotes,
  statusOf,
  stepText,
} from '../../core/ledger/index.ts'
import { TEXTS, type Texts } from '../compiled/acts.ts'
import { type CertifiedOffices, keyHolder } from '../custody/holders.ts'
import { holderText } from '../custody/index.ts'
import { missingForTickets, type TicketStep, ticketSteps } from './awaited-trustees.ts'

export { awaitedExchanges, missingForTickets, ticketSteps } from './awaited-trustees.ts'

/** Maximum number of names that a sentence lists. Further names are only counted. */
const MAX_NAMED_TRUSTEES = 8

/**
 * A trustee's role in an election.
 * - `mandatory`: no decryption is possible without this trustee.
 * - `member`: holds a share of the key. A threshold of the members is needed to decrypt.
 * - `left-out`: was excluded from the key ceremony.
 */
export type TrusteeRole = 'mandatory' | 'member' | 'left-out'

/** A machine-readable description of one of an election's trustees. */
export interface TrusteeView {
  readonly name: string
  /** The trustee's public key, in hexadecimal. */
  readonly publicKey: string
  readonly role: TrusteeRole
  /**
   * The trustee's number in Belenios' list of trustees, from 1. Absent if the trustee was left out of the
   * ceremony.
   */
  readonly owner?: number
  /** Whether the election is waiting for this trustee now. */
  readonly awaited: boolean
  readonly hasDecrypted: boolean
  /** Whether the trustee has shuffled. Present only in elections whose ballots are shuffled. */
  readonly hasShuffled?: boolean
}

/** Lists all trustees of an election, in the order of the draft. */
export function trusteeViews(election: ElectionWithCeremony): readonly TrusteeView[] {
  const { record, ceremony } = election
  const { draft } = record
  const awaited = new Set(awaitedNow(election))

  return allTrustees(draft).map(({ name, publicKey }, place) => {
    const owner = ownerOf(draft, ceremony, place)

    return present({
      name,
      publicKey: toHex(publicKey),
      role: roleOf(election, place),
      owner,
      awaited: awaited.has(place),
      hasDecrypted: hasOwner(record.decryptions, owner),
      hasShuffled: record.mixing && hasOwner(record.mixing.shuffles, owner),
    })
  })
}

/** Returns the names of the trustees that the election waits for. */
export function missingNames(election: ElectionWithCeremony): readonly string[] {
  return awaitedNow(election).map((place) => nameAt(election.record.draft, place))
}

/** Returns the positions of the trustees that the election waits for. */
function awaitedNow(election: ElectionWithCeremony): readonly number[] {
  const { mandatory, members } = missingForTickets(election)
  return [...awaitedTrustees(election.record, election.ceremony), ...mandatory, ...members]
}

/**
 * Returns a machine-readable description of the key ceremony. Non-mandatory trustees that have not completed
 * the current step by `deadline` are left out. `deadline` is absent if the ceremony is not waiting for any
 * non-mandatory trustee.
 */
export function ceremonyView({ record: { draft }, ceremony }: ElectionWithCeremony): object {
  const { attempt, step, deadline, faults } = ceremony
  const isTimed = awaitedPlaces(ceremony).some((place) => place >= ceremony.mandatory.length)
  return {
    attempt,
    step,
    ...(isTimed && { deadline: isoTime(deadline) }),
    faults: faults.map((fault) => ({
      trustee: nameAt(draft, fault.place),
      kind: fault.kind,
      attempt: fault.attempt,
      // The other party of a complaint: the accuser, or the falsely accused trustee.
      ...(fault.other !== undefined && { other: nameAt(draft, fault.other) }),
      text: faultText(draft, fault),
    })),
  }
}

/** Describes the role of a trustee: `mandatory`, `member 2 of the ceremony`, or why it was left out. */
export function roleText(election: ElectionWithCeremony, place: number): string {
  const { record, ceremony } = election
  const role = roleOf(election, place)
  if (role === 'mandatory') return 'mandatory'
  if (role === 'member') return `member ${(memberNumber(ceremony, place) ?? 0) + 1} of the ceremony`

  const fault = ceremony.faults.find((candidate) => candidate.place === place)
  return fault === undefined
    ? 'left out'
    : `left out: ${faultText(record.draft, fault)} (attempt ${fault.attempt})`
}

type PartKey = keyof Texts['parts']

/** Words {@link trusteeParts} in English. */
export function partText(election: ElectionWithCeremony, place: number): string {
  return trusteeParts(election, place)
    .map((key) => TEXTS.parts[key])
    .join(', ')
}

/** Lists what a trustee has published or must publish in the current phase. */
export function trusteeParts(election: ElectionWithCeremony, place: number): readonly PartKey[] {
  const { record, ceremony } = election
  const role = roleOf(election, place)
  const isAwaited = awaitedNow(election).includes(place)
  // A trustee that was left out of the election's ceremony can still hold a share of an exchange's key.
  if (statusOf(record) === 'sorting' && isAwaited) return ['tickets']
  if (role === 'left-out' || hasEndedWithoutResult(record)) return []

  if (isDecryptingOrTallied(record)) {
    const owner = ownerOf(record.draft, ceremony, place)
    const next = record.mixing?.turn ? 'shuffle' : 'decryption'
    const parts = compact<PartKey>([
      hasOwner(record.mixing?.shuffles, owner) && 'shuffled',
      hasOwner(record.decryptions, owner) && 'decrypted',
      isAwaited && next,
      hasOwner(record.review?.waiting, owner) && `${next}InReview`,
    ])
    for (const fault of record.mixing?.faults ?? [])
      if (fault.owner === owner) parts.push(MIXING_FAULTS[fault.kind])
    return parts.length > 0 ? parts : [record.mixing?.turn ? 'later' : 'notNeeded']
  }

  const part = role === 'mandatory' ? MANDATORY_PARTS[ceremony.step] : PARTS[ceremony.step]
  return part === undefined ? [] : [`${part}${isAwaited ? 'Awaited' : 'Published'}`]
}

const MIXING_FAULTS: Readonly<Record<MixingFaultKind, PartKey>> = {
  silent: 'silent',
  'false-shuffle': 'falseShuffle',
  'false-decryption': 'falseDecryption',
}

const MANDATORY_PARTS: Readonly<Partial<Record<CeremonyStep, 'commitment' | 'key'>>> = {
  commitments: 'commitment',
  dealings: 'key',
  keys: 'key',
  done: 'key',
}

const PARTS: Readonly<Record<CeremonyStep, 'certificate' | 'commitment' | 'dealing' | 'share'>> = {
  certificates: 'certificate',
  commitments: 'commitment',
  dealings: 'dealing',
  keys: 'share',
  done: 'share',
}

/**
 * Describes the trustees needed to decrypt: `any 3 of 4 trustees`, or `A and B with any 2 of 3 others`. If
 * `offices` is not given, the names come from the draft and are not verified.
 */
export function thresholdText(
  { record, ceremony }: ElectionWithCeremony,
  offices?: CertifiedOffices,
): string {
  const { mandatoryTrustees, trustees, trusteeThreshold } = record.draft
  const mandatory = listText(
    mandatoryTrustees.map((party) =>
      offices === undefined ? party.name : holderText(keyHolder(party, offices)),
    ),
  )

  if (trustees.length === 0) return mandatory
  if (ceremony.members.length === 1)
    return mandatoryTrustees.length === 0 ? 'the only trustee' : `${mandatory} with the only other trustee`
  const any = `any ${trusteeThreshold} of ${ceremony.members.length}`
  return mandatoryTrustees.length === 0 ? `${any} trustees` : `${mandatory} with ${any} others`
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
  const names = places.map((place) => nameAt(record.draft, place))
  const rest = names.length - MAX_NAMED_TRUSTEES
  return `${names.slice(0, MAX_NAMED_TRUSTEES).join(', ')}${rest > 0 ? ` and ${rest} more` : ''}`
}

function hasOwner(
  works: readonly { readonly owner: number }[] | undefined,
  owner: number | undefined,
): boolean {
  return works?.some((work) => work.owner === owner) === true
}

function roleOf({ record, ceremony }: ElectionWithCeremony, place: number): TrusteeRole {
  if (place < record.draft.mandatoryTrustees.length) return 'mandatory'
  return memberNumber(ceremony, place) === undefined ? 'left-out' : 'member'
}

/** Returns the name of the trustee at this index; empty for an invalid index. */
function nameAt(draft: ElectionDraft, place: number): string {
  return allTrustees(draft)[place]?.name ?? ''
}
