/**
 * The archives of the clerk's desk for people without Node.js. The starter of the one for Linux runs, without
 * Node.js on the path.
 */

import { strict as assert } from 'node:assert'
import { spawnSync } from 'node:child_process'
import { existsSync, mkdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { build } from 'esbuild'
import { unzipSync } from 'fflate'
import { EXTERNAL, ROOT } from '../../scripts/build/settings.ts'
import { deskArchive, FOLDER } from '../../scripts/desk-archive/archive.ts'
import { SYSTEMS } from '../../scripts/desk-archive/systems.ts'
import { inTemporaryDirectory } from '../support/basics/temporary-directory.ts'
import { aBrowser, requestPage } from '../support/desk/desk.ts'
import { modesIn, unpack } from '../support/desk/unpack.ts'
import { requireBuild, until } from '../support/processes/processes.ts'
import { LINUX, skipWithout } from '../support/programs/needs.ts'

const NOTHING = { node: new Uint8Array(1), licence: new Uint8Array(1) }

describe("the archive of the clerk's desk", () => {
  before(requireBuild)

  it('has a starter, and a program that can run, for each system', () => {
    const executable = (name: string): string[] =>
      [...modesIn(deskArchive(SYSTEMS[name]!, NOTHING, 0))]
        .filter(([, mode]) => mode === 0o100755)
        .map(([path]) => path.slice(FOLDER.length + 1))
    assert.deepEqual(executable('linux'), ['Open the desk.desktop', 'Open the desk.sh', 'program/node'])
    const app = 'Open the desk.app/Contents'
    assert.deepEqual(executable('mac'), [`${app}/MacOS/open-desk`, `${app}/Resources/program/node`])
    const windows = unzipSync(deskArchive(SYSTEMS.windows!, NOTHING, 0))
    const readMe = Buffer.from(windows[`${FOLDER}/Read me first.txt`]!).toString()
    assert.match(readMe, /^\ufeffThe clerk's desk of psephos \d+\.\d+\.\d+, for Windows\r\n.*日本語\r\n/s)
    assert.match(Buffer.from(windows[`${FOLDER}/Open the desk.cmd`]!).toString(), /^@echo off\r\n.*main\.js/s)
    for (const path of ['program/node.exe', 'program/dist/program/main.js', 'program/dist/desk/style.css'])
      assert.ok(windows[`${FOLDER}/${path}`], path)
  })

  it("has starters that trust the system's certificate authorities", () => {
    for (const starter of [
      'linux/Open the desk.sh',
      'mac/Open the desk.app/Contents/MacOS/open-desk',
      'windows/Open the desk.cmd',
    ])
      assert.match(
        readFileSync(new URL(`../../scripts/desk-archive/${starter}`, import.meta.url), 'utf8'),
        /^(?:export|set) NODE_USE_SYSTEM_CA=1$/m,
      )
  })

  it('has the same bytes each time', () => {
    const [one, other] = [1, 2].map(() => deskArchive(SYSTEMS['mac-intel']!, NOTHING, 0))
    assert.ok(Buffer.from(one!).equals(other!))
  })

  it('loads no package with a binary before a node asks for it', async () => {
    const { metafile } = await build({
      absWorkingDir: ROOT,
      entryPoints: ['apps/cli/desk/desk.ts'],
      outdir: 'dist',
      write: false,
      bundle: true,
      splitting: true,
      format: 'esm',
      platform: 'node',
      external: EXTERNAL,
      metafile: true,
      logLevel: 'error',
    })
    // `node/system/process/native-hasher.ts` loads that hasher only if the binary works.
    const imported = Object.entries(metafile.inputs)
      .filter(([file]) => !file.endsWith('/hasher/hashtree.js'))
      .flatMap(([, { imports }]) =>
        imports.filter(({ kind }) => kind !== 'dynamic-import').map(({ path }) => path),
      )
    assert.ok(imported.includes('apps/desk/server.ts'))
    assert.deepEqual(
      imported.filter((path) => EXTERNAL.some((name) => path.startsWith(name))),
      [],
    )
  })

  it('opens one desk in the browser without Node.js on the path, and says in a window what went wrong', function () {
    skipWithout(this, LINUX)
    return inTemporaryDirectory(async (directory) => {
      const runtime = { node: readFileSync(process.execPath), licence: new Uint8Array(1) }
      unpack(deskArchive(SYSTEMS.linux!, runtime, 0), directory)
      const path = join(directory, 'path')
      mkdirSync(path)
      symlinkSync('/usr/bin/dirname', join(path, 'dirname'))
      for (const name of ['xdg-open', 'open', 'zenity'])
        writeFileSync(join(path, name), `#!/bin/sh\necho "$*" >>'${directory}/shown'\n`, { mode: 0o755 })
      const start = (home: string): number | null =>
        spawnSync(join(directory, FOLDER, 'Open the desk.sh'), {
          env: { HOME: home, PATH: path, DISPLAY: ':0' },
        }).status
      const shown = (lines: number): Promise<readonly string[]> =>
        until('a page or a window', async () => {
          const text = existsSync(join(directory, 'shown'))
            ? readFileSync(join(directory, 'shown'), 'utf8')
            : ''
          return text.split('\n').length > lines ? text.split('\n') : undefined
        })

      const wrong = join(directory, 'wrong')
      mkdirSync(join(wrong, 'psephos-desk/letters'), { recursive: true })
      assert.equal(start(wrong), 1)
      assert.match((await shown(1))[0]!, /^--error .*psephos-desk has other files/)

      assert.equal(start(directory), 0)
      const door = join(directory, 'psephos-desk/open-desk.html')
      const url = /url=([^"]+)/.exec(readFileSync(door, 'utf8'))?.[1] ?? ''
      const browser = await aBrowser(url)
      try {
        assert.equal(start(directory), 0)
        assert.deepEqual((await shown(3)).slice(1, 3), [door, door])
        assert.ok(readFileSync(door, 'utf8').includes(url), 'the second start opens the same desk')
      } finally {
        await browser.send('close', {})
      }
      await until('the end of the desk', async () => (existsSync(door) ? undefined : true))
      // The desk removes that file before it closes its port.
      const refusal = await until('the closing of its port', () =>
        requestPage(url).then(
          () => undefined,
          (error) => error,
        ),
      )
      assert.match(refusal.code, /^ECONN/)
    })
  })
})
