/** Bugs of a network that rests. */
import type { PlantedBug } from './types.ts'

const FIRST = { from: 1, count: 30 }

export const RESTS: readonly PlantedBug[] = [
  // GoQuorum's fork by `emptyBlockPeriodSeconds` (its issue 1630, fixed by pull request 1669). Every
  // validator built an empty block and held it back. The next height's proposer then sent the block of the
  // height before. Here the others must also overlook its height. They certify it, cannot execute it, and
  // stop.
  {
    name: 'block-held-over-a-rest',
    rule: 'R4, R7: a block is built when its height begins, and is valid at that height only',
    edits: [
      {
        file: 'node/consensus/runner.ts',
        find: '    this.pacer.setAwaitedHeight(run.state)',
        replace: `    const { rest, proposer } = this.#dependencies
    if (rest.isResting) proposer.held = await proposer.buildBlock(0)
    this.pacer.setAwaitedHeight(run.state)`,
      },
      {
        file: 'node/consensus/proposer.ts',
        find: '  async buildBlock(round: number): Promise<ExecutedBlock> {',
        replace: `  held: ExecutedBlock | undefined
  async buildBlock(round: number): Promise<ExecutedBlock> {
    if (this.held?.header.height === this.#dependencies.chain.height()) return this.held`,
      },
      {
        file: 'node/consensus/height-run.ts',
        find: 'isValid: executed.ok }',
        replace: "isValid: executed.ok || executed.error.code === 'wrong-height' }",
      },
    ],
    convictedBy: ['liveness', 'agreement', 'validity'],
    profile: 'rests',
    seeds: FIRST,
  },
  {
    name: 'rest-without-end',
    rule: 'a rest ends when the ledger says that a block is due',
    edits: [
      {
        file: 'node/consensus/idle/rest-scheduler.ts',
        find: 'this.isResting && this.#isRestOver()',
        replace: 'false',
      },
    ],
    convictedBy: ['liveness'],
    profile: 'rests',
    seeds: { from: 2, count: 30 },
  },
]
