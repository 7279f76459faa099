/** The pages of the desk use the chosen language. */
import { strict as assert } from 'node:assert'
import { textsFor, votersTexts } from '../../../apps/desk/languages.ts'
import { TEXTS as ENGLISH, type Texts } from '../../../apps/locales/compiled/desk.ts'
import { DESK_LANGUAGES, LANGUAGES } from '../../../apps/locales/languages.ts'
import { atADesk, requestPage } from '../../support/desk/desk.ts'
import { aDraftAtTheDesk } from '../../support/desk/desk-drafts.ts'
import { assertShows } from '../../support/desk/shows.ts'
import { texts } from '../../support/desk/texts.ts'

describe('the languages of the desk', () => {
  it('change on every page when the clerk chooses one, and lead back to the page', () =>
    atADesk(async ({ browser }) => {
      for (const language of DESK_LANGUAGES) {
        const { direction } = LANGUAGES[language]
        const { page, text } = await browser.send('language', { language, place: 'network' })
        const translated = await textsFor(language)
        assert.equal(page, 'network')
        assert.ok(text.includes(`<html lang="${language}" dir="${direction}">`), language)
        assert.ok(text.includes(`<h1>${translated.network.title}</h1>`), language)
        assert.ok(text.includes(`value="${language}" lang="${language}" selected`), language)
      }
    }))

  it('begin with the one of the browser, also for a window that has no access', () =>
    atADesk(async ({ browser: { host, place, cookie } }) => {
      const german = { 'accept-language': 'xx,pl,de-AT;q=0.9,en;q=0.8' }
      const page = await requestPage(`http://${host}/${place}/network`, { cookie, ...german })
      assertShows(page, '<html lang="de" dir="ltr">')
      const stranger = await requestPage(`http://${host}/${place}/network`, german)
      assert.equal(stranger.status, 403)
      assert.match(stranger.text, /<html lang="de" dir="ltr">.*<h1>Dieses Fenster hat keinen Zugang/s)
    }))

  it('can differ between the clerk and the voters', () =>
    atADesk(async ({ browser }) => {
      const election = await aDraftAtTheDesk(browser)
      const page = await browser.open(`trial?election=${election}&language=de`)
      assertShows(page, '<html lang="en"', texts.elections.tasks.trial)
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
    assert.equal(
      (await votersTexts({ texts: await textsFor('de'), query: {} }, { language: 'pl' })).tag,
      'de',
    )
  })

  it('include Polish for a letter, but not for the desk', () =>
    atADesk(async ({ browser }) => {
      const election = await aDraftAtTheDesk(browser)
      await browser.send('language', { language: 'pl', place: 'network' })
      const { text } = await browser.open(`trial?election=${election}&language=pl`)
      assertShows(text, '<html lang="en"')
      assert.deepEqual(text.match(/value="pl"[^>]*/g), ['value="pl" lang="pl" selected'])
      const letter = await browser.open(`trial-letter?election=${election}&language=pl`)
      assert.match(letter.text, /<html lang="pl".*Próba\..*Anna Przykładowa.*Twój kod do głosowania/s)
    }))
})
