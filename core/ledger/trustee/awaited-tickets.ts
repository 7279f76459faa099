/** Finds the trustees that must still decrypt the tickets of voters who voted on paper. */

import { maxOf } from '../../base/collections.ts'
import { sortNumbers } from '../../base/lists.ts'
import { exchangeUuid } from '../../election/exchange/exchange.ts'
import { statusOf } from '../record/status.ts'
import { type MissingDecryptions, missingDecryptions } from '../record/trustees.ts'
import type { ElectionRecord, ElectionWithCeremony } from '../types.ts'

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
