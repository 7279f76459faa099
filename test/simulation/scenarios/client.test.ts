/** Real clients against real nodes: votes, receipts, archives, and what the nodes write down meanwhile. */
import { strict as assert } from 'node:assert'
import { Writable } from 'node:stream'
import type { Client } from '../../../client/connection/client.ts'
import { asResult } from '../../../client/error.ts'
import type { BoardMark } from '../../../client/types.ts'
import { verifyReceipt } from '../../../client/voting/receipt.ts'
import { compareBytes, toBase64, toHex } from '../../../core/base/bytes.ts'
import type { CodedError, Result } from '../../../core/base/result.ts'
import { sha256 } from '../../../core/crypto/hash.ts'
import { compareArchives } from '../../../core/election/archive/compare.ts'
import { auditArchive } from '../../../core/election/audit/audit.ts'
import type { RollEntry } from '../../../core/election/types.ts'
import {
  createCredential,
  credentialSecret,
  publicCredential,
} from '../../../core/election/voters/credentials.ts'
import { createLogger } from '../../../node/system/log/logger.ts'
import { sleep } from '../../../node/system/time/clock.ts'
import { createClient } from '../../support/client/client.ts'
import { privateKeyOf, seededRandom } from '../../support/ledger/ledger-builders.ts'
import { startMetered } from '../../support/node/metrics.ts'
import { anOpenElection, aRunningNetwork, type NodeNetwork, nameOf } from '../../support/node/node-network.ts'

async function aClient(network: NodeNetwork, name: string): Promise<Client> {
  const transport = network.hub.transport(name)
  await transport.start()
  const { genesis, networkId, clock } = network
  return createClient(
    { trust: { genesis, networkId }, peers: [0, 1, 2, 3].map((index) => `/memory/${nameOf(index)}`) },
    {
      transport,
      random: seededRandom(name),
      now: () => clock.now(),
      sleep: (ms) => sleep(clock, ms),
    },
  )
}

/** Lets time pass until the client is done. */
async function done<T>(network: NodeNetwork, work: Promise<T>): Promise<T> {
  let isDone = false
  const ended = work.finally(() => {
    isDone = true
  })
  await network.runUntil(() => isDone, 120_000, 'the client')
  return ended
}

function accepted<T>(
  result:
    | { readonly ok: true; readonly value: T }
    | { readonly ok: false; readonly error: { readonly detail: string } },
): T {
  assert.ok(result.ok, result.ok ? '' : result.error.detail)
  return result.value
}

const CREDENTIALS = [0, 1, 2].map((voter) => createCredential(seededRandom(`credential ${voter}`)))

function rollOf(uuid: string): readonly RollEntry[] {
  return CREDENTIALS.map((credential) => ({
    credential: publicCredential(credentialSecret(uuid, credential)),
    weight: 1n,
  })).sort((a, b) => compareBytes(a.credential, b.credential))
}

/** Each question to real nodes, after voter 0 has voted twice and voter 1 once. */
async function askEverything(
  network: NodeNetwork,
  client: Client,
  uuid: string,
  { early, trackers }: { readonly early: BoardMark; readonly trackers: readonly string[] },
): Promise<void> {
  const ask = async <T>(work: Promise<Result<T, CodedError>>): Promise<T> =>
    accepted(await done(network, work))
  const { elections } = await ask(asResult(client.elections()))
  assert.deepEqual(
    elections.map(({ uuid: id, phase, ballots, voted }) => [id, phase, ballots, voted]),
    [[uuid, 'tallied', 3, 2]],
  )
  const now = await ask(asResult(client.extends(early)))
  assert.equal(now.ballots, 3)
  const standings = []
  for (const credential of [...CREDENTIALS, createCredential(seededRandom('no voter'))]) {
    const key = publicCredential(credentialSecret(uuid, credential))
    const standing = await ask(asResult(client.voter(uuid, key)))
    standings.push(standing.isOnRoll ? (standing.tracker ?? 'none') : 'nobody')
  }
  assert.deepEqual(standings, [trackers[2], trackers[1], 'none', 'nobody'])
  const positions = []
  for (const tracker of [...trackers, 'A'.repeat(43)])
    positions.push((await ask(asResult(client.ballot(uuid, tracker)))).position)
  assert.deepEqual(positions, [0, 1, 2, undefined])
  assert.deepEqual((await ask(asResult(client.result(uuid)))).result, [[0n, 2n]])
  assert.equal((await ask(asResult(client.validators()))).keys.length, 4)
  const { acts } = await ask(asResult(client.records(uuid)))
  assert.deepEqual(
    ['draft', 'keyMade', 'rollAccepted', 'frozen', 'opened', 'closed', 'tallied'].filter(
      (kind) => acts.filter((act) => act.kind === kind).length !== 1,
    ),
    [],
  )
  const nothing = await done(network, asResult(client.turnout('NoSuchVote1234')))
  assert.equal(nothing.ok ? '' : nothing.error.code, 'unknown-election')
}

describe('clients and nodes', () => {
  it('vote, hold receipts, export half-way and at the end, and the audit finds nothing wrong', async () => {
    const lines: string[] = []
    const stream = new Writable({
      write: (chunk, _encoding, next) => {
        lines.push(String(chunk))
        next()
      },
    })
    const network = await aRunningNetwork(4, createLogger('debug', stream))
    await network.stop(0)
    const metrics = await startMetered(network, 0)
    const readings: string[] = []
    const { uuid } = await anOpenElection(network, rollOf)
    const voter = await aClient(network, 'a voter')
    const first = accepted(await done(network, asResult(voter.vote(uuid, CREDENTIALS[0]!, [[1, 0]], 20_000))))
    readings.push(await metrics())
    const trust = { genesis: network.genesis, networkId: network.networkId }
    assert.equal(accepted(verifyReceipt(first.receipt, trust)).counts, true)
    const halfWay = accepted(await done(network, asResult(voter.export(uuid)))).archive

    const early = accepted(await done(network, asResult(voter.turnout(uuid))))
    assert.deepEqual([early.phase, early.ballots, early.voted, early.roll?.voters], ['open', 1, 1, 3])
    const tooEarly = await done(network, asResult(voter.result(uuid)))
    assert.equal(tooEarly.ok ? '' : tooEarly.error.code, 'not-tallied')

    const other = await aClient(network, 'another voter')
    const second = accepted(
      await done(network, asResult(other.vote(uuid, CREDENTIALS[1]!, [[0, 1]], 20_000))),
    )
    const again = accepted(await done(network, asResult(voter.vote(uuid, CREDENTIALS[0]!, [[0, 1]], 20_000))))
    assert.equal(new Set([first.tracker, second.tracker, again.tracker]).size, 3)
    readings.push(await metrics())
    const wrong = await done(
      network,
      asResult(voter.vote(uuid, createCredential(seededRandom('no voter')), [[1, 0]], 5000)),
    )
    assert.equal(wrong.ok ? '' : wrong.error.code, 'unknown-credential')

    const isTallied = ({ phase }: { readonly phase: string }): boolean => phase === 'tallied'
    const { record } = accepted(await done(network, asResult(voter.waitFor(uuid, isTallied, 100_000))))
    assert.deepEqual(record.result, [[0n, 2n]])
    await askEverything(network, other, uuid, {
      early,
      trackers: [first, second, again].map(({ tracker }) => tracker),
    })
    const { archive } = accepted(await done(network, asResult(other.export(uuid))))
    readings.push(await metrics())
    const report = network.running.get(0)!.node.diagnostics()
    assert.deepEqual(
      report.peers.map(({ id }) => id).sort(),
      [1, 2, 3].map((index) => nameOf(index)),
      'T38 a report that anyone can ask for names nodes, and no voter',
    )
    assert.equal(report.clients, 2)
    const audit = auditArchive(archive)
    assert.ok(audit.ok, JSON.stringify(audit.checks.filter(({ ok }) => !ok)))
    assert.deepEqual(accepted(compareArchives(halfWay, archive)), [])
    await network.stopAll()

    assert.match(readings.at(-1) ?? '', /^psephos_elections_ballots\{\S+ 3$/m)
    assert.ok(!readings.join('').includes(uuid), 'T36 no election by name in the metrics')
    const log = [...lines, ...readings].join('')
    assert.ok(log.includes('finalised'))
    const statuses = lines
      .map((line) => JSON.parse(line))
      .filter(({ node, msg }) => node === nameOf(0) && msg === 'an election has a new status')
      .map(({ status }) => status)
    assert.match(statuses.join(), /^draft,frozen,open,(?:closed,)?decrypting,tallied$/)
    const secrets = [
      ...CREDENTIALS,
      ...[0, 1, 2, 3].flatMap((index) => {
        const keys = [privateKeyOf(nameOf(index)), sha256(`trustee seed of ${nameOf(index)}`)]
        return keys.flatMap((key) => [toHex(key), toBase64(key)])
      }),
    ]
    for (const secret of secrets) assert.ok(!log.includes(secret), 'T38 no secret in log or metrics')
    for (const tracker of [first.tracker, second.tracker, again.tracker]) {
      assert.ok(!log.includes(tracker), 'T38 no ballot in log or metrics')
    }
    assert.ok(
      !log.includes('a voter') && !log.includes('another voter'),
      'T38 no voter connection in log or metrics',
    )
  })
})
