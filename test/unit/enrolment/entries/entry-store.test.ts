/** When an enrolment server stores, replaces or refuses an entry. */

import { strict as assert } from 'node:assert'
import { EntryStore } from '../../../../apps/enrolment/entries/entry-store.ts'
import { PERSON_BURST, REPLACED_NONCES_MAX } from '../../../../apps/enrolment/limits.ts'
import type { Entry } from '../../../../client/api/enrolment-messages.ts'
import { toHex, utf8 } from '../../../../core/base/bytes.ts'
import { systemRandom } from '../../../../node/system/random.ts'
import { createMemoryDatabase } from '../../../../storage/memory-database.ts'
import { anEnrolmentServer, type TestEnrolmentServer } from '../../../support/enrolment/enrolment-server.ts'
import { sharedEnrolment } from '../../../support/enrolment/evidence-files.ts'
import { anIdentityProvider, type IdentityProvider } from '../../../support/enrolment/identity-provider.ts'
import { anOpenEntry, type OpenEntry } from '../../../support/enrolment/log-in-entries.ts'
import type { TestEnrolment, TestTicket } from '../../../support/enrolment/merged-servers.ts'

describe('the entries in a store', () => {
  let town: TestEnrolment
  before(() => {
    town = sharedEnrolment()
  })

  it('stay apart, with their notices, if two people log in with one nonce, whichever is first', async () => {
    const [light, heavy] = [town.ticket(0).handed, town.ticket(4).handed]
    const bare = ({ election, credential }: typeof light): typeof light => ({ election, credential })
    const { network } = town.terms
    const salt = toHex(systemRandom(32))
    const nonce = toHex(systemRandom(32))
    const entries: Entry[] = [
      { network, salt, token: 'ada', tickets: [light, bare(heavy)] },
      { network, salt, token: 'max', tickets: [bare(light), heavy] },
    ]
    for (const order of [
      [0, 1],
      [1, 0],
    ]) {
      const database = createMemoryDatabase()
      const placeOf = ({ token }: Entry): number => (token === 'ada' ? 0 : 1)
      const { book } = await EntryStore.open(database, placeOf)
      for (const place of order)
        await book.enter({ entry: entries[place]!, nonce, place, at: 1, isTold: true })
      const next = { ...entries[1]!, tickets: [town.ticket(4).handed] }
      await book.enter({ entry: next, nonce: salt, place: 1, at: 2, isTold: true })
      const { book: again } = await EntryStore.open(database, placeOf)
      assert.deepEqual([again.standing(0), again.standing(1), (await again.notices()).size], [nonce, salt, 2])
    }
  })

  it('never count again with a renewed token once they are replaced, also after a restart', async () => {
    const entry = await town.entry('ada', [town.ticket(0)])
    const database = createMemoryDatabase()
    let at = 0
    const enter = async (number: number): Promise<string> => {
      const { book } = await EntryStore.open(database, () => 0)
      return book.enter({ entry, nonce: `${number}`.padStart(64, '0'), place: 0, at: ++at, isTold: false })
    }
    for (let number = 0; number <= REPLACED_NONCES_MAX; number++) assert.equal(await enter(number), 'new')
    assert.deepEqual([await enter(REPLACED_NONCES_MAX), await enter(0)], ['same', 'newer-entry'])
    await enter(REPLACED_NONCES_MAX + 1)
    assert.deepEqual([await enter(1), await enter(0)], ['newer-entry', 'new'])
  })

  it('are still read and replaced if an earlier release stored them by their nonce alone', async () => {
    const entry = await town.entry('ada', [town.ticket(0)])
    const [old, next] = [systemRandom(32), toHex(systemRandom(32))]
    const database = createMemoryDatabase()
    const value = utf8(JSON.stringify({ entry, at: 1 }))
    await database.write([{ type: 'put', key: Uint8Array.of(1, ...old), value }])
    const { book } = await EntryStore.open(database, () => 0)
    assert.equal(book.standing(0), toHex(old))
    assert.equal(await book.enter({ entry, nonce: next, place: 0, at: 2, isTold: false }), 'new')
    assert.equal(await book.get(toHex(old)), undefined)
  })
})

const withoutSecret = ({ handed }: TestTicket): TestTicket => ({ handed })

describe('a ticket in two entries: one enrolment server', () => {
  it('cannot keep a voter out of another server by bringing a copy of the ticket first', async () => {
    const town = sharedEnrolment()
    const ticket = town.ticket(0)
    const { book } = await EntryStore.open(createMemoryDatabase(), () => undefined)
    const enter = async (name: string, place: number, one: TestTicket): Promise<string> => {
      const entry = await town.entry(name, [one])
      return book.enter({ entry, at: 2000, nonce: entry.salt, place, isTold: false })
    }
    assert.equal(await enter('eve', 2, withoutSecret(ticket)), 'new')
    assert.equal(await enter('ada', 0, ticket), 'new')
    assert.equal(await enter('bo', 1, withoutSecret(ticket)), 'ticket-taken')
  })
})

describe('the replacement of an entry: a server that gets log-ins of a voter for tickets of its own', () => {
  const START = 2_000_000_000
  let provider: IdentityProvider
  let honest: TestEnrolmentServer
  let seconds: number
  beforeEach(async () => {
    seconds = START
    provider = await anIdentityProvider({})
    const dependencies = { now: () => 1000 * seconds }
    honest = await anEnrolmentServer({
      provider,
      voters: 'name,email\nAda,ada@x.example\n',
      others: [1, 2],
      dependencies,
    })
  })
  afterEach(() => Promise.all([honest.stop(), provider.stop()]))

  /** Hands an entry of Ada in at the honest server. Both times are seconds after the start. */
  async function handIn(
    entry: OpenEntry,
    loggedIn: number,
    arrives: number,
    aud = 'desk-2',
  ): Promise<string> {
    const times = { auth_time: START + loggedIn, iat: START + loggedIn }
    const token = await provider.token({ email: 'ada@x.example', aud, nonce: entry.nonce, ...times })
    seconds = START + arrives
    const answer = await fetch(`${honest.address}entries`, {
      method: 'POST',
      body: JSON.stringify(entry.with(token)),
    })
    return answer.ok ? 'receipt' : ((await answer.json()) as { readonly code: string }).code
  }

  it("cannot replace or cancel the voter's entry at another server with them", async () => {
    const [own, taken, newDevice] = [1, 2, 3].map(() => anOpenEntry(honest.terms))
    assert.equal(await handIn(own!, 10, 30), 'receipt')
    for (const loggedIn of [10, 20, 30]) assert.equal(await handIn(taken!, loggedIn, 40), 'log-in-used')
    assert.equal(honest.book.standing(0), own!.nonce)
    // The voter comes to that server again, with the same key.
    assert.equal(await handIn(own!, 50, 70), 'receipt')
    assert.equal(await handIn(taken!, 60, 80), 'log-in-used')
    assert.equal(await handIn(newDevice!, 71, 90), 'receipt')
  })

  it('is found out if it hands them in first, and cannot use up what the voter may hand in', async () => {
    const [own, taken] = [1, 2].map(() => anOpenEntry(honest.terms))
    assert.equal(await handIn(taken!, 10, 11), 'receipt')
    for (let i = 0; i < PERSON_BURST; i++) await handIn(anOpenEntry(honest.terms), 10, 11)
    assert.equal(await handIn(own!, 20, 21), 'log-in-used')
    assert.equal(await handIn(own!, 30, 31, 'desk-3'), 'receipt')
    assert.equal(honest.book.standing(0), own!.nonce)
  })
})
