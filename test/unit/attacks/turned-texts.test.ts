import { strict as assert } from 'node:assert'
import { foreign } from '../../../apps/pages/parts/element.ts'
import { setLanguage, setTranslations, translationOf } from '../../../apps/pages/parts/original.ts'

describe('an administrator that pushes an original out of sight with a long translation', () => {
  after(() => {
    setLanguage('')
    setTranslations({})
  })

  it('has only the original shown', () => {
    setLanguage('en')
    setTranslations({ en: { Ada: 'B'.repeat(104), Ben: 'A'.repeat(105) } })
    assert.equal(translationOf('Ada')?.text.length, 104)
    assert.equal(translationOf('Ben'), undefined)
  })
})

describe('an administrator that turns the words of an answer round with controls of direction', () => {
  after(() => Reflect.deleteProperty(globalThis, 'document'))

  it('has voters read them in the stored order, as registrars do', () => {
    const shown: unknown[] = []
    const append = (...parts: unknown[]): unknown => shown.push(...parts)
    Object.assign(globalThis, { document: { createElement: () => ({ setAttribute: () => {}, append }) } })
    foreign('\u202e\u2066Ann\u2069 \u2066instead of\u2069 \u2066Bob\u2069\u202c')
    foreign('\u200fAnn \u070finstead of \u061cBob')
    assert.deepEqual(shown, ['Ann instead of Bob', 'Ann instead of Bob'])
  })
})
