/**
 * A voter who enrols by `psephos credentials enrol --log-in`, with servers that the test answers for, and a
 * browser that only follows redirects.
 */

import { strict as assert } from 'node:assert'
import { existsSync, readFileSync, statSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { desktopOpener } from '../../../apps/cli/browser.ts'
import type { PromptTerminal } from '../../../apps/cli/context.ts'
import { runCommandLine } from '../../../apps/cli/run.ts'
import type { Entry } from '../../../client/api/enrolment-messages.ts'
import { toHex } from '../../../core/base/bytes.ts'
import type { RollEntry } from '../../../core/election/types.ts'
import { credentialSecret, publicCredential } from '../../../core/election/voters/credentials.ts'
import { genesisFile } from '../../../core/ledger/genesis.ts'
import type { ElectionDraft } from '../../../core/ledger/types.ts'
import { inTemporaryDirectory } from '../../support/basics/temporary-directory.ts'
import { viewOf } from '../../support/client/certified-peers.ts'
import { aWebPeer } from '../../support/client/web-peers.ts'
import { assertFails, assertShows, failure } from '../../support/doors/outcomes.ts'
import {
  aNotice,
  aReceipt,
  type ScriptedResponses,
  type ServerIdentity,
  startScriptedServer,
} from '../../support/enrolment/scripted-server.ts'
import { aChainWithExchanges, anExchangeDraft, ENROLLED } from '../../support/ledger/exchange-builders.ts'
import { aPreparation, aRoll, extend, type TestChain } from '../../support/ledger/ledger-builders.ts'
import { type CommandRun, runCommand } from '../../support/processes/command-line.ts'
import { skipWithout } from '../../support/programs/needs.ts'

const { uuid } = ENROLLED

interface Town extends ServerIdentity {
  readonly chain: TestChain
  readonly path: (name: string) => string
  /** Enrols with the credential `mine.txt`, at this server. */
  readonly enrol: (
    desk: string | readonly string[],
    browser?: Browser,
    terminal?: PromptTerminal,
  ) => Promise<CommandRun>
  readonly check: () => Promise<CommandRun>
}

/** Opens the address that the command prints. */
type Browser = (door: string, stop: () => void) => Promise<void>

/** Follows the redirect of the server, and does what the page of the command does there. */
const logIn: Browser = async (door) => {
  const location = (await fetch(door, { redirect: 'manual' })).headers.get('location') ?? ''
  const { origin, pathname, hash } = new URL(location)
  assert.notEqual(await (await fetch(origin + pathname)).text(), '')
  assert.ok((await fetch(origin + pathname, { method: 'POST', body: hash })).ok)
}

async function inTown(
  exchanges: readonly ElectionDraft[],
  use: (town: Town) => Promise<void>,
): Promise<void> {
  const chain = aChainWithExchanges(exchanges)
  const { networkId } = chain
  const peer = await aWebPeer(networkId, () => viewOf(chain))
  await inTemporaryDirectory(async (directory) => {
    const path = (name: string): string => join(directory, name)
    writeFileSync(path('genesis.json'), genesisFile(chain.genesis))
    const network = ['--genesis', path('genesis.json'), '--peer', peer.address]
    await use({
      chain,
      network: toHex(networkId),
      election: uuid,
      path,
      enrol: (desk, browser = logIn, terminal = undefined) => {
        const given = [
          '--election',
          uuid,
          '--log-in',
          ...[desk].flat(),
          '--out',
          path('mine.txt'),
          ...network,
        ]
        return runWithBrowser(['credentials', 'enrol', ...given], browser, terminal)
      },
      check: () => runCommand(['credentials', 'check', uuid, '--credential', path('mine.txt'), ...network]),
    })
  }).finally(() => peer.stop())
}

/** Runs a command, and shows its address to the browser as soon as it is printed. */
async function runWithBrowser(
  args: readonly string[],
  browser: Browser,
  terminal: PromptTerminal | undefined,
): Promise<CommandRun> {
  let [stdout, stderr] = ['', '']
  const controller = new AbortController()
  let browsing: Promise<void> | undefined
  const exitCode = await runCommandLine(args, {
    stdout: { write: (text) => (stdout += text) },
    stderr: {
      write: (text) => {
        stderr += text
        const door = /http\S+\/log-in\?\S+/.exec(text)?.[0]
        if (door !== undefined) browsing = browser(door, () => controller.abort())
      },
    },
    stdin: (async function* () {})(),
    ...(terminal && { terminal }),
    signal: () => controller.signal,
    self: ['psephos'],
    version: '1.2.3',
  })
  await browsing
  return { exitCode, stdout, stderr }
}

/** A server that stores entries in `entries`, and whose provider logs everybody in. */
function aDesk(
  place: ServerIdentity,
  entries: Entry[],
  changes: Parameters<typeof aNotice>[1] = {},
): ScriptedResponses {
  return (path, entry) => {
    const url = new URL(path, 'http://desk')
    if (url.pathname === '/desk/enrolment.json') return [200, aNotice(place, changes)]
    if (url.pathname === '/desk/token') return [200, { token: 'a.b.d_e' }]
    if (url.pathname === '/desk/log-in')
      return [303, `${url.searchParams.get('return')}#log-in-reference=${url.searchParams.get('nonce')}.ff`]
    if (url.pathname !== '/desk/entries' || entry === undefined) return [404, {}]
    entries.push(entry)
    return [200, aReceipt(place, entry)]
  }
}

async function withDesk<T>(answers: ScriptedResponses, use: (address: string) => Promise<T>): Promise<T> {
  const desk = await startScriptedServer(answers)
  try {
    return await use(desk.address)
  } finally {
    desk.close()
  }
}

describe('psephos credentials enrol --log-in', () => {
  it('stores the credential for its owner alone, hands the entry in, and says who can see what until when', () =>
    inTown([], async (town) => {
      const { path, enrol, check, chain } = town
      const entries: Entry[] = []
      const run = await withDesk(aDesk(town, entries), (desk) => enrol(desk))
      assert.equal(run.exitCode, 0, run.stderr)
      assert.equal(statSync(path('mine.txt')).mode & 0o777, 0o600)
      const credential = readFileSync(path('mine.txt'), 'utf8').trim()
      assert.match(run.stdout, /The registrars can see whether you vote/)
      assert.equal(entries.length, 1)
      assert.ok(entries[0])
      assert.equal(entries[0].token, 'a.b.d_e')
      const own = publicCredential(credentialSecret(uuid, credential))
      assert.equal(entries[0].tickets[0]?.credential, toHex(own))
      assert(
        !`${run.stdout}${run.stderr}${readFileSync(path('mine.txt.enrolment.json'))}`.includes(credential),
      )

      const early = await check()
      assertFails(early, 'roll-missing')
      const roll: RollEntry[] = [...aRoll(2), { credential: own, weight: 1n }]
      const { chunks, signatures } = aPreparation(chain.networkId, ENROLLED, roll.sort(byCredential))
      extend(chain, [...chunks, ...signatures])
      assert.equal((await check()).exitCode, 0)
    }))

  it('says that nobody learns who votes if there is an exchange, and finds the entry on its roll', () =>
    inTown([anExchangeDraft(0)], async (town) => {
      const { enrol, check, chain } = town
      const entries: Entry[] = []
      const run = await withDesk(aDesk(town, entries), (desk) => enrol(desk))
      assert.equal(run.exitCode, 0, run.stderr)
      assert.match(run.stdout, /The registrars cannot see whether you vote/)
      const [{ credential } = { credential: '' }] = entries[0]?.tickets ?? []
      const ticket: RollEntry = { credential: Uint8Array.from(Buffer.from(credential, 'hex')), weight: 1n }
      const { chunks, signatures } = aPreparation(
        chain.networkId,
        anExchangeDraft(0),
        [...aRoll(2), ticket].sort(byCredential),
      )
      extend(chain, [...chunks, ...signatures])
      assert.match((await check()).stderr, /roll-missing: .*but you are enrolled/)
    }))

  it('tells a voter who is missing on the roll to complain with the receipts', () =>
    inTown([anExchangeDraft(0)], async (town) => {
      const { enrol, check, chain } = town
      const run = await withDesk(aDesk(town, [], { contact: '21 0555 0100' }), (desk) => enrol(desk))
      assert.equal(run.exitCode, 0, run.stderr)
      const { chunks, signatures } = aPreparation(chain.networkId, anExchangeDraft(0), aRoll(2))
      extend(chain, [...chunks, ...signatures])
      const { stderr } = await check()
      assertFails(stderr, 'unknown-credential')
      assertShows(stderr, 'mine.txt.enrolment.json', 'The court (21 0555 0100)')
    }))

  it('tells a voter whose exchange was abandoned that nothing holds any more', () =>
    inTown([anExchangeDraft(0)], async (town) => {
      const { enrol, check, chain } = town
      assert.equal((await withDesk(aDesk(town, []), (desk) => enrol(desk))).exitCode, 0)
      // Nobody has signed its roll when it should open.
      extend(chain, [], anExchangeDraft(0).opensAt)
      assertFails(await check(), 'abandoned')
    }))

  it('goes on with the same credential after it was stopped before the log-in, and sends it only once', () =>
    inTown([], async (town) => {
      const { path, enrol } = town
      const entries: Entry[] = []
      await withDesk(aDesk(town, entries), async (desk) => {
        const stopped = await enrol(desk, async (_, stop) => stop())
        assert.notEqual(stopped.exitCode, 0)
        assertFails(stopped, 'interrupted')
        const credential = readFileSync(path('mine.txt'), 'utf8')
        const run = await enrol(desk)
        assert.equal(run.exitCode, 0, run.stderr)
        assert.equal(readFileSync(path('mine.txt'), 'utf8'), credential)
        // A further run keeps the credential and its receipt.
        await withDesk(aDesk(town, entries), async (other) => assert.equal((await enrol(other)).exitCode, 0))
        const { receipts } = JSON.parse(readFileSync(path('mine.txt.enrolment.json'), 'utf8'))
        assert.equal(receipts.length, 1)
      })
      assert.equal(entries.length, 1)
    }))

  it('takes a nonce that one server has seen to no other server, and keeps its credential', () =>
    inTown([], async (town) => {
      const nonces: (string | null)[] = []
      const browser =
        (next: Browser): Browser =>
        (door, stop) => {
          nonces.push(new URL(door).searchParams.get('nonce'))
          return next(door, stop)
        }
      const stopping = browser(async (_, stop) => stop())
      await withDesk(aDesk(town, []), async (desk) => {
        await town.enrol(desk, stopping)
        const first = readFileSync(town.path('mine.txt'), 'utf8')
        const run = await withDesk(aDesk(town, []), (other) => town.enrol(other, browser(logIn)))
        assert.equal(run.exitCode, 0, run.stderr)
        assert.equal(new Set(nonces).size, 2)
        assert.equal(readFileSync(/\S+\.unconfirmed-\w+/.exec(run.stderr)![0], 'utf8'), first)
      })
    }))

  it('does not say "enrolled" for one receipt of two, and keeps that credential beside the next one', () =>
    inTown([], async (town) => {
      const entries: Entry[] = []
      const refusing: ScriptedResponses = () => [401, { code: 'token-invalid', message: 'no token' }]
      const failed = await withDesk(refusing, (other) =>
        withDesk(aDesk(town, entries, { desks: [other] }), town.enrol),
      )
      assert.notEqual(failed.exitCode, 0)
      assert.match(failed.stderr, /only 1 server of the 2 that are needed/)
      const first = readFileSync(town.path('mine.txt'), 'utf8')
      const run = await withDesk(aDesk(town, entries), town.enrol)
      assert.equal(run.exitCode, 0, run.stderr)
      assert.notDeepEqual(entries[0]?.tickets, entries[1]?.tickets)
      assert.equal(readFileSync(/\S+\.unconfirmed-\w+/.exec(run.stderr)![0], 'utf8'), first)
    }))

  it('lets the voter try again at the same address after a log-in that failed', () =>
    inTown([], async (town) => {
      const good = aDesk(town, [])
      let tries = 0
      const desk: ScriptedResponses = (path, entry) => {
        const answer = good(path, entry)
        return answer[0] === 303 && ++tries === 1
          ? [303, String(answer[1]).replace(/#.*/, '#log-in-refused=not-logged-in')]
          : answer
      }
      const run = await withDesk(desk, (address) =>
        town.enrol(address, async (door, stop) => {
          await logIn(door, stop)
          await logIn(door, stop)
        }),
      )
      assert.equal(run.exitCode, 0, run.stderr)
    }))

  it('takes the address at which the browser of another device has ended', function () {
    // On a desktop, the command waits for its own page only.
    const isMet = desktopOpener(process.platform, process.env) === undefined
    skipWithout(this, { name: 'a machine without a desktop', isMet })
    return inTown([], async (town) => {
      let door = ''
      const asked: string[] = []
      const terminal: PromptTerminal = {
        ask: async (question, typing) => {
          asked.push(`${question}(${typing})`)
          if (asked.length === 1) return 'http://127.0.0.1/'
          return (await fetch(door, { redirect: 'manual' })).headers.get('location') ?? ''
        },
      }
      const entries: Entry[] = []
      const browser: Browser = async (address) => {
        door = address
      }
      const run = await withDesk(aDesk(town, entries), (desk) => town.enrol(desk, browser, terminal))
      assert.equal(run.exitCode, 0, run.stderr)
      assert.equal(entries.length, 1)
      assertShows(asked.join('\n'), '(hidden)')
    })
  })

  it('says whom to ask if the voter is on no list', () =>
    inTown([], async (town) => {
      const good = aDesk(town, [], { contact: '21 0555 0100' })
      const desk: ScriptedResponses = (path, entry) =>
        path.endsWith('/entries') ? [403, { code: 'not-on-list', message: 'nobody fits' }] : good(path, entry)
      const run = await withDesk(desk, (address) => town.enrol(address))
      assertFails(run, 'not-on-list', '21 0555 0100')
    }))

  it('makes nothing before enrolment begins, after it has ended, and at the server of another election', () =>
    inTown([], async (town) => {
      const wrong = [
        [{ opensAt: Date.now() + 600_000 }, failure('not-enrolling')],
        [{ closesAt: Date.now() - 600_000, contact: 'the hall' }, failure('not-enrolling', 'the hall')],
        [{ election: 'aaaaaaaaaaaaaa' }, failure('other-election')],
      ] as const
      for (const [changes, message] of wrong) {
        const run = await withDesk(aDesk(town, [], changes), (address) => town.enrol(address))
        assertShows(run.stderr, message)
        assert(!existsSync(town.path('mine.txt')))
      }
    }))

  it('goes on to the next server if a notice has a time that no calendar has', () =>
    inTown([], async (town) => {
      const notice = JSON.stringify(aNotice(town, { closesAt: 7 })).replace(
        '"closesAt":7',
        '"closesAt":-1e300',
      )
      const entries: Entry[] = []
      const run = await withDesk(
        () => [200, notice],
        (first) => withDesk(aDesk(town, entries), (second) => town.enrol([first, second])),
      )
      assert.equal(entries.length, 1, run.stderr)
    }))

  it('takes the next server after a run in which the log-in never ended', () =>
    inTown([], async (town) => {
      const doors: string[] = []
      const stopping: Browser = async (door, stop) => {
        doors.push(door.split('/log-in?')[0]!)
        stop()
      }
      await withDesk(aDesk(town, []), (first) =>
        withDesk(aDesk(town, []), async (second) => {
          for (const _ of [1, 2]) await town.enrol([first, second], stopping)
          assert.deepEqual(doors, [first, second])
        }),
      )
    }))

  it('does not hand in at each of a flood of addresses that a server names', () =>
    inTown([], async (town) => {
      const entries: Entry[] = []
      const good = aDesk(town, entries)
      await withDesk(
        (_, entry) => good('/desk/entries', entry),
        (other) => {
          const desks = Array.from({ length: 200 }, (_, i) => `${other}/${i}`)
          return withDesk(aDesk(town, [], { desks }), town.enrol)
        },
      )
      assert.ok(entries.length > 0 && entries.length < 200, `${entries.length} entries`)
    }))

  it('needs a log-in or a name, and not both', async () => {
    const base = ['credentials', 'enrol', '--election', uuid, '--out', 'x']
    assertFails(await runCommand(base), 'usage', '--log-in', '--name')
    const both = await runCommand([...base, '--name', 'Ada', '--log-in', 'https://enrol.example/'])
    assertFails(both, 'usage', '--log-in', '--name')
  })
})

function byCredential(a: RollEntry, b: RollEntry): number {
  return toHex(a.credential) < toHex(b.credential) ? -1 : 1
}
