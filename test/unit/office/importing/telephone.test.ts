/** The telephone number of a draft, from its file to the voters' page and to a copy. */

import { strict as assert } from 'node:assert'
import { basename } from 'node:path'
import { contentFields } from '../../../../apps/office/importing/drafts/copy.ts'
import { readDraft } from '../../../../apps/office/importing/drafts/draft-file.ts'
import { saveTranslations } from '../../../../apps/office/importing/drafts/translations.ts'
import { splitTelephone, withoutTelephone, withTelephone } from '../../../../client/queries/telephone.ts'
import { readDescription } from '../../../../client/queries/translations.ts'
import { unwrap } from '../../../../core/base/result.ts'
import { MAX_COMPANION_BYTES } from '../../../../core/election/rules/limits.ts'
import { companionOf } from '../../../../core/ledger/record/companion.ts'
import type { ElectionRecord } from '../../../../core/ledger/types.ts'
import { inTemporaryDirectory } from '../../../support/basics/temporary-directory.ts'
import { aGenesis, aTrustee } from '../../../support/ledger/ledger-builders.ts'
import { YES_NO } from '../../../support/office/check-numbers.ts'

const FILE = {
  name: 'Bridge',
  description: 'Read this.',
  telephone: '+44 (0)1632 960-123',
  questions: [YES_NO],
  opensAt: '+1d',
  closesAt: '+2d',
  translations: { de: { 'Read this.': 'Lesen Sie das.', Bridge: 'Brücke' } },
}
const AROUND = { genesis: aGenesis({ trustees: [aTrustee('one')] }), now: 0, newUuid: () => 'aaaaaaaaaaaaaa' }

describe('the telephone number of a draft', () => {
  it('is a line of the description and of its translations, which a copy takes out again', () => {
    const draft = unwrap(readDraft(FILE, AROUND))
    const record = { ...draft, draft } as unknown as ElectionRecord
    const { text } = readDescription(draft.description)
    assert.equal(text, `Read this.\n\nTel. ${FILE.telephone}`)
    assert.equal(companionOf(record).translations?.de?.[text], `Lesen Sie das.\n\nTel. ${FILE.telephone}`)
    const copy = contentFields(record)
    for (const key of ['description', 'telephone', 'translations'] as const)
      assert.deepEqual(copy[key], FILE[key])
  })

  it('leaves the name of a translation file in the description', () =>
    inTemporaryDirectory(async (home) => {
      const large = { ...FILE, translations: { de: { [FILE.name]: 'a'.repeat(MAX_COMPANION_BYTES) } } }
      const { description, telephone } = splitTelephone(unwrap(readDraft(large, AROUND)).description)
      const file = basename((await saveTranslations(large, home))!)
      assert.deepEqual(
        [telephone, readDescription(description)],
        [FILE.telephone, { text: FILE.description, file }],
      )
    }))

  it('has 6 to 20 digits of any keyboard, and no words', () => {
    const outcomeOf = (telephone: string): string | undefined => {
      const draft = readDraft({ ...FILE, telephone }, AROUND)
      return draft.ok ? splitTelephone(draft.value.description).telephone : draft.error.problems?.[0]?.code
    }
    const longest = '1'.repeat(20)
    assert.deepEqual(['０３ー１２３４', '١٢٣ ٤٥٦', longest].map(outcomeOf), ['03-1234', '123 456', longest])
    for (const text of ['12345', `${longest}1`, 'Ada 123456', 'x\n\nTel. 123456'])
      assert.equal(outcomeOf(text), 'telephone-invalid')
  })

  it('uncovers no translation that registrars have not seen', () => {
    const description = withTelephone(`Text\n\nTranslations: ${'a'.repeat(64)}`, '123456')
    assert.deepEqual(splitTelephone(description), { description })
    assert.deepEqual(withoutTelephone({ de: { Text: 'Other' } }, 'Text', '123456'), { de: {} })
  })

  it('leaves its translation to a question that equals the description', () => {
    const draft = unwrap(
      readDraft({ ...FILE, questions: [{ ...YES_NO, question: FILE.description }] }, AROUND),
    )
    assert.equal(companionOf({ ...draft, draft }).translations?.de?.[FILE.description], 'Lesen Sie das.')
  })
})
