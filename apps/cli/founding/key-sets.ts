/** Reads what the network says about a home's key sets, for `psephos keys rotate` and `retire`. */
import { equalBytes, toHex } from '../../../core/base/bytes.ts'
import { publicKeyOf } from '../../../core/crypto/signatures.ts'
import type { OpenMotion } from '../../../core/ledger/state/governance-ssz.ts'
import { cardPath, readHome } from '../../../node/home/home.ts'
import { deleteTemporaryKeyFiles, withKeyFilesLock } from '../../../node/home/key-lock.ts'
import { judgeKey, type KeyStanding } from '../../../node/home/key-standing.ts'
import { type Home, loadHomeWithKeys } from '../../../node/keys/files/home-keys.ts'
import { memoizePassphraseProvider, type PassphraseProvider } from '../../../node/keys/files/key-files.ts'
import { handOverKeySets } from '../../../node/keys/hand-over.ts'
import type { KeySet } from '../../../node/keys/key-set.ts'
import { deriveTrusteePublicKey } from '../../../node/keys/trustee-secrets.ts'
import { openDecryptionRecords } from '../../../node/safety/trustee-decryptions.ts'
import { OfficeError } from '../../office/base/error.ts'
import type { NetworkConnection } from '../../office/network/connection.ts'
import { fetchChainView } from '../../office/trustee/chain-view.ts'
import { type KeyNeed, listKeyNeeds } from '../../office/trustee/forget-plan.ts'
import { withNetwork } from '../connect.ts'
import type { CommandContext, PromptOptions } from '../context.ts'
import { type DecideOptions, type GovernanceState, readGovernanceState } from '../governance/decisions.ts'
import { homePassphrase } from '../setup/stored-passphrase.ts'
import { readCard } from './genesis.ts'

/** How long unused keys serve for a further motion. Older ones may have been stolen with the keys in use. */
export const FRESH_KEYS_MS = 3_600_000
/** How long a command waits for the running node to take its keys. */
const MAX_HAND_OVER_MS = 30_000

export interface KeySetsOptions extends DecideOptions, PromptOptions {
  readonly home: string
}

export interface JudgedKeySet {
  readonly number: number
  readonly keys: KeySet
  /** The public keys. */
  readonly validator: Uint8Array | undefined
  readonly trustee: Uint8Array | undefined
  readonly standing: KeyStanding
  /** When a rotation made the set. 0 for the first set. */
  readonly madeAt: number
}

export interface OpenedKeySets<Options = KeySetsOptions> {
  readonly options: Options
  readonly context: CommandContext
  readonly home: Home
  readonly ask: PassphraseProvider
  readonly connection: NetworkConnection
  readonly state: GovernanceState
  /** The oldest first. */
  readonly sets: readonly JudgedKeySet[]
}

/** Locks and opens a home's keys, tidies up after a killed command, and runs `use` with a certified state. */
export async function withKeySets<Options extends KeySetsOptions>(
  options: Options,
  context: CommandContext,
  use: (opened: OpenedKeySets<Options>) => Promise<void>,
): Promise<void> {
  const { directory } = await readHome(options.home)
  const ask = memoizePassphraseProvider(homePassphrase(options, context))
  await withKeyFilesLock(directory, async () => {
    const home = await loadHomeWithKeys(directory, ask)
    await deleteTemporaryKeyFiles(directory)
    await withNetwork(options, context, async (connection) => {
      const state = await readGovernanceState(connection)
      const sets: JudgedKeySet[] = []
      for (const [number, keys] of [[0, home.keys] as const, ...(home.keys.later ?? [])]) {
        const madeAt = number === 0 ? 0 : Date.parse((await readCard(cardPath(directory, number))).made)
        sets.push(judgeKeySet({ number, keys, madeAt }, state))
      }
      await use({ options, context, home, ask, connection, state, sets })
    })
  })
}

export function judgeKeySet(
  set: Pick<JudgedKeySet, 'number' | 'keys' | 'madeAt'>,
  { network, read }: GovernanceState,
  motions: readonly OpenMotion[] = read.governance.motions,
): JudgedKeySet {
  const validator = set.keys.validator && publicKeyOf(set.keys.validator)
  const trustee = set.keys.trusteeSeed && deriveTrusteePublicKey(set.keys.trusteeSeed)
  const standing = validator && judgeKey(validator, network, read.height, motions)
  return { ...set, validator, trustee, standing: standing ?? { is: 'former' } }
}

export function isSameKey(first: Uint8Array | undefined, second: Uint8Array | undefined): boolean {
  return first !== undefined && second !== undefined && equalBytes(first, second)
}

/** Gives the running node these sets in place of its present ones. Returns whether it has taken them. */
export function handOver({ home, options }: OpenedKeySets, sets: readonly JudgedKeySet[]): Promise<boolean> {
  return handOverKeySets(
    home,
    sets.map(({ keys }) => keys),
    Math.min(1000 * options.timeout, MAX_HAND_OVER_MS),
  )
}

/** Lists the elections that need a trustee's key. `giveUp` has the ids of those that will never be held. */
export async function fetchKeyNeeds(
  { connection: { client }, home, context }: Pick<OpenedKeySets, 'connection' | 'home' | 'context'>,
  trustee: Uint8Array,
  giveUp: readonly string[] = [],
): Promise<readonly KeyNeed[]> {
  const own = { network: toHex(home.networkId), trustee: toHex(trustee) }
  const recorded = await openDecryptionRecords(home.directory).loadCeremonyElectionUuids(own)
  return listKeyNeeds(trustee, await fetchChainView(client, context), { giveUp, recorded })
}

/** Fails if a change that is no rotation would shut a trustee out of a key ceremony. `remedy` is for urgent cases. */
export function requireNoCeremony(needs: readonly KeyNeed[], remedy: string): void {
  const ceremony = needs.find(({ isCeremony }) => isCeremony)
  if (ceremony === undefined) return
  throw new OfficeError(
    'key-needed',
    `the election ${ceremony.text}, and the old key could take no part after the change. Wait for it. ` +
      `If the keys must go all the same, ${remedy}`,
  )
}

export function unknownValidator(home: string): OfficeError {
  return new OfficeError('unknown-validator', `${home} is not the home of a validator of this network`)
}
