/** Chains that together store each kind of entry, and whose later blocks read them. */
import { strict as assert } from 'node:assert'
import { executeBlock } from '../../../../core/ledger/blocks/execute.ts'
import { genesisState } from '../../../../core/ledger/kinds/release.ts'
import { splitMixing } from '../../../../core/ledger/mixing/mixing-work.ts'
import { evictEndedElectionLists } from '../../../../core/ledger/state/eviction.ts'
import type { State } from '../../../../core/ledger/state/state.ts'
import type { Block, BlockHeader } from '../../../../core/ledger/types.ts'
import { atSecond, frozenWith } from '../../../support/ledger/changes.ts'
import { aDraftWith } from '../../../support/ledger/companions.ts'
import { aDeclaredElection, disposeOf } from '../../../support/ledger/disposals.ts'
import * as end from '../../../support/ledger/endings.ts'
import { evidenceAgainst } from '../../../support/ledger/evidence-builders.ts'
import { aChange, changeOffices, upgradeTo } from '../../../support/ledger/governance-builders.ts'
import {
  aBallot,
  aChainOfVersion,
  aDraft,
  anOpenElection,
  aPreparation,
  aRoll,
  beleniosOf,
  cast,
  closeElection,
  extend,
  keepChanges,
  keyOf,
  type TestChain,
} from '../../../support/ledger/ledger-builders.ts'
import * as mixing from '../../../support/ledger/mixing-builders.ts'
import type { Image } from '../../../support/ledger/snapshots.ts'
import * as tickets from '../../../support/ledger/ticket-builders.ts'

const { uuid } = aDraft()
const TRUSTEES = ['validator 1', 'validator 2']

export function castOneByOne(chain: TestChain, ...voters: readonly number[]): void {
  for (const voter of voters)
    extend(chain, [cast(aBallot(beleniosOf(chain, uuid), voter, undefined, `at ${chain.blocks.length}`))])
}

/** Each play calls `pause` when its lists are full. A chain of version 6 can upgrade there. */
type Play = (chain: TestChain, pause: () => void) => void

export const PLAYS = {
  paper: (chain, pause) => {
    frozenWith(chain, aDraftWith({ provisions: { release: true } }))
    extend(chain, [], atSecond(10))
    castOneByOne(chain, 1, 1, 0, 0, 2)
    end.strikeOff(chain, uuid, 1)
    pause()
    end.agreeOn(chain, uuid, end.unstriking(1))
    castOneByOne(chain, 2, 1)
  },
  rankings: (chain, pause) => {
    anOpenElection(chain, { draft: { questions: mixing.ALL_TYPES } })
    for (const voter of [0, 1]) extend(chain, [cast(mixing.anAnyBallot(chain, uuid, voter))])
    pause()
    extend(chain, [cast(mixing.anAnyBallot(chain, uuid, 0, mixing.answersOf(2)))])
    closeElection(chain, uuid)
    for (const publish of [mixing.aShuffle, mixing.aLongDecryption])
      for (const name of TRUSTEES) extend(chain, publish(chain, uuid, name))
  },
  tickets: (chain, pause) => {
    tickets.freezeElection(chain, tickets.holdExchange(chain, { voters: 3 }))
    tickets.openElection(chain)
    tickets.nameTickets(chain, [0])
    pause()
    tickets.nameTickets(chain, [1])
    closeElection(chain, uuid)
    tickets.openTickets(chain)
  },
  offices: (chain, pause) => {
    const { draft, keys, chunks, signatures } = aPreparation(chain.networkId, aDraft(), aRoll(3))
    extend(chain, [draft])
    extend(chain, chunks)
    pause()
    changeOffices(chain, aChange('registrar', { joining: 'registrar 4' }))
    extend(chain, [evidenceAgainst(chain.networkId, 'validator 2')])
    extend(chain, [...keys, ...signatures])
  },
  disposal: (chain, pause) => {
    aDeclaredElection(chain)
    pause()
    disposeOf(chain, uuid)
  },
  // The smallest shuffle that needs two parts. Its bytes are false.
  parts: (chain, pause) => {
    const [rows, voters] = [64, 16]
    const questions = Array.from({ length: rows }, () => mixing.ALL_TYPES.find((one) => 'extra' in one)!)
    anOpenElection(chain, { voters, draft: { questions } })
    const answers = questions.map((question) => mixing.answersOf(0)[mixing.ALL_TYPES.indexOf(question)]!)
    const ballots = Array.from({ length: voters }, (_, i) =>
      cast(mixing.anAnyBallot(chain, uuid, i, answers)),
    )
    extend(chain, ballots, undefined, () => true)
    closeElection(chain, uuid)
    const whole = new Uint8Array(32 * rows * (9 + 7 * voters)).fill(255)
    const [first, last] = splitMixing(uuid, keyOf('validator 1'), whole).map(
      mixing.signer(chain, uuid, 'validator 1'),
    )
    extend(chain, [first!])
    pause()
    extend(chain, [last!])
  },
} as const satisfies Readonly<Record<string, Play>>

/** A chain after one of its blocks, as a node has it. */
export interface Scene {
  readonly chain: TestChain
  readonly header: BlockHeader
  readonly state: State
  readonly image: Image
}

/** Executes a block and evicts, as a node does. Returns undefined if the block is refused. */
export function follow(chain: TestChain, state: State, image: Image, block: Block): State | undefined {
  const executed = executeBlock(state, block, { isVerified: () => true, ballots: chain.ballots })
  if (!executed.ok) return undefined
  keepChanges(image, executed.value.changes)
  return evictEndedElectionLists(state, executed.value.state).state
}

export function listScenes(chain: TestChain): readonly Scene[] {
  let state = genesisState(chain.genesis, chain.networkId)
  const image: Image = new Map()
  return chain.blocks.map((block) => {
    state = follow(chain, state, image, block) ?? assert.fail('a block of the chain is refused')
    return { chain, header: block.header, state, image: new Map(image) }
  })
}

/** Plays a chain that begins with one version, and has another from its pause on. */
export function playScenes(play: Play, first: number, last: number = first): readonly Scene[] {
  const chain = aChainOfVersion(first)
  play(chain, () => {
    if (last > first) upgradeTo(chain, last)
    extend(chain, [])
  })
  return listScenes(chain).filter(({ header }) => header.version === last)
}
