import { strict as assert } from 'node:assert'
import { readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { readSecret } from '../../../../apps/cli/passphrase.ts'
import { OfficeError } from '../../../../apps/office/base/error.ts'
import {
  readInput,
  readText,
  replaceFile,
  replaceFileBy,
  writeNewFile,
} from '../../../../apps/office/base/files/read-write.ts'
import { inTemporaryDirectory } from '../../../support/basics/temporary-directory.ts'

const codeOf = async (work: Promise<unknown>): Promise<string> => {
  try {
    await work
    return 'done'
  } catch (error) {
    return error instanceof OfficeError ? error.code : String(error)
  }
}

function secretSources(stdin: string): Parameters<typeof readSecret>[1] {
  return {
    stdin: (async function* () {
      yield stdin
    })(),
    warn: () => {},
  }
}

describe("the commands' files", () => {
  it('are read up to a limit and not beyond, pipes and devices too', () =>
    inTemporaryDirectory(async (directory) => {
      const path = join(directory, 'ten')
      writeFileSync(path, '0123456789')
      assert.equal((await readInput(path, 10)).length, 10)
      assert.equal(await codeOf(readInput(path, 9)), 'file-too-large')
      assert.equal(await codeOf(readInput('/dev/zero', 1_000_000)), 'file-too-large')
      assert.equal((await readInput('/dev/null', 0)).length, 0)
    }))

  it('say what is wrong with them', () =>
    inTemporaryDirectory(async (directory) => {
      assert.equal(await codeOf(readInput(join(directory, 'none'), 10)), 'file-not-found')
      assert.equal(await codeOf(readInput(directory, 10_000)), 'file-unreadable')
      const path = join(directory, 'bytes')
      writeFileSync(path, Uint8Array.of(0x98, 0x81, 0xff))
      assert.equal(await codeOf(readText(path, 10)), 'file-unreadable')
      writeFileSync(path, '{')
      writeFileSync(path, '\ufeff{}')
      assert.deepEqual(await readText(path, 10), '{}', 'a byte order mark is no part of the text')
    }))

  it('are never overwritten where they are new, and replaced whole where that is meant', () =>
    inTemporaryDirectory(async (directory) => {
      const path = join(directory, 'file')
      await writeNewFile(path, 'first', 0o600)
      assert.equal(await codeOf(writeNewFile(path, 'second', 0o600)), 'file-exists')
      assert.equal(readFileSync(path, 'utf8'), 'first')
      await replaceFile(path, 'third')
      assert.equal(readFileSync(path, 'utf8'), 'third')
      assert.equal(await codeOf(replaceFile(join(directory, 'no', 'file'), '')), 'file-unwritable')
    }))

  it('get their name when all of them is written, and leave nothing behind when that fails', () =>
    inTemporaryDirectory(async (directory) => {
      const path = join(directory, 'file')
      await replaceFile(path, 'first')
      const failing = replaceFileBy(path, async ({ write }) => {
        await write('half')
        throw new OfficeError('interrupted', 'stopped')
      })
      assert.equal(await codeOf(failing), 'interrupted')
      assert.deepEqual([readdirSync(directory), readFileSync(path, 'utf8')], [['file'], 'first'])
      await replaceFileBy(path, async ({ write, restart }) => {
        await write('of one peer')
        await restart()
        await write('of ')
        assert.equal(readFileSync(path, 'utf8'), 'first')
        await write('another')
      })
      assert.deepEqual([readdirSync(directory), readFileSync(path, 'utf8')], [['file'], 'of another'])
    }))

  it('hold secrets of one line, which may come from standard input instead', () =>
    inTemporaryDirectory(async (directory) => {
      const path = join(directory, 'secret')
      writeFileSync(path, ' a secret \n')
      assert.equal(await readSecret(path, secretSources('')), 'a secret')
      assert.equal(await readSecret('-', secretSources('another\n')), 'another')
      assert.equal(await readSecret('-', secretSources('x'.repeat(4096))), 'x'.repeat(4096))
      assert.equal(await codeOf(readSecret('-', secretSources('x'.repeat(4097)))), 'file-too-large')
    }))
})
