/** A validator changes its keys in place while an election is open, and its machine fails meanwhile. */
import { strict as assert } from 'node:assert'
import { encodeSigned } from '../../../consensus/message.ts'
import { statementBytes } from '../../../consensus/statement.ts'
import { sha256 } from '../../../core/crypto/hash.ts'
import { sign } from '../../../core/crypto/signatures.ts'
import type { OfficeChange } from '../../../core/ledger/state/measure.ts'
import { governance } from '../../../core/ledger/state/state.ts'
import { ValidatorSets } from '../../../node/chain/validators/validator-sets.ts'
import { dataPaths } from '../../../node/home/home.ts'
import { markHomeRestored } from '../../../node/home/marks.ts'
import { createLocalKeyHolder } from '../../../node/keys/local-key-holder.ts'
import { deriveTrusteePublicKey } from '../../../node/keys/trustee-secrets.ts'
import { openDecryptionRecords } from '../../../node/safety/trustee-decryptions.ts'
import { TwinDetector } from '../../../node/safety/twin-detection.ts'
import { SILENT } from '../../../node/system/log/logger.ts'
import { createMemoryLastSigned } from '../../../storage/last-signed.ts'
import { byDepth } from '../../support/basics/depth.ts'
import { withMemoized } from '../../support/basics/memoized-arithmetic.ts'
import { aMotionFor, anApproval } from '../../support/ledger/governance-builders.ts'
import { aBallot, cast, keyOf, privateKeyOf } from '../../support/ledger/ledger-builders.ts'
import { choiceElectionOf } from '../../support/ledger/whole-state.ts'
import { nameOf, trusteeSeedAt } from '../../support/node/node-network.ts'
import { createDice } from '../../tools/simulate/dice.ts'
import { tasksAt } from '../../tools/simulate/rollbacks/operators.ts'
import {
  aWorld,
  HOME,
  type RollbackMachine,
  type RollbackWorld,
} from '../../tools/simulate/rollbacks/world.ts'

const NEW = { validator: privateKeyOf('new key'), trusteeSeed: sha256('new seed') }
const OLD = { validator: privateKeyOf(nameOf(0)) }
/** How long a rotation takes at most, and the distance between two failures during it. */
const [ROTATION_MS, STEP_MS] = [7000, byDepth(1100, 170)]

function inWorld(
  n: number,
  test: (world: RollbackWorld, own: RollbackMachine) => Promise<void>,
): Promise<void> {
  return withMemoized(async () => {
    const world = await aWorld(n, {
      dice: createDice('rotation'),
      terms: { noticeBlocks: 2, openMs: 30_000 },
    })
    await test(world, world.machines[0]!)
    assert.deepEqual([world.checkers.violations, world.checkers.votes.contradictions], [[], []])
    assert.deepEqual(
      world.machines.flatMap(({ failure }) => failure ?? []),
      [],
    )
  })
}

async function giveKeys(own: RollbackMachine): Promise<void> {
  own.later = [NEW]
  await own.node!.setKeys([{ ...OLD, trusteeSeed: trusteeSeedAt(0) }, NEW])
}

function listChanges({ genesis }: RollbackWorld): readonly OfficeChange[] {
  const [seat, trustee] = [genesis.validators[0]!, genesis.trustees[0]!]
  const joining = { ...trustee, publicKey: deriveTrusteePublicKey(NEW.trusteeSeed), addresses: [] }
  return [
    { office: 'validator', leaving: seat.publicKey, joining: { ...seat, publicKey: keyOf('new key') } },
    { office: 'trustee', leaving: trustee.publicKey, joining },
  ]
}

/** Casts a ballot, and proposes. The others approve as soon as they see the motion, and the last node sends all. */
function propose(world: RollbackWorld, changes = listChanges(world), lead = 100): void {
  const { networkId, genesis, machines } = world
  const through = machines.at(-1)!
  const state = through.node!.chain.state()
  const measure = { kind: 'offices', changes, from: state.head.height + lead, isLatest: true } as const
  const motion = aMotionFor({ networkId, state }, nameOf(0), measure)
  through.submit(cast(aBallot(choiceElectionOf(through.election!)!, 0, [[1, 0]])))
  through.submit(motion)
  through.node!.chain.onCommit(({ state }) => {
    if (governance(state).motions.length === 0) return
    for (let i = 1; i < genesis.validators.length; i++) through.submit(anApproval(world, nameOf(i), motion))
  })
}

const stepOf = ({ node }: RollbackMachine): string | undefined => node?.diagnostics().rotation?.step

/** Without a further validator, each block needs the new key, and the count needs the old trustee. */
async function countWithoutAnother(world: RollbackWorld, own: RollbackMachine): Promise<void> {
  await world.until(() => stepOf(own) === 'done' && own.guards!.hasSigned)
  if (world.machines.length === 4) world.machines[1]!.kill()
  await world.until(() => own.election?.phase === 'tallied')
  assert.equal(own.election!.voted, 1)
}

async function restore(world: RollbackWorld, own: RollbackMachine, writes: RollbackMachine['writes']) {
  own.kill()
  own.writes = writes
  const { files } = await own.atRest()
  await openDecryptionRecords(HOME, files).markRestored(world.clock.now())
  await markHomeRestored(dataPaths(HOME), 'Restored.', files)
  own.start()
}

describe('a validator that changes its keys in place', () => {
  it('tells each step, and no node sees the tolerance fall', () =>
    inWorld(4, async (world, own) => {
      await world.run(3000)
      await giveKeys(own)
      const steps = new Set([stepOf(own)])
      propose(world)
      await world.until(() => {
        steps.add(stepOf(own))
        for (const { node } of world.machines) {
          const { atLeast, counts, stopHarms } = node!.diagnostics().tolerance
          assert.deepEqual([atLeast, counts.length, stopHarms], [1, 1, []])
        }
        return steps.has('done') && own.height > 14
      })
      assert.deepEqual([...steps], ['unproposed', 'proposed', 'decided', 'done'])
      assert.equal(own.node!.diagnostics().rotation!.count, 1)
      await countWithoutAnother(world, own)
      assert.equal(own.node!.diagnostics().rotation!.count, 0)
    }))

  for (const n of [1, 4])
    it(`T31 signs nothing twice after a kill at any moment, and counts with its old key: ${n} validators`, async () => {
      for (let ms = 0; ms < ROTATION_MS; ms += STEP_MS)
        await inWorld(n, async (world, own) => {
          await giveKeys(own)
          own.isSlow = true
          propose(world)
          await world.until(() => stepOf(own) !== 'unproposed')
          await world.run(ms)
          own.start()
          await countWithoutAnother(world, own)
        })
    })

  it('T31 notices a snapshot from either side of the change, also if only its new key has signed since', async () => {
    for (const blocks of [-2, 0, 1])
      await inWorld(4, async (world, own) => {
        await giveKeys(own)
        propose(world)
        const { chain } = own.node!
        await world.until(() => chain.state().inside.amendments[0]?.isAccepted === true)
        const { from } = chain.state().inside.amendments[0]!.measure
        await world.until(() => own.height >= from - 1 + blocks)
        const snapshot = [...own.writes]
        await world.until(() => own.height > from + 1)
        own.kill()
        own.writes = snapshot
        own.start()
        await countWithoutAnother(world, own)
        assert.equal((await openDecryptionRecords(HOME, own.files).loadRestoreMark())?.cause, 'rolled-back')
      })
  })

  it('T31 returns from the backup of its rotation, and asks for that one after the restore of an older one', () =>
    inWorld(4, async (world, own) => {
      const backup = [...own.writes]
      await giveKeys(own)
      propose(world)
      await world.until(() => stepOf(own) === 'done')

      own.later = []
      await restore(world, own, [...backup])
      // It could accept the seat for further keys.
      await world.until(() => stepOf(own) === 'missing' && !own.guards!.isLocked)
      const tasks = tasksAt(own).filter(({ code }) => code === 'keys' || code === 'retired')
      assert.deepEqual(
        tasks.map(({ code, urgency }) => `${code} ${urgency}`),
        ['keys now'],
      )

      own.later = [NEW]
      await restore(world, own, [...backup])
      await countWithoutAnother(world, own)
    }))

  it('goes on with its old keys if it lacks the new ones, and accepts no second seat', async () => {
    for (const isSecondSeat of [false, true])
      await inWorld(4, async (world, own) => {
        if (isSecondSeat) await giveKeys(own)
        const joining = { name: 'second', publicKey: keyOf('new key'), addresses: [] }
        propose(world, isSecondSeat ? [{ office: 'validator', joining }] : listChanges(world), 10)
        const amendments = (): number => own.node!.chain.state().inside.amendments.length
        await world.until(() => amendments() === 1)
        await world.until(() => amendments() === 0)
        assert.deepEqual(
          [own.node!.diagnostics().role, stepOf(own)],
          ['validator', isSecondSeat ? 'unproposed' : undefined],
        )
      })
  })

  it('cannot be stopped by the thief of its old key, but by that of its new one', () =>
    inWorld(4, async (world, own) => {
      await giveKeys(own)
      propose(world)
      await world.until(() => stepOf(own) === 'done')

      const failures: string[] = []
      const keyHolder = createLocalKeyHolder(world.networkId, [OLD, NEW], createMemoryLastSigned())
      const detector = new TwinDetector(
        { networkId: world.networkId, validatorSets: new ValidatorSets(own.node!.chain, keyHolder) },
        {
          keyHolder,
          transport: world.hub.transport('detector'),
          logger: SILENT,
          isUnprepared: () => false,
          tryRecoverFrom: () => false,
          onFailure: ({ code }) => failures.push(code),
        },
      )
      const statement = {
        kind: 'commit',
        height: own.height + 9,
        round: 0,
        blockId: '00'.repeat(32),
      } as const
      const counts = [OLD, NEW].map(({ validator: key }) => {
        const signature = sign(statementBytes(world.networkId, statement), key)
        detector.checkEncodedStatement(encodeSigned({ statement, validator: 0, signature }))
        return failures.length
      })
      assert.deepEqual([counts, failures], [[0, 1], ['key-in-use']])
    }))
})
