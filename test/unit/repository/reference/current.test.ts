/** The generated files of `docs/reference/` against the source. */
import { strict as assert } from 'node:assert'
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { referenceFiles } from '../../../../scripts/reference/files.ts'
import { ROOT } from '../../../support/source/source-files.ts'

describe('the generated reference', () => {
  it('is current', async () => {
    const stale = [...(await referenceFiles())].filter(
      ([path, text]) => readFileSync(join(ROOT, path), 'utf8') !== text,
    )
    assert.ok(
      stale.length === 0,
      `outdated: ${stale.map(([path]) => path).join(', ')}; run: npm run reference`,
    )
  })
})
