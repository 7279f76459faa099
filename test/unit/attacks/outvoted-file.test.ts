/**
 * One enrolment desk of three writes what it likes into its file, and an honest registrar merges the files.
 */
import { strict as assert } from 'node:assert'
import { createHash } from 'node:crypto'
import { readdir, readFile, rename, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import * as z from 'zod'
import { JsonFile } from '../../../apps/desk/folder/json-file.ts'
import type { Terms } from '../../../apps/enrolment/entries/terms.ts'
import type { EvidenceHead } from '../../../apps/enrolment/evidence/file.ts'
import { type Merged, mergeEvidence } from '../../../apps/enrolment/evidence/merge.ts'
import { LATE_ENTRY_MS } from '../../../apps/enrolment/limits.ts'
import { readVoterList } from '../../../apps/office/index.ts'
import { toHex, unwrap, utf8 } from '../../../core/base/index.ts'
import { sign } from '../../../core/crypto/index.ts'
import { inTemporaryDirectory } from '../../support/basics/temporary-directory.ts'
import { atADesk, PASSPHRASE } from '../../support/desk/desk.ts'
import { aDraftAtTheDesk, WRITTEN } from '../../support/desk/desk-drafts.ts'
import { someEvidence } from '../../support/enrolment/desk-evidence.ts'
import { aDeskKey } from '../../support/enrolment/enrolment-desk.ts'
import {
  anEnrolment,
  DESKS,
  type DeskContents,
  type TestEnrolment,
} from '../../support/enrolment/merged-desks.ts'
import { keyOf, privateKeyOf, recordOf } from '../../support/ledger/ledger-builders.ts'

const LIST = 'Name;Email\nAda;ada@x.example\nBen;ben@x.example\nCy;cy@x.example\n'
const DAY_MS = 86_400_000

type Changes = Partial<Omit<EvidenceHead, 'terms' | 'exportedAt'>> & {
  readonly terms?: Partial<Terms>
  readonly exportedAt?: number | undefined
}

/** Makes a file into that of a registrar's desk, in an election with three desks. */
function fileOf(number: number, file: Uint8Array, changes: Changes = {}): Buffer {
  const [first, ...entries] = Buffer.from(file).toString().trim().split('\n').slice(0, -1)
  const head = JSON.parse(first!) as EvidenceHead
  const registrar = `registrar ${number}`
  const terms = { ...head.terms, audiences: ['desk', 'second', 'third'], ...changes.terms }
  const { privateKey, ...key } = aDeskKey(terms.network, terms.election, privateKeyOf(registrar), 9e12)
  // JSON.stringify cannot write a value that is nested so deeply.
  const nested = '['.repeat(100_000) + ']'.repeat(100_000)
  const line = JSON.stringify({ ...head, key, registrar, ...changes, terms }).replace('"NESTED"', nested)
  const text = `${[line, ...entries].join('\n')}\n`
  const hash = createHash('sha256').update(text).digest('hex')
  const signature = toHex(sign(utf8(`psephos/enrolment-evidence/1|${hash}`), privateKey))
  return Buffer.from(`${text}${JSON.stringify({ entries: entries.length, signature })}\n`)
}

interface Clerk {
  /** The folder of the election. */
  readonly path: string
  evidence(people: readonly string[], closesAt?: number): Promise<Uint8Array>
  bring(file: Uint8Array): Promise<string>
  takeList(list: string): Promise<void>
  /** Sends the form for signing, and returns whether the network has a list then. */
  signs(fields?: Readonly<Record<string, string>>): Promise<boolean>
}

function withClerk(use: (clerk: Clerk) => Promise<void>): Promise<void> {
  return atADesk(
    async ({ browser, chain, folder }) => {
      const election = await aDraftAtTheDesk(browser, { access: 'log-in' })
      await browser.send('publish', { election, name: WRITTEN.name, passphrase: PASSPHRASE })
      const takeList = async (list: string): Promise<void> => {
        const page = await browser.send('voters', { election, does: 'bring', list: Buffer.from(list) })
        const seen = /name="seen" value="(\w+)"/.exec(page.text)![1]!
        await browser.send('voters', { election, does: 'take', seen })
      }
      await takeList(LIST)
      const over = Date.now() - DAY_MS
      await use({
        path: join(folder, 'elections', election),
        evidence: (people, closesAt = over) =>
          someEvidence({ network: toHex(chain.networkId), election }, people, closesAt),
        bring: async (evidence) =>
          (await browser.send('enrolment', { election, does: 'bring', evidence })).text,
        takeList,
        signs: async (fields) => {
          await browser.send('enrolment', { election, does: 'sign', passphrase: PASSPHRASE, ...fields })
          return recordOf(chain, election).rolls.length > 0
        },
      })
    },
    { registrars: 3 },
  )
}

async function changeCount(path: string, change: (stored: Record<string, unknown>) => object): Promise<void> {
  const file = join(path, 'enrolment.json')
  await writeFile(file, JSON.stringify(change(JSON.parse(await readFile(file, 'utf8')))))
}

describe("the clerk's desk, with the file of a cheating enrolment desk", () => {
  it('signs the list of the honest files although the false one came first @long', () =>
    withClerk(async ({ evidence, bring, signs }) => {
      const [honest, invented] = [await evidence(['ada']), await evidence(['ada', 'ben', 'cy'])]
      const lone = await bring(fileOf(3, invented, { registrar: 'All of them', terms: { opensAt: 1 } }))
      assert.doesNotMatch(lone, /All of them|Sign and publish/)
      assert.equal(await signs({ complete: 'yes' }), false)
      assert.match(await bring(fileOf(1, honest)), /different settings/)
      assert.equal(await signs({ complete: 'yes' }), false)
      assert.match(
        await bring(fileOf(2, honest)),
        /1 of 3 voters.*<h2>Check this.*registrar 3: it has other/s,
      )
      assert.equal(await signs(), true)
    }))

  it('does not sign for a person whom the clerk has taken off the list since the files came @long', () =>
    withClerk(async ({ evidence, bring, signs, takeList, path }) => {
      const file = await evidence(['ada', 'cy'])
      for (const number of [1, 2, 3]) await bring(fileOf(number, file))
      await takeList(LIST.replace('Cy;cy@x.example\n', ''))
      assert.deepEqual([await signs(), await signs()], [false, true])
      assert.doesNotMatch(await readFile(join(path, 'credentials', 'register.csv'), 'utf8'), /Cy/)
    }))

  it('takes the word of the clerk, not of a file, that the election has one desk @long', () =>
    withClerk(async ({ evidence, bring, signs }) => {
      const page = await bring(fileOf(3, await evidence(['ada']), { terms: { audiences: ['desk'] } }))
      assert.match(page, /before enrolment ended: registrar 1, registrar 2/)
      assert.deepEqual([await signs(), await signs({ complete: 'yes' })], [false, true])
    }))

  it('asks for the third file if one of two hides a key of the provider @long', () =>
    withClerk(async ({ evidence, bring, signs }) => {
      const honest = await evidence(['ada'])
      await bring(fileOf(1, honest))
      assert.match(
        await bring(fileOf(3, honest, { providerKeys: [] })),
        /before enrolment ended: registrar 2/,
      )
      assert.match(await bring(fileOf(2, honest)), /1 of 3 voters/)
      assert.equal(await signs(), true)
    }))

  it('does not end enrolment at the time of an outvoted file @long', () =>
    withClerk(async ({ evidence, bring, signs }) => {
      const honest = await evidence(['ada'], Date.now() + DAY_MS)
      for (const number of [1, 2]) await bring(fileOf(number, honest))
      assert.match(await bring(fileOf(3, honest, { terms: { closesAt: 1 } })), /Voters can log in until/)
      assert.equal(await signs({ complete: 'yes' }), false)
    }))

  it('needs files of most desks from after the end, and does not wait for the last one @long', () =>
    withClerk(async ({ path, evidence, bring, signs }) => {
      const honest = await evidence(['ada'])
      for (const number of [1, 2]) await bring(fileOf(number, honest))
      const brought = Object.fromEntries([1, 2].map((number) => [toHex(keyOf(`registrar ${number}`)), 1]))
      await changeCount(path, (stored) => ({ ...stored, at: 1, brought }))
      assert.match(await bring(fileOf(3, honest)), /these files were made too early/)
      assert.equal(await signs({ complete: 'yes' }), false)
      await bring(fileOf(1, honest))
      assert.deepEqual([await signs(), await signs({ complete: 'yes' })], [false, true])
    }))

  it('asks about the third file although two agree, because an entry in it alone would count @long', () =>
    withClerk(async ({ evidence, bring, signs }) => {
      const honest = await evidence(['ada'])
      for (const number of [1, 3]) await bring(fileOf(number, honest))
      assert.deepEqual([await signs(), await signs({ complete: 'yes' })], [false, true])
    }))

  it('keeps the newer file of a desk against an older one, and against one without a time @long', () =>
    withClerk(async ({ evidence, bring }) => {
      const [final, interim] = [await evidence(['ada', 'ben']), await evidence(['ada'])]
      await bring(fileOf(2, final))
      for (const exportedAt of [Date.now() - 2 * DAY_MS, undefined])
        assert.match(await bring(fileOf(2, interim, { exportedAt })), /newer file.*2 of 3 voters/s)
      assert.doesNotMatch(await bring(fileOf(2, final)), /did not work/)
    }))

  it('awaits a desk whose file was exported while late entries could come, whatever its settings @long', () =>
    withClerk(async ({ evidence, bring, signs }) => {
      const closesAt = Date.now() - DAY_MS
      const honest = await evidence(['ada'], closesAt)
      const exportedAt = closesAt + LATE_ENTRY_MS
      for (const number of [1, 3]) await bring(fileOf(number, honest))
      for (const terms of [{}, { opensAt: 1 }]) {
        const page = await bring(fileOf(2, honest, { exportedAt, terms }))
        assert.match(page, /before enrolment ended: registrar 2/)
        assert.equal(await signs(), false)
      }
      await bring(fileOf(2, honest, { exportedAt: exportedAt + 1 }))
      assert.equal(await signs(), true)
    }))

  it('does not sign while late entries can come, whatever time the files state @long', () =>
    withClerk(async ({ evidence, bring, signs }) => {
      const honest = await evidence(['ada'], Date.now() - 1)
      for (const number of [1, 2, 3]) await bring(fileOf(number, honest, { exportedAt: 9e15 }))
      assert.equal(await signs({ complete: 'yes' }), false)
    }))

  it('counts the file of an earlier release, and says that it has no time @long', () =>
    withClerk(async ({ evidence, bring, signs }) => {
      const honest = await evidence(['ada'])
      for (const number of [1, 3]) await bring(fileOf(number, honest))
      assert.match(
        await bring(fileOf(2, honest, { exportedAt: undefined })),
        /when they were made: registrar 2/,
      )
      assert.equal(await signs(), true)
    }))

  it('goes on working after huge texts, broken characters and times beyond the calendar @long', () =>
    withClerk(async ({ path, evidence, bring, signs }) => {
      const honest = await evidence(['ada'])
      assert.match(await bring(fileOf(3, honest, { terms: { closesAt: 1e300 } })), /Import this file/)
      for (const number of [1, 2]) await bring(fileOf(number, honest))
      const many = Array.from({ length: 500 }, (_, i) => ({ kty: 'EC', x: `${i}`, kid: '\ud800<b>' }))
      const providerKeys = [{ kty: 'EC', kid: 'k'.repeat(2_200_000) }, { kty: 'RSA', n: 'NESTED' }, ...many]
      assert.match(await bring(fileOf(3, honest, { providerKeys })), /&lt;b&gt;.*501 such keys/s)
      assert.ok((await readFile(join(path, 'enrolment.json'))).length < 10_000)
      assert.equal(await signs(), true)
    }))

  it("keeps an honest file against a forged one with that desk's key @long", () =>
    withClerk(async ({ evidence, bring, signs }) => {
      const honest = await evidence(['ada'])
      const own = fileOf(1, honest)
      await bring(own)
      await bring(fileOf(2, honest))
      assert.match(await bring(Buffer.from(own.toString().replace('"third"', '"other"'))), /damaged/)
      assert.equal(await signs({ complete: 'yes' }), true)
    }))

  for (const [audiences, isSigned] of [
    [['desk'], true],
    [['desk', 'second'], false],
  ] as const)
    it(`counts the one file that an earlier release stored again, with ${audiences.length} desks in it @long`, () =>
      withClerk(async ({ path, evidence, bring, signs }) => {
        await bring(fileOf(1, await evidence(['ada']), { terms: { audiences } }))
        const directory = join(path, 'enrolment')
        const name = (await readdir(directory)).find((one) => one.endsWith('.evidence'))!
        await rename(join(directory, name), join(directory, `${'0'.repeat(32)}.evidence`))
        await changeCount(path, ({ brought: _, standing: __, awaited: ___, ...stored }) => stored)
        assert.equal(await signs({ complete: 'yes' }), isSigned)
      }))
})

describe('merging, with the file of a cheating enrolment desk', () => {
  let town: TestEnrolment
  before(() => {
    town = anEnrolment()
  })

  function merge(contents: (desk: string) => DeskContents): Promise<Merged> {
    return inTemporaryDirectory(async (directory) => {
      const files = await Promise.all(DESKS.map((desk) => town.evidence(directory, desk, contents(desk))))
      return mergeEvidence(files, unwrap(readVoterList(utf8(LIST))))
    })
  }

  it('takes only a short note of one line from an outvoted file', async () => {
    const [ada, ben] = [await town.entry('ada', [town.ticket(0)]), await town.entry('ben', [town.ticket(0)])]
    const text = '\n\u001b[2J\u202e'.repeat(10_000)
    const head = { registrar: text, terms: { ...town.terms, issuer: text } }
    const { enrolled, desks, faults } = await merge((desk) =>
      desk === 'Sparta' ? { entries: [ben], head } : { entries: [ada] },
    )
    assert.deepEqual([enrolled, desks.length, faults.map(({ code }) => code)], [1, 2, ['other-terms']])
    assert.match(`${faults[0]!.desk}${faults[0]!.detail}`, /^\P{C}{1,1000}$/u)
  })
})

describe('a JSON file of the desk', () => {
  it('refuses to write what it cannot read back', () =>
    inTemporaryDirectory(async (directory) => {
      const file = new JsonFile(
        join(directory, 'file.json'),
        z.object({ text: z.string().min(1) }),
        { text: 'a' },
        100,
      )
      await file.change(() => ({ text: 'b' }))
      for (const text of ['é'.repeat(50), '']) await assert.rejects(file.change(() => ({ text })))
      assert.deepEqual(await file.read(), { text: 'b' })
    }))
})
