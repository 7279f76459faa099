/** Holds elections of protocol version 5 up to their declaration, and reads them with a client. */
import type { Client } from '../../../client/connection/client.ts'
import type { Provisions } from '../../../core/election/rules/provisions.ts'
import type { QuestionRule } from '../../../core/election/rules/types.ts'
import { releaseFigures, resultFigures } from '../../../core/ledger/requests/figures.ts'
import type { Act, Lot, PaperTotals } from '../../../core/ledger/types.ts'
import { aVote, frozenWith } from '../ledger/changes.ts'
import { aDraftWith } from '../ledger/companions.ts'
import { aChange, aMotionFor, anApproval } from '../ledger/governance-builders.ts'
import {
  aChain,
  aDecryption,
  aGenesis,
  anAct,
  aStrike,
  extend,
  recordOf,
  type TestChain,
} from '../ledger/ledger-builders.ts'
import { aClientOf } from '../liars/scene.ts'
import { viewOf } from './certified-peers.ts'

export interface EndingScene {
  readonly chain: TestChain
  readonly uuid: string
}

const HALF = { comparison: 'more-than', numerator: 1, denominator: 2, base: 'valid' } as const
export const MOTION: QuestionRule = { kind: 'motion', yes: 0, no: 1, majorities: [HALF] }

/** Opens an election of seven voters. From voter 0 on, `yes` of them vote Yes, and then `no` vote No. */
export function aVotedElection(
  provisions: Provisions | undefined,
  [yes, no]: readonly [number, number],
  rule: QuestionRule = MOTION,
): EndingScene {
  const chain = aChain(aGenesis({ registrars: 4, noticeBlocks: 2 }))
  const draft = aDraftWith({ rules: { questions: [rule] }, ...(provisions && { provisions }) })
  const uuid = frozenWith(chain, draft)
  extend(chain, [], draft.opensAt)
  const voters = Array.from({ length: yes + no }, (_, voter) => voter)
  extend(
    chain,
    voters.map((voter) => aVote(chain, uuid, voter, voter < yes ? 'Yes' : 'No')),
  )
  return { chain, uuid }
}

/** Lets these registrars sign an act, each in a block of its own. */
export function agree({ chain, uuid }: EndingScene, act: Act, registrars: readonly number[] = [1, 2]): void {
  for (const registrar of registrars) extend(chain, [anAct(chain, uuid, `registrar ${registrar}`, act)])
}

export function strike(
  { chain, uuid }: EndingScene,
  registrar: number,
  voters: readonly number[],
  isRetraction = false,
): void {
  extend(chain, [aStrike(chain, uuid, `registrar ${registrar}`, voters, isRetraction)])
}

/** Releases the count, and adds the block in which it begins. */
export function release(scene: EndingScene, registrars?: readonly number[]): void {
  agree(scene, { kind: 'release', figures: releaseFigures(recordOf(scene.chain, scene.uuid)) }, registrars)
  extend(scene.chain, [])
}

export function decrypt({ chain, uuid }: EndingScene): void {
  extend(
    chain,
    ['validator 1', 'validator 2'].map((name) => aDecryption(chain, uuid, name)),
  )
}

export function declare(scene: EndingScene, lots: readonly Lot[] = [], registrars?: readonly number[]): void {
  agree(
    scene,
    { kind: 'declare', figures: resultFigures(recordOf(scene.chain, scene.uuid)), lots },
    registrars,
  )
}

/** Returns the totals of paper ballots that all say Yes. */
export function yesOnPaper(ballots: number): PaperTotals {
  const votes = BigInt(ballots)
  return { ballots, counts: [[votes, 0n]], details: { weight: votes, invalid: [0n], numbers: [[]] } }
}

/** Lets the validators remove a registrar, and adds blocks until that is in force. */
export function removeRegistrar({ chain }: EndingScene, registrar: number): void {
  const from = chain.state.head.height + 5
  const changes = [aChange('registrar', { leaving: `registrar ${registrar}` })]
  const motion = aMotionFor(chain, 'validator 1', { kind: 'offices', changes, from })
  extend(chain, [motion, anApproval(chain, 'validator 2', motion)])
  while (chain.state.head.height < from) extend(chain, [])
}

/** Opens a client whose two peers show the chain as it is now. */
export async function aClientOn({ chain, uuid }: EndingScene): Promise<Client> {
  const view = viewOf(chain)
  const earlier = { uuid, ballotsRoot: new Uint8Array(32), ballots: 0, height: 1 }
  const peer = { view, lies: {} }
  return (await aClientOf({ chain, view, earlier }, [peer, peer])).client
}
