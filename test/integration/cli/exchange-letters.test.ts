/**
 * Letters whose codes voters exchange for credentials: how they are made, what they say, and how a voter uses
 * one.
 */

import { strict as assert } from 'node:assert'
import { existsSync, readFileSync, statSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { VoterIndex } from '../../../apps/enrolment/entries/people.ts'
import { readLetters } from '../../../apps/enrolment/rolls/letters.ts'
import { readVoterList } from '../../../apps/office/importing/voters/voter-list.ts'
import type { ExchangeLetters } from '../../../apps/office/register/rolls/tickets.ts'
import { toHex, utf8 } from '../../../core/base/bytes.ts'
import { unwrap } from '../../../core/base/result.ts'
import { exchangeUuid, groupOf } from '../../../core/election/exchange/exchange.ts'
import { credentialSecret, publicCredential } from '../../../core/election/voters/credentials.ts'
import { parseRoll, placeOnRoll } from '../../../core/election/voters/roll.ts'
import { genesisFile } from '../../../core/ledger/genesis.ts'
import { inTemporaryDirectory } from '../../support/basics/temporary-directory.ts'
import { type PeerLies, viewOf } from '../../support/client/certified-peers.ts'
import { aWebPeer } from '../../support/client/web-peers.ts'
import { assertFails, assertShows } from '../../support/doors/outcomes.ts'
import {
  aChainWithExchanges,
  anExchangeDraft,
  ENROLLED,
  exchangedBy,
} from '../../support/ledger/exchange-builders.ts'
import { aPreparation, extend } from '../../support/ledger/ledger-builders.ts'
import { type CommandRun, runCommand } from '../../support/processes/command-line.ts'

const FIRST = anExchangeDraft(0)
const RESERVE = anExchangeDraft(1, { isReserve: true })

/** Makes letters for Ada and Ben in `letters`, and returns their codes. */
async function generate(path: (name: string) => string): Promise<readonly string[]> {
  writeFileSync(path('voters.csv'), 'name\nAda\nBen\n')
  const made = ['--voters', path('voters.csv'), '--election', FIRST.uuid, '--reserve', RESERVE.uuid]
  const run = await runCommand(['credentials', 'generate', ...made, '--out', path('letters'), '--yes'])
  assert.equal(run.exitCode, 0, run.stderr)
  const [, ...lines] = readFileSync(path('letters/credentials.csv'), 'utf8').trim().split(/\r?\n/)
  return lines.map((line) => line.split(',')[1] ?? '')
}

describe('letters for an exchange', () => {
  it('are valid for the exchange and for its reserve, and say until when', () =>
    inTemporaryDirectory(async (directory) => {
      const path = (name: string): string => join(directory, name)
      const codes = await generate(path)
      assert.equal(codes.length, 2)
      for (const [uuid, file] of [
        [FIRST.uuid, 'letters/roll.json'],
        [RESERVE.uuid, 'letters/reserve/roll.json'],
      ] as const) {
        const roll = unwrap(parseRoll(readFileSync(path(file), 'utf8')))
        for (const code of codes)
          assert.notEqual(placeOnRoll(roll, publicCredential(credentialSecret(uuid, code))), undefined)
      }
      const { uuid, name, questions } = FIRST
      const times = { opensAt: '2027-05-02T08:00:00Z', closesAt: '2027-05-03T18:00:00Z' }
      writeFileSync(path('exchange.json'), JSON.stringify({ uuid, name, questions, ...times }))
      const given = [path('letters'), '--draft', path('exchange.json'), '--out', path('letters.html')]
      const where = ['--where', 'at the town hall', '--time-zone', 'UTC']
      const run = await runCommand(['credentials', 'letters', ...given, ...where])
      assert.equal(run.exitCode, 0, run.stderr)
      const html = readFileSync(path('letters.html'), 'utf8')
      assert.match(html, /This letter is worth a credential/)
      assertShows(html, 'May', 2027)
      const other = [...given.slice(0, -1), path('others.html'), '--page', 'https://vote.example/']
      const page = await runCommand(['credentials', 'letters', ...other])
      assert.equal(page.exitCode, 0, page.stderr)
      assertShows(readFileSync(path('others.html'), 'utf8'), 'https://vote.example')
    }))

  it('are divided among exchanges by the votes of each voter and by the hash of the ticket, also in reserve', () =>
    inTemporaryDirectory(async (directory) => {
      const path = (name: string): string => join(directory, name)
      const { uuid: election } = ENROLLED
      const plans = [false, true].flatMap((isReserve) => [
        ...[0, 1, 2].map((group) => ({ weight: 1, group, groups: 3, isReserve })),
        { weight: 5, group: 0, groups: 1, isReserve },
      ])
      const times = { opensAt: '2027-05-02T08:00:00Z', closesAt: '2027-05-02T09:00:00Z' }
      const exchanges = plans.map((plan, i) => ({ uuid: exchangeUuid(election, i), ...plan, ...times }))
      writeFileSync(path('show.json'), JSON.stringify({ election, name: 'Council', exchanges }))
      const rows = Array.from({ length: 40 }, (_, i) => `Voter ${i},${i < 4 ? 5 : 1}`)
      writeFileSync(path('voters.csv'), `name,weight\n${rows.join('\n')}\n`)
      const generate = (...more: readonly string[]): Promise<CommandRun> =>
        runCommand([
          'credentials',
          'tickets',
          path('show.json'),
          '--voters',
          path('voters.csv'),
          '--yes',
          '--json',
          ...more,
        ])
      const run = await generate('--out', path('letters'))
      assert.equal(run.exitCode, 0, run.stderr)
      const made = (JSON.parse(run.stdout) as { readonly exchanges: readonly ExchangeLetters[] }).exchanges
      assert.equal(
        made.reduce((sum, { voters }) => sum + voters, 0),
        40,
      )
      assert.equal(made.find(({ election: uuid }) => uuid === exchanges[3]!.uuid)?.voters, 4)
      for (const { election: uuid, credentials, roll, reserve } of made) {
        const { group, groups } = exchanges.find((one) => one.uuid === uuid)!
        const [, ...lines] = readFileSync(credentials, 'utf8').trim().split(/\r?\n/)
        for (const [of, file] of [
          [uuid, roll],
          [reserve!.election, reserve!.roll],
        ] as const) {
          const read = unwrap(parseRoll(readFileSync(file, 'utf8')))
          assert.equal(read.totalWeight, BigInt(lines.length))
          for (const line of lines) {
            const ticket = publicCredential(credentialSecret(of, line.split(',')[1]!))
            assert.equal(groupOf(ticket, groups), group)
            assert.notEqual(placeOnRoll(read, ticket), undefined)
          }
        }
      }
      // `psephos enrolment roll --letters` finds all of them in the one directory.
      const people = new VoterIndex(unwrap(readVoterList(utf8(readFileSync(path('voters.csv'), 'utf8')))), {
        name: 'name',
      })
      const read = await readLetters(
        [path('letters')],
        new Map(exchanges.map((one) => [one.uuid, []])),
        people,
        new Map(exchanges.map((one) => [one.uuid, { ...one, election, weight: BigInt(one.weight) }])),
      )
      assert.equal(
        read.reduce((sum, one) => sum + one.people.length, 0),
        40,
      )
      assert.equal(
        read.reduce((sum, one) => sum + one.unnamed.length, 0),
        40,
      )
      const [{ draft = '', election: first = '' } = {}] = made
      const print = [path(`letters/${first}`), '--draft', draft, '--where', 'here', '--out', path('all.html')]
      const letters = await runCommand(['credentials', 'letters', ...print])
      assert.equal(letters.exitCode, 0, letters.stderr)
      const forgotten = await runCommand(['credentials', 'forget', path('letters'), '--yes'])
      assert.equal(forgotten.exitCode, 0, forgotten.stderr)
      for (const { credentials, roll } of made)
        assert.deepEqual([existsSync(credentials), existsSync(roll)], [false, true])
      writeFileSync(path('voters.csv'), 'name,weight\nAda,1\nBen,7\n')
      const refused = await generate('--out', path('others'))
      assertFails(refused, 'voters-invalid', 'weight 7')
    }))

  it('are exchanged by a command that stores the credential for its owner alone', () =>
    inTemporaryDirectory(async (directory) => {
      const path = (name: string): string => join(directory, name)
      const [code = ''] = await generate(path)
      writeFileSync(path('letter.txt'), code)
      const chain = aChainWithExchanges([FIRST])
      const roll = unwrap(parseRoll(readFileSync(path('letters/roll.json'), 'utf8')))
      const entries = Array.from({ length: roll.voters }, (_, i) => ({
        credential: roll.credentials.slice(32 * i, 32 * (i + 1)),
        weight: 1n,
      }))
      const { chunks, signatures } = aPreparation(chain.networkId, FIRST, entries)
      extend(chain, [...chunks, ...signatures])
      extend(chain, [], FIRST.opensAt)
      const { networkId } = chain
      const taking: PeerLies = {
        submit: (batch) => {
          extend(chain, batch)
          return batch.map(() => ({ code: 'accepted', detail: '' }))
        },
      }
      const peer = await aWebPeer(networkId, () => viewOf(chain), taking)
      writeFileSync(path('genesis.json'), genesisFile(chain.genesis))
      const network = ['--genesis', path('genesis.json'), '--peer', peer.address]
      try {
        const given = [FIRST.uuid, '--letter', path('letter.txt'), '--out', path('mine.txt')]
        const exchange = ['credentials', 'exchange', ...given, '--keep', path('kept'), ...network]
        const run = await runCommand(exchange)
        assert.equal(run.exitCode, 0, run.stderr)
        assert.equal(statSync(path('mine.txt')).mode & 0o777, 0o600)
        const credential = readFileSync(path('mine.txt'), 'utf8').trim()
        const own = publicCredential(credentialSecret(ENROLLED.uuid, credential))
        assert.equal(exchangedBy(chain, [...chain.ballots.values()][0]!), toHex(own))
        assertFails(await runCommand(exchange), 'file-exists')
      } finally {
        await peer.stop()
      }
    }))
})
