/** Only the office words an act's preview. Commands and desk pass its view on. */
import assert from 'node:assert/strict'
import { aSourceFile, type SourceFile, sourceFiles } from '../../support/source/source-files.ts'

/** A view is an object with an `action` and `parts`. */
const WORDS_A_VIEW = /\bview: .*=> \(?\{|\baction: (?:say\.|t\.|texts\.|['`])|\bparts: \[/

function findWording(files: readonly SourceFile[]): readonly string[] {
  return files.filter(({ text }) => WORDS_A_VIEW.test(text)).map(({ path }) => path)
}

describe('the previews of acts', () => {
  it('are worded neither by the commands nor by the desk', () => {
    const planted = [
      'const act = { ...STRIKE, view: (plan, viewer) => ({ ...STRIKE.view(plan, viewer), title }) }',
      "const view = { title, action: 'Strike off', subject, parts }",
      'const view = { ...shown, parts: [t.story, shown.parts] }',
    ].map((text) => aSourceFile('apps/desk/a.ts', text))
    assert.equal(findWording(planted).length, planted.length)
    assert.deepEqual(findWording(sourceFiles(['apps/cli', 'apps/desk'])), [])
  })
})
