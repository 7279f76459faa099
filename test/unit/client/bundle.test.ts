import assert from 'node:assert/strict'
import { runInNewContext } from 'node:vm'
import { bundleForBrowsers, loadedFirst } from '../../support/source/bundle.ts'

const ENTRY = { path: 'client/pages.ts' }
/** A page that only votes never loads the verdicts and iterators. */
const VOTING = { ...ENTRY, without: ['*/queries/follow.ts'] }
/** What those add, compressed. */
const FOLLOWING_GZIP_BYTES_MAX = 38_000
/** What a voting page loads that dials WebSockets, compressed: a second at 2.5 Mbit/s. */
const GZIP_BYTES_MAX = 370_000
const LOADING =
  "import * as library from './client/browsers.ts'; globalThis.loaded = Object.keys(library).sort()"
/**
 * Roots of lists of each kind, in hexadecimal: the same text runs here and where there is nothing of Node.
 */
const ROOTS = `
import { ByteVectorType, UintNumberType } from '@chainsafe/ssz'
import { toHex } from './core/base/bytes.ts'
import { ByteListType, codec, ListBasicType, ListCompositeType } from './core/base/ssz/index.ts'
const bytes = Uint8Array.from({ length: 70 }, (_, i) => i)
globalThis.roots = [
  toHex(codec(new ByteListType(300), 1000).root(bytes)),
  toHex(codec(new ListBasicType(new UintNumberType(2), 300), 1000).root([...bytes])),
  toHex(codec(new ListCompositeType(new ByteVectorType(7), 300), 1000).root([bytes.slice(0, 7), bytes.slice(7, 14)])),
].join()
`

describe('the library for pages', () => {
  it('is made of nothing that only Node has, nor of the parts of a daemon', async () => {
    const { byOrigin, code } = await bundleForBrowsers(ENTRY)
    const origins = [...byOrigin.keys()]
    for (const origin of [
      '@chainsafe/libp2p-gossipsub',
      '@libp2p/tcp',
      'classic-level',
      'pino',
      'zod',
      'node',
    ])
      assert.ok(!origins.includes(origin), `${origin} is in the bundle`)
    const text = new TextDecoder().decode(code)
    assert.doesNotMatch(text, /(?:\bfrom|\bimport|\brequire\()\s*["']node:/)
  })

  it('is loaded by what has nothing of Node, and leaves no trace there', async () => {
    const { code } = await bundleForBrowsers({ text: LOADING })
    const names = [
      'TextDecoder',
      'TextEncoder',
      'WebAssembly',
      'URL',
      'Event',
      'EventTarget',
      'AbortController',
    ]
    const page: Record<string, unknown> = {
      AbortSignal,
      crypto,
      performance,
      setTimeout,
      clearTimeout,
      queueMicrotask,
    }
    for (const name of names) page[name] = globalThis[name as keyof typeof globalThis]
    runInNewContext(`(() => {${new TextDecoder().decode(code)}})()`, page)
    assert.ok(!('Buffer' in page), 'what was lent was taken back')
    assert.equal(String(page.loaded), 'LightClient,PsephosError,Voter,joinReceipts,splitReceipts')
  })

  it('computes without the kernel until it is loaded, and with it afterwards', async () => {
    const text = `
      import { encodePoint, GENERATOR } from './core/crypto/group.ts'
      import { arithmetic, decodePoint, loadArithmetic } from './core/crypto/points.ts'
      const decoded = () => [arithmetic(), decodePoint(encodePoint(GENERATOR)).value.equals(GENERATOR)]
      const before = decoded()
      globalThis.done = loadArithmetic().then(() => [before, decoded()])`
    const page: Record<string, unknown> = { TextEncoder, TextDecoder, WebAssembly, crypto }
    runInNewContext(new TextDecoder().decode((await bundleForBrowsers({ text })).code), page)
    type Decoded = readonly [arithmetic: unknown, isRight: boolean]
    const [[plain, isRight], [kernel, isStillRight]] = await (page.done as Promise<[Decoded, Decoded]>)
    assert.deepEqual([isRight, isStillRight], [true, true])
    assert.notEqual(plain, kernel)
  })

  it('multiplies by secrets without the kernel for them until it is loaded, and with it afterwards', async () => {
    const text = `
      import { GENERATOR, ORDER } from './core/crypto/group.ts'
      import { multiplySecret } from './core/crypto/secrets.ts'
      import { loadSecretSums, startSecretSums } from './core/crypto/kernel/start.ts'
      const isOpposite = (point) => point.equals(GENERATOR.negate())
      const before = startSecretSums() ?? isOpposite(multiplySecret(GENERATOR, ORDER - 1n))
      globalThis.done = loadSecretSums().then((sums) => [before, isOpposite(sums([[[GENERATOR, ORDER - 1n]]])[0])])`
    const page: Record<string, unknown> = { TextEncoder, TextDecoder, WebAssembly, crypto }
    runInNewContext(new TextDecoder().decode((await bundleForBrowsers({ text })).code), page)
    assert.deepEqual([...(await (page.done as Promise<Iterable<unknown>>))], [true, true])
  })

  it('gives lists the roots that they have in Node', async () => {
    const code = new TextDecoder().decode((await bundleForBrowsers({ text: ROOTS })).code)
    const rootsIn = (globals: Record<string, unknown>): unknown => {
      runInNewContext(`(() => {${code}})()`, globals)
      return globals.roots
    }
    const shared = { TextEncoder, TextDecoder, WebAssembly, crypto }
    assert.equal(rootsIn({ ...shared }), rootsIn({ ...shared, Buffer }))
    assert.match(String(rootsIn({ ...shared })), /^[0-9a-f]{64}(?:,[0-9a-f]{64}){2}$/)
  })

  it('stays small', async () => {
    const { gzipBytes } = await bundleForBrowsers(VOTING)
    const added = (await bundleForBrowsers(ENTRY)).gzipBytes - gzipBytes
    assert.ok(added <= FOLLOWING_GZIP_BYTES_MAX, `${added} bytes more, compressed`)
    assert.ok(gzipBytes <= GZIP_BYTES_MAX, `${gzipBytes} bytes, compressed`)
  })

  it('loads libp2p only for addresses that need it, and the kernels only for results and ballots', async () => {
    const { byOrigin, files } = await loadedFirst(ENTRY.path)
    assert.deepEqual(
      files.filter((path) => /^crypto\/kernel\/.*\.json$/.test(path)),
      [],
    )
    assert.deepEqual(
      files.filter((path) => /^client\/enrolment\//.test(path)),
      ['client/enrolment/address.ts'],
      'voters who have a letter load nothing of a log-in',
    )
    assert.deepEqual(
      [...byOrigin.keys()].filter((origin) => /libp2p|multiformats|uint8/.test(origin)),
      [],
    )
  })

  it('has no records and archives, and pages that only check ballots or results load no casting', async () => {
    const whole = await bundleForBrowsers(VOTING)
    assert.ok(whole.files.includes('client/voting/cast.ts'))
    assert.deepEqual(
      whole.files.filter((path) => /^client\/(?:records|archive)\//.test(path)),
      [],
    )
    for (const text of [
      "export { verifyReceipt } from './client/voting/receipt.ts'",
      "export { readBallotStatus } from './client/queries/ballots.ts'",
      "export { readResult } from './client/queries/result.ts'",
    ]) {
      const { files } = await bundleForBrowsers({ text })
      assert.ok(!files.includes('client/voting/cast.ts'), text)
    }
  })

  it('would not be made if something in it asked for Node', async () => {
    for (const text of [
      "import { readFile } from 'node:fs/promises'; await readFile('x')",
      "export { openLevelDatabase } from './storage/level-database.ts'",
    ])
      await assert.rejects(bundleForBrowsers({ text }), /Could not resolve/)
  })
})
