/** `psephos support` on a real node that has held an election, and then hangs, is suspended and is killed. */
import { strict as assert } from 'node:assert'
import { once } from 'node:events'
import { appendFileSync, readFileSync, writeFileSync } from 'node:fs'
import { type AddressInfo, createConnection, createServer } from 'node:net'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { unzipSync } from 'fflate'
import type { Manifest } from '../../apps/cli/support/support-file.ts'
import { ignoreError } from '../../core/base/unknown.ts'
import { readHome } from '../../node/home/home.ts'
import { loadHomeWithKeys } from '../../node/keys/files/home-keys.ts'
import { answersFile } from '../support/basics/answers-file.ts'
import { withDirectoryAndClock } from '../support/basics/shifted-clock.ts'
import {
  HERE,
  MAIN,
  type NodeProcess,
  psephosJson,
  startNode,
  startProcess,
  until,
} from '../support/processes/processes.ts'
import { aroundSuite } from '../support/processes/suite.ts'
import {
  anElectionOpenAtOnce,
  skipToResult,
  someOffices,
  type TownOffices,
} from '../support/processes/town.ts'
import { bytesForms, secretsIn } from '../support/trustees/secrets.ts'

const PASSPHRASE = 'the passphrase of the town'
const TOKEN = 'a-token-that-only-prometheus-knows'
const CLIENT_ADDRESS = '127.0.0.77'
/** Blocks the node's main thread at SIGWINCH. */
const DEFECT = `process.on('SIGWINCH', function spinForEver() { process.stderr.write('spins\\n'); for (;;); })`

/** Opens a port whose connections reach another one from `CLIENT_ADDRESS`. */
async function relayAsClient(port: () => number, stack: DisposableStack): Promise<number> {
  const server = createServer((socket) => {
    const onward = createConnection({ host: '127.0.0.1', port: port(), localAddress: CLIENT_ADDRESS })
    for (const [one, other] of [
      [socket, onward],
      [onward, socket],
    ] as const)
      one
        .on('error', ignoreError)
        .on('close', () => other.destroy())
        .pipe(other)
  })
  await once(server.listen(0, '127.0.0.1'), 'listening')
  stack.defer(() => void server.close())
  return (server.address() as AddressInfo).port
}

/** Lists the usual encodings. Base64 has three, because a secret can begin anywhere in a longer value. */
function encodingsOf(secret: Uint8Array): readonly string[] {
  const inBase64 = [0, 1, 2].flatMap((start) => {
    const whole = Buffer.from(secret.subarray(start, secret.length - ((secret.length - start) % 3)))
    return [whole.toString('base64'), whole.toString('base64url')]
  })
  return [...bytesForms(secret), ...inBase64, Buffer.from(secret).toString('latin1')]
}

describe('the support file of a node that has held an election', () => {
  let home: string
  let node: NodeProcess
  let keys: readonly Uint8Array[]
  let secrets: readonly string[]
  let at: (name: string) => string

  const writeSupportFile = async (name: string, ...options: readonly string[]) => {
    const manifest = await psephosJson<Manifest>(['support', '--home', home, '--out', at(name), ...options])
    const files = Object.entries(unzipSync(readFileSync(at(name))))
    const parts = Object.fromEntries(
      files.map(([part, bytes]) => [part, Buffer.from(bytes).toString('latin1')]),
    )
    assert.deepEqual(secretsIn(Object.values(parts).join('\n'), secrets), [])
    return { ...manifest, parts }
  }

  aroundSuite((runTests) =>
    withDirectoryAndClock(async (directory, skipTo) => {
      using relays = new DisposableStack()
      await using running = new AsyncDisposableStack()
      at = (name) => join(directory, name)
      const relayPort = await relayAsClient(() => Number(town.addresses[0]!.split('/')[4]), relays)
      const relayed = (address: string): string => address.replace(/tcp\/\d+/, `tcp/${relayPort}`)
      const town: TownOffices = await someOffices(at('town'), 1, ['--pages'], {
        publish: (address) => [relayed(address)],
      })
      running.defer(() => town.transport.stop())
      home = town.homes[0]!
      writeFileSync(at('passphrase'), PASSPHRASE, { mode: 0o600 })
      writeFileSync(join(home, 'token'), TOKEN, { mode: 0o600 })
      writeFileSync(at('defect.mjs'), DEFECT)
      appendFileSync(join(home, 'node.yaml'), '\nhttpTokenFile: token\n')
      await psephosJson(['keys', 'protect', '--home', home, '--new-passphrase-file', at('passphrase')])

      const start = ['start', '--home', home, '--passphrase-file', at('passphrase'), '--log-level', 'debug']
      const options = `NODE_OPTIONS=${process.env.NODE_OPTIONS} --import=${pathToFileURL(at('defect.mjs'))}`
      node = await startProcess(home, start, MAIN, ['env', options])
      running.defer(() => node.kill())

      const { settings } = await readHome(home)
      const peer = relayed(town.addresses[0]!)
      const pagesPort = await relayAsClient(() => Number(settings.pages?.listen.split(':')[1]), relays)
      const { uuid, letters, credentials } = await anElectionOpenAtOnce(town, 2, skipTo)
      for (const [i, address] of [peer, `http://127.0.0.1:${pagesPort}/`].entries()) {
        const ballot = ['--credential', letters[i]!, '--answers', answersFile('[[1,0]]')]
        await psephosJson(['vote', uuid, ...ballot, '--genesis', town.genesis, '--peer', address])
      }
      await skipToResult(town, uuid, skipTo)

      // Anybody may run an observer at home. The node's own report has its address, so the search can fail.
      const observing = ['--observe', '--genesis', town.genesis, '--listen', '/ip4/127.0.0.1/tcp/0']
      const observer = await startNode(at('observer'), [...observing, '--peer', peer], HERE)
      running.defer(async () => void (await observer.stop()))
      const { peerId = '' } = await readHome(at('observer'))
      const headers = { authorization: `Bearer ${TOKEN}` }
      await until('the report names the observer', async () => {
        const report = await (await fetch(`http://${settings.httpListen}/status`, { headers })).text()
        return (report.includes(peerId) && report.includes(CLIENT_ADDRESS)) || undefined
      })

      const { network, validator, trusteeSeed } = (await loadHomeWithKeys(home, async () => PASSPHRASE)).keys
      keys = [network, validator!, trusteeSeed!]
      const texts = [PASSPHRASE, TOKEN, CLIENT_ADDRESS, peerId, town.transport.self, ...credentials]
      const keyFiles = ['network.key', 'validator.key', 'trustee.seed'].map(
        (name): string => JSON.parse(readFileSync(join(home, 'keys', name), 'utf8')).secret,
      )
      secrets = [...keys, ...texts.map((text) => Buffer.from(text))].flatMap(encodingsOf)
      secrets = [...secrets, ...keyFiles]
      writeFileSync(join(home, 'node.log'), `${node.log(Infinity)}a typed ${PASSPHRASE}\n`)
      await runTests()
    }),
  )

  it('T38 has all parts and a profile, but no key, passphrase, token or address of a client', async () => {
    const { state, missing, parts } = await writeSupportFile('running.zip', '--profile', '1')
    assert.equal(state, 'running')
    assert.deepEqual(Object.keys(missing), ['previous-run.json'])
    assert.equal(JSON.parse(parts['status.json']!).statuses.tallied, 1)
    assert.match(parts['node.log']!, /"level":"debug"/)
    assert.match(parts['metrics.txt']!, /^psephos_consensus_height\S* [1-9]/m)
    assert.ok(JSON.parse(parts['profile.cpuprofile']!).samples.length > 0)
  })

  it('is searched in a way that finds each key', () => {
    for (const key of keys)
      for (const form of ['hex', 'base64', 'base64url', 'latin1'] as const)
        assert.notDeepEqual(secretsIn(Buffer.concat([Buffer.of(1), key]).toString(form), secrets), [])
  })

  it('names the function that blocks the main thread', async () => {
    process.kill(node.pid, 'SIGWINCH')
    await until('the node spins', async () => node.log().includes('spins') || undefined)
    const { state, stack, parts } = await writeSupportFile('blocked.zip')
    assert.equal(state, 'blocked')
    assert.match(stack?.[0] ?? '', /spinForEver/)
    assert.ok(JSON.parse(parts['history.json']!).samples.length > 0)
  })

  it('has the last views and the log of a node that is suspended, and of one that was killed', async () => {
    process.kill(node.pid, 'SIGSTOP')
    await until(
      'the node stands',
      async () => /\) T /.test(readFileSync(`/proc/${node.pid}/stat`, 'utf8')) || undefined,
    )
    assert.equal((await writeSupportFile('suspended.zip')).state, 'suspended')

    await node.kill()
    const { state, parts } = await writeSupportFile('down.zip')
    assert.equal(state, 'down')
    assert.equal(JSON.parse(parts['status.json']!).statuses.tallied, 1)
    assert.match(parts['node.log']!, /"finalised"/)
    assert.ok(JSON.parse(parts['home.json']!).lastSigned.height > 0)
  })

  it('is compared with others', async () => {
    const files = ['running.zip', 'blocked.zip', 'down.zip'].map(at)
    const { differences } = await psephosJson<{ differences: { topic: string }[] }>(['support', ...files])
    assert.deepEqual(
      differences.map(({ topic }) => topic).filter((topic) => topic !== 'time'),
      ['state', 'state'],
    )
  })
})
