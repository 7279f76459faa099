/** The clerk corrects addresses, and another registrar has the roll of the old list accepted. */

import { strict as assert } from 'node:assert'
import { readFile, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { PLACES } from '../../../apps/desk/afterwards/places.ts'
import { versionOf } from '../../../apps/desk/folder/json-file.ts'
import { readRecipients } from '../../../apps/office/mail/recipients.ts'
import { readCredentials } from '../../../apps/office/voters/credentials-file.ts'
import { electorateOf, matchPaperList } from '../../../apps/office/voters/paper-list.ts'
import { type RollFile, readRoll } from '../../../apps/office/voters/roll.ts'
import { readVoterList } from '../../../apps/office/voters/voter-list.ts'
import { unwrap } from '../../../core/base/index.ts'
import { rollEntries } from '../../../core/election/index.ts'
import { splitRoll, withStep } from '../../../core/ledger/index.ts'
import { atADesk, type DeskScene, PASSPHRASE as passphrase } from '../../support/desk/desk.ts'
import * as builders from '../../support/ledger/ledger-builders.ts'
import { runCommand } from '../cli/command-line.ts'

const { aDraft, aPreparation, aRoll, aTrustee, extend, keyOf, recordOf, signed } = builders

const HEADING = 'name,number,email,address\n'
const OLD = `${HEADING}Ada,1,a@old.org,Old A\nBen,2,b@old.org,Old B\nCy,3,c@old.org,Old C\n`
/** Ben has left, and Cy has his number. */
const NEW = `${HEADING}Ada,1,a@new.org,New A\nCy,2,c@new.org,New C\n`
/** The numbers of Di and the two Anns have moved, and Zed has the number of Di. The Bos may have swapped. */
const OLD_REST = 'Ann,4,1@a.org,A1\nAnn,5,2@a.org,A2\nDi,6,d@d.org,D\nBo,8,1@b.org,B1\nBo,9,2@b.org,B2\n'
const NEW_REST =
  'Ann,3,1@a.org,A1\nAnn,4,2@a.org,A2\nDina,5,d@d.org,D\nZed,6,z@z.org,Z\nBo,9,4@b.org,B4\nBo,8,3@b.org,B3\n'

/** Drafts an election for two of three registrars, and returns its uuid. */
function drafted(chain: DeskScene['chain']): string {
  const draft = aDraft({
    registrars: [1, 2, 3].map((n) => keyOf(`registrar ${n}`)),
    registrarThreshold: 2,
    mandatoryTrustees: [],
    trustees: [aTrustee('trustee 1')],
    trusteeThreshold: 1,
    closesAt: Date.now() + 3_000_000,
  })
  extend(chain, [aPreparation(chain.networkId, draft, aRoll(3), false).draft])
  return draft.uuid
}

async function bringList(browser: DeskScene['browser'], election: string, list: string): Promise<void> {
  const { text } = await browser.send('voters', { election, does: 'bring', list: Buffer.from(list) })
  const seen = /name="seen" value="(\w+)"/.exec(text)?.[1] ?? ''
  await browser.send('voters', { election, does: 'take', seen, passphrase })
}

/** Has the two other registrars publish and sign a roll. */
function accept(chain: DeskScene['chain'], election: string, roll: RollFile): void {
  const [entries, rollHash] = [rollEntries(roll), roll.hash]
  const hasWeights = entries.some(({ weight }) => weight !== 1n)
  const [chunk] = splitRoll(election, keyOf('registrar 2'), entries, hasWeights)
  extend(chain, [signed(chain.networkId, withStep(recordOf(chain, election), chunk!), 'registrar 2')])
  for (const name of ['registrar 2', 'registrar 3']) {
    const body = { kind: 'rollSignature', uuid: election, registrar: keyOf(name), rollHash } as const
    extend(chain, [signed(chain.networkId, withStep(recordOf(chain, election), body), name)])
  }
}

describe('a registrar that has the roll of an outdated list accepted', () => {
  it('makes the desk warn before it sends, and use the addresses that the clerk has corrected @long', () =>
    atADesk(
      async ({ chain, browser, folder }) => {
        const election = drafted(chain)
        const bring = (list: string): Promise<void> => bringList(browser, election, list)
        const directory = join(folder, 'elections', election, 'credentials')
        const holders = async () => {
          const read = readCredentials(await readFile(join(directory, 'credentials.csv')))
          assert.ok(read.ok)
          return read.value
        }
        const lasting = async () => [
          (await holders()).map(({ name, id, credential }) => [name, id, credential]),
          await readFile(join(directory, 'register.csv'), 'utf8'),
        ]
        await bring(OLD + OLD_REST)
        await browser.send('codes', { election, passphrase })
        const before = await lasting()
        const roll = await readRoll(join(directory, 'roll.json'))
        await bring(NEW + NEW_REST)
        accept(chain, election, roll)
        await browser.send('codes', { election, passphrase })

        assert.deepEqual(await lasting(), before)
        const streets = (await holders()).map(({ columns }) => columns.address)
        assert.deepEqual(streets, ['New A', 'Old B', 'New C', 'A1', 'A2', 'D', 'B1', 'B2'])
        const mails = (await readRecipients(directory)).map(({ address }) => address)
        assert.equal(mails.join(' '), 'a@new.org b@old.org c@new.org 1@a.org 2@a.org d@d.org 1@b.org 2@b.org')
        const warns = async (page: string, query = ''): Promise<void> => {
          const { text } = await browser.open(`${page}?election=${election}${query}`)
          assert.match(text, /accepted an earlier list of voters.*See who is affected/s, page)
        }
        for (const page of ['election', 'letters', 'mail']) await warns(page)
        await browser.send('mailing', { election, mailing: 'codes', does: 'agree' })
        await warns('mailing', '&mailing=codes')
        await browser.send('letters', {
          election,
          before: versionOf(null),
          language: 'en',
          page: 'Town hall',
        })
        await warns('letters')
        const letters = (await browser.open(`letters-file?election=${election}&batch=1`)).text
        assert.match(letters, /\bBen\b.*\bDi\b/s)
        assert.doesNotMatch(letters, /\b(Dina|Zed)\b/)
        const people = (await browser.open(`voters?election=${election}`)).text
        assert.match(
          people,
          /Added or renamed<\/dt><dd>2: Dina, Zed<.*Removed or renamed<\/dt><dd>2: Ben, Di</s,
        )
        assert.match(people, /still get a code.*not even on paper.*under the old name.*a new election/s)
        assert.match((await PLACES.register.find(join(directory, '..'))).join(), /register-for-mails/)
      },
      { protocolVersion: 4, registrars: 3 },
    ))

  const OLD_STREETS = 'name,number,address\nAda,1,Old A\nAnn,2,First St\nAnn,3,Second St\nDi,4,D St\n'
  for (const [change, heading, address, adas] of [
    ['has other columns for addresses', 'street,city', 'New A,Town', 'New A'],
    ['has another heading for addresses', 'Anschrift', 'New A', 'New A'],
    ['has incomplete addresses', 'street,municipality', 'New A,Town', 'Old A'],
    ['has no addresses', 'ward', 'North', 'Old A'],
  ] as const)
    it(`makes no letter lose its address if the newest list ${change} @long`, () =>
      atADesk(
        async ({ chain, browser, folder }) => {
          const election = drafted(chain)
          await bringList(browser, election, OLD_STREETS)
          await browser.send('codes', { election, passphrase })
          const roll = await readRoll(join(folder, 'elections', election, 'credentials', 'roll.json'))
          const rows = ['Ada', 'Ann', 'Ann', 'Dina'].map((name, i) => `${name},${i + 1},${address}\n`)
          await bringList(browser, election, `name,number,${heading}\n${rows.join('')}`)
          accept(chain, election, roll)
          await browser.send('codes', { election, passphrase })
          await browser.send('letters', { election, before: versionOf(null), language: 'en', page: 'Hall' })

          const { text } = await browser.open(`letters-file?election=${election}&batch=1`)
          assert.deepEqual(text.match(/(?:Old|New) A|\w+ St\b/g), [adas, 'First St', 'Second St', 'D St'])
          const notice = (await browser.open(`voters?election=${election}`)).text
          assert.equal(
            notice.includes('All letters go to the addresses in the earlier list'),
            adas === 'Old A',
          )
        },
        { protocolVersion: 4, registrars: 3 },
      ))

  it('makes the desk name a new weight under a moved number, and a replaced namesake @long', () =>
    atADesk(
      async ({ chain, browser, folder }) => {
        const election = drafted(chain)
        const heading = 'name,number,weight\n'
        await bringList(browser, election, `${heading}Ada,1,1\nCy,2,2\nAnn,3,1\nAnn,4,1\n`)
        await browser.send('codes', { election, passphrase })
        const roll = await readRoll(join(folder, 'elections', election, 'credentials', 'roll.json'))
        await bringList(browser, election, `${heading}Ada,1,3\nCy,7,5\nAnn,3,1\nAnn,9,1\n`)
        accept(chain, election, roll)
        await browser.send('codes', { election, passphrase })

        const { text } = await browser.open(`voters?election=${election}`)
        assert.match(text, /number of votes<\/dt><dd>2: Ada, Cy</)
        assert.match(text, /compare these people yourself\)<\/dt><dd>1: Ann</)
        assert.match(text, /shows the earlier list, without your corrections/)
      },
      { protocolVersion: 4, registrars: 3 },
    ))

  it('does not make a desk that has signed it use a list with other numbers @long', () =>
    atADesk(
      async ({ chain, browser, folder, restart }) => {
        const election = drafted(chain)
        const out = join(folder, '..', 'codes')
        await writeFile(`${out}.csv`, OLD)
        await runCommand([
          'credentials',
          'generate',
          '--voters',
          `${out}.csv`,
          '--election',
          election,
          '--out',
          out,
        ])
        const made = await readRoll(join(out, 'roll.json'))
        const [entries, rollHash] = [rollEntries(made), made.hash]
        const [chunk] = splitRoll(election, keyOf('registrar 2'), entries, false)
        extend(chain, [signed(chain.networkId, withStep(recordOf(chain, election), chunk!), 'registrar 2')])
        const signature = {
          kind: 'rollSignature',
          uuid: election,
          registrar: keyOf('registrar 2'),
          rollHash,
        } as const
        await bringList(browser, election, OLD)
        const [roll, register] = await Promise.all(
          ['roll.json', 'register.csv'].map((one) => readFile(join(out, one))),
        )
        await browser.send('compare', { election, passphrase, roll: roll!, register: register! })
        await bringList(browser, election, NEW)
        extend(chain, [
          signed(chain.networkId, withStep(recordOf(chain, election), signature), 'registrar 2'),
        ])
        const later = await restart()
        await bringList(later, election, NEW)

        assert.match(
          (await later.open(`election?election=${election}`)).text,
          /accepted an earlier list of voters/,
        )
        assert.match((await later.open(`voters?election=${election}`)).text, /Ben/)

        await bringList(later, election, OLD.replace('b@old.org', 'b@other.org'))
        assert.match((await later.open(`voters?election=${election}`)).text, /b@old\.org/)
        await bringList(
          later,
          election,
          `${HEADING}${OLD.split('\n').slice(1).reverse().join('\n').trim()}\n`,
        )
        assert.match((await later.open(`voters?election=${election}`)).text, /Cy.*Ben.*Ada/s)
      },
      { protocolVersion: 4, registrars: 3, registrar: 'registrar 3' },
    ))

  it('does not get a namesake struck off whose number has moved', () => {
    const listOf = (rows: string) => unwrap(readVoterList(Buffer.from(`name,number,address\n${rows}`), {}))
    const { voters } = listOf('Ann,4,First Street\nAnn,5,Second Street\n')
    const rows = matchPaperList(
      listOf('Ann,4,Second Street\nAnn,5,Third Street\n'),
      electorateOf(voters, voters),
    )
    assert.deepEqual(
      rows.map((row) => ('doubt' in row ? row.doubt : row.voter.id)),
      ['several', '5'],
    )
  })
})
