/** An enrolment server whose election has exchanges: from the log-ins to the credentials that come out. */
import { strict as assert } from 'node:assert'
import { join } from 'node:path'
import { setTimeout as wait } from 'node:timers/promises'
import { writeEvidence } from '../../../apps/enrolment/evidence/file.ts'
import type { MergedEvidence } from '../../../apps/enrolment/evidence/merge.ts'
import { type CastState, readCastStates } from '../../../apps/enrolment/serving/ballot-submitter.ts'
import { readFacts } from '../../../apps/enrolment/serving/facts.ts'
import { readVoterList } from '../../../apps/office/importing/voters/voter-list.ts'
import type { PreparedLogIn } from '../../../client/api/enrolment.ts'
import type { Entry } from '../../../client/api/enrolment-messages.ts'
import type { Client } from '../../../client/connection/client.ts'
import { toHex, utf8 } from '../../../core/base/bytes.ts'
import { unwrap } from '../../../core/base/result.ts'
import { ballotId } from '../../../core/election/ballots/tracker.ts'
import type { RollEntry } from '../../../core/election/types.ts'
import { compareCredentials } from '../../../core/election/voters/credential-order.ts'
import { credentialSecret, publicCredential } from '../../../core/election/voters/credentials.ts'
import type { ElectionDraft } from '../../../core/ledger/types.ts'
import { openLevelDatabase } from '../../../storage/level-database.ts'
import { inTemporaryDirectory } from '../../support/basics/temporary-directory.ts'
import { aHub, aPeer, viewOf } from '../../support/client/certified-peers.ts'
import { createClient } from '../../support/client/client.ts'
import {
  anEnrolmentServer,
  anEnrolmentSigner,
  type TestEnrolmentServer,
} from '../../support/enrolment/enrolment-server.ts'
import { anIdentityProvider, type IdentityProvider } from '../../support/enrolment/identity-provider.ts'
import { mergeEvidence } from '../../support/enrolment/merge.ts'
import {
  aChainWithExchanges,
  anExchangeDraft,
  ENROLLED,
  exchangedBy,
} from '../../support/ledger/exchange-builders.ts'
import { aPreparation, extend, privateKeyOf, type TestChain } from '../../support/ledger/ledger-builders.ts'

const SINGLE = anExchangeDraft(0)
const DOUBLE = anExchangeDraft(1, { weight: 2n })
const RESERVE = anExchangeDraft(2, { isReserve: true })
const DOUBLE_RESERVE = anExchangeDraft(3, { weight: 2n, isReserve: true })
const ALL = [SINGLE, DOUBLE, RESERVE, DOUBLE_RESERVE]
const VOTERS = 'name,votes,email\nAda,1,ada@x.example\nBo,1,bo@x.example\nCy,2,cy@x.example\n'

interface Scene {
  readonly chain: TestChain
  readonly client: Client
  readonly provider: IdentityProvider
  readonly directory: string
  /** Starts a server with the entries that it had. */
  readonly open: () => Promise<TestEnrolmentServer>
  /** Logs a voter in, and returns the private credential that only the device has. */
  readonly enrol: (desk: TestEnrolmentServer, name: string) => Promise<PreparedLogIn>
}

function withExchanges(
  use: (scene: Scene) => Promise<void>,
  drafts: readonly ElectionDraft[] = ALL,
): Promise<void> {
  return inTemporaryDirectory(async (directory) => {
    const chain = aChainWithExchanges(drafts)
    const provider = await anIdentityProvider({})
    const { hub, transport } = await aHub()
    const peer = await aPeer(hub, 'peer', () => viewOf(chain), {
      submit: (batch) => {
        const isNew = (one: (typeof batch)[number]): boolean =>
          one.kind === 'ballot' && !chain.ballots.has(toHex(ballotId(one.ballot)))
        extend(chain, batch.filter(isNew))
        return batch.map(() => ({ code: 'accepted', detail: '' }))
      },
    })
    const client = createClient(
      { trust: { genesis: chain.genesis, networkId: chain.networkId }, peers: [peer.address] },
      { transport },
    )
    const facts = await readFacts(client, ENROLLED.uuid)
    assert.equal(facts?.exchanges.length, drafts.length)
    const { exchanges } = facts
    const casting = {
      directory,
      pauseMs: 250,
      withNetwork: (ask: (one: Client) => Promise<void>) => ask(client),
    }
    const open = async (): Promise<TestEnrolmentServer> =>
      anEnrolmentServer({
        provider,
        voters: VOTERS,
        exchanges,
        network: toHex(chain.networkId),
        settings: { election: ENROLLED.uuid },
        dependencies: { casting, database: await openLevelDatabase(join(directory, 'entries')) },
      })
    const enrol: Scene['enrol'] = async (desk, name) => {
      const prepared = await client.prepareLogIn(ENROLLED.uuid)
      assert.equal(prepared.hidesWhoVotes, true)
      const claims = { email: `${name}@x.example`, aud: 'desk-1', nonce: prepared.nonce }
      const entry = { entry: prepared.entry, token: await provider.token(claims), desks: [desk.address] }
      const { refusals } = await client.handIn(entry)
      // The server of the test has a key from a registrar that is none of this election.
      assert.deepEqual(
        refusals.map(({ code }) => code),
        ['receipt-invalid'],
      )
      return prepared
    }
    try {
      await use({ chain, client, provider, directory, open, enrol })
    } finally {
      await Promise.all([transport.stop(), peer.transport.stop(), provider.stop()])
    }
  })
}

/** Merges the evidence of one server. */
async function merged(desk: TestEnrolmentServer, path: string): Promise<MergedEvidence> {
  const key = anEnrolmentSigner(desk.terms.network, ENROLLED.uuid, privateKeyOf('registrar 1'), 4e12)
  await writeEvidence(path, { terms: desk.terms, electionName: 'E', registrar: 'R' }, desk.book, key)
  return mergeEvidence([path], unwrap(readVoterList(utf8(VOTERS))))
}

/** Publishes and signs the roll of an exchange, and opens it. */
function openExchange(chain: TestChain, draft: ElectionDraft, { rolls }: MergedEvidence): void {
  const roll: RollEntry[] = (rolls.get(draft.uuid) ?? []).map(({ credential }) => ({
    credential,
    weight: 1n,
  }))
  roll.sort((a, b) => compareCredentials(a.credential, b.credential))
  const { chunks, signatures } = aPreparation(chain.networkId, draft, roll)
  extend(chain, [...chunks, ...signatures])
}

const publicOf = ({ credential }: PreparedLogIn): string =>
  toHex(publicCredential(credentialSecret(ENROLLED.uuid, credential)))

async function until(isTrue: () => Promise<boolean> | boolean): Promise<void> {
  while (!(await isTrue())) await wait(50)
}

describe('an enrolment server for an election with exchanges', () => {
  it('makes a roll for each exchange, and hands in all ballots when they open, also of a reserve', () =>
    withExchanges(async ({ chain, client, directory, open, enrol }) => {
      const desk = await open()
      const devices = [await enrol(desk, 'ada'), await enrol(desk, 'bo'), await enrol(desk, 'cy')]
      const rolls = await merged(desk, join(directory, 'evidence'))
      const namesOn = (draft: ElectionDraft): readonly string[] =>
        rolls.rolls.get(draft.uuid)!.map(({ person }) => person.name)
      assert.deepEqual(ALL.map(namesOn), [['Ada', 'Bo'], ['Cy'], ['Ada', 'Bo'], ['Cy']])
      await desk.stop()
      // The first exchange for two votes has no roll, so it is abandoned when it should open.
      openExchange(chain, SINGLE, rolls)
      openExchange(chain, DOUBLE_RESERVE, rolls)
      extend(chain, [], SINGLE.opensAt)
      // A server that starts now has the same terms, although one exchange is open and another one abandoned.
      const now = await readFacts(client, ENROLLED.uuid)
      assert.deepEqual(now?.exchanges, desk.terms.exchanges)
      const restarted = await open()
      await until(async () => (await readCastStates(directory))[SINGLE.uuid]?.isOver === true)
      extend(chain, [], DOUBLE_RESERVE.opensAt)
      await until(() => chain.ballots.size === 3)
      const out = [...chain.ballots.values()].map((ballot) => exchangedBy(chain, ballot))
      assert.deepEqual(out.toSorted(), devices.map(publicOf).toSorted())
      const state = async ({ uuid }: ElectionDraft): Promise<CastState | undefined> =>
        (await readCastStates(directory))[uuid]
      await until(
        async () => (await state(SINGLE))?.isOver === true && (await state(DOUBLE_RESERVE))?.isOver === true,
      )
      assert.deepEqual(await state(SINGLE), { ballots: 2, onBoard: 2, notOnRoll: 0, isOver: true })
      assert.deepEqual(await state(DOUBLE_RESERVE), { ballots: 1, onBoard: 1, notOnRoll: 0, isOver: true })
      await restarted.stop()
    }))

  it('has each voter of a large election in one group, and in the same one in reserve', () => {
    const plans = [false, true].flatMap((isReserve) => [
      ...[0, 1, 2].map((group) => ({ group, groups: 3, isReserve })),
      { weight: 2n, isReserve },
    ])
    const drafts = plans.map((plan, number) => anExchangeDraft(number, plan))
    return withExchanges(async ({ chain, directory, open, enrol }) => {
      const desk = await open()
      const devices = [await enrol(desk, 'ada'), await enrol(desk, 'bo'), await enrol(desk, 'cy')]
      const rolls = await merged(desk, join(directory, 'evidence'))
      const [first, reserve] = [drafts.slice(0, 4), drafts.slice(4)].map((round) =>
        round.map(({ uuid }) => rolls.rolls.get(uuid)!.map(({ person }) => person.name)),
      )
      assert.deepEqual(first!.flat().toSorted(), ['Ada', 'Bo', 'Cy'])
      assert.deepEqual(first!.at(-1), ['Cy'])
      assert.deepEqual(reserve, first)
      const held = drafts.filter((draft, i) => i < 4 && rolls.rolls.get(draft.uuid)!.length > 0)
      for (const draft of held) openExchange(chain, draft, rolls)
      extend(chain, [], SINGLE.opensAt)
      await until(() => chain.ballots.size === 3)
      const out = [...chain.ballots.values()].map((ballot) => exchangedBy(chain, ballot))
      assert.deepEqual(out.toSorted(), devices.map(publicOf).toSorted())
      await desk.stop()
    }, drafts)
  })

  it('refuses a ballot of another ticket, for another exchange, and two for one roll', () =>
    withExchanges(async ({ client, provider, open, enrol }) => {
      const desk = await open()
      const code = async (change: (entry: Entry) => Entry): Promise<string> => {
        const { entry, nonce } = await client.prepareLogIn(ENROLLED.uuid)
        const token = await provider.token({ email: 'ada@x.example', aud: 'desk-1', nonce })
        const body = JSON.stringify(change({ ...(JSON.parse(entry) as Entry), token }))
        const answer = await fetch(`${desk.address}entries`, { method: 'POST', body })
        return answer.status === 200 ? 'receipt' : ((await answer.json()) as { readonly code: string }).code
      }
      const other = JSON.parse((await enrol(desk, 'bo')).entry) as Entry
      const withBallots = (from: Entry, to: Entry): Entry => ({
        ...to,
        tickets: to.tickets.map((ticket, i) => ({ ...ticket, ballot: from.tickets[i]!.ballot! })),
      })
      assert.equal(await code((entry) => withBallots(other, entry)), 'ticket-invalid')
      assert.equal(
        await code((entry) => withBallots({ ...entry, tickets: entry.tickets.toReversed() }, entry)),
        'ticket-invalid',
      )
      assert.equal(await code((entry) => ({ ...entry, tickets: entry.tickets.slice(1) })), 'token-invalid')
      assert.equal(await code((entry) => ({ ...entry, token: `${entry.token}\f\f` })), 'token-invalid')
      assert.equal(await code((entry) => entry), 'receipt')
      await desk.stop()
    }))
})
