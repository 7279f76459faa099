/** Follows a count from the closing to the result, and can kill a trustee's daemon during its shuffle. */
import { setTimeout as sleep } from 'node:timers/promises'
import { startDaemons } from '../../../../apps/cli/daemons.ts'
import { placeOfOwner } from '../../../../core/ledger/record/trustees.ts'
import type { ElectionRecord } from '../../../../core/ledger/types.ts'
import { type BenchDaemons, PSEPHOS } from '../../bench/daemons.ts'
import { say } from '../steps.ts'
import { type MeteredStep, ProcessMeter } from './meter.ts'
import { request, TIMEOUT_S } from './office.ts'

export const KILLS = ['making', 'sending'] as const

export interface TrusteeKill {
  readonly when: (typeof KILLS)[number]
  readonly staysDead: boolean
  /** The bare time of one shuffle. */
  readonly shuffleSeconds: number
  /** Gets the function that stops the restarted daemon. */
  readonly onRestart: (stop: () => Promise<void>) => void
}

export interface CityCount {
  readonly record: ElectionRecord
  readonly steps: readonly MeteredStep[]
  readonly hasKilled: boolean
  /** The daemons that run at the end. */
  readonly pids: readonly number[]
}

/** How long to wait between two reads of the record. Each read costs the daemons some time. */
const LOOK_MS = { usual: 500, beforeKill: 100 }

export async function closeAndCount(
  daemons: BenchDaemons,
  uuid: string,
  kill?: TrusteeKill,
): Promise<CityCount> {
  const meter = new ProcessMeter(daemons.pids)
  await request(daemons, uuid, 'close')
  let hasKilled = false
  for (;;) {
    const { record, ceremony } = await daemons.client.election(uuid)
    if (record.phase === 'tallied') return { record, steps: await meter.stop(), hasKilled, pids: meter.pids }
    const seconds = await meter.enter(stepOf(record))
    if (record.phase === 'abandoned') throw new Error('the election is abandoned')
    if (seconds > TIMEOUT_S) throw new Error(`the count stands still at "${stepOf(record)}"`)
    if (kill && !hasKilled && isDue(kill, record, seconds)) {
      await killDaemon(daemons, placeOfOwner(record.draft, ceremony!, record.mixing!.turn), kill, meter)
      hasKilled = true
    }
    await sleep(kill && !hasKilled ? LOOK_MS.beforeKill : LOOK_MS.usual)
  }
}

/** Names what the count waits for. Trustees decrypt at the same time, so their decryptions are one step. */
function stepOf({ phase, mixing, review }: ElectionRecord): string {
  const [waiting, arriving] = [review?.waiting[0]?.kind, review?.arriving[0]?.kind]
  if (phase !== 'decrypting' || mixing === undefined) return 'closing the board'
  if (waiting === 'tally') return 'sorting and hashing the ciphertexts'
  if (waiting === 'result' || arriving === 'result') return 'computing and sending the result'
  if (mixing.turn === 0) return 'making, sending and verifying the decryptions'
  const shuffle = `shuffle ${mixing.shuffles.length + 1}, of trustee ${mixing.turn}`
  if (review === undefined) return shuffle
  return `${waiting ? 'verifying' : arriving ? 'sending' : 'making'} ${shuffle}`
}

function isDue({ when, shuffleSeconds }: TrusteeKill, record: ElectionRecord, seconds: number): boolean {
  if (!stepOf(record).startsWith(`${when} shuffle`)) return false
  // The first turn also includes the trustee's check of the board.
  return when === 'sending' || (record.mixing!.shuffles.length > 0 && seconds > shuffleSeconds / 2)
}

async function killDaemon(
  { pids, network }: BenchDaemons,
  place: number,
  kill: TrusteeKill,
  meter: ProcessMeter,
): Promise<void> {
  const [pid, node] = [pids[place]!, network.nodes[place]!]
  meter.forget(pid)
  process.kill(pid, 'SIGKILL')
  say(`${node.name} is killed while it is ${kill.when} its shuffle`)
  if (kill.staysDead) return
  await meter.enter(`restarting ${node.name}`)
  const again = await startDaemons({ nodes: [node] }, PSEPHOS, (name, how) => say(`${name} ended: ${how}`))
  kill.onRestart(again.stop)
  meter.watch(again.pids)
}
