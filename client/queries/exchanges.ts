/**
 * Reads the certified, complete list of an election's valid exchanges. `core/ledger/record/exchange.ts`
 * defines which exchanges are valid.
 */

import { countFrom, mapAsync } from '../../core/base/lists.ts'
import { type ExchangeTerms, exchangeIn, exchangeUuid } from '../../core/election/exchange/exchange.ts'
import { countingExchanges, isDraftedAfter } from '../../core/ledger/record/exchange.ts'
import type { ElectionDraft } from '../../core/ledger/types.ts'
import { unlessUnknown } from '../error.ts'
import { ELECTORATES_AT_ONCE, EXCHANGES_MAX } from '../limits.ts'
import type { CertifiedElection } from '../types.ts'
import { type ChainReader, electionWithoutVotes } from './certified-reads.ts'

/**
 * A certified exchange. An exchange is stored as an election, and the question of that election holds its
 * parameters.
 */
export interface CertifiedExchange extends ExchangeTerms {
  readonly read: CertifiedElection
}

/** Reads the exchanges of an election, in order of their numbers. Empty if the election uses no exchange. */
export async function readExchanges(
  reader: ChainReader,
  election: CertifiedElection,
): Promise<readonly CertifiedExchange[]> {
  const numbered = await readNumbered(reader, election)
  return countingExchanges(election.record, numbered).map(({ found, ...stated }) => ({
    ...stated,
    read: found,
  }))
}

/** Reads an election's exchanges by number, until one is missing or was drafted after the election. */
async function readNumbered(
  reader: ChainReader,
  { record }: CertifiedElection,
): Promise<readonly CertifiedElection[]> {
  const { uuid } = record.draft
  const exchanges: CertifiedElection[] = []
  // The first request asks for only one exchange, because most elections have no exchange.
  for (let from = 0, count = 1; from < EXCHANGES_MAX; from += count, count = ELECTORATES_AT_ONCE) {
    const numbers = countFrom(from, count)
    const reads = await mapAsync(numbers, (number) =>
      unlessUnknown(electionWithoutVotes(reader, exchangeUuid(uuid, number))),
    )
    for (const read of reads) {
      if (read === undefined || isDraftedAfter(read.record, record)) return exchanges
      exchanges.push(read)
    }
  }
  return exchanges
}

/**
 * If the election is an exchange, returns a sentence that says that nobody votes in it. Otherwise returns
 * undefined.
 */
export function noVoteText({
  uuid,
  questions,
}: Pick<ElectionDraft, 'uuid' | 'questions'>): string | undefined {
  const exchange = exchangeIn(questions)
  return (
    exchange &&
    `nobody votes in ${uuid}: it exchanges credentials for election ${exchange.election}. ` +
      'Vote there, with the credential that your device made'
  )
}
