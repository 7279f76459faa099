import { strict as assert } from 'node:assert'
import { layOutHelp } from '../../../../apps/cli/layout/help.ts'

describe('help texts', () => {
  it('are as wide as the terminal, within what can be read', () => {
    const widths = [undefined, 20, 90, 300].map((columns) =>
      layOutHelp(`a${'a '.repeat(99)}`, columns).indexOf('\n'),
    )
    assert.deepEqual(widths, [80, 20, 90, 100])
  })

  it('have paragraphs that are broken anew where a line is too long, and examples as they were written', () => {
    const long = `one two\nthree ${'x'.repeat(12)} four`
    const examples = `Examples:\n  $ psephos ${'y'.repeat(30)}`
    assert.equal(
      layOutHelp(`${long}\n\nshort\nlines\n\n${examples}`, 16),
      `one two three\n${'x'.repeat(12)}\nfour\n\nshort\nlines\n\n${examples}`,
    )
  })

  it('have steps that go on below their beginning', () => {
    assert.equal(
      layOutHelp('  1. one two three\n     $ psephos four five', 12),
      '  1. one two\n     three\n     $ psephos four five',
    )
  })

  it('have columns of which the second one goes on below its beginning, or on lines of its own', () => {
    assert.equal(
      layOutHelp('  uuid  one two three\n  {a long name}  one two three', 16),
      '  uuid  one two\n        three\n  {a long name}\n      one two\n      three',
    )
  })

  it('keep a term on its own line apart from its description', () => {
    const below = `\n${' '.repeat(12)}`
    assert.equal(layOutHelp(`  a long term${below}one${below}two`, 80), `  a long term${below}one two`)
    assert.equal(layOutHelp(`  term      one${below}two`, 80), '  term      one two')
  })

  it('have JSON as it is written', () => {
    const json = '  {\n    "answers": ["Ada", "Bo"]\n  }'
    assert.equal(layOutHelp(json, 16), json)
  })
})
