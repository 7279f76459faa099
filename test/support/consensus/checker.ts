/**
 * Checks a run of the network. It never calls the code that it checks: it counts quorums by their definition,
 * and learns from the network, not from the core, what was signed.
 */
import type { Certificate, Evidence, Message, Signed, Statement } from '../../../consensus/types.ts'

export class ConsensusViolation extends Error {
  override readonly name = 'Violation'
}

export interface ConsensusChecker {
  /** A validator signs. An honest one must not contradict itself. */
  readonly signed: (signed: Signed, isHonest: boolean) => void
  /**
   * A message is sent. Everything in it must be signed by its author, because no adversary can forge
   * signatures.
   */
  readonly sent: (message: Message) => void
  /**
   * An honest validator finalises. Two thirds must have signed, and no validator may have finalised another
   * block.
   */
  readonly finalised: (validator: number, certificate: Certificate) => void
  /** Evidence must contain a contradiction and must never convict an honest validator. */
  readonly evidence: (evidence: Evidence, isHonest: (validator: number) => boolean) => void
}

/** Returns a statement as text, to compare it. */
export function textOf(statement: Statement): string {
  const { kind, height, round } = statement
  const claim = statement.kind === 'roundChange' ? statement.prepared : { round, blockId: statement.blockId }
  return [kind, height, round, claim?.round ?? '-', claim?.blockId ?? '-'].join('/')
}

export function createChecker(n: number): ConsensusChecker {
  const everSigned = new Set<string>()
  const slots = new Map<string, string>()
  const blocks = new Map<number, string>()
  const assertSigned = ({ statement, validator }: Signed): void => {
    const text = `${validator}:${textOf(statement)}`
    if (!everSigned.has(text)) throw new ConsensusViolation(`forged: ${text}`)
  }
  return {
    signed: ({ statement, validator }, isHonest) => {
      const text = textOf(statement)
      everSigned.add(`${validator}:${text}`)
      if (!isHonest) return
      const slot = `${validator}:${statement.kind}/${statement.height}/${statement.round}`
      const earlier = slots.get(slot)
      if (earlier !== undefined && earlier !== text) {
        throw new ConsensusViolation(
          `honest validator ${validator} contradicts itself: ${earlier} and ${text}`,
        )
      }
      slots.set(slot, text)
    },
    sent: (message) => {
      assertSigned(message.signed)
      if (message.kind === 'proposal') message.roundChanges.forEach(assertSigned)
      if (message.kind === 'proposal' || message.kind === 'roundChange')
        message.prepares.forEach(assertSigned)
    },
    finalised: (validator, { height, round, blockId, signatures }) => {
      const authors = new Set(signatures.map((signature) => signature.validator))
      if (authors.size * 3 < n * 2)
        throw new ConsensusViolation(`${authors.size} of ${n} finalised height ${height}`)
      for (const author of authors) {
        const statement = { kind: 'commit', height, round, blockId } as const
        assertSigned({ statement, validator: author, signature: new Uint8Array(64) })
      }
      const other = blocks.get(height)
      if (other !== undefined && other !== blockId) {
        throw new ConsensusViolation(`validator ${validator} finalised a second block at height ${height}`)
      }
      blocks.set(height, blockId)
    },
    evidence: ({ first, second }, isHonest) => {
      assertSigned(first)
      assertSigned(second)
      if (isHonest(first.validator))
        throw new ConsensusViolation(`honest validator ${first.validator} convicted`)
      if (first.validator !== second.validator || textOf(first.statement) === textOf(second.statement)) {
        throw new ConsensusViolation('evidence without a contradiction')
      }
    },
  }
}
