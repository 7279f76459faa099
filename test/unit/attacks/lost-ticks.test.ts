/** A cheating registrar must not be able to make the tick or the strike of another voter disappear. */
import { strict as assert } from 'node:assert'
import { isAmong } from '../../../apps/desk/polling/late.ts'
import {
  type PaperFile,
  sourcesIn,
  struckOff,
  ticked,
  unticked,
  waitingIn,
  withoutSource,
} from '../../../apps/desk/polling/paper-file.ts'
import type { KnownVoter } from '../../../apps/desk/polling/search.ts'
import { MAX_VOTERS, type TransactionOf } from '../../../core/ledger/index.ts'
import { findElection } from '../../../core/ledger/state/state.ts'
import { checkTicketStrike } from '../../../core/ledger/tickets/tickets.ts'
import { seededRandom } from '../../support/basics/parties.ts'
import {
  anExchangedElection,
  aTicketStrike,
  ELECTION,
  nameTickets,
} from '../../support/ledger/ticket-builders.ts'

const EMPTY: PaperFile = { version: 1, waiting: [], sent: [], unclear: [] }
const SOURCES = [undefined, 'false', 'honest', 'third']

function aLine(key: number, source?: string): KnownVoter {
  return { name: `Voter ${key}`, about: '', credential: `${key}`, source }
}

describe("taking back another registrar's file", () => {
  it('keeps a voter whom a later file names, too', () => {
    const first = ticked(EMPTY, [aLine(1, 'false'), aLine(2, 'false')])
    const both = ticked(first, [aLine(1, 'honest')])
    assert.deepEqual(sourcesIn(both), ['false', 'honest'])
    assert.equal(waitingIn(both).length, 2)
    assert.deepEqual(waitingIn(withoutSource(both, 'false')), [aLine(1, 'honest')])
    assert.deepEqual(struckOff(both, waitingIn(both)).waiting, [])
    assert.deepEqual(unticked(both, ['1']).waiting, [aLine(2, 'false')])
  })

  it('leaves the desk as if the file had never come', () => {
    const random = seededRandom('lost ticks')
    for (let round = 0; round < 200; round++) {
      let [real, without] = [EMPTY, EMPTY]
      for (const byte of random(12)) {
        const source = SOURCES[byte % SOURCES.length]
        const lines = [...random(3)].map((n) => ({
          ...aLine(n % 4, source),
          ...(n < 100 ? { code: 'code' } : { isTicket: round % 2 === 0 }),
        }))
        const step = (file: PaperFile): PaperFile =>
          byte < 200 || source === undefined ? ticked(file, lines) : withoutSource(file, source)
        real = step(real)
        if (source !== 'false') without = step(without)
      }
      assert.deepEqual(withoutSource(real, 'false'), without)
    }
  })
})

describe('a code and a ticket with the same key', () => {
  const code = { ...aLine(1), code: 'code' }
  const ticket = { ...aLine(1), isTicket: true }

  it('are two ticks in either order', () => {
    assert.equal(waitingIn(ticked(ticked(EMPTY, [code]), [ticket])).length, 2)
    assert.equal(waitingIn(ticked(ticked(EMPTY, [ticket]), [code])).length, 2)
  })

  it('do not count as struck off for each other after the voting', () => {
    const [some, none] = [new Set(['1']), new Set<string>()]
    const struck = (credentials: Set<string>, tickets: Set<string>): boolean[] =>
      [code, ticket].map((voter) => isAmong({ credentials, tickets }, voter))
    assert.deepEqual(struck(some, none), [true, false])
    assert.deepEqual(struck(none, some), [false, true])
  })
})

describe('a full book of tickets', () => {
  for (const version of [3, 4])
    it(`${version === 4 ? 'looks' : 'does not look'} at tickets named before in version ${version}`, () => {
      const chain = anExchangedElection({ voters: 3 }, version)
      nameTickets(chain, [0])
      const find = (uuid: string): ReturnType<typeof findElection> => findElection(chain.state, uuid)
      const election = find(ELECTION)!
      const entries = { ...election.tickets.entries, length: MAX_VOTERS }
      const full = { ...election, tickets: { ...election.tickets, entries } }
      const isTooMany = (voter: number): boolean => {
        const list = aTicketStrike(chain, 'registrar', [voter]) as TransactionOf<'ticketStrike'>
        return JSON.stringify(checkTicketStrike(full, list, find)).includes('tickets are named')
      }
      assert.deepEqual([isTooMany(0), isTooMany(1)], [version === 3, true])
    })
})
