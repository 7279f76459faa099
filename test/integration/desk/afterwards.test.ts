/** The clerk's desk after the vote: totals of paper ballots, result, what is kept, and what is destroyed. */

import { strict as assert } from 'node:assert'
import { randomUUID } from 'node:crypto'
import { existsSync, readFileSync } from 'node:fs'
import { mkdir, readdir, utimes, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { unzipSync } from 'fflate'
import { numberIn, stepOf, takeFields, totalsOf } from '../../../apps/desk/model/paper/double-entry.ts'
import { noticeText, resultHtml } from '../../../apps/desk/pages/results/tables.ts'
import type { TypedTotals } from '../../../apps/desk/store/totals.ts'
import { TEXTS as DEUTSCH } from '../../../apps/locales/compiled/desk/de.ts'
import { TEXTS } from '../../../apps/locales/compiled/desk.ts'
import { listTotalsRows } from '../../../apps/office/counting/paper/paper-figures.ts'
import { readList } from '../../../apps/office/importing/tables/read.ts'
import { recordFigures } from '../../../client/queries/record-figures.ts'
import { resultRows } from '../../../client/records/result-rows.ts'
import { unwrap } from '../../../core/base/result.ts'
import { sourceOf } from '../../../core/election/archive/read-tar.ts'
import { auditArchive } from '../../../core/election/audit/audit.ts'
import { compareCredentials } from '../../../core/election/voters/credential-order.ts'
import { publicCredentialsJson } from '../../../core/election/voters/roll.ts'
import { agreedTotals } from '../../../core/ledger/paper/paper-totals.ts'
import { wholeRequest } from '../../../core/ledger/requests/waiting.ts'
import type { ElectionDraft } from '../../../core/ledger/types.ts'
import { atADesk, type DeskBrowser, type DeskScene } from '../../support/desk/desk.ts'
import { assertVerifies } from '../../support/desk/dossier.ts'
import { soon } from '../../support/desk/ending.ts'
import { assertLacks, assertShows, shows } from '../../support/desk/shows.ts'
import { assertStaleSignsNothing, problemCodes } from '../../support/desk/signing.ts'
import {
  countingTexts,
  custodyTexts,
  officeTexts,
  reportTexts,
  texts,
  verdictTexts,
} from '../../support/desk/texts.ts'
import {
  aBallot,
  aDecryption,
  anOpenElection,
  aPaperCount,
  aRequestSignature,
  aRoll,
  aStrike,
  aTrustee,
  beleniosOf,
  cast,
  closeElection,
  extend,
  keyOf,
  recordOf,
} from '../../support/ledger/ledger-builders.ts'
import { aTalliedMix } from '../../support/ledger/mixing-builders.ts'
import { aTalliedPoll } from '../../support/ledger/polls.ts'

const QUESTIONS = [
  { question: 'Shall it be <built>?', answers: ['=Yes', 'No'], blank: true, min: 1, max: 1 },
] as const

describe('the typed totals of paper ballots', () => {
  const sheet = { questions: QUESTIONS, hasDetails: false, isWeighted: false }
  const empty: TypedTotals = { version: 1, settled: {}, isAgain: false }
  const keys = listTotalsRows(sheet).map(({ key }) => key)
  const numbers = (...all: readonly number[]): Record<string, string> =>
    Object.fromEntries(keys.map((key, i) => [key, `${all[i]}`]))

  it('are settled where two people have typed the same, and are typed again elsewhere', () => {
    assert.equal(stepOf(sheet, empty, undefined), 'first')
    const first = takeFields(sheet, empty, numbers(9, 1, 5, 3))
    assert.equal(stepOf(sheet, first, undefined), 'second')
    const both = takeFields(sheet, first, numbers(9, 1, 6, 2))
    assert.deepEqual(both.settled, { ballots: 9, 'votes-1-1': 1, 'invalid-1': 0 })
    assert.equal(stepOf(sheet, both, undefined), 'first')
    const [, , yes, no] = keys
    const again = { [yes!]: '5', [no!]: '3' }
    const settled = takeFields(sheet, takeFields(sheet, both, again), again)
    const totals = totalsOf(sheet, settled)
    assert.deepEqual(totals, { ballots: 9, counts: [[1n, 5n, 3n]] })
    assert.equal(stepOf(sheet, settled, undefined), 'sign')
    assert.equal(stepOf(sheet, settled, totals), 'stated')
  })

  it('are whole numbers, as people write them', () => {
    assert.deepEqual(
      ['12', '1 204', '1’204', '٣'].map((text) => numberIn(text)),
      [12, 1204, 1204, 3],
    )
    assert.deepEqual(
      ['', '-1', '1.204', '1e3', '12345678901'].map((text) => numberIn(text)),
      new Array(5).fill(undefined),
    )
  })
})

const CLOSING = { registrars: [keyOf('registrar 1'), keyOf('registrar 2')], questions: QUESTIONS }

/**
 * An election that has closed, with an electronic ballot and two voters on paper; and the files of a
 * registrar's desk.
 */
async function aClosedElection(
  { chain, folder }: DeskScene,
  struck: readonly number[],
  times: Partial<ElectionDraft> = {},
): Promise<string> {
  const election = anOpenElection(chain, {
    draft: { ...CLOSING, ...times, mandatoryTrustees: [aTrustee('trustee 1')] },
    voters: 4,
  })
  extend(chain, [cast(aBallot(beleniosOf(chain, election), 0))])
  if (struck.length > 0)
    extend(
      chain,
      ['registrar 1', 'registrar 2'].map((name) => aStrike(chain, election, name, struck)),
    )
  const credentials = join(folder, 'elections', election, 'credentials')
  await mkdir(credentials, { recursive: true })
  for (const name of ['credentials.csv', 'register.csv', '../voters-1.csv', '../who-voted.xlsx'])
    await writeFile(join(credentials, name), 'name,credential\nAda,x\n')
  const roll = aRoll(4).toSorted((a, b) => compareCredentials(a.credential, b.credential))
  await writeFile(join(credentials, 'roll.json'), publicCredentialsJson(roll, false))
  return election
}

function close({ chain }: DeskScene, election: string): void {
  closeElection(chain, election)
  while (recordOf(chain, election).phase === 'sorting') extend(chain, [])
}

/** Types the totals of one person: ballots, blank votes, and the votes for each answer. */
function type(
  browser: DeskBrowser,
  page: string,
  election: string,
  all: readonly string[],
): ReturnType<DeskBrowser['send']> {
  const names = [...page.matchAll(/<input type="text" id="([\w-]+)"/g)].map(([, name]) => name!)
  const isLast = (name: string): number => Number(name.startsWith('invalid'))
  names.sort().sort((a, b) => isLast(a) - isLast(b))
  const seen = /name="seen" value="(\w+)"/.exec(page)?.[1] ?? ''
  const fields = Object.fromEntries(names.map((name, i) => [name, all[i] ?? '']))
  return browser.send('totals', { ...fields, election, seen, does: 'type' })
}

describe('the paper ballots at the desk', () => {
  it('are typed and signed by as many registrars as must agree', () =>
    atADesk(async (scene) => {
      const { chain } = scene
      const election = await aClosedElection(scene, [1, 2], soon(chain))
      const early = await scene.browser.open(`totals?election=${election}`)
      assertShows(early, texts.elections.obstacles['not-closed'])
      close(scene, election)
      const browser = await scene.restart()
      let page = await browser.open(`totals?election=${election}`)
      page = await type(browser, page.text, election, ['2', '0', 'two', ''])
      assert.equal(page.status, 422)
      assertShows(page, 'value="two"')
      page = await type(browser, page.text, election, ['2', '0', '3', '0'])
      assertShows(page, officeTexts.totals.imbalance({ votes: '0 + 3 + 0', invalid: 0 }))
      page = await type(browser, page.text, election, ['2', '0', '1', '0'])
      assertShows(page, officeTexts.totals.imbalance({ whole: 2 }))
      page = await type(browser, page.text, election, ['2', '0', '1', '0', '1'])
      assert.deepEqual(problemCodes(page), ['too-few'])
      const retype = async (...numbers: string[]): Promise<void> => {
        const form = await browser.send('totals', { election, does: 'restart' })
        await type(browser, form.text, election, numbers)
      }
      const stale = await assertStaleSignsNothing({ browser, chain }, page, () =>
        retype('2', '0', '0', '1', '1'),
      )
      assert.equal(stale.status, 422)
      await retype('2', '0', '1', '0', '1')
      const wrong = await browser.sign(page, 'wrong')
      assertShows(wrong, texts.errors['passphrase-wrong'])
      page = await browser.sign(page)
      assertShows(
        page,
        texts.paperTotals.stated,
        texts.elections.awaits({ names: 'registrar 2' }),
        texts.elections.message(),
      )

      const other = { ballots: 2, counts: [[0n, 2n, 0n]] }
      extend(chain, [aPaperCount(chain, election, 'registrar 2', other)])
      const later = await scene.restart()
      page = await later.open(`totals?election=${election}`)
      assertShows(page, officeTexts.totals.otherTotals({ registrar: 'registrar 2' }), '=Yes')
      assertShows(await later.open(`election?election=${election}`), [
        texts.elections.next,
        texts.elections.tasks.totals,
      ])
      const same = { ballots: 2, counts: [[0n, 1n, 0n]] }
      const record = recordOf(chain, election)
      const own = record.requests!.waiting.find(({ signers }) => signers.includes(0))!
      extend(chain, [aRequestSignature(chain, 'registrar 2', wholeRequest([record], own.id)!)])
      assert.deepEqual(agreedTotals(recordOf(chain, election)), same)
      page = await (await scene.restart()).open(`totals?election=${election}`)
      assertShows(page, texts.paperTotals.agreed)
    }))
})

describe('the result at the desk', () => {
  it('does not add the electronic ballot of a voter who is struck off to the paper ballots', () =>
    atADesk(async (scene) => {
      const { chain } = scene
      // Only voter 0 has cast an electronic ballot.
      const election = await aClosedElection(scene, [0, 1])
      close(scene, election)
      const totals = { ballots: 2, counts: [[0n, 1n, 1n]] }
      extend(chain, [
        aDecryption(chain, election, 'trustee 1'),
        ...['registrar 1', 'registrar 2'].map((name) => aPaperCount(chain, election, name, totals)),
      ])
      const record = recordOf(chain, election)
      const figures = recordFigures(record)
      const { text } = await resultHtml(TEXTS, figures)
      assertShows(text, verdictTexts.turnout({ voted: 2 }), verdictTexts.ofWhomOnPaper({ voters: 2 }))
      assert.deepEqual(
        resultRows(record, figures.result!).find((row) => row[1] === 'ballots'),
        ['', 'ballots', '0', '2', '2'],
      )
    }))

  it('says who is awaited, then shows all votes, and proves them with a recount', () =>
    atADesk(async (scene) => {
      const { chain, folder } = scene
      const election = await aClosedElection(scene, [1, 2])
      close(scene, election)
      let browser = await scene.restart()
      const place = `result?election=${election}`
      assertShows(
        await browser.open(place),
        texts.afterwards.result.notYet,
        texts.elections.awaits({ names: 'trustee 1' }),
      )
      const totals = { ballots: 2, counts: [[0n, 1n, 1n]] }
      extend(chain, [
        aDecryption(chain, election, 'trustee 1'),
        ...['registrar 1', 'registrar 2'].map((name) => aPaperCount(chain, election, name, totals)),
      ])
      browser = await scene.restart()
      const page = await browser.open(place)
      assertShows(page, ['=Yes', 0, 1, 1, '33.3%'])
      assertShows(page, verdictTexts.turnout({ voted: 3, eligible: 4, share: '75.0%' }))
      const table = await browser.open(`kept?election=${election}&file=result.xlsx`)
      assert.ok(table.headers['content-disposition']?.endsWith(`-${election}-result.xlsx"`))

      const recounted = await browser.send('result', { election, does: 'recount' })
      assertShows(recounted, texts.afterwards.result.isSound)
      const report = await browser.open(`kept?election=${election}&file=report.html`)
      assertShows(report, reportTexts.kind, verdictTexts.columns.paper)
      assertLacks(recounted, texts.afterwards.result.inThisLanguage)
      await browser.send('language', { language: 'de', place })
      assert.match((await browser.open(place)).text, /den Bericht auf Deutsch schreiben/)
      await browser.send('result', { election, does: 'recount' })
      const german = await browser.open(`kept?election=${election}&file=report.html`)
      assert.match(german.text, /<html lang="de".*Bericht über eine Abstimmung.*Auf Papier/s)
      await browser.send('language', { language: 'en', place })
      const archive = new Uint8Array(readFileSync(join(folder, 'elections', election, 'election.bel')))
      const audit = auditArchive(sourceOf(archive))
      assert.ok(audit.ok)
      assert.deepEqual(audit.result, [[0n, 0n, 1n]])

      const file = join(folder, 'elections', election, 'afterwards.json')
      const { record, ...rest } = JSON.parse(readFileSync(file, 'utf8'))
      const unsound = { ...rest, record: { ...record, problem: 'T9 <b>a ballot</b> is missing' } }
      await writeFile(file, JSON.stringify(unsound))
      assertShows(await browser.open(place), texts.afterwards.result.isNotSound, 'T9 &lt;b&gt;')
      assertShows(
        await browser.open(place),
        verdictTexts.gaps.unverified,
        '<textarea',
        verdictTexts.gaps.unverified,
      )
      const zip = await browser.open(`kept?election=${election}&file=all`)
      const readMe = Buffer.from(unzipSync(zip.bytes)['README.txt']!).toString()
      for (const text of [readMe, (await browser.open(`put-away?election=${election}`)).text]) {
        assertShows(text, texts.afterwards.result.isNotSound)
        assertLacks(text, texts.afterwards.putAway.readMe)
      }
      const corrected = { ballots: 2, counts: [[0n, 2n, 0n]] }
      for (const name of ['registrar 1', 'registrar 2'])
        extend(chain, [aPaperCount(chain, election, name, corrected, 2)])
      browser = await scene.restart()
      assertShows(await browser.open(place), texts.afterwards.result.recountAgain)
    }))
})

describe('the result of several groups at the desk', () => {
  it('is the sum of all results, and names the groups without one', () =>
    atADesk(async ({ chain, browser }) => {
      const { id, uuids } = aTalliedPoll(chain, {
        unprepared: ['Marathon'],
        draft: { registrars: CLOSING.registrars },
      })
      const page = await browser.open(`election?election=${id}`)
      assertShows(page, texts.afterwards.result.ofAll)
      const { text } = await browser.open(`poll-result?poll=${id}`)
      assertShows(text, texts.afterwards.result.withoutGroups({ groups: 'Marathon' }))
      // Athens has 1 vote for the first answer, Piraeus 2.
      assertShows(text, ['Yes', 3], verdictTexts.turnout({ voted: 5, eligible: 7 }))
      const one = await browser.send('result', { election: uuids[0]!, does: 'recount' })
      assertShows(one, texts.afterwards.result.isSound)
    }))
})

describe('an election at the desk', () => {
  it('has no pages of results while the network is away, and says why', () =>
    atADesk(async (scene) => {
      const election = await aClosedElection(scene, [1])
      // The desk knows the election by its files.
      await writeFile(
        join(scene.folder, 'elections', election, 'draft.json'),
        JSON.stringify({ uuid: election }),
      )
      await scene.silence()
      const browser = await scene.restart()
      for (const page of ['totals', 'result', 'put-away'])
        assertShows(await browser.open(`${page}?election=${election}`), texts.network.silent)
    }))

  it('is put away: the town keeps what proves the result, and destroys what is about people', () =>
    atADesk(async (scene) => {
      const { chain, folder } = scene
      const election = await aClosedElection(scene, [])
      const own = join(folder, 'elections', election)
      const place = `put-away?election=${election}`
      assertShows(await scene.browser.open(place), texts.afterwards.putAway.stillNeeded())
      const codes = { election, what: 'codes' }
      assertShows(await scene.browser.send('destroy', codes), texts.afterwards.putAway.stillNeeded())
      assert.ok(existsSync(join(own, 'credentials/credentials.csv')), 'people still vote')

      close(scene, election)
      extend(chain, [aDecryption(chain, election, 'trustee 1')])
      const browser = await scene.restart()
      assertShows(await browser.open(place), texts.afterwards.result.recountNow)
      await browser.send('result', { election, does: 'recount' })
      const zip = await browser.open(`kept?election=${election}&file=all`)
      await checkZip(zip, own)
      await assertVerifies(scene, zip.bytes)
      await browser.send('put-away', { election, does: 'archived' })
      const parties = (await browser.open(place)).text.split('What each party keeps and destroys').at(-1)!
      const next = new Date(recordOf(chain, election).draft.closesAt)
      next.setUTCMonth(next.getUTCMonth() + 1, 1)

      assert.ok(parties.includes(`trustee forget --home DIR --before ${next.toISOString().slice(0, 7)} `))
      assert.doesNotMatch(parties, /check numbers/)

      assertShows(
        await browser.send('put-away', { election, does: 'until', until: 'soon' }),
        texts.afterwards.putAway.noDay,
      )
      const tomorrow = new Date(Date.now() + 86_400_000).toISOString().slice(0, 10)
      await browser.send('put-away', { election, does: 'until', until: tomorrow })
      const asked = await browser.open(`destroy?election=${election}&what=register`)
      assertShows(asked, officeTexts.signing.final)
      // A desk that was killed while it deleted codes has left a part of them.
      await mkdir(join(own, 'credentials.new-killed'))
      const draft = join(own, `.${randomUUID()}`)
      await writeFile(draft, 'Ada')
      await utimes(draft, 0, 0)
      for (const what of ['codes', 'register', 'lists', 'attendance'])
        await browser.send('destroy', { election, what })
      assert.deepEqual(await readdir(join(own, 'credentials')), ['roll.json'])
      assert.ok(!(await readdir(own)).some((name) => /^\.|voters|voted|new-/.test(name)))
      assertShows(await browser.open(place), texts.afterwards.putAway.nothingLeft, texts.deletedOn())
      assertShows(
        await browser.open(`election?election=${election}`),
        texts.elections.tasks['put-away'],
        texts.elections.states.done,
      )
    }))
})

/** The zip has all files that the town keeps, and nothing about people. */
async function checkZip(reply: Awaited<ReturnType<DeskBrowser['open']>>, own: string): Promise<void> {
  const files = unzipSync(new Uint8Array(reply.bytes))
  assert.deepEqual(Object.keys(files).sort(), [
    'README.txt',
    'election.bel',
    'election.proofs',
    'genesis.json',
    'report.html',
    'result.xlsx',
    'roll.json',
  ])
  assert.deepEqual(Buffer.from(files['election.bel']!), readFileSync(join(own, 'election.bel')))
  const [sheet] = unwrap(readList(files['result.xlsx']!)).sheets
  assert.deepEqual(sheet?.rows[2]?.cells, ['Shall it be <built>?', '=Yes', '0', '', '0'])
}

describe('the result of rankings at the desk', () => {
  it('says who wins and how that was counted, on the page, in the notice and in the table', async () => {
    const { chain, uuid } = aTalliedMix()
    const figures = recordFigures(recordOf(chain, uuid))
    const { text: page } = await resultHtml(TEXTS, figures)
    assertShows(page, countingTexts.winner())

    assertShows(
      await noticeText(TEXTS, figures, 'May'),
      ['Which colour?', countingTexts.winner()],
      '1 | Green',
    )
    const german = await noticeText(DEUTSCH, figures, 'Mai')
    assert.match(german, /Gewonnen ha(?:t|ben): /)
  })
})

describe('the notice of a result', () => {
  for (const validators of [1, 2])
    it(`warns only of a lone validator, in a network of ${validators}`, () =>
      atADesk(
        async ({ chain, browser }) => {
          const { id, uuids } = aTalliedPoll(chain)
          for (const path of [`poll-result?poll=${id}`, `result?election=${uuids[0]}`]) {
            const [notice] = /id="notice".*?<\/textarea>/s.exec((await browser.open(path)).text)!
            assert.equal(shows(notice, custodyTexts.loneValidator()), validators === 1)
          }
        },
        { validators, registrars: 3 },
      ))
})
