/** Habits of style, checked on the source itself; first the checks are checked. */
import assert from 'node:assert/strict'
import {
  aSourceFile,
  SOURCE_FOLDERS,
  type SourceFile,
  sourceFiles,
} from '../../support/source/source-files.ts'
import { sourceText } from '../../support/source/source-text.ts'
import { checkTemplates } from '../../support/source/tidy-rules.ts'

const PRODUCT: readonly SourceFile[] = sourceFiles(SOURCE_FOLDERS)
const ALL: readonly SourceFile[] = [...PRODUCT, ...sourceFiles(['test', 'scripts'])]

describe('the source', () => {
  it('has no note of open work, and no file without type checks', () => {
    const isLeftover = (comment: string): boolean => /\b(?:TODO|FIXME|XXX|HACK)\b|@ts-nocheck/.test(comment)
    assert.deepEqual(
      ALL.flatMap(({ path, comments }) => comments.filter(isLeftover).map((one) => `${path}: ${one}`)),
      [],
    )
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
})

describe('source text', () => {
  it('is taken apart into code and comments', () => {
    const { code, comments } = sourceText("a('x // y') // z\nb /* c */+d")
    assert.equal(code, "a('      ')     \nb        +d")
    assert.deepEqual(comments, [' z', ' c '])
  })

  it('sees code inside templates, at any depth', () => {
    // biome-ignore lint/suspicious/noTemplateCurlyInString: source as text
    const { code } = sourceText('`a ${b + `c ${d}` + { e: 1 }.e} f` + g')
    // biome-ignore lint/suspicious/noTemplateCurlyInString: source as text
    assert.equal(code, '`  ${b + `  ${d}` + { e: 1 }.e}  ` + g')
  })

  it('blanks regular expressions, and keeps its positions after any character', () => {
    assert.equal(sourceText('f("é😀", /[/"]/g) / 2').code, 'f("   ", /    /g) / 2')
  })
})
