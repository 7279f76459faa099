/** From which files of enrolment servers a clerk's desk makes the roll, and when it signs. */

import { strict as assert } from 'node:assert'
import { appendFile, readdir, readFile, rename, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { ElectionFolder } from '../../../../apps/desk/store/election.ts'
import { LATE_ENTRY_MS } from '../../../../apps/enrolment/limits.ts'
import { toHex } from '../../../../core/base/bytes.ts'
import { exchangeIn } from '../../../../core/election/exchange/exchange.ts'
import { preparedElection } from '../../../../core/ledger/record/exchange.ts'
import { electionCeremony } from '../../../../core/ledger/state/state.ts'
import { atADesk, type DeskBrowser } from '../../../support/desk/desk.ts'
import { type EnrolmentClerk, withEnrolmentClerk } from '../../../support/desk/enrolment-clerk.ts'
import { bringList } from '../../../support/desk/registrar.ts'
import { sharedScene } from '../../../support/desk/shared-scene.ts'
import { assertLacks, assertShows, including } from '../../../support/desk/shows.ts'
import { officeTexts, texts } from '../../../support/desk/texts.ts'
import { CLOSES_AT, FINAL, fileOf, partOf, THREE_VOTERS } from '../../../support/enrolment/evidence-files.ts'
import { someEvidence } from '../../../support/enrolment/server-evidence.ts'
import { groupedExchanges } from '../../../support/ledger/exchanges.ts'
import {
  aDraft,
  aPreparation,
  aRoll,
  extend,
  keyOf,
  recordOf,
  type TestChain,
} from '../../../support/ledger/ledger-builders.ts'

const DAY_MS = 86_400_000

interface Clerk extends EnrolmentClerk {
  evidence(people: readonly string[], closesAt?: number): Promise<Uint8Array>
  /** Sends the form for signing, and returns whether the network has a list then. */
  signs(fields?: Readonly<Record<string, string>>): Promise<boolean>
}

const withClerk = sharedScene<[Clerk]>((use) => {
  const over = Date.now() - DAY_MS
  return withEnrolmentClerk({ access: 'log-in' }, (clerk) =>
    use({
      ...clerk,
      evidence: (people, closesAt = over) => someEvidence(clerk.place, people, closesAt),
      signs: async (fields) => {
        await clerk.sign(fields)
        return recordOf(clerk.chain, clerk.place.election).rolls.length > 0
      },
    }),
  )
})

async function changeCount(path: string, change: (stored: Record<string, unknown>) => object): Promise<void> {
  const file = join(path, 'enrolment.json')
  await writeFile(file, JSON.stringify(change(JSON.parse(await readFile(file, 'utf8')))))
}

describe("the clerk's desk, with the file of a cheating enrolment server", () => {
  it('signs the list of the honest files although the false one came first', () =>
    withClerk(async ({ evidence, bring, signs }) => {
      const [honest, invented] = [await evidence(['ada']), await evidence(['ada', 'ben', 'cy'])]
      const lone = await bring(fileOf(3, invented, { registrar: 'All of them', terms: { opensAt: 1 } }))
      assertLacks(lone, 'All of them', texts.enrolment.review)
      assert.equal(await signs({ complete: 'yes' }), false)
      assertShows(await bring(fileOf(1, honest)), texts.enrolment.termsDiffer)
      assert.equal(await signs({ complete: 'yes' }), false)
      assert.match(
        await bring(fileOf(2, honest)),
        /1 of 3 voters.*<h2>Check this.*registrar 3: it has other/s,
      )
      assert.equal(await signs(), true)
    }))

  it('does not sign for a person whom the clerk has taken off the list since the files came', () =>
    withClerk(async ({ evidence, bring, signs, takeList, path }) => {
      const file = await evidence(['ada', 'cy'])
      for (const number of [1, 2, 3]) await bring(fileOf(number, file))
      await takeList(THREE_VOTERS.replace('Cy;cy@x.example\n', ''))
      assert.deepEqual([await signs(), await signs()], [false, true])
      assertLacks(await readFile(join(path, 'credentials', 'register.csv'), 'utf8'), 'Cy')
    }))

  it('takes the word of the clerk, not of a file, that the election has one desk', () =>
    withClerk(async ({ evidence, bring, signs }) => {
      const page = await bring(fileOf(3, await evidence(['ada']), { terms: { audiences: ['desk'] } }))
      assertShows(page, texts.enrolment.awaited({ names: including('registrar 1, registrar 2') }))
      assert.deepEqual([await signs(), await signs({ complete: 'yes' })], [false, true])
    }))

  it('asks for the third file if one of two hides a key of the provider', () =>
    withClerk(async ({ evidence, bring, signs }) => {
      const honest = await evidence(['ada'])
      await bring(fileOf(1, honest))
      assertShows(
        await bring(fileOf(3, honest, { providerKeys: [] })),
        texts.enrolment.awaited({ names: including('registrar 2') }),
      )
      assertShows(await bring(fileOf(2, honest)), officeTexts.roll.enrolled({ enrolled: 1, eligible: 3 }))
      assert.equal(await signs(), true)
    }))

  it('does not end enrolment at the time of an outvoted file', () =>
    withClerk(async ({ evidence, bring, signs }) => {
      const honest = await evidence(['ada'], Date.now() + DAY_MS)
      for (const number of [1, 2]) await bring(fileOf(number, honest))
      assertShows(await bring(fileOf(3, honest, { terms: { closesAt: 1 } })), texts.enrolment.until())
      assert.equal(await signs({ complete: 'yes' }), false)
    }))

  it('needs files of most desks from after the end, and does not wait for the last one', () =>
    withClerk(async ({ path, evidence, bring, signs }) => {
      const honest = await evidence(['ada'])
      for (const number of [1, 2]) await bring(fileOf(number, honest))
      const brought = Object.fromEntries([1, 2].map((number) => [toHex(keyOf(`registrar ${number}`)), 1]))
      await changeCount(path, (stored) => ({ ...stored, at: 1, brought }))
      assertShows(await bring(fileOf(3, honest)), texts.enrolment.bringAgain())
      assert.equal(await signs({ complete: 'yes' }), false)
      await bring(fileOf(1, honest))
      assert.deepEqual([await signs(), await signs({ complete: 'yes' })], [false, true])
    }))

  it('asks about the third file although two agree, because an entry in it alone would count', () =>
    withClerk(async ({ evidence, bring, signs }) => {
      const honest = await evidence(['ada'])
      for (const number of [1, 3]) await bring(fileOf(number, honest))
      assert.deepEqual([await signs(), await signs({ complete: 'yes' })], [false, true])
    }))

  it('keeps the newer file of a desk against an older one, and against one without a time', () =>
    withClerk(async ({ evidence, bring }) => {
      const [final, interim] = [await evidence(['ada', 'ben']), await evidence(['ada'])]
      await bring(fileOf(2, final))
      for (const exportedAt of [Date.now() - 2 * DAY_MS, undefined])
        assertShows(
          await bring(fileOf(2, interim, { exportedAt })),
          officeTexts.evidence.older(),
          officeTexts.roll.enrolled({ enrolled: 2, eligible: 3 }),
        )
      assertLacks(await bring(fileOf(2, final)), texts.failedAt())
    }))

  it('awaits a desk whose file was exported while late entries could come, whatever its settings', () =>
    withClerk(async ({ evidence, bring, signs }) => {
      const closesAt = Date.now() - DAY_MS
      const honest = await evidence(['ada'], closesAt)
      const exportedAt = closesAt + LATE_ENTRY_MS
      for (const number of [1, 3]) await bring(fileOf(number, honest))
      for (const terms of [{}, { opensAt: 1 }]) {
        const page = await bring(fileOf(2, honest, { exportedAt, terms }))
        assertShows(page, texts.enrolment.awaited({ names: including('registrar 2') }))
        assert.equal(await signs(), false)
      }
      await bring(fileOf(2, honest, { exportedAt: exportedAt + 1 }))
      assert.equal(await signs(), true)
    }))

  it('does not sign while late entries can come, whatever time the files state', () =>
    withClerk(async ({ evidence, bring, signs }) => {
      const honest = await evidence(['ada'], Date.now() - 1)
      for (const number of [1, 2, 3]) await bring(fileOf(number, honest, { exportedAt: 9e15 }))
      assert.equal(await signs({ complete: 'yes' }), false)
    }))

  it('counts the file of an earlier release, as one that was exported too early', () =>
    withClerk(async ({ evidence, bring, signs }) => {
      const honest = await evidence(['ada'])
      for (const number of [1, 3]) await bring(fileOf(number, honest))
      assertShows(
        await bring(fileOf(2, honest, { exportedAt: undefined })),
        texts.enrolment.awaited({ names: including('registrar 2') }),
      )
      assert.equal(await signs({ complete: 'yes' }), true)
    }))

  it('goes on working after huge texts, broken characters and times beyond the calendar', () =>
    withClerk(async ({ path, evidence, bring, signs }) => {
      const honest = await evidence(['ada'])
      assertShows(await bring(fileOf(3, honest, { terms: { closesAt: 1e300 } })), texts.enrolment.bring)
      for (const number of [1, 2]) await bring(fileOf(number, honest))
      const many = Array.from({ length: 500 }, (_, i) => ({ kty: 'EC', x: `${i}`, kid: '\ud800<b>' }))
      const providerKeys = [{ kty: 'EC', kid: 'k'.repeat(2_200_000) }, { kty: 'RSA', n: 'NESTED' }, ...many]
      assert.match(await bring(fileOf(3, honest, { providerKeys })), /&lt;b&gt;.*501 such keys/s)
      assert.ok((await readFile(join(path, 'enrolment.json'))).length < 10_000)
      assert.equal(await signs(), true)
    }))

  it("keeps an honest file against a forged one with that desk's key", () =>
    withClerk(async ({ evidence, bring, signs }) => {
      const honest = await evidence(['ada'])
      const own = fileOf(1, honest)
      await bring(own)
      await bring(fileOf(2, honest))
      assertShows(await bring(Buffer.from(own.toString().replace('"third"', '"other"'))), 'evidence-invalid')
      assert.equal(await signs({ complete: 'yes' }), true)
    }))

  for (const [audiences, isSigned] of [
    [['desk'], true],
    [['desk', 'second'], false],
  ] as const)
    it(`counts the one file that an earlier release stored again, with ${audiences.length} desks in it`, () =>
      withClerk(async ({ path, evidence, bring, signs }) => {
        await bring(fileOf(1, await evidence(['ada']), { terms: { audiences } }))
        const directory = join(path, 'enrolment')
        const name = (await readdir(directory)).find((one) => one.endsWith('.evidence'))!
        await rename(join(directory, name), join(directory, `${'0'.repeat(32)}.evidence`))
        await changeCount(path, ({ brought: _, standing: __, list: ___, ...stored }) => ({
          ...stored,
          version: 1,
        }))
        assert.equal(await signs({ complete: 'yes' }), isSigned)
      }))
})

const [ADA, BEN, CY] = ['ada@x.example', 'ben@x.example', 'cy@x.example'] as const

interface ClerkWithFiles extends EnrolmentClerk {
  /** The files of the first two desks, which have only Ada's entry. */
  readonly honest: readonly Buffer[]
  third(people: readonly string[], exportedAt?: number): Buffer
  othersSign(files: readonly Uint8Array[], ...registrars: readonly string[]): Promise<void>
  accepted(): number | undefined
}

function withFiles(
  access: 'log-in' | 'hidden',
  use: (clerk: ClerkWithFiles) => Promise<void>,
): Promise<void> {
  return withEnrolmentClerk({ access }, async (clerk) => {
    const { chain, place, drafts, exchanges } = clerk
    const all = await someEvidence(place, ['ada', 'ben', 'cy'], CLOSES_AT, 'registrar 1', exchanges)
    const uuid = drafts.find(({ questions }) => !exchangeIn(questions)!.isReserve)?.uuid ?? place.election
    await use({
      ...clerk,
      honest: [1, 2].map((number) => partOf(all, number, [ADA])),
      third: (people, exportedAt) => partOf(all, 3, people, exportedAt),
      othersSign: (files, ...names) => clerk.signElsewhere(uuid, files, ...names),
      accepted: () => recordOf(chain, uuid).roll?.voters,
    })
  })
}

const withLogInFiles = sharedScene<[ClerkWithFiles]>((use) => withFiles('log-in', use))
const withHiddenFiles = sharedScene<[ClerkWithFiles]>((use) => withFiles('hidden', use))

describe('a new count at the moment of signing', () => {
  it('is shown first if its notes differ, also with the same number of voters', () =>
    withLogInFiles(async ({ honest, third, bring, takeList, sign }) => {
      await bring(...honest, third([ADA, BEN]))
      await takeList(THREE_VOTERS.replace('Ben;', 'Benno;'))
      assertShows(await sign(), 'Benno', texts.enrolment.review)
      assertLacks(await sign(), texts.enrolment.review)
    }))
})

describe('a final file that stops the count', () => {
  it('is named, and can be removed and replaced', () =>
    withLogInFiles(async ({ honest, third, bring, remove, sign, accepted, othersSign, path }) => {
      await bring(third([BEN]))
      const [name] = (await readdir(join(path, 'enrolment'))).filter((one) => one.endsWith('.evidence'))
      await bring(honest[0]!)
      // An earlier release can have stored a file that this one cannot count.
      await appendFile(join(path, 'enrolment', name!), 'x\n')
      assert.match(await bring(honest[1]!), /count-failed.*\w{40} \(registrar 3\).*value="remove"/s)
      await remove('registrar 3')
      assertShows(
        await bring(honest[1]!),
        officeTexts.roll.enrolled({ enrolled: 1, eligible: 3 }),
        texts.enrolment.awaited({ names: including('registrar 3') }),
        texts.enrolment.complete,
      )
      await bring(third([CY]))
      await othersSign([...honest, third([CY])], 'registrar 2')
      await sign()
      assert.equal(accepted(), 2)
    }))

  it('leaves no count behind if it was the only one', () =>
    withLogInFiles(async ({ third, bring, remove, path }) => {
      await bring(third([BEN]))
      assertShows(await remove('registrar 1'), officeTexts.roll.enrolled({ enrolled: 1, eligible: 3 }))
      assertLacks(await remove('registrar 3'), officeTexts.roll.enrolled())
      assert.deepEqual(await readdir(join(path, 'enrolment')), [])
    }))
})

describe('a desk that did not draft the election', () => {
  it('leads its registrar to the page for evidence', () =>
    atADesk(async ({ browser, chain }) => {
      const draft = aDraft({ registrars: [keyOf('registrar 1')], registrarThreshold: 1 })
      extend(chain, [aPreparation(chain.networkId, draft, aRoll(1)).draft])
      const { text } = await browser.open(`election?election=${draft.uuid}`)
      assertShows(text, texts.elections.others, '<p><a href="enrolment?')
    }))
})

describe('two different files of one enrolment server', () => {
  it('do not stop a clerk who has signed from reaching the roll of the other one', () =>
    withLogInFiles(async ({ honest, third, bring, sign, othersSign, browser, accepted, path }) => {
      const [own, other] = [third([BEN, CY], FINAL + 1), third([BEN])]
      await bring(...honest, own)
      assertLacks(await sign(), texts.enrolment.otherSigned(), texts.enrolment.review)
      await othersSign([...honest, own, other], 'registrar 2')
      const page = await bring(honest[0]!)
      assertShows(page, texts.enrolment.otherSigned({ names: including('registrar 2') }))
      const links = [...page.matchAll(/href="(evidence\?[^"]+)"/g)].map(([, to]) => to!.replace('&amp;', '&'))
      const saved = await Promise.all(links.map(async (link) => toHex((await browser.open(link)).bytes)))
      assert.deepEqual(saved.sort(), [...honest, own].map(toHex).sort())
      assertShows(
        await bring(other),
        texts.enrolment.leftOut({ names: including('registrar 3') }),
        officeTexts.roll.enrolled({ enrolled: 1, eligible: 3 }),
      )
      await sign()
      assert.equal(accepted(), 1)
      const kept = Object.create(ElectionFolder.prototype, { path: { value: path } }) as ElectionFolder
      assertLacks(await readFile(join(kept.credentials, 'register.csv'), 'utf8'), 'Ben')
    }))

  it('do not let the file of one desk alone give the names of an accepted roll', () =>
    withHiddenFiles(async ({ honest, third, bring, othersSign, paperPeople }) => {
      await othersSign(honest, 'registrar 2', 'registrar 3')
      await bring(third([ADA]))
      assert.equal(await paperPeople(), undefined)
    }))

  it('do not make a clerk use a register of an exchange that accepted another roll', () =>
    withHiddenFiles(async ({ honest, third, bring, othersSign, paperPeople }) => {
      const other = third([CY])
      await othersSign([...honest, other], 'registrar 2', 'registrar 3')
      assertShows(await bring(...honest, third([BEN], FINAL + 1)), texts.enrolment.otherAccepted)
      assert.equal(await paperPeople(), undefined)
      assertLacks(await bring(other), texts.enrolment.otherAccepted)
      assert.deepEqual(await paperPeople(), ['Ada', 'Cy'])
      await bring(third([BEN, CY], FINAL + 2))
      assert.deepEqual(await paperPeople(), ['Ada', 'Cy'])
    }))
})

const NETWORK = { administrators: 2, registrars: 3 }
const inHours = (hours: number): number => Date.now() + hours * 3_600_000

/** Returns the page on which the clerk signs. Group 2 of weight 5, and weight 7, have no exchange. */
async function signingPage(browser: DeskBrowser, chain: TestChain): Promise<string> {
  const draft = aDraft({ opensAt: inHours(240), closesAt: inHours(264) })
  const election = draft.uuid
  const sizes = [
    { weight: 1n, groups: 1 },
    { weight: 5n, groups: 2 },
  ]
  const first = { opensAt: inHours(100), closesAt: inHours(101) }
  const exchanges = groupedExchanges(draft, { sizes, first }).slice(0, 2)
  for (const one of [...exchanges, draft]) {
    const prepared = aPreparation(chain.networkId, one, aRoll(1))
    extend(chain, [prepared.draft])
    extend(chain, prepared.keys)
  }
  const list = 'Name;Email;Votes\nAda;ada@x.example;1\nBen;ben@x.example;1\nCy;cy@x.example;7\n'
  await bringList(browser, election, list)
  const json = exchanges
    .slice(0, 1)
    .map(({ uuid }) => preparedElection(recordOf(chain, uuid), electionCeremony(chain.state, uuid)!)!.json)
  const place = { network: toHex(chain.networkId), election }
  const evidence = await someEvidence(place, ['ada', 'ben'], inHours(-1), 'registrar 1', json)
  await browser.send('enrolment', { election, does: 'bring', evidence })
  return (await browser.send('enrolment', { election, does: 'sign', complete: 'yes' })).text
}

describe('gaps in the exchanges: a clerk at the desk', () => {
  it('is told of small groups, and of voters without an exchange, before signing', () =>
    atADesk(async ({ browser, chain }) => {
      const text = await signingPage(browser, chain)
      assert.match(text, /no exchange for some voters.*Votes per voter: 7, 5\..*Sign and publish/s)
      assertShows(text, officeTexts.roll.problems['small-groups']({ sizes: 2 }), officeTexts.roll.publish)
    }, NETWORK))
})
