/** The desk while people vote: help on the telephone, voters on paper, and the list of who has voted. */

import { strict as assert } from 'node:assert'
import { copyFile, readdir, readFile, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { findPeople, looksLikeCode } from '../../../apps/desk/model/paper/search.ts'
import { fromHex, toHex } from '../../../core/base/bytes.ts'
import { unwrap } from '../../../core/base/result.ts'
import { createBallot } from '../../../core/election/ballots/create-ballot.ts'
import { credentialSecret, publicCredential } from '../../../core/election/voters/credentials.ts'
import { atADesk, type DeskBrowser, type DeskScene, PASSPHRASE } from '../../support/desk/desk.ts'
import { previewList } from '../../support/desk/lists.ts'
import { filesWithText, plainCodes, readPlain } from '../../support/desk/plain-codes.ts'
import { assertLacks, assertShows, fieldNamed, including, shows } from '../../support/desk/shows.ts'
import { assertStaleSignsNothing } from '../../support/desk/signing.ts'
import { withSimulatedDesk } from '../../support/desk/simulated-death.ts'
import { officeTexts, texts } from '../../support/desk/texts.ts'
import { findVoter, helpVoter } from '../../support/desk/voter-page.ts'
import {
  aDraft,
  anAct,
  aPreparation,
  aRoll,
  aStrike,
  aTrustee,
  beleniosOf,
  cast,
  closeElection,
  extend,
  keyOf,
  recordOf,
  secretOf,
  seededRandom,
  signed,
} from '../../support/ledger/ledger-builders.ts'

const DRAFT = aDraft({
  name: 'The <b>bridge</b>',
  registrars: [keyOf('registrar 1'), keyOf('registrar 2')],
  mandatoryTrustees: [],
  trustees: [aTrustee('trustee 1')],
  trusteeThreshold: 1,
  // Clients believe a block that is a little ahead of their clock.
  closesAt: Date.now() + 300_000,
})
const { uuid: election } = DRAFT
const LIST =
  'Name;Number;Street\nAda Müller;11;Main Street 1\nAda Müller;12;Harbour 2\nBen;13;Hill 3\nCy;14;Hill 3\n=Dora();15;Hill 4\n'

/**
 * Opens an election whose voters have codes from this desk. Returns a function that casts the ballot of a
 * voter, by the place in the list. The desk remembers for a moment what it has read, so it is restarted after
 * a change of the chain.
 */
async function anOpenVote({ browser, chain, folder }: DeskScene): Promise<(voter: number) => void> {
  const preparation = aPreparation(chain.networkId, DRAFT, aRoll(1))
  extend(chain, [preparation.draft])
  const brought = await previewList(browser, { election, list: Buffer.from(LIST) })
  const seen = /name="seen" value="(\w+)"/.exec(brought.text)?.[1] ?? ''
  await browser.send('voters', { election, does: 'take', seen })
  assertShows(await browser.send('codes', { election, passphrase: PASSPHRASE }), texts.compare.done)
  const { hash: rollHash } = recordOf(chain, election).rolls[0]!
  const signature = {
    kind: 'rollSignature',
    uuid: election,
    registrar: keyOf('registrar 2'),
    rollHash,
  } as const
  extend(chain, [signed(chain.networkId, signature, 'registrar 2'), ...preparation.keys])
  extend(chain, [], DRAFT.opensAt)
  const codes = await readFile(plainCodes(folder, election, 'credentials.csv'), 'utf8')
  const all = codes.match(/\w{5}-\w{6}-\w{5}-\w{6}/g) ?? []
  return (voter) => {
    const secret = credentialSecret(election, all[voter]!)
    const random = seededRandom(`ballot of ${voter}`)
    extend(chain, [cast(unwrap(createBallot(beleniosOf(chain, election), secret, [[1, 0]], random)))])
  }
}

/** The public credentials of the voters, in the order of the list. */
async function credentialsOf({ folder }: DeskScene): Promise<readonly string[]> {
  const register = await readFile(plainCodes(folder, election, 'register.csv'), 'utf8')
  return register.match(/(?<!:)\b[0-9a-f]{64}\b/g) ?? []
}

/** A registrar's list with one voter. */
function aVoterOnPaper(
  { chain }: DeskScene,
  credentials: readonly string[],
  voter: number,
  registrar: string,
): ReturnType<typeof anAct> {
  return anAct(chain, election, registrar, {
    kind: 'strike',
    voters: [fromHex(credentials[voter]!)!],
    step: 0,
  })
}

/** The button of a person in a list that was found. The text tells people of one name apart. */
const personIn = (page: string, about: string): string =>
  new RegExp(
    `name="voter" value="(\\w+)"[^>]*><bdi>[^<]*</bdi></button> <span class="quiet"><bdi>${about}`,
  ).exec(page)?.[1] ?? 'nobody'

async function choose(browser: DeskBrowser, page: string, name: string, about: string): Promise<string> {
  const found = await browser.send(page, { election, does: 'find', name })
  return (await browser.send(page, { election, voter: personIn(found.text, about) })).text
}

/** Strikes off everybody who is ticked. */
async function strike(browser: DeskBrowser, trust = ''): Promise<string> {
  return (await browser.send('strike', { election, trust, passphrase: PASSPHRASE })).text
}

describe('the desk while people vote', () => {
  it('shows the turnout, and says what to tell a voter whose code does not work', () =>
    atADesk(async (scene) => {
      const { chain } = scene
      const vote = await anOpenVote(scene)
      vote(0)
      for (const registrar of ['registrar 1', 'registrar 2'])
        extend(chain, [aVoterOnPaper(scene, await credentialsOf(scene), 2, registrar)])
      const browser = await scene.restart()
      const page = await browser.open(`all-voters?election=${election}`)
      assert.equal(page.page, `all-voters?election=${election}`)
      assertShows(
        page,
        texts.voting.news({
          election: including('The &lt;b&gt;bridge'),
          hasPage: false,
          share: texts.voting.share({ part: 2, whole: 5, percent: '40.0%', hasPercent: true }),
        }),
      )
      const namesakes = await browser.send('all-voters', { election, search: 'ada' })
      assert.deepEqual(
        [namesakes.text.match(/name="voter"/g)?.length, /id="person"/.test(namesakes.text)],
        [2, false],
      )
      assertLacks(
        await findVoter(browser, election, 'müller ada 11'),
        texts.voting.cases.voted,
        texts.voting.cases['not-voted'],
      )
      const help = async (search: string): Promise<string> =>
        (await helpVoter(browser, election, search)).text
      assertShows(await help('müller ada 11'), texts.voting.cases.voted)
      assertShows(await help('ada 12'), texts.voting.cases['not-voted'])
      assertShows(await help('BEN'), texts.voting.cases['on-paper'])
      const nobody = await browser.send('all-voters', { election, search: 'Zoe' })
      assertShows(nobody, texts.table.none, texts.voting.sayNobody[0])
      const code = await browser.send('all-voters', { election, search: 'RvAPN-gWsEqZ-ptno9-t4znLK' })
      assertShows(code, texts.voting.isCode)
      assert.ok(!code.text.includes('RvAPN'))
      await scene.silence()
      assertShows(await help('cy'), texts.errors['no-peer'])
    }))

  it("ticks a voter off on that voter's page, once", () =>
    atADesk(async (scene) => {
      await anOpenVote(scene)
      const browser = await scene.restart()
      const { text, voter } = await findVoter(browser, election, 'ben')
      assertShows(text, '<form method="post" action="paper"')

      assertShows(await browser.send('paper', { election, voter }), texts.paper.goOn({ count: 1 }))
      assertLacks(await findVoter(browser, election, 'ben'), 'action="paper"')
    }))

  it('strikes off voters on paper together, whom the clerk has ticked by name or by list', () =>
    atADesk(async (scene) => {
      const { chain } = scene
      const vote = await anOpenVote(scene)
      vote(1)
      let browser = await scene.restart()
      assertShows(
        await browser.open(`election?election=${election}`),
        texts.elections.others,
        texts.elections.tasks.paper,
      )
      const first = await choose(browser, 'paper', 'ada', '12')
      assertShows(first, texts.paper.left, '>0:0', texts.paper.waiting({ count: 1 }))
      assertShows(await browser.send('paper', { election, does: 'find', name: 'ada' }), texts.paper.isTicked)
      const { text: person } = await findVoter(browser, election, 'ada 12')
      assert.deepEqual(
        [shows(person, texts.voting.onPaper), shows(person, fieldNamed('cause'))],
        [true, false],
      )

      const brought = await browser.send('paper', {
        election,
        does: 'bring',
        list: Buffer.from('Name;Number\nCy;\nAda Müller;12\nAda Müller;99\nBenn;\n'),
      })
      assertShows(brought, [texts.paper.matched, 1, 'Cy'], [texts.paper.alreadyTicked, 1])
      assertShows(brought, [
        texts.paper.severalPeople({ name: 'Ada Müller (99)' }),
        texts.paper.noPerson({ name: 'Benn' }),
      ])
      const seen = /name="seen" value="(\w+)"/.exec(brought.text)?.[1] ?? ''
      const taken = await browser.send('paper', { election, does: 'take', seen })
      assertShows(taken, texts.paper.stillUnclear, 'Benn', texts.paper.waiting({ count: 2 }))
      const ben = await browser.send('paper', { election, does: 'find', name: 'ben', unclear: 'Benn' })
      const ticked = await browser.send('paper', {
        election,
        voter: personIn(ben.text, '13'),
        unclear: 'Benn',
      })
      assertShows(ticked, texts.paper.waiting({ count: 3 }))
      assert.ok(!ticked.text.includes('Benn'))
      const untick = { election, does: 'untick', voter: personIn(ben.text, '13') }
      const preview = await browser.open(`strike?election=${election}`)
      const stale = await assertStaleSignsNothing({ browser, chain }, preview, () =>
        browser.send('paper', untick),
      )
      assertShows(stale, officeTexts.strike.action({ count: 2 }))
      await browser.send('paper', { election, does: 'drop', unclear: 'Ada Müller (99)' })
      assertShows(
        await strike(browser),
        texts.paper.atRisk({ count: 2 }),
        texts.paper.turn({ turn: 'others', names: 'registrar 2' }),
        texts.paper.struck({ count: 2 }),
      )
      assert.equal(recordOf(chain, election).voted, 1)
      // As if the desk had been killed before it noted the end.
      const { length: before } = chain.blocks
      const notes = join(scene.folder, 'elections', election, 'paper.json')
      const { sent, ...rest } = JSON.parse(readPlain(scene.folder, election, 'paper.json').toString())
      await writeFile(notes, JSON.stringify({ ...rest, waiting: sent }))
      assertShows(await strike(browser), texts.paper.struck({ count: 2 }))
      assert.equal(chain.blocks.length, before)
      const file = await browser.open(`paper-file?election=${election}`)
      const credentials = file.text.match(/[0-9a-f]{64}/g) ?? []
      assert.equal(credentials.length, 2)
      const { length } = chain.blocks
      extend(chain, [aVoterOnPaper(scene, credentials, 0, 'registrar 2')])
      extend(chain, [aVoterOnPaper(scene, credentials, 1, 'registrar 2')])
      assert.equal(chain.blocks.length, length + 2)
      assert.equal(recordOf(chain, election).voted, 0)
      browser = await scene.restart()
      assertShows(
        await browser.open(`election?election=${election}`),
        texts.elections.others,
        texts.elections.tasks.paper,
      )
    }))

  it('lets a second registrar strike off the same voters by a file', () =>
    atADesk(
      async ({ browser, chain }) => {
        const { draft, chunks, signatures, keys } = aPreparation(chain.networkId, DRAFT, aRoll(3))
        extend(chain, [draft])
        extend(chain, [...chunks, ...signatures, ...keys])
        extend(chain, [aStrike(chain, election, 'registrar 1', [1])])
        assertShows(await browser.open(`election?election=${election}`), [
          texts.elections.next,
          texts.elections.tasks.paper,
        ])
        assertShows(
          await browser.open(`paper?election=${election}`),
          texts.paper.atRisk({ count: 1 }),
          texts.paper.turn({ turn: 'file', names: 'registrar 1' }),
        )
        const lineOf = (voter: number): string => `Ada,Hill 3,${toHex(publicCredential(secretOf(voter)))}`
        const take = (...lines: readonly string[]): ReturnType<DeskBrowser['send']> =>
          browser.send('paper', {
            election,
            does: 'take-over',
            file: Buffer.from(['name,about,credential', ...lines].join('\n')),
          })
        assertShows(await take('Ada,Hill 3,secret'), texts.paper.badFile)
        assertShows(await take(lineOf(7)), texts.paper.otherElection)
        assertShows(await take(lineOf(1)), 'Ada', officeTexts.strike.unchecked)
        assertShows(await strike(browser, 'yes'), texts.paper.struck({ count: 1 }))
        assert.equal(recordOf(chain, election).paper?.struck, 1)
      },
      { registrar: 'registrar 2' },
    ))

  it('passes one encrypted file with all strikes, which the second registrar opens and signs', () =>
    atADesk(async (scene) => {
      await anOpenVote(scene)
      const first = await scene.restart()
      assertShows(
        await choose(first, 'paper', 'ben', '13'),
        texts.paper.atRisk({ count: 1 }),
        texts.paper.turn({ names: 'registrar 2', turn: 'both' }),
      )
      await strike(first)
      await choose(first, 'paper', 'cy', '14')
      assertLacks(await strike(first), 'type="search"', 'type="file"')
      const { bytes: file, text } = await first.send('paper', { election, does: 'handover' })
      assertLacks(text, 'Hill 3')
      await atADesk(
        async (other) => {
          await copyFile(join(scene.folder, 'desk.json'), join(other.folder, 'desk.json'))
          const second = await other.restart()
          const fields = { election, does: 'take-over', file }
          assert.equal((await second.send('paper', fields)).status, 422)
          assertShows(await second.send('paper', { ...fields, passphrase: PASSPHRASE }), 'Ben', 'Cy')
          const preview = await second.send('strike', { election, trust: 'yes' })
          assertLacks(await second.sign(preview, ''), texts.paper.atRisk())
          assert.equal(recordOf(scene.chain, election).paper?.struck, 2)
        },
        { registrar: 'registrar 2' },
      )
    }))

  it('stops reminding of a mistaken strike, until a further voter is named', () =>
    atADesk(async (scene) => {
      await anOpenVote(scene)
      for (const voter of [0, 1]) {
        extend(scene.chain, [aVoterOnPaper(scene, await credentialsOf(scene), voter, 'registrar 2')])
        const browser = await scene.restart()
        const { text } = await browser.open(`paper?election=${election}`)
        assertShows(text, texts.paper.atRisk())
        const counters = /name="counters" value="([^"]*)"/.exec(text)![1]!
        assertLacks(
          await browser.send('paper', { election, does: 'dismiss', counters }),
          texts.paper.atRisk(),
        )
      }
    }))

  it('names the voters whose electronic ballots a strike discards', () =>
    atADesk(async (scene) => {
      const vote = await anOpenVote(scene)
      vote(2)
      const browser = await scene.restart()
      await choose(browser, 'paper', 'ben', '13')

      assert.match((await browser.open(`strike?election=${election}`)).text, /stop counting: [^.]*Ben/)
    }))

  it('says who may have voted twice if the strike came too late', () =>
    atADesk(async (scene) => {
      const { chain } = scene
      const vote = await anOpenVote(scene)
      vote(2)
      let browser = await scene.restart()
      await choose(browser, 'paper', 'ben', '13')
      await choose(browser, 'paper', 'cy', '14')
      closeElection(chain, election)
      browser = await scene.restart()
      assertShows(await browser.open(`election?election=${election}`), texts.paper.lateTask)
      const late = await browser.open(`paper?election=${election}`)
      assertShows(late, texts.paper.late({ count: 2 }))
      const twice = await browser.send('paper', { election, does: 'twice' })
      assertShows(twice, texts.paper.twice({ count: 1 }), 'Ben')
      assert.ok(!twice.text.includes('<bdi>Cy'))
      assertShows(await browser.open(`election?election=${election}`), [
        texts.elections.tasks.paper,
        texts.elections.states.done,
      ])
    }))
})

describe('the list of who has voted', () => {
  it('is made by a registrar with a reason and a date, and destroyed on this date', () =>
    atADesk(async (scene) => {
      const { chain, folder } = scene
      const vote = await anOpenVote(scene)
      vote(0)
      vote(4)
      let browser = await scene.restart()
      const make = {
        election,
        does: 'make',
        reason: 'Article <7>',
        until: '2099-01-01',
        passphrase: PASSPHRASE,
      }
      assertShows(await browser.send('attendance', make), texts.elections.obstacles['not-closed'])
      closeElection(chain, election)
      browser = await scene.restart()
      assertShows(await browser.open(`all-voters?election=${election}`), texts.attendance.title)
      await browser.send('lock', {})
      const wrong = await browser.send('attendance', {
        ...make,
        reason: '',
        until: '2020-01-01',
        passphrase: 'x',
      })
      assertShows(wrong, texts.attendance.noReason, texts.attendance.noDay, texts.errors['passphrase-wrong'])
      assertShows(await browser.send('attendance', make), 'Article &lt;7&gt;', '1 January 2099')
      const printed = await browser.open(`attendance-file?election=${election}&print=1`)
      assertShows(printed, 'Ada Müller', texts.voting.electronic, '=Dora()')
      assert.doesNotMatch(printed.text, /Ben|Cy|<main.*\d\d:\d\d.*<\/main>/s)

      const place = join(folder, 'elections', election)
      const about = JSON.parse(await readFile(join(place, 'attendance.json'), 'utf8')) as object
      assertLacks(await browser.open(`election?election=${election}`), [
        texts.elections.next,
        texts.elections.tasks.attendance,
      ])
      await writeFile(join(place, 'attendance.json'), JSON.stringify({ ...about, until: '2000-01-01' }))
      assertShows(await browser.open(`election?election=${election}`), [
        texts.elections.next,
        texts.elections.tasks.attendance,
      ])
      assertShows(await browser.open('elections'), texts.attendance.reminder())
      assertShows(await browser.open(`attendance?election=${election}`), texts.attendance.isDue)
      assertShows(await browser.send('attendance', { election, does: 'destroy' }), texts.deletedOn())
      assert.deepEqual(
        (await readdir(place)).filter((name) => name.startsWith('who-voted')),
        [],
      )
    }))
})

describe('the names in the folder of a desk', () => {
  const LISTS = ['paper.json', 'voters-1.csv', 'who-voted.xlsx']

  /** Imports a list, notes a paper voter, and makes the list of who has voted. */
  async function storeNames(scene: DeskScene): Promise<void> {
    const vote = await anOpenVote(scene)
    vote(0)
    const voter = (await credentialsOf(scene))[1]!
    await (await scene.restart()).send('paper', { election, voter })
    closeElection(scene.chain, election)
    const make = { election, does: 'make', reason: 'Article 7', until: '2099-01-01', passphrase: PASSPHRASE }
    await (await scene.restart()).send('attendance', make)
  }

  it('are encrypted, and the plain lists of an earlier desk are converted although the desk is killed', () =>
    withSimulatedDesk((desk) =>
      atADesk(
        async (scene) => {
          const { folder } = scene
          await storeNames(scene)
          assert.deepEqual(filesWithText(folder, 'Müller'), [])

          const read = (): readonly Buffer[] => LISTS.map((name) => readPlain(folder, election, name))
          const contents = read()
          for (const [i, name] of LISTS.entries())
            await writeFile(join(folder, 'elections', election, name), contents[i]!)
          assert.deepEqual(filesWithText(folder, 'Müller'), LISTS)

          const browser = await scene.restart({ unlocks: false })
          const printed = `attendance-file?election=${election}&print=1`
          assertShows(await browser.open(printed), 'Ada Müller')
          await desk.dieAfter(0)
          const unlocking = browser.post('unlock', { next: 'keys', passphrase: PASSPHRASE })
          assert.ok(await desk.isDead((await unlocking.catch(() => undefined)) === undefined))
          assert.equal(filesWithText(folder, 'Müller').length, 2)
          assert.deepEqual(read(), contents)

          const next = await scene.restart({ unlocks: false })
          await next.post('unlock', { next: 'keys', passphrase: PASSPHRASE })
          assert.deepEqual(filesWithText(folder, 'Müller'), [])
          assert.deepEqual(read(), contents)
          assertShows(await next.open(printed), 'Ada Müller')
          await next.post('lock', {})
          assertLacks(await next.open(printed), 'Müller')
        },
        { start: desk.start },
      ),
    ))
})

describe('a search for voters', () => {
  const people = [
    { name: 'Ada Müller', about: '12, Main Street 1' },
    { name: 'Adam O’Neil', about: '13' },
  ]

  it('finds parts of names and addresses in any order and spelling', () => {
    const found = (text: string): readonly string[] => findPeople(people, text).map(({ about }) => about)
    assert.equal(found('ada').length, 2)
    assert.deepEqual(found('MÜLLER, ada'), ['12, Main Street 1'])
    assert.deepEqual(found("o'neil"), ['13'])
    assert.deepEqual(found('ada main'), ['12, Main Street 1'])
    assert.deepEqual(found(' '), [])
  })

  it('refuses voting codes, and no names', () => {
    for (const code of ['RvAPN-gWsEqZ', 'RvAPN gWsEqZ ptno9 t4znLK', 'RvAPNgWsEqZptno9t4znLK'])
      assert.ok(looksLikeCode(code), code)
    for (const name of ['Maria-Helena', 'Maria Schmid', 'Konstantinos Papandreou', 'Main Street 12'])
      assert.ok(!looksLikeCode(name), name)
  })
})
