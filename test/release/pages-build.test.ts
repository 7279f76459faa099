/** The build of the web pages, which anybody can repeat to compare a server's files with the source. */
import { strict as assert } from 'node:assert'
import { execFile } from 'node:child_process'
import { cp, mkdir, readdir, readFile, symlink } from 'node:fs/promises'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { promisify } from 'node:util'
import { brotliDecompressSync } from 'node:zlib'
import { MAX_BUILD_MS } from '../support/basics/max-wait.ts'
import { inTemporaryDirectory } from '../support/basics/temporary-directory.ts'
import { requireBuild } from '../support/processes/processes.ts'
import { ROOT, SOURCE_FOLDERS } from '../support/source/source-files.ts'

const BUILD = `
import { buildPages } from './scripts/build/pages.ts'
await buildPages()`

/** Copies the source to a new directory, and builds the pages there. */
async function buildIn(checkout: string): Promise<void> {
  await mkdir(checkout, { recursive: true })
  for (const name of [...SOURCE_FOLDERS, 'scripts', 'package.json'])
    await cp(join(ROOT, name), join(checkout, name), { recursive: true })
  await symlink(join(ROOT, 'node_modules'), join(checkout, 'node_modules'))
  const loader = pathToFileURL(join(ROOT, 'node_modules/tsx/dist/loader.mjs')).href
  const program = ['--import', loader, '--input-type=module', '--eval', BUILD]
  await promisify(execFile)(process.execPath, program, { cwd: checkout, timeout: MAX_BUILD_MS })
}

/** Returns the built files of a checkout by name. */
async function pagesIn(checkout: string): Promise<ReadonlyMap<string, string>> {
  const pages = join(checkout, 'dist/pages')
  const files = (await readdir(pages)).sort()
  const contents = files.map(
    async (name) => [name, (await readFile(join(pages, name))).toString('base64')] as const,
  )
  return new Map(await Promise.all(contents))
}

describe('the build of the web pages', () => {
  before(requireBuild)

  it('makes the same files in every directory, and names its release', () =>
    inTemporaryDirectory(async (directory) => {
      const elsewhere = join(directory, 'somewhere', 'deeper', 'down')
      await buildIn(elsewhere)
      const [one, other] = [await pagesIn(ROOT), await pagesIn(elsewhere)]
      const names = [...one.keys()].filter((name) => !name.endsWith('.br'))
      assert.deepEqual([...other.keys()], names)
      for (const [name, content] of one) {
        const plain = Buffer.from(content, 'base64')
        const same = name.endsWith('.br') ? brotliDecompressSync(plain) : plain
        const built = other.get(name.replace(/\.br$/, ''))
        assert.ok(built === same.toString('base64'), `${name} differs: is the build of these sources?`)
      }

      const { version } = JSON.parse(await readFile(join(ROOT, 'package.json'), 'utf8'))
      const manifest = JSON.parse(Buffer.from(one.get('manifest.json') ?? '', 'base64').toString())
      assert.equal(manifest.release, version)
      assert.deepEqual(
        Object.keys(manifest.files),
        names.filter((name) => name !== 'manifest.json'),
      )
    }))
})
