/** Finds the exchanges of an election among the elections that a client has read. */
import type { AnyQuestion } from '../question-types.ts'
import { exchangeIn, exchangeUuidsWhile } from './exchange.ts'

/**
 * Finds the exchanges in a list of elections, and maps each exchange's uuid to its main election's uuid. The
 * list must be in the order in which the elections were drafted.
 *
 * An election counts as an exchange if its uuid is derived from the uuid of a later election by the same
 * administrator. From protocol version 4 on, the ledger ensures that it then really has the exchange question
 * for that later election. This function cannot tell which exchanges actually produced the roll; only the
 * main election's records show that.
 */
export function exchangesAmong(
  uuids: readonly string[],
  administrators: readonly string[] = [],
): ReadonlyMap<string, string> {
  const earlier = new Map<string, string | undefined>()
  const exchanges = new Map<string, string>()
  for (const [i, election] of uuids.entries()) {
    for (const uuid of exchangeUuidsWhile(election, (candidate) => earlier.has(candidate)))
      if (earlier.get(uuid) === administrators[i]) exchanges.set(uuid, election)
    earlier.set(election, administrators[i])
  }
  return exchanges
}

interface ListOfElections {
  readonly elections: readonly { readonly uuid: string; readonly phase: string }[]
  readonly administrators: readonly string[]
  readonly hasSafeguards: boolean
}

/** Maximum number of elections whose questions are fetched at the same time. */
const READS_AT_ONCE = 4

/**
 * Like {@link exchangesAmong}, but also safe on networks with a protocol version below 4. There, an
 * administrator could keep an ordinary election out of election lists, by drafting a second election that
 * makes the first look like its exchange. On such a network, this function therefore fetches and checks the
 * questions of each frozen or open exchange. If `questionsOf` returns undefined, the remaining exchanges are
 * accepted unchecked, so that an unresponsive network causes only one timeout.
 */
export async function checkedExchangesAmong(
  { elections, administrators, hasSafeguards }: ListOfElections,
  questionsOf: (uuid: string) => Promise<readonly AnyQuestion[] | undefined>,
): Promise<ReadonlyMap<string, string>> {
  const uuids = elections.map(({ uuid }) => uuid)
  const exchanges = new Map(exchangesAmong(uuids, administrators))
  if (hasSafeguards) return exchanges

  const due = elections.filter(({ uuid, phase }) => exchanges.has(uuid) && ['frozen', 'open'].includes(phase))
  while (due.length > 0) {
    const batch = due.splice(0, READS_AT_ONCE)
    const fetched = await Promise.all(batch.map(({ uuid }) => questionsOf(uuid)))
    for (const [i, { uuid }] of batch.entries()) {
      const questions = fetched[i]
      if (questions !== undefined && exchangeIn(questions)?.election !== exchanges.get(uuid))
        exchanges.delete(uuid)
    }
    if (fetched.includes(undefined)) break
  }
  return exchanges
}
