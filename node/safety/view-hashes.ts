/**
 * Hashes the data that a trustee is shown; such a hash is called a "view". A faulty quorum can certify
 * different contents for the same election. So whenever a trustee stores an answer, a cached value or the
 * result of a check, it uses the hash of the input data as the key.
 */

import { concat, toHex } from '../../core/base/bytes.ts'
import { memoize } from '../../core/base/memoize.ts'
import { sha256Hex } from '../../core/base/sha256.ts'
import { sha256 } from '../../core/crypto/hash.ts'
import { applies } from '../../core/ledger/protocol-version.ts'
import { isDraft } from '../../core/ledger/record/status.ts'
import { ownerOf } from '../../core/ledger/record/trustees.ts'
import { encodeTransaction } from '../../core/ledger/transactions/transaction-ssz.ts'
import type {
  Ceremony,
  ElectionDraft,
  ElectionRecord,
  ElectionWithCeremony,
  Publication,
} from '../../core/ledger/types.ts'

/**
 * Caches each draft's hash by network and administrator, because drafts are large and their hashes are needed
 * after every block.
 */
const hashCacheOf = memoize((_: ElectionDraft) => new Map<string, Uint8Array>())

/**
 * Returns the SHA-256 of the network id and of the transaction that submitted the draft. The transaction's
 * signature is replaced by zeros, because an election's record does not contain the signature.
 */
export function hashDraft(
  networkId: Uint8Array,
  { draft, administrator }: Pick<ElectionRecord, 'draft' | 'administrator'>,
): Uint8Array {
  return hashCacheOf(draft).getOrInsertComputed(`${toHex(networkId)}/${toHex(administrator)}`, () => {
    const bytes = encodeTransaction({ kind: 'draft', draft, administrator, signature: new Uint8Array(64) })
    return sha256(concat(networkId, bytes))
  })
}

/**
 * Caches a pure function of an election until its record or ceremony changes. A trustee reads all its
 * elections after each block, and a block changes few of them.
 */
export function memoizeByElection<V>(
  compute: (election: ElectionWithCeremony) => V,
): (election: ElectionWithCeremony) => V {
  const results = new WeakMap<ElectionRecord, { readonly ceremony: Ceremony; readonly value: V }>()
  return ({ record, ceremony }) => {
    const known = results.get(record)
    if (known?.ceremony === ceremony) return known.value
    const value = compute({ record, ceremony })
    results.set(record, { ceremony, value })
    return value
  }
}

type Value = Uint8Array | string | number | bigint | boolean | undefined | readonly Value[]

/** Hashes values, which may be nested lists, and returns the hash in hexadecimal. */
export function hashValuesToHex(...values: readonly Value[]): string {
  return sha256Hex(JSON.stringify(toJsonValue(values)))
}

function toJsonValue(value: Value): unknown {
  if (value instanceof Uint8Array) return toHex(value)
  if (typeof value === 'object') return value.map(toJsonValue)
  return typeof value === 'bigint' ? String(value) : value
}

/**
 * Returns, for each kind of duty, a hash of the data that was published in the ceremony's preceding steps.
 * The data of the duty's own step is left out, because other trustees are still adding to it while this
 * trustee acts.
 */
const hashPrecedingSteps = memoize(
  ({ attempt, members, mandatory }: Ceremony): Record<TrusteeDuty['kind'], string> => {
    const certificate = hashValuesToHex(
      attempt,
      mandatory.length,
      members.map(({ place }) => place),
    )
    const commitment = hashValuesToHex(
      certificate,
      members.map((member) => member.certificate),
    )
    const dealing = hashValuesToHex(
      commitment,
      [...mandatory, ...members].map((trustee) => trustee.commitment),
    )
    const share = hashValuesToHex(
      dealing,
      mandatory.map(({ key }) => key),
      members.map(({ dealing }) => [dealing?.polynomial, dealing?.sharesRoot]),
    )
    return { certificate, commitment, dealing, key: dealing, share, shuffle: share, decryption: share }
  },
)

/** Hashes the draft and all steps of the ceremony that come before a duty. */
export function hashCeremonyStepInputs(
  networkId: Uint8Array,
  kind: TrusteeDuty['kind'],
  { record, ceremony }: ElectionWithCeremony,
): string {
  return hashValuesToHex(hashDraft(networkId, record), hashPrecedingSteps(ceremony)[kind])
}

/**
 * Hashes everything that the check of a tally depends on. Omits the hash of the bulletin board's last entry,
 * because each partial decryption adds an entry.
 */
export function hashTallyCheckInputs(networkId: Uint8Array, election: ElectionWithCeremony): string {
  return tallyViews(networkId)(election)
}

const tallyViews = memoize((networkId: Uint8Array) =>
  memoizeByElection((election) => computeTallyCheckHash(networkId, election)),
)

function computeTallyCheckHash(networkId: Uint8Array, election: ElectionWithCeremony): string {
  const {
    safeguards,
    electionKey,
    electionHash,
    roll,
    ballots,
    ballotsRoot,
    voted,
    votedWeight,
    tally,
    mixing,
  } = election.record
  return hashValuesToHex(
    hashCeremonyStepInputs(networkId, 'decryption', election),
    [electionKey, electionHash, roll?.hash],
    [ballots, ballotsRoot, voted, votedWeight, tally && tallyHash(tally)],
    // Omit step numbers that are 0. The upgrade to protocol version 4 assigns step 0 to existing shuffles,
    // and that upgrade must not change this hash.
    safeguards?.shuffleSteps.flatMap(({ owner, step }) => (step === 0 ? [] : [owner, step])) ?? [],
    mixing && [
      mixing.turn === 0,
      mixing.shuffles.map(({ owner, hash, signature }) => [owner, hash, signature]),
    ],
  )
}

/**
 * Hashes the inputs of a duty's work. Omits whose turn it is to shuffle and the trustee's step counter, so
 * that finished work stays usable when these values change.
 */
export function hashDutyInputs(
  networkId: Uint8Array,
  { kind, index }: TrusteeDuty,
  election: ElectionWithCeremony,
): string {
  const { record, ceremony } = election
  if (isDraft(record)) return hashValuesToHex(kind, hashCeremonyStepInputs(networkId, kind, election))

  // Include how often the ledger has rejected this work as false, so that the trustee makes it anew after
  // each rejection.
  const owner = ownerOf(record.draft, ceremony, index)
  const fault = record.mixing?.faults.find((entry) => entry.owner === owner && entry.kind === `false-${kind}`)

  // If the upgrade to protocol version 4 adds `safeguards`, an unfinished decryption must be redone, because
  // version 4 requires a proof for the decryption factors.
  const needsProof = kind === 'decryption' && applies('factorProofs', record)
  return hashValuesToHex(kind, hashTallyCheckInputs(networkId, election), fault?.times, needsProof)
}

const tallyHash = memoize((tally: Uint8Array) => sha256(tally))

export interface TrusteeDuty {
  readonly kind: 'key' | 'certificate' | 'commitment' | 'dealing' | 'share' | 'shuffle' | 'decryption'
  /** The trustee's index among the trustees of the election's draft. */
  readonly index: number
  /**
   * Present if the election's ballots are shuffled before decryption. `shuffles` is the number of shuffles so
   * far. `before` describes the parts of this trustee's shuffle or decryption that are already final.
   */
  readonly mixing?: { readonly shuffles: number; readonly before: Publication | undefined }
}
