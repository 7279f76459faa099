/** Checks that the network knows the key of an administrator or registrar in this role. */

import type { CertifiedElection, CertifiedGenesis } from '../../../client/types.ts'
import { equalBytes, toHex } from '../../../core/base/bytes.ts'
import { publicKeyOf } from '../../../core/crypto/signatures.ts'
import { holdersOf } from '../../../core/ledger/state/amendments.ts'
import { signTransaction } from '../../../core/ledger/transactions/sign.ts'
import type { Transaction } from '../../../core/ledger/transactions/transaction.ts'
import type { ElectionRecord, Party } from '../../../core/ledger/types.ts'
import { loadKey } from '../../../node/keys/files/key-files.ts'
import { requireNonPracticeKey } from '../../../node/keys/files/practice.ts'
import { say } from '../base/diagnostics/message.ts'
import { Refusal } from '../base/diagnostics/refusal.ts'
import type { Reporter } from '../base/diagnostics/reporter.ts'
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
  const publicKey = publicKeyOf(privateKey)

  const other = office === 'registrar' ? 'administrator' : 'registrar'
  const holder = findHolder(genesis.everyone(other), publicKey)
  if (holder && !findHolder(genesis.everyone(office), publicKey))
    throw foreignKeyError(path, office, 'otherOffice', holder.name)

  const decided = holdersOf(genesis.at(Number.POSITIVE_INFINITY), office)
  const { name } = requireHolder(publicKey, path, [...genesis.everyone(office), ...decided], office)
  if (genesis.nameOf(office, publicKey) === undefined)
    throw new Refusal(`unknown-${office}`, say.connection.notInOffice({ name }))
  if (!findHolder(holdersOf(genesis.next, office), publicKey))
    throw foreignKeyError(path, office, 'removed', name)

  return { ...connection, ...waiting, genesis, key: { publicKey, privateKey }, keyFile: path }
}

/** Loads an unencrypted private key and finds the party that it belongs to. */
export async function loadPartyKey(
  path: string,
  parties: readonly Party[],
  office: SigningOffice,
): Promise<{ readonly party: Party; readonly privateKey: Uint8Array }> {
  const privateKey = await loadKey(path, office)
  return { party: requireHolder(publicKeyOf(privateKey), path, parties, office), privateKey }
}

/**
 * Finds the party that a key belongs to. `path` is the key's file, and is used only in the error
 * message.
 */
function requireHolder(
  publicKey: Uint8Array,
  path: string,
  parties: readonly Party[],
  office: SigningOffice,
): Party {
  const party = findHolder(parties, publicKey)
  if (party) return party
  throw foreignKeyError(path, office, 'unknown', toHex(publicKey))
}

function findHolder(parties: readonly Party[], publicKey: Uint8Array): Party | undefined {
  return parties.find((party) => equalBytes(party.publicKey, publicKey))
}

/** `holder` is the name of the key's holder, or the public key if it has none. */
function foreignKeyError(
  path: string,
  office: SigningOffice,
  cause: 'otherOffice' | 'removed' | 'unknown',
  holder: string,
): Refusal {
  const message = say.connection.foreignKey({ path, office, cause, holder })
  return new Refusal(`unknown-${office}`, message, cause === 'removed' ? 'name-successor' : undefined)
}

/** Signs a transaction with the officer's key. */
export function signAs(
  { trust, key }: Pick<SigningSession, 'trust' | 'key'>,
  body: Parameters<typeof signTransaction>[1],
): Transaction {
  return signTransaction(trust.networkId, body, key.privateKey)
}

/** Waits until an election's record satisfies `isDone`, or else until the election exists. */
export function awaitElection(
  { client, timeoutS }: Pick<SigningSession, 'client' | 'timeoutS'>,
  uuid: string,
  isDone: (record: ElectionRecord) => boolean = () => true,
): Promise<CertifiedElection> {
  return client.waitFor(uuid, isDone, timeoutS * 1000)
}
