/** A voter tries to get two paper ballots with the codes of a telephone, which do not say who shows them. */
import { strict as assert } from 'node:assert'
import { mkdir, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { toHex } from '../../../core/base/index.ts'
import {
  createCredential,
  createPaperCode,
  credentialSecret,
  paperCodeText,
  publicCredential,
  publicCredentialsJson,
} from '../../../core/election/index.ts'
import { exchangeUuid } from '../../../core/election/internal.ts'
import { atADesk, type Browser, type DeskScene } from '../../support/desk/desk.ts'
import { aRoll, extend, keyOf, seededRandom } from '../../support/ledger/ledger-builders.ts'
import {
  aTicketStrike,
  ELECTION as election,
  freezeElection,
  holdExchange,
  openElection,
  TWO_OF_THREE,
  ticketOf,
} from '../../support/ledger/ticket-builders.ts'

const PEOPLE = ['Ada', 'Ben', 'Cy']
const REGISTRARS = { registrars: ['registrar 1', 'registrar 2'].map(keyOf) }
const KEY = createCredential(seededRandom('a key'))
const TAKEN = /Ticked off: /

/**
 * Opens an election whose roll comes from an exchange. The desk knows the tickets, but not the owner of
 * `KEY`.
 */
function atAStation(test: (browser: Browser, scene: DeskScene) => Promise<void>): Promise<void> {
  return atADesk(
    async (scene) => {
      const { chain, folder } = scene
      const [, ...others] = holdExchange(chain, { voters: PEOPLE.length, draft: REGISTRARS })
      const roll = [publicCredential(credentialSecret(election, KEY)), ...others].sort(Buffer.compare)
      freezeElection(chain, roll, { ...TWO_OF_THREE, ...REGISTRARS, closesAt: Date.now() + 300_000 })
      openElection(chain)
      const exchange = exchangeUuid(election, 0)
      const place = join(folder, 'elections', election)
      const lists = join(place, 'enrolment/lists-1', exchange)
      await mkdir(lists, { recursive: true })
      await writeFile(join(lists, 'roll.json'), publicCredentialsJson(aRoll(3), false))
      const rows = PEOPLE.map((name, i) => `${name},${toHex(ticketOf(i))}`)
      await writeFile(join(lists, 'register.csv'), ['name,credential', ...rows].join('\n'))
      const rolls = [{ election: exchange, voters: PEOPLE.length }]
      const counted = { version: 1, lists: 'lists-1', isExchange: true, rolls }
      await writeFile(join(place, 'enrolment.json'), JSON.stringify(counted))
      await test(await scene.restart(), scene)
    },
    { protocolVersion: 3 },
  )
}

async function showCode(browser: Browser, only = 'yes', station = 'Room 1'): Promise<string> {
  const code = paperCodeText(createPaperCode(election, station, KEY, seededRandom(station)))
  return (await browser.send('paper-codes', { election, station, code, only })).text
}

describe('a voter who wants two paper ballots', () => {
  it('gets none for a code unless the clerk says that no other place hands out ballots @long', () =>
    atAStation(async (browser) => {
      assert.doesNotMatch(await showCode(browser, ''), TAKEN)
      const refused = await showCode(browser, 'no')
      assert.doesNotMatch(refused, TAKEN)
      assert.match(refused, /Do not accept codes/)
      const { text } = await browser.open(`paper-codes?election=${election}`)
      assert.match(text, /could get several ballots/)
      assert.doesNotMatch(text, / checked/)
      assert.match(await showCode(browser), /Ticked off: .*name="only" value="yes" checked/s)
    }))

  it('gets one for two codes that reach two windows of a desk at the same moment @long', () =>
    atAStation(async (browser) => {
      const pages = await Promise.all(['1', '2', '3'].map((table) => showCode(browser, 'yes', table)))
      assert.equal(pages.filter((page) => TAKEN.test(page)).length, 1)
    }))

  it('gets none for a code after one by name @long', () =>
    atAStation(async (browser) => {
      await browser.send('paper', { election, voter: toHex(ticketOf(0)) })
      assert.match(await showCode(browser), /Voters have been ticked off by name/)
    }))

  it('gets none for a code after another desk has struck off a voter by name', () =>
    atAStation(async (_, { chain, restart }) => {
      extend(chain, [aTicketStrike(chain, 'registrar 2', [0])])
      assert.match(await showCode(await restart()), /Voters have been ticked off by name/)
    }))

  it('gets none by name after one for a code, but a list of ballots that were handed out is still taken @long', () =>
    atAStation(async (browser) => {
      const send = async (fields: Record<string, string>): Promise<string> =>
        (await browser.send('paper', { election, ...fields })).text
      assert.match(await showCode(browser), TAKEN)
      const refused = /Voters have been ticked off by code.*1 voter is ticked off/s
      assert.match(await send({ does: 'find', name: 'Ada' }), refused)
      assert.match(await send({ voter: toHex(ticketOf(0)) }), refused)
      const brought = await send({ does: 'bring', pasted: 'Name\nBen\nSy\n' })
      const seen = /name="seen" value="(\w+)"/.exec(brought)?.[1] ?? ''
      assert.match(await send({ does: 'take', seen }), /2 voters are ticked off/)
      assert.match(await send({ voter: toHex(ticketOf(2)), unclear: 'Sy' }), /3 voters are ticked off/)
    }))
})
