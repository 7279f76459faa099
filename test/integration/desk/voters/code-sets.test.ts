/** After a correction of the list, the desk uses the codes of the roll that is accepted. */

import { strict as assert } from 'node:assert'
import { readdir, readFile, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { acceptedCodes, settleCodes } from '../../../../apps/desk/model/voters/code-sets.ts'
import { storeList } from '../../../../apps/desk/model/voters/list.ts'
import { inheritAddresses } from '../../../../apps/desk/model/voters/newer-addresses.ts'
import { ElectionFolder } from '../../../../apps/desk/store/election.ts'
import { FILE_GROUPS } from '../../../../apps/desk/store/file-groups.ts'
import { versionOf } from '../../../../apps/desk/store/json-file.ts'
import { readLetters } from '../../../../apps/office/documents/letters/letters.ts'
import { readVoterList } from '../../../../apps/office/importing/voters/voter-list.ts'
import { readRecipients } from '../../../../apps/office/mail/recipients.ts'
import { tableOf, writeIssued } from '../../../../apps/office/register/codes/credentials.ts'
import { readCredentials } from '../../../../apps/office/register/codes/credentials-file.ts'
import { issueHere } from '../../../../apps/office/register/codes/issue.ts'
import { readRoll } from '../../../../apps/office/register/codes/roll.ts'
import { toHex, utf8 } from '../../../../core/base/bytes.ts'
import { unwrap } from '../../../../core/base/result.ts'
import { rollEntries } from '../../../../core/election/voters/roll.ts'
import type { Transaction } from '../../../../core/ledger/transactions/transaction.ts'
import { withChainCommands } from '../../../support/client/chain-commands.ts'
import {
  atADesk,
  type DeskBrowser,
  type DeskScene,
  PASSPHRASE,
  PASSPHRASE as passphrase,
} from '../../../support/desk/desk.ts'
import { formFields } from '../../../support/desk/desk-drafts.ts'
import { plainCodes } from '../../../support/desk/plain-codes.ts'
import { aDeskDraft, bringList, cosign } from '../../../support/desk/registrar.ts'
import { assertLacks, assertShows, shows } from '../../../support/desk/shows.ts'
import { texts } from '../../../support/desk/texts.ts'
import {
  aDraft,
  aPreparation,
  aRoll,
  extend,
  keyOf,
  recordOf,
  type TestChain,
} from '../../../support/ledger/ledger-builders.ts'
import { publishRollAs, sendAs, signRollAs } from '../../../support/ledger/offices.ts'
import { splitRoll } from '../../../support/ledger/plain-transactions.ts'
import { rollSignatureBy } from '../../../support/ledger/roll-builders.ts'
import { runCommand } from '../../../support/processes/command-line.ts'

const CHEAT = 'registrar 2'
const { uuid } = aDraft()

/** Copies the chunks in `batch`. Returns the hash of their roll. */
function cheatCopies(chain: TestChain, batch: readonly Transaction[]): Uint8Array | undefined {
  const chunks = batch.filter((one) => one.kind === 'rollChunk')
  for (const { signature: _, ...chunk } of chunks) sendAs(chain, CHEAT, chunk)
  return chunks[0]?.rollHash
}

/** The clerk makes codes for three voters, and then corrects the list to four. */
async function correctTheRoll(chain: TestChain, browser: DeskBrowser, meanwhile?: () => void): Promise<void> {
  const draft = aDeskDraft()
  extend(chain, [aPreparation(chain.networkId, draft, aRoll(3), false).draft])
  await bringList(browser, uuid, 'name\nAda\nBen\nCy\n')
  await browser.send('codes', { election: uuid, passphrase: PASSPHRASE })
  meanwhile?.()
  await bringList(browser, uuid, 'name\nAda\nBen\nCy\nDi\n')
}

/** Asserts that the desk has the codes of the accepted roll, and no others. */
async function assertHasCodes({ chain, browser, folder }: DeskScene, voters: number): Promise<void> {
  // Sending this form makes the desk read the record afresh.
  await browser.send('codes', { election: uuid, passphrase: PASSPHRASE })
  const { roll } = recordOf(chain, uuid)
  const directory = join(folder, 'elections', uuid)
  const kept = await readRoll(join(directory, 'credentials', 'roll.json'))
  assert.deepEqual([roll?.voters, roll?.hash], [voters, kept.hash])
  const names = await readdir(directory)
  assert.deepEqual(
    names.filter((name) => name.startsWith('credentials')),
    ['credentials'],
  )
}

describe("the codes of the accepted roll: a registrar that publishes a copy of another one's roll", () => {
  it('cannot have it accepted after its author has signed another one', async () => {
    let copy: Uint8Array | undefined
    const sent = (batch: readonly Transaction[], chain: TestChain): void => {
      copy ??= cheatCopies(chain, batch)
    }
    await atADesk(
      async (desk) => {
        const { chain, browser } = desk
        await correctTheRoll(chain, browser)
        signRollAs(chain, uuid, copy!, CHEAT)
        assert.equal(recordOf(chain, uuid).roll, undefined)
        signRollAs(chain, uuid, recordOf(chain, uuid).rolls[1]!.hash, CHEAT)
        await assertHasCodes(desk, 4)
      },
      { sent },
    )
  })

  it('cannot make its author begin again by dropping the copy before it is signed', async () => {
    let [drops, most] = [0, 2]
    let copy: Uint8Array | undefined
    const sent = (batch: readonly Transaction[], chain: TestChain): void => {
      if (batch[0]?.kind === 'rollChunk' && drops < most) copy ??= cheatCopies(chain, batch)
      else if (copy !== undefined) {
        sendAs(chain, CHEAT, splitRoll(uuid, keyOf(CHEAT), aRoll(5 + drops++), false)[0]!)
        copy = undefined
      }
    }
    await atADesk(
      async (desk) => {
        const { chain, browser } = desk
        const signedRoll = () => recordOf(chain, uuid).rolls.find(({ signers }) => signers.length > 0)
        await correctTheRoll(chain, browser, () => {
          assert.deepEqual([drops, signedRoll()?.signers], [2, [keyOf('registrar 1')]])
          most = 3
        })
        assert.equal(drops, 3)
        signRollAs(chain, uuid, signedRoll()!.hash, CHEAT)
        await assertHasCodes(desk, 4)
      },
      { sent },
    )
  })

  it('leaves the desk with the old codes if it signs the copy during the correction', async () => {
    let copy: Uint8Array | undefined
    const sent = (batch: readonly Transaction[], chain: TestChain): void => {
      copy ??= cheatCopies(chain, batch)
      if (batch[0]?.kind === 'rollSignature' && recordOf(chain, uuid).rolls.length === 2)
        signRollAs(chain, uuid, copy!, CHEAT)
    }
    await atADesk(
      async (desk) => {
        const { chain, browser } = desk
        await correctTheRoll(chain, browser)
        await assertHasCodes(desk, 3)
      },
      { sent },
    )
  })

  it('leaves the desk with the old codes if it publishes them again, and the roll is accepted', async () => {
    const chunks: Transaction[] = []
    const sent = (batch: readonly Transaction[]): void => {
      if (chunks.length === 0) chunks.push(...batch)
    }
    await atADesk(
      async (desk) => {
        const { chain, browser } = desk
        await correctTheRoll(chain, browser)
        const rollHash = cheatCopies(chain, chunks)!
        signRollAs(chain, uuid, rollHash, CHEAT, 'registrar 1')
        await assertHasCodes(desk, 3)
      },
      { sent },
    )
  })
})

describe('the codes of the accepted roll: a registrar that has a copy with weights of 1 accepted', () => {
  it("leaves the author's desk with its codes and letters, also after a correction", async () => {
    const chunks: Transaction[] = []
    const sent = (batch: readonly Transaction[]): void => void chunks.push(...batch)
    await atADesk(
      async ({ chain, browser, folder }) => {
        await correctTheRoll(chain, browser)
        const { entries } = chunks.find((one) => one.kind === 'rollChunk')!
        const [twin] = splitRoll(uuid, keyOf(CHEAT), entries, true)
        sendAs(chain, CHEAT, twin!)
        signRollAs(chain, uuid, twin!.rollHash, CHEAT, 'registrar 1')
        await browser.send('codes', { election: uuid, passphrase: PASSPHRASE })
        assertShows(await browser.open(`election?election=${uuid}`), [
          texts.elections.next,
          texts.elections.tasks.letters,
        ])
        const directory = plainCodes(folder, uuid)
        const roll = join(directory, 'roll.json')
        assert.deepEqual(rollEntries(await readRoll(roll)), entries)
        await withChainCommands(chain, async ({ run, write }) => {
          const draft = write('show.json', (await run('election', 'show', uuid, '--json')).stdout)
          await readLetters(directory, { draft, where: 'here', language: 'en' })
          const list = ['--voters', write('list.csv', 'name\nAda\nBen\nCy\n')]
          const given = ['--election', uuid, ...list, '--register', join(directory, 'register.csv')]
          assertLacks((await run('roll', 'check', roll, ...given)).stderr, 'error')
        })
      },
      { sent },
    )
  })
})

describe("the codes of other rolls: a registrar that has a roll accepted which is none of the desk's", () => {
  it('does not make the desk delete any codes, and all are found when the election is put away', () =>
    atADesk(async ({ chain, browser, folder }) => {
      await correctTheRoll(chain, browser)
      const election = new ElectionFolder({ path: folder } as never, uuid)
      const before = await readdir(election.path)
      await settleCodes(election, '0'.repeat(64))
      assert.deepEqual(await readdir(election.path), before)
      const found = (await FILE_GROUPS.codes.find(election.path)).join()
      assertShows(found, 'credentials.csv', 'credentials.roll-')
    }))
})

describe('a corrected list: a registrar that signs a roll so that its author cannot replace it', () => {
  it("does not keep the author's desk from taking the corrected list", async () => {
    await atADesk(async ({ chain, browser, folder }) => {
      // The author's signature is withdrawn first, so that the cheat's signature does not accept the roll.
      await correctTheRoll(chain, browser, () => {
        const { hash } = recordOf(chain, uuid).rolls[0]!
        const [chunk] = splitRoll(uuid, keyOf(CHEAT), aRoll(2), false)
        sendAs(chain, CHEAT, chunk!)
        extend(chain, [rollSignatureBy(chain, uuid, 'registrar 1', 2)])
        signRollAs(chain, uuid, hash, CHEAT)
      })
      const progress = JSON.parse(await readFile(join(folder, 'elections', uuid, 'journal.json'), 'utf8'))
      assert.equal(progress.voters.voters, 4)
      await browser.send('codes', { election: uuid, passphrase: PASSPHRASE })
      assert.equal(recordOf(chain, uuid).roll, undefined, 'the desk has signed the codes of the old list')
      assert.equal(progress.codeSets[toHex(recordOf(chain, uuid).rolls[0]!.hash)].voters, 3)
    })
  })
})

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
  const draft = aDeskDraft({ registrars: [1, 2, 3].map((n) => keyOf(`registrar ${n}`)) })
  extend(chain, [aPreparation(chain.networkId, draft, aRoll(3), false).draft])
  return draft.uuid
}

describe('corrected addresses: a registrar that has the roll of an outdated list accepted', () => {
  it('makes the desk warn before it sends, and use the addresses that the clerk has corrected', () =>
    atADesk(
      async ({ chain, browser, folder }) => {
        const election = drafted(chain)
        const bring = (list: string): Promise<string> => bringList(browser, election, list)
        const directory = join(folder, 'elections', election, 'credentials')
        const holders = async () => {
          const read = readCredentials(await readFile(plainCodes(folder, election, 'credentials.csv')))
          assert.ok(read.ok)
          return read.value
        }
        const lasting = async () => [
          (await holders()).map(({ name, id, credential }) => [name, id, credential]),
          await readFile(plainCodes(folder, election, 'register.csv'), 'utf8'),
        ]
        await bring(OLD + OLD_REST)
        await browser.send('codes', { election, passphrase })
        const before = await lasting()
        const roll = await readRoll(join(directory, 'roll.json'))
        await bring(NEW + NEW_REST)
        publishRollAs(chain, election, rollEntries(roll), 'registrar 2', 'registrar 3')
        await browser.send('codes', { election, passphrase })

        assert.deepEqual(await lasting(), before)
        const streets = (await holders()).map(({ columns }) => columns.address)
        assert.deepEqual(streets, ['New A', 'Old B', 'New C', 'A1', 'A2', 'D', 'B1', 'B2'])
        const mails = (await readRecipients(directory)).map(({ address }) => address)
        assert.equal(mails.join(' '), 'a@new.org b@old.org c@new.org 1@a.org 2@a.org d@d.org 1@b.org 2@b.org')
        const warns = async (page: string, query = ''): Promise<void> => {
          const { text } = await browser.open(`${page}?election=${election}${query}`)
          assertShows(text, texts.elections.outdatedList, texts.elections.outdatedLink)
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
        assertLacks(letters, 'Dina', 'Zed')
        const people = (await browser.open(`voters?election=${election}`)).text
        assertShows(
          people,
          [texts.elections.onlyNewest, '2: Dina, Zed'],
          [texts.elections.onlyAccepted, '2: Ben, Di'],
        )

        assertShows((await FILE_GROUPS.register.find(join(directory, '..'))).join(), 'register-for-mails')
      },
      { registrars: 3 },
    ))

  it("serves only the accepted roll's codes and list before any form is sent, and changes no file", () =>
    atADesk(
      async ({ chain, browser: first, folder, restart }) => {
        const election = drafted(chain)
        const path = join(folder, 'elections', election)
        await bringList(first, election, OLD)
        await first.send('codes', { election, passphrase })
        const roll = await readRoll(join(path, 'credentials', 'roll.json'))
        const register = (await first.open(`roll?election=${election}&register=1`)).text
        await bringList(first, election, NEW)
        publishRollAs(chain, election, rollEntries(roll), 'registrar 2', 'registrar 3')
        const files = async () => [
          await readdir(path, { recursive: true }),
          await readFile(join(path, 'journal.json')),
        ]
        const [browser, before] = [await restart(), await files()]
        assert.equal((await browser.open(`roll?election=${election}&register=1`)).text, register)
        assertShows(await browser.open(`voters?election=${election}`), texts.voters.taken({ count: 3 }))
        const accepted = await acceptedCodes(
          new ElectionFolder({ path: folder } as never, election),
          toHex(roll.hash),
        )
        assert.equal((await readRecipients(accepted.folder.credentials))[0]!.address, 'a@new.org')
        assertLacks(await browser.open(`letters-file?election=${election}&batch=1`), 'Old A')
        assert.deepEqual(await files(), before)
      },
      { registrars: 3 },
    ))

  const OLD_STREETS = 'name,number,address\nAda,1,Old A\nAnn,2,First St\nAnn,3,Second St\nDi,4,D St\n'

  for (const [change, heading, address, adas] of [
    ['has other columns for addresses', 'street,city', 'New A,Town', 'New A'],
    ['has another heading for addresses', 'Anschrift', 'New A', 'New A'],
    ['has incomplete addresses', 'street,municipality', 'New A,Town', 'Old A'],
    ['has no addresses', 'ward', 'North', 'Old A'],
  ] as const)
    it(`makes no letter lose its address if the newest list ${change}`, () =>
      atADesk(
        async ({ chain, browser, folder }) => {
          const election = drafted(chain)
          await bringList(browser, election, OLD_STREETS)
          await browser.send('codes', { election, passphrase })
          const roll = await readRoll(join(folder, 'elections', election, 'credentials', 'roll.json'))
          const rows = ['Ada', 'Ann', 'Ann', 'Dina'].map((name, i) => `${name},${i + 1},${address}\n`)
          await bringList(browser, election, `name,number,${heading}\n${rows.join('')}`)
          publishRollAs(chain, election, rollEntries(roll), 'registrar 2', 'registrar 3')
          await browser.send('codes', { election, passphrase })
          await browser.send('letters', { election, before: versionOf(null), language: 'en', page: 'Hall' })

          const { text } = await browser.open(`letters-file?election=${election}&batch=1`)
          assert.deepEqual(text.match(/(?:Old|New) A|\w+ St\b/g), [adas, 'First St', 'Second St', 'D St'])
          const notice = (await browser.open(`voters?election=${election}`)).text
          assert.equal(shows(notice, texts.elections.oldAddresses), adas === 'Old A')
        },
        { registrars: 3 },
      ))

  it('makes the desk name a new weight under a moved number, and a replaced namesake', () =>
    atADesk(
      async ({ chain, browser, folder }) => {
        const election = drafted(chain)
        const heading = 'name,number,weight\n'
        await bringList(browser, election, `${heading}Ada,1,1\nCy,2,2\nAnn,3,1\nAnn,4,1\n`)
        await browser.send('codes', { election, passphrase })
        const roll = await readRoll(join(folder, 'elections', election, 'credentials', 'roll.json'))
        await bringList(browser, election, `${heading}Ada,1,3\nCy,7,5\nAnn,3,1\nAnn,9,1\n`)
        publishRollAs(chain, election, rollEntries(roll), 'registrar 2', 'registrar 3')
        await browser.send('codes', { election, passphrase })

        const { text } = await browser.open(`voters?election=${election}`)
        assertShows(text, [texts.voters.changed, '2: Ada, Cy'])
        assertShows(text, [texts.elections.sharedNames, '1: Ann'])
      },
      { registrars: 3 },
    ))

  it('does not make a desk that has signed it use a list with other numbers', () =>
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
          '--spares',
          '0',
        ])
        const made = await readRoll(join(out, 'roll.json'))
        const [entries, rollHash] = [rollEntries(made), made.hash]
        const [chunk] = splitRoll(election, keyOf('registrar 2'), entries, false)
        sendAs(chain, 'registrar 2', chunk!)
        await bringList(browser, election, OLD)
        const [roll, register] = await Promise.all(
          ['roll.json', 'register.csv'].map((one) => readFile(join(out, one))),
        )
        await browser.send('compare', { election, passphrase, roll: roll!, register: register! })
        await bringList(browser, election, NEW)
        signRollAs(chain, election, rollHash, 'registrar 2')
        const later = await restart()
        await bringList(later, election, NEW)

        assertShows(await later.open(`election?election=${election}`), texts.elections.outdatedList)
        assertShows(await later.open(`voters?election=${election}`), 'Ben')

        await bringList(later, election, OLD.replace('b@old.org', 'b@other.org'))
        assertShows(await later.open(`voters?election=${election}`), 'b@old.org')
        await bringList(
          later,
          election,
          `${HEADING}${OLD.split('\n').slice(1).reverse().join('\n').trim()}\n`,
        )
        assertShows(await later.open(`voters?election=${election}`), 'Cy', 'Ben', 'Ada')
      },
      { registrars: 3, registrar: 'registrar 3' },
    ))

  it('leaves no address of a replaced list in the letters', () =>
    atADesk(
      async (s) => {
        const draft = aDeskDraft({
          registrars: [1, 2, 3].map((i) => keyOf(`registrar ${i}`)),
          registrarThreshold: 3,
        })
        const election = draft.uuid
        extend(s.chain, [aPreparation(s.chain.networkId, draft, aRoll(3)).draft])
        const head = 'Name,Number,Address\nAda,11,1 High St\nBen,12,2 High St\n'
        const [one, two] = ['John Smith,13,3 Elm St\n', 'John Smith,99,9 Oak St\n']
        await bringList(s.browser, election, head + one)
        await s.browser.send('codes', { election, passphrase })
        cosign(s, election, 'registrar 2')
        let browser = await s.restart()
        await bringList(browser, election, head + two)
        await bringList(browser, election, head + one + two)
        cosign(s, election, 'registrar 3')
        browser = await s.restart()
        const settings = formFields((await browser.open(`letters?election=${election}`)).text)
        await browser.send('letters', { ...settings, language: 'en', page: 'https://vote.example/' })
        const { text } = await browser.open(`letters-file?election=${election}&letter=2`)
        assert.equal(/3 Elm St|9 Oak St/.exec(text)?.[0], '3 Elm St')
      },
      { registrars: 3 },
    ))

  it('leaves the corrected addresses to a corrected copy, unless its own list changes them', () =>
    atADesk(
      async ({ chain, browser, folder }) => {
        const election = drafted(chain)
        const [original, copy] = [election, 'C'.repeat(14)].map(
          (id) => new ElectionFolder({ path: folder } as never, id),
        ) as [ElectionFolder, ElectionFolder]
        await bringList(browser, election, OLD)
        await browser.send('codes', { election, passphrase })
        const roll = await readRoll((await original.roll())!)
        await bringList(browser, election, NEW)
        publishRollAs(chain, election, rollEntries(roll), 'registrar 2', 'registrar 3')
        await browser.send('codes', { election, passphrase })
        const table = tableOf(unwrap(readVoterList(utf8(OLD.replace('c@old.org,Old C', 'c@own.org,Own C')))))
        await writeIssued(copy.credentials, table, issueHere({ uuid: copy.uuid, count: 3 }))
        await inheritAddresses(copy, copy.credentials, table.voters, [original])
        assertShows(
          await readFile(plainCodes(folder, copy.uuid, 'credentials.csv'), 'utf8'),
          'New A',
          'Old B',
          'Own C',
        )
        assert.deepEqual(
          (await readRecipients(copy.credentials)).map(({ address }) => address),
          ['a@new.org', 'b@old.org', 'c@own.org'],
        )
        // The copy corrects Ben's address. In its own copy, a namesake has taken the place of Cy.
        const stored = async (text: string) => ({
          file: await storeList(copy, 'list.csv', utf8(text)),
          options: {},
          voters: 3,
        })
        const [voters, newerVoters] = [
          await stored(OLD),
          await stored(OLD.replace('b@old.org,Old B', 'b@new.org,New B')),
        ]
        await copy.progress.change((progress) => ({ ...progress, voters, newerVoters }))
        const next = new ElectionFolder({ path: folder } as never, 'D'.repeat(14))
        const holders = tableOf(
          unwrap(readVoterList(utf8(OLD.replace('3,c@old.org,Old C', '9,c@own.org,Own C')))),
        )
        await writeIssued(next.credentials, holders, issueHere({ uuid: next.uuid, count: 3 }))
        await inheritAddresses(next, next.credentials, unwrap(readVoterList(utf8(OLD))).voters, [
          original,
          copy,
        ])
        assertShows(
          await readFile(plainCodes(folder, next.uuid, 'credentials.csv'), 'utf8'),
          'New A',
          'New B',
          'Own C',
        )
        assert.deepEqual(
          (await readRecipients(next.credentials)).map(({ address }) => address),
          ['a@new.org', 'b@new.org', 'c@own.org'],
        )
      },
      { registrars: 3 },
    ))
})
