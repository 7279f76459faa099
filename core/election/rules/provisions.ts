/**
 * Defines what a draft provides for in case plans change, and the series to which it belongs. Both stand in
 * the draft's companion. Validators run these readers on each draft, so any change of what they accept needs
 * a new protocol version.
 */
import { list, object, oneOf, text, throwJsonError, wholeNumber } from '../../base/json/strict.ts'
import { isUuid } from '../setup/election.ts'
import * as limits from './limits.ts'
import { requireOptional, within } from './optional-fields.ts'

/** The changes that registrars may make, and other options that the ledger enforces. */
export interface Provisions {
  readonly closing?: ClosingRange
  /** The election opens only when registrars open it. `opensAt` is then the deadline of the key ceremony. */
  readonly opensByHand?: true
  /** Maximum number of spare codes on the roll, and also of voters that registrars may remove. */
  readonly spares?: number
  /** Registrars may give notice that a candidate has withdrawn. */
  readonly withdrawals?: true
  /** A voter's first ballot is final. */
  readonly oneBallot?: true
  /** Trustees answer each ballot with digits that the voter compares with the letter. Needs `oneBallot`. */
  readonly returnCodes?: true
  /** If true, a declaration needs paper totals. If false, the ledger takes neither totals nor strikes. */
  readonly paper?: boolean
  /** The count waits until the registrars release it, or until `releaseMs` have passed. */
  readonly release?: true
  /** How long the count may wait after the closing, while the network runs. */
  readonly releaseMs?: number
  /** How long the count may take before it fails, while the network runs. */
  readonly countMs?: number
  /** Minimum number of ballots that are decrypted without an acceptance. Without it, every ballot is counted. */
  readonly leastBallots?: number
  /** Only the draft's first registrar makes the codes, and signatures under its roll cover its register. */
  readonly maker?: true
  /** The release needs agreed paper totals, and no deadline replaces it. Needs `paper` and `release`. */
  readonly reconcile?: true
  /** How long the records must be kept after the end. Needs protocol version 7. */
  readonly keepMs?: number
}

/** The provisions that need protocol version 5. */
export const ENDING_PROVISIONS = [
  'paper',
  'release',
  'releaseMs',
  'countMs',
  'leastBallots',
  'maker',
] as const

/** The times between which registrars may move the closing, in milliseconds since 1970. */
export interface ClosingRange {
  readonly earliest: number
  readonly latest: number
  /** How long after a standstill the count waits, so that registrars can reopen the election. */
  readonly reopenMs: number
  /** Minimum number of ballots that must count before registrars may bring the closing forward. */
  readonly leastVoters: number
}

/** Several elections in which voters use the same voting codes. All members state the same series. */
export type ElectionSeries = PaperSeries | MeetingSeries

interface NamedSeries {
  readonly name: string
  /** A random uuid, which tells series of the same name apart. */
  readonly nonce: string
}

/** The ballot papers of one voting day. Member n is the election named `papers[n]`. */
export interface PaperSeries extends NamedSeries {
  readonly kind: 'papers'
  readonly papers: readonly string[]
  /** Who gets each paper, so that each registrar can check it by its own list. Null means all voters. */
  readonly audiences?: readonly (PaperAudience | null)[]
}

/** The voters who have one of these values in a column of the list of voters. */
export interface PaperAudience {
  readonly column: string
  readonly values: readonly string[]
}

/** A meeting. Member 0 is its *roster*, which holds the roll and never opens. The motions follow from 1. */
export interface MeetingSeries extends NamedSeries {
  readonly kind: 'meeting'
  /** Maximum number of motions. */
  readonly motions: number
}

const TIME = [0, Number.MAX_SAFE_INTEGER] as const
const WAIT = [limits.MIN_WAIT_MS, limits.MAX_WAIT_MS] as const
const BALLOTS = [2, 2 ** 32 - 1] as const

/** Reads provisions from untrusted JSON. Call it only inside `checkedJson`. */
export function requireProvisions(json: unknown): Provisions {
  const readers = {
    closing: requireClosing,
    opensByHand: requireFlag,
    spares: within([1, limits.MAX_SPARES]),
    withdrawals: requireFlag,
    oneBallot: requireFlag,
    returnCodes: requireFlag,
    paper: (paper: unknown) => paper !== false && requireFlag(paper, 'paper'),
    release: requireFlag,
    releaseMs: within(WAIT),
    countMs: within(WAIT),
    leastBallots: within(BALLOTS),
    maker: requireFlag,
    reconcile: requireFlag,
    keepMs: within([1, limits.MAX_KEEP_MS]),
  }
  const fields = object(json, 'provisions', [], Object.keys(readers))
  if (fields.reconcile !== undefined && (fields.paper !== true || fields.release !== true))
    throwJsonError('reconcile', 'needs the provisions paper and release')
  return requireOptional(fields, readers)
}

export function requireFlag(json: unknown, where: string): true {
  return json === true ? json : throwJsonError(where, 'must be true or left out')
}

function requireClosing(json: unknown): ClosingRange {
  const fields = object(json, 'closing', ['earliest', 'latest', 'reopenMs', 'leastVoters'])
  const voters = [limits.MIN_EARLY_VOTERS, Number.MAX_SAFE_INTEGER] as const
  return {
    earliest: wholeNumber(fields.earliest, 'closing, earliest', TIME),
    latest: wholeNumber(fields.latest, 'closing, latest', TIME),
    reopenMs: wholeNumber(fields.reopenMs, 'closing, reopenMs', [0, limits.MAX_REOPEN_MS]),
    leastVoters: wholeNumber(fields.leastVoters, 'closing, leastVoters', voters),
  }
}

/** Reads a series from untrusted JSON. Call it only inside `checkedJson`. */
export function requireSeries(json: unknown): ElectionSeries {
  const keys = ['kind', 'name', 'nonce']
  const fields = object(json, 'series', keys, ['papers', 'audiences', 'motions'])
  const kind = oneOf(fields.kind, 'series, kind', ['papers', 'meeting'])
  const named = {
    name: requireName(fields.name, 'series, name'),
    nonce: requireUuid(fields.nonce, 'series, nonce'),
  }
  if (kind === 'meeting')
    return { kind, ...named, motions: wholeNumber(fields.motions, 'motions', [1, limits.MAX_SERIES]) }

  const papers = list(fields.papers, 'papers', [2, limits.MAX_SERIES], requireName)
  if (new Set(papers).size < papers.length) throwJsonError('papers', 'two ballot papers have the same name')
  if (fields.audiences === undefined) return { kind, ...named, papers }
  const audiences = list(fields.audiences, 'audiences', [papers.length, papers.length], requireAudience)
  return { kind, ...named, papers, audiences }
}

function requireAudience(json: unknown, where: string): PaperAudience | null {
  if (json === null) return null
  const { column, values } = object(json, where, ['column', 'values'])
  return {
    column: requireName(column, where),
    values: list(values, where, [1, limits.MAX_SERIES], requireName),
  }
}

/** Reads an election's uuid from untrusted JSON. Call it only inside `checkedJson`. */
export function requireUuid(json: unknown, where: string): string {
  const uuid = text(json, where)
  return uuid.length <= limits.MAX_SERIES_NAME_LENGTH && isUuid(uuid)
    ? uuid
    : throwJsonError(where, 'is not a uuid')
}

export function requireName(
  json: unknown,
  where: string,
  max: number = limits.MAX_SERIES_NAME_LENGTH,
): string {
  const name = text(json, where)
  return name.length <= max && isPlainLine(name)
    ? name
    : throwJsonError(where, `must be one line of 1 to ${max} characters`)
}

/**
 * Whether a text is one line that is not blank, without control characters and without marks that override
 * the direction of writing. The ranges are fixed, because Unicode's tables differ between JavaScript engines.
 */
export function isPlainLine(line: string): boolean {
  // biome-ignore lint/suspicious/noControlCharactersInRegex: the pattern searches for them
  const unsafe = /[\u0000-\u001f\u007f-\u009f\u2028-\u202e\u2066-\u2069\ud800-\udfff]/u
  return /[^ ]/.test(line) && !unsafe.test(line)
}
