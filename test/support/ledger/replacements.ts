/** Gives the further ballots of test voters their replacements, as a device does after it has looked. */
import { toHex, utf8 } from '../../../core/base/bytes.ts'
import { deriveScalar } from '../../../core/crypto/hash.ts'
import { signReplacement } from '../../../core/election/ballots/replacement.ts'
import { publicCredential } from '../../../core/election/voters/credentials.ts'
import { applies } from '../../../core/ledger/protocol-version.ts'
import { areElectionListsEvicted } from '../../../core/ledger/state/eviction.ts'
import { ballotThatCounts, electionRecord, type State } from '../../../core/ledger/state/state.ts'
import type { Transaction } from '../../../core/ledger/transactions/transaction.ts'
import { seededRandom } from '../basics/parties.ts'

/** Returns the secret exponent of a test voter's credential. */
export function secretOf(voter: number): bigint {
  return deriveScalar(utf8(`voter ${voter}`), 'test')
}

/** Maximum number of test voters among whom a credential is searched. */
const SEARCHED_VOTERS = 512
const secrets = new Map<string, bigint>()

function secretBehind(credential: Uint8Array): bigint | undefined {
  while (!secrets.has(toHex(credential)) && secrets.size < SEARCHED_VOTERS) {
    const secret = secretOf(secrets.size)
    secrets.set(toHex(publicCredential(secret)), secret)
  }
  return secrets.get(toHex(credential))
}

/**
 * Makes a ballot name the one that counts in `state`. Returns any other transaction as it is, and also a
 * ballot that needs no name or has one. `secret` is needed unless the voter is one of {@link secretOf}.
 */
export function named(state: State, transaction: Transaction, secret?: bigint): Transaction {
  if (transaction.kind !== 'ballot' || transaction.replacement !== undefined) return transaction
  const { ballot } = transaction
  if (areElectionListsEvicted(state, ballot.uuid)) return transaction
  const replaced = ballotThatCounts(state, ballot.uuid, ballot.credential)
  if (replaced === undefined || !applies('replacements', electionRecord(state, ballot.uuid)!))
    return transaction
  const key = secret ?? secretBehind(ballot.credential)
  if (key === undefined) return transaction
  const random = seededRandom(`replacement of ${toHex(replaced)} by ${ballot.signature.challenge}`)
  return { ...transaction, replacement: signReplacement(ballot, replaced, key, random) }
}
