/** Prepares many elections at the same time, and follows their phases. */
import { setTimeout as sleep } from 'node:timers/promises'
import { send } from '../../../apps/office/network/transactions.ts'
import type { RollEntry } from '../../../core/election/types.ts'
import type { Transaction } from '../../../core/ledger/transactions/transaction.ts'
import type { ElectionDraft, ElectionRecord } from '../../../core/ledger/types.ts'
import { aPreparation } from '../../support/ledger/ledger-builders.ts'
import type { BenchDaemons } from '../bench/daemons.ts'
import { progress } from '../bench/report.ts'

const TIMEOUT_MS = 3_600_000
const LOOK_MS = 2000
/** Maximum number of looks at one election between two reads of the whole list. */
const LOOKS = 15

/**
 * Drafts elections, publishes their rolls while the trustees make the keys, and waits until all of them are
 * frozen.
 */
export async function prepare(
  daemons: BenchDaemons,
  elections: readonly { readonly draft: ElectionDraft; readonly roll: readonly RollEntry[] }[],
): Promise<void> {
  const { networkId } = daemons.trust
  const all = elections.map(({ draft, roll }) => ({
    uuid: draft.uuid,
    of: aPreparation(networkId, draft, roll),
  }))
  const uuids = all.map(({ uuid }) => uuid)
  const step = async (
    transactions: readonly Transaction[],
    isThere: (record: ElectionRecord) => boolean,
  ): Promise<void> => {
    await send(daemons, transactions)
    for (const uuid of uuids) await daemons.client.waitFor(uuid, isThere, TIMEOUT_MS)
  }
  await step(
    all.map(({ of }) => of.draft),
    () => true,
  )
  const isWhole = ({ rolls }: ElectionRecord): boolean =>
    rolls.some(({ received, chunks }) => received === chunks)
  await step(
    all.flatMap(({ of }) => of.chunks),
    isWhole,
  )
  await step(
    all.flatMap(({ of }) => of.signatures),
    ({ roll }) => roll !== undefined,
  )
  await reach(daemons, uuids, 'frozen')
}

/** Waits until all these elections have come to a phase. */
export async function reach(
  { client }: BenchDaemons,
  uuids: readonly string[],
  wanted: ElectionRecord['phase'],
): Promise<void> {
  const ours = new Set(uuids)
  let told = ''
  for (;;) {
    const listed = (await client.elections()).elections.filter(({ uuid }) => ours.has(uuid))
    const phases = new Map<string, number>()
    for (const { phase } of listed) phases.set(phase, (phases.get(phase) ?? 0) + 1)
    const text = [...phases].map(([phase, count]) => `${count} ${phase}`).join(', ')
    if (text !== told) progress(text)
    told = text
    if (phases.has('abandoned'))
      throw new Error(`elections were not ready at their opening (${text}): the machine is too busy`)
    if (phases.get(wanted) === ours.size) return
    // A long list costs the daemons and this process time that the elections need.
    const last = listed.findLast(({ phase }) => phase !== wanted)
    for (let look = 0; look < LOOKS; look++) {
      await sleep(LOOK_MS)
      if (last === undefined || (await client.election(last.uuid)).record.phase !== last.phase) break
    }
  }
}
