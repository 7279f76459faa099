/**
 * Lets a voter enrol with a letter instead of a log-in. The letter contains a ticket's private code. The
 * voter's device generates a new credential and exchanges the ticket for it, so not even the people who
 * printed the letter learn who votes. If the exchange is abandoned, the same letter is valid for the reserve
 * exchange.
 */

import { isoTime } from '../../core/base/iso-time.ts'
import { createExchangeBallot } from '../../core/election/exchange/ballot.ts'
import { exchangeIn, isReserveOf } from '../../core/election/exchange/exchange.ts'
import {
  createCredential,
  credentialSecret,
  publicCredential,
} from '../../core/election/voters/credentials.ts'
import { countedBallotIn } from '../../core/ledger/proofs/verify-proofs.ts'
import { electionOf } from '../../core/ledger/record/belenios-election.ts'
import { exchangeFault } from '../../core/ledger/record/exchange.ts'
import { hasEndedWithoutResult, isUpcoming, takesBallots } from '../../core/ledger/record/status.ts'
import type { PreparedExchange } from '../api.ts'
import { PsephosError } from '../error.ts'
import { electionWithoutVotes, readBallot, requireElection } from '../queries/certified-reads.ts'
import { readExchanges } from '../queries/exchanges.ts'
import type { CertifiedElection } from '../types.ts'
import { castBallot, type VotingReader } from '../voting/cast.ts'
import { credentialOf } from '../voting/prepare.ts'
import { prepareReplacement, timeLookUp } from '../voting/replacement.ts'

/**
 * Creates a new credential, and a ballot that exchanges the letter's ticket for that credential. `uuid` is
 * the exchange's id, and `typed` is the code that the voter typed in from the letter.
 */
export async function prepareExchange(
  reader: VotingReader,
  uuid: string,
  typed: string,
): Promise<PreparedExchange> {
  credentialOf(uuid, typed)
  const isPrompt = timeLookUp(reader)
  const { read, election } = await readOpenExchange(reader, uuid)
  const { record, time } = read
  const { uuid: exchangeUuid, closesAt } = record.draft

  const { secret, credential: ticket } = credentialOf(exchangeUuid, typed)
  const { counting } = requireElection(
    exchangeUuid,
    await readBallot(reader, { uuid: exchangeUuid, credential: ticket }),
  )
  if (counting === undefined)
    throw new PsephosError(
      'unknown-credential',
      `this code is not on the roll of exchange ${exchangeUuid}. Compare it with your letter again: capital and small letters differ`,
    )
  const { ballotId, isStruckOff } = countedBallotIn(counting)
  if (isStruckOff)
    throw new PsephosError(
      'struck-off',
      'the registrars recorded that you voted on paper, so this letter is void',
    )

  const { uuid: electionUuid } = election.record.draft
  const credential = createCredential(reader.random)
  const point = publicCredential(credentialSecret(electionUuid, credential))
  const belenios = electionOf(record)
  if (belenios === undefined)
    throw new PsephosError('untrusted-answer', 'the record of an open exchange has no key')

  const nameBallot = prepareReplacement(
    reader,
    { record, counting: ballotId, isPrompt: isPrompt() },
    secret,
    () => ({
      ballot: createExchangeBallot(belenios, secret, point, reader.random),
    }),
  )

  return {
    exchange: exchangeUuid,
    election: electionUuid,
    credential,
    closesAt,
    wasExchanged: ballotId !== undefined,
    cast: (timeoutMs, options = {}) =>
      castBallot(
        reader,
        { ...nameBallot(options), credential: ticket, closesAt, closing: closesAt, time, timeoutMs },
        options,
      ),
  }
}

/**
 * Reads an exchange and the election that it belongs to. If the exchange was abandoned, reads its reserve
 * exchange instead. Throws if tickets cannot be exchanged now.
 */
async function readOpenExchange(
  reader: VotingReader,
  uuid: string,
): Promise<{ readonly read: CertifiedElection; readonly election: CertifiedElection }> {
  const first = await electionWithoutVotes(reader, uuid)
  const stated = exchangeIn(first.record.draft.questions)
  if (stated === undefined) {
    const advice =
      (await readExchanges(reader, first)).length > 0
        ? 'give the id of the exchange, which is in your letter'
        : 'vote with your letter, and exchange nothing'
    throw new PsephosError('exchange-invalid', `${uuid} is an election and no exchange: ${advice}`)
  }

  const election = await electionWithoutVotes(reader, stated.election)
  const exchanges = await readExchanges(reader, election)
  const fault = exchanges.some((exchange) => exchange.read.record.draft.uuid === uuid)
    ? undefined
    : (exchangeFault(first.record, election.record) ?? 'it does not count for its election')
  if (fault !== undefined)
    throw new PsephosError(
      'exchange-invalid',
      `exchange ${uuid} would not hide who votes: ${fault}. Do not use it; tell a registrar`,
    )

  const isAbandoned = hasEndedWithoutResult(first.record)
  const reserve = isAbandoned ? exchanges.find((exchange) => isReserveOf(exchange, stated)) : undefined
  const read = reserve?.read ?? first
  const error = explainNotOpen(read, election)
  if (error !== undefined) throw new PsephosError('not-open', error)
  return { read, election }
}

/**
 * Returns a message that says why a letter's ticket cannot be exchanged now, and what the voter can still do.
 * Returns undefined if the ticket can be exchanged.
 */
function explainNotOpen({ record }: CertifiedElection, election: CertifiedElection): string | undefined {
  const { draft, reason = 'no reason is given' } = record
  const { uuid, opensAt } = election.record.draft
  if (takesBallots(record)) return undefined
  if (isUpcoming(record))
    return `letters can be exchanged from ${isoTime(draft.opensAt)} to ${isoTime(draft.closesAt)}; come back then`
  if (hasEndedWithoutResult(record))
    return `the exchange was abandoned (${reason}), so this letter is void. Ask the registrars: they send a new one, or say how you can vote`
  return (
    `letters could be exchanged until ${isoTime(draft.closesAt)}. ` +
    'If you have exchanged yours, vote with the credential that your device has stored, ' +
    `in election ${uuid} from ${isoTime(opensAt)} on. If not, ask the registrars whether you can vote on paper`
  )
}
