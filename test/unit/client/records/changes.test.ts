/** What records, `verify` and `audit` say about changes of plans, and the forged records that they refuse. */
import { strict as assert } from 'node:assert'
import type { Client } from '../../../../client/connection/client.ts'
import { asResult } from '../../../../client/error.ts'
import { findMissingActs } from '../../../../client/records/missing-acts.ts'
import { toHex } from '../../../../core/base/bytes.ts'
import type { Provisions } from '../../../../core/election/rules/provisions.ts'
import type { Changes, ElectionRecord, MadeChange, PlanChange } from '../../../../core/ledger/types.ts'
import { viewOf } from '../../../support/client/certified-peers.ts'
import { withChainCommands } from '../../../support/client/chain-commands.ts'
import {
  agreed,
  aRequest,
  aSignature,
  atSecond,
  aVote,
  credentialOf,
  frozenWith,
  published,
  RANGE,
  replacing,
  rollIndexesOf,
} from '../../../support/ledger/changes.ts'
import { aDraftWith } from '../../../support/ledger/companions.ts'
import {
  aChain,
  aChainOfVersion,
  aDecryption,
  anAct,
  aPaperCount,
  aStrike,
  extend,
  keyOf,
  signed,
  type TestChain,
} from '../../../support/ledger/ledger-builders.ts'
import { aClientOf } from '../../../support/liars/scene.ts'
import { runCommand } from '../../../support/processes/command-line.ts'

interface Scene {
  readonly chain: TestChain
  readonly uuid: string
}

const PROVISIONS: Provisions = { closing: RANGE, spares: 2 }
const CANCEL: PlanChange = { kind: 'cancel' }

function aFrozenOne(provisions = PROVISIONS): Scene {
  const chain = aChain()
  return { chain, uuid: frozenWith(chain, aDraftWith({ provisions }), [5, 6]) }
}

function make({ chain, uuid }: Scene, change: PlanChange): void {
  extend(chain, agreed(chain, uuid, change))
}

/** A thief votes with the code of voter 0, who then votes with spare 5. Voter 1 votes twice. */
function aTheft(): Scene {
  const { chain, uuid } = aFrozenOne()
  extend(chain, [], atSecond(10))
  for (const voter of [0, 1]) extend(chain, [aVote(chain, uuid, voter, 'No')])
  make({ chain, uuid }, replacing(0, 5))
  for (const voter of [5, 1, 2]) extend(chain, [aVote(chain, uuid, voter)])
  return { chain, uuid }
}

function tallied({ chain, uuid }: Scene, closing = 20): Scene {
  extend(chain, [], atSecond(closing))
  extend(
    chain,
    ['validator 1', 'validator 2'].map((name) => aDecryption(chain, uuid, name)),
  )
  return { chain, uuid }
}

async function aClient({ chain, uuid }: Scene): Promise<Client> {
  const view = viewOf(chain)
  const earlier = { uuid, ballotsRoot: new Uint8Array(32), ballots: 0, height: 1 }
  const peer = { view, lies: {} }
  return (await aClientOf({ chain, view, earlier }, [peer, peer])).client
}

/** Returns the kinds of the acts after the freezing. */
async function story(scene: Scene): Promise<string> {
  const { acts } = await (await aClient(scene)).records(scene.uuid)
  return acts
    .map(({ kind }) => kind)
    .join(' ')
    .replace(/.* frozen /, '')
}

describe('the records of an election whose plans changed', () => {
  it('have each signature, retraction and change, and the real closing', async () => {
    const scene = aTheft()
    const { chain, uuid } = scene
    for (const isRetraction of [false, true])
      extend(chain, [aSignature(chain, uuid, 3, aRequest(CANCEL), isRetraction)])
    make(scene, { kind: 'move', from: atSecond(20), to: atSecond(25) })
    extend(chain, [], atSecond(21))
    const { read, acts, blocks } = await (await aClient(tallied(scene, 25))).records(uuid)
    const text = acts.map((act) => act.text).join('\n')
    assert.match(text, /5 voters and 2 spare codes/)
    assert.match(text, /registrar 1 and registrar 2 took a ballot out.*Replacement.*The board has decided so/)
    assert.match(text, /retracted its signature under a request: Cancellation/)
    assert.doesNotMatch(text, /fixed everything|nothing about the election/)
    const closed = acts.find(({ kind }) => kind === 'closed')!
    assert.equal(blocks.find(({ height }) => height === closed.height)?.time, atSecond(25))
    const hidden = findMissingActs(
      read,
      acts.filter(({ kind }) => kind !== 'retraction'),
    )
    assert.match(hidden.join(), /^1 act of registrar \w+ about changes of plans or other requests$/)
  })

  it('end with a cancellation before the opening, during the voting, or on hold', async () => {
    const [early, open, held] = [aFrozenOne(), aTheft(), aTheft()]
    extend(held.chain, [], atSecond(200))
    assert.match(await story(held), /changed held$/)
    for (const scene of [early, open, held]) {
      make(scene, CANCEL)
      extend(scene.chain, [], atSecond(400))
    }
    assert.equal(await story(early), 'change change changed')
    assert.equal(await story(open), 'opened change change changed change change changed')
    assert.match(await story(held), /held change change changed$/)
  })

  it('have the strikes, changes, hold and paper totals of version 4, and miss none', async () => {
    const chain = aChainOfVersion(4)
    const uuid = frozenWith(chain, aDraftWith({ provisions: PROVISIONS }), [5, 6])
    const scene = { chain, uuid }
    extend(chain, [], atSecond(10))
    for (const voter of [0, 1]) extend(chain, [aVote(chain, uuid, voter)])
    extend(chain, [aStrike(chain, uuid, 'registrar 1', [0, 1]), aStrike(chain, uuid, 'registrar 2', [1])])
    make(scene, replacing(0, 5))
    extend(chain, [], atSecond(200))
    assert.equal(await story(scene), 'opened rollStrike rollStrike change change changed held')
    tallied(scene, 211)
    extend(chain, [aPaperCount(chain, uuid, 'registrar 1', { ballots: 1, counts: [[1n, 0n]] })])
    assert.match(await story(scene), /changed closed .* tallied paperTotals$/)
    const client = await aClient(scene)
    const { read, acts } = await client.records(uuid)
    for (const hidden of ['rollStrike', 'change', 'paperTotals'])
      assert.notDeepEqual(
        findMissingActs(
          read,
          acts.filter(({ kind }) => kind !== hidden),
        ),
        [],
        hidden,
      )
    const urn = await client.urn(await client.export(uuid))
    assert.deepEqual(urn, { ballots: 2, leftOut: 2, revoked: 1, struck: 1 })
  })

  it('have the retraction of a signature under the roll', async () => {
    const [chain, draft] = [aChain(), aDraftWith({ provisions: PROVISIONS })]
    const { uuid } = draft
    const signature = published(chain, draft)
    extend(chain, [signature(1)])
    extend(chain, [anAct(chain, uuid, 'registrar 1', { kind: 'roll', step: 1 }, true)])
    extend(chain, [signature(2), signature(3)])
    extend(chain, [], atSecond(10))
    const client = await aClient({ chain, uuid })
    const text = (await client.records(uuid)).acts.map((act) => act.text).join('\n')
    assert.match(text, /retracted its signature under a request: Acceptance of the list of voters/)
    assert.equal(await client.urn(await client.export(uuid)), undefined)
  })

  it('end with the withdrawal of a draft', async () => {
    const [chain, draft] = [aChain(), aDraftWith({ provisions: PROVISIONS })]
    const [{ uuid }, name] = [draft, 'administrator 1']
    published(chain, draft)
    const withdrawal = {
      kind: 'draftWithdrawal',
      uuid,
      administrator: keyOf(name),
      reason: 'A typo',
    } as const
    extend(chain, [signed(chain.networkId, withdrawal, name)])
    assert.match(await story({ chain, uuid }), / draftWithdrawal$/)
  })

  it('show an opening by hand after its signatures, and a missed one at the closing', async () => {
    const provisions = { ...PROVISIONS, opensByHand: true } as const
    const [opened, missed] = [aFrozenOne(provisions), aFrozenOne(provisions)]
    make(opened, { kind: 'open' })
    assert.equal(await story(opened), 'change change changed opened')
    for (const second of [11, 20]) extend(missed.chain, [], atSecond(second))
    const { acts, read } = await (await aClient(missed)).records(missed.uuid)
    assert.deepEqual([acts.at(-1)?.kind, acts.at(-1)?.height], ['abandoned', read.height])
  })

  it('add up the strikes of an old and a new code, and skip a removed voter', async () => {
    const scene = aTheft()
    const { chain, uuid } = scene
    make(scene, { kind: 'remove', credential: credentialOf(3) })
    extend(chain, [aStrike(chain, uuid, 'registrar 1', [0, 3]), aStrike(chain, uuid, 'registrar 2', [5, 3])])
    const client = await aClient(tallied(scene))
    assert.deepEqual([...(await client.struckOff(uuid))], [toHex(credentialOf(5))])
    const urn = await client.urn(await client.export(uuid))
    assert.deepEqual(urn, { ballots: 5, leftOut: 2, revoked: 1, struck: 1 })
  })
})

describe('the verification of changes', () => {
  it('refuses forged records', async () => {
    const scene = tallied(aTheft())
    const client = await aClient(scene)
    const { archive, record } = await client.export(scene.uuid)
    const made = record.changes!.made[0]!
    const changed = (more: Partial<Changes>) => ({ changes: { ...record.changes!, ...more } })
    const remade = (more: Partial<MadeChange>) => changed({ made: [{ ...made, ...more }] })
    const drafted = (provisions: Provisions): Partial<ElectionRecord> => {
      const { companion, ...draft } = aDraftWith({ provisions })
      return { draft, companion: companion! }
    }
    const forgeries: readonly (readonly [Partial<ElectionRecord>, RegExp])[] = [
      [remade({ ballots: 3 }), /spare code that had not been given out/],
      [remade({ request: aRequest(replacing(2, 5)) }), /too few registrars have signed change 1/],
      [remade({ time: made.request.expiresAt }), /had expired/],
      [remade({ weight: 2n }), /does not fit the roll/],
      [changed({ made: [made, { ...made }] }), /too few registrars have signed change 2/],
      [changed({ unusedSpares: rollIndexesOf([4]) }), /signed the spare codes/],
      [changed({ made: [], unusedSpares: rollIndexesOf([5, 6]) }), /was left out, although/],
      [changed({ leftOut: 0 }), /revoked codes were left out, but the record counts 0/],
      [{ course: { eligible: { voters: 4, totalWeight: 4n } } }, /5 voters .* are eligible/],
      [{ course: { ...record.course, closesAt: atSecond(15) } }, /closing .* does not follow/],
      [{ course: { ...record.course, cancelledAt: atSecond(15) } }, /is cancelled/],
      [drafted({ closing: RANGE }), /does not allow change 1/],
      [drafted({ spares: 1 }), /more spare codes than/],
      [drafted({ spares: 2, oneBallot: true }), /voted twice/],
    ]
    for (const [forgery, fault] of forgeries) {
      const urn = await asResult(client.urn({ archive, record: { ...record, ...forgery } }))
      assert.match(urn.ok ? 'accepted' : urn.error.detail, fault)
    }
  })

  it('blames the peers and not the validators if the acts are older than the archive', async () => {
    const scene = aTheft()
    const behind = await aClient(scene)
    make(scene, replacing(1, 6))
    const exported = await (await aClient(scene)).export(scene.uuid)
    const urn = await asResult(behind.urn(exported))
    assert.match(
      urn.ok ? 'accepted' : `${urn.error.code}: ${urn.error.detail}`,
      /^untrusted-answer: the peers are behind/,
    )
  })

  it("refuses a tally that keeps the thief's ballot", async () => {
    const scene = aTheft()
    const client = await aClient(scene)
    const { archive, record } = await client.export(scene.uuid)
    assert.ok((await asResult(client.urn({ archive, record }))).ok)
    const urn = await asResult(client.urn({ archive, record: { ...record, phase: 'decrypting' } }))
    assert.match(urn.ok ? 'accepted' : urn.error.detail, /on the board, although its code was revoked/)
  })

  it('refuses a change with signatures that validators took unseen', async () => {
    const { chain, uuid } = aTheft()
    const forged = agreed(chain, uuid, CANCEL).map((one) => ({ ...one, signature: new Uint8Array(64) }))
    extend(chain, forged, chain.state.head.time + 1, () => true)
    const client = await aClient({ chain, uuid })
    const urn = await asResult(client.urn(await client.export(uuid)))
    assert.match(urn.ok ? 'accepted' : urn.error.detail, /request for a change .* is not signed/)
  })

  it('does not call a revoked code a vote on paper, or a spare a voter', async () => {
    const { chain, uuid } = tallied(aTheft())
    await withChainCommands(chain, async ({ run, path }) => {
      const [verified, records] = [await run('verify', uuid), await run('records', uuid)]
      assert.match(verified.stdout, /Turnout: 3 of 5.*leaves out 1 whose code.*no spare code voted/s)
      assert.match(records.stdout, /up to 2 spare codes/)
      assert.doesNotMatch(verified.stdout + records.stdout, /on paper/)
      assert.equal(JSON.parse((await run('records', uuid, '--json')).stdout).eligible.voters, 5)
      assert.match((await run('export', uuid, '--out', path('a.bel'))).stdout, /neither spare codes/)
      const { stdout } = await runCommand(['audit', path('a.bel')])
      assert.match(stdout, /cannot show the turnout/)
      assert.doesNotMatch(stdout, /3 of 7/)
    })
  })

  it('passes for a cancelled election, and counts no ballot', async () => {
    const scene = aTheft()
    make(scene, CANCEL)
    await withChainCommands(scene.chain, async ({ run }) => {
      const { stdout, exitCode } = await run('verify', scene.uuid)
      assert.match(stdout, /5 ballots, none counted.*registrars cancelled.*The board has decided so/s)
      assert.equal(exitCode, 0)
    })
  })
})
