/** Blocks that contain only references to their transactions, and these transactions. */
import { unwrap } from '../../../core/base/result.ts'
import { buildWholeBlock } from '../../../core/ledger/blocks/build.ts'
import {
  decodeReferring,
  encodeReferring,
  type ReferringBlock,
} from '../../../core/ledger/blocks/compact-block.ts'
import type { WholeBlock } from '../../../core/ledger/blocks/whole-block.ts'
import type { Decoded } from '../../../core/ledger/transactions/decoded.ts'
import { aBallot, aChain, anOpenElection, beleniosOf, cast } from './ledger-builders.ts'
import { encodeWithId } from './plain-transactions.ts'

/** Creates a block with this many ballots, both whole and with references. */
export function aBlockOfBallots(voters: number): {
  readonly election: ReturnType<typeof beleniosOf>
  readonly whole: WholeBlock
  readonly referring: ReferringBlock
  readonly find: (id: string) => Decoded | undefined
} {
  const chain = aChain()
  const uuid = anOpenElection(chain, { voters })
  const election = beleniosOf(chain, uuid)
  const ballots = Array.from({ length: voters }, (_, voter) => encodeWithId(cast(aBallot(election, voter))))
  const time = chain.state.head.time + 50
  const inputs = { isVerified: () => true, ballots: new Map<string, never>() }
  const { block: whole } = buildWholeBlock(chain.state, ballots, time, inputs)
  const known = new Map(ballots.map((ballot) => [ballot.id, ballot]))
  return {
    election,
    whole,
    referring: unwrap(decodeReferring(encodeReferring(whole))),
    find: (id) => known.get(id),
  }
}
