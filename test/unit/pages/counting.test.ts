/** What the observers' pages load for elections without rankings and grades. */
import assert from 'node:assert/strict'
import { loadedFirst } from '../../support/source/bundle.ts'

describe('the observers’ pages', () => {
  it('load the code that counts rankings, and its texts, only when an election needs them', async () => {
    const { files } = await loadedFirst('apps/pages/results/observing.ts')
    assert.ok(files.includes('apps/pages/results/verdict/lazy-drawer.ts'))
    // An election's rules name one of the rules for mistakes, so every page needs their list.
    const others = files.filter((path) => path !== 'core/election/counting/preferences.ts')
    assert.deepEqual(
      others.filter((path) => /^(?:core\/election|client)\/counting\/|\/compiled\/counting\b/.test(path)),
      [],
    )
  })
})
