/**
 * The files of a site and their headers, as a server sends them and `psephos pages` exports and compares
 * them.
 */
import { strict as assert } from 'node:assert'
import { writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { parseSite } from '../../../client/site.ts'
import {
  loadSiteFiles,
  SITE_WITH_GENESIS_BYTES_MAX,
  type SiteFile,
  type SiteOptions,
} from '../../../node/web/files.ts'
import { inTemporaryDirectory } from '../../support/basics/temporary-directory.ts'

const SITE = { network: 'ab'.repeat(32), hosts: ['./', 'https://university.example/vote/'] }

/** The files of a site with a page, a script and its compressed form. */
async function someFiles(
  options: Partial<SiteOptions> = {},
  script = 'go()',
): Promise<ReadonlyMap<string, SiteFile>> {
  return inTemporaryDirectory(async (directory) => {
    await writeFile(join(directory, 'index.html'), '<!doctype html>')
    await writeFile(join(directory, 'vote-ABCD2345.js'), script)
    await writeFile(join(directory, 'vote-ABCD2345.js.br'), 'short')
    return loadSiteFiles({ site: SITE, genesis: Uint8Array.of(1, 2), directory, ...options })
  })
}
const policyOf = (files: ReadonlyMap<string, SiteFile>): string =>
  files.get('index.html')!.headers['content-security-policy']!

describe('the files of a site', () => {
  it('are the built ones, the settings of the site, the genesis file and the checkpoint', async () => {
    const files = await someFiles()
    assert.deepEqual([...files.keys()].sort(), [
      'checkpoint.json',
      'genesis.json',
      'index.html',
      'site.json',
      'vote-ABCD2345.js',
    ])
    assert.deepEqual(JSON.parse(Buffer.from(files.get('site.json')!.content).toString()), {
      ...SITE,
      genesis: '\x01\x02',
    })
    assert.deepEqual(files.get('genesis.json')!.content, Uint8Array.of(1, 2))
    assert.equal(Buffer.from(files.get('vote-ABCD2345.js')!.brotli!).toString(), 'short')
    assert.equal(files.get('index.html')!.brotli, undefined)
  })

  it('have the genesis file in the settings only if it fits, and is text', async () => {
    const copyOf = async (genesis: Uint8Array): Promise<string | undefined> =>
      JSON.parse(Buffer.from((await someFiles({ genesis })).get('site.json')!.content).toString()).genesis
    const longest = 'a'.repeat(SITE_WITH_GENESIS_BYTES_MAX - JSON.stringify({ ...SITE, genesis: '' }).length)
    assert.equal(await copyOf(Buffer.from(longest)), longest)
    assert.equal(await copyOf(Buffer.from(`${longest}a`)), undefined)
    assert.equal(await copyOf(Uint8Array.of(0xff)), undefined)
  })

  it('tell the pages to load the checkpoint only if the validators have changed', async () => {
    const files = await someFiles({ checkpoint: Uint8Array.of(3) })
    assert.deepEqual(files.get('checkpoint.json')!.content, Uint8Array.of(3))
    assert.equal(files.get('checkpoint.json')!.headers['cache-control'], 'no-cache, no-transform')
    const site = parseSite(JSON.parse(Buffer.from(files.get('site.json')!.content).toString()))
    assert.deepEqual(site, { ...SITE, hasCheckpoint: true })
  })

  it('are kept for a year if their name has a hash, and otherwise asked for again with an ETag', async () => {
    const files = await someFiles()
    const cachingOf = (name: string): string => files.get(name)!.headers['cache-control']!
    assert.equal(cachingOf('vote-ABCD2345.js'), 'public, max-age=31536000, immutable, no-transform')
    for (const name of ['index.html', 'site.json', 'genesis.json'])
      assert.equal(cachingOf(name), 'no-cache, no-transform')
    const other = await someFiles({ genesis: Uint8Array.of(1, 3) })
    assert.equal(other.get('index.html')!.etag, files.get('index.html')!.etag)
    assert.notEqual(other.get('genesis.json')!.etag, files.get('genesis.json')!.etag)
  })

  it('may connect to the other hosts of the site, and create the policies that their scripts name', async () => {
    assert.match(policyOf(await someFiles()), /connect-src 'self' https:\/\/university\.example;/)
    assert.match(policyOf(await someFiles()), /trusted-types 'none'$/)
    const script = 'const a=window.trustedTypes?.createPolicy("psephos-worker",{createScriptURL:b=>b})'
    assert.match(policyOf(await someFiles({}, script)), /trusted-types psephos-worker$/)
  })

  it('may connect to enrolment servers only if the site names some, and are otherwise the same', async () => {
    const enrolment = ['https://enrol.example/desk/', 'https://university.example/enrol/']
    const files = await someFiles({ site: { ...SITE, enrolment } })
    const policy = policyOf(files)
    assert.match(policy, /connect-src 'self' https:\/\/university\.example https:\/\/enrol\.example;/)
    assert.equal(policy.replace(' https://enrol.example', ''), policyOf(await someFiles()))
    const site = parseSite(JSON.parse(Buffer.from(files.get('site.json')!.content).toString()))
    assert.deepEqual(site, { ...SITE, enrolment })
  })

  it('bind browsers to TLS only if the pages have a host of their own', async () => {
    const isBound = async (address?: string): Promise<boolean> =>
      'strict-transport-security' in (await someFiles({ address })).get('index.html')!.headers
    assert.equal(await isBound('https://vote.town.example/'), true)
    assert.equal(await isBound('https://vote.town.example:8443'), true)
    for (const address of [undefined, 'http://127.0.0.1:8080/', 'https://www.town.example/vote/'])
      assert.equal(await isBound(address), false, address)
  })
})
