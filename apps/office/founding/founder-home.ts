/**
 * Creates the home of an institution that founds or joins a network. The home gets its keys and its card
 * first, and the genesis file later.
 */

import { readFile } from 'node:fs/promises'
import { toHex } from '../../../core/base/bytes.ts'
import { shell } from '../../../core/base/shell.ts'
import { publicKeyOf } from '../../../core/crypto/signatures.ts'
import { networkIdOf } from '../../../core/ledger/genesis.ts'
import type { Genesis } from '../../../core/ledger/types.ts'
import { requirePeerIdInAddress } from '../../../network/peers/addresses.ts'
import { derivePeerName } from '../../../network/peers/peer-id.ts'
import { decodeCard, encodeCard, type ValidatorCard } from '../../../node/home/card.ts'
import {
  cardPath,
  genesisPath,
  parseGenesisOrThrow,
  pathExists,
  requireNotBackup,
} from '../../../node/home/home.ts'
import { MAX_ADDRESS_LENGTH, MAX_LISTEN_ADDRESSES } from '../../../node/home/limits.ts'
import type { NodeSettings } from '../../../node/home/settings.ts'
import { signCard } from '../../../node/keys/files/cards.ts'
import { createHomeWithoutGenesis } from '../../../node/keys/files/home-keys.ts'
import { generateNodeKeys } from '../../../node/keys/files/key-files.ts'
import type { KeyProtection } from '../../../node/keys/files/keystore.ts'
import type { KeySet } from '../../../node/keys/key-set.ts'
import { createFirstMonthKey } from '../../../node/keys/trustee-months.ts'
import { deriveTrusteePublicKey, deriveTrusteeSigningKey } from '../../../node/keys/trustee-secrets.ts'
import { NodeError } from '../../../node/system/error.ts'
import { createFileAtomically } from '../../../node/system/files/create-files.ts'
import { createDirectoryAtomically } from '../../../node/system/files/durable-folders.ts'
import { systemRandom } from '../../../node/system/random.ts'
import { differenceTo } from './founding.ts'

export interface FounderOptions {
  readonly settings: NodeSettings
  /** The node's public addresses. Each may include the node's peer id or omit it. */
  readonly addresses: readonly string[]
  /** The time written on the founder's card, in milliseconds since 1970. */
  readonly now: number
}

export async function createFounderHome(
  directory: string,
  { settings, addresses, now }: FounderOptions,
  protection?: KeyProtection,
): Promise<ValidatorCard> {
  const { name, listen } = settings
  const keys = { ...generateNodeKeys(systemRandom), trusteeMonths: createFirstMonthKey(systemRandom) }
  const peerId = derivePeerName(keys.network)
  withPeerId(listen, peerId)

  const card = signValidatorCard(keys, name, withPeerId(addresses, peerId), now)

  await createDirectoryAtomically(directory, 'home-exists', (draft) =>
    createHomeWithoutGenesis(draft, { settings, keys, card: encodeCard(card) }, protection),
  )
  return card
}

/**
 * Appends the peer id to each address that has none. Fails with `address-invalid` if an address is invalid or
 * has the peer id of another node.
 */
export function withPeerId(addresses: readonly string[], peerId: string): readonly string[] {
  const invalid = (why: string): NodeError => new NodeError('address-invalid', why)
  if (addresses.length === 0 || addresses.length > MAX_LISTEN_ADDRESSES)
    throw invalid(`a node has 1 to ${MAX_LISTEN_ADDRESSES} addresses, not ${addresses.length}`)

  return addresses.map((address) => {
    const whole = address.includes('/p2p/') ? address : `${address}/p2p/${peerId}`
    if (whole.length > MAX_ADDRESS_LENGTH)
      throw invalid(`an address has ${whole.length} characters: give one with at most ${MAX_ADDRESS_LENGTH}`)
    if (requirePeerIdInAddress(whole) !== peerId)
      throw invalid(`${address} ends in the peer id of another node: leave /p2p/... out`)
    return whole
  })
}

/**
 * Stores the genesis file in a home. The file must contain the home's card unchanged. That check is skipped
 * if `isNewcomer` is set, which means that the institution joins a network that is already running.
 */
export async function joinNetwork(
  directory: string,
  genesisFile: Uint8Array,
  isNewcomer = false,
): Promise<{ readonly genesis: Genesis; readonly networkId: Uint8Array; readonly card: ValidatorCard }> {
  const { genesis, networkId } = parseGenesisOrThrow(genesisFile)
  await requireNotBackup(directory)
  const card = await loadOwnCard(directory)
  const difference = isNewcomer ? undefined : differenceTo(genesis, card)
  if (difference !== undefined)
    throw new NodeError(
      'genesis-foreign',
      `the genesis file was not made with ${cardPath(directory)}: ${difference}; ` +
        'send that card to the founder who made the file, and do not start a node with this file. ' +
        'If the network runs already, add --newcomer',
    )

  const path = genesisPath(directory)
  if (await pathExists(path)) {
    const present = toHex(networkIdOf(await readFile(path)))
    if (present !== toHex(networkId))
      throw new NodeError(
        'wrong-network',
        `${directory} already belongs to network ${present}, ` +
          `and the genesis file is of network ${toHex(networkId)}`,
      )
  } else await createFileAtomically(path, genesisFile, 0o644)

  return { genesis, networkId, card }
}

/** Loads the card of the institution that owns a home. */
export async function loadOwnCard(directory: string): Promise<ValidatorCard> {
  const path = cardPath(directory)
  if (!(await pathExists(path)))
    throw new NodeError(
      'home-missing',
      `there is no ${path}. To make an institution's home and card: ` +
        shell`psephos init --home ${directory} --name NAME`,
    )

  const card = decodeCard(await readFile(path))
  if (!card.ok) throw new NodeError(card.error.code, `${path}: ${card.error.detail}`)
  if (card.value.office !== 'validator')
    throw new NodeError('card-invalid', `${path} is not the card of an institution`)
  return card.value
}

/** Returns the card of an institution's keys, signed by both. `now` is in milliseconds since 1970. */
export function signValidatorCard(
  keys: KeySet,
  name: string,
  addresses: readonly string[],
  now: number,
): ValidatorCard {
  const [validator, seed] = [keys.validator!, keys.trusteeSeed!]
  return signCard(
    {
      office: 'validator',
      name,
      publicKey: toHex(publicKeyOf(validator)),
      trustee: toHex(deriveTrusteePublicKey(seed)),
      addresses,
      made: new Date(now).toISOString(),
    },
    [validator, deriveTrusteeSigningKey(seed)],
  )
}
