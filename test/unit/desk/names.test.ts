/** Names and numbers in the languages of the desk. */
import { strict as assert } from 'node:assert'
import { shareText } from '../../../apps/desk/afterwards/numbers.ts'
import { textsFor } from '../../../apps/desk/languages.ts'
import { namesText } from '../../../apps/desk/names.ts'

describe('the pages of the desk', () => {
  it('separate names by the comma of the language', async () => {
    for (const [tag, expected] of [
      ['en', 'Ada, Ben'],
      ['ja', 'Ada、Ben'],
      ['ar', 'Ada، Ben'],
    ] as const)
      assert.equal(namesText(await textsFor(tag), ['Ada', 'Ben']), expected)
  })

  it('show shares without marks of direction, which they would replace', async () => {
    assert.equal(shareText(await textsFor('ar'), 1, 2), '50.0%')
  })
})
