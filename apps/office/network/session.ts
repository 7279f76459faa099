/** Checks that the network knows the key of an administrator or registrar in this role. */

import type { CertifiedGenesis } from '../../../client/index.ts'
import { equalBytes, toHex } from '../../../core/base/index.ts'
import { publicKeyOf } from '../../../core/crypto/index.ts'
import { holdersOf, type Party } from '../../../core/ledger/index.ts'
import { loadKey, requireNonPracticeKey } from '../../../node/home/index.ts'
import { Refusal } from '../base/diagnostics/refusal.ts'
import type { Reporter } from '../base/diagnostics/reporter.ts'
import { OfficeError } from '../base/error.ts'
import type { NetworkConnection } from './connection.ts'
import { isTooOld, requireCurrentNetwork } from './require-version.ts'

export interface SigningKey {
  readonly publicKey: Uint8Array
  readonly privateKey: Uint8Array
}

export type SigningOffice = 'administrator' | 'registrar'

/** What the office needs to sign a plan, and to wait until it is final. */
export interface SigningSession extends NetworkConnection {
  readonly key: SigningKey
  /** The path of the key, beside which a registrar's notes are kept. */
  readonly keyFile?: string
  readonly genesis: CertifiedGenesis
  readonly timeoutS: number
  readonly reporter: Reporter
}

/** An open key of an office, and the file that errors name. */
interface OfficeKey {
  readonly office: SigningOffice
  readonly privateKey: Uint8Array
  readonly path: string
}

/** Checks that a key holds its office now, on a network that officers can use. */
export async function openSession(
  connection: NetworkConnection,
  { office, privateKey, path }: OfficeKey,
  waiting: Pick<SigningSession, 'timeoutS' | 'reporter'>,
): Promise<SigningSession> {
  if (!connection.trust.genesis.practice) requireNonPracticeKey(privateKey)
  if (isTooOld(connection.trust.genesis.protocolVersion ?? 1))
    requireCurrentNetwork(await connection.client.governance())
  const genesis = await connection.client.genesis()
  refuseOtherOffice({ office, privateKey, path }, genesis)

  const decided = holdersOf(genesis.at(Number.POSITIVE_INFINITY), office)
  const { name, publicKey } = requireHolder(
    privateKey,
    path,
    [...genesis.everyone(office), ...decided],
    office,
  )
  if (genesis.nameOf(office, publicKey) === undefined)
    throw new OfficeError(
      `unknown-${office}`,
      `"${name}" is admitted, but not in office yet: try again later`,
    )
  if (!holdersOf(genesis.next, office).some((holder) => equalBytes(holder.publicKey, publicKey)))
    throw new Refusal(
      `unknown-${office}`,
      `the key in ${path} belongs to no ${office} of this network: the validators have removed "${name}"`,
      'name-successor',
    )

  return { ...connection, ...waiting, genesis, key: { publicKey, privateKey }, keyFile: path }
}

/** Fails with its holder's name if a key belongs only to the other office. */
function refuseOtherOffice({ office, privateKey, path }: OfficeKey, genesis: CertifiedGenesis): void {
  const publicKey = publicKeyOf(privateKey)
  const holderIn = (held: SigningOffice): Party | undefined =>
    genesis.everyone(held).find((party) => equalBytes(party.publicKey, publicKey))
  const other = office === 'registrar' ? 'administrator' : 'registrar'
  const holder = holderIn(other)
  if (holder !== undefined && holderIn(office) === undefined)
    throw new OfficeError(
      `unknown-${office}`,
      `the key in ${path} belongs to no ${office} of this network: it is the key of the ${other} "${holder.name}"`,
    )
}

/** Loads an unencrypted private key and finds the party that it belongs to. */
export async function loadPartyKey(
  path: string,
  parties: readonly Party[],
  office: SigningOffice,
): Promise<{ readonly party: Party; readonly privateKey: Uint8Array }> {
  const privateKey = await loadKey(path, office)
  return { party: requireHolder(privateKey, path, parties, office), privateKey }
}

/**
 * Finds the party that a private key belongs to. `path` is the key's file, and is used only in the error
 * message.
 */
function requireHolder(
  privateKey: Uint8Array,
  path: string,
  parties: readonly Party[],
  office: SigningOffice,
): Party {
  const publicKey = toHex(publicKeyOf(privateKey))
  const party = parties.find((candidate) => toHex(candidate.publicKey) === publicKey)
  if (party !== undefined) return party
  throw new OfficeError(
    `unknown-${office}`,
    `the key in ${path} belongs to no ${office} of this network; its public key is ${publicKey}`,
  )
}
