/** What an interrupted deletion of the practice leaves behind. */
import { strict as assert } from 'node:assert'
import { mkdirSync, readdirSync } from 'node:fs'
import { join } from 'node:path'
import { startDesk } from '../../../apps/desk/server.ts'
import { DeskFolder } from '../../../apps/desk/store/folder.ts'
import { inTemporaryDirectory } from '../../support/basics/temporary-directory.ts'

describe('the practice', () => {
  it('finishes an interrupted deletion when the desk starts', () =>
    inTemporaryDirectory(async (directory) => {
      await DeskFolder.open(directory)
      for (const end of [Date.now(), 'mine'])
        mkdirSync(join(directory, `practice.deleted-${end}/data`), { recursive: true })
      await (await startDesk({ folder: directory })).stop()
      assert.deepEqual(
        readdirSync(directory).filter((name) => name.startsWith('practice')),
        ['practice.deleted-mine'],
      )
    }))
})
