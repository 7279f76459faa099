/**
 * Reads the trustees in a draft file. The file lists a trustee of the network by name, and an outside trustee
 * by its card. The card is either the `{"name", "publicKey"}` object that `psephos trustee init` prints, or
 * the signed card that `psephos init` creates.
 *
 * If the file has no `trustees` field, it defaults to all the network's trustees except those in
 * `mandatoryTrustees`. Listing a trustee in both fields is an error.
 */

import { quorum } from '../../../../consensus/quorum.ts'
import { equalBytes, fromHex, toHex } from '../../../../core/base/bytes.ts'
import type { CodedError, Result } from '../../../../core/base/result.ts'
import { isStrictPublicKey, PUBLIC_KEY_BYTES } from '../../../../core/crypto/signatures.ts'
import type { ElectionDraft, Genesis, Party } from '../../../../core/ledger/types.ts'
import { extractTrusteeCard, type TrusteeCard } from '../../../../node/home/card.ts'
import { say } from '../../base/diagnostics/message.ts'
import { catchRejection } from '../../base/diagnostics/rejection.ts'
import { rejectDraft } from './draft-field.ts'

/**
 * The name of one of the network's trustees, or an outside trustee's card. If the card is signed, its
 * signature has not been verified yet.
 */
export type TrusteeItem = string | TrusteeCard | { readonly office: 'validator' }

/** The fields of a draft file that name trustees. */
export interface TrusteeFields {
  readonly trustees?: readonly TrusteeItem[] | undefined
  readonly trusteeThreshold?: number | undefined
  readonly mandatoryTrustees?: readonly TrusteeItem[] | undefined
}

type DraftTrustees = Pick<ElectionDraft, 'mandatoryTrustees' | 'trustees' | 'trusteeThreshold'>
type DraftRefusal = CodedError<'draft-invalid'>

/**
 * Reads the trustees in a draft file and fills in defaults. Checking the ledger's limits is left to
 * `checkDraft`. `renew` chooses among the keys of an institution.
 */
export function readTrustees(
  file: TrusteeFields,
  genesis: Genesis,
  renew: (trustee: Party) => Party = (trustee) => trustee,
): Result<DraftTrustees, DraftRefusal> {
  return catchRejection(() => {
    const mandatoryTrustees = findParties('mandatoryTrustees', file.mandatoryTrustees ?? [], genesis).map(
      renew,
    )
    const isOther = ({ publicKey }: Party): boolean =>
      !mandatoryTrustees.some((mandatory) => equalBytes(mandatory.publicKey, publicKey))
    const trustees = file.trustees
      ? findParties('trustees', file.trustees, genesis).map(renew)
      : genesis.trustees.map(renew).filter(isOther)
    refuseRepeats('trustees', [...mandatoryTrustees, ...trustees], '; do not list mandatory trustees again')
    if (mandatoryTrustees.length + trustees.length === 0) {
      const reason = genesis.trustees.length === 0 ? ', since the network has none' : ''
      rejectDraft(
        `"trustees": nobody would hold the key; name at least one trustee${reason}`,
        say.publication.errors.noTrustee,
      )
    }

    const { length } = trustees
    const { trusteeThreshold = length && quorum(length) } = file
    if (length === 0 && trusteeThreshold !== 0)
      rejectDraft(
        `"trusteeThreshold" is ${trusteeThreshold}, but all trustees are mandatory; ` +
          'leave it out, or also name other trustees in "trustees"',
      )
    if (length > 0 && (trusteeThreshold < 1 || trusteeThreshold > length))
      rejectDraft(
        `"trusteeThreshold" is ${trusteeThreshold}; it must be a whole number from 1 to ` +
          `${length}, and says how many of the ${length} trustees decrypt together`,
      )
    return { mandatoryTrustees, trustees, trusteeThreshold }
  })
}

function findParties(field: string, items: readonly TrusteeItem[], genesis: Genesis): readonly Party[] {
  const parties = items.map((item) =>
    typeof item === 'string' ? requireNamedTrustee(field, item, genesis) : parseCard(field, item),
  )
  refuseRepeats(field, parties)
  return parties
}

/**
 * Finds a party by its key or its name. Keys are tried first, because a name can look like another party's
 * key.
 */
export function findParty(text: string, parties: readonly Party[]): Party | undefined {
  return (
    parties.find((party) => toHex(party.publicKey) === text) ?? parties.find((party) => party.name === text)
  )
}

function requireNamedTrustee(field: string, name: string, { trustees }: Genesis): Party {
  const party = findParty(name, trustees)
  if (party) return party
  const known = trustees.length === 0 ? 'none' : trustees.map((trustee) => trustee.name).join(', ')
  rejectDraft(
    `"${field}": the network has no trustee "${name}"; it has ${known}; ` +
      'name a trustee from outside the network by its card, {"name": "...", "publicKey": "..."}',
  )
}

function parseCard(field: string, item: Exclude<TrusteeItem, string>): Party {
  const card = 'office' in item ? extractTrusteeCard(item) : item
  if (!card)
    rejectDraft(`"${field}": a card was changed after its institution signed it; copy card.json again`)
  const { name, publicKey } = card
  const key = fromHex(publicKey.toLowerCase(), PUBLIC_KEY_BYTES)
  // About half of all mistyped keys are not valid Ed25519 keys, so this check catches many typing errors. A
  // trustee with a wrong key could not take part in the key ceremony.
  return key && isStrictPublicKey(key)
    ? { name, publicKey: key }
    : rejectDraft(
        `"${field}": the publicKey of "${name}" is not an Ed25519 key of 64 hexadecimal digits; ` +
          "compare it with the trustee's card",
      )
}

/** Refuses a name or a key that appears twice. */
function refuseRepeats(field: string, parties: readonly Party[], advice = ''): void {
  const names = new Set<string>()
  const keys = new Map<string, string>()
  for (const { name, publicKey } of parties) {
    if (names.has(name)) rejectDraft(`"${field}": "${name}" is named twice${advice}`)
    const twin = keys.getOrInsert(toHex(publicKey), name)
    if (twin !== name) rejectDraft(`"${field}": "${twin}" and "${name}" have the same key${advice}`)
    names.add(name)
  }
}
