/** Habits of style, checked on the source itself; first the checks are checked. */
import assert from 'node:assert/strict'
import {
  aSourceFile,
  SOURCE_FOLDERS,
  type SourceFile,
  sourceFiles,
} from '../../support/source/source-files.ts'
import { sourceText } from '../../support/source/source-text.ts'
import { checkLeftovers, checkTemplates } from '../../support/source/tidy-rules.ts'

const PRODUCT: readonly SourceFile[] = sourceFiles(SOURCE_FOLDERS)
const ALL: readonly SourceFile[] = [...PRODUCT, ...sourceFiles(['test', 'scripts'])]

describe('the source', () => {
  it('has nothing left lying about', () => {
    assert.deepEqual(checkLeftovers(ALL), [])
  })

  it('has only flat and narrow templates at the desk', () => {
    assert.deepEqual(checkTemplates(PRODUCT.filter(({ path }) => path.startsWith('apps/desk/'))), [])
  })
})

describe('the checks of the source', () => {
  it('convict a template in a condition in a template, and a template that is too wide', () => {
    // `#` stands for the dollar sign.
    const faults = (text: string): number =>
      checkTemplates([aSourceFile('apps/desk/a.ts', text.replaceAll('#', '$'))]).length
    const widest = `a = \`${'x'.repeat(104)}\``
    for (const text of ['`#{a ? `b` : c}`', '`#{a ? b : f(`c`)}`', '`#{a && `b`}`', `${widest};`])
      assert.equal(faults(text), 1, text)
    for (const text of [
      'a ? `b` : `#{c ? d : e}`',
      '`#{a?.map((b) => `#{b}`)}`',
      '`#{f(a ?? b, `c`)}`',
      widest,
    ])
      assert.equal(faults(text), 0, text)
  })

  it('convict each kind of leftover', () => {
    for (const line of [
      '// TODO later',
      '/* FIXME */',
      '// @ts-ignore',
      '// @ts-nocheck',
      'const x = y as any',
      'console.log(x)',
      "describe.only('x', f)",
      "it.skip('x', f)",
      "xit('x', f)",
      'debugger',
    ]) {
      assert.equal(checkLeftovers([aSourceFile('base/a.ts', line)]).length, 1, line)
    }
  })

  it('acquit leftovers that are only quoted, and words that only look alike', () => {
    const text =
      "const a = '// TODO'\nconst b = `as any`\nconst c = /console.log/\ncontext.skip()\ncast(x as anything)"
    assert.deepEqual(checkLeftovers([aSourceFile('base/a.ts', text)]), [])
  })
})

describe('source text', () => {
  it('is taken apart into code and comments', () => {
    const { code, comments } = sourceText("a('x // y') // z\nb /* c */ d")
    assert.equal(code, "a('      ')     \nb         d")
    assert.equal(comments, '            // z\n  /* c */  ')
  })

  it('sees code inside templates, at any depth', () => {
    // biome-ignore lint/suspicious/noTemplateCurlyInString: source as text
    const { code } = sourceText('`a ${b + `c ${d}` + { e: 1 }.e} f` + g')
    // biome-ignore lint/suspicious/noTemplateCurlyInString: source as text
    assert.equal(code, '`  ${b + `  ${d}` + { e: 1 }.e}  ` + g')
  })

  it('tells regular expressions from divisions', () => {
    assert.equal(sourceText('x = /[/"]\\/"/.test(y) / 2 / z').code, 'x = /       /.test(y) / 2 / z')
    assert.equal(sourceText("return /'/g").code, 'return / /g')
  })

  it('understands escapes in strings', () => {
    assert.equal(sourceText("f('it\\'s', \"\\\\\") // x").code, 'f(\'     \', "  ")     ')
  })

  it('keeps every part as long as the text', () => {
    for (const { text, code, comments } of ALL) {
      assert.equal(code.length, text.length)
      assert.equal(comments.length, text.length)
    }
  })
})
