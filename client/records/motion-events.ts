/**
 * Derives the events of motions and of moved validators from the certified governance. The state forgets a motion
 * when it ends, and keeps only a validator's last addresses. So a late listener gets fewer of these events than
 * one that follows live, and `lapsed` comes from a comparison of two reads. An event that two listeners both get
 * has the same place, because its rank follows from its content.
 */
import { equalBytes, toHex, utf8 } from '../../core/base/bytes.ts'
import { sha256 } from '../../core/crypto/hash.ts'
import { lastChance } from '../../core/ledger/governance/governance.ts'
import { type Amendment, changesValidators, SETTLED_AHEAD } from '../../core/ledger/state/amendments.ts'
import type { OpenMotion } from '../../core/ledger/state/governance-ssz.ts'
import { encodeMeasure, type Measure } from '../../core/ledger/state/measure.ts'
import type { NetworkEvent } from '../api.ts'
import { summariseMeasure } from '../governance/measure-summary.ts'
import { certifiedGenesis } from '../queries/offices.ts'
import type { CertifiedGenesis, CertifiedGovernance, TrustRoot } from '../types.ts'

type Unsent<Event> = Event extends unknown ? Omit<Event, 'time' | 'cursor'> : never
export type UnsentEvent = Unsent<NetworkEvent>

/** An event with the height of its block, and its rank among the network's events of that block. */
export interface MotionEvent {
  readonly event: UnsentEvent
  readonly height: number
  readonly rank: number
}

/** Their order within a block. Cursors contain ranks, so never alter it, or the number of digits. */
const TYPES = ['proposed', 'decided', 'lapsed', 'moved']
const RANK_HEX_DIGITS = 11

/** Lists the events that `now` shows, and what has lapsed since the earlier read `before`. */
export function listMotionEvents(
  { genesis, networkId }: TrustRoot,
  now: CertifiedGovernance,
  before: CertifiedGovernance = now,
): readonly MotionEvent[] {
  const offices = certifiedGenesis(genesis, now)
  const subject = toHex(networkId)
  const describe = (measure: Measure, height: number) => ({
    subject,
    measure: summariseMeasure(measure, offices, height),
  })

  const proposed = now.governance.motions.map(({ id, height, measure, approvals }) => {
    const proposer = offices.nameOf('validator', now.keys[approvals[0]!]!, height) ?? ''
    return rankAt(height, { type: 'proposed', ...describe(measure, height), motion: toHex(id), proposer })
  })
  const decisions = listDecisions(now).map(({ measure, decided }) =>
    rankAt(decided, { type: 'decided', ...describe(measure, decided) }),
  )
  const moves = now.amendments.flatMap(({ measure, decided }) => {
    if (measure.kind !== 'addresses') return []
    const { validator, addresses } = measure
    const name = offices.nameOf('validator', validator, decided) ?? ''
    return rankAt(decided, { type: 'moved', subject: toHex(validator), name, addresses })
  })

  const lapsedMotions = listLapsedMotions(before, now).map(({ id, height, measure }) =>
    rankAt(findMotionEnd(measure, offices, before, now), {
      type: 'lapsed',
      ...describe(measure, height),
      motion: toHex(id),
    }),
  )
  const lapsedDecisions = listLapsedDecisions(before, now).map(({ measure, decided }) =>
    rankAt(findDecisionEnd(measure, before, now), { type: 'lapsed', ...describe(measure, decided) }),
  )
  return [...proposed, ...decisions, ...moves, ...lapsedMotions, ...lapsedDecisions]
}

function rankAt(height: number, event: UnsentEvent): MotionEvent {
  const hash = toHex(sha256(utf8(JSON.stringify(event)))).slice(0, RANK_HEX_DIGITS)
  return { event, height, rank: Number.parseInt(`${TYPES.indexOf(event.type) + 1}${hash}`, 16) }
}

interface Decision {
  readonly measure: Measure
  readonly decided: number
}

/** Lists the decisions above a height that the state still has. */
function listDecisions({ amendments, governance }: CertifiedGovernance, above = 0): readonly Decision[] {
  const decisions: Decision[] = amendments.filter(({ measure }) => measure.kind !== 'addresses')
  if (governance.upgrade !== undefined) {
    const { version, from, decided } = governance.upgrade
    decisions.push({ measure: { kind: 'upgrade', version, from }, decided })
  }
  return decisions.filter(({ decided }) => decided > above)
}

/** Whether two measures differ at most in their heights, which an acceptance can move. */
function isSameChange(a: Measure, b: Measure): boolean {
  const encode = (measure: Measure): Uint8Array =>
    encodeMeasure(
      measure.kind === 'offices'
        ? { kind: measure.kind, changes: measure.changes, from: 0 }
        : { ...measure, from: 0 },
    )
  return equalBytes(encode(a), encode(b))
}

/** Lists the motions that have ended, and whose change was not decided. */
function listLapsedMotions(before: CertifiedGovernance, now: CertifiedGovernance): readonly OpenMotion[] {
  const { motions, version } = now.governance
  const decisions = listDecisions(now, before.height)
  return before.governance.motions.filter(
    ({ id, measure }) =>
      !motions.some((open) => equalBytes(open.id, id)) &&
      !decisions.some((decision) => isSameChange(decision.measure, measure)) &&
      !(measure.kind === 'upgrade' && measure.version <= version),
  )
}

/** Lists the decisions that were overtaken, or whose new validator has not accepted its seat. */
function listLapsedDecisions(before: CertifiedGovernance, now: CertifiedGovernance): readonly Amendment[] {
  return before.amendments.filter(
    ({ measure, decided }) =>
      measure.kind !== 'addresses' &&
      measure.from > before.height &&
      !now.amendments.some((kept) => kept.decided === decided && isSameChange(kept.measure, measure)),
  )
}

/** Returns the height at which a motion has ended, by the rules G2, G3 and G6 of the ledger's governance. */
function findMotionEnd(
  measure: Measure,
  offices: CertifiedGenesis,
  before: CertifiedGovernance,
  now: CertifiedGovernance,
): number {
  const newSets = now.amendments
    .filter((amendment) => amendment.isAccepted && changesValidators(amendment.measure))
    .map((amendment) => amendment.measure.from)
  const decisions = listDecisions(now).map(({ decided }) => decided)
  return firstBetween([lastChance(offices.next, measure) + 1, ...newSets, ...decisions], before, now)
}

/** Returns the height at which the ledger has dropped a decision. */
function findDecisionEnd(measure: Measure, before: CertifiedGovernance, now: CertifiedGovernance): number {
  const decisions = listDecisions(now).map(({ decided }) => decided)
  return firstBetween([measure.from - SETTLED_AHEAD + 1, ...decisions], before, now)
}

function firstBetween(
  heights: readonly number[],
  before: CertifiedGovernance,
  now: CertifiedGovernance,
): number {
  return Math.min(now.height, ...heights.filter((height) => height > before.height))
}
