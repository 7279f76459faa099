/**
 * Decides how to repair a home. The decision is a pure function, so that all cases are in one place. The
 * first goal is that the validator never contradicts a statement that it signed. The second is that it votes
 * again as soon as possible.
 *
 * The "guards" are the journal and the last-signed record. A "barrier" is a last-signed record that forbids
 * signing anything up to a given height.
 *
 * - If the last-signed record is lost but the journal is sound, the exact record can be derived from the
 *   journal (`signed-slots.ts`).
 * - If the journal is lost, the validator no longer knows which block it had prepared. Its next round change
 *   would have to name that block. So it must not sign again at any height where it may have voted, and a
 *   barrier ensures this. A validator signs only at the height after its last block, and it first stores that
 *   block durably. So the barrier goes at the database's height + 1, or at the height in a sound guard if
 *   that is higher.
 * - If both guards are lost, the database's height + 1 is not enough, because the database may have been
 *   downloaded again since the validator last signed. Suppose that the validator signed at height h + 1. Then
 *   a quorum had committed to block h, and each member of that quorum had block h - 1 in its database. Any
 *   quorum of the other validators includes an honest member of that first quorum [R1]. So the highest height
 *   among them is at least h - 1, and a barrier two heights higher covers h + 1. The barrier therefore goes
 *   at the height of our own database + 2. This is safe only if our database has caught up with the other
 *   validators.
 * - If the database is damaged, LevelDB recovers what it can. If the result is not a complete chain, the
 *   database is set aside, and the node fetches the chain from the network. The database's height then no
 *   longer shows what was signed. The chain of a network's only validator is never set aside, unless the
 *   operator says that another node has it.
 *
 * Up to the barrier, this validator only observes, and the other validators must finalise blocks without it.
 * They can never do that if they are fewer than a quorum. In that case, the operator must confirm that no
 * other node has a block above our database's height.
 */
import { compareSlots, type SignedSlot } from '../../storage/index.ts'
import type { Findings } from './findings.ts'
import { barrierAt, slotText } from './signed-slots.ts'

export interface PlanOptions {
  readonly canOthersGoOn: boolean
  /** Whether the operator confirms that no other node has a later block than this home's database. */
  readonly isAlone: boolean
  /** The highest height at which this validator may have signed, if the operator states one. */
  readonly signedUpTo: number | undefined
  /** Set if no other node is known to have the chain. */
  readonly isOnlyCopy?: boolean
}

export type RepairStep =
  | { readonly act: 'write-record'; readonly recorded: SignedSlot }
  /**
   * Writes a new journal and last-signed record, so that the validator signs nothing up to `height`. Keeps
   * the existing last-signed record if it shows that the validator has signed something later.
   */
  | {
      readonly act: 'bar'
      readonly height: number
      readonly recorded: SignedSlot
      readonly isSilent: boolean
    }
  | { readonly act: 'mend-database' }
  /** Recovers a copy of the database, and ends the repair unless it has a complete chain up to `height`. */
  | { readonly act: 'try-on-copy'; readonly height: number }
  /** Lets this validator vote before the other restored validators (`recovery.ts`). */
  | { readonly act: 'go-first' }

/**
 * The steps of a repair, or the reason why the home cannot be repaired as requested. If a crash interrupts
 * the steps, the daemon afterwards either runs safely or refuses to start.
 */
export type Plan =
  | { readonly ok: true; readonly steps: readonly RepairStep[] }
  | {
      readonly ok: false
      readonly code: 'height-unknown' | 'others-too-few' | 'not-alone' | 'not-restored'
      readonly detail: string
    }

export function planRepair(
  findings: Pick<Findings, 'database'> & Partial<Findings>,
  options: PlanOptions,
): Plan {
  const plan = planSteps(findings, options)
  if (!plan.ok || findings.database.is === 'sound' || options.isOnlyCopy !== true) return plan
  // A validator stores a block before it begins the next height.
  const begun = findings.journal?.is === 'sound' ? findings.journal.height : 0
  return { ok: true, steps: [{ act: 'try-on-copy', height: Math.max(1, begun - 1) }, ...plan.steps] }
}

function planSteps(
  { database, journal, lastSigned }: Pick<Findings, 'database'> & Partial<Findings>,
  options: PlanOptions,
): Plan {
  const mend: readonly RepairStep[] = database.is === 'damaged' ? [{ act: 'mend-database' }] : []
  // If the journal and the last-signed record were not checked, repair only the database. This happens in a
  // home without a validator key. It also happens in a restored home, whose node will ask the other
  // validators for their heights instead.
  if (journal === undefined || lastSigned === undefined) return { ok: true, steps: mend }
  const findings = { database, journal, lastSigned }
  const isJournalSound = journal.is === 'sound' && !isOutOfDate(findings)
  if (options.signedUpTo === undefined) {
    if (isNewHome(findings)) return { ok: true, steps: [] }
    if (isJournalSound && lastSigned.is === 'sound') return { ok: true, steps: mend }
    if (isJournalSound && journal.implies !== undefined)
      return { ok: true, steps: [{ act: 'write-record', recorded: journal.implies }, ...mend] }
  }
  const bar = planBarrier(findings, options)
  return bar.ok ? { ok: true, steps: [...bar.steps, ...mend] } : bar
}

export function planFirst(isRestored: boolean, canGoFirst: boolean): Plan {
  if (!isRestored)
    return refused(
      'not-restored',
      'this home was not restored from a backup, or votes again already: repair it without --first',
    )
  if (canGoFirst) return { ok: true, steps: [{ act: 'go-first' }] }
  return refused(
    'others-too-few',
    'in a network of this size the other validators cannot tell what this one signed: if no other ' +
      'node has a later block, repeat the command with --alone instead of --first',
  )
}

function planBarrier(findings: Findings, { canOthersGoOn, isAlone, signedUpTo }: PlanOptions): Plan {
  const height = isAlone ? heightOf(findings) : barrierHeight(findings, signedUpTo)
  if (isAlone && canOthersGoOn) return NOT_ALONE
  if (height === undefined) return UNKNOWN
  if (!canOthersGoOn && !isAlone) return TOO_FEW
  const { lastSigned } = findings
  const known = lastSigned.is === 'sound' ? lastSigned.recorded : undefined
  const barrier = barrierAt(height)
  const recorded = known !== undefined && compareSlots(known.slot, barrier.slot) > 0 ? known : barrier
  return { ok: true, steps: [{ act: 'bar', height, recorded, isSilent: recorded === barrier }] }
}

/**
 * Returns the highest height at which this validator may have signed, or undefined if the home's files do not
 * show it.
 */
function barrierHeight(findings: Findings, signedUpTo: number | undefined): number | undefined {
  const { journal, lastSigned } = findings
  const ofJournal =
    'height' in journal && journal.height !== undefined && journal.height > 0 ? journal.height : undefined
  const ofRecord = lastSigned.is === 'sound' ? (lastSigned.recorded?.slot.height ?? 0) : undefined
  const head = heightOf(findings)
  // A journal whose height is below the chain's height does not show what the validator signed at later
  // heights.
  const isJournalOfNow = ofJournal !== undefined && ofJournal >= (head ?? 0)
  const isKnown = isJournalOfNow || ofRecord !== undefined || signedUpTo !== undefined
  if (!isKnown && (head === undefined || head === 0)) return undefined
  const margin = isKnown ? 1 : 2
  return Math.max(ofJournal ?? 0, ofRecord ?? 0, signedUpTo ?? 0, head === undefined ? 0 : head + margin)
}

function heightOf({ database }: Findings): number | undefined {
  return database.is === 'sound' ? database.height : undefined
}

/**
 * Whether this home is new, meaning that no node has ever run in it. `openGuards` likewise lets a new home
 * start without a journal.
 */
function isNewHome({ database, journal, lastSigned }: Findings): boolean {
  const isJournalNew = journal.is === 'missing' || (journal.is === 'sound' && journal.height === 0)
  const isRecordNew =
    lastSigned.is === 'missing' || (lastSigned.is === 'sound' && lastSigned.recorded === undefined)
  return database.is === 'sound' && database.height === 0 && isJournalNew && isRecordNew
}

/**
 * Whether an undamaged journal is outdated, for example because it comes from an older backup.
 *
 * A validator always moves its journal to a height before it signs at that height. So the journal is outdated
 * if the last-signed record is at a higher height.
 *
 * A journal may also be behind the chain. If the last-signed record is sound, this is harmless, because the
 * node begins a new journal. If the record is lost, such a journal counts as outdated, even though the node
 * may only have been an observer at the later heights.
 */
function isOutOfDate({ database, journal, lastSigned }: Findings): boolean {
  if (journal.is !== 'sound') return false
  if (lastSigned.is === 'sound') return (lastSigned.recorded?.slot.height ?? 0) > journal.height
  return database.is === 'sound' && journal.height < database.height
}

const UNKNOWN = refused(
  'height-unknown',
  'the journal, the last-signed record and the database are all lost or damaged, so it is unknown ' +
    'what this validator signed: look up the highest height that psephos status shows at a quorum of ' +
    'the other validators, add two, and give it as --signed-up-to HEIGHT',
)
const NOT_ALONE = refused(
  'not-alone',
  'the other validators are a quorum without this one, and may finalise what it voted for: repair ' +
    'without --alone, and they will finalise the height',
)
const TOO_FEW = refused(
  'others-too-few',
  'this validator may have voted at the current height and must not vote there again, and the other ' +
    'validators are fewer than a quorum: the network would stop. If no other node has a block above ' +
    'the height of this database, repeat the command with --alone',
)

function refused(code: (Plan & { ok: false })['code'], detail: string): Plan {
  return { ok: false, code, detail }
}

export function stepText(step: RepairStep): string {
  switch (step.act) {
    case 'write-record':
      return `write the last-signed record that follows from the journal: ${slotText(step.recorded)}`
    case 'bar':
      return step.isSilent
        ? `sign nothing up to height ${step.height}: writes a last-signed record and a journal that ` +
            'prevent it; the other validators finalise these heights'
        : `begin the journal anew and go on: the last-signed record stays, ${slotText(step.recorded)}`
    case 'go-first':
      return (
        'vote again before the other validators that were restored, as soon as all others have told ' +
        'their heights. Do this on one validator only, while all validators that were not restored run'
      )
    case 'try-on-copy':
      return (
        'recover a copy of the database first, because no other validator has the chain; if a block ' +
        'would be lost, stop and change nothing'
      )
    case 'mend-database':
      return (
        'recover the database with LevelDB and check its chain; if the chain is not complete and another node ' +
        'has it, set the database aside, and the node fetches the chain again'
      )
  }
}
