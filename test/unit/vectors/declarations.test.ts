/**
 * The declarations that releases wrote (`test/release/town/declared.ts`) must verify for ever. If a test
 * here fails, undo the change or give it a new layout.
 */
import { strict as assert } from 'node:assert'
import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { verifyDeclaration } from '../../../apps/office/documents/report/declaration.ts'
import { describeDifference } from '../../../apps/office/documents/report/declaration-difference.ts'
import { layoutLocale } from '../../../apps/office/documents/report/layout-1/locale.ts'
import { LABELS } from '../../../apps/office/documents/report/layout-2/labels.ts'
import { MESSAGES } from '../../../apps/office/documents/report/layout-2/messages.ts'
import { BUDGET_MESSAGES } from '../../../apps/office/documents/report/layout-5/messages.ts'
import { trustOf } from '../../../apps/office/network/connection.ts'
import type { TrustRoot } from '../../../client/types.ts'
import { toHex } from '../../../core/base/bytes.ts'
import { sha256 } from '../../../core/crypto/hash.ts'
import { inTemporaryDirectory } from '../../support/basics/temporary-directory.ts'
import { releasedFiles } from '../../support/releases/old-database.ts'
import type { ReleaseName } from '../../support/releases/released.ts'

const LANGUAGES = ['ar', 'de', 'en', 'es', 'fr', 'ja', 'ru'] as const
const SHAPES = 'simple poll papers meeting lot paper rankings budgets lists weights'.split(' ')
/** The projects that each question of a budget has funded, by the ballots in `test/release/town/declared.ts`. */
const FUNDED: Readonly<Record<string, readonly string[]>> = {
  limits: ['Park, Kim Hall and Path', 'Park and Pool', 'Park'],
  points: ['Pool and Path'],
  places: ['Park, Kim Hall and Path'],
  equal: ['Kim Hall and Park', 'Kim Hall, Park and Path'],
}

describe('the declarations of release 0.6', () => declarationsOf('0.6', 1, SHAPES))
describe('the declarations of release 0.7', () => declarationsOf('0.7', 2, [...SHAPES, 'sealed']))
// Only `quorum` has layout 3. The other shapes have the layout of release 0.7.
describe('the declarations of release 0.8', () => declarationsOf('0.8', 2, ['quorum']))
describe('the declarations of release 0.9', () => declarationsOf('0.9', 2, ['quorum']))
// Only `marks` has layout 4.
describe('the declarations of release 0.10', () => declarationsOf('0.10', 3, ['marks']))
// Only these budgets have layout 5.
describe('the declarations of release 0.11', () => declarationsOf('0.11', 3, Object.keys(FUNDED)))

function declarationsOf(release: ReleaseName, layout: number, shapes: readonly string[]): void {
  const files = new Map<string, string>()
  let trust: TrustRoot
  before(() =>
    inTemporaryDirectory(async (directory) => {
      const folder = join(releasedFiles(directory, release), 'declarations')
      for (const name of readdirSync(folder)) files.set(name, readFileSync(join(folder, name), 'utf8'))
      trust = await trustOf({ genesis: join(directory, 'town', 'genesis.json') })
    }),
  )

  for (const shape of shapes)
    it(`are verified in every language: ${shape}`, async () => {
      for (const language of LANGUAGES) {
        const { difference } = await verifyDeclaration(files.get(`${shape}-${language}.html`)!, trust)
        assert.equal(difference, undefined, language)
      }
    })

  for (const shape of shapes.filter((name) => name in FUNDED))
    it(`have layout 5, and name the funded projects: ${shape}`, () => {
      const file = files.get(`${shape}-en.html`)!
      assert.match(file, /"psephos":"declaration","version":5,/)
      assert.deepEqual(file.replace(/<[^>]*>/g, '').match(/(?<=Funded: )[^.]*/g), FUNDED[shape])
    })

  it('fail with another name, figure, time or colour', async () => {
    for (const [from, to] of [
      ['Kim', 'Tim'],
      ['Kim', '\ufffdim'],
      ['<dd>4', '<dd>5'],
      ['05:00 (', '04:00 ('],
      ['#111', '#fff'],
    ] as const)
      assert.ok((await verifyDeclaration(files.get('lot-en.html')!.replace(from, to), trust)).difference, to)
  })

  it('ask for a newer release if they name an unknown layout', () =>
    assert.rejects(
      verifyDeclaration(
        files.get('lot-en.html')!.replace(`"version":${layout}`, '"version":99,"more":1'),
        trust,
      ),
      { code: 'upgrade-needed', message: /has layout 99.*Install a newer release/ },
    ))
}

describe('layout 1', () => {
  it('keeps every message and format, also those that the pinned files lack', () => {
    const counts = [0, 1, 2, 2.5, 3, 5, 11, 12, 21, 22, 100, 1234, 1_000_000]
    const valuesFor = (count: number): object =>
      new Proxy(
        { count, isMore: count > 1, isStated: count > 1 },
        { get: (own, name) => Reflect.get(own, name) ?? name },
      )
    const texts = (value: unknown): readonly string[] => {
      if (typeof value === 'function') return counts.map((count) => value(valuesFor(count)))
      return typeof value === 'string' ? [value] : Object.values(value as object).flatMap(texts)
    }
    const all = LANGUAGES.map((language) => {
      const { format, name: _, time: __, ...messages } = layoutLocale(language, 'UTC')
      const numbers = counts.map((count) => [
        format.number(count, 2),
        format.votes(2 * count, 3),
        format.share(2 * count, 2_000_001),
      ])
      return [texts(messages), numbers]
    })
    assert.equal(
      toHex(sha256(JSON.stringify(all))),
      '16ac810c9c06684d861e6b6a035bbf9dba21f7fdfcccb127d7ea40b90e5dcaf2',
    )
  })
})

describe('layout 2', () => {
  it('keeps every message', () => {
    const all = JSON.stringify([MESSAGES, LABELS], (_, value) =>
      typeof value === 'function' ? value('…') : value,
    )
    assert.equal(toHex(sha256(all)), '6e9cce2dd7bc280fd815934ccba7c38447d7e46319dbedd251e33ff7f71b93f5')
  })
})

describe('layout 5', () => {
  it('keeps every message', () => {
    assert.equal(
      toHex(sha256(JSON.stringify(BUDGET_MESSAGES))),
      '382c7b3b37051779ca80409798d2b348649dba5817042841243d51c0996a71ad',
    )
  })
})

describe('a declaration from another machine', () => {
  it("may have a time by its zone's former rules, and no other time", () => {
    const isAccepted = (time: string, zone: string): boolean =>
      describeDifference(`2028-01-10 ${time} (${zone})`, `2028-01-10 09:00 (${zone})`, zone) === undefined
    // British Columbia gave up its winter time in 2026.
    assert.ok(isAccepted('08:00', 'America/Vancouver'))
    assert.ok(!isAccepted('10:00', 'America/Vancouver'))
    assert.ok(!isAccepted('08:00', 'Asia/Tokyo'))
  })

  it('may not have the former winter time in summer', () => {
    const at = (time: string): string => `2028-07-10 ${time} (America/Vancouver)`
    assert.ok(describeDifference(at('08:00'), at('09:00'), 'America/Vancouver'))
  })

  it('may lack a character that is newer than its Node.js, but may not replace it', () => {
    const proved = '\u{1faea} costs 5 \u20c1'
    assert.equal(describeDifference('\ufffd costs 5 \ufffd', proved, 'UTC'), undefined)
    assert.ok(describeDifference('\u{1faea} costs 5 \u20c2', proved, 'UTC'))
  })
})
