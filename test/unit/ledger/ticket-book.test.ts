/** The book of the tickets that registrars have named. */
import { strict as assert } from 'node:assert'
import { sha256 } from '../../../core/crypto/hash.ts'
import {
  emptyTicketBook,
  type NamedTicket,
  type TicketStatus,
  ticketPosition,
  withTicketBookEntries,
} from '../../../core/ledger/state/ticket-book.ts'
import { trieRoot } from '../../../core/ledger/trees/id-trie.ts'

const ticket = (number: number): Uint8Array => sha256(`ticket ${number}`)

function entries(
  positions: readonly number[],
  standing: TicketStatus,
): readonly (readonly [number, NamedTicket])[] {
  return positions.map((at) => [at, { ticket: ticket(at), exchange: 0, standing, by: [] }])
}

const upTo = (length: number): readonly number[] => Array.from({ length }, (_, at) => at)

describe('the book of named tickets', () => {
  it('lists those who wait by their positions, in whatever order they began to wait', () => {
    const named = withTicketBookEntries(emptyTicketBook(), entries(upTo(6), 'named'))
    assert.deepEqual(named.waiting, [])
    const waiting = withTicketBookEntries(
      withTicketBookEntries(named, entries([4, 1], 'waiting')),
      entries([2, 6], 'waiting'),
    )
    assert.deepEqual(waiting.waiting, [1, 2, 4, 6])
    assert.equal(ticketPosition(waiting, ticket(6)), 6)
    assert.deepEqual(withTicketBookEntries(waiting, entries([4, 1], 'opened')).waiting, [2, 6])
  })

  it('indexes a ticket once, however often its entry changes', () => {
    const named = withTicketBookEntries(emptyTicketBook(), entries([0, 1], 'named'))
    assert.deepEqual(
      trieRoot(withTicketBookEntries(named, entries([1], 'waiting')).positions),
      trieRoot(named.positions),
    )
  })

  it('reads a long list of those who wait once for many tickets, not once for each', () => {
    const length = 1000
    const book = withTicketBookEntries(emptyTicketBook(), entries(upTo(length), 'waiting'))
    let reads = 0
    const waiting = new Proxy(book.waiting, {
      get: (target, name, receiver) => {
        reads++
        return Reflect.get(target, name, receiver) as unknown
      },
    })
    const batch = entries(upTo(100), 'opened')
    const more = entries(
      upTo(100).map((at) => length + at),
      'waiting',
    )
    assert.equal(withTicketBookEntries({ ...book, waiting }, [...batch, ...more]).waiting.length, length)
    assert.ok(reads < 5 * length, `${reads} reads`)
  })
})
