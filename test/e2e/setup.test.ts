/**
 * An institution begins alone, with its node in the background, and invites its clerk. Then two more join,
 * whose nodes run in this process. `journeys/operator.test.ts` answers the questions of `setup`.
 */
import assert from 'node:assert/strict'
import { readFile, writeFile } from 'node:fs/promises'
import { basename, join } from 'node:path'
import { startDesk } from '../../apps/desk/server.ts'
import type { Custody } from '../../client/api/custody.ts'
import { inTemporaryDirectory } from '../support/basics/temporary-directory.ts'
import { aBrowser, type DeskBrowser, PASSPHRASE } from '../support/desk/desk.ts'
import { aDraftAtTheDesk } from '../support/desk/desk-drafts.ts'
import { reservePorts } from '../support/processes/ports.ts'
import {
  HERE,
  isAlive,
  MAIN,
  type NodeProcess,
  type ProcessRunOptions,
  psephos,
  psephosJson,
  requireBuild,
  startNode,
  until,
} from '../support/processes/processes.ts'

interface Institution
  extends Record<'home' | 'page' | 'network' | 'invitation' | 'cardFile' | 'check', string> {
  readonly waitsFor: string
  readonly pid: number
}

const ALONE = /One institution alone runs this network/

describe('a network that begins alone', () => {
  before(requireBuild)

  it('admits a clerk and two more institutions, without an edited file', () =>
    inTemporaryDirectory(async (directory) => {
      const nodes: NodeProcess[] = []
      const joinAs = async (name: string, { invitation, network }: Institution): Promise<Institution> => {
        const words = ['join', '--invitation', invitation, '--id', network, '--service', 'none']
        const made = await setUp(join(directory, name), words)
        nodes.push(await startNode(made.home, [], HERE))
        assert.equal(await waitOf(made), 'admission')
        return made
      }
      const alone = 'alone --network Votes --notice 2 --service background'.split(' ')
      const city = await setUp(join(directory, 'city'), alone, { program: MAIN })
      const folder = join(directory, 'desk')
      const desk = await startDesk({ folder })
      try {
        const browser = await aBrowser(desk.url)
        await admitClerk(browser, city, join(directory, 'reply.json'))
        await refusesForeignPage(city, join(directory, 'other-desk'))
        const bar = await joinAs('bar', city)
        await shows(browser, 'reply', /You are admitted/)
        await admitAt(city, bar.cardFile, bar.check)
        await untilSeated(bar)
        await until('the pages may ask the bar', async () => {
          const { headers } = await fetch(city.page)
          return headers.get('content-security-policy')?.includes(new URL(bar.page).origin) || undefined
        })
        assert.doesNotMatch(await shows(browser, 'network', /city and bar|city, bar/), ALONE)
        const election = await aDraftAtTheDesk(browser)
        assert.deepEqual((await settingsIn(folder)).peers, [city.page, bar.page])
        // The first review may be older than the bar's seat as a trustee. The desk then shows a new one.
        await until('the clerk signs a current review', async () => {
          const { text } = await browser.send('publish', {
            election,
            passphrase: PASSPHRASE,
            proofreader: 'Ben',
          })
          return !text.includes('Nothing was signed') || undefined
        })
        const show = ['election', 'show', election, '--home', bar.home]
        await until('the bar has the draft', async () => (await psephos(show)).exitCode === 0 || undefined)
        const { custody } = await psephosJson<{ custody: Custody }>(show)
        assert.deepEqual(
          custody.members.map(({ name }) => name),
          ['city', 'bar'],
        )
        assert.deepEqual([custody.registrars, custody.loneValidator], [['Clerk'], undefined])
        // The validators leave each other an hour to approve, but the seat does not wait for its end.
        const hall = await joinAs('hall', city)
        for (const validator of [city, bar]) await admitAt(validator, hall.cardFile, hall.check)
        await untilSeated(hall)
      } finally {
        await desk.stop()
        if (isAlive(city.pid)) process.kill(city.pid, 'SIGKILL')
        for (const node of nodes) await node.stop()
      }
    }))
})

/** Runs `psephos setup` for an institution that has the name of its home. */
async function setUp(
  home: string,
  words: readonly string[],
  options?: ProcessRunOptions,
): Promise<Institution> {
  const port = await reservePorts(2)
  const domain = `127.0.0.1:${port + 1}`
  const usual =
    `--name ${basename(home)} --domain ${domain} --port ${port} --tls none --backup none --yes`.split(' ')
  const made = await psephosJson<Institution>(['setup', ...words, ...usual, '--home', home], options)
  return { ...made, page: `http://${domain}/` }
}

async function admitClerk(browser: DeskBrowser, city: Institution, replyFile: string): Promise<void> {
  const invitation = await readFile(city.invitation)
  const forged = Buffer.from(invitation.toString().replace('Votes', 'Vote'))
  const id = city.network
  assert.match((await browser.send('invitation', { invitation: forged, id })).text, /does not match/)
  assert.match((await browser.send('invitation', { invitation: forged.subarray(9), id })).text, /damaged/)
  await until('the network has a block', async () => {
    return (await browser.send('invitation', { invitation, id })).page === 'reply' || undefined
  })
  await shows(browser, 'elections', ALONE)
  const keys = { offices: 'both', name: 'Clerk', passphrase: PASSPHRASE, again: PASSPHRASE }
  const [check] = /(?:[0-9a-f]{4} ){7}[0-9a-f]{4}/.exec((await browser.send('reply', keys)).text)!
  await writeFile(replyFile, (await browser.open('reply-file')).bytes)
  await admitAt(city, replyFile, check)
}

/** The desk does not take a page for its letters from an invitation unless a validator's card has it. */
async function refusesForeignPage(city: Institution, folder: string): Promise<void> {
  const page = `http://127.0.0.1:${await reservePorts(1)}/`
  const invitation = Buffer.from((await readFile(city.invitation, 'utf8')).replace(city.page, page))
  const desk = await startDesk({ folder })
  try {
    await (await aBrowser(desk.url)).send('invitation', { invitation, id: city.network })
    assert.ok(!JSON.stringify(await settingsIn(folder)).includes(page))
  } finally {
    await desk.stop()
  }
}

function admitAt({ home }: Institution, file: string, check: string): Promise<unknown> {
  return psephosJson(['admit', file, '--check', check, '--home', home, '--yes'])
}

async function waitOf({ home }: Institution): Promise<string> {
  return (await psephosJson<Institution>(['setup', '--home', home])).waitsFor
}

function untilSeated(institution: Institution): Promise<unknown> {
  return until(
    `${institution.home} has its seat`,
    async () => (await waitOf(institution)) === 'nothing' || undefined,
  )
}

async function settingsIn(folder: string): Promise<{ readonly peers: readonly string[] }> {
  return JSON.parse(await readFile(join(folder, 'desk.json'), 'utf8'))
}

function shows(browser: DeskBrowser, page: string, words: RegExp): Promise<string> {
  return until(`${page} says ${words}`, async () => {
    const { text } = await browser.open(page)
    return words.test(text) ? text : undefined
  })
}
