import { strict as assert } from 'node:assert'
import {
  MAX_NAME_LENGTH,
  MAX_PEER_ADDRESSES,
  MAX_SETTINGS_CHARACTERS,
  MAX_VERIFIER_THREADS,
} from '../../../../node/home/limits.ts'
import {
  applyDefaultSettings,
  checkSettings,
  describeSetting,
  formatSettingsYaml,
  type NodeSettings,
  parseSettings,
  SETTING_NAMES,
} from '../../../../node/home/settings.ts'
import { parseListenAddress } from '../../../../node/system/listen-address.ts'
import { failsWith } from '../../../support/basics/failures.ts'

const SETTINGS: NodeSettings = {
  name: 'City of Athens: "the node"',
  listen: ['/ip4/127.0.0.1/tcp/0', '/ip6/::1/tcp/7001/ws'],
  peers: [],
  logLevel: 'info',
}

const PEER = '/ip4/192.0.2.1/tcp/7000/p2p/12D3KooWQYhTNQdmr3ArTeUHRYzFg94BKyTkoWBDWez9kSCVe2Xo'

const read = (text: string): NodeSettings => parseSettings(text, 'node.yaml')
const refused = (text: string, message?: RegExp): Promise<void> =>
  failsWith('settings-invalid', () => read(text), message)

describe('node settings', () => {
  const text = (changes: object): string => JSON.stringify({ ...SETTINGS, ...changes })

  it('are read as they were written, each under its description', () => {
    const full = { ...SETTINGS, verifierThreads: 2, httpListen: '127.0.0.1:9700', httpTokenFile: 'token' }
    for (const settings of [SETTINGS, full]) assert.deepEqual(read(formatSettingsYaml(settings)), settings)
    for (const name of SETTING_NAMES) {
      assert.match(describeSetting(name), /^\S.*\.$/, name)
      assert.ok(formatSettingsYaml(SETTINGS).includes(`# ${describeSetting(name)}\n`), name)
    }
  })

  it('may be saved by any editor in Unicode, with line ends and blanks of its own', async () => {
    const file = 'name: Ψήφος\nlisten:\n  - /ip4/127.0.0.1/tcp/0\npeers: []\nlogLevel: info\n'
    const expected = { ...SETTINGS, name: 'Ψήφος', listen: ['/ip4/127.0.0.1/tcp/0'] }
    for (const saved of [
      `\ufeff${file}`,
      file.replaceAll('\n', '\r\n'),
      file.replaceAll('\n', '\r'),
      file.replace(': ', ':\u00a0'),
      file.replaceAll('  ', '\t'),
    ])
      for (const encoding of ['utf8', 'utf16le'] as const)
        assert.deepEqual(
          parseSettings(new Uint8Array(Buffer.from(saved, encoding)), 'node.yaml'),
          expected,
          JSON.stringify(saved),
        )
    const old = new Uint8Array(Buffer.from('name: M\xfcnchen\nlisten: []\n', 'latin1'))
    await failsWith('settings-invalid', () => parseSettings(old, 'node.yaml'), /not in UTF-8; save it/)
    await refused('', /the file is empty/)
  })

  it('have defaults for what may be left out', () => {
    assert.deepEqual(read('name: a\nlisten: []\n'), { name: 'a', listen: [], peers: [], logLevel: 'info' })
  })

  it('are refused with unknown keys, wrong types and over their limits, by name', async () => {
    await refused(text({ logLevl: 'debug' }), /logLevl/)
    await refused(text({ logLevel: 'loud' }), /^node\.yaml:1: logLevel: expected one of/)
    await refused(text({ listen: '/ip4/127.0.0.1/tcp/0' }), /listen: /)
    await refused(text({ verifierThreads: 0 }))
    await refused(text({ verifierThreads: MAX_VERIFIER_THREADS + 1 }))
    assert.ok(read(text({ verifierThreads: MAX_VERIFIER_THREADS })))
    await refused(text({ name: 'x'.repeat(MAX_NAME_LENGTH + 1) }))
    await refused(text({ peers: new Array(MAX_PEER_ADDRESSES + 1).fill(PEER) }))
    assert.ok(read(text({ name: 'x'.repeat(MAX_NAME_LENGTH) })))
    assert.ok(read(text({ peers: new Array(MAX_PEER_ADDRESSES).fill(PEER) })))
    const padded = text({}).padEnd(MAX_SETTINGS_CHARACTERS)
    assert.ok(read(padded))
    await refused(`${padded} `, /at most/)
  })

  it('are refused with the line where they are no YAML', async () => {
    await refused('name: a\nlisten: [\n', /node\.yaml:3: not YAML: /)
    await refused('null')
    await refused('name: a\nname: b\nlisten: []\n', /node\.yaml:2: .*given twice/)
    await refused('name: &a x\nlisten: [*a]\n', /alias/i)
  })

  it('are refused with all that is wrong, in the order of the lines', () => {
    const file = [
      'name: 5',
      'lisen: []',
      'listen:',
      '  - /ip4/0.0.0.0/tcp/7000',
      '  - /ip4/0.0.0.0/udp/7000',
      '  - /dns4/example.org/tcp/7000',
      `peers: [${PEER}, /ip4/192.0.2.1/tcp/7000]`,
      'logLevel: loud',
    ].join('\n')
    const { settings, faults } = checkSettings(file)
    assert.equal(settings, undefined)
    assert.deepEqual(
      faults.map(({ line, setting }) => [line, setting]),
      [
        [1, 'name'],
        [2, 'lisen'],
        [5, 'listen.1'],
        [6, 'listen.2'],
        [7, 'peers.1'],
        [8, 'logLevel'],
      ],
    )
    assert.deepEqual(checkSettings('listen: []').faults, [{ setting: 'name', reason: 'is missing' }])
    assert.throws(() => read(file), /^NodeError: node\.yaml:1: name: .* and 5 more: psephos config check/)
  })

  it('are refused where a port is used twice', () => {
    const clash = (listen: readonly string[], httpListen = '127.0.0.1:0'): readonly (string | undefined)[] =>
      checkSettings(text({ listen, httpListen, httpTokenFile: 'token' })).faults.map(({ setting }) => setting)
    const all = '/ip4/0.0.0.0/tcp/7000'
    assert.deepEqual(clash([all, '/ip4/127.0.0.1/tcp/7000/ws']), ['listen.1'])
    assert.deepEqual(clash([all, all]), ['listen.1'])
    assert.deepEqual(clash([all], '127.0.0.1:7000'), ['httpListen'])
    for (const http of ['[::]:7000', 'localhost:7000']) assert.deepEqual(clash([all], http), ['httpListen'])
    assert.deepEqual(clash([all, '/ip6/::/tcp/7000', '/ip4/0.0.0.0/tcp/7001/ws'], '127.0.0.1:7002'), [])
    assert.deepEqual(clash(['/ip4/192.0.2.1/tcp/7000'], '127.0.0.1:7000'), [])
    assert.deepEqual(clash(['/ip4/127.0.0.1/tcp/0', '/ip4/127.0.0.1/tcp/0']), [])
  })

  it('say what holds on this machine where a value is missing', () => {
    assert.ok(applyDefaultSettings(SETTINGS).verifierThreads >= 1)
    assert.equal(applyDefaultSettings({ ...SETTINGS, verifierThreads: 7 }).verifierThreads, 7)
  })

  it('take HTTP from elsewhere only with a token', async () => {
    for (const httpListen of ['127.0.0.1:9700', '127.8.0.1:0', '[::1]:9700', 'localhost:65535'])
      assert.ok(read(text({ httpListen })), httpListen)
    for (const httpListen of ['0.0.0.0:9700', '[::]:9700', 'node.example:9700', '127.example:9700']) {
      await refused(text({ httpListen }), /httpTokenFile/)
      assert.ok(read(text({ httpListen, httpTokenFile: 'token' })), httpListen)
    }
    for (const httpListen of [
      '9700',
      '127.0.0.1',
      '127.0.0.1:65536',
      '::1:9700',
      '[1]:9700',
      'a b:1',
      'http://a:1',
    ])
      assert.equal(parseListenAddress(httpListen), undefined, httpListen)
  })
})
