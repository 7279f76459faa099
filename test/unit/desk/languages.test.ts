/** The languages of the desk: each has every text, and the pages use the chosen one. */
import { strict as assert } from 'node:assert'
import { textsFor, votersTexts } from '../../../apps/desk/languages.ts'
import { TEXTS as ENGLISH, type Texts } from '../../../apps/desk/texts/en.ts'
import { dateText, dayText } from '../../../apps/desk/times.ts'
import { visible } from '../../../apps/office/html.ts'
import { LANGUAGES } from '../../../apps/pages/index.ts'
import { ask, atADesk } from '../../support/desk/desk.ts'
import { aDraftAtTheDesk } from '../../support/desk/desk-drafts.ts'

const FACTS = { election: 'ELECTION', opens: 'OPENS', closes: 'CLOSES', page: 'PAGE', contact: 'CONTACT' }

/**
 * An argument that is a number, a name and the facts of an e-mail, because texts do not say which one they
 * take.
 */
const argument = (number: number): unknown => Object.assign(Object(String(number)), FACTS)

/**
 * Numbers that need the general form of a word in all languages, and those that often have a form of their
 * own.
 */
const COUNTS = [
  [125, 126, 127, 128, 129],
  [1, 2, 1, 2, 1],
]

/** Returns every text by its path, such as `voters.take`. Functions are called. */
function textsIn(
  value: unknown,
  path: string,
  counts: readonly number[],
): readonly (readonly [string, string])[] {
  if (typeof value === 'string') return [[path, value]]
  if (typeof value === 'function') return textsIn(value(...counts.map(argument)), path, counts)
  return Object.entries(value as object).flatMap(([name, part]) => textsIn(part, `${path}.${name}`, counts))
}

/** The names and numbers that a text has from its arguments. */
const argumentsIn = (text: string): readonly string[] =>
  [...new Set(text.match(/\b12[5-9]\b|\b(?:ELECTION|OPENS|CLOSES|PAGE|CONTACT)\b|\{\w+\}/g))].sort()

describe('the languages of the desk', () => {
  for (const [tag, { name }] of Object.entries(LANGUAGES))
    it(`have every text, with its names and numbers: ${name}`, async () => {
      const texts = await textsFor(tag)
      assert.equal(texts.tag, tag)
      for (const counts of COUNTS) {
        const own = new Map(textsIn(texts, tag, counts))
        for (const [path, english] of textsIn(ENGLISH, tag, counts)) {
          const text = own.get(path) ?? ''
          assert.ok(english === '' || text.trim() !== '', `${path} has no text`)
          assert.doesNotMatch(text, /undefined|NaN|\[object|=>/, path)
          const shown = visible(text.replaceAll('\r\n', '\n'))
          assert.ok(!shown.includes('\ufffd'), `${path} has a character that pages do not show: ${shown}`)
          if (counts === COUNTS[0])
            assert.deepEqual(argumentsIn(text), argumentsIn(english), `${path}: ${text}`)
        }
      }
    })

  it('change on every page when the clerk chooses one, and lead back to the page', () =>
    atADesk(async ({ browser }) => {
      for (const [language, { direction }] of Object.entries(LANGUAGES)) {
        const { page, text } = await browser.send('language', { language, place: 'network' })
        const texts = await textsFor(language)
        assert.equal(page, 'network')
        assert.ok(text.includes(`<html lang="${language}" dir="${direction}">`), language)
        assert.ok(text.includes(`<h1>${texts.network.title}</h1>`), language)
        assert.ok(text.includes(`value="${language}" lang="${language}" selected`), language)
      }
    }))

  it('begin with the one of the browser, also for a window that has no access', () =>
    atADesk(async ({ browser: { host, place, cookie } }) => {
      const german = { 'accept-language': 'xx,de-AT;q=0.9,en;q=0.8' }
      const page = await ask(`http://${host}/${place}/network`, { cookie, ...german })
      assert.match(page.text, /<html lang="de" dir="ltr">/)
      const stranger = await ask(`http://${host}/${place}/network`, german)
      assert.equal(stranger.status, 403)
      assert.match(stranger.text, /<html lang="de" dir="ltr">.*<h1>Dieses Fenster hat keinen Zugang/s)
    }))

  it('can differ between the clerk and the voters', () =>
    atADesk(async ({ browser }) => {
      const election = await aDraftAtTheDesk(browser)
      const page = await browser.open(`trial?election=${election}&language=de`)
      assert.match(page.text, /<html lang="en".*<h1>Try it out/s)
      const [, letter = ''] = /src="(trial-letter[^"]+)"/.exec(page.text) ?? []
      assert.match(
        (await browser.open(letter.replaceAll('&amp;', '&'))).text,
        /<html lang="de".*Ihr Zugangscode/s,
      )
    }))

  it('give the voters the language of the letters, unless the clerk chooses another one for a text', async () => {
    const tagOf = async (
      query: Record<string, string>,
      letters?: { language: string },
    ): Promise<Texts['tag']> => (await votersTexts({ texts: ENGLISH, query }, letters)).tag
    assert.equal(await tagOf({}), 'en')
    assert.equal(await tagOf({}, { language: 'de' }), 'de')
    assert.equal(await tagOf({ language: 'en' }, { language: 'de' }), 'en')
  })

  it('write times as people of the language do', async () => {
    const time = new Date(2027, 4, 2, 8).getTime()
    assert.equal(dateText(ENGLISH, time), 'Sunday, 2 May 2027 at 08:00')
    assert.equal(dateText(await textsFor('de'), time), 'Sonntag, 2. Mai 2027 um 08:00 Uhr')
    assert.equal(dateText(await textsFor('es'), time), 'domingo, 2 de mayo de 2027, 08:00')
    assert.equal(dateText(await textsFor('ru'), time), 'воскресенье, 2 мая 2027 года в 08:00')
    assert.equal(dayText(await textsFor('ru'), '2027-05-02'), 'воскресенье, 2 мая 2027 года')
  })
})
