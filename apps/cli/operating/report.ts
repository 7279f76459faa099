/**
 * Fetches and parses a node's status report. The report is the node's own claim: none of it comes with a
 * proof.
 */
import * as z from 'zod'
import type { HeightReport } from '../../../consensus/types.ts'
import { fromJson } from '../../../core/base/bytes.ts'
import { objectFrom } from '../../../core/base/collections.ts'
import { encodeLinksRequest } from '../../../network/messages/links.ts'
import type { Transport } from '../../../network/types.ts'
import type { Diagnostics } from '../../../node/monitoring/health/diagnostics.ts'
import { listOf, recordOf } from '../../office/base/files/list-schemas.ts'
import { readAtMost } from '../../office/base/files/read-write.ts'

export type StatusReport = Diagnostics

const TEXT = z.string()
const NUMBER = z.number()
const FLAG = z.boolean()
/** The range of a JavaScript Date. */
const TIME = NUMBER.min(-8.64e15).max(8.64e15)

/** Maximum number of surveyed servers. Commands compare each of them with each other. */
const MAX_SERVERS = 2048

/** The schema of a list of objects, and that of an object that may be missing. Both keep unknown fields. */
const rowsOf = (shape: z.ZodRawShape) => listOf(z.looseObject(shape))
const partOf = (shape: z.ZodRawShape) => z.looseObject(shape).optional()

const LOSS = partOf({ count: NUMBER, agoMs: NUMBER })
const RETIREMENT = z.looseObject({
  count: NUMBER,
  elections: rowsOf({ uuid: TEXT, name: TEXT }),
})
const STAGES = z.object({ verification: NUMBER, mempool: NUMBER, consensus: NUMBER, disk: NUMBER })
const RELEASE = { release: TEXT.optional(), knownTo: NUMBER.optional() }

/** Maps each of the named fields of `T` to the same schema. The compiler checks the field names. */
function fields<T>(type: z.ZodType, ...names: readonly (keyof T & string)[]): Record<string, z.ZodType> {
  return objectFrom(names, () => type)
}

type One<T> = T extends readonly (infer Item)[] ? Item : never
type Validator = One<StatusReport['validators']>
type Tolerance = NonNullable<StatusReport['tolerance']>
type Waits = NonNullable<StatusReport['waits']>
type Upgrade = NonNullable<StatusReport['protocol']['upgrade']>

/**
 * The schema of a node's report. It checks only the fields that commands use; the other fields go into the
 * JSON output unchanged.
 */
const REPORT = z.looseObject({
  ...fields<StatusReport>(TEXT, 'name', 'network', 'networkId', 'peerId', 'blockId', 'stateRoot'),
  ...fields<StatusReport>(NUMBER, 'height', 'clients', 'proofsVerifiedTo'),
  now: TIME,
  ...fields<StatusReport>(FLAG, 'isTrustee', 'isCatchingUp'),
  release: TEXT,
  isResting: FLAG,
  installedHeight: NUMBER.optional(),
  role: z.enum(['validator', 'observer']),
  addresses: listOf(TEXT),
  blockTime: TIME,
  peers: rowsOf({ id: TEXT, addresses: listOf(TEXT), height: NUMBER.optional(), ...RELEASE }),
  validators: rowsOf({
    ...fields<Validator>(TEXT, 'name', 'publicKey'),
    ...fields<Validator>(NUMBER, 'index', 'silentMs'),
    isSelf: FLAG,
    isSilent: FLAG,
    ...RELEASE,
    state: z.enum(['up', 'not-voting', 'down', 'unknown']),
    pulseAgoMs: NUMBER.optional(),
    standsAt: NUMBER.optional(),
    dialFailures: rowsOf({ address: TEXT, reason: TEXT }).optional(),
    lastHeard: partOf({
      ...fields<NonNullable<Validator['lastHeard']>>(NUMBER, 'height', 'round', 'agoMs'),
      kind: z.enum(['proposal', 'prepare', 'commit', 'roundChange']),
    }),
    contradiction: partOf({ kind: TEXT, height: NUMBER, round: NUMBER, since: NUMBER }),
  }),
  history: partOf(
    fields<NonNullable<StatusReport['history']>>(
      NUMBER,

      'missingBlocks',
      'missingTo',
      'missingElections',
    ),
  ),
  quorum: NUMBER,
  tolerance: z.looseObject({
    text: TEXT,
    ...fields<Tolerance>(listOf(TEXT), 'weakPoints', 'unknowns', 'stopHarms'),
    servers: rowsOf({
      name: TEXT,
      publicKey: TEXT.optional(),
      isSeated: FLAG,
      signs: TEXT,
      ...fields<One<Tolerance['servers']>>(listOf(NUMBER), 'unlinked', 'unsure'),
    }).refine(({ length }) => length <= MAX_SERVERS),
  }),
  retirement: RETIREMENT.optional(),
  rotation: RETIREMENT.extend({ step: TEXT, from: NUMBER.optional() }).optional(),
  protocol: z.looseObject({
    version: NUMBER,
    knownTo: NUMBER,
    upgrade: partOf({
      ...fields<Upgrade>(NUMBER, 'version', 'from', 'blocksLeft', 'aboutMs'),
      isKnown: FLAG,
    }),
  }),
  motions: rowsOf({ kind: TEXT, proposer: TEXT, until: NUMBER, isAwaited: FLAG }),
  consensus: partOf({
    ...fields<HeightReport>(NUMBER, 'height', 'round', 'proposer'),
    phase: TEXT,
    rounds: rowsOf({
      round: NUMBER,
      proposal: TEXT.optional(),
      ...fields<One<HeightReport['rounds']>>(listOf(NUMBER), 'prepares', 'commits', 'roundChanges'),
    }),
  }),
  lastHeight: partOf({ height: NUMBER, tookMs: NUMBER, rounds: NUMBER, late: listOf(TEXT) }),
  checks: rowsOf({
    ...fields<One<StatusReport['checks']>>(TEXT, 'name', 'unit'),
    ok: FLAG,
    state: z.enum(['ok', 'warn', 'fail']),
    value: NUMBER.optional(),
    limit: NUMBER,
    advice: TEXT.optional(),
  }),
  situations: rowsOf({ code: TEXT, isWaiting: FLAG, text: TEXT }),
  faults: partOf({
    closedPorts: rowsOf({ setting: TEXT, port: NUMBER, code: TEXT }),
    droppedLogLines: LOSS,
    refusedVisitors: LOSS,
    isShortOfFiles: FLAG,
    clockJump: partOf({ byMs: NUMBER, isHeld: FLAG }),
    clockDoubt: partOf({ reason: TEXT, aheadMs: NUMBER }),
  }),
  liveCopies: rowsOf({ peerId: TEXT, state: TEXT }),
  awaitsConsent: FLAG.optional(),
  patienceMs: NUMBER.optional(),
  isUnchecked: FLAG.optional(),
  disposals: NUMBER.optional(),
  nextDisposal: partOf({ uuid: TEXT, name: TEXT, dueAt: TIME, others: NUMBER }),
  nearLimits: rowsOf({ limit: TEXT, name: TEXT.optional(), used: NUMBER, max: NUMBER }),
  pool: z.looseObject(fields<StatusReport['pool']>(NUMBER, 'transactions', 'bytes', 'verifying')),
  waits: partOf({
    ...fields<Waits>(NUMBER, 'limitMs', 'queued', 'writeMs', 'lagMs'),
    recent: partOf({
      ...fields<NonNullable<Waits['recent']>>(
        NUMBER,
        'ballots',
        'p95Ms',
        'slowBlocks',
        'slowForMs',
        'placeMs',
      ),
      origin: TEXT,
      stageMs: STAGES,
    }),
    oldest: partOf({ ageMs: NUMBER, stageMs: STAGES }),
    validators: rowsOf({
      name: TEXT,
      isSelf: FLAG,
      proposalMs: NUMBER,
      voteMs: NUMBER,
      requestMs: NUMBER.optional(),
    }),
    cause: partOf({ code: TEXT, stage: TEXT, validator: TEXT.optional(), text: TEXT }),
  }),
  elections: recordOf(NUMBER),
  statuses: recordOf(NUMBER),
  closedElections: rowsOf({ uuid: TEXT, awaits: TEXT, until: TIME }),
  waitingElections: rowsOf({
    ...fields<One<StatusReport['waitingElections']>>(TEXT, 'uuid', 'name', 'phase', 'waiting'),
    missing: listOf(TEXT),
  }),
  waiting: TEXT.optional(),
})

/**
 * Maximum size of a report. This is enough for 256 validators, 256 peers, and elections that are waiting for
 * 256 trustees.
 */
const REPORT_BYTES_MAX = 4 * 1024 * 1024

export async function fetchReport(transport: Transport, peer: string): Promise<StatusReport> {
  return receiveReport(transport.request(peer, 'diagnostics', new Uint8Array(0)))
}

/** Reads a report from the chunks of a node's response. */
export async function receiveReport(chunks: AsyncIterable<Uint8Array>): Promise<StatusReport> {
  const bytes = await readAtMost(chunks, REPORT_BYTES_MAX)
  if (bytes === undefined) throw new Error('its report is too long')
  return readReport(bytes)
}

/** Lets the node first check that its neighbours still answer. */
export async function fetchCheckedReport(transport: Transport, peer: string): Promise<StatusReport> {
  for await (const _ of transport.request(peer, 'links', encodeLinksRequest({ rows: [], isAsking: true })));
  return fetchReport(transport, peer)
}

export function readReport(bytes: Uint8Array): StatusReport {
  const report = REPORT.safeParse(fromJson(bytes), { jitless: true })
  if (!report.success)
    throw new Error('its report has an unknown form; use the same release of psephos as the node')
  return report.data as unknown as StatusReport
}
