/**
 * A voter hands in a ticket as her credential, so that a strike might miss, or the station might refuse
 * others.
 */
import { strict as assert } from 'node:assert'
import { mkdir, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { checkLines } from '../../../apps/desk/polling/checked.ts'
import { hasNamelessCodes } from '../../../apps/desk/polling/paper-codes.ts'
import { ticked } from '../../../apps/desk/polling/paper-file.ts'
import { TEXTS } from '../../../apps/locales/compiled/desk.ts'
import { toHex } from '../../../core/base/index.ts'
import { encodeProof } from '../../../core/election/compact.ts'
import {
  compareCredentials,
  paperCodeText,
  publicCredential,
  publicCredentialsJson,
} from '../../../core/election/index.ts'
import { createExchangeBallot, exchangeQuestion, exchangeUuid } from '../../../core/election/internal.ts'
import { proveKnowledge } from '../../../core/election/schnorr.ts'
import { type ElectionRecord, NEWEST_VERSION } from '../../../core/ledger/index.ts'
import { withChainCommands } from '../../support/client/chain-commands.ts'
import { atADesk, PASSPHRASE } from '../../support/desk/desk.ts'
import * as builders from '../../support/ledger/ledger-builders.ts'
import { aLongDecryption, aShuffle } from '../../support/ledger/mixing-builders.ts'
import * as tickets from '../../support/ledger/ticket-builders.ts'

const { ELECTION } = tickets
const BEN = 1

/** Holds an exchange in which three voters hand in these credentials, and opens the election with them. */
function openWith(chain: builders.TestChain, handed: readonly Uint8Array[], atDesk = false): void {
  const registrars = atDesk ? { registrars: ['registrar 1', 'registrar 2'].map(builders.keyOf) } : {}
  const uuid = exchangeUuid(ELECTION, 0)
  const { time } = chain.state.head
  const questions = [
    exchangeQuestion({ election: ELECTION, weight: 1n, group: 0, groups: 1, isReserve: false }),
  ]
  const draft = {
    ...tickets.TWO_OF_THREE,
    ...registrars,
    uuid,
    questions,
    opensAt: time + 5000,
    closesAt: time + 10_000,
  }
  builders.anOpenElection(chain, { voters: 3, draft })
  const exchange = builders.anyBeleniosOf(chain, uuid)
  const ballots = handed.map((credential, voter) =>
    createExchangeBallot(exchange, builders.secretOf(voter), credential, builders.seededRandom(`${voter}`)),
  )
  builders.extend(chain, ballots.map(builders.cast))
  builders.closeElection(chain, uuid)
  for (const publish of [aShuffle, aLongDecryption])
    for (const name of ['trustee 1', 'trustee 2']) builders.extend(chain, publish(chain, uuid, name))
  const roll = [...handed].sort(compareCredentials)
  if (atDesk)
    tickets.freezeElection(chain, roll, {
      ...tickets.TWO_OF_THREE,
      ...registrars,
      closesAt: Date.now() + 300_000,
    })
  else tickets.freezeElection(chain, roll)
  tickets.openElection(chain)
}

describe('a voter whose ticket another voter has handed in as a credential', () => {
  it('is still struck off by that ticket, and does not vote twice @long', async () => {
    const chain = tickets.aTicketChain(NEWEST_VERSION)
    openWith(chain, [tickets.ticketOf(BEN), tickets.credentialOf(BEN), tickets.credentialOf(2)])
    const ballot = builders.aBallot(builders.beleniosOf(chain, ELECTION), tickets.credentialNumber(BEN))
    builders.extend(chain, [builders.cast(ballot)])
    await withChainCommands(chain, async ({ run, write, key }) => {
      const register = write('register.csv', `name,credential\nBen,${toHex(tickets.ticketOf(BEN))}\n`)
      const strike = ['roll', 'strike', ELECTION, write('paper.csv', 'name\nBen\n'), '--register', register]
      for (const registrar of ['registrar 1', 'registrar 2'] as const) {
        const struck = await run(...strike, '--key', await key(registrar), '--yes')
        assert.equal(struck.exitCode, 0, struck.stderr)
      }
    })
    builders.closeElection(chain, ELECTION)
    tickets.openTickets(chain)
    assert.equal(builders.recordOf(chain, ELECTION).voted, 0)
  })
})

/** The telephone code of the builders' secret with this number, for station 1. */
function codeOf(number: number): string {
  const secret = builders.secretOf(number)
  const credential = publicCredential(secret)
  const statement = `psephos/paper/1|Ed25519|${ELECTION}|${toHex(credential)}|1`
  const proof = proveKnowledge(
    secret,
    (commitment) => `${statement}|${commitment}`,
    builders.seededRandom('code'),
  )
  return paperCodeText({ election: ELECTION, credential, proof: encodeProof(proof) })
}

const REGISTER = [
  'name,credential',
  ...['Ada', 'Ben', 'Cy'].map((name, i) => `${name},${toHex(tickets.ticketOf(i))}`),
]

/** Gives a desk the register of the exchange. */
async function keepRegister(folder: string): Promise<void> {
  const exchange = exchangeUuid(ELECTION, 0)
  const place = join(folder, 'elections', ELECTION)
  const lists = join(place, 'enrolment/lists-1', exchange)
  await mkdir(lists, { recursive: true })
  await writeFile(join(lists, 'roll.json'), publicCredentialsJson(builders.aRoll(3), false))
  await writeFile(join(lists, 'register.csv'), REGISTER.join('\n'))
  const counted = {
    version: 1,
    lists: 'lists-1',
    isExchange: true,
    rolls: [{ election: exchange, voters: 3 }],
  }
  await writeFile(join(place, 'enrolment.json'), JSON.stringify(counted))
}

/**
 * Two registrars strike off the voters of these files, after Ada has handed in Ben's ticket. Returns the
 * record.
 */
async function struckByCommand(files: readonly string[]): Promise<ElectionRecord> {
  const chain = tickets.aTicketChain(NEWEST_VERSION)
  openWith(chain, [tickets.ticketOf(BEN), tickets.credentialOf(BEN), tickets.credentialOf(2)])
  await withChainCommands(chain, async ({ run, write, key }) => {
    const options = ['--register', write('register.csv', REGISTER.join('\n')), '--yes']
    for (const registrar of ['registrar 1', 'registrar 2'] as const) {
      const signing = ['--key', await key(registrar)]
      for (const content of files) {
        const strike = ['roll', 'strike', ELECTION, write('paper.csv', `name\n${content}`)]
        const station = content === 'Ben' ? [] : ['--station', '1']
        const struck = await run(...strike, ...options, ...station, ...signing)
        assert.equal(struck.exitCode, 0, struck.stderr)
      }
    }
  })
  return builders.recordOf(chain, ELECTION)
}

describe('a telephone code for a credential that is also a ticket', () => {
  it('does not shut the polling station, and gets one paper ballot @long', async () => {
    await atADesk(
      async ({ chain, folder, restart }) => {
        openWith(chain, [tickets.credentialOf(0), tickets.ticketOf(BEN), tickets.credentialOf(2)], true)
        await keepRegister(folder)
        const browser = await restart()
        const election = ELECTION
        const isTaken = async (number: number): Promise<boolean> => {
          const form = { election, station: '1', code: codeOf(number), only: 'yes' }
          return (await browser.send('paper-codes', form)).text.includes('Ticked off: ')
        }
        assert.ok(await isTaken(BEN))
        assert.ok(await isTaken(tickets.credentialNumber(0)))
        const named = await browser.send('paper', { election, voter: toHex(tickets.ticketOf(BEN)) })
        assert.match(named.text, /ticked off by code/)
        const seen = /name="seen" value="(\w+)"/.exec(
          (await browser.open(`strike?election=${election}`)).text,
        )![1]!
        await browser.send('strike', { election, seen, passphrase: PASSPHRASE })
        const record = builders.recordOf(chain, election)
        assert.deepEqual([record.paper?.named, record.tickets], [2, undefined])
        assert.ok(!(await isTaken(BEN)))
        assert.ok(await isTaken(tickets.credentialNumber(2)))
      },
      { protocolVersion: NEWEST_VERSION },
    )
  })

  it("is refused in another registrar's file without the loss of this desk's tick of the ticket @long", () =>
    atADesk(
      async ({ chain, folder, restart }) => {
        openWith(chain, [tickets.credentialOf(0), tickets.ticketOf(BEN), tickets.credentialOf(2)], true)
        await keepRegister(folder)
        const browser = await restart()
        const [election, voter] = [ELECTION, toHex(tickets.ticketOf(BEN))]
        const file = Buffer.from(`name,about,credential,code\nx,1,${voter},${codeOf(BEN)}\n`)
        await browser.send('paper', { election, does: 'take-over', file })
        await browser.send('paper', { election, voter, unclear: 'Benn' })
        const page = (await browser.open(`strike?election=${election}`)).text
        const seen = /name="seen" value="(\w+)"/.exec(page)![1]!
        assert.match(page, /name="trust"/)
        const { text } = await browser.send('strike', { election, seen, trust: 'no' })
        assert.match(text, /<ol><li><bdi>Ben/)
      },
      { protocolVersion: NEWEST_VERSION },
    ))

  it("lets the clerk tick off a voter whom only another registrar's file names @long", () =>
    atADesk(
      async ({ chain, folder, restart }) => {
        openWith(chain, [0, 1, 2].map(tickets.credentialOf), true)
        await keepRegister(folder)
        const browser = await restart()
        const [election, voter] = [ELECTION, toHex(tickets.ticketOf(BEN))]
        const file = Buffer.from(`name,about,credential,code\nBen,,${voter},\n`)
        await browser.send('paper', { election, does: 'take-over', file })
        const { text } = await browser.send('paper', { election, does: 'find', name: 'Ben' })
        assert.match(text, new RegExp(`<button[^>]*value="${voter}".*Ticked off already`))
        assert.doesNotMatch((await browser.send('paper', { election, voter })).text, /untick-file/)
      },
      { protocolVersion: NEWEST_VERSION },
    ))

  it('strikes off that credential, and not the owner of the ticket @long', async () => {
    const record = await struckByCommand([codeOf(BEN)])
    assert.deepEqual([record.paper?.struck, record.tickets], [1, undefined])
  })

  it('does not shield the owner of the ticket, who is struck off by name @long', async () => {
    const codes = `${codeOf(BEN)}\n${codeOf(tickets.credentialNumber(2))}`
    assert.equal((await struckByCommand([codes, 'Ben'])).tickets?.waiting, 1)
  })

  it("stays a code in another registrar's file, and does not hide the name of the ticket's owner", () => {
    const credential = toHex(tickets.ticketOf(BEN))
    const ben = { name: 'Ben', about: '', credential, isTicket: true }
    const line = { name: 'Ben', about: '1', credential, code: codeOf(BEN) }
    const { voters } = checkLines(TEXTS, ELECTION, [line], [ben])
    const file = ticked({ version: 1, waiting: [], sent: [], unclear: [] }, voters)
    assert.ok(hasNamelessCodes(file, [ben]))
    assert.deepEqual(
      ticked(file, [ben]).waiting.map(({ code }) => code),
      [line.code, undefined],
    )
  })
})
