/**
 * Verifies the batches of tickets that trustees have decrypted ("opened") to strike off voters who voted on
 * paper (`core/ledger/tickets/ticket-batches.ts`). This check does not rely on the validators. It verifies
 * that:
 * - each ticket is on the signed lists of enough registrars,
 * - the ticket's owner signed the ballot that was cast with the ticket in the exchange, and
 * - the trustees signed each shuffle and decryption.
 */

import { fromHex, toHex } from '../../core/base/bytes.ts'
import { batchesOf, setOf } from '../../core/base/collections.ts'
import { mapAsync } from '../../core/base/lists.ts'
import { groupOf, isReserveOf } from '../../core/election/exchange/exchange.ts'
import type { AnyBallot } from '../../core/election/question-types.ts'
import { isStrikeOffAct } from '../../core/ledger/record/requests-ssz.ts'
import { hasEndedWithoutResult, hasResult } from '../../core/ledger/record/status.ts'
import {
  listStruckTickets,
  provenCiphertexts,
  provenCredentials,
  strikesWeight,
} from '../../core/ledger/tickets/ticket-evidence.ts'
import type { Transaction, TransactionOf } from '../../core/ledger/transactions/transaction.ts'
import { PsephosError } from '../error.ts'
import { readCounting, readVoter } from '../queries/ballots.ts'
import { type ChainReader, requireUndisposed } from '../queries/certified-reads.ts'
import { type CertifiedExchange, readExchanges } from '../queries/exchanges.ts'
import { readTransaction } from '../queries/transactions.ts'
import { signatureIn } from './registrars.ts'
import { madeStrikes } from './strikes.ts'
import type { ElectionRecords, RecordedAct } from './types.ts'

/** Maximum number of requests that are sent to peers in parallel. */
const MAX_PARALLEL_REQUESTS = 8

/**
 * Returns the credentials, in hexadecimal, that were struck off when the trustees decrypted the tickets of
 * voters who voted on paper. Throws `urn-wrong` if a signature is missing or a proof fails.
 */
export async function readOpened(
  reader: ChainReader,
  history: Pick<ElectionRecords, 'read' | 'genesis' | 'acts'>,
): Promise<ReadonlySet<string>> {
  const { read: election, acts } = history
  requireUndisposed(election.record)
  const { uuid } = election.record.draft
  const exchanges = await readExchanges(reader, election)
  const listActs = acts.filter(({ by, tickets }) => by?.office === 'registrar' && tickets !== undefined)
  const lists = await fetchTransactions(reader, listActs, 'ticketStrike', 'request')
  const listOf = new Map(listActs.map((act, i) => [act, signatureIn(lists[i]!, uuid).act]))
  const struck = madeStrikes(election.record, history, (act) => {
    const list = listOf.get(act)
    return list && isStrikeOffAct(list) ? list.voters.map(toHex) : undefined
  })

  const opened = new Set<string>()
  const tickets = new Set<string>()
  const isOpen = new Set(election.record.tickets?.open.map(({ number }) => number))
  const batches = new Set(
    acts.flatMap(({ batch }) => (batch === undefined || isOpen.has(batch) ? [] : [batch])),
  )
  for (const batch of batches) {
    const actsOfKind = (kind: RecordedAct['kind']): readonly RecordedAct[] =>
      acts.filter((act) => act.batch === batch && act.kind === kind)
    const shuffles = await fetchTransactions(reader, actsOfKind('ticketShuffle'), 'ticketShuffle')
    const decryptions = await fetchTransactions(reader, actsOfKind('ticketDecryption'), 'ticketDecryption')

    const named = shuffles[0]?.tickets ?? []
    for (const ticket of named.map(toHex)) {
      if (tickets.has(ticket)) throw batchError(batch, `the ticket ${ticket} was opened before`)
      tickets.add(ticket)
    }

    const exchange = await fetchTicketExchange(reader, exchanges, named[0])
    if (exchange === undefined) throw batchError(batch, 'its tickets are on the roll of no exchange')
    const context = { networkId: reader.trust.networkId, election: election.record, exchange: exchange.read }
    const ballots = await fetchTicketBallots(reader, exchange, named)
    const isNamed = setOf(named, toHex)
    const proven = provenCiphertexts(context, {
      tickets: named,
      lists: lists.filter((list) =>
        listStruckTickets(list, uuid)?.some((ticket) => isNamed.has(toHex(ticket))),
      ),
      ballots,
      shuffles,
    })
    const credentials = proven.ok ? provenCredentials(context, proven.value, decryptions) : proven
    if (!credentials.ok) throw batchError(batch, credentials.error.detail)

    const lapsed = [...isNamed].find((ticket) => !struck.has(ticket))
    if (lapsed !== undefined)
      throw batchError(batch, `signatures for the ticket ${lapsed} were retracted or had lapsed`)
    await mapInGroups(credentials.value, async (credential) => {
      const voter = await readVoter(reader, uuid, credential)
      if (voter.isOnRoll && strikesWeight(election.record, exchange.read.record, voter.weight))
        opened.add(toHex(credential))
    })
  }
  return opened
}

function batchError(batch: number, detail: string): PsephosError {
  return new PsephosError(
    'urn-wrong',
    `batch ${batch} of the tickets of voters who voted on paper: ${detail}`,
  )
}

/** Fetches the transactions of acts. Each must have one of these kinds. */
async function fetchTransactions<K extends Transaction['kind']>(
  reader: ChainReader,
  acts: readonly RecordedAct[],
  ...kinds: readonly K[]
): Promise<readonly TransactionOf<K>[]> {
  return mapInGroups(acts, async ({ kind, transaction: id = '', height }) => {
    const transaction = await readTransaction(reader, fromHex(id, 32) ?? new Uint8Array(32))
    if (kinds.some((wanted) => wanted === transaction?.kind)) return transaction as TransactionOf<K>
    throw new PsephosError('untrusted-answer', `no peer shows the ${kind} in block ${height}`)
  })
}

/**
 * Finds the exchange whose roll contains the ticket. Like the ledger, it skips a reserve exchange unless the
 * main exchange was abandoned.
 */
async function fetchTicketExchange(
  reader: ChainReader,
  exchanges: readonly CertifiedExchange[],
  ticket: Uint8Array | undefined,
): Promise<CertifiedExchange | undefined> {
  for (const exchange of ticket === undefined ? [] : exchanges) {
    const { record } = exchange.read
    if (!hasResult(record) || groupOf(ticket!, exchange.groups) !== exchange.group) continue
    const first = exchanges.find((other) => isReserveOf(exchange, other))
    if (exchange.isReserve && !hasEndedWithoutResult(first?.read.record)) continue
    if ((await readVoter(reader, record.draft.uuid, ticket!)).isOnRoll) return exchange
  }
  return undefined
}

function fetchTicketBallots(
  reader: ChainReader,
  { read }: CertifiedExchange,
  tickets: readonly Uint8Array[],
): Promise<readonly AnyBallot[]> {
  return mapInGroups(tickets, async (ticket) => {
    const ballot = await readCounting(reader, read.record.draft.uuid, ticket)
    if (ballot !== undefined) return ballot
    throw new PsephosError('urn-wrong', `the ticket ${toHex(ticket)} was opened and has no ballot`)
  })
}

async function mapInGroups<T, R>(items: readonly T[], ask: (item: T) => Promise<R>): Promise<readonly R[]> {
  const responses: R[] = []
  for (const batch of batchesOf(items, MAX_PARALLEL_REQUESTS)) responses.push(...(await mapAsync(batch, ask)))
  return responses
}
