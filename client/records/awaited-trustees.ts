/**
 * Finds the trustees that an election waits for after it has closed, including trustees that must decrypt the
 * tickets of voters who voted on paper.
 */

import { maxOf, sortNumbers } from '../../core/base/index.ts'
import { exchangeUuid } from '../../core/election/internal.ts'
import {
  type ElectionRecord,
  type ElectionWithCeremony,
  type ExchangeCeremony,
  type MissingDecryptions,
  missingDecryptions,
  statusOf,
} from '../../core/ledger/index.ts'
import { PsephosError } from '../error.ts'
import { type ChainReader, electionWithoutVotes, withVotes } from '../queries/certified-reads.ts'
import type { CertifiedElection } from '../types.ts'

/**
 * Lists the exchanges in which the trustees still have to decrypt a batch of tickets. These tickets belong to
 * voters who voted on paper. The election cannot be tallied until the batches are decrypted.
 */
export function awaitedExchanges(
  record: ElectionRecord,
): readonly { readonly number: number; readonly uuid: string }[] {
  return awaitedBatches(record).map(({ exchange }) => ({
    number: exchange,
    uuid: exchangeUuid(record.draft.uuid, exchange),
  }))
}

function awaitedBatches(record: ElectionRecord): NonNullable<ElectionRecord['tickets']>['open'] {
  return statusOf(record) === 'sorting' ? (record.tickets?.open ?? []) : []
}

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

/** The next step of an unfinished batch of tickets, and the trustees that the step needs. */
export interface TicketStep extends MissingDecryptions {
  readonly step: 'shuffle' | 'decrypt'
}

/**
 * Returns the next step of each unfinished batch of tickets, and the positions of the trustees that the step
 * needs.
 *
 * An exchange has the same trustees as its election, but runs its own key ceremony, which may have excluded
 * different trustees. So if the exchange's ceremony is unknown, the result says only how many non-mandatory
 * trustees are needed, not which ones.
 */
export function ticketSteps({ record, ceremony, exchanges }: ElectionWithCeremony): readonly TicketStep[] {
  const { draft } = record
  return awaitedBatches(record).map((batch) => {
    const known = exchanges?.find(({ number }) => number === batch.exchange)?.ceremony
    const missing = (contributions: readonly { readonly owner: number }[]): MissingDecryptions => {
      if (known !== undefined) return missingDecryptions({ draft, decryptions: contributions }, known)
      // A mandatory trustee has the same `owner` number (its position in Belenios' list) in every ceremony.
      const byMandatory = contributions.filter(({ owner }) => owner <= draft.mandatoryTrustees.length)
      const { mandatory, needed } = missingDecryptions({ draft, decryptions: byMandatory }, ceremony)
      return {
        mandatory,
        members: [],
        needed: Math.max(0, needed - (contributions.length - byMandatory.length)),
      }
    }

    const shufflers = missing(batch.shuffles)
    return shufflers.mandatory.length + shufflers.needed > 0
      ? { step: 'shuffle', ...shufflers }
      : { step: 'decrypt', ...missing(batch.decryptions) }
  })
}

/**
 * Returns the trustees that any unfinished batch of tickets waits for. `needed` is the highest number of
 * trustees that a single batch needs.
 */
export function missingForTickets(election: ElectionWithCeremony): MissingDecryptions {
  const steps = ticketSteps(election)

  return {
    mandatory: sortNumbers(new Set(steps.flatMap(({ mandatory }) => mandatory))),
    members: sortNumbers(new Set(steps.flatMap(({ members }) => members))),
    needed: maxOf(steps, ({ needed }) => needed, 0),
  }
}
