/** Opens and closes elections by hand, so that no date depends on the machine's speed. */
import { writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { saveOfficeKey } from '../../../../apps/office/founding/officer-keys.ts'
import { send, sendAndWait } from '../../../../apps/office/network/transactions.ts'
import type { AnyQuestion } from '../../../../core/election/question-types.ts'
import { MIN_EARLY_VOTERS } from '../../../../core/election/rules/limits.ts'
import { publicCredentialsJson } from '../../../../core/election/voters/roll.ts'
import { type AccompaniedDraft, draftBody } from '../../../../core/ledger/record/companion.ts'
import type { ElectionRecord } from '../../../../core/ledger/types.ts'
import { keyOf, privateKeyOf, signed } from '../../../support/basics/parties.ts'
import { aDraftWith } from '../../../support/ledger/companions.ts'
import { aRequestSignature } from '../../../support/ledger/ledger-builders.ts'
import { type BenchDaemons, draftFor } from '../../bench/daemons.ts'
import { type Measured, measured } from '../../bench/measured.ts'

/** How long one step may take before the scenario gives up. */
export const TIMEOUT_S = 3600
const DAY_MS = 86_400_000
const REGISTRAR = 'registrar 1'

/** Drafts an election, publishes its roll with the command, and opens it. */
export async function openElection(
  daemons: BenchDaemons,
  questions: readonly AnyQuestion[],
  credentialsOf: (uuid: string) => readonly Uint8Array[],
): Promise<{ readonly record: ElectionRecord; readonly roll: Measured }> {
  const now = Date.now()
  const times = { opensAt: now + DAY_MS, closesAt: now + 2 * DAY_MS }
  const closing = { earliest: now, latest: times.closesAt, reopenMs: 0, leastVoters: MIN_EARLY_VOTERS }
  const draft = aDraftWith(
    { provisions: { closing, opensByHand: true } },
    { ...draftFor(daemons, times), questions },
  )
  const { uuid } = draft
  await sendDraft(daemons, draft)
  const roll = await publishRoll(daemons, uuid, credentialsOf(uuid))
  await reached(daemons, uuid, 'frozen')
  await request(daemons, uuid, 'open')
  return { record: await reached(daemons, uuid, 'open'), roll }
}

export async function sendDraft(daemons: BenchDaemons, draft: AccompaniedDraft): Promise<void> {
  const drafted = signed(
    daemons.trust.networkId,
    draftBody(draft, keyOf('administrator 1')),
    'administrator 1',
  )
  await sendAndWait(daemons, draft.uuid, [drafted], () => true, TIMEOUT_S)
}

/** Publishes and signs a roll with the command. */
export async function publishRoll(
  daemons: BenchDaemons,
  uuid: string,
  credentials: readonly Uint8Array[],
): Promise<Measured> {
  const { directory } = daemons.network
  const [list, key] = [join(directory, `${uuid}.json`), join(directory, `${uuid}.key`)]
  const entries = credentials.map((credential) => ({ credential, weight: 1n }))
  await writeFile(list, publicCredentialsJson(entries, false))
  await saveOfficeKey(key, privateKeyOf(REGISTRAR), { office: 'registrar', name: REGISTRAR })
  return measured(['roll', 'publish', uuid, list, '--key', key, ...networkOptions(daemons)])
}

export function request(daemons: BenchDaemons, uuid: string, kind: 'open' | 'close'): Promise<void> {
  const request = { parts: [{ uuid, act: { kind } }], reason: 'As planned', expiresAt: Date.now() + DAY_MS }
  return send(daemons, [aRequestSignature(daemons.trust, REGISTRAR, request)])
}

export async function reached(
  { client }: BenchDaemons,
  uuid: string,
  phase: ElectionRecord['phase'],
): Promise<ElectionRecord> {
  return (await client.waitFor(uuid, (record) => record.phase === phase, 1000 * TIMEOUT_S)).record
}

export function networkOptions({ network: { genesisPath, nodes } }: BenchDaemons): readonly string[] {
  return ['--genesis', genesisPath, '--peer', ...nodes.map(({ address }) => address)]
}
