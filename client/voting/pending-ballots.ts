/**
 * Stores each signed ballot that was sent to a peer, until the ballot is seen on the board or its election is
 * over.
 *
 * A ballot is stored with its replacement, so that it can be sent again without the voting code. `cast.ts`
 * says what happens to it if the voter casts another one.
 *
 * A stored ballot contains only what the chain shows. It has no readable answers and no part of the private
 * credential.
 */
import { bigEndian, concat, toBigEndian, toHex } from '../../core/base/bytes.ts'
import { ballotId } from '../../core/election/ballots/tracker.ts'
import type { AnyBallot } from '../../core/election/question-types.ts'
import { decodeTransaction, encodeTransaction } from '../../core/ledger/transactions/transaction-ssz.ts'
import { PENDING_BALLOTS_MAX } from '../limits.ts'
import type { BallotStore } from './ballot-store.ts'
import type { SignedBallot } from './signed-ballot.ts'

/** The ballots that this device has sent to one network and that might still become final. */
export interface PendingBallots {
  /** Returns the stored ballots of one public credential or, without an argument, of all credentials. */
  of(credential?: Uint8Array): Promise<readonly SignedBallot[]>
  /** Keeps a ballot until {@link remove}, or until its election has closed. */
  add(signed: SignedBallot, closesAt: number): Promise<void>
  remove(ballot: AnyBallot): Promise<void>
  /** Removes the ballots of elections whose closing time is at or before `time`. Pass the time of a block. */
  removeClosed(time: number): Promise<void>
}

const TIME_BYTES = 8

/**
 * Returns a view of one network's ballots in `store`. The same store can also hold ballots of other networks.
 */
export function pendingBallots(store: BallotStore, networkId: Uint8Array): PendingBallots {
  const network = toHex(networkId).slice(0, 16)
  const prefixOf = (credential: Uint8Array): string => `${network}-${toHex(credential)}-`
  const nameOf = (ballot: AnyBallot): string =>
    `${prefixOf(ballot.credential)}${toHex(ballotId(ballot)).slice(0, 32)}`

  return {
    of: async (credential) => {
      const prefix = credential === undefined ? `${network}-` : prefixOf(credential)
      const entries = await store.entries(prefix, PENDING_BALLOTS_MAX)
      // Skip an entry that does not decode as a ballot: it could never become final.
      return entries.flatMap(([, value]) => {
        const transaction = decodeTransaction(value.subarray(TIME_BYTES))
        if (!transaction.ok || transaction.value.kind !== 'ballot') return []
        const { kind: _, ...signed } = transaction.value
        return [signed]
      })
    },
    add: (signed, closesAt) =>
      store.put(
        nameOf(signed.ballot),
        concat(toBigEndian(BigInt(closesAt), TIME_BYTES), encodeTransaction({ kind: 'ballot', ...signed })),
      ),
    remove: (ballot) => store.remove(nameOf(ballot)),
    removeClosed: async (time) => {
      for (const [name, value] of await store.entries(`${network}-`, PENDING_BALLOTS_MAX))
        if (bigEndian(value.subarray(0, TIME_BYTES)) <= BigInt(time)) await store.remove(name)
    },
  }
}
