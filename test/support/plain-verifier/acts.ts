/**
 * What the signed transactions of an election add up to ("Steps", "A roll", "Paper beside electronic
 * ballots").
 */
import { demand, demandSame, type Hex, hash as hashOf } from './basics.ts'
import { provisionsOf } from './provisions.ts'
import { DRAFT, type PlainPaperTotals, type PlainRecord } from './record.ts'
import type { PlainSetupElection } from './setup.ts'
import type { PlainAct } from './transactions.ts'

const WRONG_STEP = 'a transaction is signed for another step'

/** Stands in a list of acts where a registrar retracts its signature under a roll, or hands over its seat. */
export const ROLL_RETRACTION = -1
export const SUCCESSION = -2

export const ofKind = (acts: readonly PlainAct[], kind: number): PlainAct[] =>
  acts.filter((act) => act.kind === kind)

/**
 * Checks that the administrator signed the draft, and that enough registrars signed the roll, each in its
 * step. Returns the places of the spares that they signed.
 */
export function checkDraftAndRoll(record: PlainRecord, acts: readonly PlainAct[]): readonly number[] {
  const drafts = ofKind(acts, 1).map(({ draft }) => DRAFT.root(draft!))
  demandSame(drafts, [DRAFT.root(record.draft)], 'the administrator did not sign the draft')
  const companion = record.annex?.[0]?.companion[0]?.text
  const named = /(?:^|\n\n)Companion: ([0-9a-f]{64})$/.exec(record.draft.description)?.[1]
  demand(named === (companion && hashOf(companion)), 'the description names another companion')
  const { registrars, registrarThreshold } = record.draft
  const [rollSteps, signatureSteps] = [registrars.map(() => 0), registrars.map(() => 0)]
  const rolls = new Map<number, { hash: Hex; missing: number; signers: Set<number> }>()
  const { maker = false } = provisionsOf(record)
  // All signatures lapse with that of a maker, which has seat 0.
  const withdraw = (registrar: number): void => {
    for (const { signers } of rolls.values())
      if (maker && registrar === 0) signers.clear()
      else signers.delete(registrar)
  }
  const acceptedAt = acts.findLastIndex(({ kind }) => kind === 4)
  for (const [i, { kind, seat: registrar, step, rollHash, count }] of acts.entries()) {
    const own = rolls.get(registrar)
    if (kind === 3 && own && own.hash === rollHash) {
      demand(step === rollSteps[registrar]! - 1, WRONG_STEP)
      own.missing--
    } else if (kind === 3) {
      demand(step === rollSteps[registrar]!++, WRONG_STEP)
      if (own) signatureSteps[registrar]!++
      rolls.set(registrar, { hash: rollHash!, missing: count! - 1, signers: new Set() })
    } else if (kind === 4) {
      demand(step === signatureSteps[registrar]!++, WRONG_STEP)
      const roll = [...rolls.values()].find(({ hash, missing }) => hash === rollHash && missing === 0)
      demand(roll, 'a registrar signed a roll that is not complete')
      withdraw(registrar)
      demand(!maker || registrar === 0 || roll.signers.has(0), 'a registrar signed before the maker')
      roll.signers.add(registrar)
    } else if (kind === ROLL_RETRACTION || kind === SUCCESSION) {
      demand(signatureSteps[registrar]!++ === step || kind === SUCCESSION, WRONG_STEP)
      if (i > acceptedAt) continue
      withdraw(registrar)
      if (kind === SUCCESSION) rolls.delete(registrar)
    }
  }
  const signatures = ofKind(acts, 4)
  const spares = signatures.at(-1)?.spares ?? []
  demand(
    !maker || ofKind(acts, 3).every(({ seat }) => seat === 0),
    'another registrar than the maker published a roll',
  )
  demand(
    signatures.every(({ fingerprint }) => (fingerprint !== undefined) === maker),
    'a signature must name a register exactly if the draft names a maker',
  )
  const termsOf = (act?: PlainAct): string => `${act?.spares ?? []} ${act?.fingerprint}`
  const agrees = (signer: number): boolean =>
    termsOf(signatures.findLast(({ seat }) => seat === signer)) === termsOf(signatures.at(-1))
  demand(
    [...rolls.values()].some(
      ({ hash, signers }) =>
        hash === record.roll[0]?.hash && [...signers].filter(agrees).length >= registrarThreshold,
    ),
    'too few registrars signed the roll',
  )
  const kept = record.safeguards[0]!
  demandSame([kept.rollSteps, kept.signatureSteps], [rollSteps, signatureSteps], 'the record has other steps')
  return spares
}

/**
 * Checks that the trustees signed their shuffles and factor proofs, and that the steps of their parts rise.
 */
export function checkTrusteesActs(
  record: PlainRecord,
  { owners }: PlainSetupElection,
  acts: readonly PlainAct[],
): void {
  const steps = new Map<Hex, number>()
  for (const { author, index, step } of ofKind(acts, 18)) {
    // A silent turn also raises the step, and leaves no transaction.
    const last = steps.get(author) ?? -1
    demand(index === 0 ? step > last : step === last, WRONG_STEP)
    steps.set(author, step)
  }
  const by = (owner: number) => acts.filter(({ author }) => author === owners[owner - 1]?.signer)
  const { shuffleSteps, factorProofs } = record.safeguards[0]!
  for (const { owner, hash, signature } of record.mixing[0]?.shuffles ?? []) {
    const last = by(owner).find((act) => act.signature === signature && act.hash === hash)
    demand(last, `trustee ${owner} did not sign its shuffle`)
    demand(last.step === shuffleSteps.find((each) => each.owner === owner)?.step, WRONG_STEP)
  }
  for (const { owner, proof } of factorProofs) {
    const signed = by(owner).flatMap(({ factorProof }) => factorProof ?? [])
    demand(signed.includes(proof), `trustee ${owner} did not sign its factor proof`)
  }
}

const isSame = (one?: PlainPaperTotals, other?: PlainPaperTotals) =>
  JSON.stringify(one) === JSON.stringify(other)

/** Returns the totals on paper that the registrars' statements of protocol version 4 agree on. */
export function statedTotals(record: PlainRecord, acts: readonly PlainAct[]): PlainPaperTotals | undefined {
  const last = new Map<Hex, PlainAct>()
  let used = new Map<Hex, PlainAct>()
  let agreed: PlainPaperTotals | undefined
  for (const act of ofKind(acts, 17)) {
    demand(act.number! > (last.get(act.author)?.number ?? 0), 'paper totals are stale')
    last.set(act.author, act)
    const agreeing = [...last.values()].filter(
      (each) => used.get(each.author) !== each && isSame(each.totals, act.totals),
    )
    if (isSame(agreed, act.totals) || agreeing.length < record.draft.registrarThreshold) continue
    agreed = act.totals
    used = new Map(last)
  }
  return agreed
}

/** Checks that the record has the totals on paper that the registrars agreed on. */
export function checkTotals(record: PlainRecord, agreed: PlainPaperTotals | undefined): void {
  const kept = record.safeguards[0]!.agreement[0]?.totals
  const details = record.annex?.[0]?.details.at(-1)?.[0]
  demand(
    isSame(agreed, kept && { ...kept, ...(details && { details }) }),
    'the registrars did not agree on the paper totals',
  )
}
