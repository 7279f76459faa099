/** What the observers' pages load for elections without rankings and grades. */
import assert from 'node:assert/strict'
import { loadedFirst } from '../../support/source/bundle.ts'

describe('the observers’ pages', () => {
  it('load the code that counts rankings, and its texts, only when an election needs them', async () => {
    const { files } = await loadedFirst('apps/pages/results/observing.ts')
    assert.ok(files.includes('apps/pages/results/counting/place.ts'))
    assert.deepEqual(
      files.filter((path) => /^(?:core\/election|client)\/counting\/|\/compiled\/counting\b/.test(path)),
      [],
    )
  })
})
