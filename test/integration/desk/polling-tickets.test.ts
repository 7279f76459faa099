/**
 * Voters on paper at the desk of an election whose roll comes from an exchange: the desk knows their tickets,
 * and nobody knows their credentials.
 */

import { strict as assert } from 'node:assert'
import { mkdir, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { toHex } from '../../../core/base/bytes.ts'
import { exchangeUuid } from '../../../core/election/exchange/exchange.ts'
import { publicCredentialsJson } from '../../../core/election/voters/roll.ts'
import { atADesk, type DeskScene, PASSPHRASE } from '../../support/desk/desk.ts'
import { assertLacks, assertShows } from '../../support/desk/shows.ts'
import { officeTexts, texts } from '../../support/desk/texts.ts'
import { agreeOn, RELEASE } from '../../support/ledger/endings.ts'
import { aRoll, closeElection, extend, keyOf, recordOf } from '../../support/ledger/ledger-builders.ts'
import {
  aTicketStrike,
  credentialOf,
  ELECTION,
  freezeElection,
  holdExchange,
  openElection,
  openTickets,
  TWO_OF_THREE,
  ticketOf,
} from '../../support/ledger/ticket-builders.ts'

const PEOPLE = ['Ada', 'Ben', 'Cy']
const REGISTRARS = { registrars: ['registrar 1', 'registrar 2'].map(keyOf) }

/**
 * Holds the exchange and opens the election. The desk has the register of the exchange, as it is made from
 * the evidence of enrolment servers.
 */
async function anOpenVote({ chain, folder }: DeskScene): Promise<void> {
  const credentials = holdExchange(chain, { voters: PEOPLE.length, draft: REGISTRARS })
  // Clients believe a block that is a little ahead of their clock.
  freezeElection(chain, credentials, { ...TWO_OF_THREE, ...REGISTRARS, closesAt: Date.now() + 300_000 })
  openElection(chain)
  const exchange = exchangeUuid(ELECTION, 0)
  const place = join(folder, 'elections', ELECTION)
  const lists = join(place, 'enrolment/lists-1', exchange)
  await mkdir(lists, { recursive: true })
  await writeFile(join(lists, 'roll.json'), publicCredentialsJson(aRoll(3), false))
  const rows = PEOPLE.map((name, i) => `${name},${toHex(ticketOf(i))},${i + 11},`)
  await writeFile(join(lists, 'register.csv'), ['name,credential,number,email', ...rows].join('\n'))
  const counted = {
    version: 1,
    lists: 'lists-1',
    isExchange: true,
    rolls: [{ election: exchange, voters: 3 }],
  }
  await writeFile(join(place, 'enrolment.json'), JSON.stringify(counted))
}

describe('voters on paper at the desk, if their credentials are unknown', () => {
  it('are ticked off by name, named by their tickets, and struck off by the trustees', () =>
    atADesk(async (scene) => {
      const { chain } = scene
      await anOpenVote(scene)
      const browser = await scene.restart()
      const found = await browser.send('paper', { election: ELECTION, does: 'find', name: 'ben' })
      const voter = /name="voter" value="(\w+)"/.exec(found.text)?.[1] ?? 'nobody'
      assert.equal(voter, toHex(ticketOf(1)))
      const ticked = await browser.send('paper', { election: ELECTION, voter })
      assertShows(ticked, texts.paper.waiting({ count: 1 }))
      const done = await browser.send('strike', { election: ELECTION, passphrase: PASSPHRASE })
      assertShows(
        done,
        texts.paper.atRisk({ count: 1 }),
        texts.paper.turn({ turn: 'others', names: 'registrar 2' }),
        texts.paper.struck({ count: 1 }),
      )
      extend(chain, [aTicketStrike(chain, 'registrar 2', [1])])
      assert.equal(recordOf(chain, ELECTION).tickets?.waiting, 1)
      closeElection(chain, ELECTION)
      openTickets(chain)
      assert.equal(recordOf(chain, ELECTION).paper?.struck, 1)
    }))

  it('are called late only if they are not struck off, whatever one registrar has named alone', async () => {
    for (const isStruck of [true, false])
      await atADesk(async (scene) => {
        const { chain } = scene
        await anOpenVote(scene)
        const browser = await scene.restart()
        await browser.send('paper', { election: ELECTION, voter: toHex(ticketOf(1)) })
        await browser.send('strike', { election: ELECTION, passphrase: PASSPHRASE })
        extend(chain, [aTicketStrike(chain, 'registrar 2', isStruck ? [1, 2] : [2])])
        closeElection(chain, ELECTION)
        agreeOn(chain, ELECTION, RELEASE)
        extend(chain, [])
        const { text } = await (await scene.restart()).open(`paper?election=${ELECTION}`)
        assertShows(text, isStruck ? texts.paper.allDone : texts.paper.late({ count: 1 }))
      })
  })

  it("are not taken from a file that has another voter's ticket or credential beside a name", () =>
    atADesk(async (scene) => {
      await anOpenVote(scene)
      const browser = await scene.restart()
      const takeOver = async (name: string, credential: Uint8Array): Promise<string> => {
        const file = Buffer.from(`name,about,credential\n${name},11,${toHex(credential)}\n`)
        return (await browser.send('paper', { election: ELECTION, does: 'take-over', file })).text
      }
      assertShows(await takeOver('Ada', ticketOf(1)), texts.paper.contradicts())
      assertShows(await takeOver('Ada', credentialOf(1)), texts.paper.contradicts())
      assertLacks(await takeOver('Ada', ticketOf(0)), officeTexts.strike.unchecked, texts.paper.contradicts())
      assertShows(await takeOver('Voter 12ab', credentialOf(1)), 'Voter 12ab', officeTexts.strike.unchecked)
    }))
})
