/** The files and folders in which a desk keeps an election. */

import { strict as assert } from 'node:assert'
import { mkdir, mkdtemp, rm, symlink } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import * as z from 'zod'
import { SMALL_FILE_BYTES_MAX } from '../../../../apps/desk/limits.ts'
import { ElectionFolder } from '../../../../apps/desk/store/election.ts'
import { DeskFolder } from '../../../../apps/desk/store/folder.ts'
import { JsonFile } from '../../../../apps/desk/store/json-file.ts'
import { pathExists } from '../../../../node/home/home.ts'
import { inTemporaryDirectory } from '../../../support/basics/temporary-directory.ts'

describe('a JSON file of the desk', () => {
  it('refuses to write what it cannot read back', () =>
    inTemporaryDirectory(async (directory) => {
      const file = new JsonFile(
        join(directory, 'file.json'),
        z.object({ text: z.string().min(1) }),
        { text: 'a' },
        100,
      )
      await file.change(() => ({ text: 'b' }))
      for (const text of ['é'.repeat(50), '']) await assert.rejects(file.change(() => ({ text })))
      assert.deepEqual(await file.read(), { text: 'b' })
    }))

  it('parses a large file once, until it changes', () =>
    inTemporaryDirectory(async (directory) => {
      const file = new JsonFile(join(directory, 'file.json'), z.object({ text: z.string() }), { text: '' })
      for (const text of ['a', 'b'].map((letter) => letter.repeat(SMALL_FILE_BYTES_MAX))) {
        await file.set({ text })
        assert.deepEqual(await file.read(), { text })
        assert.equal(await file.read(), await file.read())
      }
    }))
})

describe('the folder of an election: a draft of another administrator', () => {
  it('does not get the folder of an election whose id differs only in case', async () => {
    const path = await mkdtemp(join(tmpdir(), 'psephos-case-'))
    try {
      const desk = await DeskFolder.open(path)
      const own = new ElectionFolder(desk, 'abcdefghjkmnpq')
      const foreign = new ElectionFolder(desk, 'Abcdefghjkmnpq')
      await mkdir(own.path, { recursive: true })
      // Where names have case, a link stands for the file systems on which they have none.
      if (!(await pathExists(foreign.path))) await symlink(own.path, foreign.path)
      assert.throws(() => new ElectionFolder(desk, foreign.uuid), { code: 'unknown-election' })
      assert.equal(new ElectionFolder(desk, own.uuid).path, own.path)
    } finally {
      await rm(path, { recursive: true })
    }
  })
})
