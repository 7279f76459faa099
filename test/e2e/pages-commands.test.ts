/** `psephos pages export` and `check`: real files, and web servers that send them as they are or changed. */
import { strict as assert } from 'node:assert'
import { appendFileSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { mkdtemp } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { inTemporaryDirectory } from '../support/basics/temporary-directory.ts'
import { expectFailure, psephos, psephosJson, requireBuild } from '../support/processes/processes.ts'
import { type StaticResponse, type StaticSite, serveFolder } from './static-site.ts'

interface Exported {
  readonly done: boolean
  readonly created: readonly string[]
  readonly replaced: readonly string[]
  readonly unchanged: readonly string[]
  readonly others: readonly string[]
}
interface Checked {
  readonly ok: boolean
  readonly release: string
  readonly servers: readonly {
    readonly address: string
    readonly unreachable?: string
    readonly release?: string
    readonly site?: {
      readonly network: string
      readonly hosts: readonly string[]
      readonly office?: object
      readonly enrolment?: readonly string[]
    }
    readonly differences: readonly {
      readonly what: string
      readonly text: string
      readonly files: readonly string[]
    }[]
  }[]
  readonly differences: readonly string[]
}

const HOSTS = ['https://node.city.example/', 'https://node.paper.example/']
const OFFICE = ['--office', 'City clerk', '--telephone', '+30 21 0000 0000']

describe('psephos pages', () => {
  let town = ''
  let folder = ''
  const networkOptions = (network: string): readonly string[] => [
    '--genesis',
    join(town, network, 'genesis.json'),
    '--host',
    ...HOSTS,
  ]
  const exportTo = (to: string, ...more: readonly string[]): Promise<Exported> =>
    psephosJson<Exported>(['pages', 'export', to, ...networkOptions('one'), ...more])
  /** Checks servers, and returns the findings with the exit code and what people read. */
  const check = async (
    ...sites: readonly StaticSite[]
  ): Promise<Checked & { readonly exitCode: number | null; readonly text: string }> => {
    const urls = sites.map(({ url }) => url)
    const { stdout, exitCode, stderr } = await psephos(['pages', 'check', ...urls, '--json'])
    return { ...(JSON.parse(stdout) as Checked), exitCode, text: stderr }
  }

  before(async () => {
    requireBuild()
    town = await mkdtemp(join(tmpdir(), 'psephos-pages-'))
    for (const network of ['one', 'other'])
      await psephosJson([
        'testnet',
        join(town, network),
        '--validators',
        '1',
        '--name',
        network,
        '--no-pages',
      ])
    folder = join(town, 'public')
    const { done, created } = await exportTo(folder, ...OFFICE)
    assert.ok(done && created.includes('index.html') && created.includes('_headers'))
  })
  after(() => rmSync(town, { recursive: true, force: true }))

  it('writes pages that pass their own check, also below a path', async () => {
    const site = await serveFolder(folder)
    const below = join(town, 'below')
    const home = join(town, 'one', 'node-1')
    const [address, ...hosts] = HOSTS
    const enrolment = ['https://enrol.city.example/']
    const pages = { listen: '127.0.0.1:0', address, hosts, office: { name: 'City clerk' }, enrolment }
    appendFileSync(join(home, 'node.yaml'), `\npages: ${JSON.stringify(pages)}\n`)
    const where = ['--home', home, '--address', 'https://www.city.example/vote/']
    await psephosJson(['pages', 'export', below, ...where])
    const other = await serveFolder(below, undefined, '/vote/')
    try {
      const { ok, exitCode, release, servers } = await check(site, other)
      assert.deepEqual([ok, exitCode], [true, 0], JSON.stringify(servers))
      const isOpen = async (name: string) =>
        (await fetch(other.url + name)).headers.has('access-control-allow-origin')
      assert.deepEqual([await isOpen('widget.js'), await isOpen('index.html')], [true, false])
      assert.deepEqual(
        servers.map((server) => [server.release, server.site?.hosts]),
        [
          [release, HOSTS],
          [release, HOSTS],
        ],
      )
      assert.deepEqual(
        servers.map((server) => server.site?.enrolment),
        [undefined, enrolment],
      )
      assert.deepEqual(servers[0]?.site?.office, { name: 'City clerk', telephone: '+30 21 0000 0000' })
    } finally {
      await site.close()
      await other.close()
    }
  })

  it('names a changed file, a missing one, and headers that are gone or weaker, with what they mean', async () => {
    const names = readdirSync(folder)
    const [changed = '', missing = ''] = names.filter((name) => name.startsWith('part-'))
    const site = await serveFolder(folder, (name, sent): StaticResponse => {
      if (name === missing) return { ...sent, status: 404 }
      const { 'referrer-policy': _, ...headers } = sent.headers
      const policy = headers['content-security-policy']?.replace("script-src 'self'", 'script-src *') ?? ''
      return {
        status: 200,
        headers: { ...headers, 'content-security-policy': policy },
        content: name === changed ? `${sent.content};steal()` : sent.content,
      }
    })
    try {
      const { exitCode, servers, text } = await check(site)
      assert.equal(exitCode, 1)
      assert.match(text, /^error: pages-differ: 1 of 1 server did not send the pages of release /m)
      const found = servers[0]?.differences.map(({ what, files, text }) => [what, files.length, text]) ?? []
      assert.deepEqual(
        found.map(([what]) => what),
        ['content', 'missing', 'header', 'header'],
      )
      assert.match(
        String(found[0]?.[2]),
        new RegExp(`1 file with another content: ${changed}\\. Visitors run`),
      )
      assert.match(String(found[1]?.[2]), new RegExp(`1 file missing: ${missing}\\.`))
      assert.match(String(found[2]?.[2]), /content-security-policy has another value on .*foreign code/)
      assert.match(String(found[3]?.[2]), /referrer-policy is missing on .*which page was open/)
    } finally {
      await site.close()
    }
  })

  it('says which other release a server has, and which servers are away or of another network', async () => {
    const older = await serveFolder(folder, (name, sent) =>
      name === 'manifest.json' ? { ...sent, content: '{"release":"0.4.7","files":{}}' } : sent,
    )
    const strange = join(town, 'strange')
    await psephosJson(['pages', 'export', strange, ...networkOptions('other')])
    const stranger = await serveFolder(strange)
    const away = await serveFolder(folder)
    await away.close()
    const empty = await serveFolder(join(town, 'one'), () => ({ status: 200, headers: {}, content: 'Hello' }))
    try {
      const { exitCode, servers, differences } = await check(older, stranger, away, empty)
      assert.equal(exitCode, 1)
      assert.match(servers[0]?.differences[0]?.text ?? '', /pages of release 0\.4\.7, and this is \d/)
      assert.deepEqual(servers[1]?.differences, [])
      assert.match(servers[2]?.unreachable ?? '', /^the port is closed/)
      assert.match(servers[3]?.differences[0]?.text ?? '', /no pages of psephos, or their file site\.json/)
      assert.equal(differences.length, 1)
      assert.match(differences[0] ?? '', /^the servers are of different networks: /)
    } finally {
      for (const site of [older, stranger, empty]) await site.close()
    }
  })

  it('follows a server that sends visitors elsewhere, and reports it', async () => {
    const site = await serveFolder(folder)
    const sender = await serveFolder(folder, () => ({
      status: 301,
      headers: { location: site.url },
      content: '',
    }))
    try {
      const { exitCode, servers } = await check(sender)
      assert.equal(exitCode, 1)
      assert.deepEqual(
        servers[0]?.differences.map(({ what }) => what),
        ['redirect'],
      )
      assert.match(servers[0]?.differences[0]?.text ?? '', /sends visitors to .* and the voting codes/)
    } finally {
      await site.close()
      await sender.close()
    }
  })

  it('replaces files only with consent, and never those of others', () =>
    inTemporaryDirectory(async (directory) => {
      const to = join(directory, 'www')
      mkdirSync(to)
      for (const name of ['index.html', '.htaccess', 'logo.png']) writeFileSync(join(to, name), 'ours')
      const asked = await exportTo(to)
      assert.deepEqual(
        [asked.done, asked.replaced, asked.others],
        [false, ['index.html'], ['.htaccess', 'logo.png']],
      )
      assert.deepEqual(readdirSync(to).length, 3, 'nothing was written')

      assert.equal((await exportTo(to, '--yes')).done, true)
      assert.match(readFileSync(join(to, 'index.html'), 'utf8'), /^<!doctype html>/)
      for (const name of ['.htaccess', 'logo.png']) assert.equal(readFileSync(join(to, name), 'utf8'), 'ours')
      assert.match(readFileSync(join(to, '.htaccess.psephos'), 'utf8'), /^Header always set /m)

      const again = await exportTo(to)
      assert.deepEqual([again.done, again.created, again.replaced], [true, [], []])
    }))

  it('refuses settings with which the pages would not work, and names the option', async () => {
    const genesis = ['--genesis', join(town, 'one', 'genesis.json')]
    const refused = (more: readonly string[], message: RegExp): Promise<void> =>
      expectFailure(['pages', 'export', join(town, 'no'), ...more], 'usage', message)
    await refused([], /--home DIR or --genesis FILE/)
    await refused(genesis, /--host: .*need nodes to ask/)
    await refused([...genesis, '--host', 'city'], /--host city: expected a web address/)
    const secure = ['--address', 'https://vote.city.example/']
    await refused([...genesis, ...secure, '--host', 'http://node.city.example'], /--host http:.*has no TLS/)
    await refused([...genesis, '--host', ...HOSTS, '--email', 'x'], /--office: /)
    await expectFailure(['pages', 'check', 'http://city.example'], 'page-invalid', /use https/)
  })
})
