/**
 * Punctual ballots [T5]: a correct proposer does not close the election without a ballot that a correct node
 * accepted a second before the closing.
 *
 * The promise needs a sound network and clocks that were never set wrong. The ballot's node and the proposer must
 * have run since the ballot was cast, because a mempool does not survive its process. The promise ends when a block
 * from before the closing is too old for round 1 [T2].
 */
import type { CreateSimulationChecker, Happening } from '../types.ts'
import { Attendance } from './attendance.ts'
import { BALLOT, readBlock } from './blocks.ts'
import { hex, sha256 } from './ssz.ts'
import { readCertificate, readEnvelope } from './wire.ts'

/** How long before the closing a ballot must be cast. Gossip and the skew of clocks use up this time. */
const PUNCTUAL_MS = 1000

export const punctualBallots: CreateSimulationChecker = (facts, convict) => {
  const { closesAt } = facts.election
  const attendance = new Attendance(facts)
  /** By the hash of the ballot's transaction. */
  const punctual = new Map<string, Happening & { readonly type: 'cast' }>()
  const final = new Set<string>()
  /** The correct validator that built a block, by the block's id. */
  const builders = new Map<string, string>()
  let isOver = false

  function judgeBlock({ block, certificate, atMs }: Happening & { readonly type: 'committed' }): void {
    const { time, transactions } = readBlock(block)
    for (const transaction of transactions) if (transaction[0] === BALLOT) final.add(hex(sha256(transaction)))
    if (time < closesAt) return
    isOver = true

    const builder = builders.get(readCertificate(certificate).block)
    if (builder === undefined || atMs + facts.maxSkewMs >= closesAt + facts.maxDelayMs(1)) return
    for (const [name, { seat, ballot, atMs: castAt }] of punctual) {
      if (final.has(name) || ![seat, builder].every((node) => attendance.hasAttendedSince(node, castAt)))
        continue
      const cast = `${ballot.id.slice(0, 16)}, cast ${closesAt - castAt} ms before the closing`
      convict(`${builder} closes the election without the ballot ${cast}`)
    }
  }

  return {
    observe: (happening) => {
      if (isOver) return
      attendance.observe(happening)
      switch (happening.type) {
        case 'clock':
          isOver = true
          return
        case 'cast':
          if (happening.outcome === 'accepted' && happening.atMs <= closesAt - PUNCTUAL_MS)
            punctual.set(hex(sha256(happening.ballot.bytes)), happening)
          return
        case 'said': {
          const { vote, prepares } = readEnvelope(happening.payload)
          if (vote.said.kind === 'proposal' && prepares.length === 0)
            builders.set(vote.said.block!, happening.seat)
          return
        }
        case 'committed':
          return judgeBlock(happening)
      }
    },
  }
}
