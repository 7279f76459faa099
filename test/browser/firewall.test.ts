/** Voters behind an office's Apache, with a web firewall and a timeout of 20 s. */

import assert from 'node:assert/strict'
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Browser, Page } from 'playwright-core'
import { fetchEnrolmentStatus } from '../../client/enrolment/requests.ts'
import { letterLink } from '../../client/voting/letter-link.ts'
import { buildPostOptions } from '../../network/http/requests.ts'
import { WATCH_MS } from '../../network/limits.ts'
import { buildProtocolUrlPath } from '../../network/protocol-ids.ts'
import { byDepth } from '../support/basics/depth.ts'
import { MAX_WAIT_MS } from '../support/basics/max-wait.ts'
import { startChromium } from '../support/browser/chromium.ts'
import { anHourAgo, openAtPresent } from '../support/browser/past.ts'
import { atHeading } from '../support/browser/screen.ts'
import { aTownWithPages, freePorts, type PagesTown } from '../support/browser/town.ts'
import { anEnrolmentServer } from '../support/enrolment/enrolment-server.ts'
import { anIdentityProvider, logInByForm } from '../support/enrolment/identity-provider.ts'
import { anOpenEntry } from '../support/enrolment/log-in-entries.ts'
import { fetchTokenOf } from '../support/enrolment/tokens.ts'
import { HERE, psephos, psephosJson, requireBuild } from '../support/processes/processes.ts'
import { aRoll, type PreparedTownElection } from '../support/processes/town.ts'
import { APACHE, type Apache, startApache } from '../support/programs/apache.ts'
import { skipWithout } from '../support/programs/needs.ts'
import { aroundTests } from './suite.ts'

/** Ballots are random bytes, so further voters search for a rule that matches by chance. */
const VOTERS = byDepth(2, 10)
const NO_UPLOADS = 'SecRule &FILES "@gt 0" "id:1,phase:2,deny,nolog"'
/** The tests' identity provider has an IP address for a name, and returns only to one. The rules note both. */
const NUMERIC_HOST =
  'SecRuleRemoveById 920350\nSecAction "id:2,phase:1,pass,nolog,ctl:ruleRemoveTargetByTag=OWASP_CRS;ARGS:iss"'

const press = (page: Page, name: string): Promise<void> => page.getByRole('button', { name }).click()

describe('voters behind Apache with ModSecurity', () => {
  let town: PagesTown
  let browser: Browser
  let apache: Apache
  let open: PreparedTownElection
  let deskPort: number
  /**
   * Apache's addresses: of both nodes with TLS, of the first without it and with a stricter rule, of a
   * server.
   */
  let at: Readonly<Record<'first' | 'second' | 'plain' | 'strict' | 'desk', string>>

  before(function () {
    skipWithout(this, APACHE)
    requireBuild()
  })
  aroundTests((runTests) =>
    anHourAgo(async (directory, skipTo) => {
      const ports = await freePorts(6)
      const url = (index: number): string => `${index < 2 ? 'https' : 'http'}://localhost:${ports[index]}/`
      at = {
        first: url(0),
        second: url(1),
        plain: url(2),
        strict: url(3),
        desk: `http://127.0.0.1:${ports[4]}/`,
      }
      deskPort = ports[5]!
      town = await aTownWithPages(join(directory, 'town'), 2, (_, index) => url(index), undefined, [], HERE)
      try {
        apache = await startApache(join(directory, 'apache'), [
          { address: at.first, upstream: town.pages[0]! },
          { address: at.second, upstream: town.pages[1]! },
          { address: at.plain, upstream: town.pages[0]! },
          { address: at.strict, upstream: town.pages[0]!, directives: NO_UPLOADS },
          { address: at.desk, upstream: `http://127.0.0.1:${deskPort}/`, directives: NUMERIC_HOST },
        ])
        browser = await startChromium()
        open = await openAtPresent(town, skipTo, VOTERS)
        await runTests()
      } finally {
        await browser?.close()
        await apache?.stop()
        await town.close()
      }
    }),
  )
  afterEach(() => assert.deepEqual(apache.matches(), []))

  const aPage = (): Promise<Page> =>
    browser.newPage({ ignoreHTTPSErrors: true, locale: 'en', reducedMotion: 'reduce' })

  async function enter(page: Page, id: string, code: string): Promise<void> {
    await page.goto(letterLink(at.first, id, code))
    await press(page, 'Start')
    await press(page, 'Continue')
  }

  it('all vote', async () => {
    for (const code of open.credentials) {
      const page = await aPage()
      await enter(page, open.uuid, code)
      await page.getByLabel('Yes').check()
      await press(page, 'Continue')
      await press(page, 'Cast my ballot')
      await atHeading(page, 'You have voted')
      assert.equal(await page.evaluate('performance.getEntries()[0].nextHopProtocol'), 'h2')
      await page.close()
    }
    await town.client.waitFor(open.uuid, ({ voted }) => voted === VOTERS, MAX_WAIT_MS)
  })

  it('get HTML with gzip, because the rules refuse other compressed bytes by chance', async () => {
    for (const path of ['', 'results.html']) {
      const { status, headers } = await fetch(at.plain + path, { headers: { 'accept-encoding': 'br, gzip' } })
      assert.deepEqual([status, headers.get('content-encoding')], [200, 'gzip'], path)
    }
  })

  it('wait in a meeting at both nodes, which answer before the timeout', async () => {
    const file = join(town.directory, 'meeting.yaml')
    writeFileSync(file, 'name: Assembly\nopensAt: +20m\nclosesAt: +3h\nmotions: 1\nspares: 0\nmaker: false\n')
    const as = [
      '--home',
      town.homes[0]!,
      '--key',
      town.administratorKey,
      '--timeout',
      `${MAX_WAIT_MS / 1000}`,
    ]
    const { roster } = await psephosJson<{ roster: string }>(['meeting', 'draft', file, ...as])
    const { credentials } = await aRoll(town, roster, 3)
    const page = await aPage()
    // `test/unit/client/watch.test.ts` counts these requests on virtual time.
    const held = [at.first, at.second].map((address) =>
      page.waitForEvent('requestfinished', async (request) => {
        const isHeld = request.url().includes('/watch/') && request.timing().responseEnd > WATCH_MS / 2
        return isHeld && request.url().startsWith(address) && (await request.response())?.status() === 200
      }),
    )
    await Promise.all([...held, enter(page, roster, credentials[0]!)])
    await page.close()
  })

  it('can send large ballots with any bytes, and read the API', async () => {
    const lines = Buffer.from('--x\r\n--psephos--\r\n\n---\n<script>\0\r')
    for (const request of [lines, Buffer.alloc(400_000, lines)]) {
      const answer = await fetch(
        at.plain + buildProtocolUrlPath(town.trust.networkId, 'cast'),
        buildPostOptions(request),
      )
      assert.match(await answer.text(), /malformed request/)
    }
    for (const path of ['results.html', 'api/elections.json', `api/elections/${open.uuid}.json`])
      assert.equal((await fetch(at.plain + path)).status, 200, path)
  })

  it('can log in at an enrolment server, and send it their entries', async () => {
    const provider = await anIdentityProvider({ ada: { email: 'ada@athens.example' } })
    const page = 'https://vote.athens.example/'
    const voters = 'name,email\nAda,ada@athens.example\n'
    const desk = await anEnrolmentServer({
      provider,
      port: deskPort,
      voters,
      settings: { address: at.desk, pages: [page] },
    })
    try {
      const { nonce, with: withToken } = anOpenEntry(desk.terms)
      const { hash } = await logInByForm(
        `${at.desk}log-in?${new URLSearchParams({ nonce, return: page })}`,
        'ada',
      )
      const entry = withToken(await fetchTokenOf(at.desk, hash))
      assert.equal(
        (await fetch(`${at.desk}entries`, buildPostOptions(Buffer.from(JSON.stringify(entry))))).status,
        200,
      )
      const standing = await fetchEnrolmentStatus({
        desk: at.desk,
        entry: JSON.stringify(entry),
        token: entry.token,
      })
      assert.deepEqual(standing, { enrolled: true, isOwn: true })
    } finally {
      await desk.stop()
      await provider.stop()
    }
  })

  it('are what `doctor` imitates, so that it notices a rule that would stop them', async () => {
    assert.match(
      (await psephos(['doctor', at.plain])).stdout,
      /ok +pages +the requests of a voter's page reach/,
    )
    const { exitCode, stdout } = await psephos(['doctor', at.strict])
    assert.match(stdout, /FAILED +pages +the request for an election .* status 403.*\n.*firewall/)
    assert.equal(exitCode, 1)
  })
})
