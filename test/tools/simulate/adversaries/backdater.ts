/**
 * Keeps the election open for its friends (T30): it dates a block before the closing, puts a ballot into it
 * that was cast after the closing, and votes for such blocks of other backdaters. This works only if no
 * honest proposer has closed the election before. So from shortly before the closing on nobody hears anybody
 * for a while, and the backdater hopes to propose first when that ends. In everything else it does what a
 * correct validator does.
 */
import type { BlockId } from '../../../../consensus/types.ts'
import { decodeBlock } from '../../../../core/ledger/blocks/block.ts'
import type {
  AdversaryKind,
  CreateAdversary,
  Dice,
  Hands,
  Sending,
  SimulatedAdversary,
  SimulatedBallot,
} from '../types.ts'
import { Friends } from './friends.ts'
import { setBounded } from './recollection.ts'
import { idOf, type MessageWithBlock, read, readOwn, send, sign, votes, write } from './speech.ts'

/** The silence begins so long before the closing, and lasts so long after it. */
const SILENCE_BEFORE_MS = 300
const SILENCE_AFTER_MS = [9000, 13_000] as const
/** Backdated blocks that are remembered by the block of the puppet in whose place they stand. */
const MAX_KNOWN = 32

interface Forged {
  readonly id: BlockId
  readonly block: Uint8Array
}

export const backdater: AdversaryKind = {
  describe: 'dates blocks before the closing, and puts ballots into them that were cast after it',
  seatsPerIndex: 1,
  conspire: (dice: Dice): CreateAdversary => {
    const friends = new Friends()
    const silenceMs = dice.between(...SILENCE_AFTER_MS)
    let closesAt = Number.POSITIVE_INFINITY
    const create = (): SimulatedAdversary =>
      aBackdater(friends, (hands) => {
        closesAt = hands.closesAt
      })
    return Object.assign(create, {
      reaches: (_from: string, _to: string, atMs: number) =>
        atMs < closesAt - SILENCE_BEFORE_MS || atMs > closesAt + silenceMs,
    })
  },
}

function aBackdater(friends: Friends, look: (hands: Hands) => void): SimulatedAdversary {
  const forged = new Map<BlockId, Forged | undefined>()
  let ballot: SimulatedBallot | undefined
  const forge = async (block: Uint8Array, hands: Hands): Promise<Forged | undefined> => {
    const decoded = decodeBlock(block)
    if (!decoded.ok || decoded.value.header.time < hands.closesAt) return undefined
    ballot ??= hands.friendsBallot()
    const transactions = [...decoded.value.transactions, ballot.bytes]
    const other = await hands.forgedBlock(transactions, hands.closesAt - 1)
    const id = other && idOf(other)
    return other === undefined || id === undefined ? undefined : { id, block: other }
  }
  return {
    tick: (hands) => {
      look(hands)
      return []
    },
    hear: (_from, message, hands) => {
      const said = read(message)
      if (said !== undefined) friends.support(said, hands)
      return true
    },
    say: async (message, hands) => {
      const said = readOwn(message, hands)
      if (said === undefined || said.message.kind === 'roundChange') return [send(hands.others, message)]
      const { blockId } = said.message.signed.statement
      if (said.message.kind === 'proposal' && said.message.prepares.length === 0 && !forged.has(blockId))
        setBounded(forged, blockId, said.block && (await forge(said.block, hands)), MAX_KNOWN)
      const instead = forged.get(blockId)
      if (instead === undefined) return [send(hands.others, message)]
      friends.promote(instead.id)
      return inPlaceOf(said, instead, hands)
    },
  }
}

/** The same statement about the backdated block. */
function inPlaceOf({ message }: MessageWithBlock, { id, block }: Forged, hands: Hands): readonly Sending[] {
  const { height, round } = message.signed.statement
  const own = votes(hands, { height, round, blockId: id }, hands.others)
  if (message.kind !== 'proposal') return own
  const signed = sign<'proposal'>(hands, { kind: 'proposal', height, round, blockId: id })
  return [send(hands.others, write({ message: { ...message, signed }, block })), ...own]
}
