/** Creates the ballots that voters' devices cast in an exchange (`exchange.ts`). */
import { assert } from '../../base/assert.ts'
import { equalBytes, toHex } from '../../base/bytes.ts'
import { precompute } from '../../crypto/group.ts'
import { decodePoint } from '../../crypto/points.ts'
import type { Random } from '../../crypto/random.ts'
import { signAnyBallot } from '../ballots/create-ballot.ts'
import { buildS0 } from '../homomorphic/proofs.ts'
import { encryptNumbers } from '../numbers/encrypt.ts'
import type { AnyBallot, AnyElection } from '../question-types.ts'
import { publicCredential } from '../voters/credentials.ts'
import { exchangeIn, NEUTRAL } from './exchange.ts'

/**
 * Creates the ballot by which a voter hands in a public credential. The ballot is signed with the secret of
 * the voter's ticket.
 */
export function createExchangeBallot(
  exchange: AnyElection,
  ticket: bigint,
  credential: Uint8Array,
  random: Random,
): AnyBallot {
  const { questions, uuid, hash: electionHash, fingerprint, publicKey } = exchange
  assert(exchangeIn(questions) !== undefined, 'only an exchange takes credentials')
  const point = decodePoint(credential)
  assert(point.ok && !equalBytes(credential, NEUTRAL), 'a device hands in a credential of its own')

  const ticketCredential = publicCredential(ticket)
  const answer = encryptNumbers(
    precompute(publicKey),
    buildS0(fingerprint, toHex(ticketCredential)),
    point.value,
    random,
  )
  return signAnyBallot(
    { uuid, electionHash, credential: ticketCredential, answers: [answer] },
    ticket,
    random,
  )
}
