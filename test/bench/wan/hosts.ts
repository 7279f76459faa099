/**
 * Hosts that are far apart, on one Linux machine. Each is a network namespace, and a process delays
 * everything on its only link:
 *
 *   host 1: eth0 -- wirefilter --+
 *   host 2: eth0 -- wirefilter --+-- bridge, in a namespace of its own
 *   host n: eth0 -- wirefilter --+
 *
 * No namespace has a route to anywhere else, so processes in them reach only the other hosts. vde-wirefilter
 * makes the delays, because not every kernel has netem. Loss and partitions are nftables rules for what a
 * host receives.
 */
import { type ChildProcess, execFileSync, spawn } from 'node:child_process'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { setTimeout as wait } from 'node:timers/promises'
import { run } from './run.ts'

/** The way between two hosts. Times are in milliseconds one way. */
export interface WanLink {
  readonly delay: number
  /** The nearest and the farthest pair of hosts differ from `delay` by nearly this much. */
  readonly spread: number
  /** Each packet differs from its pair's delay by up to this much. Packets stay in order. */
  readonly jitter: number
}

interface HostsOptions {
  /** Starts the names of all namespaces, so that two networks can run at the same time. */
  readonly prefix: string
  readonly count: number
}

/** The tools that this module runs, and Debian's packages with them. */
const TOOLS = { ip: 'iproute2', nft: 'nftables', wirefilter: 'vde-wirefilter', ping: 'iputils-ping' } as const
/** Wirefilter does not say when it has obeyed. */
const SETTLE_MS = 300
const PINGS = 9

/** Says what this machine lacks to make hosts; undefined if it has everything. */
export function missingForHosts(): string | undefined {
  if (process.platform !== 'linux') return 'hosts that are far apart need Linux'
  if (process.getuid?.() !== 0) return 'hosts that are far apart need root: they are network namespaces'
  const has = (tool: string): boolean => {
    try {
      execFileSync('sh', ['-c', `command -v ${tool}`], { stdio: 'ignore' })
      return true
    } catch {
      return false
    }
  }
  const missing = Object.entries(TOOLS).flatMap(([tool, name]) => (has(tool) ? [] : [name]))
  return missing.length === 0 ? undefined : `on Debian, first run: apt-get install ${missing.join(' ')}`
}

export class Hosts {
  /** Hosts are numbered from 1 to this. */
  readonly count: number
  readonly #options: HostsOptions
  readonly #fabric: string
  readonly #directory = mkdtempSync(join(tmpdir(), 'psephos-wan-'))
  readonly #links: ChildProcess[] = []
  readonly #removeAtExit = (): void => this.remove()

  private constructor(options: HostsOptions) {
    this.#options = options
    this.count = options.count
    this.#fabric = `${options.prefix}-fabric`
  }

  /** Makes hosts without delays. They are removed at the latest when this process exits. */
  static async create(options: HostsOptions): Promise<Hosts> {
    const hosts = new Hosts(options)
    process.on('exit', hosts.#removeAtExit)
    try {
      await hosts.#build()
      return hosts
    } catch (error) {
      hosts.remove()
      throw error
    }
  }

  ip(host: number): string {
    return `10.99.0.${host}`
  }

  /** The start of a command line that runs the rest of it on a host. */
  on(host: number): readonly string[] {
    return ['ip', 'netns', 'exec', this.#space(host)]
  }

  /** Sets the delays, also while there is traffic. Each end of a way has half of its delay. */
  async setWay({ delay, spread, jitter }: WanLink): Promise<void> {
    for (const [i, link] of this.#links.entries()) {
      const place = this.count === 1 ? 0 : (2 * i) / (this.count - 1) - 1
      const half = Math.max(0, (delay + place * spread) / 2)
      link.stdin?.write(`delay ${half.toFixed(2)}+${(jitter / 2).toFixed(2)}\n`)
    }
    await wait(SETTLE_MS)
  }

  /** Drops this share of all packets, in both directions. */
  setLoss(percent: number): void {
    const share = Math.round(percent * 100)
    for (const host of this.#all())
      this.#setRules(host, 'loss', share === 0 ? [] : [`numgen random mod 10000 < ${share} drop`])
  }

  /**
   * Cuts the network. A host hears the hosts that are in a group with it. One group with all hosts heals the
   * network.
   */
  partition(groups: readonly (readonly number[])[]): void {
    for (const host of this.#all()) {
      const heard = new Set([host, ...groups.filter((group) => group.includes(host)).flat()])
      const others = this.#all().filter((other) => !heard.has(other))
      const from = others.map((other) => this.ip(other)).join(', ')
      this.#setRules(host, 'cut', others.length === 0 ? [] : [`ip saddr { ${from} } drop`])
    }
  }

  /**
   * Sets a kernel parameter on all hosts, as `sysctl -w NAME=VALUE` does. Returns false if the kernel refuses
   * that in a network namespace.
   */
  sysctl(setting: string): boolean {
    try {
      for (const host of this.#all()) this.#run(host, ['sysctl', '-qw', setting])
      return true
    } catch {
      return false
    }
  }

  /**
   * From now on, a host refuses connections that others open, like one behind a router that translates
   * addresses.
   */
  refuseDials(host: number): void {
    this.#setRules(host, 'dials', ['tcp flags & (syn | ack) == syn drop'])
  }

  /** Gives a host another address, as some providers do overnight. `ip` still returns the old one. */
  readdress(host: number): void {
    const address = `10.99.0.${100 + host}`
    // The old one goes first: a link loses all addresses of a subnet with its first one.
    ip('-n', this.#space(host), 'addr', 'del', `${this.ip(host)}/24`, 'dev', 'eth0')
    ip('-n', this.#space(host), 'addr', 'add', `${address}/24`, 'dev', 'eth0')
    for (const other of this.#all().filter((other) => other !== host)) {
      this.#introduce(host, other, this.ip(other))
      this.#introduce(other, host, address)
    }
  }

  /** Bytes that these hosts received, with the headers of Ethernet, IP and TCP. */
  bytes(hosts: readonly number[]): number {
    const path = '/sys/class/net/eth0/statistics/rx_bytes'
    return hosts.reduce((sum, host) => sum + Number(this.#run(host, ['cat', path])), 0)
  }

  /** Measures the median of some round trips between two hosts, in milliseconds. */
  async roundTrip(from: number, to: number): Promise<number> {
    const ping = [...this.on(from), 'ping', '-c', `${PINGS}`, '-i', '0.2', this.ip(to)]
    const { stdout } = await run(ping, 30_000)
    const times = [...stdout.matchAll(/time=([\d.]+)/g)].map(([, ms]) => Number(ms)).sort((a, b) => a - b)
    return times[Math.floor(times.length / 2)] ?? Number.NaN
  }

  /** Removes the hosts. Their processes go on, but lose the network. */
  remove(): void {
    process.off('exit', this.#removeAtExit)
    for (const link of this.#links) link.kill('SIGKILL')
    const made = execFileSync('ip', ['netns', 'list'], { encoding: 'utf8' }).split(/\s+/)
    for (const space of [...this.#all().map((host) => this.#space(host)), this.#fabric])
      if (made.includes(space)) ip('netns', 'del', space)
    rmSync(this.#directory, { recursive: true, force: true })
  }

  #all(): readonly number[] {
    return Array.from({ length: this.count }, (_, i) => i + 1)
  }

  #space(host: number): string {
    return `${this.#options.prefix}-${host}`
  }

  async #build(): Promise<void> {
    ip('netns', 'add', this.#fabric)
    const bridge = ['type', 'bridge', 'forward_delay', '0', 'mcast_snooping', '0']
    ip('-n', this.#fabric, 'link', 'add', 'wan', ...bridge)
    ip('-n', this.#fabric, 'link', 'set', 'wan', 'up')
    for (const host of this.#all()) this.#links.push(this.#lay(host))
    await wait(SETTLE_MS)
    for (const host of this.#all()) this.#connect(host)
    for (const host of this.#all())
      for (const other of this.#all()) if (other !== host) this.#introduce(host, other, this.ip(other))
  }

  /** Makes both ends of a host's link, and starts the process between them. */
  #lay(host: number): ChildProcess {
    const [near, far] = [`near${host}`, `far${host}`]
    for (const tap of [near, far]) ip('-n', this.#fabric, 'tuntap', 'add', 'dev', tap, 'mode', 'tap')
    // Wirefilter splits its argument at the first colon, so a file names the first plug.
    const plug = join(this.#directory, `${near}.plug`)
    writeFileSync(plug, `tap://${near}\n`)
    const wire = ['netns', 'exec', this.#fabric, 'wirefilter', '-v', `${plug}:tap://${far}`]
    // Its standard input stays open: it runs in circles after the end.
    return spawn('ip', wire, { stdio: ['pipe', 'ignore', 'ignore'] })
  }

  #connect(host: number): void {
    const space = this.#space(host)
    ip('netns', 'add', space)
    ip('-n', this.#fabric, 'link', 'set', `far${host}`, 'master', 'wan', 'up')
    ip('-n', this.#fabric, 'link', 'set', `near${host}`, 'netns', space)
    ip('-n', space, 'link', 'set', `near${host}`, 'name', 'eth0')
    ip('-n', space, 'link', 'set', 'eth0', 'address', macOf(host))
    ip('-n', space, 'addr', 'add', `${this.ip(host)}/24`, 'dev', 'eth0')
    ip('-n', space, 'link', 'set', 'lo', 'up')
    ip('-n', space, 'link', 'set', 'eth0', 'up')
    const chains = ['loss', 'cut', 'dials'].map(
      (chain) => `add chain inet wan ${chain} { type filter hook input priority 0; policy accept; }`,
    )
    this.#nft(host, ['add table inet wan', ...chains])
  }

  /** Tells a host who has an address, because a lost ARP packet would look like a lost connection. */
  #introduce(host: number, other: number, address: string): void {
    const entry = [address, 'lladdr', macOf(other), 'dev', 'eth0', 'nud', 'permanent']
    ip('-n', this.#space(host), 'neigh', 'replace', ...entry)
  }

  /** Replaces the rules of a chain for what comes in over the link. */
  #setRules(host: number, chain: string, rules: readonly string[]): void {
    const added = rules.map((rule) => `add rule inet wan ${chain} iifname "eth0" ${rule}`)
    this.#nft(host, [`flush chain inet wan ${chain}`, ...added])
  }

  #nft(host: number, lines: readonly string[]): void {
    this.#run(host, ['nft', '-f', '-'], lines.join('\n'))
  }

  #run(host: number, command: readonly string[], input = ''): string {
    const [program = '', ...args] = [...this.on(host), ...command]
    return execFileSync(program, args, { input, encoding: 'utf8' })
  }
}

function ip(...args: readonly string[]): void {
  execFileSync('ip', args, { stdio: ['ignore', 'ignore', 'inherit'] })
}

function macOf(host: number): string {
  return `02:00:00:00:00:${host.toString(16).padStart(2, '0')}`
}
