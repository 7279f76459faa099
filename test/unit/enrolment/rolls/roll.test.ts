/** The rolls, registers and ballots that a registrar makes from the files of enrolment servers. */

import { strict as assert } from 'node:assert'
import { mkdir, readFile, writeFile } from 'node:fs/promises'
import { dirname, join } from 'node:path'
import { decodeJwt } from 'jose'
import { EntryStore } from '../../../../apps/enrolment/entries/entry-store.ts'
import type { VerifiedEntry } from '../../../../apps/enrolment/evidence/conflicts.ts'
import { capGroups } from '../../../../apps/enrolment/evidence/overfull.ts'
import { makeRolls } from '../../../../apps/enrolment/rolls/letters.ts'
import type { MadeRolls, MakeRollOptions } from '../../../../apps/enrolment/rolls/roll.ts'
import { submitBallots } from '../../../../apps/enrolment/serving/ballot-submitter.ts'
import { readVoters } from '../../../../apps/office/importing/voters/voters-file.ts'
import type { Entry } from '../../../../client/api/enrolment-messages.ts'
import { toHex } from '../../../../core/base/bytes.ts'
import { payloadHash } from '../../../../core/election/archive/events.ts'
import { MAX_MIXED } from '../../../../core/ledger/limits.ts'
import { createMemoryDatabase } from '../../../../storage/memory-database.ts'
import { inTemporaryDirectory } from '../../../support/basics/temporary-directory.ts'
import { sharedEnrolment } from '../../../support/enrolment/evidence-files.ts'
import {
  SERVERS,
  type ServerContents,
  type TestEnrolment,
} from '../../../support/enrolment/merged-servers.ts'
import { aPrompter } from '../../../support/office/prompter.ts'

/** Makes the rolls from the entries of each server. Each of these people has five votes. */
async function rollsFrom(
  directory: string,
  people: readonly string[],
  desks: readonly ServerContents[],
  options: Partial<MakeRollOptions> = {},
): Promise<MadeRolls> {
  const voters = join(directory, 'voters.csv')
  const rows = people.map((name) => `${name},5,${name.toLowerCase()}@x.example\n`)
  await writeFile(voters, `name,votes,email\n${rows.join('')}`)
  const files = desks.map((contents, i) => sharedEnrolment().evidence(directory, SERVERS[i]!, contents))
  return makeRolls(
    await Promise.all(files),
    { list: await readVoters(voters, { isInUse: true }), out: join(directory, 'out'), ...options },
    aPrompter(),
  )
}

/** Returns an entry as an honest server stores it for a person with one vote. */
function stripped(entry: Entry): Entry {
  const { election, credential } = entry.tickets[1]!
  return { ...entry, tickets: [entry.tickets[0]!, { election, credential }] }
}

// Ada enrols twice, and her number of votes is then corrected to 5. The third server cheats.
describe('the entries of a person whose number of votes is corrected', () => {
  let town: TestEnrolment
  let old: Entry
  let fresh: Entry
  let max: Entry

  before(async () => {
    town = sharedEnrolment()
    const entry = (name: string, at: number) =>
      town.entry(name, [town.ticket(0), town.ticket(4)], { auth_time: at, iat: at })
    old = await entry('ada', 2000)
    fresh = await entry('ada', 5000)
    max = await entry('max', 2000)
  })

  /**
   * Makes the rolls from Ada's entries at each server. `other` has those of a second file of the third
   * server.
   */
  const rollsOf = (held: readonly Entry[][], options: Partial<MakeRollOptions> = {}, other: Entry[] = []) =>
    inTemporaryDirectory(async (directory) => {
      const otherFiles = [await town.evidence(directory, SERVERS[2]!, { entries: [...other, max] })]
      const desks = held.map((own) => ({ entries: [...own, max] }))
      const made = await rollsFrom(directory, ['Ada', 'Max'], desks, { otherFiles, ...options })
      const text = (path?: string) => (path === undefined ? '' : readFile(path, 'utf8'))
      return {
        roll: await text(made.rolls[0]!.roll),
        missing: await text(made.missing),
        ballots: await text(made.ballots),
        named: (code: string) => made.faults.find((fault) => fault.code === code)?.people,
      }
    })
  const has = (text: string, entry: Entry): boolean => text.includes(entry.tickets[1]!.credential)

  it('do not let one server bring back a replaced key', async () => {
    const { roll, missing, named } = await rollsOf([[stripped(fresh)], [stripped(fresh)], [old]])
    assert.equal(has(roll, old), false)
    assert.match(missing, /Ada/)
    assert.deepEqual(named('entries-unusable'), ['Ada'])
  })

  it('count with one usable copy, whose ballot is passed on', async () => {
    const { roll, ballots, named } = await rollsOf([[stripped(fresh)], [stripped(fresh)], [fresh]])
    assert.ok(has(roll, fresh) && has(ballots, fresh))
    assert.deepEqual(named('ballots-needed'), ['Ada'])
    assert.equal(named('entries-missing'), undefined)
  })

  it('are not cancelled by the unusable entries of one server', async () => {
    assert.ok(has((await rollsOf([[old], [old], [stripped(old), stripped(fresh)]])).roll, old))
    assert.ok(has((await rollsOf([[fresh], [], [stripped(fresh)]])).roll, fresh))
  })

  it('have their ballots passed on if only another file gives the accepted roll', async () => {
    const { roll } = await rollsOf([[], [], [fresh]])
    const accepted = new Map([[town.uuids[4]!, toHex(payloadHash(roll.trimEnd()))]])
    const { ballots, named } = await rollsOf([[], [], []], { accepted }, [fresh])
    assert.ok(has(ballots, fresh))
    assert.deepEqual(named('ballots-needed'), ['Ada'])
  })
})

const at = (time: number) => ({ auth_time: time, iat: time })

// The third server gives each clerk another file, in which its helper Max has Ada's ticket.
describe('the names on an accepted roll: a server that gives each clerk another file', () => {
  let town: TestEnrolment
  let bob: Entry
  before(async () => {
    town = sharedEnrolment()
    bob = await town.entry('bob', [town.ticket(0), town.ticket(4)], at(2000))
  })

  /**
   * Makes the roll from these entries of the three servers. `hash` is that of the accepted roll, if there is
   * one.
   */
  const count = (held: readonly (readonly Entry[])[], hash?: string) =>
    inTemporaryDirectory(async (directory) => {
      const desks = held.map((own) => ({ entries: [...own, bob], head: { exportedAt: 20_000_000 } }))
      const accepted = new Map(hash === undefined ? [] : [[town.uuids[4]!, hash]])
      const { rolls, faults } = await rollsFrom(directory, ['Ada', 'Max', 'Bob'], desks, { accepted })
      const { roll } = rolls[0]!
      const register = await readFile(join(dirname(roll), 'register.csv'), 'utf8')
      return { hash: toHex(payloadHash((await readFile(roll, 'utf8')).trimEnd())), register, faults }
    })

  it("does not get the helper's name beside the ticket of an unusable entry", async () => {
    const tickets = [town.ticket(0), town.ticket(4)]
    const ada = await town.entry('ada', tickets, at(2000))
    const copies = tickets.map(({ handed }) => ({ handed }))
    const max = await town.entry('max', copies, at(6000))
    const unusable = stripped(ada)

    const signed = await count([[unusable], [unusable], [ada]])
    assert.match(signed.register, /Ada/)
    const other = await count([[unusable], [unusable], [max]], signed.hash)
    assert.doesNotMatch(other.register, /Max/)
  })

  it('has both people named if the accepted roll seems to give a latest key to the helper', async () => {
    const ticket = town.ticket(4)
    const first = await town.entry('ada', [town.ticket(4)], at(2000))
    const latest = await town.entry('ada', [ticket], at(5000))
    const oldest = await town.entry('ada', [town.ticket(4)], at(1500))
    const copy = await town.entry('max', [{ handed: ticket.handed }], at(6000))

    const signed = await count([[latest], [first], [latest]])
    const other = await count([[latest], [first], [oldest, copy]], signed.hash)
    const notes = other.faults.filter(({ code }) => code === 'key-shared').map(({ people }) => people)
    assert.deepEqual(notes, [['Max', 'Ada']])
  })
})

// A cheating server holds two tokens of Max for Eve's nonce. The earlier one comes with unusable tickets.
describe('the search for an accepted roll: a clerk who has all files of the signer', () => {
  it('finds the accepted roll, although an unusable copy decides who owns a key', () =>
    inTemporaryDirectory(async (directory) => {
      const town = sharedEnrolment()
      const voters = join(directory, 'voters.csv')
      const rows = ['ada', 'max', 'eve', 'zoe'].map((name) => `${name},5,${name}@x.example\n`)
      await writeFile(voters, `name,votes,email\n${rows.join('')}`)
      const at = (time: number) => ({ auth_time: time, iat: time, aud: 'c' })
      const tickets = [town.ticket(4)]
      const eve = await town.entry('eve', tickets, at(2001))
      const ada = await town.entry('ada', [town.ticket(4)])
      const zoe = await town.entry('zoe', [town.ticket(4)], at(2000))
      const asMax = async (time: number): Promise<Entry> => {
        const { token } = await town.entry('max', tickets, { ...at(time), nonce: decodeJwt(eve.token).nonce })
        return { ...eve, token }
      }
      const bare = eve.tickets.map(({ election, credential }) => ({ election, credential }))
      const file = (desk: number, entries: Entry[]) =>
        town.evidence(directory, SERVERS[desk]!, { entries, head: { exportedAt: 2e7 } })
      const honest = [await file(0, [ada, eve]), await file(1, [ada, eve])]
      const cheating = await file(2, [ada, { ...(await asMax(2000)), tickets: bare }, await asMax(2002), zoe])
      const hashOf = async (files: string[], out: string, more: Partial<MakeRollOptions> = {}) => {
        const { rolls } = await makeRolls(
          files,
          { list: await readVoters(voters, { isInUse: true }), out: join(directory, out), ...more },
          aPrompter(),
        )
        return toHex(payloadHash((await readFile(rolls[0]!.roll, 'utf8')).trimEnd()))
      }
      const signed = await hashOf([...honest, cheating], 'signed')
      const accepted = new Map([[town.uuids[4]!, signed]])
      const otherFiles = [cheating, await file(2, [ada])]
      assert.equal(await hashOf(honest, 'found', { accepted, otherFiles }), signed)
    }))
})

describe('a ballot for an exchange that one server alone holds', () => {
  let town: TestEnrolment
  let ada: Entry
  let max: Entry
  let added: Entry
  before(async () => {
    town = sharedEnrolment()
    const entry = (name: string): Promise<Entry> => town.entry(name, [town.ticket(0), town.ticket(4)])
    ada = await entry('ada')
    max = await entry('max')
    added = await entry('new')
  })
  const ticketOf = ({ tickets }: Entry): string => tickets[1]!.credential

  function rollOf(directory: string, books: readonly (readonly Entry[])[]): Promise<MadeRolls> {
    const desks = books.map((entries) => ({ entries }))
    return rollsFrom(directory, ['Ada', 'Max', 'New'], desks)
  }

  /**
   * Starts a server that holds Max's entry and this file, and returns the tickets whose ballots it hands in.
   */
  async function castWith(
    directory: string,
    ballots: string,
    errors: string[] = [],
  ): Promise<readonly string[]> {
    const data = join(directory, 'data')
    await mkdir(data)
    await writeFile(join(data, 'ballots.json'), ballots)
    const { book } = await EntryStore.open(createMemoryDatabase(), () => undefined)
    await book.enter({ entry: max, at: 1, nonce: max.salt, place: 1, isTold: false })
    const stopping = new AbortController()
    let cast: readonly string[] = []
    const client = {
      turnout: async () => ({ phase: 'open' }),
      submit: async (all: readonly { readonly ballot: { readonly credential: Uint8Array } }[]) => {
        cast = all.map(({ ballot }) => toHex(ballot.credential)).sort()
        stopping.abort()
        return []
      },
    }
    const logger = { info() {}, error: (text: string) => errors.push(text) } as never
    await submitBallots(
      { exchanges: [town.uuids[4]!], directory: data, withNetwork: (use) => use(client as never) },
      {},
      { book, logger, signal: stopping.signal },
    )
    return cast
  }

  for (const honest of [1, 2])
    it(`is handed in by an honest server of ${honest + 1}, after a weight was changed and a voter added`, () =>
      inTemporaryDirectory(async (directory) => {
        const stored = [stripped(ada), max]
        const made = await rollOf(directory, [...Array(honest).fill(stored), [ada, max, added]])
        assert.deepEqual(made.faults.find(({ code }) => code === 'ballots-needed')?.people, ['Ada', 'New'])
        const cast = await castWith(directory, await readFile(made.ballots!, 'utf8'))
        assert.deepEqual(cast, [ada, max, added].map(ticketOf).sort())
      }))

  it('is not replaced by a false copy in another file', () =>
    inTemporaryDirectory(async (directory) => {
      const tickets = [ada.tickets[0]!, { ...ada.tickets[1]!, ballot: max.tickets[1]!.ballot! }]
      const made = await rollOf(directory, [[{ ...ada, tickets }], [ada], [{ ...ada, tickets }]])
      const handed = JSON.parse(await readFile(made.ballots!, 'utf8')) as Entry['tickets']
      assert.deepEqual(
        handed.map(({ ballot }) => ballot),
        [ada.tickets[1]!.ballot],
      )
    }))

  it('is the only reason for the file', () =>
    inTemporaryDirectory(async (directory) => {
      const made = await rollOf(directory, [[ada], [ada, max], [max]])
      assert.equal(made.ballots, undefined)
    }))

  it('does not keep a server from its own ballots if the file is damaged', () =>
    inTemporaryDirectory(async (directory) => {
      const errors: string[] = []
      const damaged = JSON.stringify([{ ...ada.tickets[1], ballot: '{' }])
      assert.deepEqual(await castWith(directory, damaged, errors), [ticketOf(max)])
      assert.match(errors[0]!, /ballots.json cannot be read/)
    }))
})

describe('the size of a roll: a group of an exchange that a server has filled', () => {
  let town: TestEnrolment
  before(() => {
    town = sharedEnrolment()
  })

  it('loses the latest entries of the server with the most, and other groups lose none', () => {
    let place = 0
    const through = (client: string, length: number, group = 0): readonly VerifiedEntry[] =>
      Array.from({ length }, () => {
        const tickets = [{ election: town.uuids[group] }, { election: town.uuids[group + 2] }]
        return { client, tickets, issuedAt: place, person: { place: place++ } } as never
      })
    const stolen = through('c', MAX_MIXED)
    const all = [...stolen, ...through('a', 3000), ...through('b', 3000), ...through('c', MAX_MIXED, 1)]
    assert.deepEqual(capGroups(all, town.terms).dropped, stolen.slice(-6000))
    assert.deepEqual(capGroups(all.toReversed(), town.terms).dropped, stolen.slice(-6000).reverse())
  })

  it('loses no entry if the exchange and its reserve are large', () => {
    const tickets = [{ election: town.uuids[0] }, { election: town.uuids[2] }]
    const entries = Array.from({ length: MAX_MIXED + 1 }, (_, place): VerifiedEntry => {
      return { client: 'c', tickets, issuedAt: place, person: { place } } as never
    })
    const droppedWith = (large: readonly number[]): number => {
      const exchanges = town.terms.exchanges.map((json, i) =>
        large.includes(i) ? json.replace(/"reserve":\w+/, '$&,"large":true') : json,
      )
      return capGroups(entries, { exchanges }).dropped.length
    }
    assert.deepEqual([[], [0], [0, 2]].map(droppedWith), [1, 1, 0])
  })
})
