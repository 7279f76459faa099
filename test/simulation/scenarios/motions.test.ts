/** The trustees of a meeting's motions, if one of them is down or some homes were restored. */

import { strict as assert } from 'node:assert'
import { buildMotionDraft } from '../../../apps/office/acts/meeting/drafts.ts'
import type { MeetingProceedings } from '../../../client/queries/motions.ts'
import type { AccompaniedDraft } from '../../../core/ledger/record/companion.ts'
import { memberUuid, memberUuids, seriesId } from '../../../core/ledger/record/series.ts'
import { isDraft, statusOf } from '../../../core/ledger/record/status.ts'
import type { Transaction } from '../../../core/ledger/transactions/transaction.ts'
import type { PlanChange } from '../../../core/ledger/types.ts'
import { createMemoryDecryptionRecords } from '../../../node/safety/trustee-decryptions.ts'
import { aRequest, aSignature, atSecond } from '../../support/ledger/changes.ts'
import { aDraftWith } from '../../support/ledger/companions.ts'
import { aDraft, aPreparation, aRoll, keyOf } from '../../support/ledger/ledger-builders.ts'
import { aNodeChain, ballotOn, chainViewOf, type NodeChain } from '../../support/node/node-chain.ts'
import { heldBy } from '../../support/trustees/material.ts'
import { finaliseWaiting, passTo, recordOn, startTrusteeOn } from '../../support/trustees/on-chain.ts'

const TRUSTEES = ['City', 'College', 'Paper', 'Theatre']
/** The time between two blocks. */
const BLOCK_MS = 500
const WORDING = { question: 'Paint?', answers: ['Yes', 'No'], majority: 'more than 1/2 of valid votes' }

async function nextBlock(on: NodeChain, transactions: readonly Transaction[] = []): Promise<void> {
  await on.clock.advance(BLOCK_MS)
  await finaliseWaiting(on, transactions)
}

/** Publishes a draft with its roll. Returns the milliseconds until it has its key. */
async function untilKey(on: NodeChain, draft: AccompaniedDraft): Promise<number> {
  const from = on.clock.now()
  const steps = aPreparation(on.networkId, draft, aRoll(3))
  await nextBlock(on, [steps.draft, ...steps.chunks, ...steps.signatures])
  while (isDraft(recordOn(on, draft.uuid))) await nextBlock(on)
  return on.clock.now() - from
}

/** Drafts a meeting, and holds its first motion some minutes after trustees were stopped or restored. */
async function aMotion({ down = 0, restored = 0 }): Promise<{ keyMs: number; status: string }> {
  const on = await aNodeChain()
  const homes = TRUSTEES.map(() => createMemoryDecryptionRecords())
  const trustees = TRUSTEES.map((name, i) => startTrusteeOn(on, name, { decryptions: homes[i]! }))
  const terms = aDraft({ ...heldBy(3, TRUSTEES), opensAt: atSecond(600), closesAt: atSecond(3000) })
  const series = { kind: 'meeting', name: 'Club', nonce: terms.uuid, motions: 3 } as const
  const id = seriesId(on.networkId, keyOf('administrator 1'), terms, series)
  const closing = { earliest: on.clock.now(), latest: terms.closesAt, reopenMs: 0, leastVoters: 3 }
  const provisions = { closing, opensByHand: true } as const
  await untilKey(on, aDraftWith({ series, provisions }, { ...terms, uuid: memberUuid(id, 0) }))
  for (const home of homes.slice(0, restored)) await home.markRestored(on.clock.now())
  for (const trustee of trustees.slice(0, down)) await trustee.stop()
  await passTo(on, terms.opensAt)

  const roster = { record: recordOn(on, memberUuid(id, 0)), time: on.clock.now() }
  const meeting = { roster, motions: [], uuids: memberUuids(id, series).slice(1) }
  const draft = buildMotionDraft(meeting as unknown as MeetingProceedings, WORDING)
  const keyMs = await untilKey(on, draft)
  const agree = (change: PlanChange): Promise<void> =>
    nextBlock(
      on,
      [1, 2].map((registrar) => aSignature(chainViewOf(on), draft.uuid, registrar, aRequest(change))),
    )
  await agree({ kind: 'open' })
  await nextBlock(
    on,
    [0, 1, 2].map((voter) => ballotOn(on, draft.uuid, voter).transaction),
  )
  await agree({ kind: 'close' })
  const status = (): string => statusOf(recordOn(on, draft.uuid))
  for (let ms = 0; ms < 20_000 && status() !== 'tallied'; ms += BLOCK_MS) await nextBlock(on)
  return { keyMs, status: status() }
}

describe('a motion of a meeting', () => {
  it('has its key in under ten seconds, although one trustee of four is down', async () => {
    const { keyMs, status } = await aMotion({ down: 1 })
    assert.ok(keyMs < 10_000, `${keyMs} ms`)
    assert.equal(status, 'tallied')
  })

  it('is decrypted without an operator by homes that were restored before its wording', async () => {
    assert.equal((await aMotion({ restored: 2 })).status, 'tallied')
  })
})
