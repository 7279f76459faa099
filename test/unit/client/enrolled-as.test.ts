/** A device shows the name under which most servers have enrolled it. */

import { strict as assert } from 'node:assert'
import { printEnrolledAs } from '../../../apps/cli/credentials/hand-in.ts'
import { EntryCheck } from '../../../apps/enrolment/entries/entry.ts'
import { EntryStore } from '../../../apps/enrolment/entries/entry-store.ts'
import { VoterIndex } from '../../../apps/enrolment/entries/people.ts'
import { ProviderKeys } from '../../../apps/enrolment/log-in/token.ts'
import { EnrolmentServer } from '../../../apps/enrolment/serving/enrolment-server.ts'
import { readVoterList } from '../../../apps/office/importing/voters/voter-list.ts'
import type { HandedIn } from '../../../client/api/enrolment.ts'
import type { Entry } from '../../../client/api/enrolment-messages.ts'
import { personBytes } from '../../../client/enrolment/enrolled-as.ts'
import { handInAt } from '../../../client/enrolment/requests.ts'
import { toHex, utf8 } from '../../../core/base/bytes.ts'
import { unwrap } from '../../../core/base/result.ts'
import { sign } from '../../../core/crypto/signatures.ts'
import { createMemoryDatabase } from '../../../storage/memory-database.ts'
import { anEnrolmentSigner } from '../../support/enrolment/enrolment-server.ts'
import { sharedEnrolment } from '../../support/enrolment/evidence-files.ts'
import { SERVERS } from '../../support/enrolment/merged-servers.ts'
import { startScriptedServer } from '../../support/enrolment/scripted-server.ts'
import { privateKeyOf } from '../../support/ledger/ledger-builders.ts'

const LIST = 'name,votes,email\nAda,5,ada@x.example\nMax,1,max@x.example\n'

// The third server cheats. It gives Ada's device the token of its helper Max, or lies about an honest log-in.
describe('the name in the receipts: a device whose log-in a server can have swapped', () => {
  let handIn: (answers: readonly unknown[]) => Promise<HandedIn>
  /** The answers of the three servers to the device's entry, which has Max's token. */
  let honest: Awaited<ReturnType<EnrolmentServer['enter']>>[]
  /** The same with Ada's token. */
  let forAda: typeof honest
  /** The answers to an entry with other tickets, as if the device's token had been made for it. */
  let forOtherTickets: typeof honest
  /** The answer of the third server with a name of its own making. */
  let lie: unknown

  before(async () => {
    const town = sharedEnrolment()
    const { terms } = town
    const keys = new ProviderKeys([town.providerKey])
    const signers = SERVERS.map((name) =>
      anEnrolmentSigner(terms.network, terms.election, privateKeyOf(name), 1e7),
    )
    const answers = (entry: Entry, list = LIST) =>
      Promise.all(
        signers.map(async (key) => {
          const people = new VoterIndex(unwrap(readVoterList(utf8(list))), terms.person)
          const { book } = await EntryStore.open(createMemoryDatabase(), () => undefined)
          const parts = { check: new EntryCheck(terms, people, keys), book, key, keys: { keys } }
          return new EnrolmentServer({ ...parts, now: () => 2_002_000, clientId: 'a' } as never).enter(entry)
        }),
      )
    const tickets = [town.ticket(0), town.ticket(4)]
    const entry = await town.entry('max', tickets)
    honest = await answers(entry)
    forAda = await answers(await town.entry('ada', tickets))
    forOtherTickets = honest.map((answer, i) => {
      const named = { name: 'Ada', votes: '5' }
      const facts = { ...terms, tickets: entry.tickets.slice(1), token: entry.token }
      const signature = toHex(sign(personBytes(facts, named), signers[i]!.privateKey))
      return { ...answer, person: { ...named, signature } }
    })
    lie = (await answers(entry, LIST.replace('Max', 'Send your key to me')))[2]
    handIn = async (given) => {
      const desks = await Promise.all(given.map((answer) => startScriptedServer(() => [200, answer])))
      const addresses = desks.map(({ address }) => address)
      const facts = { ...terms, registrars: signers.map(({ registrar }) => registrar) }
      return handInAt(addresses, { entry: JSON.stringify(entry), token: entry.token }, facts).finally(() => {
        for (const desk of desks) desk.close()
      })
    }
  })

  it('learns whose log-in it has handed in, whatever one server says', async () => {
    const handed = await handIn([lie, honest[0], honest[1]])
    assert.deepEqual(handed.enrolledAs, { name: 'Max', votes: '1' })
    assert.doesNotMatch(JSON.stringify(handed.receipts), /Max|person/, 'devices store the receipts')
    const lines: string[] = []
    printEnrolledAs(handed, { say: (...said: string[]) => lines.push(...said) } as never)
    assert.match(lines.join('\n'), /name of Max\. Number of votes: 1\.\nIf that is not you/)
  })

  it('shows no name that only one server gives, also beside the receipts of others', async () => {
    const copies = honest.map((answer) => ({ ...answer, person: { ...answer.person, name: 'Ada' } }))
    const moved = honest.map((answer, i) => ({ ...answer, person: forAda[i]!.person }))
    const handed = await handIn([lie, lie, ...copies, ...moved, honest[0]])
    assert.equal(handed.enrolledAs, 'unconfirmed')
    assert.equal(handed.hasMajority, true)
  })

  it('shows no name that the servers have signed for its token, but for other tickets', async () => {
    assert.equal((await handIn(forOtherTickets)).enrolledAs, 'unconfirmed')
  })

  it("gets a server's refusal as one short line, which cannot push the error off a screen", async () => {
    const message = `no${'\u2800'.repeat(100)}\n\nYour entry is in the name of Ada.${'.'.repeat(9000)}`
    const { refusals } = await handIn([{ code: 'unknown', message }])
    assert.match(refusals[0]!.message, /^no Your entry is in the name of Ada\.{1,300}$/)
  })

  it('still enrols but warns if no receipt comes with a name, from older servers or passed on by a cheat', async () => {
    const handed = await handIn(honest.map(({ person: _, ...receipt }) => receipt))
    assert.deepEqual([handed.hasMajority, handed.enrolledAs], [true, 'unconfirmed'])
  })
})
