/**
 * The records of elections that tests have run: every act, in order, and no peer that leaves one out
 * unnoticed.
 */
import { strict as assert } from 'node:assert'
import type { Client } from '../../../client/connection/client.ts'
import { asResult } from '../../../client/error.ts'
import type { ElectionRecords } from '../../../client/records/types.ts'
import { toHex } from '../../../core/base/bytes.ts'
import { unwrap } from '../../../core/base/result.ts'
import { blockId } from '../../../core/ledger/blocks/block.ts'
import { decodeTransaction, transactionId } from '../../../core/ledger/transactions/transaction-ssz.ts'
import { aHub, aPeer, aSleepClock, type PeerLies, viewOf } from '../../support/client/certified-peers.ts'
import { createClient } from '../../support/client/client.ts'
import {
  aStage,
  aTalliedStage,
  badDealing,
  type CeremonyStage,
  complaintOf,
  honestDealing,
  partsOfStep,
  passDeadline,
  passTime,
  playStep,
  playTo,
  presentAttempt,
} from '../../support/ledger/ceremony-stage.ts'
import { evidenceAgainst } from '../../support/ledger/evidence-builders.ts'
import { anUpgradedChain } from '../../support/ledger/governance-builders.ts'
import { aChain, extend, keyOf, seededRandom } from '../../support/ledger/ledger-builders.ts'

async function aClient(
  { chain }: CeremonyStage,
  ...lies: readonly PeerLies[]
): Promise<{ readonly client: Client; readonly warnings: string[] }> {
  const { hub, transport } = await aHub()
  const view = viewOf(chain)
  const peers: string[] = []
  for (const [i, lie] of lies.entries())
    peers.push((await aPeer(hub, `peer-${i + 1}`, () => view, lie)).address)
  const warnings: string[] = []
  const client = createClient(
    { trust: { genesis: chain.genesis, networkId: chain.networkId }, peers },
    {
      transport,
      random: seededRandom('client'),
      ...aSleepClock(),
      onWarning: (warning) => warnings.push(warning),
    },
  )
  return { client, warnings }
}

async function recordsOf(stage: CeremonyStage): Promise<ElectionRecords> {
  const { client } = await aClient(stage, {}, {})
  return await client.records(stage.draft.uuid)
}

const told = ({ acts }: ElectionRecords): readonly string[] =>
  acts.map(({ height, kind, by, bound }) =>
    [height, bound, kind, by?.name].filter((part) => part !== undefined).join(' '),
  )

/** All that happens to an election with a result, of which one of four trustees was left out. */
const WHOLE_LIFE = [
  '1 draft administrator 1',
  '1 rollChunk registrar 1',
  '1 rollSignature registrar 1',
  '1 rollSignature registrar 2',
  '1 rollAccepted',
  ...[1, 2, 3, 4].map((trustee) => `2 ceremonyCertificate trustee ${trustee}`),
  '3 ceremonyCommitment court',
  ...[1, 2, 3, 4].map((trustee) => `3 ceremonyCommitment trustee ${trustee}`),
  '4 trusteeKey court',
  ...[1, 2, 3, 4].map((trustee) => `4 ceremonyDealing trustee ${trustee}`),
  ...[1, 3, 4].map((trustee) => `5 ceremonyKey trustee ${trustee}`),
  '31 latest leftOut',
  ...[1, 3, 4].map((trustee) => `31 ceremonyCertificate trustee ${trustee}`),
  '32 ceremonyCommitment court',
  ...[1, 3, 4].map((trustee) => `32 ceremonyCommitment trustee ${trustee}`),
  '33 trusteeKey court',
  ...[1, 3, 4].map((trustee) => `33 ceremonyDealing trustee ${trustee}`),
  ...[1, 3, 4].map((trustee) => `34 ceremonyKey trustee ${trustee}`),
  '34 keyMade',
  '34 frozen',
  '35 opened',
  '37 closed',
  '38 partialDecryption trustee 3',
  '38 partialDecryption court',
  '38 partialDecryption trustee 4',
  '38 tallied',
]

const SILENCES = {
  certificates: 'published no certificate',
  commitments: 'published no commitment',
  dealings: 'published no dealing that opens its commitment',
  keys: 'neither published its key share nor complained',
} as const

describe('the records of an election', () => {
  let tallied: CeremonyStage
  before(() => {
    tallied = aTalliedStage()
  })

  it('tell every act in order, who it was by, and what followed from it', async () => {
    const records = await recordsOf(tallied)
    assert.deepEqual(told(records), WHOLE_LIFE)
    assert.match(
      records.acts.find(({ kind }) => kind === 'leftOut')?.text ?? '',
      /^trustee 2 neither published/,
    )
    const { chain, draft } = tallied
    const [first] = records.acts
    assert.equal(first?.by?.publicKey, toHex(keyOf('administrator 1')))
    assert.equal(
      first?.transaction,
      toHex(transactionId(unwrap(decodeTransaction(chain.blocks[0]!.transactions[0]!)))),
    )
    const opened = records.blocks.find(({ height }) => height === 35)
    assert.equal(opened?.time, draft.opensAt)
    for (const { height, blockId: id } of records.blocks)
      assert.equal(id, toHex(blockId(chain.blocks[height - 1]!.header)))
    assert.deepEqual(
      [...new Set(records.acts.map(({ height }) => height))],
      records.blocks.map(({ height }) => height),
    )
  })

  it('T34 count ballots, and name neither them, nor their voters, nor the blocks that have them', async () => {
    const { acts, blocks } = await recordsOf(tallied)
    assert.match(
      acts.find(({ kind }) => kind === 'closed')?.text ?? '',
      /ended with 2 ballots, of which 2 count/,
    )
    const text = JSON.stringify(acts)
    for (const [id, { credential }] of tallied.chain.ballots)
      for (const hidden of [id, toHex(credential)]) assert.ok(!text.includes(hidden))
    assert.ok(!blocks.some(({ height }) => height === 36))
  })

  it('T25 are refused where peers leave out any of them, with the names of what is missing', async () => {
    const heights = (await recordsOf(tallied)).acts.flatMap(({ transaction, height }) =>
      transaction ? [height] : [],
    )
    assert.deepEqual([...new Set(heights)], [1, 2, 3, 4, 5, 31, 32, 33, 34, 38])
    for (const hidden of [1, 2, 5, 34, 38]) {
      const hide: PeerLies = { acts: (all) => all.filter((height) => height !== hidden) }
      const { client } = await aClient(tallied, hide, hide)
      const read = await asResult(client.records(tallied.draft.uuid))
      assert.equal(read.ok ? undefined : read.error.code, 'records-incomplete', `without height ${hidden}`)
      if (hidden === 5 && !read.ok)
        assert.match(
          read.error.detail,
          /the key share of trustee 1 in attempt 1 at the key; .*trustee 3.*trustee 4/,
        )
    }
  })

  it('are complete as soon as one of several peers leaves nothing out', async () => {
    const hide: PeerLies = { acts: () => [] }
    for (const lies of [
      [hide, {}],
      [hide, hide, {}],
    ]) {
      const { client } = await aClient(tallied, ...lies)
      assert.deepEqual(told(await client.records(tallied.draft.uuid)), WHOLE_LIFE)
    }
  })

  it('lack nothing where peers leave nothing out, however the key ceremony went', async () => {
    for (const step of ['certificates', 'commitments', 'dealings', 'keys'] as const) {
      // First one falls silent at this step, then another complains falsely, while the court is late.
      const stage = aStage(4, 2, { mandatory: ['court'] })
      playTo(stage, step)
      playStep(stage, ['trustee 2', 'court'])
      passDeadline(stage)
      playTo(stage, 'keys')
      const at = presentAttempt(stage)
      playStep(stage, ['trustee 3', 'trustee 4'])
      extend(stage.chain, [complaintOf(at, 'trustee 3', honestDealing(at, 'trustee 1'), 'trustee 1')])
      playStep(stage, ['trustee 4'])
      const { acts } = await recordsOf(stage)
      assert.deepEqual(
        acts.filter(({ kind }) => kind === 'leftOut').map(({ text }) => text.split(',')[0]),
        [`trustee 2 ${SILENCES[step]}`, 'trustee 3 complained falsely of trustee 1'],
        step,
      )
    }
  })

  it('T10 do not take a peer twice that names blocks without any act, nor look at all that it has named', async () => {
    const asked: number[] = []
    const blocks: PeerLies['blocks'] = (honest, from) => {
      asked.push(from)
      return honest
    }
    const acts: PeerLies['acts'] = (heights) => [...heights, 6, 36, 37].sort((a, b) => a - b)
    const { client, warnings } = await aClient(tallied, { acts, blocks }, { blocks })
    assert.deepEqual(told(await client.records(tallied.draft.uuid)), WHOLE_LIFE)
    assert.deepEqual(warnings.length, 1)
    assert.match(warnings[0] ?? '', /peer-1 is left out: claims that block 6 has acts/)
    assert.deepEqual(asked, [1, 31, 38])
  })

  it('of an election that is under way end where it stands', async () => {
    const stage = aStage(2, 1, { hasRoll: true })
    const { chain, draft } = stage
    assert.equal(told(await recordsOf(stage)).at(-1), '1 rollAccepted')
    playTo(stage, 'done')
    assert.equal(told(await recordsOf(stage)).at(-1), '5 frozen')
    extend(chain, [], draft.opensAt + 7)
    extend(chain, [])
    assert.deepEqual(told(await recordsOf(stage)).at(-1), '6 opened')
  })

  it('have evidence against validators that came meanwhile, and none of other times', async () => {
    const chain = aChain()
    extend(chain, [evidenceAgainst(chain.networkId, 'validator 1')])
    const stage = aStage(1, 1, { chain })
    extend(chain, [evidenceAgainst(chain.networkId, 'validator 2')])
    const records = ['2 draft administrator 1', '3 evidence validator 2']
    assert.deepEqual(told(await recordsOf(stage)), records)
    // Nor where a peer would have it in them.
    const { client, warnings } = await aClient(stage, { acts: () => [1, 2, 3] }, {})
    assert.deepEqual(told(await client.records(stage.draft.uuid)), records)
    assert.match(warnings.join(), /peer-1 is left out: claims that block 1 has acts/)
  })

  it('are those of one election, whatever else is in its blocks', async () => {
    const stage = aStage(1, 1)
    const other = aStage(1, 1, { chain: stage.chain, changes: { uuid: 'AnotherBridge1' } })
    playStep(other)
    assert.deepEqual(told(await recordsOf(stage)), ['1 draft administrator 1'])
    const { client } = await aClient(stage, {}, {})
    const none = await asResult(client.records('NoSuchBridge11'))
    assert.equal(none.ok ? undefined : none.error.code, 'unknown-election')
  })
})

describe('the records of an abandoned election', () => {
  const lastOf = async (stage: CeremonyStage): Promise<readonly string[]> => {
    const { acts } = await recordsOf(stage)
    return [
      told(await recordsOf(stage))
        .slice(-2)
        .join(', '),
      acts.at(-1)?.text ?? '',
    ]
  }

  it('end at its opening where it was not ready', async () => {
    const stage = aStage(2, 1)
    extend(stage.chain, [], stage.draft.opensAt)
    extend(stage.chain, [])
    const [end, text] = await lastOf(stage)
    assert.equal(end, '1 draft administrator 1, 2 abandoned')
    assert.match(text ?? '', /^The election was abandoned: not ready at its opening: /)
  })

  it('say after which act too few trustees were left, where silence ended it', async () => {
    const stage = aStage(2, 2)
    playStep(stage, ['trustee 2'])
    passDeadline(stage)
    extend(stage.chain, [])
    const [end, text] = await lastOf(stage)
    assert.equal(end, '2 earliest leftOut, 2 earliest abandoned')
    assert.match(text ?? '', /needs 2 of 2 trustees and 1 remain/)
  })

  it('name the mandatory trustee whose delay ended it', async () => {
    const chain = anUpgradedChain()
    const opensAt = chain.state.head.time + 60_000
    const changes = { opensAt, closesAt: opensAt + 1000 }
    const stage = aStage(2, 1, { chain, mandatory: ['court'], changes })
    playTo(stage, 'dealings')
    playStep(stage, ['court'])
    passTime(stage, opensAt - 5000)
    const records = await recordsOf(stage)
    assert.deepEqual(told(records).slice(-2), ['6 earliest leftOut', '6 earliest abandoned'])
    const [late, end] = records.acts.slice(-2).map(({ text }) => text)
    const fault = 'court revealed no key in time for the steps after it'
    assert.equal(late, `${fault}, which ended the key ceremony`)
    assert.ok(end?.endsWith(fault))
  })

  it('say which complaint ended it', async () => {
    const stage = aStage(2, 2)
    playTo(stage, 'dealings')
    const at = presentAttempt(stage)
    const bad = badDealing(at, 'trustee 2', 'trustee 1')
    extend(stage.chain, [...partsOfStep(stage, ['trustee 2']), bad])
    extend(stage.chain, [complaintOf(at, 'trustee 1', bad, 'trustee 2')])
    const records = await recordsOf(stage)
    assert.deepEqual(told(records).slice(-3), ['5 ceremonyComplaint trustee 1', '5 leftOut', '5 abandoned'])
    assert.equal(records.acts.at(-3)?.text, 'complained that trustee 2 had dealt it a bad share')
    assert.match(records.acts.at(-2)?.text ?? '', /^trustee 2 dealt trustee 1 a bad share, and was left out/)
  })
})
