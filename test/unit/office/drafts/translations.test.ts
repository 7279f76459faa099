/** Translations of an election's texts: from the draft file to the page that shows them. */
import assert from 'node:assert/strict'
import { readFile, writeFile } from 'node:fs/promises'
import { basename, join } from 'node:path'
import { certifiedDescription, saveTranslations } from '../../../../apps/office/drafts/translations.ts'
import { readDescription, readTranslations } from '../../../../client/index.ts'
import { unwrap } from '../../../../core/base/index.ts'
import { translationsAt } from '../../../../node/web/translations.ts'
import { inTemporaryDirectory } from '../../../support/basics/temporary-directory.ts'

const TEXTS = {
  name: 'The bridge',
  description: 'About the old bridge.',
  questions: [{ question: 'Shall it be built?', answers: ['Yes', 'No'], blank: false, min: 1, max: 1 }],
}
const TRANSLATIONS = { de: { 'The bridge': 'Die Brücke', Yes: 'Ja' }, 'pt-BR': { No: 'Não' } }

describe('translations of an election', () => {
  it('are certified by the description, saved in the home, and served from there', () =>
    inTemporaryDirectory(async (home) => {
      const description = unwrap(certifiedDescription(TEXTS, TRANSLATIONS))
      const { text, file = '' } = readDescription(description)
      assert.equal(text, TEXTS.description)
      const path = (await saveTranslations({ ...TEXTS, translations: TRANSLATIONS }, home)) ?? ''
      assert.equal(basename(path), file)
      const served = await translationsAt(home, `translations/${file}`, {})
      assert.deepEqual(served && readTranslations(served.content, file), TRANSLATIONS)
    }))

  it('are not believed if the file has another content than its name says', () =>
    inTemporaryDirectory(async (home) => {
      const path = (await saveTranslations({ translations: TRANSLATIONS }, home)) ?? ''
      const changed = (await readFile(path, 'utf8')).replace('Ja', 'Nein')
      await writeFile(path, changed)
      assert.equal(readTranslations(new TextEncoder().encode(changed), basename(path)), undefined)
      assert.equal(await translationsAt(home, `translations/${basename(path)}`, {}), undefined)
    }))

  it('serve no other file of the home', () =>
    inTemporaryDirectory(async (home) => {
      await writeFile(join(home, 'secret.json'), '{}')
      for (const path of [
        'translations/../secret.json',
        'secret.json',
        'translations/',
        'translations/x.json',
      ])
        assert.equal(await translationsAt(home, path, {}), undefined)
    }))

  it('are refused if the election has no such text, or a language does not exist', () => {
    const refusal = (translations: Readonly<Record<string, Readonly<Record<string, string>>>>): string => {
      const result = certifiedDescription(TEXTS, translations)
      return result.ok ? '' : result.error.detail
    }
    assert.match(refusal({ de: { yes: 'Ja' } }), /no text "yes"/)
    assert.match(refusal({ de: { Yes: ' ' } }), /"Yes" is empty/)
    assert.match(refusal({ german: { Yes: 'Ja' } }), /"german" is no language/)
  })

  it('leave a description without any as it is', () => {
    assert.equal(unwrap(certifiedDescription(TEXTS, undefined)), TEXTS.description)
    assert.deepEqual(readDescription('Translations: none'), { text: 'Translations: none' })
  })
})
