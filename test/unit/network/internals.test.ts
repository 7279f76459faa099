import { strict as assert } from 'node:assert'
import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { tcp } from '@libp2p/tcp'
import { createGossip, createGossipService } from '../../../network/hosts/gossip.ts'
import { createLibp2pHost } from '../../../network/hosts/libp2p-host.ts'
import { createLibp2pTransport } from '../../../network/hosts/libp2p-transport.ts'
import { requireLibp2pInternals } from '../../../network/patches/internals.ts'
import { ROOT } from '../../../scripts/build/settings.ts'
import { eventually } from '../../support/contract/transport-suite.ts'
import { PATCHES, UNPATCHED } from '../../support/network/patches.ts'

const OPTIONS = { networkId: new Uint8Array(32).fill(5), listen: [], bootstrap: [], gossip: true }

describe("libp2p's private members", () => {
  const sample = { send: () => 1, peers: new Map(), pieces: [], inner: { state: 3 }, ping: undefined }
  const check = (object: unknown): unknown =>
    requireLibp2pInternals<typeof sample>(object, 'sample', {
      send: 'function',
      peers: 'map',
      pieces: 'array',
      inner: { state: 'number' },
      ping: 'declared',
    })

  it('are handed out if each has its kind', () => {
    assert.equal(check(sample), sample)
  })

  it('are named if they are missing or of another kind', () => {
    const { ping: _, ...withoutPing } = sample
    assert.throws(() => check(withoutPing), /needs sample\.ping \(declared\)/)
    assert.throws(() => check({ ...sample, send: undefined }), /needs sample\.send \(function\)/)
    assert.throws(() => check({ ...sample, peers: {} }), /needs sample\.peers \(map\)/)
    assert.throws(() => check({ ...sample, pieces: {} }), /needs sample\.pieces \(array\)/)
    assert.throws(() => check({ ...sample, inner: {} }), /needs sample\.inner\.state \(number\)/)
    assert.throws(() => check({ ...sample, inner: null }), /needs sample\.inner \(object\)/)
  })

  it('keep a host from being created if one is missing', async () => {
    const over: typeof createGossip = (service, ...rest) =>
      createGossip(Object.assign(service, { idontwants: undefined }), ...rest)
    const platform = {
      transports: [tcp()],
      gossip: { createService: createGossipService, createGossip: over },
    }
    await assert.rejects(createLibp2pHost(OPTIONS, platform), /needs gossipsub\.idontwants/)
  })

  for (const [name, suffix] of [
    ['TCP', ''],
    ['WebSockets', '/ws'],
  ])
    it(`all exist in the installed version, on a connection over ${name}`, async () => {
      const listener = await createLibp2pTransport({ ...OPTIONS, listen: [`/ip4/127.0.0.1/tcp/0${suffix}`] })
      const dialler = await createLibp2pTransport(OPTIONS)
      let isHeard = false
      listener.subscribe('transactions', async () => {
        isHeard = true
        return 'accept'
      })
      dialler.subscribe('transactions', async () => 'accept')
      try {
        await listener.start()
        await dialler.start()
        await dialler.dial(listener.addresses()[0]!)
        let count = 0
        await eventually('a batch arrives', async () => {
          await dialler.publish('transactions', Buffer.from(`batch ${count++}`))
          return isHeard
        })
      } finally {
        await dialler.stop()
        await listener.stop()
      }
    })

  it('are reached only in patches/, and only through the check', () => {
    const names = readdirSync(join(ROOT, 'network'), { recursive: true, encoding: 'utf8' })
    for (const name of names.filter((one) => one.endsWith('.ts'))) {
      const text = readFileSync(join(ROOT, 'network', name), 'utf8')
      // libp2p's types do not know which services a node has.
      assert.doesNotMatch(text, /(?<!libp2p\.services) as (?:unknown|any)\b|@ts-/, name)
      if (!name.startsWith('patches')) assert.doesNotMatch(text, /requireLibp2pInternals/, name)
    }
  })
})

describe('the table of the patches', () => {
  it('names each file of patches/, with a function that is in it and a test', () => {
    const files = readdirSync(join(ROOT, 'network/patches')).filter((name) => name.endsWith('.ts'))
    assert.deepEqual([...new Set(PATCHES.map(({ file }) => file))], files.sort())
    for (const { file, name, test, title } of PATCHES) {
      assert.match(readFileSync(join(ROOT, 'network/patches', file), 'utf8'), RegExp(`function ${name}\\b`))
      assert.ok(readFileSync(test, 'utf8').includes(title), `${test} has "${title}"`)
    }
  })

  it("switches a patch off only with functions that the patch's file calls too", () => {
    const unknown = Object.keys(UNPATCHED).filter((key) => !PATCHES.some(({ name }) => name === key))
    assert.deepEqual(unknown, [])

    for (const { file, name } of PATCHES) {
      const source = readFileSync(join(ROOT, 'network/patches', file), 'utf8')
      for (const [call] of (UNPATCHED[name] ?? '').matchAll(/(?<=^|return )[\w.]+\(/g))
        assert.ok(source.includes(call), `${file} has ${call}`)
    }
  })
})
