/**
 * Builds a genesis file from the founders' cards. The file depends only on the set of cards and on the
 * network's name, parameters and protocol version. So all founders get the same bytes from the same cards,
 * whatever their order, and no single founder has to be trusted. The genesis time is the time on the newest
 * card.
 */

import { vacancy } from '../../../client/governance/vacancy.ts'
import { fromHex, toHex } from '../../../core/base/bytes.ts'
import { maxOf } from '../../../core/base/collections.ts'
import { type CodedError, ok, type Result, refuse } from '../../../core/base/result.ts'
import { DEFAULT_PARAMETERS, genesisFile, parseGenesis } from '../../../core/ledger/genesis.ts'
import { NEWEST_VERSION } from '../../../core/ledger/protocol-version.ts'
import type { Genesis, Parameters, Party } from '../../../core/ledger/types.ts'
import {
  type Card,
  listCardPublicKeys,
  type OfficeCard,
  type ValidatorCard,
} from '../../../node/home/card.ts'
import { CARD_LIFETIME_MS, MAX_NAME_LENGTH } from '../../../node/home/limits.ts'

interface Choices {
  readonly parameters?: Parameters
  /** The protocol version with which the network begins. Default: the newest one. */
  readonly protocol?: number | undefined
  /** Whether an office without a card is left vacant. By default, that is an error. */
  readonly allowsVacancies?: boolean
}

export type FoundingRejection = CodedError<
  'card-expired' | 'card-early' | 'card-repeated' | 'genesis-invalid'
>

/**
 * Makes the genesis from the cards. `now` (milliseconds since 1970) is only used to refuse cards that are too
 * old or from the future.
 */
export function foundNetwork(
  network: string,
  cards: readonly Card[],
  now: number,
  { parameters = DEFAULT_PARAMETERS, protocol = NEWEST_VERSION, allowsVacancies }: Choices = {},
): Result<Genesis, FoundingRejection> {
  const twice = findRepetition(cards)
  if (twice !== undefined) return refuse('card-repeated', twice)
  for (const card of cards) {
    const age = checkAge(card, now)
    if (!age.ok) return age
  }

  const sorted = cards.toSorted(byName)
  const validators = sorted.filter((card): card is ValidatorCard => card.office === 'validator')
  const offices = (office: OfficeCard['office']): readonly Party[] => {
    const holders = sorted.filter((card) => card.office === office)
    if (holders.length === 0 && allowsVacancies) return [vacancy()]
    return holders.map(({ name, publicKey }) => party(name, publicKey))
  }
  const genesis: Genesis = {
    network,
    time: maxOf(cards, ({ made }) => Date.parse(made), 0),
    validators: validators.map(({ name, publicKey, addresses }) => ({
      ...party(name, publicKey),
      addresses,
    })),
    administrators: offices('administrator'),
    registrars: offices('registrar'),
    trustees: validators.map(({ name, trustee }) => party(name, trustee)),
    parameters,
    protocolVersion: protocol,
  }

  // Encode and parse the genesis, because `parseGenesis` checks all limits.
  const checked = parseGenesis(genesisFile(genesis))
  return checked.ok ? ok(genesis) : checked
}

/**
 * Refuses a card that is too old for founding or joining a network, or that is dated in the future. `now` is
 * in milliseconds since 1970.
 */
export function checkAge(
  { name, made }: Card,
  now: number,
): Result<void, CodedError<'card-expired' | 'card-early'>> {
  if (Date.parse(made) > now)
    return refuse(
      'card-early',
      `the card of "${name}" has a time in the future, ${made}: ` +
        'correct the clock of this machine, or of the one that made the card',
    )
  return Date.parse(made) + CARD_LIFETIME_MS < now
    ? refuse('card-expired', `the card of "${name}" was made at ${made} and is too old: ask for a new one`)
    : ok(undefined)
}

/**
 * Describes how a genesis file differs from a validator's card. Returns undefined if the file contains the
 * card unchanged.
 */
export function differenceTo({ validators, trustees }: Genesis, card: ValidatorCard): string | undefined {
  const { name, publicKey, addresses, trustee } = card
  const same = (key: string) => (party: Party) => party.name === name || hasKey(party, key)
  const validator = validators.find(same(publicKey))
  if (validator === undefined) return `it has no validator "${name}"`
  if (validator.name !== name) return `it calls "${name}" "${validator.name}"`
  if (!hasKey(validator, publicKey)) return `it has another validator key for "${name}"`
  if (validator.addresses.join() !== addresses.join()) return `it has other addresses for "${name}"`

  const namesake = trustees.find(same(trustee))
  return namesake?.name === name && hasKey(namesake, trustee)
    ? undefined
    : `it has another trustee for "${name}"`
}

const party = (name: string, publicKey: string): Party => ({
  name,
  publicKey: fromHex(publicKey)!,
})

const hasKey = ({ publicKey }: Party, key: string): boolean => toHex(publicKey) === key

/**
 * Orders cards by name. Numbers within names are compared by value, so node-2 comes before node-10. The order
 * does not depend on the locale.
 */
function byName(a: Card, b: Card): number {
  const sortKey = ({ name }: Card): string =>
    name.replace(/\d+/g, (digits) => digits.padStart(MAX_NAME_LENGTH, '0'))
  const isFirst = sortKey(a) === sortKey(b) ? a.name < b.name : sortKey(a) < sortKey(b)
  return isFirst ? -1 : 1
}

function findRepetition(cards: readonly Card[]): string | undefined {
  const owners = new Map<string, string>()
  for (const card of cards) {
    const claims = [
      ['name', `${card.office} ${card.name}`],
      ...listCardPublicKeys(card).map((key) => ['key', key]),
      ...(card.office === 'validator' ? card.addresses : []).map((text) => [
        'address',
        text.replace(/\/p2p\/.*/, ''),
      ]),
    ]
    for (const [what = '', value = ''] of claims) {
      const owner = owners.get(value)
      if (owner === card.name) return `the ${card.office} "${owner}" is there twice`
      if (owner !== undefined) return `"${owner}" and "${card.name}" have the same ${what}: ${value}`
      owners.set(value, card.name)
    }
  }
  return undefined
}
