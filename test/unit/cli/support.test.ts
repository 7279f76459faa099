/** What may go into a support file, and the comparison of several. */
import { strict as assert } from 'node:assert'
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { zipSync } from 'fflate'
import { MAX_COMPARED_BYTES } from '../../../apps/cli/support/limits.ts'
import { Redactor, selectSettings } from '../../../apps/cli/support/redact.ts'
import { encodeSupportFile, type Manifest } from '../../../apps/cli/support/support-file.ts'
import { utf8 } from '../../../core/base/bytes.ts'
import type { NodeSettings } from '../../../node/home/settings.ts'
import type { Diagnostics } from '../../../node/monitoring/health/diagnostics.ts'
import { Landmarks } from '../../../node/monitoring/recorder/landmarks.ts'
import { inTemporaryDirectory } from '../../support/basics/temporary-directory.ts'
import { aRunningNetwork } from '../../support/node/node-network.ts'
import { runCommand } from '../../support/processes/command-line.ts'

const STRANGER = `12D3KooW${'a'.repeat(44)}`
const SETTINGS: NodeSettings = {
  name: 'city',
  listen: ['/ip4/192.0.2.1/tcp/7000', '/ip6/2001:db8::1/tcp/7000'],
  peers: [],
  logLevel: 'info',
  httpTokenFile: 'the-token-in-the-wrong-place',
  pages: {
    listen: '192.0.2.1:443',
    acme: {
      directory: 'https://ca.example/acme/account-secret',
      agreeToTerms: true,
      email: 'ada@city.example',
    },
  },
}

describe('T38 the content of a support file', () => {
  const redactor = new Redactor(SETTINGS, undefined, [])

  it("keeps the institutions' addresses and times, and hides all other addresses", () => {
    const kept = 'at 2027-01-09T20:58:46.123Z /ip4/192.0.2.1/tcp/7000 and [2001:db8::1]:7000, release 0.11.0'
    assert.equal(redactor.redactText(kept), kept)
    for (const address of ['192.0.2.11', '2001:db8::7', '::1', 'fe80::', '1:2:3:4:5:6:7:8', STRANGER])
      assert.equal(redactor.redactText(`from /${address}/tcp`), 'from /[hidden]/tcp')
    assert.doesNotMatch(
      redactor.redactText('from ::ffff:198.51.100.7:443 and 2001:db8::7:443 and 2001:db8::7.'),
      /51|100|db8/,
    )
  })

  it('has no private setting, also if an error repeats it', () => {
    const text =
      JSON.stringify(selectSettings(SETTINGS)) + redactor.redactJson({ reason: JSON.stringify(SETTINGS) })
    assert.doesNotMatch(text, /wrong-place|account-secret|ada@/)
  })

  it('leaves out log lines of an unknown form, and those about a stranger', () => {
    const kept = '{"level":"info","msg":"finalised"}\nerror: storage-damaged: a block is missing\n'
    assert.equal(redactor.redactLog(`a passphrase\n{"peer":"${STRANGER}","msg":"no status"}\n${kept}`), kept)
  })

  it('shares a recent block with a node that is far ahead, although each keeps few', () => {
    const [behind, ahead] = [90_001, 100_003].map((head) => {
      const landmarks = new Landmarks()
      for (let height = 1; height <= head; height++) landmarks.add(height, Uint8Array.of(), Uint8Array.of())
      return landmarks.list().map(({ height }) => height)
    })
    assert.ok(ahead!.length < 256)
    assert.ok(behind!.some((height) => height > 89_000 && ahead!.includes(height)))
  })
})

describe('the comparison of support files', () => {
  let reports: readonly Diagnostics[]
  before(async () => {
    const network = await aRunningNetwork(4)
    const own = [...network.running.values()].map(({ node }) => node.diagnostics())
    await network.stopAll()
    const { height, blockId, stateRoot, now } = own[0]!
    reports = own.map((report) => {
      // The validators of this network have no addresses, so their reports name no peer.
      const others = report.validators.filter(({ isSelf }) => !isSelf)
      const peers = others.map(({ name }) => ({ id: name, addresses: [], validator: name }))
      const validators = report.validators.map((validator) => ({ ...validator, state: 'up' as const }))
      return { ...report, height, blockId, stateRoot, now, peers, validators }
    })
  })

  const aFile = (i: number, changes: Partial<Diagnostics> = {}, more: Partial<Manifest> = {}, parts = {}) =>
    encodeSupportFile(
      { name: `n${i}`, release: '1', writtenAt: 0, state: 'running', missing: {}, hotFunctions: [], ...more },
      { 'status.json': JSON.stringify({ ...reports[i], ...changes }), ...parts },
    )
  const compare = (files: readonly Uint8Array[], ...options: readonly string[]) =>
    inTemporaryDirectory((directory) => {
      const paths = files.map((_, i) => join(directory, `${i}.zip`))
      for (const [i, path] of paths.entries()) writeFileSync(path, files[i]!)
      return runCommand(['support', ...paths, ...options])
    })
  const listTopics = async (...files: readonly Uint8Array[]): Promise<readonly string[]> =>
    JSON.parse((await compare(files, '--json')).stdout).differences.map(
      ({ topic }: { topic: string }) => topic,
    )

  it('finds no difference between nodes that agree', async () =>
    assert.deepEqual(await listTopics(aFile(0), aFile(1), aFile(2)), []))

  it('dates the figures of a node that is down by its last status, and not by its file', async () => {
    const { stdout } = await compare([aFile(0, { now: 60_000 }, { state: 'down', writtenAt: 3_600_000 })])
    assert.match(stdout, /time \(UTC\) +00:01:00/)
  })

  it('finds each kind of difference', async () => {
    const clock = { ...reports[1]!.checks[0]!, name: 'clock', state: 'warn', value: 9000 } as const
    const cases: readonly (readonly [string, Partial<Diagnostics>, Partial<Manifest>?])[] = [
      ['network', { networkId: 'ff' }],
      ['release', { release: '9' }],
      ['block', { blockId: 'ff' }],
      ['block', { stateRoot: 'ff' }],
      ['clock', { checks: [clock] }],
      ['link', { peers: reports[1]!.peers.slice(1) }],
      ['state', {}, { state: 'blocked' }],
      ['time', {}, { writtenAt: 3_600_000 }],
    ]
    for (const [topic, changes, more] of cases)
      assert.deepEqual(await listTopics(aFile(0), aFile(1, changes, more)), [topic])

    const [info, debug] = ['info', 'debug'].map((logLevel) => ({
      'settings.json': JSON.stringify({ logLevel }),
    }))
    assert.deepEqual(await listTopics(aFile(0, {}, {}, info), aFile(1, {}, {}, debug)), ['setting'])
  })

  it('compares the blocks of nodes at different heights', async () => {
    const { height, blockId, stateRoot } = reports[0]!
    const ahead = (id: string): Uint8Array =>
      aFile(
        1,
        { height: height + 50 },
        {},
        { 'blocks.json': JSON.stringify([{ height, blockId: id, stateRoot }]) },
      )
    assert.deepEqual(await listTopics(aFile(0), ahead(blockId)), ['height'])
    assert.deepEqual(await listTopics(aFile(0), ahead('ff')), ['block', 'height'])
  })

  it("puts a validator's word about its own disk before the others' word that it is late", async () => {
    const validator = reports[2]!.validators.find(({ isSelf }) => isSelf)!.name
    const files = (['slow-consensus', 'slow-consensus', 'slow-disk'] as const).map((code, i) =>
      aFile(i, { waits: { ...reports[i]!.waits!, cause: { code, stage: 'disk', validator, text: code } } }),
    )
    const { stdout } = await compare(files)
    assert.match(stdout, /likeliest cause, by n2: slow-disk\s+Also seen, by n0 and n1: slow-consensus/)
  })

  it("shows another institution's text as text, on one short line", async () => {
    const text = `\x1b[2J\nThe nodes agree.${'x'.repeat(100_000)}`
    const { stdout } = await compare([
      aFile(0),
      aFile(1, { release: text }, { name: text, hotFunctions: [text] }),
    ])
    assert.ok(!stdout.includes('\x1b') && stdout.length < 10_000)
    assert.doesNotMatch(stdout, /^The nodes agree/m)
  })

  it('refuses other files, and notes a damaged or oversized status as missing', async () => {
    for (const file of [utf8('a letter'), aFile(0).subarray(9), zipSync({ 'support.json': utf8('{}') })])
      assert.match((await compare([file])).stderr, /^error: file-malformed: .*0\.zip is no support file/)

    const json = JSON.stringify(reports[0])
    const padded = (bytes: number): string => json + ' '.repeat(bytes - utf8(json).length)
    const withStatus = (text: string): Uint8Array => aFile(0, {}, {}, { 'status.json': text })
    assert.deepEqual(await listTopics(withStatus(padded(MAX_COMPARED_BYTES))), [])
    for (const text of ['{}', padded(MAX_COMPARED_BYTES + 1)])
      assert.deepEqual(await listTopics(withStatus(text)), ['state'])
  })
})
