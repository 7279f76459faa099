/** Translations of an election's texts: from the draft file to the page that shows them. */

import assert from 'node:assert/strict'
import { readFile, writeFile } from 'node:fs/promises'
import { basename, join } from 'node:path'
import { attachCompanion, saveTranslations } from '../../../../apps/office/importing/drafts/translations.ts'
import { readDescription, readTranslations } from '../../../../client/queries/translations.ts'
import { unwrap } from '../../../../core/base/result.ts'
import { splitDescription, withCompanionLine } from '../../../../core/election/rules/companion.ts'
import { MAX_COMPANION_BYTES } from '../../../../core/election/rules/limits.ts'
import { companionOf, draftBody } from '../../../../core/ledger/record/companion.ts'
import { createTranslationLoader } from '../../../../node/web/translations.ts'
import { createBroker } from '../../../../node/web-host/broker.ts'
import { inTemporaryDirectory } from '../../../support/basics/temporary-directory.ts'
import { COMPANION, RULED_QUESTIONS } from '../../../support/ledger/companions.ts'
import { aDraft, keyOf } from '../../../support/ledger/ledger-builders.ts'

const loadTranslationFile = (home: string, path: string): Promise<{ content: Uint8Array } | undefined> =>
  createTranslationLoader(createBroker(home, { listen: '127.0.0.1:0' }))(path, {})

const DRAFT = aDraft({ questions: RULED_QUESTIONS })
const TRANSLATIONS = {
  de: { 'The bridge': 'Die Brücke', Yes: 'Ja' },
  'pt-BR': { No: 'Não'.repeat(MAX_COMPANION_BYTES / 4) },
}

describe('translations of an election', () => {
  it('are certified by the description, saved in the home, and served from there', () =>
    inTemporaryDirectory(async (home) => {
      const { description } = unwrap(attachCompanion(DRAFT, { translations: TRANSLATIONS }))
      const { text, file = '' } = readDescription(description)
      assert.equal(text, DRAFT.description)
      const path = (await saveTranslations({ ...DRAFT, translations: TRANSLATIONS }, home)) ?? ''
      assert.equal(basename(path), file)
      const served = await loadTranslationFile(home, `translations/${file}`)
      assert.deepEqual(served && readTranslations(served.content, file), TRANSLATIONS)
    }))

  it('are not believed if the file has another content than its name says', () =>
    inTemporaryDirectory(async (home) => {
      const path = (await saveTranslations({ translations: TRANSLATIONS }, home)) ?? ''
      const changed = (await readFile(path, 'utf8')).replace('Ja', 'Nein')
      await writeFile(path, changed)
      assert.equal(readTranslations(new TextEncoder().encode(changed), basename(path)), undefined)
      assert.equal(await loadTranslationFile(home, `translations/${basename(path)}`), undefined)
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
        assert.equal(await loadTranslationFile(home, path), undefined)
    }))

  it('are refused if the election has no such text, or a language does not exist', () => {
    const refusal = (translations: Readonly<Record<string, Readonly<Record<string, string>>>>): string => {
      const result = attachCompanion(DRAFT, { translations })
      return result.ok ? '' : result.error.detail
    }
    assert.match(refusal({ de: { yes: 'Ja' } }), /no text "yes"/)
    assert.match(refusal({ de: { Yes: ' ' } }), /"Yes" is empty/)
    assert.match(refusal({ german: { Yes: 'Ja' } }), /"german" is no language/)
  })

  it('leave a description without any as it is', () => {
    assert.deepEqual(unwrap(attachCompanion(DRAFT, {})), DRAFT)
    assert.deepEqual(readDescription('Translations: none'), { text: 'Translations: none' })
  })
})

describe('the attachments of a draft', () => {
  const administrator = keyOf('administrator 1')

  it('form one companion, which no description shows', () => {
    const draft = unwrap(attachCompanion(DRAFT, COMPANION))
    assert.deepEqual(companionOf(draftBody(draft, administrator)), COMPANION)
    assert.deepEqual(readDescription(draft.description), { text: DRAFT.description })
  })

  it('keep translations in a file if they are a byte too large for the companion', () => {
    const { rules } = COMPANION
    const sized = (length: number) =>
      unwrap(attachCompanion(DRAFT, { rules, translations: { de: { Yes: 'a'.repeat(length) } } }))
    const room = 1 + MAX_COMPANION_BYTES - sized(1).companion!.length
    assert.equal(readDescription(sized(room).description).file, undefined)
    const large = sized(room + 1)
    assert.deepEqual(companionOf(draftBody(large, administrator)), { rules })
    const { text, file = '' } = readDescription(large.description)
    assert.equal(text, DRAFT.description)
    assert.match(file, /^[0-9a-f]{64}\.json$/)
  })

  it('drop a time zone, but never rules, if the description has no room for their line', () => {
    const full = { ...DRAFT, description: 'a'.repeat(8192) }
    assert.deepEqual(unwrap(attachCompanion(full, { timeZone: 'UTC' })), full)
    assert.ok(!attachCompanion(full, { rules: COMPANION.rules }).ok)
  })

  it('cannot be named by hand', () => {
    assert.ok(!attachCompanion({ ...DRAFT, description: withCompanionLine('Text', '') }, {}).ok)
  })

  it('cannot hide a translation file from registrars behind a repeated line', () => {
    const { description } = unwrap(attachCompanion(DRAFT, { translations: TRANSLATIONS }))
    const twice = withCompanionLine(withCompanionLine(description, 'one'), 'other')
    assert.deepEqual(readDescription(twice), readDescription(splitDescription(twice).text))
  })
})
