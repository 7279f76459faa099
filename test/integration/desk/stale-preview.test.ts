/** Two windows of one desk: the second changes what the first is about to sign. */

import { strict as assert } from 'node:assert'
import { toHex } from '../../../core/base/bytes.ts'
import { publicCredentialsJson } from '../../../core/election/voters/roll.ts'
import { elections } from '../../../core/ledger/state/state.ts'
import { atADesk, type DeskBrowser, type DeskReply, PASSPHRASE } from '../../support/desk/desk.ts'
import { aDraftAtTheDesk, formFields, WRITTEN, wholeForm } from '../../support/desk/desk-drafts.ts'
import { previewList } from '../../support/desk/lists.ts'
import { assertShows } from '../../support/desk/shows.ts'
import { assertStaleSignsNothing } from '../../support/desk/signing.ts'
import { texts } from '../../support/desk/texts.ts'
import { someEvidence } from '../../support/enrolment/server-evidence.ts'
import { aPreparation, aRoll, extend, keyOf, recordOf } from '../../support/ledger/ledger-builders.ts'

/** Sends the form of a page that is still open. */
function sign(browser: DeskBrowser, { page, text }: DeskReply, more: object = {}): Promise<DeskReply> {
  const typed = { name: WRITTEN.name, passphrase: PASSPHRASE, ...more }
  return browser.send(page.split('?')[0]!, { ...formFields(text), ...typed })
}

async function published(browser: DeskBrowser, fields: Record<string, string> = {}): Promise<string> {
  const election = await aDraftAtTheDesk(browser, fields)
  await sign(browser, await browser.open(`publish?election=${election}`))
  return election
}

async function useList(browser: DeskBrowser, election: string, names: readonly string[]): Promise<void> {
  const list = Buffer.from(['Name;Email', ...names.map((name) => `${name};${name}@x.example`)].join('\n'))
  await sign(browser, await previewList(browser, { election, list }), { does: 'take' })
}

describe('a preview that another window has made stale', () => {
  it('publishes a question only after showing it', () =>
    atADesk(async ({ browser, chain }) => {
      const questions = (): unknown => elections(chain.state).map(({ draft }) => draft.questions[0]!.question)
      const election = await aDraftAtTheDesk(browser)
      const stale = await browser.open(`publish?election=${election}`)
      const editor = formFields(await wholeForm(browser, election))
      const fresh = await assertStaleSignsNothing({ browser, chain }, stale, () =>
        browser.send('draft', { ...editor, ...WRITTEN, 'question-1': 'Pull it down?', does: 'save' }),
      )
      assert.deepEqual(questions(), [])
      assertShows(fresh, texts.signing.changed, 'Pull it down')
      await sign(browser, fresh)
      assert.deepEqual(questions(), ['Pull it down?'])
    }))

  it('makes codes for a list only after showing it', () =>
    atADesk(async ({ browser, chain }) => {
      const election = await published(browser)
      await useList(browser, election, ['ada', 'ben', 'cy'])
      const stale = await browser.open(`codes?election=${election}`)
      const fresh = await assertStaleSignsNothing({ browser, chain }, stale, () =>
        useList(browser, election, ['fay', 'gus', 'hal']),
      )
      await sign(browser, fresh)
      assert.equal(recordOf(chain, election).rolls.length, 1)
    }))

  it('compares a roll with a list only after showing it', () =>
    atADesk(
      async ({ browser: first, chain, restart }) => {
        const election = await published(first, { printer: 'registrar 1' })
        const { chunks, signatures } = aPreparation(
          chain.networkId,
          recordOf(chain, election).draft,
          aRoll(3),
        )
        extend(chain, [...chunks, signatures[0]!])
        const browser = await restart()
        const names = ['fay', 'gus', 'hal']
        const lines = aRoll(3).map(({ credential }, i) => `${names[i]},${toHex(credential)}`)
        const files = {
          roll: Buffer.from(publicCredentialsJson(aRoll(3), false)),
          register: Buffer.from(['name,credential', ...lines].join('\n')),
          trust: 'yes',
        }
        await useList(browser, election, names)
        const stale = await browser.post('compare', { election, ...files, passphrase: PASSPHRASE })
        // The new list fits the roll, too, so only the plan's hash can refuse it.
        await assertStaleSignsNothing({ browser, chain }, stale, () =>
          useList(browser, election, names.toReversed()),
        )
        await useList(browser, election, names)
        await browser.send('compare', { election, ...files, passphrase: PASSPHRASE })
        assert.equal(recordOf(chain, election).roll?.voters, 3)
      },
      { registrar: 'registrar 2' },
    ))

  it('signs the enrolled voters only after showing them', () =>
    atADesk(async ({ browser, chain }) => {
      const election = await published(browser, { access: 'log-in' })
      await useList(browser, election, ['ada', 'ben', 'cy'])
      const [place, closesAt] = [{ network: toHex(chain.networkId), election }, Date.now() - 3_600_000]
      const bring = async (people: readonly string[]): Promise<DeskReply> => {
        const evidence = await someEvidence(place, people, closesAt)
        return browser.send('enrolment', { election, does: 'bring', evidence })
      }
      await bring(['ada', 'ben'])
      const stale = await browser.send('enrolment', { election, does: 'sign', complete: 'yes' })
      const fresh = await assertStaleSignsNothing({ browser, chain }, stale, async () => {
        await browser.send('enrolment', { election, does: 'remove', registrar: toHex(keyOf('registrar 1')) })
        await bring(['ada', 'ben', 'cy'])
      })
      await browser.sign(fresh)
      assert.equal(recordOf(chain, election).rolls.length, 1)
    }))
})
