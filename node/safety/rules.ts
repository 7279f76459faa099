/**
 * Decides whether a node may sign, and whether its trustee may decrypt. `decide` is a pure function, like
 * `consensus/step.ts`: `safety.ts` and `decryption-gate.ts` collect the facts, and carry out the answer.
 * README.md has the fault model.
 *
 * Every start is a recovery, because the disk may have been put back to an earlier moment. Each rule names
 * one thing that the node waits for. Only `answers`, `patience` and `missing-validator` give up on a
 * validator.
 */
import { MAX_ROUND } from '../../consensus/limits.ts'
import { quorum } from '../../consensus/quorum.ts'
import { listText } from '../../core/base/text.ts'
import type { SigningSlot } from '../../storage/types.ts'
import { START_WAIT_MS } from '../block-sync/limits.ts'
import { type ClockDoubt, type ClockEvidence, findClockDoubt } from './clock-rule.ts'
import { BLOCK_PATIENCE_MS, COUNT_PATIENCE_MS, MAX_UNEXPLAINED_GROWTHS, OVERDUE_MS } from './limits.ts'
import type { VotingStart } from './restored-home.ts'
import { COMMIT_STEP } from './signed-slots.ts'
import { canOthersFormQuorum, planVotingAfterBlock, planVotingAfterProof } from './signing-recovery.ts'
import type { MarkCause, WaitingDecryption } from './trustee-decryptions.ts'
import type { LiveCopy } from './witnesses.ts'

export interface OtherValidator {
  readonly name: string
  /**
   * Whether its last block is in this node's chain. Undefined until it has answered, and they are compared.
   */
  readonly isOnChain: boolean | undefined
  /** The height that it has signed for this node's recovery. */
  readonly height: number | undefined
}

export interface NodeFacts {
  /** The last block, and whether the node has all blocks that it knows of. */
  readonly height: number
  readonly isCaughtUp: boolean
  /** Whether the node has a validator's key that has not signed in this run. */
  readonly isStarting: boolean
  /**
   * `new`: it has never signed. `unclean`: its last run did not end with a shutdown, as in a snapshot.
   * `unchecked`: it was unclean, and has gone on without a validator.
   */
  readonly disk: 'new' | 'clean' | 'unclean' | 'unchecked' | 'restored'
  /**
   * Whether the WAL forbids a vote at the next height, and the height at which it listens for a twin, or 0.
   */
  readonly isBarred: boolean
  readonly silentHeight: number
  /** The last slots in which this key is known to have signed. */
  readonly signed: readonly SigningSlot[]
  readonly isOnlyValidator: boolean
  readonly others: readonly OtherValidator[]
  /** The lowest head that a peer has named, from the silent height on. */
  readonly lowestHead: number
  /** Whether a witness has run since before this node's last run ended, and its last block is here. */
  readonly hasLastingWitness: boolean
  readonly hasUncheckedWitness: boolean
  readonly copies: readonly LiveCopy[]
  /** The addresses of the copies for which this or an earlier run has last waited. */
  readonly awaitedCopies: readonly string[]
  /** Whether the operator has confirmed the last block. */
  readonly hasConsent: boolean
  /** Whether this run has marked the trustee, after any consent. */
  readonly isMarked: boolean
  /** Undefined if the node believes its clock. */
  readonly clock: ClockEvidence | undefined
  /** The time of the last block that the disk had at the start. */
  readonly diskTime: number
  /** The time since the start, since the last block, and since the first answer of a peer. */
  readonly runMs: number
  readonly stallMs: number
  readonly answeredMs: number | undefined
  /** How long the chain has stood still while the rule `twin` waited, and how often it has grown. */
  readonly standstill: { readonly ms: number; readonly growths: number }
  readonly timing: { readonly heartbeatMs: number; readonly roundTimeoutMs: number; readonly idleMs: number }
}

/** The facts about a tally or a batch of tickets that this machine has verified. */
export interface CountFacts {
  /** By this machine's clock: the time until the closing, and since the earliest closing of the draft. */
  readonly closesInMs?: number
  readonly closableMs: number
  /** The time of the block with the draft. */
  readonly draftedAt: number
  /** How long the count can wait without a risk of missing its deadline. */
  readonly spareMs: number
  /** The tally of this election that the trustee has decrypted before. */
  readonly decrypted?: 'this' | 'another' | undefined
  /** Whether a count may have begun before the trustee's mark, and the operator has not denied that. */
  readonly isBeforeMark: boolean
  readonly hasFewVoters?: boolean
  /** Whether the count is a disclosure that the registrars have not accepted. */
  readonly isDisclosure?: boolean
  /** Whether the trustee has only the validators' word that a registrar has a successor. */
  readonly hasSuccessors?: boolean
  readonly isAllowed: boolean
}

/** Without `count`, the question is whether to sign. A trustee that runs alone has no `node`. */
export interface Facts {
  readonly node?: NodeFacts
  readonly count?: CountFacts
  /** The chain's height when the trustee first wanted this count, and the time since then. */
  readonly wanted?: { readonly height: number; readonly ms: number }
}

export type Step =
  | { readonly type: 'mark'; readonly cause: MarkCause }
  | { readonly type: 'unlock'; readonly start: VotingStart }
  | { readonly type: 'lock' | 'stop' }

interface Finding {
  /** Says why the validator has no vote. Absent if the wait is a usual part of a start. */
  readonly text?: string | undefined
  /** Whether the operator is asked to end the wait: by `repair --confirm-block`, or by `trustee allow`. */
  readonly asks?: boolean
  /** When the wait ends by itself. */
  readonly leftMs?: number
  readonly missing?: readonly string[]
  readonly doubt?: ClockDoubt
  /** Whether only the vote waits. The trustee then follows a chain that other validators certify. */
  readonly isVoteOnly?: boolean
  /** The step that ends the wait. It is due once no earlier rule waits. */
  readonly step?: Step | undefined
}

export interface Wait extends Finding {
  readonly rule: RuleName
}

export interface Answer {
  /** `follow`: the node may do all but vote. */
  readonly verdict: 'sign' | 'decrypt' | 'follow' | 'wait'
  /** In the order of the rules. */
  readonly waits: readonly Wait[]
}

const NODE_RULES: readonly (readonly [RuleName, (node: NodeFacts) => Finding | false])[] = [
  ['mark', markTrustee],
  ['blocks', ({ isCaughtUp }) => !isCaughtUp && {}],
  ['copies', awaitCopies],
  ['twin', awaitStandstill],
  ['recovery', awaitProof],
  ['barred', awaitPassedHeights],
  ['answers', awaitAnswers],
  ['patience', awaitMissingValidators],
  ['clock', awaitClock],
]

/**
 * The rules that ask the operator are named as the reasons in `trustee/waiting.json`. The gravest is first.
 */
const COUNT_RULES: readonly (readonly [RuleName, (count: CountFacts, facts: Facts) => Finding | false])[] = [
  ['closing', ({ closesInMs = 0 }) => closesInMs > 0 && { leftMs: closesInMs }],
  ['second-tally', ({ decrypted }) => decrypted === 'another' && {}],
  ['restored', (count) => count.isBeforeMark && askPermission(count)],
  ['no-copy', awaitCopiedTally],
  ['missing-validator', delayCount],
  ['few-voters', (count) => count.hasFewVoters === true && askPermission(count)],
  ['weights', (count) => count.isDisclosure === true && askPermission(count)],
  ['successors', (count) => count.hasSuccessors === true && askPermission(count)],
]

export type RuleName =
  | ('mark' | 'blocks' | 'copies' | 'twin' | 'recovery' | 'barred' | 'answers' | 'patience' | 'clock')
  | ('closing' | 'second-tally' | Exclude<WaitingDecryption['reason'], 'earlier-release'>)

export function decide(facts: Facts): Answer {
  const { node, count } = facts
  const waits: Wait[] = []
  for (const [rule, find] of NODE_RULES) {
    const finding = node && find(node)
    if (finding) waits.push({ rule, ...finding })
  }
  for (const [rule, find] of COUNT_RULES) {
    const finding = count && find(count, facts)
    if (finding) waits.push({ rule, ...finding })
  }
  return summariseWaits(waits, facts)
}

/** Returns the answer that follows from these waits. */
export function summariseWaits(waits: readonly Wait[], { count }: Facts): Answer {
  if (waits.some(({ isVoteOnly }) => !isVoteOnly)) return { verdict: 'wait', waits }
  return { verdict: count ? 'decrypt' : waits.length > 0 ? 'follow' : 'sign', waits }
}

/** A validator that goes on without proof may have forgotten a count. So its trustee will ask first. */
function markTrustee(node: NodeFacts): Finding | false {
  const mark = (cause: MarkCause): Finding | false => !node.isMarked && { step: { type: 'mark', cause } }
  const hasCopies = node.isStarting && node.disk !== 'restored' && node.copies.length > 0
  if (node.hasConsent) return consentMarksTrustee(node) && mark(hasCopies ? 'without-copy' : 'restored')
  if (node.disk === 'restored' && node.isOnlyValidator) return mark('restored')
  const isDropped = (address: string): boolean => !node.copies.some((copy) => copy.address === address)
  if (node.isOnlyValidator && node.awaitedCopies.some(isDropped)) return mark('without-copy')
  return hasCopies && haveCopiesLagged(node) && mark('copy-behind')
}

/** A consent that only ends the patience leaves the count to the rule `missing-validator`. */
export function consentMarksTrustee({ isOnlyValidator, isBarred, disk }: NodeFacts): boolean {
  return isOnlyValidator || isBarred || disk === 'restored'
}

/**
 * The only validator waits for the blocks of all its copies. A consent gives up no block that a copy offers.
 */
function awaitCopies({ isStarting, copies, hasConsent }: NodeFacts): Finding | false {
  const awaited = copies.filter(({ height, isAhead, silentMs }) =>
    hasConsent ? isAhead && silentMs < OVERDUE_MS : isAhead || height === undefined,
  )
  if (!isStarting || awaited.length === 0) return false

  const faults = awaited
    .filter(({ hasOtherChain, silentMs }) => hasOtherChain || silentMs >= OVERDUE_MS)
    .map(({ peer, hasOtherChain }) => `${peer} ${hasOtherChain ? 'has another chain' : 'does not answer'}`)
  const text = `no vote until the live copy has confirmed that this disk is not an old one: ${listText(faults)}`
  return faults.length === 0 ? {} : { text, asks: true }
}

/**
 * A validator that every block needs cannot skip a height to listen for a twin. It waits for a standstill.
 */
function awaitStandstill(node: NodeFacts): Finding | false {
  if (node.disk !== 'restored' || node.hasConsent || canOthersFormQuorum(node.others.length + 1)) return false
  if (findProvedStart(node) === undefined) return false
  if (node.standstill.growths > MAX_UNEXPLAINED_GROWTHS) return { step: { type: 'stop' } }

  const { heartbeatMs, roundTimeoutMs, idleMs } = node.timing
  const blockMs = Math.max(heartbeatMs + roundTimeoutMs, idleMs)
  return node.standstill.ms < blockMs + roundTimeoutMs && { isVoteOnly: !node.isOnlyValidator }
}

/** A restored home votes only above all that it may have signed (`signing-recovery.ts`). */
function awaitProof(node: NodeFacts): Finding | false {
  const { disk, height, signed, others, copies, hasConsent, isOnlyValidator } = node
  if (disk !== 'restored') return false

  const isVoteOnly = !isOnlyValidator
  const start = findProvedStart(node) ?? (hasConsent ? planVotingAfterBlock(height, signed) : undefined)
  if (start !== undefined || awaitCopies(node)) {
    const text =
      'this home was restored: it votes again in a moment, unless another machine signs with its key'
    return { text, isVoteOnly, step: start && { type: 'unlock', start } }
  }

  if (copies.length > 0) {
    const has = findLostHeight(node) === undefined ? 'may have' : 'has'
    return { text: `this validator ${has} signed blocks that its live copy lacks`, asks: true }
  }
  const silent = others.filter((other) => other.height === undefined).map(({ name }) => name)
  const lack = isOnlyValidator
    ? 'no other validator can tell whether later blocks exist'
    : `needs the heights of ${Math.min(quorum(others.length + 1), others.length)} other validators that may ` +
      `vote: it has ${others.length - silent.length}, and none from ${listText(silent)}`
  return { text: `this home was restored, and ${lack}`, isVoteOnly, asks: isStalled(node, 0) }
}

/** If the validator may not vote at the next height and no block comes, a consent begins a recovery. */
function awaitPassedHeights(node: NodeFacts): Finding | false {
  if (node.disk === 'restored' || !node.isBarred) return false
  if (node.hasConsent) return { step: { type: 'lock' } }

  // The others may need a few rounds to pass a silent height.
  const usualMs = node.timing.heartbeatMs + (node.others.length + 1) * node.timing.roundTimeoutMs
  const text = 'this validator may have signed after its last block, and no block comes'
  return isStalled(node, usualMs) && { text, asks: true, isVoteOnly: true }
}

/**
 * One of several validators waits for a peer's last statement of it, and for that peer's blocks. It gives the
 * other validators a moment, too. After a silent height it asks again, because a twin would have voted there.
 */
function awaitAnswers(node: NodeFacts): Finding | false {
  const { disk, height, others, answeredMs = 0 } = node
  if (!node.isStarting || node.isOnlyValidator || disk === 'new') return false
  const isEarly = answeredMs < START_WAIT_MS && others.some(({ isOnChain }) => isOnChain === undefined)
  return (isEarly || (disk !== 'restored' && height >= node.silentHeight && height < node.lowestHead)) && {}
}

/** Several snapshots look like a power cut, and the missing validator may have the later blocks. */
function awaitMissingValidators(node: NodeFacts): Finding | false {
  const { disk, hasLastingWitness, hasConsent, answeredMs = 0 } = node
  const [missing, leftMs] = [listMissingValidators(node), BLOCK_PATIENCE_MS - answeredMs]
  if (disk !== 'unclean' || hasLastingWitness || hasConsent || missing.length === 0 || leftMs <= 0)
    return false
  if (answeredMs < START_WAIT_MS) return {}

  const text = `this node's last run ended uncleanly, so it waits for ${listText(missing)}, which may have later blocks`
  return { text, asks: true, leftMs, missing }
}

function awaitClock({ clock }: NodeFacts): Finding | false {
  const doubt = clock && findClockDoubt(clock)
  return doubt !== undefined && { doubt }
}

function askPermission({ decrypted, isAllowed }: CountFacts, details?: Finding): Finding | false {
  return decrypted !== 'this' && !isAllowed && { ...details, asks: true }
}

/** Without a copy of its blocks, an old disk could forget both a tally and the record of its decryption. */
function awaitCopiedTally(count: CountFacts, { node, wanted }: Facts): Finding | false {
  if (node === undefined || wanted === undefined || count.decrypted === 'this') return false
  if (node.copies.every(({ height = 0 }) => height >= wanted.height)) return false
  return wanted.ms < OVERDUE_MS ? {} : askPermission(count)
}

/**
 * A fork can be repaired, but a second count reveals votes for good. So a count has more patience. If a
 * missing validator turns up with another chain, the count waits for the operator as long as it can.
 */
function delayCount(count: CountFacts, { node }: Facts): Finding | false {
  const missing = node ? listMissingValidators(node) : []
  if (!node || missing.length === 0 || count.spareMs <= 0) return false
  // The clock may have gone back with the disk, so an election on that disk waits whenever it closes.
  if (count.draftedAt > node.diskTime && count.closableMs < node.runMs) return false

  if (node.others.some(({ isOnChain }) => isOnChain === false)) return askPermission(count, { missing })
  const leftMs = Math.min(COUNT_PATIENCE_MS - (node.answeredMs ?? 0), count.spareMs)
  return askPermission(count, { missing, leftMs })
}

/**
 * Lists the validators that could still show that this disk is an old one. A lasting witness would have shown
 * it, unless it has only heard a run that had itself gone on without them.
 */
export function listMissingValidators(node: NodeFacts): readonly string[] {
  if (node.disk !== 'unclean' && node.disk !== 'unchecked') return []
  if (node.hasLastingWitness && !node.hasUncheckedWitness) return []
  const isPatient = (node.answeredMs ?? 0) < COUNT_PATIENCE_MS
  return node.others
    .filter(({ isOnChain }) => isOnChain === false || (isPatient && !isOnChain))
    .map(({ name }) => name)
}

/** Returns the last block that is known to have been final, if the chain lacks it. */
export function findLostHeight({ height, signed, others, isOnlyValidator }: NodeFacts): number | undefined {
  const finals = signed.map((slot) => {
    if (isOnlyValidator) return slot.step === COMMIT_STEP ? slot.height : slot.height - 1
    return slot.height - (slot.round === MAX_ROUND ? 2 : 1)
  })
  const upTo = Math.max(...others.map((other) => other.height ?? 0), ...finals)
  return upTo > height ? upTo : undefined
}

/** Returns the start that the copies or the other validators prove. */
function findProvedStart(node: NodeFacts): VotingStart | undefined {
  if (node.copies.length === 0) return planVotingAfterProof(node)
  const isProved = findLostHeight(node) === undefined && !haveCopiesLagged(node)
  return isProved ? planVotingAfterBlock(node.height, node.signed) : undefined
}

function haveCopiesLagged({ copies }: NodeFacts): boolean {
  return copies.every(({ hasLagged }) => hasLagged)
}

/** Whether a barred validator's block is overdue. One of several first needs a peer, which may have it. */
function isStalled(node: NodeFacts, usualMs: number): boolean {
  const hasAsked = node.isOnlyValidator || node.answeredMs !== undefined
  return node.isCaughtUp && node.isBarred && hasAsked && node.stallMs >= usualMs + OVERDUE_MS
}
