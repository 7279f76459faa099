/** Reads an election together with the key ceremonies of the exchanges that it waits for. */
import { awaitedExchanges } from '../../core/ledger/trustee/awaited-tickets.ts'
import type { ExchangeCeremony } from '../../core/ledger/types.ts'
import { PsephosError } from '../error.ts'
import { type ChainReader, electionWithoutVotes, withVotes } from '../queries/certified-reads.ts'
import type { CertifiedElection } from '../types.ts'

/**
 * Reads an election, and the key ceremony of each exchange that the election is waiting for (see
 * `awaitedExchanges`). If an exchange cannot be read, the result has only the ceremonies read so far.
 */
export async function fetchWithExchanges(reader: ChainReader, uuid: string): Promise<CertifiedElection> {
  return withVotes(reader, await fetchWithoutVotes(reader, uuid))
}

/** Like {@link fetchWithExchanges}, but omits the decrypted rankings and grades of a large count. */
export async function fetchWithoutVotes(reader: ChainReader, uuid: string): Promise<CertifiedElection> {
  const read = await electionWithoutVotes(reader, uuid)
  const exchanges: ExchangeCeremony[] = []
  try {
    for (const exchange of awaitedExchanges(read.record)) {
      const { ceremony } = await electionWithoutVotes(reader, exchange.uuid)
      exchanges.push({ number: exchange.number, ceremony })
    }
  } catch (error) {
    if (!(error instanceof PsephosError)) throw error
  }
  return exchanges.length === 0 ? read : { ...read, exchanges }
}
