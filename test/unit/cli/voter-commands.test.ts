/** Voters' commands against honest and lying peers, whose chain is the test's. */
import { strict as assert } from 'node:assert'
import { existsSync, mkdirSync, readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { join } from 'node:path'
import decodeQR from 'qr/decode.js'
import { CHALLENGES_MAX } from '../../../apps/cli/limits.ts'
import { READ_IN_LINE_MS } from '../../../client/limits.ts'
import { ballotName } from '../../../client/queries/ballot-name.ts'
import { verifyChallenge } from '../../../client/voting/challenge.ts'
import { createChallenge } from '../../../client/voting/challenge-file.ts'
import { letterLink } from '../../../client/voting/letter-link.ts'
import { toBase64, toHex } from '../../../core/base/bytes.ts'
import { unwrap } from '../../../core/base/result.ts'
import { ballotId, tracker } from '../../../core/election/ballots/tracker.ts'
import { ballotCommitment } from '../../../core/election/formats/ballot-json.ts'
import type { AnyBallot } from '../../../core/election/question-types.ts'
import { createCredential, credentialSecret } from '../../../core/election/voters/credentials.ts'
import { publicCredentialsJson } from '../../../core/election/voters/roll.ts'
import { genesisFile } from '../../../core/ledger/genesis.ts'
import type { Transaction } from '../../../core/ledger/transactions/transaction.ts'
import { createLibp2pTransport } from '../../../network/hosts/libp2p-transport.ts'
import type { SubmitOutcome } from '../../../network/messages/transactions.ts'
import { answersFile } from '../../support/basics/answers-file.ts'
import { byDepth } from '../../support/basics/depth.ts'
import { MAX_WAIT_MS } from '../../support/basics/max-wait.ts'
import { inTemporaryDirectory } from '../../support/basics/temporary-directory.ts'
import {
  type PeerLies,
  type PeerView,
  startPeer,
  type TestPeer,
  viewOf,
} from '../../support/client/certified-peers.ts'
import { including } from '../../support/client/voters-with-codes.ts'
import { aWebPeer, type WebPeer } from '../../support/client/web-peers.ts'
import {
  cast,
  closeElection,
  extend,
  seededRandom,
  type TestChain,
} from '../../support/ledger/ledger-builders.ts'
import {
  aVotersElection,
  aVotersElectionOfAllTypes,
  CREDENTIALS,
  castAgain,
  challengeOf,
  madeBallot,
  publicOf,
  VOTERS_UUID,
} from '../../support/ledger/voters-election.ts'
import { aPerson, type CommandRun, runCommand } from '../../support/processes/command-line.ts'

interface Town {
  readonly chain: TestChain
  readonly directory: string
  /** Options that name the network. */
  readonly network: readonly string[]
  readonly genesis: string
  readonly peers: readonly TestPeer[]
  /** Runs `vote` with the first credential and `[[1,0]]`. */
  readonly vote: (...options: readonly string[]) => Promise<CommandRun>
  readonly path: (name: string) => string
}

async function aLibp2pPeer(networkId: Uint8Array, view: () => PeerView, lies?: PeerLies): Promise<WebPeer> {
  const listen = ['/ip4/127.0.0.1/tcp/0']
  const transport = await createLibp2pTransport({ networkId, listen, bootstrap: [], gossip: false })
  return { ...(await startPeer(transport, view, lies)), stop: () => transport.stop() }
}

/** A network of two peers, whatever they take being in the next block. */
function inTown(
  use: (town: Town) => Promise<void>,
  lies: PeerLies = {},
  chain: TestChain = aVotersElection(),
  start: typeof aWebPeer = byDepth(aWebPeer, aLibp2pPeer),
): Promise<void> {
  return inTemporaryDirectory(async (directory) => {
    const taking: PeerLies = {
      submit: (batch) => takeIn(chain, batch),
    }
    const peers: WebPeer[] = []
    for (let i = 0; i < 2; i++)
      peers.push(await start(chain.networkId, () => viewOf(chain), { ...taking, ...lies }))
    const path = (name: string): string => join(directory, name)
    const genesis = path('genesis.json')
    writeFileSync(genesis, genesisFile(chain.genesis))
    writeFileSync(path('credential.txt'), `${CREDENTIALS[0]}\n`)
    const network = ['--genesis', genesis, '--peer', ...peers.map(({ address }) => address)]
    const ballot = [
      '--credential',
      path('credential.txt'),
      '--answers',
      answersFile('[[1,0]]'),
      '--keep',
      path('kept'),
    ]
    const vote: Town['vote'] = (...options) =>
      runCommand(['vote', VOTERS_UUID, ...ballot, ...options, ...network])
    try {
      await use({ chain, directory, network, genesis, peers, vote, path })
    } finally {
      await Promise.all(peers.map((peer) => peer.stop()))
    }
  })
}

/** What an honest peer does with ballots: they are in the next block. */
function takeIn(chain: TestChain, batch: readonly Transaction[]): readonly SubmitOutcome[] {
  extend(
    chain,
    batch.filter((one) => one.kind === 'ballot' && !isKnown(chain, one.ballot)),
  )
  return batch.map(() => ({ code: 'accepted', detail: '' }))
}

function isKnown(chain: TestChain, ballot: AnyBallot): boolean {
  return chain.ballots.has(toHex(ballotId(ballot)))
}

function json<T>(run: CommandRun): T {
  return JSON.parse(run.stdout) as T
}

/** The file of a device that was asked for yes. */
function aChallengeFile(town: Town, name: string, encrypted = [[1, 0]]): string {
  const made = madeBallot(town.chain, encrypted)
  writeFileSync(town.path(name), createChallenge(challengeOf(town.chain, made)))
  return town.path(name)
}

describe('psephos vote', () => {
  it('takes answers from standard input or a file, and refuses them as an argument', () =>
    inTown(async ({ chain, network, path }) => {
      const vote = (answers: string, stdin?: string): Promise<CommandRun> => {
        const files = ['--credential', path('credential.txt'), '--keep', path('kept')]
        return runCommand(['vote', VOTERS_UUID, ...files, '--answers', answers, ...network], stdin)
      }

      const refused = await vote('[[1,0]]')
      assert.deepEqual([refused.exitCode, chain.ballots.size], [2, 0])
      assert.doesNotMatch(refused.stderr, /1,0/)

      writeFileSync(path('answers.json'), '[[0,1]]\n')
      assert.equal((await vote('-', '[[1,0]]\n')).exitCode, 0)
      assert.equal((await vote(path('answers.json'))).exitCode, 0)
      assert.equal(chain.ballots.size, 2)
    }))

  it('says how far the ballot has come, writes the receipt, and shows a QR code that names the ballot', () => {
    const chain = aVotersElection()
    let submissions = 0
    // The ballot becomes final only after the second peer has taken it, too.
    const submit: PeerLies['submit'] = (batch) =>
      ++submissions === 1 ? [{ code: 'accepted', detail: '' }] : takeIn(chain, batch)
    return inTown(
      async ({ vote, path, peers, genesis }) => {
        const run = await vote('--receipt', path('receipt.json'), '--qr')
        assert.equal(run.exitCode, 0, run.stderr)
        assert.match(
          run.stderr,
          /encrypted; this ballot's commitment is [A-Za-z0-9+/]{43}\nsent; its tracker is [A-Za-z0-9+/]{43}\n/,
        )
        for (const { name } of peers) assert.ok(run.stderr.includes(`taken by ${name}`), run.stderr)
        assert.match(run.stderr, /final at height \d+, certified by a quorum/)
        const text = /psephos:ballot\S+/.exec(run.stdout)?.[0]
        assert.equal(scanned(run.stdout), text)
        const verified = await runCommand(['receipt', 'verify', path('receipt.json'), '--genesis', genesis])
        assert.equal(verified.exitCode, 0, verified.stderr)
      },
      { submit },
      chain,
      aLibp2pPeer,
    )
  })

  it('does nothing where the receipt could not be written afterwards', () =>
    inTown(async ({ vote, path, peers }) => {
      writeFileSync(path('receipt.json'), 'an older one')
      const run = await vote('--receipt', path('receipt.json'))
      assert.match(run.stderr, /^error: file-exists: [^\n]*\n$/)
      assert.ok(peers.every(({ submitted }) => submitted.length === 0))
    }))

  it('T27 keeps the ballot of a voter who stops waiting, and in version 4 gets it final before the next one', () => {
    const stop = new AbortController()
    let honest: TestChain | undefined
    const submit: PeerLies['submit'] = (batch) => {
      stop.abort()
      return honest ? takeIn(honest, batch) : batch.map(() => ({ code: 'accepted', detail: '' }))
    }
    return inTown(
      async ({ path, network, chain, vote }) => {
        const args = [
          'vote',
          VOTERS_UUID,
          '--credential',
          path('credential.txt'),
          '--answers',
          answersFile('[[1,0]]'),
        ]
        const keep = ['--keep', path('kept')]
        const run = await runCommand([...args, ...keep, ...network], '', undefined, stop.signal)
        assert.equal(run.exitCode, 1)
        assert.match(
          run.stderr,
          /^error: interrupted: stopped before ballot \S{43} was final\. .* vote again/m,
        )
        const [file = '', ...more] = readdirSync(path('kept'))
        assert.deepEqual(more, [])
        assert.equal(statSync(path('kept')).mode & 0o777, 0o700)
        assert.equal(statSync(join(path('kept'), file)).mode & 0o777, 0o600)
        const content = readFileSync(join(path('kept'), file), 'latin1')
        assert.ok(!content.includes(CREDENTIALS[0] ?? ''), 'T38 nothing private is in it')
        const refused = await vote('--timeout', '1')
        assert.match(refused.stderr, /^error: earlier-not-final: .*--ignore-earlier/m)
        honest = chain
        const again = await vote()
        assert.equal(again.exitCode, 0, again.stderr)
        assert.match(again.stderr, /earlier ballot \S{43} is not final yet, so it is sent first/)
        assert.equal(chain.ballots.size, 2)
        assert.deepEqual(readdirSync(path('kept')), [])
      },
      { submit },
      aVotersElection(4),
    )
  })

  it('stops reading from a busy peer after --timeout, and says that no ballot was sent', () =>
    inTown(async ({ genesis, path }) => {
      const server = createServer((_request, response) => response.writeHead(503).end())
      await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve))
      const peer = `http://127.0.0.1:${(server.address() as AddressInfo).port}/`
      const ballot = [
        '--credential',
        path('credential.txt'),
        '--answers',
        answersFile('[[1,0]]'),
        '--keep',
        path('kept'),
      ]
      const network = ['--genesis', genesis, '--peer', peer]
      const from = performance.now()
      const run = await runCommand(['vote', VOTERS_UUID, ...ballot, '--timeout', '1', ...network])
      const waitedMs = performance.now() - from
      server.close()
      assert.match(run.stderr, /^error: no-peer: .*busy.*No ballot was sent$/m)
      assert.ok(waitedMs >= 1000 && waitedMs < READ_IN_LINE_MS, `${waitedMs} ms`)
    }))

  it('T27 says so if another ballot arrives first, and replaces it when the voter repeats the command', () => {
    const chain = aVotersElection()
    const { ballot } = madeBallot(chain)
    const submit: PeerLies['submit'] = (batch) => {
      takeIn(chain, [cast(ballot)])
      return including(chain).submit!(batch)
    }
    return inTown(
      async ({ vote }) => {
        const refused = await vote()
        assert.equal(refused.exitCode, 1)
        assert.match(refused.stderr, /^error: other-ballot: this ballot was not cast, .* vote again/m)
        assert.ok(refused.stderr.includes(tracker(ballotId(ballot))))
        assert.match(refused.stderr, /^not taken by .*: other-ballot: /m)
        assert.doesNotMatch(refused.stderr, /newer psephos/)
        assert.deepEqual([(await vote()).exitCode, chain.ballots.size], [0, 2])
      },
      { submit },
      chain,
    )
  })

  it('T27 replaces only what it has read before its questions, or what --replaces names', () => {
    const chain = aVotersElection()
    const { ballot } = madeBallot(chain)
    const other = tracker(ballotId(ballot))
    const ask = async (): Promise<string> => {
      takeIn(chain, [cast(ballot)])
      return 'yes'
    }
    return inTown(
      async ({ vote, path, network }) => {
        const args = ['vote', VOTERS_UUID, '--credential', path('credential.txt'), '--keep', path('kept')]
        const asking = () => runCommand([...args, ...network], '', { ...aPerson(), ask })
        for (const { stderr } of [await asking(), await vote('--replaces', 'none')])
          assert.ok(stderr.includes(`add --replaces ${other}`), stderr)
        assert.equal((await vote('--replaces', 'that')).exitCode, 2)
        assert.deepEqual([(await vote('--replaces', other)).exitCode, chain.ballots.size], [0, 2])
        assert.deepEqual([(await asking()).exitCode, chain.ballots.size], [0, 3])
      },
      including(chain),
      chain,
    )
  })

  it('T39 opens the ballot where nobody can be asked, sends nothing, and leaves no secret in the file', () =>
    inTown(async ({ vote, path, peers, chain }) => {
      const run = await vote('--challenge', path('challenge.json'), '--json')
      assert.equal(run.exitCode, 0, run.stderr)
      const { commitment, challenged } = json<{ commitment: string; challenged: boolean }>(run)
      assert.ok(challenged)
      assert.ok(run.stderr.includes(`this ballot's commitment is ${commitment}\n`), 'shown before the choice')
      assert.ok(peers.every(({ submitted }) => submitted.length === 0))
      const file = readFileSync(path('challenge.json'), 'utf8')
      assert.equal(statSync(path('challenge.json')).mode & 0o777, 0o600)
      assert.match(file, /was opened to check the device that made it.*cannot be cast/)
      const trust = { genesis: chain.genesis, networkId: chain.networkId }
      assert.equal(unwrap(verifyChallenge(file, { trust })).commitment, commitment)
      const secret = credentialSecret(VOTERS_UUID, CREDENTIALS[0]!)
      for (const hidden of [CREDENTIALS[0]!, String(secret), 'signature"']) assert.ok(!file.includes(hidden))
    }))

  it('T39 asks a person after it has shown the commitment, and casts the ballot that it committed to', () =>
    inTown(async ({ path, network, chain }) => {
      const person = aPerson('hm', 'cast')
      const args = [
        'vote',
        VOTERS_UUID,
        '--credential',
        path('credential.txt'),
        '--answers',
        answersFile('[[1,0]]'),
      ]
      const files = ['--challenge', path('c.json'), '--keep', path('kept')]
      const run = await runCommand([...args, ...files, ...network], '', person)
      assert.equal(run.exitCode, 0, run.stderr)
      const commitment = /commitment is (\S+)/.exec(run.stderr)?.[1]
      assert.ok(commitment !== undefined && person.questions[0]!.includes(commitment))
      assert.match(person.questions[1]!, /Type cast or challenge/)
      assert.ok(!existsSync(path('c.json')))
      const [ballot] = chain.ballots.values()
      assert.equal(toBase64(ballotCommitment(ballot!)), commitment)
    }))

  it('asks no question if the code is not on the roll', () =>
    inTown(async ({ path, network }) => {
      writeFileSync(path('other.txt'), createCredential(seededRandom('another election')))
      const person = aPerson('1', 'yes')
      const run = await runCommand(
        ['vote', VOTERS_UUID, '--credential', path('other.txt'), ...network],
        '',
        person,
      )
      assert.match(run.stderr, /^error: unknown-credential: /m)
      assert.deepEqual(person.questions, [])
    }))

  it('takes lists and rankings in words, and opens or casts what it has repeated', () =>
    inTown(
      async ({ path, network, chain }) => {
        const args = ['vote', VOTERS_UUID, '--credential', path('credential.txt'), ...network]
        const typed = ['yes', 'grace', 'green, red', 'yes']
        const run = await runCommand([...args, '--keep', path('kept')], '', aPerson(...typed))
        assert.equal(run.exitCode, 0, run.stderr)
        assert.match(
          run.stderr,
          /Who shall build it\? {2}Engineers: Grace\n.*colour\? {2}1\. Green, 2\. Red\n/s,
        )
        assert.equal(chain.ballots.size, 1)
        const answers = [
          '--answers',
          answersFile('[[1,0,0],[1,1,1,0,0],[1,1,2]]'),
          '--challenge',
          path('c.json'),
        ]
        const opened = await runCommand([...args, ...answers])
        assert.equal(opened.exitCode, 0, opened.stderr)
        const check = await runCommand(['challenge', 'check', path('c.json'), ...network])
        assert.equal(check.exitCode, 0, check.stderr)
        assert.match(check.stdout, /Engineers\n +Ada\n +Grace\n.*1\. Red\n +1\. Green\n +2\. Blue\n/s)
      },
      {},
      aVotersElectionOfAllTypes(),
    ))
})

/** What a scanner reads off the half blocks of a text. */
function scanned(text: string): string {
  const lines = text.split('\n').filter((line) => /^[█▀▄ ]{20,}$/.test(line))
  const width = Math.max(...lines.map((line) => line.length))
  const rows = lines.flatMap((line) => {
    const cells = [...line.padEnd(width)]
    return [cells.map((cell) => '█▀'.includes(cell)), cells.map((cell) => '█▄'.includes(cell))]
  })
  const scale = 4
  const data = new Uint8Array(width * scale * rows.length * scale * 4).fill(255)
  for (const [y, row] of rows.entries())
    for (const [x, isLight] of row.entries()) {
      if (isLight) continue
      for (let i = 0; i < scale * scale; i++) {
        const at = ((y * scale + Math.floor(i / scale)) * width * scale + x * scale + (i % scale)) * 4
        data.fill(0, at, at + 3)
      }
    }
  return decodeQR({ width: width * scale, height: rows.length * scale, data })
}

describe('psephos challenge check', () => {
  it('T39 says in words what an honest ballot would have said, with the network and without', () =>
    inTown(async (town) => {
      const { vote, path, network, genesis } = town
      const { commitment } = json<{ commitment: string }>(await vote('--challenge', path('c.json'), '--json'))
      const check = ['challenge', 'check', path('c.json'), '--commitment', commitment]
      const online = await runCommand([...check, ...network])
      assert.equal(online.exitCode, 0, online.stderr)
      assert.match(
        online.stdout,
        /told the truth.*Shall it be built\?\n {4}Yes\n.*a quorum of the validators certified/s,
      )
      const offline = await runCommand([...check, '--genesis', genesis])
      assert.match(
        offline.stdout,
        /are those that a quorum of the validators certified at height \d+, as the file proves/,
      )
      const alone = await runCommand([...check, '--json'])
      assert.deepEqual(json<object>(alone), {
        ok: true,
        challenges: [
          {
            file: path('c.json'),
            election: VOTERS_UUID,
            commitment,
            choices: [{ question: 'Shall it be built?', chosen: ['Yes'] }],
          },
        ],
        isElectionCertified: false,
      })
      assert.match((await runCommand(check)).stdout, /was NOT checked/)
    }))

  it('T39 convicts a device that encrypted another choice, or shows another ballot than it committed to', () =>
    inTown(async (town) => {
      const lie = aChallengeFile(town, 'lie.json', [[0, 1]])
      const run = await runCommand(['challenge', 'check', lie, ...town.network])
      assert.equal(run.exitCode, 1)
      assert.match(
        run.stderr,
        /^error: device-lies: .*lie\.json: question 1: choice 1: .* did not encrypt what you chose$/m,
      )
      const honest = aChallengeFile(town, 'honest.json')
      const shown = toBase64(ballotCommitment(madeBallot(town.chain, [[0, 1]], 'the real one').unsigned))
      const other = await runCommand(['challenge', 'check', honest, '--commitment', shown, ...town.network])
      assert.match(other.stderr, /^error: device-lies: .* it is not the ballot that you challenged$/m)
    }))

  it('T39 convicts a device that draws the same for two ballots, opened both or one of them cast', () =>
    inTown(async (town) => {
      const [one, two] = [aChallengeFile(town, '1.json'), aChallengeFile(town, '2.json')]
      const both = await runCommand(['challenge', 'check', one, two])
      assert.match(
        both.stderr,
        /^error: device-lies: .*1\.json and .*2\.json were made with the same randomness/m,
      )
      extend(town.chain, [cast(madeBallot(town.chain).ballot)])
      const run = await runCommand(['challenge', 'check', one, ...town.network])
      assert.equal(run.exitCode, 1)
      assert.match(run.stderr, /^error: challenge-cast: /m)
    }))

  it('T26 is not deceived about the election by peers that prove nothing', () =>
    inTown(
      async (town) => {
        const file = aChallengeFile(town, 'c.json')
        const run = await runCommand(['challenge', 'check', file, ...town.network])
        assert.equal(run.exitCode, 1)
        assert.match(run.stderr, /^error: untrusted-answer: /m)
      },
      {
        election: ({ head, ...rest }) => ({ ...rest, head: { ...head, header: new Uint8Array(8) } }),
      },
    ))

  it('says in one line what is wrong with files that are none', () =>
    inTown(async ({ genesis, network }) => {
      const none = await runCommand(['challenge', 'check', genesis])
      assert.match(none.stderr, /^error: challenge-malformed: [^\n]*\n$/)
      const two = await runCommand(['challenge', 'check', 'a', 'b', '--commitment', 'x', ...network])
      assert.equal(two.exitCode, 2)
      const many = (count: number) =>
        runCommand(['challenge', 'check', ...Array<string>(count).fill(genesis)])
      assert.match((await many(CHALLENGES_MAX)).stderr, /^error: challenge-malformed: /)
      assert.match((await many(CHALLENGES_MAX + 1)).stderr, /^error: usage: at most 64 files at once/)
    }))
})

describe('psephos receipt check', () => {
  it('says that the ballot counts, by its receipt and by the text of its QR code', () =>
    inTown(async ({ vote, path, network }) => {
      const voted = json<{ ballot: string; tracker: string }>(
        await vote('--receipt', path('r.json'), '--json'),
      )
      for (const what of [path('r.json'), voted.ballot]) {
        const run = await runCommand(['receipt', 'check', what, ...network])
        assert.equal(run.exitCode, 0, run.stderr)
        assert.ok(run.stdout.includes(voted.tracker))
        assert.match(run.stdout, /is the one that counts for its credential\.\nThe election is open until/)
      }
    }))

  it('exits with 1 when another ballot counts in its place, and names it', () =>
    inTown(async ({ vote, path, network, chain }) => {
      await vote('--receipt', path('r.json'))
      const { ballot } = madeBallot(chain)
      extend(chain, [castAgain(chain, ballot)])
      closeElection(chain, VOTERS_UUID)
      const run = await runCommand(['receipt', 'check', path('r.json'), ...network, '--json'])
      assert.equal(run.exitCode, 1)
      const { ok, counts, replacedBy, phase } = json<Record<string, unknown>>(run)
      assert.deepEqual(
        [ok, counts, replacedBy, phase],
        [false, false, tracker(ballotId(ballot)), 'decrypting'],
      )
      assert.match(run.stderr, /^error: ballot-replaced: /m)
    }))

  it('exits with 1 for a ballot that is not on the board, and for one of another network', () =>
    inTown(async ({ network, chain }) => {
      const name = { networkId: chain.networkId, uuid: VOTERS_UUID, ballotId: new Uint8Array(32).fill(1) }
      const missing = await runCommand(['receipt', 'check', ballotName(name), ...network])
      assert.equal(missing.exitCode, 1)
      assert.match(missing.stderr, /^error: ballot-missing: /m)
      const other = ballotName({ ...name, networkId: new Uint8Array(32) })
      assert.match(
        (await runCommand(['receipt', 'check', other, ...network])).stderr,
        /^error: wrong-network: /m,
      )
      assert.match(
        (await runCommand(['receipt', 'check', 'psephos:x', ...network])).stderr,
        /^error: name-malformed: /m,
      )
    }))
})

describe('psephos credentials check', () => {
  it('T11 tells voters before the opening whether their own credential is on the roll, or another in its place', () =>
    inTown(async ({ network, path }) => {
      const check = ['credentials', 'check', VOTERS_UUID, '--credential', path('credential.txt'), ...network]
      const run = await runCommand(check)
      assert.equal(run.exitCode, 0, run.stderr)
      assert.match(run.stdout, /^This credential is on the roll of election .* Certified at height/)
      writeFileSync(path('credential.txt'), createCredential(seededRandom('replaced')))
      const replaced = await runCommand(check)
      assert.equal(replaced.exitCode, 1)
      assert.match(
        replaced.stderr,
        /^error: unknown-credential: this credential is not among the 2 on the roll .* typing errors.*ask a registrar/m,
      )
      writeFileSync(path('credential.txt'), 'nothing of the kind')
      assert.match(
        (await runCommand(check)).stderr,
        /^error: unknown-credential: there is a typing error in/m,
      )
    }))

  it('takes the link of a letter in place of the credential, if it is for this election', () =>
    inTown(async ({ network, path, vote }) => {
      const check = ['credentials', 'check', VOTERS_UUID, '--credential', path('credential.txt'), ...network]
      const link = letterLink('https://vote.example.org/', VOTERS_UUID, CREDENTIALS[0] ?? '')
      writeFileSync(path('credential.txt'), `${link}\n`)
      for (const run of [await runCommand(check), await vote()]) assert.equal(run.exitCode, 0, run.stderr)
      writeFileSync(path('credential.txt'), link.replace(VOTERS_UUID, 'AnotherTownVote'))
      assert.match(
        (await vote()).stderr,
        /^error: unknown-credential: this link is for election AnotherTown/m,
      )
      writeFileSync(path('credential.txt'), link.slice(0, -1))
      assert.match((await vote()).stderr, /^error: unknown-credential: .*has 21 letters and digits/m)
    }))
})

describe('psephos roll check', () => {
  it('says who signed a roll on the chain, and that another one is accepted there', () =>
    inTown(async ({ network, path, chain }) => {
      const entries = CREDENTIALS.map((credential) => ({ credential: publicOf(credential), weight: 1n }))
      const check = async (count: number): Promise<CommandRun> => {
        writeFileSync(path('roll.json'), publicCredentialsJson(entries.slice(0, count), false))
        return runCommand(['roll', 'check', path('roll.json'), '--election', VOTERS_UUID, ...network])
      }
      const run = await check(2)
      assert.equal(run.exitCode, 0, run.stderr)
      const [registrar] = chain.genesis.registrars
      assert.match(run.stdout, new RegExp(`has accepted it\\. Signed by ${registrar?.name}.*must sign`))
      assert.match((await check(1)).stderr, /^error: roll-differs: .* has accepted a roll of 2 voters/m)
    }))
})

describe('psephos export', () => {
  it('writes the archive while it comes, and keeps no more of it than it needs', () => {
    let out = ''
    const bytesIn = (directory: string): number =>
      readdirSync(directory).reduce((sum, name) => sum + statSync(join(directory, name)).size, 0)
    const pieces = async function* (archive: Uint8Array): AsyncGenerator<Uint8Array> {
      yield archive.subarray(0, -1000)
      for (let i = 0; bytesIn(out) === 0; i++) {
        assert.ok(20 * i < MAX_WAIT_MS, 'nothing is written before the end')
        await new Promise((resolve) => setTimeout(resolve, 20))
      }
      yield archive.subarray(-1000)
    }
    return inTown(
      async ({ path, network }) => {
        out = path('out')
        mkdirSync(out)
        const run = await runCommand(['export', VOTERS_UUID, '--out', join(out, 'archive.bel'), ...network])
        assert.equal(run.exitCode, 0, run.stderr)
      },
      { pieces },
    )
  })
})

describe('psephos verify', () => {
  it('runs every check of the audit on what a quorum certified, and says who certified it', () =>
    inTown(async ({ vote, network, chain }) => {
      await vote()
      const run = await runCommand(['verify', VOTERS_UUID, ...network])
      assert.equal(run.exitCode, 0, run.stderr)
      assert.match(run.stdout, /A17 +not yet/)
      assert.match(run.stdout, /A01 +yes.*All checks passed: 1 ballot, 1 counted, no result yet/s)
      assert.match(run.stdout, /At height \d+ .*, a quorum of the 4 validators of ".*" certified/)
      const whole = json<Record<string, unknown>>(
        await runCommand(['verify', VOTERS_UUID, ...network, '--json']),
      )
      assert.deepEqual(
        [whole.ok, whole.ballots, whole.height, whole.phase],
        [true, 1, chain.state.head.height, 'open'],
      )
    }))

  it('T25 gets the record from an honest peer while another has shortened it', () => {
    let asked = 0
    return inTown(
      async ({ vote, network }) => {
        await vote()
        const run = await runCommand(['verify', VOTERS_UUID, ...network])
        assert.equal(run.exitCode, 0, run.stderr)
        assert.match(run.stderr, /warning: peer \S+ is left out/)
      },
      { archive: (answer, archive) => [answer, asked++ === 0 ? archive.subarray(0, -1024) : archive] },
      aVotersElection(),
      aLibp2pPeer,
    )
  })
})
