/**
 * Runs Apache as an office's proxy that knows nothing of psephos: ModSecurity with its recommended settings,
 * the OWASP Core Rule Set, and a timeout of 20 s. PSEPHOS_CRS can name a folder with another version of the
 * rules.
 */
import { strict as assert } from 'node:assert'
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { until } from '../processes/processes.ts'
import { findProgram, type MachineRequirement } from './needs.ts'
import { SERVER_CERTIFICATE, SERVER_KEY } from './pebble.ts'

const PROGRAM = findProgram('apache2', '/usr/sbin')
const RECOMMENDED = '/etc/modsecurity/modsecurity.conf-recommended'
const DEBIAN_RULES = '/usr/share/modsecurity-crs/owasp-crs.load'
const MODULES = ['mpm_event', 'authz_core', 'proxy', 'proxy_http', 'ssl', 'http2', 'unique_id', 'security2']

export const APACHE: MachineRequirement = {
  name: "Debian's packages apache2-bin, libapache2-mod-security2 and modsecurity-crs",
  isMet: PROGRAM !== undefined && existsSync(RECOMMENDED) && existsSync(DEBIAN_RULES),
}

export interface ApacheSite {
  /** The public address. With `https:`, Apache offers HTTP/2. */
  readonly address: string
  readonly upstream: string
  readonly directives?: string
}

export interface Apache {
  /** Returns the lines of the log about rules that have matched. */
  matches(): readonly string[]
  stop(): Promise<unknown>
}

export async function startApache(directory: string, sites: readonly ApacheSite[]): Promise<Apache> {
  const other = process.env.PSEPHOS_CRS
  const rules = other ? [`${other}/crs-setup.conf.example`, `${other}/rules/*.conf`] : [DEBIAN_RULES]
  const lines = [
    ...MODULES.map((name) => `LoadModule ${name}_module /usr/lib/apache2/modules/mod_${name}.so`),
    'ServerName localhost\nUser nobody\nGroup nogroup\nPidFile pid\nErrorLog log\nDefaultRuntimeDir .',
    'ProxyTimeout 20\nProtocols h2 http/1.1',
    readFileSync(RECOMMENDED, 'utf8').replace(/^Sec(?:Audit|Status|Unicode|Data).*/gm, ''),
    'SecRuleEngine On',
    ...rules.map((path) => `Include ${path}`),
    ...sites.map(virtualHost),
  ]
  mkdirSync(directory)
  writeFileSync(join(directory, 'apache.conf'), `${lines.join('\n')}\n`)
  writeFileSync(join(directory, 'log'), '')
  const log = (): string => readFileSync(join(directory, 'log'), 'utf8')
  // When it stops, Apache signals its whole process group.
  const child = spawn(PROGRAM!, ['-d', directory, '-f', 'apache.conf', '-DFOREGROUND'], {
    detached: true,
    stdio: ['ignore', 'ignore', 'inherit'],
  })
  const ended = once(child, 'exit')
  process.once('exit', () => child.kill())
  await until('Apache listens', async () => {
    assert.equal(child.exitCode, null, log())
    return log().includes('resuming normal operations') || undefined
  })
  return {
    matches: () => log().match(/.*\[id "\d+.*/g) ?? [],
    stop: () => {
      child.kill()
      return ended
    },
  }
}

function virtualHost({ address, upstream, directives = '' }: ApacheSite): string {
  const { port, protocol } = new URL(address)
  const tls = `SSLEngine on\nSSLCertificateFile ${SERVER_CERTIFICATE}\nSSLCertificateKeyFile ${SERVER_KEY}`
  return `Listen 127.0.0.1:${port}
<VirtualHost 127.0.0.1:${port}>
ProxyPass / ${upstream}
${protocol === 'https:' ? tls : ''}
${directives}
</VirtualHost>`
}
