/** A desk fills one group of an exchange, so that the ledger would refuse its roll. */
import { strict as assert } from 'node:assert'
import { writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { earlierEntry, writeEnrolmentFile } from '../../../apps/cli/credentials/enrolment-file.ts'
import { capGroups } from '../../../apps/enrolment/evidence/overfull.ts'
import type { Found } from '../../../apps/enrolment/evidence/standing.ts'
import { makeRolls } from '../../../apps/enrolment/rolls/roll.ts'
import { generateTickets } from '../../../apps/office/voters/tickets.ts'
import { askDesks } from '../../../apps/pages/vote/enrolment/log-in.ts'
import { MAX_MIXED } from '../../../core/ledger/index.ts'
import { inTemporaryDirectory } from '../../support/basics/temporary-directory.ts'
import { anEnrolment, DESKS, type TestEnrolment } from '../../support/enrolment/merged-desks.ts'

const { signal } = new AbortController()
const QUIET = { warn() {}, progress() {}, confirms: async () => true, signal: () => signal } as never

describe('a group of an exchange that a desk has filled', () => {
  let town: TestEnrolment
  before(() => {
    town = anEnrolment()
  })

  it('loses the latest entries of the desk with the most, and other groups lose none', () => {
    let place = 0
    const through = (client: string, length: number, group = 0): readonly Found[] =>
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
    const entries = Array.from({ length: MAX_MIXED + 1 }, (_, place): Found => {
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

  it('keeps the people who logged in when a registrar fills it with letters, also for them @long', () =>
    inTemporaryDirectory(async (directory) => {
      const entries = [await town.entry('v0', [town.ticket(0), town.ticket(2)])]
      const paths = await Promise.all(DESKS.map((desk) => town.evidence(directory, desk, { entries })))
      const rows = Array.from({ length: MAX_MIXED + 1 }, (_, i) => `v${i},v${i}@x.example`)
      const voters = join(directory, 'voters.csv')
      await writeFile(voters, ['name,email', ...rows].join('\n'))
      const roll = async (people: readonly string[]): Promise<unknown> => {
        const lines = people.map((row, i) => `${row},${`${i}`.padStart(64, '0')}`)
        await writeFile(join(directory, 'register.csv'), ['name,email,credential', ...lines].join('\n'))
        const letters = [`${town.uuids[0]}=${directory}`]
        return makeRolls(paths, { voters, out: join(directory, 'out'), letters }, QUIET)
      }
      await assert.rejects(roll(rows.slice(0, -1)), /v0 got a letter and have also logged in/)
      await assert.rejects(roll(rows.slice(1)), /has room for 16383 letters, but there are 16384/)
    }))

  it('gets no letters if the registrar skips it', () =>
    inTemporaryDirectory(async (directory) => {
      const [show, voters] = [join(directory, 'show.json'), join(directory, 'voters.csv')]
      const times = { opensAt: '', closesAt: '' }
      const exchanges = town.uuids
        .slice(0, 4)
        .map((uuid, i) => ({ uuid, weight: 1, group: i % 2, groups: 2, isReserve: i > 1, ...times }))
      await writeFile(show, JSON.stringify({ election: town.terms.election, name: 'E', exchanges }))
      await writeFile(voters, ['name', ...Array.from({ length: 12 }, (_, i) => `Voter v${i}`)].join('\n'))
      const make = (skip: readonly string[]) =>
        generateTickets(show, { voters, out: join(directory, 'out'), skip }, QUIET)
      await assert.rejects(make(['other']), /no such exchange/)
      await assert.rejects(make(town.uuids.slice(0, 2)), /no exchange is left/)
      const made = await make([town.uuids[2]!])
      assert.deepEqual(
        made.exchanges.map((one) => [one.election, one.voters]),
        [[town.uuids[1], 12]],
      )
    }))
})

describe('a device whose entry a desk has refused', () => {
  it('makes the next key of the page for the groups of the last one', async () => {
    const asked: unknown[] = []
    const client = {
      readDesk: async () => ({ election: 'E', opensAt: 0, closesAt: Number.MAX_SAFE_INTEGER }),
      prepareLogIn: async (voter: unknown) => asked.push(voter),
    }
    const keys = { of: () => ({ entry: 'last' }) }
    const visit = { voter: async () => client }
    await askDesks({ keys, visit, election: { uuid: 'E' }, addresses: ['desk'] } as never)
    assert.deepEqual(asked, [{ election: 'E', earlierEntry: 'last' }])
  })

  it('finds the last entry of the command, also for another --out', () =>
    inTemporaryDirectory(async (directory) => {
      const entry = { tickets: [{ election: 'exchange', credential: '00' }] }
      const file = {
        election: 'E',
        hidesWhoVotes: true,
        nonce: '',
        entry,
        registrar: '',
        closesAt: 1,
        receipts: [],
      }
      await writeFile(join(directory, 'damaged.enrolment.json'), '{')
      await writeEnrolmentFile(join(directory, 'first'), file)
      assert.equal(await earlierEntry(join(directory, 'second'), 'E'), JSON.stringify(entry))
      assert.equal(await earlierEntry(join(directory, 'second'), 'other'), undefined)
    }))
})
