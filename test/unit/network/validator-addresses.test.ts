/** The addresses in a validator's card or motion cannot harm other nodes. All hosts are on loopback. */

import { strict as assert } from 'node:assert'
import { once } from 'node:events'
import { type AddressInfo, createServer } from 'node:net'
import { join } from 'node:path'
import { setTimeout as wait } from 'node:timers/promises'
import { requireUsableAddresses } from '../../../apps/cli/governance/addresses.ts'
import { genesisFile } from '../../../core/ledger/genesis.ts'
import { createLibp2pTransport } from '../../../network/hosts/libp2p-transport.ts'
import type { Libp2pOptions, Libp2pTransport } from '../../../network/peers/host.ts'
import { derivePeerName } from '../../../network/peers/peer-id.ts'
import { startDaemon } from '../../../node/daemon.ts'
import { createHome, loadHomeWithKeys } from '../../../node/keys/files/home-keys.ts'
import { hideKeys } from '../../../node/keys/unlocked-keys.ts'
import type { RootLogger } from '../../../node/system/log/logger.ts'
import { inTemporaryDirectory } from '../../support/basics/temporary-directory.ts'
import { aGenesis, privateKeyOf } from '../../support/ledger/ledger-builders.ts'

const CHEAT = derivePeerName(privateKeyOf('cheat'))
const under = (peer: string, address: string): string => address.replace(/p2p\/.*/, `p2p/${peer}`)

describe('hostile addresses of a validator', () => {
  const ends: (() => unknown)[] = []
  afterEach(() => Promise.all(ends.splice(0).map((end) => end())))

  async function aHost(lines: string[] = [], more: Partial<Libp2pOptions> = {}): Promise<Libp2pTransport> {
    const host = await createLibp2pTransport({
      networkId: new Uint8Array(32),
      listen: ['/ip4/127.0.0.1/tcp/0'],
      bootstrap: [],
      gossip: true,
      log: (message) => void lines.push(message),
      ...more,
    })
    ends.push(() => host.stop())
    await host.start()
    return host
  }

  /** A port that accepts connections, and then says nothing or closes them. */
  async function aPort(manner: 'silent' | 'closing', peer: string): Promise<string> {
    const server = createServer((socket) => {
      socket.on('error', () => undefined).resume()
      if (manner === 'closing') socket.destroy()
    }).listen(0, '127.0.0.1')
    ends.push(() => server.close())
    await once(server, 'listening')
    return `/ip4/127.0.0.1/tcp/${(server.address() as AddressInfo).port}/p2p/${peer}`
  }

  async function until(holds: () => boolean): Promise<void> {
    while (!holds()) await wait(10)
  }

  it('do not stop a daemon, which skips them and says so', () =>
    inTemporaryDirectory(async (directory) => {
      const good = await aPort('closing', CHEAT)
      const second = under(derivePeerName(privateKeyOf('second')), good)
      const bad = [good.slice(0, -1), `/nothing/p2p/${CHEAT}`, `/p2p/${CHEAT}`, second]
      const genesis = aGenesis({ validators: 4 })
      const validators = genesis.validators.map((one, i) => ({ ...one, addresses: i ? [] : [good, ...bad] }))
      const path = join(directory, 'home')
      await createHome(path, {
        genesisFile: genesisFile({ ...genesis, validators }),
        settings: { name: 'observer', listen: ['/ip4/127.0.0.1/tcp/0'], peers: [], logLevel: 'info' },
        keys: { network: privateKeyOf('observer') },
      })
      const skipped: unknown[] = []
      const quiet = (): void => undefined
      const warn = (_: string, fields?: { address?: string }): unknown => skipped.push(fields?.address)
      const logger = {
        debug: quiet,
        info: quiet,
        error: quiet,
        warn,
        child: () => logger,
      } as unknown as RootLogger
      const daemon = await startDaemon({ home: hideKeys(await loadHomeWithKeys(path)), logger })
      await daemon.stop()
      assert.deepEqual(skipped.filter(Boolean), bad)
    }))

  it('do not open or close a connection to the honest node that listens there', async () => {
    const [ours, theirs]: [string[], string[]] = [[], []]
    const [host, honest] = [await aHost(ours), await aHost(theirs)]
    const address = honest.addresses()[0]!
    await host.dial(address)
    host.setPersistentPeers([address, under(CHEAT, address), await aPort('closing', CHEAT)])
    await until(() => ours.includes('peer unreachable, dialling on') && theirs.includes('peer connected'))
    assert.equal(await host.dial(address), honest.self)
    for (const lines of [ours, theirs])
      assert.deepEqual(
        lines.filter((line) => line.endsWith('connected')),
        ['peer connected'],
      )
  })

  it('do not push the address of an honest node out of the address book', async () => {
    const lines: string[] = []
    const [host, honest] = [await aHost(lines), await aHost()]
    const dead = await Promise.all(Array.from({ length: 16 }, () => aPort('closing', honest.self)))
    host.setPersistentPeers([...dead.slice(0, 8), honest.addresses()[0]!, ...dead.slice(8)])
    await until(() => lines.length > 0)
    assert.equal(lines[0], 'peer connected')
  })

  it('do not make the dial of an honest node wait for a silent address with its peer id', async () => {
    const [host, honest] = [await aHost(), await aHost()]
    const silent = host.dial(await aPort('silent', honest.self)).catch(() => 'failed')
    const real = host.dial(honest.addresses()[0]!).then(() => 'the real address answers')
    assert.equal(await Promise.race([silent, real]), 'the real address answers')
  })

  it('are not approved if they have the peer id of a validator that stays', () => {
    const [one, other] = aGenesis({ validators: 4 }).validators
    const joining = { ...other!, addresses: [`/ip4/127.0.0.1/tcp/1/p2p/${CHEAT}`] }
    const validators = [{ ...one!, addresses: joining.addresses }]
    const replacing = (leaving: Uint8Array) => (): void =>
      requireUsableAddresses(
        { kind: 'offices', from: 9, changes: [{ office: 'validator', leaving, joining }] },
        { validators },
      )
    assert.throws(replacing(other!.publicKey), /the peer id of the validator "validator 1"/)
    assert.doesNotThrow(replacing(one!.publicKey))
  })

  it('open one connection if many callers dial at once', async () => {
    const lines: string[] = []
    const [host, honest] = [await aHost(lines), await aHost()]
    await Promise.all([1, 2, 3].map(() => host.dial(honest.addresses()[0]!)))
    assert.deepEqual(lines, ['peer connected'])
  })

  it('do not give its peer id any number of connections that are never closed', async () => {
    const lines: string[] = []
    const host = await aHost(lines, { tuning: { maxConnections: 4 } })
    host.setPersistentPeers([await aPort('closing', CHEAT)])
    for (let i = 0; i < 5; i++) {
      const copy = await aHost([], { privateKey: privateKeyOf('cheat'), gossip: false })
      await copy.dial(host.addresses()[0]!).catch(() => undefined)
    }
    await until(() => lines.includes('too many connections, closing one'))
  })

  it('fail only their own dial if the peer id is malformed', async () => {
    const host = await aHost()
    await assert.rejects(host.dial(await aPort('closing', CHEAT.slice(0, -1))), { code: 'malformed' })
  })
})
