/** Describes what an election's trustees have done, both as text and as machine-readable values. */

import { toHex } from '../../core/base/bytes.ts'
import { isoTime } from '../../core/base/iso-time.ts'
import { compact } from '../../core/base/lists.ts'
import { present } from '../../core/base/present.ts'
import { listText } from '../../core/base/text.ts'
import { awaitedPlaces, faultText, memberNumber } from '../../core/ledger/dkg/ceremony.ts'
import { hasEndedWithoutResult, isDecryptingOrTallied, statusOf } from '../../core/ledger/record/status.ts'
import { allTrustees, ownerOf } from '../../core/ledger/record/trustees.ts'
import { listAwaitedTrustees, trusteeNameAt } from '../../core/ledger/trustee/waiting-text.ts'
import type { CeremonyStep, ElectionWithCeremony, MixingFaultKind } from '../../core/ledger/types.ts'
import { TEXTS, type Texts } from '../compiled/acts.ts'
import { type CertifiedOffices, keyHolder } from '../custody/holders.ts'
import { holderText } from '../custody/lines.ts'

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
  const awaited = new Set(listAwaitedTrustees(election))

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
      trustee: trusteeNameAt(draft, fault.place),
      kind: fault.kind,
      attempt: fault.attempt,
      // The other party of a complaint: the accuser, or the falsely accused trustee.
      ...(fault.other !== undefined && { other: trusteeNameAt(draft, fault.other) }),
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
  const isAwaited = listAwaitedTrustees(election).includes(place)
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
