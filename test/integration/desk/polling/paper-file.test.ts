/** The ticks that a desk keeps, and passes on to other registrars. */

import { strict as assert } from 'node:assert'
import { isAmong } from '../../../../apps/desk/model/paper/late.ts'
import {
  sourcesIn,
  ticked,
  unticked,
  waitingIn,
  withoutSource,
  withStrikesSent,
} from '../../../../apps/desk/model/paper/ticks.ts'
import type { KnownVoter, PaperFile } from '../../../../apps/desk/store/paper.ts'
import { namedIn } from '../../../../apps/office/acts/strike/standing.ts'
import { utf8 } from '../../../../core/base/bytes.ts'
import { isoTime } from '../../../../core/base/iso-time.ts'
import { unwrap } from '../../../../core/base/result.ts'
import { createBallot } from '../../../../core/election/ballots/create-ballot.ts'
import { credentialSecret } from '../../../../core/election/voters/credentials.ts'
import { seededRandom } from '../../../support/basics/parties.ts'
import {
  openPapers,
  type PapersScene,
  succeeded,
  WARD_LIST,
  withPapers,
} from '../../../support/desk/ballot-papers.ts'
import { type DeskBrowser, PASSPHRASE as passphrase } from '../../../support/desk/desk.ts'
import { formFields } from '../../../support/desk/desk-drafts.ts'
import { agreeToColumns } from '../../../support/desk/lists.ts'
import { plainCodes } from '../../../support/desk/plain-codes.ts'
import { assertLacks, assertShows } from '../../../support/desk/shows.ts'
import { codesIn } from '../../../support/desk/spares.ts'
import { texts } from '../../../support/desk/texts.ts'
import { agreeOn, RELEASE } from '../../../support/ledger/endings.ts'
import {
  beleniosOf,
  cast,
  closeElection,
  extend,
  QUESTIONS as questions,
  recordOf,
} from '../../../support/ledger/ledger-builders.ts'

const EMPTY: PaperFile = { version: 1, waiting: [], sent: [], unclear: [] }
const SOURCES = [undefined, 'false', 'honest', 'third']

function aLine(key: number, source?: string): KnownVoter {
  return { name: `Voter ${key}`, about: '', credential: `${key}`, source }
}

describe("taking back another registrar's file", () => {
  it('keeps a voter whom a later file names, too', () => {
    const first = ticked(EMPTY, [aLine(1, 'false'), aLine(2, 'false')])
    const both = ticked(first, [aLine(1, 'honest')])
    assert.deepEqual(sourcesIn(both), ['false', 'honest'])
    assert.equal(waitingIn(both).length, 2)
    assert.deepEqual(waitingIn(withoutSource(both, 'false')), [aLine(1, 'honest')])
    assert.deepEqual(withStrikesSent(both, waitingIn(both)).waiting, [])
    assert.deepEqual(unticked(both, ['1']).waiting, [aLine(2, 'false')])
  })

  it('leaves the desk as if the file had never come', () => {
    const random = seededRandom('lost ticks')
    for (let round = 0; round < 200; round++) {
      let [real, without] = [EMPTY, EMPTY]
      for (const byte of random(12)) {
        const source = SOURCES[byte % SOURCES.length]
        const lines = [...random(3)].map((n) => ({
          ...aLine(n % 4, source),
          ...(n < 100 ? { code: 'code' } : { isTicket: round % 2 === 0 }),
        }))
        const step = (file: PaperFile): PaperFile =>
          byte < 200 || source === undefined ? ticked(file, lines) : withoutSource(file, source)
        real = step(real)
        if (source !== 'false') without = step(without)
      }
      assert.deepEqual(withoutSource(real, 'false'), without)
    }
  })
})

describe('a code and a ticket with the same key', () => {
  const code = { ...aLine(1), code: 'code' }
  const ticket = { ...aLine(1), isTicket: true }

  it('are two ticks in either order', () => {
    assert.equal(waitingIn(ticked(ticked(EMPTY, [code]), [ticket])).length, 2)
    assert.equal(waitingIn(ticked(ticked(EMPTY, [ticket]), [code])).length, 2)
  })

  it('do not count as struck off for each other after the voting', () => {
    const [some, none] = [new Set(['1']), new Set<string>()]
    const struck = (credentials: Set<string>, tickets: Set<string>): boolean[] =>
      [code, ticket].map((voter) => isAmong({ credentials, tickets }, voter))
    assert.deepEqual(struck(some, none), [true, false])
    assert.deepEqual(struck(none, some), [false, true])
  })
})

const words = ({ text }: { readonly text: string }): string => text.replace(/(<[^>]+>|\s)+/g, ' ')

async function bring(browser: DeskBrowser, page: string, election: string, list: string): Promise<void> {
  const { text } = await agreeToColumns(
    browser,
    await browser.send(page, { election, does: 'bring', list: utf8(list) }),
  )
  await browser.send(page, { election, does: 'take', seen: formFields(text).seen ?? '' })
}

/** Makes the codes at the desk, and returns the path of the file that the second registrar signs. */
async function makeRoll(scene: PapersScene, election: string, name: string): Promise<string> {
  const browser = await scene.restart()
  await bring(browser, 'voters', election, WARD_LIST)
  await browser.send('codes', { election, passphrase })
  const file = await scene.save(name, (await browser.open(`roll?election=${election}`)).bytes)
  const list = election === scene.id ? ['--voters', await scene.save('own.csv', WARD_LIST)] : []
  succeeded(await scene.as('registrar 2', 'roll', 'sign', election, file, ...list))
  return file
}

/** Strikes off the voters of a list at the desk, and returns its file for the other registrars. */
async function strike({ restart, id: election }: PapersScene, list: string): Promise<string> {
  const browser = await restart()
  await bring(browser, 'paper', election, list)
  const { text } = await browser.open(`strike?election=${election}`)
  await browser.send('strike', { ...formFields(text), passphrase })
  return (await browser.open(`paper-file?election=${election}`)).text
}

async function change({ as }: PapersScene, ...args: readonly string[]): Promise<void> {
  for (const one of [1, 2])
    succeeded(await as(`registrar ${one}`, 'change', ...args, '--reason', 'Why', '--yes'))
}

describe('paper voters of several ballot papers', () => {
  it('reach the other registrars although their list has a removed voter', () =>
    withPapers(
      async (scene) => {
        const zip = await makeRoll(scene, scene.id, 'registers.zip')
        openPapers(scene)
        await change(scene, 'remove', scene.id, 'Ben', '--register', zip)
        const file = await strike(scene, 'Name\nBen\nCy\n')
        assert.equal(namedIn(scene.records()[0]!), 1)
        assertShows(file, 'Cy')
        assertLacks(file, 'Ben')
      },
      { spares: 4 },
    ))

  it('are found if they also vote on a corrected copy, but are not late because of a replaced code', () =>
    withPapers(
      async (scene) => {
        const { id: election, as, save, chain } = scene
        const zip = await makeRoll(scene, election, 'registers.zip')
        openPapers(scene)
        const { uuid: corrects, opensAt, closesAt } = scene.records()[2]!.draft
        await change(scene, 'cancel', corrects)
        await change(scene, 'replace', election, 'Ben', '--register', zip)
        const list = 'Name\nBen\nCy\nDora\n'
        await strike(scene, list)
        succeeded(
          await as(
            'registrar 2',
            'roll',
            'strike',
            election,
            await save('paper.csv', list),
            '--register',
            zip,
            '--yes',
          ),
        )
        const times = { opensAt: isoTime(opensAt + 80_000), closesAt: isoTime(closesAt) }
        const draft = await save(
          'copy.json',
          JSON.stringify({ name: 'South', questions, corrects, ...times }),
        )
        const copy = JSON.parse(
          succeeded(await as('administrator 1', 'election', 'draft', draft, '--json')),
        ).election
        await makeRoll(scene, copy, 'roll.json')
        openPapers({ ...scene, records: () => [recordOf(chain, copy)] })
        const code = codesIn(plainCodes(scene.folder, election, 'credentials.csv'))[3]!
        const ballot = createBallot(
          beleniosOf(chain, copy),
          credentialSecret(copy, code),
          [[1, 0]],
          seededRandom(code),
        )
        extend(chain, [cast(unwrap(ballot))])
        assertShows(await strike({ ...scene, id: copy }, 'Name\nDora\n'), 'Dora')
        // The count waits for the strikes that the copy lacks, unless the registrars release it.
        closeElection(chain, copy)
        agreeOn(
          chain,
          [
            ...scene
              .records()
              .slice(0, 2)
              .map((one) => one.draft.uuid),
            copy,
          ],
          RELEASE,
        )
        extend(chain, [])
        const browser = await scene.restart()
        await browser.send('paper', { election, does: 'carry' })
        assertShows(words(await browser.open(`paper?election=${election}`)), texts.paper.late({ count: 2 }))
        assertShows(
          words(await browser.send('paper', { election, does: 'twice' })),
          texts.paper.twice({ count: 1 }),
          'Cy',
          'South',
        )
      },
      { spares: 4 },
    ))
})
