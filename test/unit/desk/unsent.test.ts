/** The deletion of the input of unsent forms. */
import { strict as assert } from 'node:assert'
import { mkdir } from 'node:fs/promises'
import { destroyFileGroup } from '../../../apps/desk/store/afterwards.ts'
import { ElectionFolder } from '../../../apps/desk/store/election.ts'
import { DeskFolder } from '../../../apps/desk/store/folder.ts'
import { changeUnsent, loadUnsent } from '../../../apps/desk/store/unsent.ts'
import { inTemporaryDirectory } from '../../support/basics/temporary-directory.ts'

describe('unsent personal data', () => {
  it('goes with the lists of its election, also if it has no election yet', () =>
    inTemporaryDirectory(async (path) => {
      const desk = await DeskFolder.open(path)
      const [own, other] = ['A', 'B'].map((letter) => new ElectionFolder(desk, letter.repeat(14)))
      for (const folder of [own!, other!]) await mkdir(folder.path, { recursive: true })
      const controls = [own!.uuid, other!.uuid, ''].map((election) => ({
        form: '',
        name: '',
        edit: '',
        key: '',
        election,
      }))
      await changeUnsent(
        path,
        () => false,
        async () => controls,
      )

      const mapping = { headings: ['Ada Lee'], columns: { name: ['Ada Lee'] } }
      await own!.progress.set({ voters: { file: 'voters-1.csv', voters: 1, options: { mapping } } })

      await destroyFileGroup(own!, 'lists', 0)
      assert.deepEqual((await own!.progress.read()).voters, { file: 'voters-1.csv', voters: 1, options: {} })
      assert.deepEqual(
        (await loadUnsent(path)).map(({ election }) => election),
        [other!.uuid],
      )
    }))
})
