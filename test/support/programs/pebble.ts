/**
 * Runs pebble, a certificate authority for tests, which really validates challenges. Its name server answers
 * every name with 127.0.0.1 and asks no other server.
 */
import { type ChildProcess, spawn } from 'node:child_process'
import { once } from 'node:events'
import { readFileSync, writeFileSync } from 'node:fs'
import { get } from 'node:https'
import { join } from 'node:path'
import { text } from 'node:stream/consumers'
import type { AcmeSettings } from '../../../node/home/pages-settings.ts'
import { reservePorts } from '../processes/ports.ts'
import { until } from '../processes/processes.ts'
import { ROOT } from '../source/source-files.ts'

/** The certificate of pebble's own server, for 127.0.0.1 and vote.town.example. It is its own root. */
export const SERVER_CERTIFICATE: string = join(ROOT, 'test/fixtures/certificates/local.pem')
export const SERVER_KEY: string = join(ROOT, 'test/fixtures/certificates/local.key')

interface PebbleConfig {
  readonly listenAddress: string
  readonly managementListenAddress: string
  /** The port at which pebble fetches the answers to its challenges. */
  readonly httpPort: number
  /** In seconds. */
  readonly certificateValidityPeriod: number
}

/** Writes pebble's configuration, and returns the command that runs it. Each order is validated anew. */
export function pebbleCommand(
  directory: string,
  config: PebbleConfig,
  nameServer: string,
): readonly string[] {
  const file = join(directory, 'pebble.json')
  const pebble = { ...config, certificate: SERVER_CERTIFICATE, privateKey: SERVER_KEY }
  writeFileSync(file, JSON.stringify({ pebble }))
  const variables = ['PEBBLE_VA_NOSLEEP=1', 'PEBBLE_AUTHZREUSE=0']
  return ['env', ...variables, 'pebble', '-config', file, '-dnsserver', nameServer]
}

/** Waits for pebble's management server at HOST:PORT, and returns the root of the certificates it issues. */
export function rootOfPebble(place: string): Promise<string> {
  return until('pebble answers', async () => {
    const request = get(`https://${place}/roots/0`, { ca: readFileSync(SERVER_CERTIFICATE) })
    return once(request, 'response').then(
      ([answer]) => text(answer),
      () => undefined,
    )
  })
}

export interface Pebble {
  /** The settings with which a node gets its certificates here. */
  readonly acme: AcmeSettings
  readonly root: string
}

/** Calls `use` while pebble runs on this machine's loopback address. */
export async function withPebble(
  directory: string,
  lifetimeS: number,
  use: (pebble: Pebble) => Promise<void>,
): Promise<void> {
  const httpPort = await reservePorts(5)
  const [listen = '', authority = '', management = '', names = '', namesManagement = ''] = [
    0, 1, 2, 3, 4,
  ].map((offset) => `127.0.0.1:${httpPort + offset}`)
  const config = {
    listenAddress: authority,
    managementListenAddress: management,
    httpPort,
    certificateValidityPeriod: lifetimeS,
  }
  const unused = ['-http01=', '-https01=', '-tlsalpn01=', '-defaultIPv6=']
  const children = [
    start(['pebble-challtestsrv', ...unused, '-dns01', names, '-management', namesManagement]),
    start(pebbleCommand(directory, config, names)),
  ]
  try {
    await until('the name server runs', () => fetch(`http://${namesManagement}/`).catch(() => undefined))
    await use({
      acme: { directory: `https://${authority}/dir`, agreeToTerms: true, trust: SERVER_CERTIFICATE, listen },
      root: await rootOfPebble(management),
    })
  } finally {
    for (const child of children) child.kill('SIGKILL')
  }
}

function start([program = '', ...args]: readonly string[]): ChildProcess {
  return spawn(program, args, { stdio: 'ignore' })
}
