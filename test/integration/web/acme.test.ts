/** Failures and pauses of the renewal by ACME, with a local server in the place of an authority. */
import { strict as assert } from 'node:assert'
import { readFileSync } from 'node:fs'
import type { RequestListener } from 'node:http'
import { join } from 'node:path'
import { checkSettings } from '../../../node/home/settings.ts'
import type { WriteLog } from '../../../node/system/log/levels.ts'
import { systemClock } from '../../../node/system/time/clock.ts'
import { computeNextAttemptTime } from '../../../node/web/acme/backoff.ts'
import { HOUR_MS, MAX_DEMANDED_MS, MAX_RESPONSE_BYTES, OPEN_ORDER_MS } from '../../../node/web/acme/limits.ts'
import { CertificateRenewal, type RenewalOptions } from '../../../node/web/acme/renewal.ts'
import { computeAcmeRenewalId, fetchSuggestedRenewalTime } from '../../../node/web/acme/renewal-info.ts'
import { AcmeStore, type FailedAttempt, parseIssuedTlsCertificate } from '../../../node/web/acme/store.ts'
import { startHttpListener } from '../../../node/web/listener.ts'
import { createBroker } from '../../../node/web-host/broker.ts'
import { createManualClock } from '../../support/basics/manual-clock.ts'
import { inTemporaryDirectory } from '../../support/basics/temporary-directory.ts'
import { aTlsServer } from '../../support/node/tls-server.ts'
import { SERVER_CERTIFICATE, SERVER_KEY } from '../../support/programs/pebble.ts'

const NAME = 'vote.town.example'
const PEM = Buffer.concat([readFileSync(SERVER_CERTIFICATE), readFileSync(SERVER_KEY)])
const ISSUED = parseIssuedTlsCertificate(NAME, PEM)!

const fixture = (name: string): Buffer => readFileSync(join(SERVER_CERTIFICATE, '..', name))

/** The certificate of RFC 9773, appendix A. */
const RFC_9773 = Buffer.from(`-----BEGIN CERTIFICATE-----
MIIBQzCB66ADAgECAgUAh2VDITAKBggqhkjOPQQDAjAVMRMwEQYDVQQDEwpFeGFt
cGxlIENBMCIYDzAwMDEwMTAxMDAwMDAwWhgPMDAwMTAxMDEwMDAwMDBaMBYxFDAS
BgNVBAMTC2V4YW1wbGUuY29tMFkwEwYHKoZIzj0CAQYIKoZIzj0DAQcDQgAEeBZu
7cbpAYNXZLbbh8rNIzuOoqOOtmxA1v7cRm//AwyMwWxyHz4zfwmBhcSrf47NUAFf
qzLQ2PPQxdTXREYEnKMjMCEwHwYDVR0jBBgwFoAUaYhba4dGQEHhs3uEe6CuLN4B
yNQwCgYIKoZIzj0EAwIDRwAwRAIge09+S5TZAlw5tgtiVvuERV6cT4mfutXIlwTb
+FYN/8oCIClDsqBklhB9KAelFiYt9+6FDj3z4KGVelYM5MdsO3pK
-----END CERTIFICATE-----`)

type HomeOptions = RenewalOptions & { readonly home: string }

async function withAuthority(
  answer: RequestListener,
  use: (options: HomeOptions) => Promise<void>,
): Promise<void> {
  const { port, close } = await aTlsServer(answer)
  const directory = `https://127.0.0.1:${port}/`
  const acme = { directory, agreeToTerms: true, trust: SERVER_CERTIFICATE, listen: '127.0.0.1:0' } as const
  const pages = { listen: '127.0.0.1:0', address: `https://${NAME}/`, acme }
  await inTemporaryDirectory((home) => use({ ...pages, home })).finally(close)
}

/** Starts a renewal at the time `now`, and returns the fields of the first error that it logs. */
async function firstError(options: HomeOptions, now = systemClock.now()): Promise<Record<string, unknown>> {
  const stop = new AbortController()
  const broker = createBroker(options.home, options)
  const log: WriteLog = (level, _, fields) => level === 'error' && stop.abort(fields)
  await new CertificateRenewal(options, { clock: createManualClock(now), log, broker }).run(
    () => undefined,
    stop.signal,
  )
  return stop.signal.reason
}

/** Returns the minutes of the first attempts if all of them fail. */
function attemptMinutes(attempts: number, isRestarted: boolean): readonly number[] {
  const failures: FailedAttempt[] = []
  for (let now = 0; failures.length < attempts;) {
    now = computeNextAttemptTime(failures, isRestarted ? 0 : failures.length, now)
    failures.push({ at: now, pauseMs: 0 })
  }
  return failures.map(({ at }) => at / 60_000)
}

describe('the renewal by ACME', () => {
  it('doubles its pauses up to four hours', () => {
    assert.deepEqual(attemptMinutes(10, false), [0, 2, 6, 14, 30, 62, 126, 254, 494, 734])
  })

  it('tries at once after a restart, but at most five times an hour', () => {
    assert.deepEqual(attemptMinutes(7, true), [0, 0, 0, 0, 0, 60, 60])
  })

  it('ignores a pause that was recorded while the clock was far ahead', () => {
    assert.equal(computeNextAttemptTime([{ at: 100 * HOUR_MS, pauseMs: HOUR_MS }], 1, 0), 0)
  })

  it('takes no certificate for another name or without its key', () => {
    assert.equal(parseIssuedTlsCertificate('other.example', PEM), undefined)
    assert.equal(parseIssuedTlsCertificate(NAME, readFileSync(SERVER_CERTIFICATE)), undefined)
  })

  it('renews a certificate of six days halfway, and a long one after two thirds', () => {
    const short = parseIssuedTlsCertificate(
      NAME,
      Buffer.concat([fixture('expired.pem'), fixture('local.key')]),
    )!
    assert.equal(short.renewAt, Date.parse('2020-01-04'))
    assert.equal(ISSUED.renewAt, Math.round((ISSUED.beginsAt + 2 * ISSUED.expiresAt) / 3))
  })

  it('gives up an order that has been open for too long', () =>
    inTemporaryDirectory(async (home) => {
      const acme = { directory: 'https://127.0.0.1/', agreeToTerms: true } as const
      const store = new AcmeStore(
        NAME,
        createBroker(home, { acme, listen: '127.0.0.1:0', address: `https://${NAME}/` }),
      )
      const order = { at: 0, url: 'https://127.0.0.1/order', key: '' }
      await store.saveOrder(order)
      assert.deepEqual(await store.loadOrder(OPEN_ORDER_MS - 1), order)
      assert.equal(await store.loadOrder(OPEN_ORDER_MS), undefined)
    }))

  it('names a certificate as RFC 9773 does, and follows only a valid window', async () => {
    const id = 'aYhba4dGQEHhs3uEe6CuLN4ByNQ.AIdlQyE'
    assert.equal(computeAcmeRenewalId(RFC_9773), id)
    const [start, end] = ['2030-01-01T00:00:00Z', '2030-01-03T01:00:00+01:00']
    let next = { status: 200, body: '' }
    const answer: RequestListener = ({ url, headers }, response) => {
      if (url === `/info/${id}`) response.writeHead(next.status).end(next.body)
      else response.end(JSON.stringify({ renewalInfo: `https://${headers.host}/info/` }))
    }
    await withAuthority(answer, async ({ acme }) => {
      const ask = (suggestedWindow: object, status = 200, bytes = 0): Promise<number | undefined> => {
        next = { status, body: JSON.stringify({ suggestedWindow }).padEnd(bytes) }
        return fetchSuggestedRenewalTime(acme.directory, RFC_9773, { ca: fixture('local.pem') })
      }
      const time = (await ask({ start, end }, 200, MAX_RESPONSE_BYTES))!
      assert.ok(Date.parse(start) <= time && time <= Date.parse(end))
      assert.equal(await ask({ start, end }, 200, MAX_RESPONSE_BYTES + 1), undefined)
      assert.equal(await ask({ start, end }, 500), undefined)
      for (const window of [{ start: end, end: start }, { start: 'soon', end }, {}])
        assert.equal(await ask(window), undefined)
    })
  })

  it('has settings that name the authority, agree to its terms and do not contradict others', () => {
    const acme = { directory: 'https://127.0.0.1/', agreeToTerms: true }
    for (const [change, expected] of [
      [{}, []],
      [{ acme: {} }, ['pages.acme.directory', 'pages.acme.agreeToTerms']],
      [{ acme: { ...acme, directory: 'http://127.0.0.1/' } }, ['pages.acme.directory']],
      [{ certificate: 'a', key: 'b' }, ['pages.acme']],
      [{ address: undefined }, ['pages.address']],
      [{ address: 'https://[::1]/' }, ['pages.address']],
      [{ listen: '0.0.0.0:80' }, ['pages.acme.listen']],
    ] as const) {
      const pages = { listen: '0.0.0.0:443', address: `https://${NAME}/`, acme, ...change }
      const { faults } = checkSettings(JSON.stringify({ name: 'city', listen: [], pages }))
      assert.deepEqual(
        faults.map(({ setting }) => setting),
        expected,
      )
    }
  })

  for (const [header, pauseMs] of [
    ['7200', 2 * HOUR_MS],
    ['soon', HOUR_MS],
    ['99999999999', MAX_DEMANDED_MS],
  ] as const)
    it(`keeps the pause of "Retry-After: ${header}", also after a restart`, async () => {
      let requests = 0
      const refuse: RequestListener = (_, response) => {
        requests++
        response.writeHead(429, { 'retry-after': header }).end('{"detail":"too\\n\\u001bmany"}')
      }
      await withAuthority(refuse, async (options) => {
        const first = await firstError(options, 0)
        assert.equal(first.reason, 'the authority demands a pause: too many')
        assert.deepEqual(first.nextAttempt, new Date(pauseMs))
        assert.deepEqual(await firstError(options, pauseMs - 1), first)
        assert.equal(requests, 1)
        await firstError(options, pauseMs)
        assert.equal(requests, 2)
      })
    })

  it('logs the cause of each failure, and keeps the stored certificate', () =>
    withAuthority(
      (_, response) => void response.end('x'.repeat(MAX_RESPONSE_BYTES + 1)),
      async (options) => {
        await new AcmeStore(NAME, createBroker(options.home, options)).saveCertificate(ISSUED)
        for (const [change, cause] of [
          [{}, /maxContentLength/],
          [{ trust: undefined }, /self-signed certificate/],
          [{ trust: 'missing.pem' }, /missing\.pem cannot be read/],
          [{ trust: SERVER_KEY }, /not a certificate/],
        ] as const) {
          const logged = await firstError(
            { ...options, acme: { ...options.acme, ...change } },
            ISSUED.renewAt,
          )
          assert.match(String(logged.reason), cause)
          assert.deepEqual(logged.expires, new Date(ISSUED.expiresAt))
        }
      },
    ))

  it('waits for a busy port without a failed order, and orders as soon as it is free', () =>
    withAuthority(
      (_, response) => void response.end('x'.repeat(MAX_RESPONSE_BYTES + 1)),
      async (options) => {
        const { port, close } = await startHttpListener('127.0.0.1:0', undefined, () => {})
        const acme = { ...options.acme, listen: `127.0.0.1:${port}` }
        const stop = new AbortController()
        const seen: string[] = []
        await new CertificateRenewal(
          { ...options, acme },
          { clock: systemClock, log: () => {}, broker: createBroker(options.home, options) },
        ).run(({ closedPorts, failures }) => {
          if (seen.push(`${closedPorts?.[0]?.code ?? 'open'} ${failures}`) === 1) void close()
          if (failures === 1) stop.abort()
        }, stop.signal)
        assert.deepEqual(seen, ['EADDRINUSE 0', 'open 0', 'open 1'])
      },
    ))
})
