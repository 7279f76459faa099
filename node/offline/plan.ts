/**
 * Decides how a damaged or restored home recovers. The decision is a pure function, so that all cases are in
 * one place. `advice.ts` puts it into words. The first goal is that the validator never contradicts a
 * statement that it signed. The second is that no final block is given up without the operator's consent.
 *
 * The "guards" are the WAL and the last-signed record. A "barrier" is a last-signed record that forbids
 * signing anything up to a given height. A validator is "lone" if its own files name no other.
 *
 * - If the last-signed record is lost but the WAL is sound, the exact record can be derived from the
 *   WAL (`safety/signed-slots.ts`).
 * - If the WAL is lost, the validator no longer knows which block it had prepared. Its next round change
 *   would have to name that block. So it must not sign again at any height where it may have voted, and a
 *   barrier ensures this. A validator signs only at the height after its last block, and it first stores that
 *   block durably. So the barrier goes at the database's height + 1, or at the height in a sound guard if
 *   that is higher. The other validators must finalise these heights.
 * - If they are no quorum, or both guards are lost, the home is marked as restored. Its node then finds the
 *   way back (`safety/signing-recovery.ts`).
 * - If the database is damaged, LevelDB recovers what it can. If the result is not a complete chain, the
 *   database is set aside, and the node fetches the chain from the network. A lone validator's chain is set
 *   aside only if another node has all of it, or if the operator says so.
 * - A lone validator is a quorum, so it can sign a second chain. It goes on by itself only if its guards show
 *   that its database has every final block. Otherwise it fetches later blocks from any node that has them,
 *   and then needs consent to give up the rest. The consent names the block. If all its live copies
 *   answer, its node does that by itself (`safety/rules.ts`).
 * - A home that has stopped with `key-in-use` is treated as a restored one.
 */
import { MAX_ROUND } from '../../consensus/limits.ts'
import { compareSlots, highestSlotOf, type SignedSlot } from '../../storage/last-signed.ts'
import { COMMIT_STEP, createSigningBarrier } from '../safety/signed-slots.ts'
import { canOthersFormQuorum } from '../safety/signing-recovery.ts'
import type { DatabaseCondition, DataConditions, GuardConditions } from './check-data.ts'
import type { KnownValidators } from './check-home.ts'
import type { FileDamage } from './check-keys.ts'
import type { OtherNode, RespondingNode } from './peer-heads.ts'

export interface KnownBackup {
  readonly place: string
  readonly height: number
}

/** All that is known about a home. */
export interface HomeState extends DataConditions {
  readonly members: KnownValidators
  /** The nodes that were asked, without this one. */
  readonly others: readonly OtherNode[]
  /** The answers of a lone validator's live copies, which are also among `others`. */
  readonly copies?: readonly OtherNode[]
  /** This node's own address, if another process answers there. */
  readonly runsAt?: string | undefined
  /** Whether a file outside `data/` shows that the node has had blocks. */
  readonly hasRun: boolean
  /** The newest backup that is known. */
  readonly backup?: KnownBackup | undefined
}

/** The operator's options of `psephos repair`. */
export interface RepairChoices {
  /** Consents to the loss of all blocks above this height, which `--confirm-block` names. */
  readonly giveUpAfter?: number | undefined
  /** States that another node has the right chain. */
  readonly fetch?: boolean | undefined
  /** A backup from which to take damaged files. */
  readonly backup?: string | undefined
}

export type RepairStep =
  | { readonly act: 'take-file'; readonly path: string }
  /** Sets a trustee's file aside. If it was a lasting record, the trustee then asks like a restored one. */
  | { readonly act: 'forget-record'; readonly path: string; readonly isLasting: boolean }
  | { readonly act: 'write-record'; readonly recorded: SignedSlot }
  /** Writes a new WAL and last-signed record, so that the validator signs nothing up to `height`. */
  | {
      readonly act: 'bar'
      readonly height: number
      readonly recorded: SignedSlot
      readonly isSilent: boolean
    }
  /** Marks the home as restored, and sets damaged guards aside. */
  | { readonly act: 'ask-others' }
  | { readonly act: 'mend-database' }
  | { readonly act: 'leave-chain' }
  /** Recovers a copy of the database, and ends the repair unless it has a complete chain up to `height`. */
  | { readonly act: 'try-on-copy'; readonly height: number }

export type RepairObstacle =
  | 'file-damaged'
  | 'key-in-use'
  | 'fork'
  | 'only-copy'
  /** Final blocks may be lost, and the operator has not consented. */
  | 'loss'
  /** The operator would go on from this chain, but another node has a later block. */
  | 'behind'

/**
 * The steps of a repair and what follows them, or the reason why the home cannot be repaired as requested. If
 * a crash interrupts the steps, the daemon afterwards either runs safely or refuses to start.
 */
export type RepairPlan =
  | {
      readonly ok: true
      readonly steps: readonly RepairStep[]
      readonly next: 'start' | 'repair' | 'catch-up'
      /** Set if the steps give up all blocks above the database. */
      readonly isLoss?: true
    }
  | { readonly ok: false; readonly obstacle: RepairObstacle }

const ASK_OTHERS: RepairStep = { act: 'ask-others' }

const createRefusedRepairPlan = (obstacle: RepairObstacle): RepairPlan => ({ ok: false, obstacle })
const createRepairPlan = (
  steps: readonly RepairStep[],
  next: 'start' | 'repair' | 'catch-up' = 'start',
): RepairPlan => ({
  ok: true,
  steps,
  next,
})

export function planRepair(state: HomeState, choices: RepairChoices = {}): RepairPlan {
  const lost = state.faults.filter(needsBackup)
  if (lost.length > 0 && choices.backup !== undefined)
    return createRepairPlan(
      lost.map(({ path }) => ({ act: 'take-file', path })),
      'repair',
    )
  if (lost.some(({ kind }) => kind === 'file')) return createRefusedRepairPlan('file-damaged')

  const plan = planDataFolderRepair(state, choices)
  if (!plan.ok) return plan

  const records = state.faults
    .filter((fault) => !needsBackup(fault))
    .map(
      ({ path, kind }): RepairStep => ({ act: 'forget-record', path, isLasting: kind === 'trustee-record' }),
    )
  const steps = [...records, ...plan.steps]
  if (lost.length === 0 || plan.next !== 'start') return { ...plan, steps }
  // A key may have been removed on purpose, so it does not hold up the other repairs.
  return steps.length === 0 ? createRefusedRepairPlan('file-damaged') : { ...plan, steps, next: 'repair' }
}

export function needsBackup({ kind }: FileDamage): boolean {
  return kind === 'file' || kind === 'missing-key'
}

function planDataFolderRepair(state: HomeState, choices: RepairChoices): RepairPlan {
  const { database, guards, members } = state
  if (state.runsAt !== undefined) return createRefusedRepairPlan('key-in-use')

  if (state.isKeyInUse) {
    const plan = planDataFolderRepair({ ...state, isKeyInUse: false, isRestored: true }, choices)
    if (!plan.ok || plan.steps[0]?.act === 'ask-others') return plan
    return { ...plan, steps: [ASK_OTHERS, ...plan.steps] }
  }

  if (findForkedNode(state) !== undefined) {
    const mark = guards === undefined ? [] : [ASK_OTHERS]
    return choices.fetch
      ? createRepairPlan([...mark, { act: 'leave-chain' }], 'catch-up')
      : createRefusedRepairPlan('fork')
  }

  if (members.isLone && database.is === 'damaged') return planLoneDatabaseRepair(state, choices)
  const mend: readonly RepairStep[] = database.is === 'damaged' ? [{ act: 'mend-database' }] : []
  return guards === undefined ? createRepairPlan(mend) : planValidatorRepair(state, guards, choices, mend)
}

/** Plans for a validator on the right chain. `mend` has the steps that its database needs. */
function planValidatorRepair(
  state: HomeState,
  guards: GuardConditions,
  choices: RepairChoices,
  mend: readonly RepairStep[],
): RepairPlan {
  const { database, members, isRestored } = state
  const ahead = findNodeAhead(state)
  const wouldGoOn = choices.giveUpAfter !== undefined
  if (ahead !== undefined && wouldGoOn) return createRefusedRepairPlan('behind')
  if (ahead !== undefined && members.isLone) {
    const isCovered = areSigningGuardsSound(database, guards) && walHeightOf(guards) >= ahead.height
    const next = canCopiesRestore(state) ? 'start' : 'catch-up'
    return createRepairPlan(isCovered || isRestored ? [] : [ASK_OTHERS], next)
  }
  if (isRestored && !wouldGoOn && canCopiesRestore(state)) return createRepairPlan([])

  const mayLose = members.isLone
    ? (inferMaxFinalHeight(state) ?? Number.POSITIVE_INFINITY) > databaseHeightOf(database)
    : isRestored && wouldGoOn && !canOthersFormQuorum(members.count) && database.is === 'sound'
  if (mayLose) return planBlockLoss(state, guards, choices)
  return createRepairPlan([...planSigningGuardsRepair(state, guards), ...mend])
}

/** Whether all live copies answer, and one of them has every block that is known to exist. */
export function canCopiesRestore(state: HomeState): boolean {
  const { copies = [], database, backup } = state
  const known = Math.max(databaseHeightOf(database), findNodeAhead(state)?.height ?? 0, backup?.height ?? 0)
  const highest = findHighestNode(copies, 'same-chain')?.height ?? -1
  return highest >= known && copies.every(({ is }) => is === 'same-chain')
}

/** Plans for a lone validator's damaged database. The next repair sees how much of the chain is left. */
function planLoneDatabaseRepair(state: HomeState, choices: RepairChoices): RepairPlan {
  const reached = inferMaxFinalHeight(state)
  const height = Math.max(1, reached ?? 0)
  const whole = findNodeAhead({
    ...state,
    others: state.others.filter((node) => !('height' in node && node.lacksHistory)),
  })
  const hasCopy = choices.fetch || (reached !== undefined && (whole?.height ?? 0) >= height)
  if (!hasCopy) return createRepairPlan([{ act: 'try-on-copy', height }, { act: 'mend-database' }], 'repair')

  // Without its database and without a guard, the home would look new, and sign block 1 again.
  const isUnguarded = state.guards !== undefined && !state.isRestored && !reached
  const mark = isUnguarded ? [ASK_OTHERS] : []
  return createRepairPlan([...mark, { act: 'mend-database' }], 'repair')
}

function planBlockLoss(state: HomeState, guards: GuardConditions, choices: RepairChoices): RepairPlan {
  const height = databaseHeightOf(state.database)
  if (choices.giveUpAfter !== height) return createRefusedRepairPlan('loss')

  // A record of the lost blocks would keep the validator from ever signing again.
  const isRecordAhead = (inferGuardedHeight(state.database, guards) ?? 0) > height
  const step = planSigningBarrier(height, isRecordAhead ? undefined : lastSignedSlotOf(guards))
  return { ok: true, steps: [step], next: 'start', isLoss: true }
}

function planSigningGuardsRepair(state: HomeState, guards: GuardConditions): readonly RepairStep[] {
  const { database, members, isRestored, hasRun } = state
  const { journal, lastSigned } = guards

  if (isRestored) return []
  if (isNewHome(database, guards)) return hasRun ? [ASK_OTHERS] : []
  if (areSigningGuardsSound(database, guards)) return []
  if (journal.is === 'sound' && !isWalOutdated(database, guards) && journal.implies !== undefined)
    return [{ act: 'write-record', recorded: journal.implies }]

  // A lone validator gets here only with a sound database (`planLoneDatabaseRepair`).
  if (members.isLone) return [planSigningBarrier(databaseHeightOf(database), lastSignedSlotOf(guards))]

  // A WAL below the chain's height does not show what the validator signed at later heights.
  const knowsHeight =
    walHeightOf(guards) >= Math.max(1, databaseHeightOf(database)) || lastSigned.is === 'sound'
  if (!knowsHeight || !canOthersFormQuorum(members.count)) return [ASK_OTHERS]

  const next = database.is === 'sound' ? database.height + 1 : 0
  const height = Math.max(walHeightOf(guards), lastSignedSlotOf(guards)?.slot.height ?? 0, next)
  return [planSigningBarrier(height, lastSignedSlotOf(guards))]
}

/** Returns the step that bars all heights up to this one. It keeps a later last-signed record. */
function planSigningBarrier(height: number, known: SignedSlot | undefined): RepairStep {
  const barrier = createSigningBarrier(height)
  const recorded = known !== undefined && compareSlots(known.slot, barrier.slot) > 0 ? known : barrier
  return { act: 'bar', height, recorded, isSilent: recorded === barrier }
}

/** Returns the node with the highest block above this home's chain, if there is one. */
export function findNodeAhead({ others, database }: HomeState): RespondingNode | undefined {
  const highest = findHighestNode(others, 'same-chain')
  return highest !== undefined && highest.height > databaseHeightOf(database) ? highest : undefined
}

/**
 * Returns a node that has another chain. Former validators can sign a false chain. So if this validator is not
 * lone and another node has its last block, only the nodes of present validators count.
 */
export function findForkedNode({ others, database, members }: HomeState): RespondingNode | undefined {
  const isBacked =
    !members.isLone && (findHighestNode(others, 'same-chain')?.height ?? -1) >= databaseHeightOf(database)
  const counting = others.filter(({ address }) => !isBacked || members.addresses.includes(address))
  return findHighestNode(counting, 'other-chain')
}

function findHighestNode(others: readonly OtherNode[], is: RespondingNode['is']): RespondingNode | undefined {
  return others
    .filter((node): node is RespondingNode => node.is === is)
    .sort((a, b) => b.height - a.height)[0]
}

/** Returns the last block that a lone validator may have made final, or undefined if the home cannot tell. */
function inferMaxFinalHeight({ database, guards, isRestored, hasRun }: HomeState): number | undefined {
  if (guards === undefined || isRestored) return undefined
  if (isNewHome(database, guards)) return hasRun ? undefined : 0
  return inferGuardedHeight(database, guards)
}

/** Returns the height that a lone validator's chain needs by its guards; undefined if both are lost. */
export function inferGuardedHeight(database: DatabaseCondition, guards: GuardConditions): number | undefined {
  const { journal, lastSigned } = guards
  const isJournalSound = journal.is === 'sound' && !isWalOutdated(database, guards)
  if (lastSigned.is !== 'sound' && !isJournalSound) return undefined

  // A validator stores a block before it begins the next height.
  const stored = Math.max(0, walHeightOf(guards) - 1)
  const recorded = lastSignedSlotOf(guards)
  if (recorded === undefined) return stored

  // It signs a commit before it stores the block. After a kill in between, its WAL gives the same block.
  const { slot } = recorded
  const implied = isJournalSound ? journal.implies?.slot : undefined
  const isReplayed = slot.round !== MAX_ROUND && implied !== undefined && compareSlots(implied, slot) >= 0
  const mayHaveCommitted = highestSlotOf(recorded).step === COMMIT_STEP
  return Math.max(stored, mayHaveCommitted && !isReplayed ? slot.height : slot.height - 1)
}

export function databaseHeightOf(database: DatabaseCondition): number {
  return database.is === 'sound' ? database.height : 0
}

function walHeightOf({ journal }: GuardConditions): number {
  return 'height' in journal ? (journal.height ?? 0) : 0
}

function lastSignedSlotOf({ lastSigned }: GuardConditions): SignedSlot | undefined {
  return lastSigned.is === 'sound' ? lastSigned.recorded : undefined
}

/** Whether a daemon can start with these guards as they are. */
export function areSigningGuardsSound(database: DatabaseCondition, guards: GuardConditions): boolean {
  return guards.journal.is === 'sound' && guards.lastSigned.is === 'sound' && !isWalOutdated(database, guards)
}

/** Whether `data/` looks as if no node had ever run in it. `prepareDoubleSignGuards` lets such a home start. */
export function isNewHome(database: DatabaseCondition, { journal, lastSigned }: GuardConditions): boolean {
  const isJournalNew = journal.is === 'missing' || (journal.is === 'sound' && journal.height === 0)
  const isRecordNew =
    lastSigned.is === 'missing' || (lastSigned.is === 'sound' && lastSigned.recorded === undefined)
  return database.is === 'sound' && database.height === 0 && isJournalNew && isRecordNew
}

/**
 * Whether an undamaged WAL is outdated, for example because it comes from an older backup.
 *
 * A validator always moves its WAL to a height before it signs at that height. So the WAL is outdated
 * if the last-signed record is at a higher height.
 *
 * A WAL may also be behind the chain. If the last-signed record is sound, this is harmless, because the
 * node begins a new WAL. If the record is lost, such a WAL counts as outdated, even though the node
 * may only have been an observer at the later heights.
 */
function isWalOutdated(database: DatabaseCondition, { journal, lastSigned }: GuardConditions): boolean {
  if (journal.is !== 'sound') return false
  if (lastSigned.is === 'sound') return (lastSigned.recorded?.slot.height ?? 0) > journal.height
  return journal.height < databaseHeightOf(database)
}
