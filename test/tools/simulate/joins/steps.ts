/** Names the writes of a join and of an erasure by what they change, so that a power cut can aim at each. */
import { BUCKET } from '../../../../storage/buckets.ts'
import type { BatchOperation } from '../../../../storage/types.ts'

export const JOIN_STEPS = [
  'stage pieces',
  'install state',
  'drop staged pieces',
  'save header',
  'append old blocks',
  'fill blocks',
  'fill lists',
] as const

export const ERASURE_STEPS = [
  'commit disposal',
  'commit removal',
  'seal segment',
  'append cut blocks',
  'move blocks',
  'remove segment',
  'erase index',
  'erase lists',
  'purge database',
  'rewrite WAL',
  'note erasure',
] as const

export type Step = (typeof JOIN_STEPS)[number] | (typeof ERASURE_STEPS)[number]
export type Phase = 'before' | 'during' | 'after'

/** Lists when the power can fail at a step. A batch is atomic, but a write to a file is not. */
export function listPhases(step: Step): readonly Phase[] {
  const isFile = step.startsWith('append') || step === 'rewrite WAL'
  return isFile ? ['before', 'during', 'after'] : ['before', 'after']
}

export function describeCut(step: Step, phase: Phase): string {
  return `power cut: ${step}, ${phase}`
}

/** The notes of all power cuts that a run can aim at. */
export const AIMED_CUTS: readonly string[] = [...JOIN_STEPS, ...ERASURE_STEPS].flatMap((step) =>
  listPhases(step).map((phase) => describeCut(step, phase)),
)

/** The heights at which the disposal and the removal take effect, as far as they are known. */
export interface TurningHeights {
  readonly disposalHeight: number | undefined
  readonly removalHeight: number
}

/** Returns the step of a batch; undefined if it is an ordinary one. `height` is the disk's before it. */
export function classifyBatch(
  batch: readonly BatchOperation[],
  height: number,
  { disposalHeight = 0, removalHeight }: TurningHeights,
): Step | undefined {
  const find = (bucket: number) => batch.find(({ key }) => key[0] === bucket)
  if (find(BUCKET.installed)) return 'install state'

  const last = find(BUCKET.lastHeight)
  if (last?.type === 'put') {
    const reaches = (turn: number): boolean => height < turn && turn <= readHeight(last.value)
    if (reaches(disposalHeight)) return 'commit disposal'
    return reaches(removalHeight) ? 'commit removal' : undefined
  }

  const staged = find(BUCKET.staged)
  if (staged) return staged.type === 'put' ? 'stage pieces' : 'drop staged pieces'
  if (find(BUCKET.gap) && find(BUCKET.location)) return 'fill blocks'
  if (find(BUCKET.missingLists)) return 'fill lists'
  if (find(BUCKET.header)) return 'save header'
  if (find(BUCKET.erased)) return 'note erasure'
  if (find(BUCKET.candidate)) return undefined
  if (find(BUCKET.location)) return 'move blocks'
  if (find(BUCKET.tail)) return 'seal segment'
  if (find(BUCKET.recentIds) || find(BUCKET.idPage)) return 'erase index'
  return find(BUCKET.state) ? 'erase lists' : undefined
}

/** Returns the height of the last record among the bytes that are appended to a segment. */
export function findLastHeight(records: Uint8Array): number {
  const bytes = Buffer.from(records.buffer, records.byteOffset, records.length)
  let height = 0
  for (let at = 0; at < bytes.length; at += 20 + bytes.readUInt32BE(at + 12) + bytes.readUInt32BE(at + 16))
    height = readHeight(bytes.subarray(at + 4))
  return height
}

export function readHeight(bytes: Uint8Array): number {
  return Number(new DataView(bytes.buffer, bytes.byteOffset).getBigUint64(0))
}
