/**
 * How `npm run package:desk` gets Node.js: a server on this machine has small files with the same folders as
 * those at nodejs.org.
 */
import { strict as assert } from 'node:assert'
import { execFileSync } from 'node:child_process'
import { createHash } from 'node:crypto'
import { once } from 'node:events'
import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { join } from 'node:path'
import { zipSync } from 'fflate'
import { fetchRuntime, type RuntimeSource } from '../../scripts/desk-archive/runtime.ts'
import { SYSTEMS, type TargetSystem } from '../../scripts/desk-archive/systems.ts'
import { inTemporaryDirectory } from '../support/basics/temporary-directory.ts'
import { serveFolder } from './static-site.ts'

const LINUX = 'node-v1.2.3-linux-x64.tar.gz'
const WINDOWS = 'node-v1.2.3-win-x64.zip'

interface Release {
  readonly source: RuntimeSource
  readonly linux: TargetSystem
  readonly windows: TargetSystem
  /** What the person who waits has read. */
  readonly lines: readonly string[]
  stopServer(): Promise<void>
}

/** Serves a release for Linux and Windows, and calls `use` with an empty place for the downloads. */
function withRelease(use: (release: Release) => Promise<void>): Promise<void> {
  return inTemporaryDirectory(async (directory) => {
    const release = join(directory, 'release')
    mkdirSync(join(release, 'node-v1.2.3-linux-x64/bin'), { recursive: true })
    writeFileSync(join(release, 'node-v1.2.3-linux-x64/bin/node'), 'program for Linux')
    writeFileSync(join(release, 'node-v1.2.3-linux-x64/LICENSE'), 'licence for Linux')
    execFileSync('tar', ['-czf', LINUX, 'node-v1.2.3-linux-x64'], { cwd: release })
    const inZip = {
      'node.exe': Buffer.from('program for Windows'),
      LICENSE: Buffer.from('licence for Windows'),
    }
    writeFileSync(join(release, WINDOWS), zipSync({ 'node-v1.2.3-win-x64': inZip }))
    writeFileSync(join(release, '_headers'), '')
    const hashOf = (file: string): string =>
      createHash('sha256')
        .update(readFileSync(join(release, file)))
        .digest('hex')
    const site = await serveFolder(release)
    const lines: string[] = []
    try {
      await use({
        source: {
          release: site.url.slice(0, -1),
          downloads: join(directory, 'archives/downloads'),
          report: (line) => lines.push(line),
        },
        linux: { ...SYSTEMS.linux!, file: LINUX, sha256: hashOf(LINUX) },
        windows: { ...SYSTEMS.windows!, file: WINDOWS, sha256: hashOf(WINDOWS) },
        lines,
        stopServer: site.close,
      })
    } finally {
      await site.close()
    }
  })
}

/** Returns the two texts in what was fetched. */
async function textsOf(system: TargetSystem, source: RuntimeSource): Promise<readonly string[]> {
  const { node, licence } = await fetchRuntime(system, source)
  return [node, licence].map((bytes) => Buffer.from(bytes).toString())
}

describe('Node.js in the archive of the desk', () => {
  it("comes with its licence from its makers' files, which stay for a run without the server", () =>
    withRelease(async ({ source, linux, windows, lines, stopServer }) => {
      for (const _ of ['with the server', 'without']) {
        assert.deepEqual(await textsOf(linux, source), ['program for Linux', 'licence for Linux'])
        assert.deepEqual(await textsOf(windows, source), ['program for Windows', 'licence for Windows'])
        await stopServer()
      }
      assert.deepEqual(lines, [
        `Downloading ${source.release}/${LINUX}`,
        `Downloading ${source.release}/${WINDOWS}`,
      ])
      assert.deepEqual(readdirSync(source.downloads), [LINUX, WINDOWS])
    }))

  it('is not unpacked from a file with another hash, which stays where the error says', () =>
    withRelease(async ({ source, linux, windows }) => {
      const path = join(source.downloads, LINUX)
      for (const _ of ['downloaded', 'already there'])
        await assert.rejects(
          fetchRuntime({ ...linux, sha256: windows.sha256 }, source),
          ({ message }: Error) => {
            assert.ok(message.startsWith(`${path} has the SHA-256 ${linux.sha256}, but `), message)
            assert.ok(message.includes(windows.sha256), message)
            return true
          },
        )
      assert.deepEqual(readdirSync(source.downloads), [LINUX])
    }))

  it('can be put into the folder by hand if the download fails, as the error says', () =>
    withRelease(async ({ source, linux }) => {
      const file = readFileSync(join(source.downloads, '../../release', LINUX))
      const fails = async (
        reason: RegExp,
        changes: Partial<RuntimeSource> = {},
        system = linux,
      ): Promise<void> => {
        const from = { ...source, ...changes }
        await assert.rejects(fetchRuntime(system, from), ({ message }: Error) => {
          assert.match(message, reason)
          assert.ok(message.startsWith(`${from.release}/${system.file} cannot be downloaded: `), message)
          assert.ok(message.includes(` into the folder ${source.downloads}, and start again`), message)
          return true
        })
        assert.deepEqual(readdirSync(source.downloads), [])
      }
      await fails(/: the server answered with the status 404\. /, {}, { ...linux, file: 'other.tar.gz' })
      await fails(/: it has more than [\d.]+ MB\. /, { bytesMax: file.length - 1 })
      const stuck = createServer((_, response) => response.write('the first bytes')).listen(0, '127.0.0.1')
      await once(stuck, 'listening')
      const release = `http://127.0.0.1:${(stuck.address() as AddressInfo).port}`
      try {
        await fails(/: the server sent nothing for 0\.05 seconds\. /, { release, silenceMs: 50 })
      } finally {
        stuck.closeAllConnections()
        await new Promise((done) => stuck.close(done))
      }
      await fails(/: connect ECONNREFUSED [\d.:]+\. /, { release })

      writeFileSync(join(source.downloads, LINUX), file)
      assert.deepEqual(await textsOf(linux, source), ['program for Linux', 'licence for Linux'])
    }))

  it('may have as many bytes as the limit', () =>
    withRelease(async ({ source, linux }) => {
      const { length } = readFileSync(join(source.downloads, '../../release', LINUX))
      assert.equal((await textsOf(linux, { ...source, bytesMax: length })).length, 2)
    }))
})
