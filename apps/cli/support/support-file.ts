/**
 * Defines the support file: a zip with `support.json`, which lists the other parts, and says why any is missing.
 * A file from another institution is untrusted input.
 */
import { zipSync } from 'fflate'
import * as z from 'zod'
import { listZip } from '../../../client/archive/zip.ts'
import { fromJson, utf8 } from '../../../core/base/bytes.ts'
import { mapValues } from '../../../core/base/collections.ts'
import { jsonFileText, reasonOf } from '../../../core/base/text.ts'
import { ignoreError } from '../../../core/base/unknown.ts'
import { sourceOf } from '../../../core/election/archive/read-tar.ts'
import type { Landmark } from '../../../node/monitoring/recorder/landmarks.ts'
import { shorten } from '../../../node/system/terminal/wrap.ts'
import { OfficeError } from '../../office/base/error.ts'
import { listOf, recordOf } from '../../office/base/files/list-schemas.ts'
import { readReport, type StatusReport } from '../operating/report.ts'
import { MAX_COMPARED_BYTES, MAX_TEXT_LENGTH } from './limits.ts'

/** How a node was when its file was written. */
export const NODE_STATES = {
  running: 'runs',
  blocked: 'hangs, or is still starting: its main thread does not answer',
  suspended: 'is suspended, for example by SIGSTOP',
  silent: 'runs, but does not answer',
  down: 'is not running',
  unrecorded: 'has recorded nothing: it has never run, or runs an older release',
} as const
export type NodeState = keyof typeof NODE_STATES

/** All that a support file can hold. */
export const PARTS = {
  'status.txt': 'what psephos status shows',
  'status.json': 'the same for programs',
  'consensus.json': 'who has voted in which round',
  'blocks.json': 'the ids of some blocks',
  'metrics.txt': 'all metrics',
  'history.json': 'the last hour of some metrics',
  'settings.json': 'the settings, without secrets',
  'home.json': "the operator's tasks, the WAL's height, the last vote",
  'machine.json': "load, memory, disk, and the node's threads",
  'node.log': "the node's recent log",
  'service.log': "the end of the journal, or of the home's node.log",
  'previous-run.json': 'status and last hour before the last start',
  'profile.cpuprofile': 'where the main thread spends its time',
} as const
export type PartName = keyof typeof PARTS

const MANIFEST_NAME = 'support.json'
const FORMAT = 1

export interface Manifest {
  readonly name: string
  /** The release of the command. The node may run another. */
  readonly release: string
  /** In milliseconds since 1970. */
  readonly writtenAt: number
  readonly state: NodeState
  /** Why each missing part is missing. */
  readonly missing: Readonly<Record<string, string>>
  readonly hotFunctions: readonly string[]
  /** The calls in which a blocked main thread is, the innermost first. */
  readonly stack?: readonly string[] | undefined
}

/** The parts that are compared. The report of a node that does not run is its last saved one. */
export interface SupportView extends Manifest {
  readonly file: string
  readonly report?: StatusReport | undefined
  readonly blocks: readonly Landmark[]
  readonly settings?: Readonly<Record<string, unknown>> | undefined
}

const TEXT = z.string().transform((text) => shorten(text, MAX_TEXT_LENGTH))
const MANIFEST = z.object({
  format: z.literal(FORMAT),
  name: TEXT,
  release: TEXT,
  writtenAt: z.number().min(0).max(8.64e15),
  state: z.enum(Object.keys(NODE_STATES) as NodeState[]),
  missing: recordOf(TEXT),
  hotFunctions: listOf(TEXT),
  stack: listOf(TEXT).optional(),
})
const BLOCKS = listOf(z.object({ height: z.number(), blockId: TEXT, stateRoot: TEXT }))

export function encodeSupportFile(
  manifest: Manifest,
  parts: Readonly<Partial<Record<PartName, string>>>,
): Uint8Array {
  const texts = { [MANIFEST_NAME]: jsonFileText({ format: FORMAT, ...manifest }), ...parts }
  return zipSync(mapValues(texts, utf8))
}

/** Fails with `file-malformed` if the zip or its list is unusable. Any other damaged part counts as missing. */
export async function decodeSupportFile(bytes: Uint8Array, file: string): Promise<SupportView> {
  try {
    const entries = listZip(sourceOf(bytes))
    const readPart = async (name: string): Promise<Uint8Array> => {
      const entry = entries.find((candidate) => candidate.name === name)
      if (entry === undefined) throw new Error(`it has no ${name}`)
      if (entry.size > MAX_COMPARED_BYTES) throw new Error(`${name} has over ${MAX_COMPARED_BYTES} bytes`)
      return entry.read()
    }
    const parsePart = async <T>(name: string, schema: z.ZodType<T>): Promise<T> => {
      const parsed = schema.safeParse(fromJson(await readPart(name)), { jitless: true })
      if (!parsed.success) throw new Error('it is damaged, or comes from a later release')
      return parsed.data
    }

    const { format: _, ...manifest } = await parsePart(MANIFEST_NAME, MANIFEST)
    const missing = { ...manifest.missing }
    const report = await readPart('status.json')
      .then(readReport)
      .catch((error: unknown) => {
        missing['status.json'] ??= reasonOf(error)
        return undefined
      })
    const blocks = await parsePart('blocks.json', BLOCKS).catch(() => [])
    const settings = await parsePart('settings.json', recordOf(z.unknown())).catch(ignoreError)
    return { ...manifest, file, missing, report, blocks, settings }
  } catch (error) {
    const text = `${file} is no support file: ${reasonOf(error)}. Ask for the zip as psephos support wrote it`
    throw new OfficeError('file-malformed', text, error)
  }
}
