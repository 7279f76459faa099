/** Return codes at the desk: the draft, the key, the letters, a voter's call and the report. */

import { strict as assert } from 'node:assert'
import { readdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import type { DraftContent } from '../../../apps/desk/store/draft.ts'
import { saveOfficeKey } from '../../../apps/office/founding/officer-keys.ts'
import { loadReturnSecrets, secretOf } from '../../../apps/office/register/codes/return-secret.ts'
import { toHex, utf8 } from '../../../core/base/bytes.ts'
import { unwrap } from '../../../core/base/result.ts'
import { createBallot } from '../../../core/election/ballots/create-ballot.ts'
import { isKeyOf } from '../../../core/election/return-codes/deal-key.ts'
import { computeDigits } from '../../../core/election/return-codes/digits.ts'
import type { Question } from '../../../core/election/types.ts'
import { credentialSecret, publicCredential } from '../../../core/election/voters/credentials.ts'
import { provisionsOf } from '../../../core/ledger/record/course.ts'
import { WRONG_TRUSTEE } from '../../support/client/web-peers.ts'
import { succeeded, WARD_LIST, withPapers } from '../../support/desk/ballot-papers.ts'
import {
  atADesk,
  type DeskBrowser,
  type DeskScene,
  PASSPHRASE as passphrase,
} from '../../support/desk/desk.ts'
import { aDraftAtTheDesk, beginDraft, DRAFT, formFields, WRITTEN } from '../../support/desk/desk-drafts.ts'
import { wrongFields } from '../../support/desk/draft-editor.ts'
import { previewList } from '../../support/desk/lists.ts'
import { plainCodes } from '../../support/desk/plain-codes.ts'
import { assertLacks, assertShows, including, linkToPage, pathOf } from '../../support/desk/shows.ts'
import { assertStaleSignsNothing } from '../../support/desk/signing.ts'
import { codesIn, LIST, withSpares } from '../../support/desk/spares.ts'
import { changeTexts, custodyTexts, officeTexts, reportTexts, texts } from '../../support/desk/texts.ts'
import { findVoter, helpVoter } from '../../support/desk/voter-page.ts'
import {
  aDecryption,
  aPreparation,
  aRoll,
  beleniosOf,
  cast,
  closeElection,
  extend,
  keyOf,
  privateKeyOf,
  recordOf,
  seededRandom,
  type TestChain,
} from '../../support/ledger/ledger-builders.ts'
import { runCommand } from '../../support/processes/command-line.ts'

type Shown = { readonly text: string }
const words = ({ text }: Shown): string => text.replace(/(<[^>]+>|\s)+/g, ' ')
const digitsIn = ({ text }: Shown): readonly string[] => text.match(/(?<=<b>)\d{4}(?=<\/b>)/g) ?? []
// The test of the trustees fetches this page. `fetch` refuses port 1 without connecting.
const SETTINGS = { language: 'en', page: 'http://127.0.0.1:1/', contact: 'Town hall, 21 0555 0100' }

async function bring(browser: DeskBrowser, election: string, list = LIST): Promise<void> {
  const page = await previewList(browser, { election, list: utf8(list) })
  await browser.send('voters', { election, does: 'take', seen: formFields(page.text).seen ?? '' })
}

async function setLetters(browser: DeskBrowser, election: string, more = {}): Promise<Shown> {
  const fields = formFields((await browser.open(`letters?election=${election}`)).text)
  return browser.send('letters', { ...fields, ...SETTINGS, ...more })
}

function runCeremony(chain: TestChain, uuid: string): void {
  extend(chain, aPreparation(chain.networkId, recordOf(chain, uuid).draft, aRoll(1)).keys)
}

/** Signs a roll with the command. By default, the roll is the desk's own. */
async function cosign(
  { folder, peer }: Pick<DeskScene, 'folder' | 'peer'>,
  uuid: string,
  name: string,
  codes = plainCodes(folder, uuid),
): Promise<void> {
  const [key, list] = [join(folder, '..', `${uuid}.key`), join(folder, '..', 'own.csv')]
  await saveOfficeKey(key, privateKeyOf(name), { office: 'registrar', name }, undefined)
  writeFileSync(list, LIST)
  const files = [join(codes, 'roll.json'), '--register', join(codes, 'register.csv'), '--voters', list]
  const network = ['--genesis', join(folder, 'genesis.json'), '--peer', peer]
  succeeded(
    await runCommand(['roll', 'sign', uuid, ...files, '--key', key, ...network, '--accept-disclosure']),
  )
}

/** Returns the fields of a time some minutes ahead. Clients believe a block that is a little ahead. */
function timeIn(name: string, minutes: number): Record<string, string> {
  const [date, time] = new Date(Date.now() + minutes * 60_000).toISOString().slice(0, 16).split('T')
  return { [`${name}-date`]: date!, [`${name}-time`]: time!, zone: 'UTC' }
}

describe('a draft with return codes', () => {
  const [question] = DRAFT.questions
  const wrongIn = (changes: Partial<DraftContent>): readonly string[] =>
    wrongFields({ ...DRAFT, returnCodes: true, spares: 2, ...changes })
  const withAnswers = (count: number): DraftContent['questions'][number] => ({
    ...question!,
    question: `${count} names`,
    answers: Array.from({ length: count }, (_, i) => `Name ${i}`),
  })

  it('needs letters, and spare codes or paper', () => {
    assert.deepEqual(wrongIn({ spares: undefined }), [])
    assert.deepEqual(wrongIn({ spares: 0 }), ['paper'])
    assert.deepEqual(wrongIn({ spares: 0, paper: true }), [])
    assert.deepEqual(wrongIn({ spares: 0, paper: true, exchange: false }), ['access'])
    assert.deepEqual(wrongIn({ spares: 0, returnCodes: undefined }), [])
  })

  it('is refused at the question that cannot have check numbers', () => {
    const ranking = { question: 'Order?', answers: ['A', 'B'], method: 'instant-runoff' }
    assert.deepEqual(wrongIn({ questions: [question!, ranking] }), ['question-2'])
    assert.deepEqual(wrongIn({ questions: [question!, withAnswers(2), question!] }), ['question-3'])
    assert.deepEqual(wrongIn({ questions: [question!, withAnswers(60)] }), [])
    assert.deepEqual(wrongIn({ questions: [question!, withAnswers(61)] }), ['question-2'])
  })

  it('has its limits for each ballot paper', () => {
    const paperHeads = ['North', 'South', ''].map((name) => ({ name, column: '', values: [] }))
    assert.deepEqual(wrongIn({ paperHeads, questions: [withAnswers(60), withAnswers(60), question!] }), [])
    assert.deepEqual(wrongIn({ paperHeads, questions: [question!, question!, question!] }), ['question-3'])
  })

  it('is explained, and refused in the language of the clerk if one trustee could make all numbers', () =>
    atADesk(async ({ browser }) => {
      const fields = await beginDraft(browser)

      await browser.send('language', { language: 'de', place: 'network' })
      const ticked = { returnCodes: 'yes', paper: 'yes', does: 'check' }
      const { text } = await browser.send('draft', { ...fields, ...WRITTEN, ...ticked })
      assert.match(text, /href="#returnCodes">[^<]*Treuhänder.*id="returnCodes"><span class="mistake"/s)
      assert.equal(pathOf(await browser.open(`publish?election=${fields.election}`)), 'draft')
    }))
})

describe('return codes at the desk', () => {
  it('lead from the draft to the key, the letters, a call and the report', () =>
    atADesk(
      async ({ browser: first, chain, folder, peer, restart }) => {
        let browser = first
        extend(chain, [], Date.now())
        const printer = toHex(keyOf('registrar 2'))
        const ticked = { returnCodes: 'yes', printer, 'has-spares': 'yes', spares: '2' }
        const election = await aDraftAtTheDesk(browser, {
          ...ticked,
          ...timeIn('opens', 3),
          ...timeIn('closes', 4),
        })
        const open = async (page: string): Promise<string> =>
          words(await browser.open(`${page}election=${election}`))
        assert.deepEqual(digitsIn(await browser.open(`trial-letter?election=${election}`)), ['0000', '0000'])
        assertShows(
          await open('rules?'),
          changeTexts.provisions.returnCodes,
          custodyTexts.returnCodes({ printer: including('registrar 2') }),
        )
        await browser.send('publish', { election, name: WRITTEN.name, passphrase })
        const { draft } = recordOf(chain, election)
        assert.equal(toHex(draft.registrars[0]!), printer)
        assert.deepEqual(provisionsOf(recordOf(chain, election)), {
          spares: 2,
          oneBallot: true,
          returnCodes: true,
          paper: false,
          leastBallots: 3,
        })

        await bring(browser, election)
        await browser.send('codes', { election, passphrase })
        await cosign({ folder, peer }, election, 'registrar 1')
        browser = await restart()
        assertShows(
          words(await setLetters(browser, election, { contact: 'High St 5' })),
          texts.digits.letters.telephone,
        )
        assertShows(
          words(await setLetters(browser, election)),
          texts.digits.key.first,
          texts.digits.letters.bothSides,
        )
        const codes = plainCodes(folder, election)
        const stored = (await loadReturnSecrets(codes))[0]!
        assert.throws(() => secretOf(stored), { code: 'passphrase-missing' })
        const secret = secretOf(stored, {
          privateKey: privateKeyOf('registrar 2'),
          publicKey: keyOf('registrar 2'),
        })
        browser = await restart({ unlocks: false })
        const locked = await browser.open(`letters-file?election=${election}&letter=0`)
        assertShows(words(locked), texts.safekeeping.unlock.story)
        const unlock = (passphrase: string): Promise<Shown> =>
          browser.send('unlock', { next: locked.page, passphrase })
        assertShows(words(await unlock('x')), texts.errors['passphrase-wrong'])
        const secrets = codesIn(join(codes, 'credentials.csv')).map((code) =>
          credentialSecret(election, code),
        )
        const ada = secrets[0]!
        const sheet = {
          ...draft,
          networkId: chain.networkId,
          questions: draft.questions as readonly Question[],
        }
        assert.deepEqual(
          digitsIn(await unlock(passphrase)),
          computeDigits(secret, { ...sheet, credential: publicCredential(ada) }),
        )
        assert.deepEqual(
          new Set(digitsIn(await browser.open(`letters-file?election=${election}&sample=1`))),
          new Set(['0000']),
        )
        assert.match(await open('mailing?mailing=codes&'), /not found/)
        await browser.send('letters', { election, does: 'printed', batch: '1' })
        assertShows(words(await browser.send('destroy', { election, what: 'codes' })), texts.digits.key.first)

        runCeremony(chain, election)
        browser = await restart()
        assertShows(
          await open('election?'),
          [texts.elections.next, texts.elections.tasks['return-key']],
          texts.deadlines.key,
        )
        assertShows(
          words(await browser.send('return-key', { election, passphrase: 'x' })),
          texts.errors['passphrase-wrong'],
        )
        await assertStaleSignsNothing(
          { browser, chain },
          await browser.open(`return-key?election=${election}`),
          async () =>
            assert.match(
              words(await browser.send('return-key', { election, passphrase })),
              /could not read the page.*127\.0\.0\.1.*is sent.*The last test was at .*\d:\d\d/,
            ),
        )
        assert.ok(isKeyOf(secret, recordOf(chain, election).returnKey!))
        assertLacks(
          words(await browser.send('return-key', { election, does: 'test' })),
          texts.digits.key.passed,
        )
        await browser.send('destroy', { election, what: 'codes' })
        assert.deepEqual(readdirSync(join(folder, 'elections', election, 'credentials')).sort(), [
          'mapping.json',
          'register.csv',
          'roll.json',
        ])

        extend(chain, [], draft.opensAt)
        extend(chain, [
          cast(unwrap(createBallot(beleniosOf(chain, election), ada, [[1, 0]], seededRandom('Ada')))),
        ])
        browser = await restart()
        const { voter } = await findVoter(browser, election, 'Ada')
        const standing = words(await helpVoter(browser, election, 'Ada'))
        assertShows(standing, texts.digits.lookUp.sayArrived)
        assertLacks(standing, texts.voting.say.voted[0], texts.spares.sayFinal, texts.spares.sayReplace)
        const waiting = await helpVoter(browser, election, 'Ben')
        assertShows(words(waiting), texts.digits.lookUp.sayNothing)
        assertLacks(words(waiting), texts.voting.say['not-voted'][4])

        assert.match(
          (await browser.open(`calls?election=${election}`)).text,
          /<form method="post" action="return-key"(?:(?!<\/form>).)*value="test"/s,
          'the button runs the test, because a link would show the result of an earlier one',
        )
        for (const does of ['undo', 'count', 'count', 'count', 'undo'])
          await browser.send('calls', { election, does })
        const change = await browser.send('spares', { election, voter, cause: 'lost', does: 'check' })
        assertShows(words(change), officeTexts.returnCodes.handOut)
        const reasons = await findVoter(browser, election, 'Ada')
        assert.equal(reasons.text.match(/name="cause"/g)?.length, 4, 'no public reason reveals a complaint')

        // The count needs three ballots.
        for (const secret of secrets.slice(1, 3))
          extend(chain, [
            cast(
              unwrap(createBallot(beleniosOf(chain, election), secret, [[1, 0]], seededRandom(`${secret}`))),
            ),
          ])
        closeElection(chain, election)
        for (const { name } of draft.trustees) extend(chain, [aDecryption(chain, election, name)])
        browser = await restart()
        await browser.send('result', { election })
        assertShows(await open('kept?file=report.html&'), reportTexts.calls.count({ count: 2 }))
        const late = words(await browser.send('calls', { election, does: 'count' }))
        assertShows(late, texts.digits.calls.sayOver, texts.digits.calls.counted({ count: 3 }))
        assertLacks(late, texts.digits.calls.counter, officeTexts.voterChange.counter)
        assertShows(await open('result?'), texts.afterwards.result.recountAgain)
      },
      { trustees: 2, registrar: 'registrar 2' },
    ))

  it('leave codes and key to the printer, and name the missing key of a lapsed election', () =>
    withSpares(
      async ({ uuid: election, browser, chain, folder, peer, record, restart, as, save, path }) => {
        const tasks = async (): Promise<string> =>
          words(await (await restart()).open(`election?election=${election}`))
        await bring(browser, election)
        assertShows(
          words(await browser.send('codes', { election, passphrase })),
          texts.codes.ofOthers({ name: 'registrar 2' }),
        )
        assertShows(await tasks(), [
          texts.elections.tasks.codes,
          texts.elections.awaits({ names: 'registrar 2' }),
        ])
        const shown = await save('show.json', succeeded(await as('', 'election', 'show', election, '--json')))
        const files = ['--voters', path('list.csv'), '--draft', shown, '--out', path('codes')]
        succeeded(await runCommand(['credentials', 'generate', '--election', election, ...files]))
        succeeded(await as('registrar 2', 'roll', 'publish', election, path('codes/roll.json')))
        const compare = await (await restart()).open(`compare?election=${election}`)
        assertLacks(compare, linkToPage('codes'))
        await cosign({ folder, peer }, election, 'registrar 1', path('codes'))
        runCeremony(chain, election)
        assertShows(await tasks(), [
          texts.elections.tasks['return-key'],
          texts.elections.awaits({ names: 'registrar 2' }),
        ])
        extend(chain, [], record().draft.opensAt)
        assertShows(await tasks(), texts.lapsed.returnKey)
      },
      { returnCodes: true, printer: 'registrar 2' },
      { trustees: 2 },
    ))

  it('are new in a corrected copy, whose letters must be printed again', () =>
    withSpares(
      async ({ uuid: election, browser: first, folder, peer, restart, correct }) => {
        await bring(first, election)
        await first.send('codes', { election, passphrase })
        await cosign({ folder, peer }, election, 'registrar 2')
        await first.send('letters', { election, does: 'printed', batch: '1' })
        const copy = await correct({ returnCodes: true })
        const browser = await restart()
        assertLacks(
          words(await browser.open(`codes?election=${copy}`)),
          officeTexts.roll.codes.story.kept,
          officeTexts.spares.renamed(),
        )
        await browser.send('codes', { election: copy, passphrase })
        const codes = [election, copy].flatMap((uuid) => codesIn(plainCodes(folder, uuid, 'credentials.csv')))
        assert.equal(new Set(codes).size, 10)
        await cosign({ folder, peer }, copy, 'registrar 2')
        assertShows(words(await setLetters(await restart(), copy)), texts.letters.printed)
      },
      { returnCodes: true },
      { trustees: 2, lies: WRONG_TRUSTEE },
    ))

  it('get their keys with the signature if these are due, and count calls for all ballot papers', () =>
    withPapers(
      async ({ id: election, browser: first, chain, records, restart }) => {
        for (const { draft } of records()) runCeremony(chain, draft.uuid)
        await bring(first, election, WARD_LIST)
        await first.send('codes', { election, passphrase })
        assert.ok(records().every(({ phase }) => phase === 'frozen'))
        await setLetters(first, election)
        assert.equal(digitsIn(await first.open(`letters-file?election=${election}&letter=0`)).length, 4)
        await first.send('calls', { election, does: 'count' })
        extend(chain, [], records()[0]!.draft.opensAt)
        closeElection(chain, records()[0]!.draft.uuid)
        for (const { draft } of records())
          for (const { name } of draft.trustees) extend(chain, [aDecryption(chain, draft.uuid, name)])
        const browser = await restart()
        await browser.send('result', { election })
        const report = await browser.open(`kept?election=${election}&file=report.html`)
        assertShows(words(report), reportTexts.calls.count({ count: 1 }))
        const offer = async (): Promise<string> => words(await browser.open(`result?election=${election}`))
        assertLacks(await offer(), texts.afterwards.result.recountAgain)
        await browser.send('calls', { election, does: 'count' })
        assertShows(await offer(), texts.afterwards.result.recountAgain)
      },
      { returnCodes: true, paper: true, release: false },
      { trustees: 2, registrars: 1, lies: WRONG_TRUSTEE },
    ))
})
