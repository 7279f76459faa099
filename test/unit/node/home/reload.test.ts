import { strict as assert } from 'node:assert'
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { createSettingsReloader } from '../../../../node/home/reload.ts'
import { formatSettingsYaml, type NodeSettings } from '../../../../node/home/settings.ts'
import { createLogger } from '../../../../node/system/log/logger.ts'
import { inTemporaryDirectory } from '../../../support/basics/temporary-directory.ts'

const PEER = '/ip4/192.0.2.1/tcp/7000/p2p/12D3KooWQYhTNQdmr3ArTeUHRYzFg94BKyTkoWBDWez9kSCVe2Xo'
const SETTINGS: NodeSettings = { name: 'City', listen: [], peers: [], logLevel: 'info' }

interface Stage {
  /** Writes the settings with these changes and reads them; the lines that were logged. */
  readonly change: (changes: Partial<NodeSettings>) => Promise<readonly Record<string, unknown>[]>
  readonly write: (text: string) => Promise<readonly Record<string, unknown>[]>
  readonly kept: (readonly string[])[]
  /** Whether a line of this level is written now. */
  readonly writes: (level: 'info' | 'debug') => boolean
}

function withHome(use: (stage: Stage) => Promise<void>, keepsPeers = true): Promise<void> {
  return inTemporaryDirectory(async (directory) => {
    const lines: string[] = []
    const kept: (readonly string[])[] = []
    const logger = createLogger('info', { write: (line) => void lines.push(line) })
    const reload = await createSettingsReloader(
      { directory, settings: SETTINGS },
      { logger, ...(keepsPeers && { keepPeers: (peers) => void kept.push(peers) }) },
    )
    const write = async (text: string): Promise<readonly Record<string, unknown>[]> => {
      writeFileSync(join(directory, 'node.yaml'), text)
      const before = lines.length
      await reload()
      return lines.slice(before).map((line) => JSON.parse(line))
    }
    const writes = (level: 'info' | 'debug'): boolean => {
      const before = lines.length
      logger[level]('a line')
      return lines.length > before
    }
    await use({
      write,
      change: (changes) => write(formatSettingsYaml({ ...SETTINGS, ...changes })),
      kept,
      writes,
    })
  })
}

describe('settings that change while a node runs', () => {
  it('are taken over: log level and peers', () =>
    withHome(async ({ change, kept, writes }) => {
      assert.ok(!writes('debug'))
      const [line, ...others] = await change({ logLevel: 'debug', peers: [PEER] })
      assert.deepEqual([line?.level, line?.taken], ['info', ['peers', 'logLevel']])
      assert.deepEqual(others, [])
      assert.deepEqual(kept, [[PEER]])
      assert.ok(writes('debug'))
      await change({ logLevel: 'error' })
      assert.deepEqual(kept, [[PEER], []])
      assert.ok(!writes('info'))
    }))

  it('are reported as they were taken, also if the new level hides such lines', () =>
    withHome(async ({ change }) => {
      const said = async (changes: Partial<NodeSettings>) => (await change(changes)).map(({ msg }) => msg)
      assert.deepEqual(await said({}), ['the settings have not changed'])
      assert.deepEqual(await said({ listen: ['/ip4/127.0.0.1/tcp/7001'] }), [
        'nothing changes until a restart',
      ])
      assert.deepEqual(await said({ logLevel: 'error' }), ['new settings are in use'])
      assert.deepEqual(await said({ name: 'Town' }), [
        'some new settings are in use, the others need a restart',
      ])
    }))

  it('get a warning if YAML cuts a text', () =>
    withHome(async ({ write }) => {
      const [line] = await write('name: City #2\nlisten: []\n')
      assert.equal(line?.level, 'warn')
      assert.match(String(line?.reason), /node\.yaml:1: "#2" is a comment/)
    }))

  it('are named in one line where they need a restart, until there was one', () =>
    withHome(async ({ change, kept }) => {
      for (const logLevel of ['debug', 'info'] as const) {
        const [line, ...others] = await change({ logLevel, name: 'Town', verifierThreads: 2 })
        assert.deepEqual(
          [line?.level, line?.taken, line?.needRestart],
          ['warn', ['logLevel'], ['name', 'verifierThreads']],
        )
        assert.deepEqual(others, [])
      }
      assert.deepEqual(kept, [])
    }))

  it('change nothing where the file is broken, which is one error', () =>
    withHome(async ({ write, kept, writes }) => {
      const [line, ...others] = await write(
        `${formatSettingsYaml({ ...SETTINGS, peers: [PEER], logLevel: 'debug' })}oops: 1`,
      )
      assert.equal(line?.level, 'error')
      assert.match(String(line?.reason), /node\.yaml:\d+: oops: /)
      assert.deepEqual(others, [])
      assert.deepEqual(kept, [])
      assert.ok(!writes('debug'))
    }))

  it('leave a level alone that was set for this run, until the file says another', () =>
    withHome(async ({ change, writes }) => {
      await change({ logLevel: 'debug' })
      await change({ logLevel: 'debug', peers: [PEER] })
      assert.ok(writes('debug'))
    }))

  it('wait for a restart in a process that keeps no peers', () =>
    withHome(async ({ change }) => {
      const [line] = await change({ peers: [PEER] })
      assert.deepEqual(line?.needRestart, ['peers'])
    }, false))
})
