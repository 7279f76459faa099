/** The polling place in the folders of earlier desks, which stored it twice. */
import { strict as assert } from 'node:assert'
import { readFileSync } from 'node:fs'
import { ElectionFolder } from '../../../apps/desk/store/election.ts'
import { DeskFolder } from '../../../apps/desk/store/folder.ts'
import { findPaperPlace, saveLetterSettings } from '../../../apps/desk/store/letters.ts'
import { inTemporaryDirectory } from '../../support/basics/temporary-directory.ts'

describe('a folder with two polling places', () => {
  it("has the draft's until its letters are made, then the printed one, and keeps one when it is saved", () =>
    inTemporaryDirectory(async (path) => {
      const folder = new ElectionFolder(await DeskFolder.open(path), 'abcdefghjkmnpq')
      const letters = { language: 'en', page: 'Here', contact: '', paperPlace: 'Hall' }
      await folder.draft.change((draft) => ({ ...draft, paperPlace: 'Library' }))
      await folder.progress.change((progress) => ({ ...progress, letters }))
      const find = async (): Promise<string | undefined> =>
        findPaperPlace(folder, await folder.progress.read(), await folder.draft.read())

      assert.equal(await find(), 'Library')
      await folder.keepShown({})
      assert.equal(await find(), 'Hall')
      await saveLetterSettings(folder, letters)
      assert.equal(await find(), 'Hall')
      assert.doesNotMatch(readFileSync(folder.progress.path, 'utf8'), /Hall/)
    }))
})
