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
import { assertStaleSignsNothing } from '../../support/desk/signing.ts'
import { withSimulatedDesk } from '../../support/desk/simulated-death.ts'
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
  assert.match(
    (await browser.send('codes', { election, passphrase: PASSPHRASE })).text,
    /You have signed the list/,
  )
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
      assert.match(page.text, /2 of 5 voters \(40\.0%\) had voted on &quot;The &lt;b&gt;bridge/)
      const namesakes = await browser.send('all-voters', { election, search: 'ada' })
      assert.deepEqual(
        [namesakes.text.match(/name="voter"/g)?.length, /id="person"/.test(namesakes.text)],
        [2, false],
      )
      assert.doesNotMatch((await findVoter(browser, election, 'müller ada 11')).text, /has arrived/)
      const help = async (search: string): Promise<string> =>
        (await helpVoter(browser, election, search)).text
      assert.match(await help('müller ada 11'), /A ballot from this person has arrived/)
      assert.match(await help('ada 12'), /No ballot has arrived yet/)
      assert.match(await help('BEN'), /This person has voted on paper/)
      const nobody = await browser.send('all-voters', { election, search: 'Zoe' })
      assert.match(nobody.text, /No voter matches.*How is your name spelled/s)
      const code = await browser.send('all-voters', { election, search: 'RvAPN-gWsEqZ-ptno9-t4znLK' })
      assert.match(code.text, /This looks like a voting code/)
      assert.ok(!code.text.includes('RvAPN'))
      await scene.silence()
      assert.match(await help('cy'), /The network does not answer/)
    }))

  it("ticks a voter off on that voter's page, once", () =>
    atADesk(async (scene) => {
      await anOpenVote(scene)
      const browser = await scene.restart()
      const { text, voter } = await findVoter(browser, election, 'ben')
      assert.match(text, /<form method="post" action="paper"/)

      assert.match((await browser.send('paper', { election, voter })).text, /Review 1 voter/)
      assert.doesNotMatch((await findVoter(browser, election, 'ben')).text, /action="paper"/)
    }))

  it('strikes off voters on paper together, whom the clerk has ticked by name or by list', () =>
    atADesk(async (scene) => {
      const { chain } = scene
      const vote = await anOpenVote(scene)
      vote(1)
      let browser = await scene.restart()
      assert.match((await browser.open(`election?election=${election}`)).text, /Other tasks.*vote on paper</s)
      const first = await choose(browser, 'paper', 'ada', '12')
      assert.match(first, /Time left[^<]*<\/dt><dd><span[^>]*>0:0[0-5]<.*1 voter is to be struck off/s)
      assert.match(
        (await browser.send('paper', { election, does: 'find', name: 'ada' })).text,
        /Added already/,
      )
      const { text: person } = await findVoter(browser, election, 'ada 12')
      assert.deepEqual([/noted as a voter on paper/.test(person), /name="cause"/.test(person)], [true, false])

      const brought = await browser.send('paper', {
        election,
        does: 'bring',
        list: Buffer.from('Name;Number\nCy;\nAda Müller;12\nAda Müller;99\nBenn;\n'),
      })
      assert.match(brought.text, /Found among the voters<\/dt><dd>1<br><bdi>Cy.*Added already<\/dt><dd>1</s)
      assert.match(brought.text, /Ada Müller \(99\): several people<br>Benn: nobody/)
      const seen = /name="seen" value="(\w+)"/.exec(brought.text)?.[1] ?? ''
      const taken = await browser.send('paper', { election, does: 'take', seen })
      assert.match(taken.text, /Still to be found.*Benn.*2 voters are to be struck off/s)
      const ben = await browser.send('paper', { election, does: 'find', name: 'ben', unclear: 'Benn' })
      const ticked = await browser.send('paper', {
        election,
        voter: personIn(ben.text, '13'),
        unclear: 'Benn',
      })
      assert.match(ticked.text, /3 voters are to be struck off/)
      assert.ok(!ticked.text.includes('Benn'))
      const untick = { election, does: 'untick', voter: personIn(ben.text, '13') }
      const preview = await browser.open(`strike?election=${election}`)
      const stale = await assertStaleSignsNothing({ browser, chain }, preview, () =>
        browser.send('paper', untick),
      )
      assert.match(stale.text, /Strike off 2 voters/)
      await browser.send('paper', { election, does: 'drop', unclear: 'Ada Müller (99)' })
      assert.match(
        await strike(browser),
        /2 paper voters can still be counted twice.*Ask registrar 2 to sign by.*You have signed for 2/s,
      )
      assert.equal(recordOf(chain, election).voted, 1)
      // As if the desk had been killed before it noted the end.
      const { length: before } = chain.blocks
      const notes = join(scene.folder, 'elections', election, 'paper.json')
      const { sent, ...rest } = JSON.parse(readPlain(scene.folder, election, 'paper.json').toString())
      await writeFile(notes, JSON.stringify({ ...rest, waiting: sent }))
      assert.match(await strike(browser), /You have signed for 2 voters/)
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
      assert.match((await browser.open(`election?election=${election}`)).text, /Other tasks.*vote on paper</s)
    }))

  it('lets a second registrar strike off the same voters by a file', () =>
    atADesk(
      async ({ browser, chain }) => {
        const { draft, chunks, signatures, keys } = aPreparation(chain.networkId, DRAFT, aRoll(3))
        extend(chain, [draft])
        extend(chain, [...chunks, ...signatures, ...keys])
        extend(chain, [aStrike(chain, election, 'registrar 1', [1])])
        assert.match(
          (await browser.open(`election?election=${election}`)).text,
          /Next: Strike off voters who vote on paper/,
        )
        assert.match(
          (await browser.open(`paper?election=${election}`)).text,
          /1 paper voter can still be counted twice.*Import the file from registrar 1/s,
        )
        const lineOf = (voter: number): string => `Ada,Hill 3,${toHex(publicCredential(secretOf(voter)))}`
        const take = (...lines: readonly string[]): ReturnType<DeskBrowser['send']> =>
          browser.send('paper', {
            election,
            does: 'take-over',
            file: Buffer.from(['name,about,credential', ...lines].join('\n')),
          })
        assert.match((await take('Ada,Hill 3,secret')).text, /not a list of voters on paper/)
        assert.match((await take(lineOf(7))).text, /not on the list of this election/)
        assert.match((await take(lineOf(1))).text, /Ada.*not checked/)
        assert.match(await strike(browser, 'yes'), /You have signed for 1 voter/)
        assert.equal(recordOf(chain, election).paper?.struck, 1)
      },
      { registrar: 'registrar 2' },
    ))

  it('passes one encrypted file with all strikes, which the second registrar opens and signs', () =>
    atADesk(async (scene) => {
      await anOpenVote(scene)
      const first = await scene.restart()
      assert.match(
        await choose(first, 'paper', 'ben', '13'),
        /1 paper voter can still.*then ask registrar 2/s,
      )
      await strike(first)
      await choose(first, 'paper', 'cy', '14')
      assert.doesNotMatch(await strike(first), /type="(search|file)"/)
      const { bytes: file, text } = await first.send('paper', { election, does: 'handover' })
      assert.doesNotMatch(text, /Hill 3/)
      await atADesk(
        async (other) => {
          await copyFile(join(scene.folder, 'desk.json'), join(other.folder, 'desk.json'))
          const second = await other.restart()
          const fields = { election, does: 'take-over', file }
          assert.equal((await second.send('paper', fields)).status, 422)
          assert.match((await second.send('paper', { ...fields, passphrase: PASSPHRASE })).text, /Ben.*Cy/s)
          const preview = await second.send('strike', { election, trust: 'yes' })
          assert.doesNotMatch((await second.sign(preview, '')).text, /counted twice/)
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
        assert.match(text, /counted twice/)
        const counters = /name="counters" value="([^"]*)"/.exec(text)![1]!
        assert.doesNotMatch(
          (await browser.send('paper', { election, does: 'dismiss', counters })).text,
          /counted twice/,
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
      assert.match((await browser.open(`election?election=${election}`)).text, /Check that nobody was/)
      const late = await browser.open(`paper?election=${election}`)
      assert.match(late.text, /2 voters were not struck off in time/)
      const twice = await browser.send('paper', { election, does: 'twice' })
      assert.match(twice.text, /1 person has voted electronically and on paper.*Ben/s)
      assert.ok(!twice.text.includes('<bdi>Cy'))
      assert.match(
        (await browser.open(`election?election=${election}`)).text,
        /vote on paper<\/span> <span[^>]*>Done/,
      )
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
      assert.match((await browser.send('attendance', make)).text, /Voting must end first/)
      closeElection(chain, election)
      browser = await scene.restart()
      assert.match((await browser.open(`all-voters?election=${election}`)).text, /List of who has voted/)
      await browser.send('lock', {})
      const wrong = await browser.send('attendance', {
        ...make,
        reason: '',
        until: '2020-01-01',
        passphrase: 'x',
      })
      assert.match(wrong.text, /Name the law.*a day in the future.*passphrase is wrong/s)
      assert.match((await browser.send('attendance', make)).text, /Article &lt;7&gt;.*1 January 2099/s)
      const printed = await browser.open(`attendance-file?election=${election}&print=1`)
      assert.match(printed.text, /Ada Müller.*With a voting code.*=Dora\(\)/s)
      assert.doesNotMatch(printed.text, /Ben|Cy|<main.*\d\d:\d\d.*<\/main>/s)

      const place = join(folder, 'elections', election)
      const about = JSON.parse(await readFile(join(place, 'attendance.json'), 'utf8')) as object
      assert.ok(
        !(await browser.open(`election?election=${election}`)).text.includes('Next: Destroy the list'),
      )
      await writeFile(join(place, 'attendance.json'), JSON.stringify({ ...about, until: '2000-01-01' }))
      assert.match(
        (await browser.open(`election?election=${election}`)).text,
        /Next: Destroy the list of who has voted/,
      )
      assert.match(
        (await browser.open('elections')).text,
        /The list of who has voted on .* must be destroyed now/,
      )
      assert.match((await browser.open(`attendance?election=${election}`)).text, /Destroy this list now/)
      assert.match((await browser.send('attendance', { election, does: 'destroy' })).text, /Deleted on/)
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
          assert.match((await browser.open(printed)).text, /Ada Müller/)
          await desk.dieAfter(0)
          const unlocking = browser.post('unlock', { next: 'keys', passphrase: PASSPHRASE })
          assert.ok(await desk.isDead((await unlocking.catch(() => undefined)) === undefined))
          assert.equal(filesWithText(folder, 'Müller').length, 2)
          assert.deepEqual(read(), contents)

          const next = await scene.restart({ unlocks: false })
          await next.post('unlock', { next: 'keys', passphrase: PASSPHRASE })
          assert.deepEqual(filesWithText(folder, 'Müller'), [])
          assert.deepEqual(read(), contents)
          assert.match((await next.open(printed)).text, /Ada Müller/)
          await next.post('lock', {})
          assert.doesNotMatch((await next.open(printed)).text, /Müller/)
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
