/**
 * Ballots: no finalised one is lost or counted twice. Which ballots count, and the result, must be what a
 * recount from the blocks in the order of the chain gives: of each credential the last ballot, but none of a
 * voter whose ticket enough registrars have named. And what was final once stays so: after a power cut a node
 * has at least the height that it had committed.
 */
import type { CreateSimulationChecker, Happening, SimulatedBallot, SimulationFacts } from '../types.ts'
import { BALLOT, readBlock, readTicketAct, TICKET_STRIKE } from './blocks.ts'
import { hex, sha256 } from './ssz.ts'

type Ended = Happening & { readonly type: 'ended' }

/** A recount up to a height. */
interface Count {
  readonly time: number
  /** The ballot that counts, by credential. */
  readonly counting: ReadonlyMap<string, SimulatedBallot>
  /** The registrars that have named each ticket. */
  readonly named: ReadonlyMap<string, ReadonlySet<string>>
}

export const ballots: CreateSimulationChecker = (facts, convict) => {
  const offered = new Map<string, SimulatedBallot>()
  const counts = new Map<number, Count>([
    [facts.startHeight, { time: facts.startTime, counting: new Map(), named: new Map() }],
  ])
  const committed = new Map<string, number>()

  function recount(height: number, bytes: Uint8Array): void {
    const parent = counts.get(height - 1)
    if (parent === undefined || counts.has(height)) return
    const { time, transactions } = readBlock(bytes)
    const counting = new Map(parent.counting)
    const named = new Map(parent.named)
    for (const transaction of transactions) {
      if (transaction[0] === TICKET_STRIKE) {
        const { author, tickets } = readTicketAct(transaction, facts.networkId)
        for (const ticket of tickets) named.set(ticket, new Set([...(named.get(ticket) ?? []), author]))
      }
      if (transaction[0] !== BALLOT) continue
      const ballot = offered.get(hex(sha256(transaction)))
      if (ballot !== undefined) counting.set(ballot.credential, ballot)
    }
    counts.set(height, { time, counting, named })
  }

  function judge(head: Ended['heads'][number]): void {
    const count = counts.get(head.height)
    if (count === undefined) {
      convict(`${head.seat} ends at height ${head.height}, which nobody finalised`)
      return
    }
    for (const flaw of countFlaws(facts, count, head))
      convict(`${head.seat} at height ${head.height}: ${flaw}`)
  }

  return {
    observe: (happening) => {
      switch (happening.type) {
        case 'cast':
          offered.set(hex(sha256(happening.ballot.bytes)), happening.ballot)
          return
        case 'committed':
          committed.set(happening.seat, happening.height)
          recount(happening.height, happening.block)
          return
        case 'started': {
          const { seat, height } = happening
          const before = committed.get(seat) ?? 0
          if (height < before) convict(`${seat} had committed height ${before} and starts again at ${height}`)
          return
        }
        case 'ended':
          for (const head of happening.heads) judge(head)
          return
      }
    },
  }
}

/** What stands in place of a ballot for a voter who is struck off. */
const STRUCK_OFF = 'ff'.repeat(32)

function countFlaws(
  { election, tickets }: SimulationFacts,
  { time, counting, named }: Count,
  { phase, result, counting: claimed }: Ended['heads'][number],
): readonly string[] {
  const flaws: string[] = []
  const isCounted = phase === 'decrypting' || phase === 'tallied'
  const struck = new Set(
    [...named].flatMap(([ticket, by]) =>
      by.size >= tickets!.threshold ? [tickets!.credentials.get(ticket)!] : [],
    ),
  )
  if (isCounted)
    for (const credential of struck)
      if (claimed.get(credential) !== STRUCK_OFF)
        flaws.push(`${credential.slice(0, 16)} voted on paper and is not struck off`)
  for (const [credential, { id }] of counting) {
    const counts = claimed.get(credential)
    if (counts !== id && !(counts === STRUCK_OFF && struck.has(credential)))
      flaws.push(
        `for ${credential.slice(0, 16)} counts ${counts?.slice(0, 16) ?? 'nothing'}, not ${id.slice(0, 16)}`,
      )
  }
  for (const credential of claimed.keys())
    if (!counting.has(credential) && !struck.has(credential))
      flaws.push(`a ballot counts for ${credential.slice(0, 16)}, none is on the chain`)
  const closed = ['decrypting', 'tallied', ...(struck.size > 0 ? ['sorting'] : [])]
  const phases = time >= election.closesAt ? closed : ['open']
  if (!phases.includes(phase))
    flaws.push(`the election is ${phase}, by the block's time it is ${phases.join(' or ')}`)
  if ((phase === 'tallied') !== (result !== undefined))
    flaws.push(`the election is ${phase}, its result ${result}`)
  if (result !== undefined) {
    const sums = Array.from({ length: election.answers }, (_, answer) =>
      [...counting].reduce(
        (sum, [credential, { answers }]) => sum + (struck.has(credential) ? 0 : (answers[answer] ?? 0)),
        0,
      ),
    )
    if (sums.join() !== result.join()) flaws.push(`the result is ${result}, the ballots say ${sums}`)
  }
  return flaws
}
