/** A voter gets one paper ballot and one strike, by a ticket or by a telephone code. */

import { strict as assert } from 'node:assert'
import { mkdir, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { checkLines } from '../../../../apps/desk/model/paper/checked.ts'
import { ticked } from '../../../../apps/desk/model/paper/ticks.ts'
import { hasNamelessCodes } from '../../../../apps/desk/pages/polling/paper-codes.ts'
import { TEXTS } from '../../../../apps/locales/compiled/desk.ts'
import { namedIn } from '../../../../apps/office/acts/strike/standing.ts'
import { toHex } from '../../../../core/base/bytes.ts'
import { createExchangeBallot } from '../../../../core/election/exchange/ballot.ts'
import { exchangeQuestion, exchangeUuid } from '../../../../core/election/exchange/exchange.ts'
import { encodeProof } from '../../../../core/election/formats/compact.ts'
import { proveKnowledge } from '../../../../core/election/proofs/schnorr.ts'
import { compareCredentials } from '../../../../core/election/voters/credential-order.ts'
import {
  createCredential,
  credentialSecret,
  publicCredential,
} from '../../../../core/election/voters/credentials.ts'
import { createPaperCode, paperCodeText } from '../../../../core/election/voters/paper-code.ts'
import { publicCredentialsJson } from '../../../../core/election/voters/roll.ts'
import type { ElectionRecord } from '../../../../core/ledger/types.ts'
import { withChainCommands } from '../../../support/client/chain-commands.ts'
import { atADesk, type DeskBrowser, type DeskScene } from '../../../support/desk/desk.ts'
import { seenIn, strike } from '../../../support/desk/registrar.ts'
import { assertLacks, assertShows, fieldNamed, shows } from '../../../support/desk/shows.ts'
import { texts } from '../../../support/desk/texts.ts'
import {
  aBallot,
  anOpenElection,
  anyBeleniosOf,
  aRoll,
  beleniosOf,
  cast,
  closeElection,
  extend,
  keyOf,
  recordOf,
  secretOf,
  seededRandom,
  type TestChain,
} from '../../../support/ledger/ledger-builders.ts'
import { aLongDecryption, aShuffle } from '../../../support/ledger/mixing-builders.ts'
import {
  aTicketChain,
  aTicketStrike,
  credentialNumber,
  credentialOf,
  ELECTION,
  ELECTION as election,
  freezeElection,
  holdExchange,
  openElection,
  openTickets,
  TWO_OF_THREE,
  ticketOf,
} from '../../../support/ledger/ticket-builders.ts'

const PEOPLE = ['Ada', 'Ben', 'Cy']
const REGISTRARS = { registrars: ['registrar 1', 'registrar 2'].map(keyOf) }
const KEY = createCredential(seededRandom('a key'))
const TAKEN = texts.paperCodes.taken

/**
 * Opens an election whose roll comes from an exchange. The desk knows the tickets, but not the owner of
 * `KEY`.
 */
function atAStation(test: (browser: DeskBrowser, scene: DeskScene) => Promise<void>): Promise<void> {
  return atADesk(async (scene) => {
    const { chain, folder } = scene
    const [, ...others] = holdExchange(chain, { voters: PEOPLE.length, draft: REGISTRARS })
    const roll = [publicCredential(credentialSecret(election, KEY)), ...others].sort(Buffer.compare)
    freezeElection(chain, roll, { ...TWO_OF_THREE, ...REGISTRARS, closesAt: Date.now() + 300_000 })
    openElection(chain)
    await keepTickets(folder)
    await test(await scene.restart(), scene)
  })
}

async function showCode(browser: DeskBrowser, only = 'yes', station = 'Room 1'): Promise<string> {
  const code = paperCodeText(createPaperCode(election, station, KEY, seededRandom(station)))
  return (await browser.send('paper-codes', { election, station, code, only })).text
}

describe('one paper ballot for each voter: a voter who wants two paper ballots', () => {
  it('gets none for a code unless the clerk says that no other place hands out ballots', () =>
    atAStation(async (browser) => {
      assertLacks(await showCode(browser, ''), TAKEN)
      const refused = await showCode(browser, 'no')
      assertLacks(refused, TAKEN)
      assertShows(refused, texts.paperCodes.noCodes)
      const { text } = await browser.open(`paper-codes?election=${election}`)
      assertShows(text, texts.paperCodes.oneDesk)
      assertLacks(text, ' checked')
      assertShows(await showCode(browser), texts.paperCodes.taken, 'name="only" value="yes" checked')
    }))

  it('gets one for two codes that reach two windows of a desk at the same moment', () =>
    atAStation(async (browser) => {
      const pages = await Promise.all(['1', '2', '3'].map((table) => showCode(browser, 'yes', table)))
      assert.equal(pages.filter((page) => shows(page, TAKEN)).length, 1)
    }))

  it('gets none for a code after one by name', () =>
    atAStation(async (browser) => {
      await browser.send('paper', { election, voter: toHex(ticketOf(0)) })
      assertShows(await showCode(browser), texts.paperCodes.afterNames)
    }))

  it('gets none for a code after another desk has struck off a voter by name', () =>
    atAStation(async (_, { chain, restart }) => {
      extend(chain, [aTicketStrike(chain, 'registrar 2', [0])])
      assertShows(await showCode(await restart()), texts.paperCodes.afterNames)
    }))

  it('gets none by name after one for a code, but a list of ballots that were handed out is still taken', () =>
    atAStation(async (browser) => {
      const send = async (fields: Record<string, string>): Promise<string> =>
        (await browser.send('paper', { election, ...fields })).text
      assertShows(await showCode(browser), TAKEN)
      const refused = [texts.paperCodes.afterCodes, texts.paper.waiting({ count: 1 })] as const
      assertShows(await send({ does: 'find', name: 'Ada' }), ...refused)
      assertShows(await send({ voter: toHex(ticketOf(0)) }), ...refused)
      const brought = await send({ does: 'bring', pasted: 'Name\nBen\nSy\n' })
      const seen = seenIn(brought)
      assertShows(await send({ does: 'take', seen }), texts.paper.waiting({ count: 2 }))
      assertShows(await send({ voter: toHex(ticketOf(2)), unclear: 'Sy' }), texts.paper.waiting({ count: 3 }))
    }))
})

const BEN = 1

/** Holds an exchange in which three voters hand in these credentials, and opens the election with them. */
function openWith(chain: TestChain, handed: readonly Uint8Array[], atDesk = false): void {
  const registrars = atDesk ? { registrars: ['registrar 1', 'registrar 2'].map(keyOf) } : {}
  const uuid = exchangeUuid(ELECTION, 0)
  const { time } = chain.state.head
  const questions = [
    exchangeQuestion({ election: ELECTION, weight: 1n, group: 0, groups: 1, isReserve: false }),
  ]
  const draft = {
    ...TWO_OF_THREE,
    ...registrars,
    uuid,
    questions,
    opensAt: time + 5000,
    closesAt: time + 10_000,
  }
  anOpenElection(chain, { voters: 3, draft })
  const exchange = anyBeleniosOf(chain, uuid)
  const ballots = handed.map((credential, voter) =>
    createExchangeBallot(exchange, secretOf(voter), credential, seededRandom(`${voter}`)),
  )
  extend(chain, ballots.map(cast))
  closeElection(chain, uuid)
  for (const publish of [aShuffle, aLongDecryption])
    for (const name of ['trustee 1', 'trustee 2']) extend(chain, publish(chain, uuid, name))
  const roll = [...handed].sort(compareCredentials)
  if (atDesk)
    freezeElection(chain, roll, {
      ...TWO_OF_THREE,
      ...registrars,
      closesAt: Date.now() + 300_000,
    })
  else freezeElection(chain, roll)
  openElection(chain)
}

describe('a voter whose ticket another voter has handed in as a credential', () => {
  it('is still struck off by that ticket, and does not vote twice', async () => {
    const chain = aTicketChain()
    openWith(chain, [ticketOf(BEN), credentialOf(BEN), credentialOf(2)])
    const ballot = aBallot(beleniosOf(chain, ELECTION), credentialNumber(BEN))
    extend(chain, [cast(ballot)])
    await withChainCommands(chain, async ({ run, write, key }) => {
      const register = write('register.csv', `name,credential\nBen,${toHex(ticketOf(BEN))}\n`)
      const strike = ['roll', 'strike', ELECTION, write('paper.csv', 'name\nBen\n'), '--register', register]
      for (const registrar of ['registrar 1', 'registrar 2'] as const) {
        const struck = await run(...strike, '--key', await key(registrar), '--yes')
        assert.equal(struck.exitCode, 0, struck.stderr)
      }
    })
    closeElection(chain, ELECTION)
    openTickets(chain)
    assert.equal(recordOf(chain, ELECTION).voted, 0)
  })
})

/** The telephone code of the builders' secret with this number, for station 1. */
function codeOf(number: number): string {
  const secret = secretOf(number)
  const credential = publicCredential(secret)
  const statement = `psephos/paper/1|Ed25519|${ELECTION}|${toHex(credential)}|1`
  const proof = proveKnowledge(secret, `${statement}|`, seededRandom('code'))
  return paperCodeText({ election: ELECTION, credential, proof: encodeProof(proof) })
}

const REGISTER = [
  'name,credential',
  ...['Ada', 'Ben', 'Cy'].map((name, i) => `${name},${toHex(ticketOf(i))}`),
]

/** Gives a desk the register of the exchange. */
async function keepTickets(folder: string): Promise<void> {
  const exchange = exchangeUuid(ELECTION, 0)
  const place = join(folder, 'elections', ELECTION)
  const lists = join(place, 'enrolment/lists-1', exchange)
  await mkdir(lists, { recursive: true })
  await writeFile(join(lists, 'roll.json'), publicCredentialsJson(aRoll(3), false))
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
  const chain = aTicketChain()
  openWith(chain, [ticketOf(BEN), credentialOf(BEN), credentialOf(2)])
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
  return recordOf(chain, ELECTION)
}

describe('a telephone code for a credential that is also a ticket', () => {
  it('does not shut the polling station, and gets one paper ballot', async () => {
    await atADesk(async ({ chain, folder, restart }) => {
      openWith(chain, [credentialOf(0), ticketOf(BEN), credentialOf(2)], true)
      await keepTickets(folder)
      const browser = await restart()
      const election = ELECTION
      const isTaken = async (number: number): Promise<boolean> => {
        const form = { election, station: '1', code: codeOf(number), only: 'yes' }
        return shows(await browser.send('paper-codes', form), TAKEN)
      }
      assert.ok(await isTaken(BEN))
      assert.ok(await isTaken(credentialNumber(0)))
      const named = await browser.send('paper', { election, voter: toHex(ticketOf(BEN)) })
      assertShows(named, texts.paperCodes.afterCodes)
      await strike(browser, election)
      const record = recordOf(chain, election)
      assert.deepEqual([namedIn(record), record.tickets], [2, undefined])
      assert.ok(!(await isTaken(BEN)))
      assert.ok(await isTaken(credentialNumber(2)))
    })
  })

  it("is refused in another registrar's file without the loss of this desk's tick of the ticket", () =>
    atADesk(async ({ chain, folder, restart }) => {
      openWith(chain, [credentialOf(0), ticketOf(BEN), credentialOf(2)], true)
      await keepTickets(folder)
      const browser = await restart()
      const [election, voter] = [ELECTION, toHex(ticketOf(BEN))]
      const file = Buffer.from(`name,about,credential,code\nx,1,${voter},${codeOf(BEN)}\n`)
      await browser.send('paper', { election, does: 'take-over', file })
      await browser.send('paper', { election, voter, unclear: 'Benn' })
      const page = (await browser.open(`strike?election=${election}`)).text
      assertShows(page, fieldNamed('trust'))
      const { text } = await browser.send('strike', { election, trust: 'no' })
      assertShows(text, '<ol><li><bdi>Ben')
    }))

  it("lets the clerk tick off a voter whom only another registrar's file names", () =>
    atADesk(async ({ chain, folder, restart }) => {
      openWith(chain, [0, 1, 2].map(credentialOf), true)
      await keepTickets(folder)
      const browser = await restart()
      const [election, voter] = [ELECTION, toHex(ticketOf(BEN))]
      const file = Buffer.from(`name,about,credential,code\nBen,,${voter},\n`)
      await browser.send('paper', { election, does: 'take-over', file })
      const { text } = await browser.send('paper', { election, does: 'find', name: 'Ben' })
      assert.match(text, new RegExp(`<button[^>]*value="${voter}".*Added already`))
      assertLacks(await browser.send('paper', { election, voter }), 'untick-file')
    }))

  it('strikes off that credential, and not the owner of the ticket', async () => {
    const record = await struckByCommand([codeOf(BEN)])
    assert.deepEqual([record.paper?.struck, record.tickets], [1, undefined])
  })

  it('does not shield the owner of the ticket, who is struck off by name', async () => {
    const codes = `${codeOf(BEN)}\n${codeOf(credentialNumber(2))}`
    assert.equal((await struckByCommand([codes, 'Ben'])).tickets?.waiting, 1)
  })

  it("stays a code in another registrar's file, and does not hide the name of the ticket's owner", () => {
    const credential = toHex(ticketOf(BEN))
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
