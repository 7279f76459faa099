/** Runs nginx with the configurations that the manual shows. */
import { strict as assert } from 'node:assert'
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout as wait } from 'node:timers/promises'
import { findFreePorts } from '../../../apps/cli/ports.ts'
import { ROOT } from '../source/source-files.ts'
import { findProgram, type MachineRequirement } from './needs.ts'

/** Debian installs it in a directory that is only on the path of root. */
const PROGRAM = findProgram('nginx', '/usr/sbin')

export const NGINX: MachineRequirement = { name: "Debian's package nginx", isMet: PROGRAM !== undefined }

/** Returns the server blocks for nginx on a page of the manual. */
export function serverBlocks(page: string): readonly string[] {
  const text = readFileSync(join(ROOT, 'docs', page), 'utf8')
  return [...text.matchAll(/^ {4}server \{\n[\s\S]*?^ {4}\}$/gm)].map(([block]) => block)
}

export interface Nginx {
  readonly address: string
  /** Returns the text of all its logs. */
  readonly written: () => string
  stop(): Promise<void>
}

/**
 * Runs nginx with a server block as a proxy for a local port, without TLS. Outside the block, all logging is
 * on.
 */
export async function startNginx(directory: string, block: string, upstream: number): Promise<Nginx> {
  const [port] = await findFreePorts(1)
  const changes: readonly (readonly [RegExp, string])[] = [
    [/listen 443 ssl.*;/, `listen 127.0.0.1:${port};`],
    [/ssl_certificate .*;/, ''],
    [/ssl_certificate_key .*;/, ''],
    [/proxy_pass http:\/\/127\.0\.0\.1:\d+;/, `proxy_pass http://127.0.0.1:${upstream};`],
  ]
  const own = changes.reduce((text, [from, to]) => {
    assert.match(text, from)
    return text.replace(from, to)
  }, block)
  mkdirSync(directory)
  const log = join(directory, 'error.log')
  const temporary = ['client_body', 'proxy', 'fastcgi', 'uwsgi', 'scgi'].map(
    (name) => `${name}_temp_path ${join(directory, name)};`,
  )
  const config = join(directory, 'nginx.conf')
  writeFileSync(
    config,
    `daemon off; master_process off; pid ${join(directory, 'pid')}; error_log ${log} info; events {}
http { access_log ${join(directory, 'access.log')}; ${temporary.join(' ')}
${own}
}`,
  )
  const child = spawn(PROGRAM!, ['-p', directory, '-e', log, '-c', config], { stdio: 'ignore' })
  const address = `http://127.0.0.1:${port}/`
  const written = (): string =>
    readdirSync(directory)
      .filter((name) => name.endsWith('.log'))
      .map((name) => readFileSync(join(directory, name), 'utf8'))
      .join('\n')
  while ((await fetch(address).catch(() => undefined)) === undefined) {
    assert.equal(child.exitCode, null, written())
    await wait(20)
  }
  return {
    address,
    written,
    stop: async () => {
      const ended = once(child, 'exit')
      child.kill()
      await ended
    },
  }
}
