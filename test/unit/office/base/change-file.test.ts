import { strict as assert } from 'node:assert'
import {
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  statSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs'
import { basename, join } from 'node:path'
import { FILE_GROUPS } from '../../../../apps/desk/store/file-groups.ts'
import { listFilesBelow } from '../../../../apps/desk/store/files.ts'
import { changeFile } from '../../../../apps/office/base/files/change-file.ts'
import { TEMPORARY_NAME } from '../../../../node/system/files/durable-writes.ts'
import { inTemporaryDirectory } from '../../../support/basics/temporary-directory.ts'

const append = (path: string, text: string) => async () => `${readFileSync(path, 'utf8')}${text}`
const refusal = () => Promise.reject(new Error('refused'))

/** Gives `use` a file, and a second path to it. The two paths share no queue, like two processes. */
function withFile(use: (path: string, alias: string, directory: string) => Promise<void>): Promise<void> {
  return inTemporaryDirectory(async (root) => {
    const directory = join(root, 'real')
    mkdirSync(directory)
    symlinkSync(directory, join(root, 'alias'), 'junction')
    writeFileSync(join(directory, 'file'), '')
    await use(join(directory, 'file'), join(root, 'alias', 'file'), directory)
  })
}

describe('a change of a file', () => {
  it('follows the earlier changes of its process, also a refused one', () =>
    withFile(async (path, _, directory) => {
      const changes = [
        append(path, 'a'),
        refusal,
        async () => undefined,
        append(path, 'b'),
        append(path, 'c'),
      ]
      const settled = await Promise.allSettled(changes.map((change) => changeFile(path, change)))
      assert.equal(settled.filter(({ status }) => status === 'rejected').length, 1)
      assert.equal(readFileSync(path, 'utf8'), 'abc')
      assert.deepEqual(readdirSync(directory), ['file'])
    }))

  it('is repeated if another writer has deleted its claim, and then has a longer lease', () =>
    withFile(async (path, alias, directory) => {
      const doublings: string[] = []
      await changeFile(path, async () => {
        const next = await append(path, 'slow ')()
        doublings.push(
          readdirSync(directory)
            .find((name) => name !== 'file')!
            .split('-')[1]!,
        )
        if (doublings.length === 1) await changeFile(alias, append(alias, 'quick '))
        return next
      })
      assert.equal(readFileSync(path, 'utf8'), 'quick slow ')
      assert.deepEqual(doublings, ['0000', '0001'])
    }))

  it('fails with `busy` if its turn does not come in time, but does not wait for another file', () =>
    withFile(async (path, alias, directory) => {
      await changeFile(path, async () => {
        await assert.rejects(changeFile(alias, append(alias, 'late'), { waitMs: 0 }), { code: 'busy' })
        await changeFile(join(directory, 'other'), async () => 'other', { waitMs: 0 })
        return 'first'
      })
      assert.equal(readFileSync(path, 'utf8'), 'first')
    }))

  it('has a claim that the backups of a desk and of a node leave out', () =>
    withFile((path, _, directory) =>
      changeFile(path, async () => {
        assert.deepEqual(await listFilesBelow(directory), ['file'])
        assert.equal(readdirSync(directory).filter((name) => TEMPORARY_NAME.test(name)).length, 1)
        return undefined
      }),
    ))

  for (const [group, name] of [
    ['codes', 'credentials/credentials.csv'],
    ['register', 'credentials/register-for-mails.csv'],
    ['attendance', 'who-voted.xlsx'],
  ] as const)
    it(`has a claim that the desk deletes with the ${group}, if it is that of ${name}`, () =>
      inTemporaryDirectory((folder) => {
        mkdirSync(join(folder, 'credentials'))
        return changeFile(join(folder, name), async () => {
          const found = await FILE_GROUPS[group].find(folder)
          assert.deepEqual(
            found.map((path) => TEMPORARY_NAME.test(basename(path))),
            [true],
          )
          return undefined
        })
      }))

  it('creates a private directory and file, unless it is refused or needless', () =>
    inTemporaryDirectory(async (root) => {
      const [directory, path] = [join(root, 'new'), join(root, 'new', 'file')]
      await assert.rejects(changeFile(path, refusal), /refused/)
      await changeFile(path, async () => undefined)
      assert.equal(existsSync(directory), false)

      await changeFile(path, async () => 'text')
      assert.equal(readFileSync(path, 'utf8'), 'text')
      if (process.platform !== 'win32')
        assert.deepEqual([statSync(directory).mode & 0o777, statSync(path).mode & 0o777], [0o700, 0o600])
    }))

  it('says that the file cannot be written if a directory has its name', () =>
    withFile(async (_, __, directory) => {
      await assert.rejects(
        changeFile(directory, async () => 'text'),
        { code: 'file-unwritable' },
      )
    }))
})
