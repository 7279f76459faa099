/** Which person keeps a key that several entries list. */

import { strict as assert } from 'node:assert'
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import type { IndexedVoter } from '../../../../apps/enrolment/entries/people.ts'
import { resolveConflicts, type VerifiedEntry } from '../../../../apps/enrolment/evidence/conflicts.ts'
import { readEntries, writeEvidence } from '../../../../apps/enrolment/evidence/file.ts'
import type { MergedEvidence } from '../../../../apps/enrolment/evidence/merge.ts'
import { withFewKeyNotes } from '../../../../apps/enrolment/rolls/roll.ts'
import { readVoterList } from '../../../../apps/office/importing/voters/voter-list.ts'
import type { Entry, HandedTicket } from '../../../../client/api/enrolment-messages.ts'
import { fromHex, toHex, utf8 } from '../../../../core/base/bytes.ts'
import { unwrap } from '../../../../core/base/result.ts'
import { logInNonce } from '../../../../core/election/voters/log-in.ts'
import { inTemporaryDirectory } from '../../../support/basics/temporary-directory.ts'
import {
  anEnrolmentServer,
  anEnrolmentSigner,
  type TestEnrolmentServer,
} from '../../../support/enrolment/enrolment-server.ts'
import { sharedEnrolment } from '../../../support/enrolment/evidence-files.ts'
import { anIdentityProvider, type IdentityProvider } from '../../../support/enrolment/identity-provider.ts'
import { mergeEvidence } from '../../../support/enrolment/merge.ts'
import { SERVERS, type TestEnrolment } from '../../../support/enrolment/merged-servers.ts'
import { privateKeyOf } from '../../../support/ledger/ledger-builders.ts'

const NAMES = ['Ada', 'Max', 'Eve']
const PEOPLE = NAMES.map((name, place) => ({ name, place, weight: 1n }) as VerifiedEntry['person'])

function entryWithKey(name: string, key: string, at: number, files: readonly number[]): VerifiedEntry {
  return {
    person: PEOPLE[NAMES.indexOf(name)]!,
    nonce: key,
    at,
    issuedAt: at,
    client: 'c',
    tickets: [{ election: 'x', credential: key }],
    listed: [key],
    isProven: true,
    files: new Set(files),
  }
}

const keysOnRoll = (...all: VerifiedEntry[]): readonly string[] =>
  resolveConflicts(all, 3).standing.map(({ person, nonce }) => `${person.name} ${nonce}`)

const pairsIn = (...all: VerifiedEntry[]): readonly (readonly string[])[] =>
  resolveConflicts(all, 3)
    .faults.filter(({ code }) => code === 'key-shared')
    .map(({ people }) => people)

// A server makes a voter's first entry count, and gives the latest key to a helper.
describe('a key that an older log-in of another person lists', () => {
  const first = entryWithKey('Ada', 'first', 2000, [1, 2])
  const latest = entryWithKey('Ada', 'latest', 5000, [0])
  const copy = entryWithKey('Max', 'latest', 6000, [2])

  it("does not get on the roll under the helper's name, however many servers hold his entry", () => {
    for (const files of [[2], [0, 1, 2]])
      assert.deepEqual(keysOnRoll(first, latest, entryWithKey('Max', 'latest', 6000, files)), ['Ada first'])
  })

  it('is reported with both names, also if the older entry is outvoted, disputed or unusable', () => {
    const disputed = entryWithKey('Ada', 'first', 2000, [1])
    const unusable = { ...latest, tickets: [], problem: 'no ballot' }
    for (const own of [[first, latest], [disputed, latest], [unusable]])
      assert.deepEqual(pairsIn(...own, copy), [['Max', 'Ada']])
  })

  it('has one note for each helper, so further helpers cannot hide a name', () => {
    assert.deepEqual(pairsIn(entryWithKey('Eve', 'latest', 5500, [2]), first, latest, copy), [
      ['Max', 'Ada'],
      ['Eve', 'Ada'],
    ])
  })

  it('has at most 101 notes, which name every pair, however many keys a server has copied', () => {
    const notes = Array.from({ length: 200_000 }, (_, i) => ({
      code: 'key-shared' as const,
      detail: 'shared',
      people: [`Max ${i}`, 'Ada'],
    }))
    const few = withFewKeyNotes(notes)
    assert.deepEqual(few.slice(0, -1), notes.slice(0, 100))
    assert.equal(few.at(-1)!.people.length, 199_900)
    assert.equal(few.at(-1)!.people[0], 'Max 100 / Ada')
  })

  it('stays with that person if the older entry counts', () => {
    assert.deepEqual(keysOnRoll(latest, copy), ['Ada latest'])
  })
})

const ADA = { name: 'Ada', place: 0, weight: 1n } as IndexedVoter
const MAX = { name: 'Max', place: 1, weight: 5n } as IndexedVoter
const UNUSABLE = { problem: 'no ballot', tickets: [], isProven: false }

function entry(
  person: IndexedVoter,
  at: number,
  files: number[],
  more: Partial<VerifiedEntry> = {},
): VerifiedEntry {
  return {
    person,
    nonce: 'nonce',
    at,
    issuedAt: at,
    client: 'desk',
    tickets: [{ election: 'exchange', credential: `ticket ${person.weight}` }],
    listed: ['ticket 1', 'ticket 5'],
    isProven: true,
    files: new Set(files),
    ...more,
  }
}

const onRoll = (...all: VerifiedEntry[]) => resolveConflicts(all, 3).standing.map(({ person }) => person.name)

// Ada's number of votes is corrected, so her entry is unusable. Max helps the third server, which cheats.
describe('an unusable entry', () => {
  const ada = entry(ADA, 2000, [0, 1], UNUSABLE)

  it('keeps a helper from taking its nonce', () => {
    assert.deepEqual(onRoll(ada, entry(MAX, 6000, [2])), [])
    assert.deepEqual(onRoll(ada, entry(MAX, 6000, [0, 1, 2], { isProven: false })), [])
  })

  it('keeps a helper from copying its ticket, whatever his number of votes', () => {
    const copy = { nonce: 'other', isProven: false }
    for (const weight of [1n, 5n])
      assert.deepEqual(onRoll(ada, entry({ ...MAX, weight }, 6000, [2], copy)), [])
  })

  it('does so also if one server alone holds it', () => {
    assert.deepEqual(onRoll(entry(ADA, 2000, [0], UNUSABLE), entry(MAX, 6000, [1, 2])), [])
  })

  it('removes no good entry if it is later, or if that has a proof for another nonce', () => {
    const late = ['nonce', 'other'].map((nonce) => entry(MAX, 6000, [0, 1, 2], { ...UNUSABLE, nonce }))
    const early = entry(MAX, 1000, [0, 1, 2], { ...UNUSABLE, nonce: 'other', listed: ['ticket 1'] })
    for (const bad of [...late, early]) assert.deepEqual(onRoll(entry(ADA, 2000, [0]), bad), ['Ada'])
  })

  it('removes a later entry whose ticket for other votes it lists, and the report names both people', () => {
    const early = entry(MAX, 1000, [0, 1, 2], { ...UNUSABLE, nonce: 'other' })
    const { standing, faults } = resolveConflicts([entry(ADA, 2000, [0]), early], 3)
    assert.deepEqual(standing, [])
    assert.deepEqual(faults.find(({ code }) => code === 'key-shared')?.people, ['Ada', 'Max'])
  })
})

const LIST = 'name,votes,email\nEve,1,eve@x.example\nAda,1,ada@x.example\nMax,5,max@x.example\n'
const VOTERS = unwrap(readVoterList(utf8(LIST)))

const withoutProof = ({ proof: _, ...ticket }: HandedTicket): HandedTicket => ticket
const stripped = (entry: Entry): Entry => ({ ...entry, tickets: entry.tickets.map(withoutProof) })

// The server of Sparta alters Ada's entry and hands it in at the real servers of Athens and Corinth. Eve
// helps it.
describe('an entry that a cheating server has altered', () => {
  let town: TestEnrolment
  let provider: IdentityProvider
  let honest: TestEnrolmentServer[]
  let seconds: number
  let ada: Entry
  before(async () => {
    town = sharedEnrolment()
    provider = await anIdentityProvider({})
  })
  after(() => provider.stop())
  beforeEach(async () => {
    seconds = 2000
    const { network, election, exchanges, opensAt, closesAt } = town.terms
    honest = []
    for (const name of SERVERS.slice(0, 2))
      honest.push(
        await anEnrolmentServer({
          provider,
          network,
          exchanges,
          voters: LIST,
          registrarKey: privateKeyOf(name),
          settings: { election, opensAt, closesAt },
          dependencies: { now: () => 1000 * seconds },
        }),
      )
    ada = await loggedIn('ada', await town.entry('ada', [town.ticket(0), town.ticket(2)]))
  })
  afterEach(() => Promise.all(honest.map((desk) => desk.stop())))

  /** Returns the entry with a new log-in of this person for its nonce. */
  async function loggedIn(name: string, entry: Entry, wait = 5): Promise<Entry> {
    seconds += wait
    const tickets = entry.tickets.map((one) => ({ ...one, credential: fromHex(one.credential)! }))
    const nonce = logInNonce(fromHex(entry.network)!, tickets, fromHex(entry.salt)!)
    const claims = { email: `${name}@x.example`, nonce, aud: 'desk-1', auth_time: seconds, iat: seconds }
    return { ...entry, token: await provider.token(claims) }
  }

  /** Returns an entry of Eve with a ticket of her own and a copy of Ada's ticket in reserve. */
  async function copyOfReserve(): Promise<Entry> {
    const tickets = [town.ticket(0), { handed: withoutProof(ada.tickets[1]!) }]
    return loggedIn('eve', await town.entry('eve', tickets))
  }

  async function handIn(entry: Entry, desks = honest): Promise<readonly number[]> {
    const request = { method: 'POST', body: JSON.stringify(entry) }
    const answers = await Promise.all(desks.map(({ address }) => fetch(`${address}entries`, request)))
    await Promise.all(answers.map((answer) => answer.text()))
    return answers.map(({ status }) => status)
  }

  async function storedAt({ book }: TestEnrolmentServer): Promise<readonly Entry[]> {
    const entries = []
    for await (const [, { entry }] of book.entries()) entries.push(entry)
    return entries
  }

  /** Merges the files of the honest servers with one of Sparta that has these entries. */
  function merge(...entries: readonly Entry[]): Promise<MergedEvidence> {
    const terms = { ...town.terms, issuer: new URL(provider.issuer).href, audiences: ['desk-1'] }
    return inTemporaryDirectory(async (directory) => {
      const files = [await town.evidence(directory, 'Sparta', { entries, head: { terms } })]
      for (const [i, { book }] of honest.entries()) {
        const registrar = SERVERS[i]!
        const key = anEnrolmentSigner(terms.network, terms.election, privateKeyOf(registrar), 1e7)
        files.push(join(directory, registrar))
        await writeEvidence(files.at(-1)!, { terms, electionName: 'E', registrar }, book, key)
      }
      return mergeEvidence(files, VOTERS)
    })
  }

  /** Returns the names under which Ada's two tickets are on the rolls. */
  function holders({ rolls }: MergedEvidence): readonly (string | undefined)[] {
    return ada.tickets.map(
      ({ election, credential }) =>
        rolls.get(election)!.find((one) => toHex(one.credential) === credential)?.person.name,
    )
  }

  it('does not let a helping voter remove a voter from the roll', async () => {
    await handIn(stripped(ada))
    assert.deepEqual(await handIn(ada), [200, 200])
    await handIn(await loggedIn('eve', ada))
    await handIn(await loggedIn('eve', { ...stripped(ada), salt: '00'.repeat(32) }))
    assert.deepEqual(holders(await merge()), ['Ada', 'Ada'])
  })

  it('gives way to the true entry, whatever happened to its proofs', async () => {
    const [first, reserve] = ada.tickets as [HandedTicket, HandedTicket]
    for (const altered of [withoutProof(reserve), { ...reserve, proof: first.proof! }])
      await handIn({ ...ada, tickets: [first, altered] })
    await handIn(ada)
    assert.deepEqual(await storedAt(honest[0]!), [ada])
  })

  it('keeps no proof out with a later log-in, whether it comes first or last', async () => {
    const later = stripped(await loggedIn('ada', ada))
    await handIn(later, [honest[0]!])
    assert.deepEqual(await handIn(ada), [200, 200])
    await handIn(later)
    for (const desk of honest) assert.deepEqual([await storedAt(desk), desk.book.enrolled], [[ada], 1])
  })

  it("does not keep the true entry out if it comes first with a helper's log-in", async () => {
    const eve = await loggedIn('eve', ada)
    await handIn(eve)
    assert.deepEqual(await handIn(ada), [200, 200])
    const merged = await merge(eve)
    assert.deepEqual([holders(merged), merged.enrolled], [['Ada', 'Ada'], 1])
  })

  it('leaves the tickets on the roll if the helper logs in within the same second', async () => {
    await handIn(await loggedIn('eve', ada, 0), [honest[1]!])
    await handIn(ada, [honest[0]!])
    const merged = await merge()
    assert.deepEqual([holders(merged).includes(undefined), merged.enrolled], [false, 1])
  })

  it('does not remove a voter whose entry reached only one honest server', async () => {
    await handIn(stripped(ada), [honest[0]!])
    await handIn(ada, [honest[0]!])
    assert.deepEqual(holders(await merge(await loggedIn('eve', ada))), ['Ada', 'Ada'])
    const copy = await copyOfReserve()
    await handIn(copy)
    assert.deepEqual(holders(await merge(copy)), ['Ada', 'Ada'])
  })

  it('does not remove a voter whose older device made no proofs', async () => {
    await handIn(stripped(ada))
    await handIn(await loggedIn('eve', stripped(ada)))
    const copy = await copyOfReserve()
    await handIn(copy)
    assert.deepEqual(holders(await merge(copy)), ['Ada', 'Ada'])
  })

  it("keeps a voter's place against a later log-in with her nonce that more servers hold", async () => {
    await handIn(ada, [honest[0]!])
    const eve = await loggedIn('eve', ada)
    await handIn(eve)
    assert.deepEqual(holders(await merge(eve)), ['Ada', 'Ada'])
  })

  describe('with tickets for two numbers of votes', () => {
    beforeEach(async () => {
      ada = await loggedIn('ada', await town.entry('ada', [town.ticket(0), town.ticket(4)]))
    })

    async function assertMaxLoses(max: Entry): Promise<void> {
      await handIn(max)
      const merged = await merge(max)
      assert.deepEqual(holders(merged), ['Ada', undefined])
      assert.deepEqual(merged.faults.find(({ code }) => code === 'ticket-shared')?.people, ['Max'])
    }

    it("does not give a voter's key the votes of a helper who logs in with her nonce", async () => {
      await handIn(ada, [honest[0]!])
      await assertMaxLoses(await loggedIn('max', ada))
    })

    it("does not give a voter's key the votes of a helper who copies her other ticket", async () => {
      await handIn(ada, [honest[0]!])
      await assertMaxLoses(await loggedIn('max', { ...stripped(ada), salt: '00'.repeat(32) }))
    })

    it('does not do either to a voter whose older device made no proofs', async () => {
      await handIn(stripped(ada))
      await assertMaxLoses(await loggedIn('max', stripped(ada)))
      await assertMaxLoses(await loggedIn('max', { ...stripped(ada), salt: '00'.repeat(32) }))
    })

    it('does not remove a voter whose ticket a helper lists beside his own', async () => {
      const tickets = [{ handed: withoutProof(ada.tickets[0]!) }, town.ticket(4)]
      const listing = await town.entry('max', tickets)
      const [earlier, later] = [await loggedIn('max', listing, -1), await loggedIn('max', listing)]
      assert.deepEqual(holders(await merge(stripped(ada), later)), ['Ada', undefined])
      assert.deepEqual(holders(await merge(ada, earlier)), ['Ada', undefined])
    })
  })

  it('counts if older servers have stored it with false proofs or none', async () => {
    const proof = 'ab'.repeat(64)
    const entry = { ...ada, tickets: ada.tickets.map((ticket) => ({ ...ticket, proof })) }
    for (const { book } of honest)
      await book.enter({ entry, nonce: ada.salt, place: 1, at: seconds, isTold: false })
    assert.deepEqual(holders(await merge(await loggedIn('eve', ada))), ['Ada', 'Ada'])
  })

  it('does not split a line of evidence with the line separators of Unicode', () =>
    inTemporaryDirectory(async (directory) => {
      const entry = { ...ada, token: `${ada.token}\u2028\u2029` }
      const path = await town.evidence(directory, 'Athens', { entries: [entry] })
      assert.doesNotMatch(readFileSync(path, 'utf8'), /[\u2028\u2029]/)
      for await (const kept of readEntries(path)) assert.deepEqual(kept.entry, entry)
    }))
})
