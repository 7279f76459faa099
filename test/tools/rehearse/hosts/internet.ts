/**
 * Builds a small internet inside the scenario's namespaces: a bridge with a name server and a certificate
 * authority, and a network namespace for each host. Clerk, voters and doctor are at the bridge.
 */
import { strict as assert } from 'node:assert'
import { execFile, execFileSync, spawn } from 'node:child_process'
import { mkdirSync, writeFileSync } from 'node:fs'
import { homedir, networkInterfaces } from 'node:os'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { MAX_WAIT_MS } from '../../../support/basics/max-wait.ts'
import { MAIN } from '../../../support/processes/processes.ts'
import { pebbleCommand, rootOfPebble } from '../../../support/programs/pebble.ts'

const BRIDGE = '192.0.2.1'
/** A name in the certificate of pebble's own server. */
const AUTHORITY = 'vote.town.example'
export const ACME_DIRECTORY: string = `https://${AUTHORITY}:14000/dir`
const LIFETIME_S = 180

export interface NamespaceHost {
  readonly name: string
  /** Its public name. All names below it lead to the host, too. */
  readonly domain: string
  readonly ip: string
  readonly home: string
}

export interface Internet {
  readonly hosts: readonly NamespaceHost[]
  /** The authority's root certificate. Browsers and commands that start from now on trust it. */
  readonly root: string
}

export async function buildInternet(directory: string, names: readonly string[]): Promise<Internet> {
  const isIsolated = process.pid === 1 && Object.keys(networkInterfaces()).length === 0
  assert.ok(isIsolated, 'this changes mounts and routes: start it with npm run rehearse -- hosts')
  const hosts = names.map((name, i) => ({
    name,
    domain: `vote.${name}.test`,
    ip: `192.0.2.${11 + i}`,
    home: join(directory, name),
  }))
  connectHosts(hosts)
  startNameServer(directory, [...hosts, { domain: AUTHORITY, ip: BRIDGE }])
  const config = {
    listenAddress: `${BRIDGE}:14000`,
    managementListenAddress: '127.0.0.1:15000',
    httpPort: 80,
    certificateValidityPeriod: LIFETIME_S,
  }
  const [program = '', ...args] = pebbleCommand(directory, config, `${BRIDGE}:53`)
  spawn(program, args, { stdio: 'ignore' })
  const root = await rootOfPebble(config.managementListenAddress)
  trustRoot(join(directory, 'root.pem'), root)
  return { hosts, root }
}

function connectHosts(hosts: readonly NamespaceHost[]): void {
  const ip = (command: string): unknown => execFileSync('ip', command.split(' '))
  // `ip` keeps the names of namespaces in /run. A private one leaves the machine's own untouched.
  execFileSync('mount', ['-t', 'tmpfs', 'tmpfs', '/run'])
  ip('link set lo up')
  ip('link add internet up type bridge')
  ip(`address add ${BRIDGE}/24 dev internet`)
  for (const { name, ip: address } of hosts) {
    ip(`netns add ${name}`)
    ip(`link add ${name} up master internet type veth peer name eth0 netns ${name}`)
    ip(`-n ${name} address add ${address}/24 dev eth0`)
    ip(`-n ${name} link set eth0 up`)
    ip(`-n ${name} link set lo up`)
  }
}

function startNameServer(directory: string, records: readonly Pick<NamespaceHost, 'domain' | 'ip'>[]): void {
  const file = join(directory, 'resolv.conf')
  writeFileSync(file, `nameserver ${BRIDGE}\n`)
  // With systemd-resolved, /etc/resolv.conf is a link into /run, which is empty here.
  const target = execFileSync('readlink', ['-m', '/etc/resolv.conf'], { encoding: 'utf8' }).trim()
  if (target.startsWith('/run/')) execFileSync('install', ['-D', file, target])
  else execFileSync('mount', ['--bind', file, target])
  const alone = ['--no-daemon', '--conf-file=/dev/null', '--no-resolv', '--no-hosts', '--local=/#/']
  spawn('dnsmasq', [...alone, ...records.map(({ domain, ip }) => `--address=/${domain}/${ip}`)], {
    stdio: 'ignore',
  })
}

function trustRoot(file: string, root: string): void {
  writeFileSync(file, root)
  process.env.NODE_EXTRA_CA_CERTS = file
  const database = join(homedir(), '.pki/nssdb')
  mkdirSync(database, { recursive: true })
  execFileSync('certutil', ['-d', `sql:${database}`, '-N', '--empty-password'])
  execFileSync('certutil', ['-d', `sql:${database}`, '-A', '-n', 'pebble', '-t', 'C,,', '-i', file])
}

/** Runs `psephos` on a host with that host's home, and returns its JSON. Fails if the command does. */
export async function runOn<T>({ name, home }: NamespaceHost, ...args: readonly string[]): Promise<T> {
  const command = ['netns', 'exec', name, process.execPath, MAIN, ...args, '--home', home, '--json']
  const { stdout } = await promisify(execFile)('ip', command, { timeout: MAX_WAIT_MS })
  return JSON.parse(stdout) as T
}
