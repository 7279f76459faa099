/** The settings of the pages, as part of `node.yaml`, and the files that they name. */
import { strict as assert } from 'node:assert'
import { readFileSync } from 'node:fs'
import { copyFile, readFile, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { MAX_ENROLMENT_SERVERS, MAX_HOSTS, MAX_TEXT_LENGTH } from '../../../node/home/limits.ts'
import { type HomeNotes, loadHomeNote } from '../../../node/home/notes.ts'
import { type CheckedSettings, checkSettings } from '../../../node/home/settings.ts'
import { systemClock } from '../../../node/system/time/clock.ts'
import { createCertificateNote, followOwnCertificate } from '../../../node/web-host/pages-certificate.ts'
import { readTlsCertificate } from '../../../node/web-host/tls-certificate.ts'
import type { TlsCertificate } from '../../../node/web-link/messages.ts'
import { inTemporaryDirectory } from '../../support/basics/temporary-directory.ts'
import { until } from '../../support/processes/processes.ts'
import { ROOT } from '../../support/source/source-files.ts'

const CERTIFICATES = join(ROOT, 'test/fixtures/certificates')
const TLS = {
  listen: '0.0.0.0:443',
  address: 'https://vote.town.example/',
  certificate: 'local.pem',
  key: 'local.key',
}

const check = (pages: object, more: object = {}): CheckedSettings =>
  checkSettings(JSON.stringify({ name: 'a', listen: [], pages, ...more }))
const faultsOf = (pages: object, more?: object): readonly string[] =>
  check(pages, more).faults.map(({ setting, reason }) => `${setting}: ${reason}`)

describe('the settings of the pages', () => {
  it('fit a site with TLS, one behind a proxy, and one for this machine alone', () => {
    const office = { name: 'Town hall', telephone: '+44 20 7946 0000', email: 'vote@town.example' }
    const hosts = ['https://university.example/vote/']
    for (const pages of [
      { ...TLS, hosts, office },
      { ...TLS, enrolment: ['https://enrol.town.example/', 'https://www.university.example/enrol/'] },
      { listen: '127.0.0.1:8080', enrolment: ['http://127.0.0.1:8090/'] },
      { listen: '127.0.0.1:8080', address: 'https://www.town.example/vote/', hosts },
      { listen: '0.0.0.0:8080', address: 'https://www.town.example/vote/' },
      { listen: '127.0.0.1:0' },
      { listen: '[::1]:8080', address: 'http://localhost:8080/', hosts: ['http://127.0.0.1:8081/'] },
    ])
      assert.deepEqual(check(pages).settings?.pages, pages)
  })

  it('can be copied from the manual', () => {
    const manual = readFileSync(join(ROOT, 'docs/guides/pages.md'), 'utf8')
    const [example = ''] = /^ {4}pages:\n(?: {6}.*\n)+/m.exec(manual) ?? []
    const { settings, faults } = checkSettings(`name: a\nlisten: []\n${example.replace(/^ {4}/gm, '')}`)
    assert.deepEqual(faults, [])
    assert.equal(settings?.pages?.office?.name, "City clerk's office")
  })

  it('are refused with unknown keys, wrong forms and over their limits, by name', () => {
    for (const [change, setting] of [
      [{ listn: '' }, 'listn'],
      [{ listen: '443' }, 'listen'],
      [{ address: 'vote.town.example' }, 'address'],
      [{ address: 'https://vote.town.example/?a' }, 'address'],
      [{ hosts: ['/ip4/127.0.0.1/tcp/1'] }, 'hosts.0'],
      [{ hosts: new Array(MAX_HOSTS + 1).fill('https://a.example/') }, 'hosts'],
      [{ enrolment: [] }, 'enrolment'],
      [{ enrolment: new Array(MAX_ENROLMENT_SERVERS + 1).fill('https://a.example/') }, 'enrolment'],
      [{ enrolment: ['https://a.example/?a'] }, 'enrolment.0'],
      [{ office: { name: 'x'.repeat(MAX_TEXT_LENGTH + 1) } }, 'office.name'],
      [{ office: { name: 'x', telephone: 'none' } }, 'office.telephone'],
      [{ office: { name: 'x', email: 'x' } }, 'office.email'],
    ] as const)
      assert.deepEqual(
        check({ ...TLS, ...change }).faults.map((fault) => fault.setting),
        [`pages.${setting}`],
      )
    assert.ok(check({ ...TLS, office: { name: 'x'.repeat(MAX_TEXT_LENGTH) } }).settings)
    assert.ok(check({ ...TLS, hosts: new Array(MAX_HOSTS).fill('https://a.example/') }).settings)
    assert.ok(
      check({ ...TLS, enrolment: new Array(MAX_ENROLMENT_SERVERS).fill('https://a.example/') }).settings,
    )
  })

  it('are refused if others could reach the pages without TLS', () => {
    assert.match(faultsOf({ listen: '0.0.0.0:80' })[0]!, /^pages\.listen: .* needs TLS: set certificate/)
    const [fault = ''] = faultsOf({ listen: '127.0.0.1:80', address: 'http://vote.town.example/' })
    assert.match(fault, /^pages\.address: .* has no TLS/)
  })

  it('are refused if a part is missing or contradicts another one', () => {
    const { key, certificate, address, ...rest } = TLS
    assert.match(faultsOf({ ...rest, address, certificate })[0]!, /^pages\.key: is missing/)
    assert.match(faultsOf({ ...rest, address, key })[0]!, /^pages\.certificate: is missing/)
    assert.match(faultsOf({ ...rest, key, certificate })[0]!, /^pages\.address: set the address/)
    assert.match(faultsOf({ ...TLS, hosts: ['http://b.example/'] })[0]!, /^pages\.hosts\.0: .* no TLS/)
    assert.match(faultsOf({ ...TLS, hosts: [address] })[0]!, /^pages\.hosts\.0: is the address of these/)
    for (const pages of [TLS, { listen: '127.0.0.1:80' }]) {
      const [fault = ''] = faultsOf({ ...pages, enrolment: ['http://b.example/'] })
      assert.match(fault, /^pages\.enrolment\.0: .* no TLS/)
    }
    const taken = { httpListen: '127.0.0.1:443' }
    assert.deepEqual(faultsOf(TLS, taken), ['pages.listen: port 443 is also used by httpListen'])
  })
})

describe("the operator's own certificate", () => {
  it('is used as soon as both files fit, and the old one stays until then', () =>
    inTemporaryDirectory(async (home) => {
      const copy = (name: string, end: string): Promise<void> =>
        copyFile(join(CERTIFICATES, `${name}.${end}`), join(home, `site.${end}`))
      const untilNote = (isRight: (note: HomeNotes['certificate']) => boolean): Promise<true> =>
        until(
          'the note',
          async () => isRight((await loadHomeNote(home, 'certificate'))!) || undefined,
          undefined,
          10,
        )
      await copy('expired', 'pem')
      await copy('local', 'key')
      const used: TlsCertificate[] = []
      const errors: string[] = []
      const stop = new AbortController()
      const settings = { ...TLS, address: 'https://localhost/', certificate: 'site.pem', key: 'site.key' }
      const note = createCertificateNote(home, assert.fail)
      await followOwnCertificate(
        { home, settings, everyMs: 10 },
        {
          clock: systemClock,
          log: (level, message) => level === 'error' && errors.push(message),
          use: (certificate) => used.push(certificate),
          saveNote: note.save,
          signal: stop.signal,
        },
      )
      await note.flush()
      try {
        assert.match((await loadHomeNote(home, 'certificate'))?.problem?.reason ?? '', /expired on 2020-/)
        assert.equal(used.length, 0)
        await copy('local', 'pem')
        await untilNote(({ served, problem }) => served !== undefined && problem === undefined)
        await copy('renewed', 'pem')
        await untilNote(({ served, problem }) => served !== undefined && problem !== undefined)
        assert.equal(used.length, 1)
        await copy('renewed', 'key')
        await untilNote(({ problem }) => problem === undefined)
      } finally {
        stop.abort()
      }
      assert.deepEqual(used.at(-1)?.cert, await readFile(join(CERTIFICATES, 'renewed.pem')))
      assert.deepEqual(
        [errors[0], errors.at(-1)],
        [
          'the pages have no usable certificate; the node goes on',
          'the new certificate of the pages cannot be used, the old one stays',
        ],
      )
    }))
})

describe('the certificate of the pages', () => {
  const reasonFor = async (change: object, now?: number): Promise<string> => {
    const read = await readTlsCertificate(CERTIFICATES, { ...TLS, ...change }, now)
    return read.ok ? 'none' : `${read.error.code}: ${read.error.detail}`
  }

  it('is read with its key, and is not needed behind a proxy', async () => {
    const read = await readTlsCertificate(CERTIFICATES, TLS)
    assert.ok(read.ok && read.value !== undefined)
    assert.match(read.value.cert.toString(), /BEGIN CERTIFICATE/)
    assert.match(read.value.key.toString(), /BEGIN PRIVATE KEY/)
    assert.ok(read.value.expiresAt > Date.now())
    const { certificate, key, ...proxied } = TLS
    assert.deepEqual(await readTlsCertificate(CERTIFICATES, proxied), { ok: true, value: undefined })
  })

  it('is refused if browsers would refuse it, with what to do', async () => {
    assert.match(await reasonFor({ key: 'renewed.key' }), /^key: .* does not belong to the certificate/)
    assert.match(await reasonFor({ certificate: 'local.key' }), /^certificate: .* not a certificate/)
    assert.match(await reasonFor({ key: 'local.pem' }), /^key: .* not a private key/)
    assert.match(await reasonFor({ certificate: 'none.pem' }), /^certificate: .* cannot be read \(ENOENT\)/)
    const other = { address: 'https://other.example/' }
    assert.match(await reasonFor(other), /is for localhost, .*, not for other\.example: get one/)
    assert.equal(await reasonFor({ address: 'https://127.0.0.1:8443/' }), 'none')
    assert.match(
      await reasonFor({}, Date.parse('2200-01-01')),
      /^certificate: .* expired on 2200-01-01: renew it/,
    )
    assert.match(await reasonFor({}, Date.parse('1999-12-31')), /^certificate: .* is valid from 20/)
  })

  it('is refused if its chain is damaged, which the server could not load', () =>
    inTemporaryDirectory(async (directory) => {
      const certificate = join(directory, 'chain.pem')
      const damaged = '-----BEGIN CERTIFICATE-----\nAAAA\n-----END CERTIFICATE-----\n'
      await writeFile(certificate, `${await readFile(join(CERTIFICATES, 'local.pem'))}${damaged}`)
      assert.match(await reasonFor({ certificate }), /^certificate: .* damaged chain/)
    }))

  it('is refused if its key needs a passphrase', async () => {
    await inTemporaryDirectory(async (directory) => {
      await copyFile(join(CERTIFICATES, 'local.pem'), join(directory, 'local.pem'))
      const locked = '-----BEGIN ENCRYPTED PRIVATE KEY-----\nAAAA\n-----END ENCRYPTED PRIVATE KEY-----\n'
      await writeFile(join(directory, 'local.key'), locked)
      const read = await readTlsCertificate(directory, TLS)
      assert.match(read.ok ? '' : read.error.detail, /without a passphrase/)
    })
  })
})
