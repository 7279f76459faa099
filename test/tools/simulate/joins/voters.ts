/** The voters of the live election. Most of their ballots replace one, which a joining node may not have yet. */
import { encodeTransaction } from '../../../../core/ledger/transactions/transaction-ssz.ts'
import { named } from '../../../support/ledger/replacements.ts'
import { hex } from '../checkers/ssz.ts'
import { ballotOf, EARLY_BALLOTS, LIVE, LIVE_VOTERS } from './history.ts'
import type { JoinMachine, Surroundings } from './machine.ts'

export class Voters {
  readonly #world: Surroundings
  /** The voter and the attempt of each ballot that was sent in the run, by its bytes in hexadecimal. */
  readonly #sent = new Map<string, readonly [voter: number, attempt: number]>()

  /** Plans the ballots. Each is sent once, through a node that has the election at that time. */
  constructor(world: Surroundings, machines: readonly JoinMachine[], withinMs: number) {
    this.#world = world
    const { clock, dice, start } = world
    for (let attempt = 2; attempt < 7; attempt++)
      clock.after(dice.between(0, withinMs), () => {
        const nodes = machines.flatMap(({ node }) => node ?? [])
        const ready = nodes.filter(({ chain }) => chain.height() >= start.chain.blocks.length)
        if (ready.length === 0) return

        const [{ chain, mempool }, voter] = [dice.pick(ready), dice.pick(LIVE_VOTERS)]
        const bytes = encodeTransaction(named(chain.state(), ballotOf(start.election, voter, attempt)))
        this.#sent.set(hex(bytes), [voter, attempt])
        void mempool.add(bytes, undefined, true)
      })
  }

  /** Compares a node's result with each voter's last final ballot. */
  checkResult(name: string, result: unknown): void {
    const { checkers, notes } = this.#world
    const attempts = new Map(EARLY_BALLOTS)
    for (const transaction of checkers.listFinal()) {
      const ballot = this.#sent.get(hex(transaction))
      if (ballot !== undefined && attempts.has(ballot[0])) notes.add('a ballot is replaced in the run')
      if (ballot !== undefined) attempts.set(...ballot)
    }

    const expected = [0, 1].map((answer) => [...attempts.values()].filter((one) => one % 2 === answer).length)
    if (String(result) !== String(expected))
      checkers.convict('joined', `${name} has the result ${result} of ${LIVE}, not ${expected}`)
  }
}
