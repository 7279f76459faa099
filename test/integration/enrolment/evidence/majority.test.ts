/** Which entries count when the files of several enrolment servers are merged. */

import { strict as assert } from 'node:assert'
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { EntryStore } from '../../../../apps/enrolment/entries/entry-store.ts'
import { indexExchanges } from '../../../../apps/enrolment/entries/terms.ts'
import { writeEvidence } from '../../../../apps/enrolment/evidence/file.ts'
import type { MergedEvidence } from '../../../../apps/enrolment/evidence/merge.ts'
import { readVoterList } from '../../../../apps/office/importing/voters/voter-list.ts'
import type { Entry } from '../../../../client/api/enrolment-messages.ts'
import { toHex, utf8 } from '../../../../core/base/bytes.ts'
import { unwrap } from '../../../../core/base/result.ts'
import { GENERATOR, pointToHex, precompute } from '../../../../core/crypto/group.ts'
import { hashToScalar } from '../../../../core/crypto/hash.ts'
import { linearCombination } from '../../../../core/crypto/points.ts'
import { groupOf, NEUTRAL } from '../../../../core/election/exchange/exchange.ts'
import { anyBallotJson, buildSignaturePrefix } from '../../../../core/election/formats/ballot-json.ts'
import { buildS0 } from '../../../../core/election/homomorphic/proofs.ts'
import { encryptNumbers } from '../../../../core/election/numbers/encrypt.ts'
import { systemRandom } from '../../../../node/system/random.ts'
import { createMemoryDatabase } from '../../../../storage/memory-database.ts'
import { privateKeyOf } from '../../../support/basics/parties.ts'
import { inTemporaryDirectory } from '../../../support/basics/temporary-directory.ts'
import { assertShows } from '../../../support/doors/outcomes.ts'
import { mergeServers, sharedEnrolment, THREE_VOTERS } from '../../../support/enrolment/evidence-files.ts'
import { mergeEvidence } from '../../../support/enrolment/merge.ts'
import { SERVERS, type TestEnrolment, type TestTicket } from '../../../support/enrolment/merged-servers.ts'
import { aServerKey } from '../../../support/enrolment/scripted-server.ts'
import { keyOf } from '../../../support/ledger/ledger-builders.ts'

const LIST =
  'name,votes,email\nAda,1,ada@x.example\nBo,1,bo@x.example\nEve,1,eve@x.example\nMax,5,max@x.example\n'
const VOTERS = unwrap(readVoterList(utf8(LIST)))

let town: TestEnrolment
let directory: string

function withTown(): void {
  before(() => {
    town = sharedEnrolment()
    directory = mkdtempSync(join(tmpdir(), 'psephos-test-'))
  })
  after(() => rmSync(directory, { recursive: true }))
}

/** Merges servers that have these entries. */
async function merge(...desks: readonly (readonly Entry[])[]): Promise<MergedEvidence> {
  const files = desks.map((entries, i) => town.evidence(directory, SERVERS[i]!, { entries }))
  return mergeEvidence(await Promise.all(files), VOTERS)
}

describe('the check of an entry: a voter who logs in', () => {
  withTown()

  it('gets no ticket in one group together with one in the reserve of another', async () => {
    const merged = await merge([await town.entry('eve', [town.ticket(0), town.ticket(3)])])
    assert.equal(merged.enrolled, 0)
    assert.match(merged.faults[0]!.detail, /another group/)
  })

  it('is found only by an e-mail address that the provider has verified', async () => {
    const counts = []
    for (const verified of [true, 'true', false, 'false', undefined, null, 1]) {
      const entry = await town.entry('ada', [town.ticket(0)], { email_verified: verified })
      counts.push((await merge([entry])).enrolled)
    }
    assert.deepEqual(counts, [1, 1, 0, 0, 0, 0, 0])
  })

  it('is found by a token that is dated back only if most servers say that the provider does that', async () => {
    const entries = [await town.entry('ada', [town.ticket(0)], { auth_time: 2000, iat: 1700 })]
    const head = { terms: { ...town.terms, backdatesTokens: true } }
    for (const saying of [1, 2]) {
      const { enrolled, faults } = await mergeServers(LIST, (_, i) => ({
        entries,
        ...(i < saying && { head }),
      }))
      assert.equal(enrolled, saying - 1)
      assertShows(JSON.stringify(faults), 'backdatesTokens')
    }
  })

  it('is found by an unverified address only if most servers say that the provider assigns addresses', async () => {
    const entries = [await town.entry('ada', [town.ticket(0)], { email_verified: undefined })]
    const head = { terms: { ...town.terms, assignsAddresses: true } }
    const enrolledWith = async (saying: number): Promise<number> => {
      const merged = await mergeServers(LIST, (_, i) => ({ entries, ...(i < saying && { head }) }))
      return merged.enrolled
    }
    assert.deepEqual([await enrolledWith(1), await enrolledWith(2)], [0, 1])
  })
})

const LATER = { auth_time: 2020, iat: 2020 }

/** The name under which a ticket is on the roll of its exchange. */
function ownerOf({ rolls }: MergedEvidence, { handed }: TestTicket): string | undefined {
  return rolls.get(handed.election)!.find((one) => toHex(one.credential) === handed.credential)?.person.name
}

const named = ({ faults }: MergedEvidence, code: string): readonly string[] =>
  faults.filter((one) => one.code === code).flatMap(({ people }) => people)

const withoutSecret = ({ handed }: TestTicket): TestTicket => ({ handed })

describe('the majority of servers: one enrolment server', () => {
  withTown()

  it("cannot remove a voter by handing in that voter's ticket under another log-in", async () => {
    const ticket = town.ticket(0)
    const [ada, eve] = [await town.entry('ada', [ticket]), await town.entry('eve', [withoutSecret(ticket)])]
    for (const merged of [
      await merge([ada], [ada], [eve]),
      await merge([ada], [eve]),
      await merge([ada], [eve], [eve]),
    ]) {
      assert.equal(ownerOf(merged, ticket), 'Ada')
      assert.deepEqual(named(merged, 'ticket-shared'), ['Eve'])
    }
  })

  it("cannot use a ticket's proof under another log-in", async () => {
    const ada = await town.entry('ada', [town.ticket(0)])
    const eve = await town.entry('eve', [{ handed: ada.tickets[0]! }])
    assert.deepEqual(named(await merge([ada], [eve], [eve]), 'ticket-shared'), ['Eve'])
  })

  it('cannot remove a voter whose older device made no proof, if the other two servers have the entry', async () => {
    const ticket = withoutSecret(town.ticket(0))
    const ada = await town.entry('ada', [ticket])
    assert.equal(ownerOf(await merge([ada], [ada], [await town.entry('eve', [ticket])]), ticket), 'Ada')
  })

  it("cannot replace or cancel a voter's entry with a log-in that it got for tickets of its own", async () => {
    const ticket = town.ticket(0)
    const ada = await town.entry('ada', [ticket])
    for (const claims of [LATER, {}]) {
      const merged = await merge([ada], [ada], [await town.entry('ada', [town.ticket(0)], claims)])
      assert.equal(ownerOf(merged, ticket), 'Ada')
      assert.deepEqual([merged.enrolled, named(merged, 'entries-outvoted')], [1, ['Ada']])
    }
  })

  it('gets no vote with such a log-in if there are two servers, and the voter is named', async () => {
    const ada = await town.entry('ada', [town.ticket(0)])
    for (const at of [1980, 2020]) {
      const merged = await merge(
        [ada],
        [await town.entry('ada', [town.ticket(0)], { auth_time: at, iat: at })],
      )
      assert.deepEqual([merged.enrolled, named(merged, 'entries-disputed')], [0, ['Ada']])
    }
  })

  it("cannot spoil the provider's key by giving it another name", async () => {
    const entries = [await town.entry('ada', [town.ticket(0)])]
    for (const cheat of SERVERS) {
      const keys = [{ ...town.providerKey, kid: 'other' }]
      const merged = await mergeServers(LIST, (desk) => ({ entries, ...(desk === cheat && { keys }) }))
      assert.equal(merged.enrolled, 1, cheat)
    }
  })

  it('cannot become most servers with files of invented registrars', async () => {
    const registrars = SERVERS.map((name) => toHex(keyOf(name)))
    const entries = [await town.entry('ada', [town.ticket(0)])]
    const invented = await town.evidence(directory, 'Atlantis', { entries })
    const honest = await town.evidence(directory, 'Athens', { entries, head: { registrars } })
    const refusal = { code: 'evidence-invalid', message: /no registrar of this election/ }
    await assert.rejects(mergeEvidence([honest, invented], VOTERS), refusal)
    await assert.rejects(mergeEvidence([invented], VOTERS, { registrars }), refusal)
    assert.equal((await mergeEvidence([honest], VOTERS)).enrolled, 1)
  })
})

const WEIGHTED = 'name,email,weight\nAda,ada@x.example,1\nEve,eve@x.example,1\nMax,max@x.example,5\n'

describe('the notes of a merge: the entries of the servers', () => {
  let town: TestEnrolment
  before(() => {
    town = sharedEnrolment()
  })

  it('name a person whose entry was replaced at one server, also after a restart and a further log-in', async () => {
    const [own, taken] = [
      await town.entry('ada', [town.ticket(0)]),
      await town.entry('ada', [town.ticket(0)]),
    ]
    const database = createMemoryDatabase()
    for (const [at, entry] of [own, taken, taken].entries()) {
      const { book } = await EntryStore.open(database, () => 0)
      await book.enter({ entry, nonce: entry.salt, place: 0, at, isTold: false })
    }
    const { book } = await EntryStore.open(database, () => 0)
    const { faults } = await inTemporaryDirectory(async (directory) => {
      const [path, key] = [
        `${directory}/kept`,
        { ...aServerKey(town.terms, 'Athens'), privateKey: privateKeyOf('desk') },
      ]
      await book.keepKeys([town.providerKey])
      await writeEvidence(path, { terms: town.terms, electionName: '', registrar: 'Athens' }, book, key)
      return mergeEvidence([path], unwrap(readVoterList(utf8(WEIGHTED))))
    })
    assert.deepEqual(
      faults.map(({ code, people }) => [code, people]),
      [['entries-replaced', ['Ada']]],
    )
  })

  it('name a person whose entry one server still holds, while most servers hold a later one', async () => {
    const own = await town.entry('ada', [town.ticket(0)])
    const taken = await town.entry('ada', [town.ticket(0)], { auth_time: 2020, iat: 2020 })
    const { faults } = await mergeServers(WEIGHTED, (desk) => ({
      entries: [desk === 'Athens' ? own : taken],
    }))
    assert.deepEqual(faults.find(({ code }) => code === 'entries-replaced')?.people, ['Ada'])
  })

  it("do not put a server's faults under the name of another registrar", async () => {
    const entries = [await town.entry('ada', [town.ticket(0)])]
    const names = Object.fromEntries(SERVERS.map((name) => [toHex(keyOf(name)), name]))
    for (const [head, blamed] of [
      [{ names }, 'Sparta'],
      [{}, `Athens (key ${toHex(keyOf('Sparta')).slice(0, 32)})`],
    ] as const) {
      const { faults } = await mergeServers(WEIGHTED, (desk) =>
        desk === 'Sparta' ? { entries: [], head: { registrar: 'Athens' } } : { entries, head },
      )
      assert.deepEqual(
        faults.map(({ desk }) => desk),
        [blamed],
      )
    }
  })

  it('do not count with the neutral element as a ticket, which would spoil the whole roll', async () => {
    const { belenios } = indexExchanges(town.terms).get(town.uuids[groupOf(NEUTRAL, 2)]!)!
    const text = buildS0(belenios.fingerprint, toHex(NEUTRAL))
    const answers = [encryptNumbers(precompute(belenios.publicKey), text, GENERATOR, systemRandom)]
    const unsigned = { uuid: belenios.uuid, electionHash: belenios.hash, credential: NEUTRAL, answers }
    const challenge = hashToScalar(
      buildSignaturePrefix(unsigned) + pointToHex(linearCombination([[GENERATOR, 7n]])),
    )
    const ballot = anyBallotJson({ ...unsigned, signature: { challenge, response: 7n } })
    const neutral: TestTicket = { handed: { election: belenios.uuid, credential: toHex(NEUTRAL), ballot } }
    const entries = [await town.entry('ada', [town.ticket(0)]), await town.entry('eve', [neutral])]
    const { enrolled, faults } = await mergeServers(WEIGHTED, () => ({ entries }))
    assert.equal(enrolled, 1)
    assert.match(faults[0]!.detail, /neutral element/)
  })
})

describe('merging, with the file of a cheating enrolment server', () => {
  let town: TestEnrolment
  before(() => {
    town = sharedEnrolment()
  })

  it('takes only a short note of one line from an outvoted file', async () => {
    const [ada, ben] = [await town.entry('ada', [town.ticket(0)]), await town.entry('ben', [town.ticket(0)])]
    const text = '\n\u001b[2J\u202e'.repeat(10_000)
    const head = { registrar: text, terms: { ...town.terms, issuer: text } }
    const { enrolled, desks, faults } = await mergeServers(THREE_VOTERS, (desk) =>
      desk === 'Sparta' ? { entries: [ben], head } : { entries: [ada] },
    )
    assert.deepEqual([enrolled, desks.length, faults.map(({ code }) => code)], [1, 2, ['other-terms']])
    assert.match(`${faults[0]!.desk}${faults[0]!.detail}`, /^\P{C}{1,1000}$/u)
  })
})
