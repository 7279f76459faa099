/** What validators decide by commands, against peers on real connections whose chain is the test's. */

import { strict as assert } from 'node:assert'
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { fromHex, toHex, utf8 } from '../../../core/base/bytes.ts'
import { listRemovedFiles } from '../../../core/ledger/disposal/subjects.ts'
import { genesisFile } from '../../../core/ledger/genesis.ts'
import { checkTransaction, verifyTransaction } from '../../../core/ledger/kinds/check.ts'
import { NEWEST_VERSION, OLDEST_VERSION } from '../../../core/ledger/protocol-version.ts'
import { standingHoldsOf } from '../../../core/ledger/record/disposal.ts'
import { genesisAt } from '../../../core/ledger/state/amendments.ts'
import { governance } from '../../../core/ledger/state/state.ts'
import type { RejectionCode } from '../../../core/ledger/transactions/transaction.ts'
import { transactionId } from '../../../core/ledger/transactions/transaction-ssz.ts'
import type { Party } from '../../../core/ledger/types.ts'
import { derivePeerName } from '../../../network/peers/peer-id.ts'
import { encodeCard } from '../../../node/home/card.ts'
import { createHome, loadHomeWithKeys } from '../../../node/keys/files/home-keys.ts'
import { watchHandOvers } from '../../../node/keys/hand-over.ts'
import { deriveTrusteePublicKey } from '../../../node/keys/trustee-secrets.ts'
import { SILENT } from '../../../node/system/log/logger.ts'
import { inTemporaryDirectory } from '../../support/basics/temporary-directory.ts'
import { type PeerLies, viewOf } from '../../support/client/certified-peers.ts'
import { peersOfCommands } from '../../support/client/web-peers.ts'
import {
  assertFails,
  assertLacks,
  assertShows,
  type Expected,
  exits,
  failure,
  withFields,
} from '../../support/doors/outcomes.ts'
import { aCouncil, aCouncilDraft } from '../../support/ledger/appearance.ts'
import { draftBy } from '../../support/ledger/companions.ts'
import { aDeclaredElection, aHold } from '../../support/ledger/disposals.ts'
import { evidenceAgainst } from '../../support/ledger/evidence-builders.ts'
import {
  aChange,
  aMotionFor,
  anAcceptance,
  anApproval,
  withAddresses,
} from '../../support/ledger/governance-builders.ts'
import {
  aChain,
  aDraft,
  aGenesis,
  anOpenElection,
  extend,
  keyOf,
  privateKeyOf,
  recordOf,
  type TestChain,
} from '../../support/ledger/ledger-builders.ts'
import { anInstitution, anOffice } from '../../support/node/founders.ts'
import { aPerson, type CommandRun, runCommand } from '../../support/processes/command-line.ts'

interface Town {
  readonly chain: TestChain
  readonly homes: ReadonlyMap<string, string>
  /** The options that name the peers. */
  readonly peers: readonly string[]
  /** Lets a test answer a transaction in place of the peers, or change the chain before they judge it. */
  onSubmit(react: () => 'accepted' | undefined): void
  /** Writes a file, and tells its path. */
  file(name: string, content: Uint8Array): string
  /** Runs a command of `governance` in the home of a named party, or without a home. */
  run(name: string | undefined, ...args: readonly string[]): Promise<CommandRun>
  /** Like `run`, at a terminal at which the operator gives this answer. */
  answer(text: string, name: string, ...args: readonly string[]): Promise<CommandRun>
}

const peerOf = (name: string): string => `/p2p/${derivePeerName(privateKeyOf(`network of ${name}`))}`
const ADDRESSES = ['7000', '443/https'].map((port) => `/dns4/old.example/tcp/${port}${peerOf('validator 1')}`)

/** Four validators with homes, and two peers; what these take is in the next block. */
function inTown(
  use: (town: Town) => Promise<void>,
  protocolVersion = NEWEST_VERSION,
  trustees: readonly Party[] = [],
): Promise<void> {
  return inTemporaryDirectory(async (directory) => {
    const chain = aChain(
      withAddresses(aGenesis({ validators: 4, noticeBlocks: 10, protocolVersion, trustees }), ADDRESSES),
    )
    extend(chain, [])
    const { networkId } = chain
    let react = (): 'accepted' | undefined => undefined
    const taking: PeerLies = {
      submit: (batch) =>
        batch.map((one) => {
          if (react() === 'accepted') return { code: 'accepted', detail: '' }
          const time = chain.state.head.time + 1
          const checked = checkTransaction(chain.state, one, time)
          const judged = checked.ok ? verifyTransaction(chain.state, one) : checked
          if (judged.ok) extend(chain, [one])
          // The other peer has it from the first one.
          const isKnown = !judged.ok && KNOWN.has(judged.error.code)
          return judged.ok || isKnown ? { code: 'accepted', detail: '' } : judged.error
        }),
    }
    const peers = await peersOfCommands(networkId, () => viewOf(chain), taking)
    const file = genesisFile(chain.genesis)
    writeFileSync(join(directory, 'genesis.json'), file)
    const homes = new Map<string, string>()
    for (const name of ['validator 1', 'validator 2', 'validator 3', 'stranger']) {
      const home = join(directory, name.replace(' ', '-'))
      const settings = { name, listen: ['/ip4/127.0.0.1/tcp/0'], peers: [], logLevel: 'info' } as const
      const seed = trustees.some((trustee) => trustee.name === name) && {
        trusteeSeed: privateKeyOf(`seed of ${name}`),
      }
      const keys = { network: privateKeyOf(`network of ${name}`), validator: privateKeyOf(name), ...seed }
      await createHome(home, { genesisFile: file, settings, keys })
      homes.set(name, home)
    }
    try {
      await use({
        chain,
        homes,
        peers: peers.options,
        onSubmit: (reaction) => {
          react = reaction
        },
        file: (name, content) => {
          const path = join(directory, name)
          writeFileSync(path, content)
          return path
        },
        run: (name, ...args) => {
          const place =
            name === undefined ? ['--genesis', join(directory, 'genesis.json')] : ['--home', homes.get(name)!]
          return runCommand(['governance', ...args, ...place, ...peers.options])
        },
        answer: (text, name, ...args) =>
          runCommand(
            ['governance', ...args, '--home', homes.get(name)!, ...peers.options],
            '',
            aPerson(text),
          ),
      })
    } finally {
      await peers.stop()
    }
  })
}

/** When a card is made that is to be used now. */
const justNow = (): string => new Date(Date.now() - 1000).toISOString()

const KNOWN: ReadonlySet<RejectionCode> = new Set(['motion-exists', 'already-approved', 'stale-motion'])

function approveAll(chain: TestChain): void {
  const { id } = governance(chain.state).motions[0]!
  extend(
    chain,
    ['validator 2', 'validator 3'].map((name) => anApproval(chain, name, id)),
  )
}

const PROPOSE = ['propose', 'upgrade', '--protocol', '2', '--at', '500'] as const

describe('psephos governance', () => {
  it("gives no fingerprint for a motion in which a thief has added to a validator's new key", () =>
    inTown(async ({ chain, homes, peers, onSubmit, run }) => {
      const home = homes.get('validator 1')!
      onSubmit(() => {
        if (governance(chain.state).motions.length > 0) return
        const seat = chain.genesis.validators[0]!
        const publicKey = fromHex(JSON.parse(readFileSync(join(home, 'keys/1/card.json'), 'utf8')).publicKey)!
        const changes = [
          { office: 'validator', leaving: seat.publicKey, joining: { ...seat, publicKey } },
          { office: 'trustee', joining: { name: 'thief', publicKey: keyOf('thief'), addresses: [] } },
        ] as const
        extend(chain, [aMotionFor(chain, 'validator 1', { kind: 'offices', from: 100, changes })])
      })

      const stop = watchHandOvers(await loadHomeWithKeys(home), async () => {}, SILENT)
      const words = ['keys', 'rotate', '--home', home, '--backup', `${home}-backups`, '--yes', '--json']
      const rotate = async () => JSON.parse((await runCommand([...words, ...peers])).stdout)
      const outcomes = [await rotate(), await rotate().finally(stop)]
      const [stolen, own] = governance(chain.state).motions.map(({ id }) => toHex(id))
      for (const { motion, check } of outcomes) {
        assertFails(await run('validator 2', 'approve', stolen!, '--check', check), 'number-differs')
        assert.equal(motion, own)
      }
      assert.equal((await run('validator 2', 'approve', own!, '--check', outcomes[0].check)).exitCode, 0)
    }))

  for (const version of [6, 7])
    it(`shuts no trustee out of a key ceremony that began after keys rotate, except with --at: version ${version}`, () => {
      const trustee = {
        name: 'validator 1',
        publicKey: deriveTrusteePublicKey(privateKeyOf('seed of validator 1')),
      }
      return inTown(
        async ({ chain, homes, peers, run }) => {
          const home = homes.get('validator 1')!
          const stop = watchHandOvers(await loadHomeWithKeys(home), async () => {}, SILENT)
          await using _ = { [Symbol.asyncDispose]: stop }
          const words = [
            'keys',
            'rotate',
            '--home',
            home,
            '--backup',
            `${home}-backups`,
            '--yes',
            '--json',
            ...peers,
          ]
          const rotate = async (...more: string[]) =>
            JSON.parse((await runCommand([...words, ...more])).stdout)
          const approve = ({ motion, check }: Record<string, string>) =>
            run('validator 2', 'approve', motion!, '--check', check!)

          const routine = await rotate()
          extend(chain, [draftBy(chain, aDraft({ mandatoryTrustees: [trustee] }))])
          const approved = await approve(routine)
          if (version === 6) assertFails(approved, 'key-needed')
          else assert.equal(approved.exitCode, 0, approved.stderr)

          const urgent = await approve(await rotate('--at', '60'))
          assert.equal(urgent.exitCode, 0, urgent.stderr)
          const marks = governance(chain.state).motions.map(
            ({ measure }) => 'changes' in measure && measure.changes[1]!.isRotation === true,
          )
          assert.deepEqual(marks, [version === 7, false])
        },
        version,
        [trustee],
      )
    })

  it('shows the addresses in a motion, and approves none that nodes cannot use', () =>
    inTown(async ({ chain, run }) => {
      const good = `/ip4/127.0.0.1/tcp/1/p2p/${derivePeerName(privateKeyOf('new'))}`
      const approve = (author: string, addresses: readonly string[]): Promise<CommandRun> => {
        const joining = { name: 'new', publicKey: keyOf('new'), addresses }
        const changes = [{ office: 'validator', joining }] as const
        const motion = aMotionFor(chain, author, { kind: 'offices', from: 100, changes })
        extend(chain, [motion])
        return run('validator 1', 'approve', toHex(transactionId(motion)))
      }
      const refused = await approve('validator 4', [good, good.slice(0, -1)])
      assertFails(refused, 'measure-invalid', good.slice(0, -1))
      assert.equal(governance(chain.state).motions[0]!.approvals.length, 1)
      const approved = await approve('validator 3', [good])
      assert.equal(approved.exitCode, 0, approved.stderr)
      for (const text of [approved.stderr, (await run(undefined, 'list')).stdout])
        assert.ok(text.includes(`address of new: ${good}`), text)
    }))

  it('takes an upgrade from a proposal over approvals to a decision, and lists who is missing on the way', () =>
    inTown(async ({ chain, run }) => {
      await exits(run(undefined, 'list', '--json'), 0, withFields({ protocol: 1, motions: [] }))
      const unknown = await run('validator 1', 'propose', 'upgrade', '--protocol', '99')
      assertShows(unknown.stderr, 99, failure('measure-invalid'))
      const proposed = await run('validator 1', ...PROPOSE)
      assert.equal(proposed.exitCode, 0, proposed.stderr)
      const id = toHex(governance(chain.state).motions[0]!.id)
      assertShows(proposed.stdout, 'height 500', '498 blocks', '8 min', 'height 490')
      assert.ok(proposed.stdout.includes(`psephos governance approve ${id} --home DIR`))

      await exits(run('validator 2', 'approve', id.slice(0, 8)), 0)
      const list = await run('validator 3', 'list', '--json')
      assert.deepEqual(JSON.parse(list.stdout), {
        ok: true,
        height: 3,
        protocol: 1,
        knownTo: NEWEST_VERSION,
        coming: [],
        convicted: [],
        needed: 3,
        motions: [
          {
            id,
            what: 'upgrade',
            measure: 'protocol version 2',
            from: 500,
            until: 490,
            approved: ['validator 1', 'validator 2'],
            missing: ['validator 3', 'validator 4'],
          },
        ],
      })
      assertShows(
        (await run('validator 3', 'list')).stdout,
        'validator 1 and validator 2',
        'validator 3 and validator 4',
      )

      await exits(run('validator 3', 'approve', id), 0)
      assertShows((await run(undefined, 'list')).stdout, 'height 500', '496 blocks', 'height 4')
    }, OLDEST_VERSION))

  it('refuses whoever is no validator, what cannot be decided, and what is not there', () =>
    inTown(async ({ run }) => {
      const refusals: readonly (readonly [string | undefined, readonly string[], Expected])[] = [
        ['stranger', PROPOSE, failure('unknown-validator')],
        [undefined, PROPOSE, failure('usage', '--home')],
        ['validator 1', [...PROPOSE.slice(0, -1), '5'], failure('measure-invalid', 12)],
        ['validator 1', ['propose', 'upgrade', '--protocol', '3', '--at', '500'], failure('measure-invalid')],
        ['validator 1', ['approve', '0123456789'], failure('unknown-motion', '0123456789')],
        ['validator 1', ['approve', '0123456'], failure('usage', '8 to 64')],
        ['validator 1', ['propose', 'coup', '--protocol', '2', '--at', '9'], failure('usage', 'coup')],
        ['validator 1', ['propose', 'upgrade', '--at', '9'], failure('usage', '--protocol')],
      ]
      for (const [name, args, expected] of refusals) {
        const refused = await run(name, ...args)
        assert.notEqual(refused.exitCode, 0)
        assertShows(refused, expected)
      }
    }, OLDEST_VERSION))

  it('takes in an institution by its card: proposed, compared, approved, and accepted by its own node', () =>
    inTown(async ({ chain, file, run }) => {
      const card = file('theatre.json', encodeCard(anInstitution('Theatre', { made: justNow() })))
      const proposed = await run('validator 1', 'propose', 'join', card)
      assert.equal(proposed.exitCode, 0, proposed.stderr)
      // Ten blocks of notice, and 24 times as many to approve.
      assertShows(proposed.stdout, 'Theatre', 'height 252', 'height 242', '240 blocks')
      const list = await run(undefined, 'list')
      assert.ok(list.stdout.includes(`key of Theatre as validator: ${toHex(keyOf('Theatre'))}\n`))
      assert.ok(list.stdout.includes(`key of Theatre as trustee: ${toHex(keyOf('trustee of Theatre'))}\n`))
      const id = toHex(governance(chain.state).motions[0]!.id)
      await run('validator 2', 'propose', 'join', card)
      const decided = await run('validator 3', 'approve', id)
      const awaited = 'Theatre must accept up to height 250, in 246 blocks, 4 min at most. Its node does so'
      assertShows(decided.stdout, 'Theatre', 'height 252')
      assert.ok(decided.stdout.includes(awaited))
      assert.ok((await run(undefined, 'list')).stdout.includes(awaited))
      extend(chain, [anAcceptance(chain, 'Theatre', 4)])
      const { stdout } = await run(undefined, 'list')
      assertShows(stdout, 'Theatre', 'height 252', 'height 4')

      const another = file('opera.json', encodeCard(anInstitution('Opera', { made: justNow() })))
      const early = await run('validator 1', 'propose', 'join', another)
      assertFails(early, 'measure-invalid', 'height 252', '--at')
    }))

  it('names validators that were convicted, with the evidence that a proposal to remove them rests on', () =>
    inTown(async ({ chain, run }) => {
      const evidence = evidenceAgainst(chain.networkId, 'validator 4')
      extend(chain, [evidence])
      const id = toHex(transactionId(evidence))
      const list = await run(undefined, 'list')
      assertShows(list.stdout, 'validator 4', 'height 7')
      assert.ok(list.stdout.includes(`transaction ${id} in block 2.`))
      assertShows(list.stdout, 'psephos governance propose leave --home', '"validator 4"')
      const proposed = await run('validator 1', 'propose', 'leave', 'validator 4')
      const reason = `(the old key contradicted itself at height 7: evidence ${id})`
      assert.ok(
        proposed.stdout.startsWith(`Proposed: validator 4 leaves as validator ${reason}, from height`),
      )
      const motions = await run(undefined, 'list')
      assertShows(motions.stdout, 'validator 2 and validator 3')
    }))

  it('lets a validator that joined later propose, and no more whom it replaced', () =>
    inTown(async ({ chain, run }) => {
      const change = aChange('validator', { leaving: 'validator 3', joining: 'stranger' })
      const motion = aMotionFor(chain, 'validator 1', { kind: 'offices', changes: [change], from: 12 })
      extend(chain, [
        motion,
        ...['validator 2', 'validator 3'].map((name) => anApproval(chain, name, motion)),
      ])
      extend(chain, [anAcceptance(chain, 'stranger', 2)])
      while (chain.state.head.height < 12) extend(chain, [])
      const late = await run('stranger', 'propose', 'leave', 'registrar 1')
      assertShows(late.stdout, 'registrar 1')
      const list = await run('validator 3', 'list')
      assertShows(list.stdout, 'stranger', 'validator 1, validator 2 and validator 4')
      const show = await run(undefined, 'show')
      assertShows(show.stdout, 'validators 4, of which 3')
      assertShows(show.stdout, 'stranger')
      const gone = await run('validator 3', 'propose', 'leave', 'registrar 2')
      assertFails(gone, 'unknown-validator')
    }))

  it('chooses the height of an upgrade, says when it comes, and does not move a decided one', () =>
    inTown(async ({ chain, run }) => {
      const propose = () => run('validator 1', 'propose', 'upgrade', '--protocol', '6')
      assertShows((await propose()).stdout, 'height 252')
      approveAll(chain)
      assertShows((await propose()).stdout, 'height 252')
    }, 5))

  it('removes a stolen key before its planned retirement, and names the dropped decision', () =>
    inTown(async ({ chain, run }) => {
      const leave = (at: string) => run('validator 1', 'propose', 'leave', 'registrar 3', '--at', at)
      assertFails(await leave('2592000'), 'measure-invalid', 2592000)
      await leave('9000')
      approveAll(chain)
      assertFails(await leave('9001'), 'unknown-party')
      const dropped = ['registrar 3', 'height 9000']
      assertShows((await leave('20')).stderr, dropped)
      assertShows((await run(undefined, 'list')).stdout, dropped)
      approveAll(chain)
      assert.equal(genesisAt(chain.state, 20).registrars.length, 2)
    }))

  it('keeps an admitted registrar from taking office', () =>
    inTown(async ({ chain, run }) => {
      const changes = [aChange('registrar', { joining: 'registrar 4' })]
      extend(chain, [aMotionFor(chain, 'validator 1', { kind: 'offices', changes, from: 9000 })])
      approveAll(chain)
      await run('validator 1', 'propose', 'leave', 'registrar 4', '--at', '20')
      approveAll(chain)
      assert.equal(genesisAt(chain.state, 9000).registrars.length, 3)
    }))

  it('proposes only upgrades on an older network, and approves the motion of an older release with a warning', () =>
    inTown(async ({ chain, run }) => {
      for (const words of [
        ['leave', 'registrar 1'],
        ['address', '/dns4/new.example/tcp/26656', '--yes'],
      ])
        assertFails(await run('validator 1', 'propose', ...words), 'wrong-version', 'version 5')

      const changes = [{ office: 'registrar', leaving: keyOf('registrar 1') }] as const
      const motion = aMotionFor(chain, 'validator 2', { kind: 'offices', changes, from: 30 })
      extend(chain, [motion])
      const { stderr, exitCode } = await run('validator 1', 'approve', toHex(transactionId(motion)))
      assert.equal(exitCode, 0, stderr)
      assertShows(stderr, 'warning:', 'psephos 0.9')
    }, 5))

  it('changes a parameter, from a height of the proposer’s choice', () =>
    inTown(async ({ run }) => {
      const proposed = await run('validator 1', 'propose', 'parameter', 'heartbeatMs', '500', '--at', '20')
      assertShows(proposed.stdout, 'heartbeatMs 500', 'height 20')
      const unknown = await run('validator 1', 'propose', 'parameter', 'heartbeat', '500')
      assertFails(unknown, 'usage', 'blockIntervalMs', '"heartbeat"')
    }))

  for (const [when, answer] of [
    ['before the peers get it', undefined],
    ['after the peers have accepted it', 'accepted'],
  ] as const)
    it(`signs a motion again if an earlier decision takes effect ${when}`, () =>
      inTown(async ({ chain, run, onSubmit }) => {
        const changes = [aChange('registrar', { joining: 'registrar 9' })]
        extend(chain, [aMotionFor(chain, 'validator 1', { kind: 'offices', changes, from: 15 })])
        approveAll(chain)
        onSubmit(() => {
          if (chain.state.head.height >= 15) return undefined
          while (chain.state.head.height < 15) extend(chain, [])
          return answer
        })

        const proposed = await run('validator 1', 'propose', 'parameter', 'heartbeatMs', '500', '--at', '99')
        assertShows(proposed.stdout, 'heartbeatMs 500', 'height 99')
        assert.equal(governance(chain.state).motions.length, 1)
      }))

  const SHORTER = ['propose', 'parameter', 'roundTimeoutCapMs', '20000']
  const aRival = (chain: TestChain, author: string, from: number) =>
    aMotionFor(chain, author, { kind: 'parameters', values: { roundTimeoutCapMs: 20_000 }, from })

  it('approves the first of the rivals that have reached the chain beside its own motion', () =>
    inTown(async ({ chain, run, onSubmit }) => {
      onSubmit(() => {
        if (chain.state.head.height === 1)
          extend(chain, [aRival(chain, 'validator 4', 251), aRival(chain, 'validator 3', 250)])
      })
      const { stdout } = await run('validator 1', ...SHORTER, '--json')
      const { motions } = governance(chain.state)
      assert.equal(JSON.parse(stdout).motion, toHex(motions[0]!.id))
      assert.deepEqual(
        motions.map(({ measure, approvals }) => [measure.from, approvals]),
        [
          [251, [3, 0]],
          [250, [2]],
          [252, [0]],
        ],
      )

      for (const name of ['validator 3', 'validator 2'])
        assert.equal(JSON.parse((await run(name, ...SHORTER, '--json')).stdout).decided, true)
      assert.deepEqual([governance(chain.state).decisions, governance(chain.state).motions], [1, []])
    }))

  it('approves no rival that hurries the change or puts it off', () =>
    inTown(async ({ chain, run, onSubmit }) => {
      onSubmit(() => {
        if (chain.state.head.height === 1)
          extend(chain, [aRival(chain, 'validator 4', 20), aRival(chain, 'validator 3', 9000)])
      })
      for (const name of ['validator 1', 'validator 2'])
        assert.equal((await run(name, ...SHORTER)).exitCode, 0)
      const approvals = governance(chain.state).motions.map((motion) => motion.approvals)
      assert.deepEqual(approvals, [[3], [2], [0, 1]])
    }))

  for (const [what, value, code] of [
    ['the same', 20_000, undefined],
    ['something else', 30_000, 'stale-motion'],
  ] as const)
    it(`proposes nothing more if the others decide ${what} while its motion is under way`, () =>
      inTown(async ({ chain, run, onSubmit }) => {
        onSubmit(() => {
          if (chain.state.head.height > 1) return
          const values = { roundTimeoutCapMs: value }
          extend(chain, [aMotionFor(chain, 'validator 4', { kind: 'parameters', values, from: 251 })])
          approveAll(chain)
        })
        const { error } = JSON.parse((await run('validator 1', ...SHORTER, '--json')).stdout)
        assert.deepEqual([error?.code, governance(chain.state).motions], [code, []])
      }))

  it('takes a removal as done only if that name had the office', () =>
    inTown(async ({ chain, run }) => {
      await run('validator 1', 'propose', 'leave', 'registrar 3')
      approveAll(chain)
      assert.match((await run('validator 1', 'propose', 'leave', 'registrar 3')).stdout, /^Nothing to do/)
      assertFails(await run('validator 1', 'propose', 'leave', 'registrar 33'), 'unknown-party')
    }))

  it('asks before a validator leaves if no node tells who is up, and warns a script', () =>
    inTown(async ({ chain, run, answer }) => {
      const leave = ['propose', 'leave', 'validator 4']
      const declined = await answer('no', 'validator 1', ...leave)
      assertFails(declined, 'not-confirmed')
      assert.equal(governance(chain.state).motions.length, 0)

      assertShows((await run('validator 1', ...leave)).stderr, 'warning:')
      assert.equal(governance(chain.state).motions.length, 1)
    }))

  it('says how long a parameter stretches the notice, and asks both proposer and approver at a terminal', () =>
    inTown(async ({ chain, run, answer }) => {
      const declined = async (
        expected: Expected,
        name: string,
        ...args: readonly string[]
      ): Promise<void> => {
        const { stderr } = await answer('no', name, ...args)
        assertShows(stderr, expected)
        assertFails(stderr, 'not-confirmed')
      }
      const stretch = ['10 s to 100 min', '42 h']
      const slow = ['propose', 'parameter', 'heartbeatMs', '600000']
      await declined(stretch, 'validator 1', ...slow)
      await declined('10 s to 60 min', 'validator 1', 'propose', 'parameter', 'noticeBlocks', '3600')
      await declined(/one validator down/, 'validator 1', 'propose', 'parameter', 'roundTimeoutMs', '30000')
      assert.equal(governance(chain.state).motions.length, 0)
      assertShows((await run('validator 1', ...slow)).stderr, stretch)
      const id = toHex(governance(chain.state).motions[0]!.id)
      assertShows((await run(undefined, 'list')).stdout, stretch)
      await declined(stretch, 'validator 2', 'approve', id)
      assert.equal((await run('validator 2', 'approve', id)).exitCode, 0)
    }))

  it('refuses cards that are none, altered or too old before it asks anybody', () =>
    inTown(async ({ file, run }) => {
      const refused = async (content: Uint8Array, expected: Expected): Promise<void> => {
        const { exitCode, stderr } = await run('validator 1', 'propose', 'join', file('x', content))
        assert.equal(exitCode, 1)
        assertShows(stderr, expected)
      }
      const card = anInstitution('Theatre', { made: justNow() })
      await refused(utf8('{}'), failure('card-invalid'))
      await refused(encodeCard({ ...card, name: 'Opera' }), failure('card-forged'))
      const old = anOffice('registrar', 'Court', '2024-01-01T00:00:00.000Z')
      await refused(encodeCard(old), failure('card-expired'))
    }))
})

describe('psephos governance propose address', () => {
  const NODE = '/dns4/new.example/tcp/7100'
  const publishedIn = ({ state }: TestChain): readonly string[] =>
    genesisAt(state, state.head.height + 1).validators[0]!.addresses

  it('shows the change, publishes it without an approval, and keeps the address of the pages', () =>
    inTown(async ({ chain, run }) => {
      const preview = await run('validator 1', 'propose', 'address', NODE)
      assertShows(preview.stdout + preview.stderr, '/dns4/old', '/dns4/new', failure('not-confirmed'))
      assert.deepEqual(publishedIn(chain), ADDRESSES)
      await exits(run('validator 1', 'propose', 'address', NODE, '--yes'), 0)
      assert.deepEqual(publishedIn(chain), [NODE + peerOf('validator 1'), ADDRESSES[1]])
      const again = await run('validator 1', 'propose', 'address', NODE, '--yes')
      assertFails(again, 'measure-invalid', 'height 32')
    }))

  it('names the unfinished elections before the pages leave their domain', () =>
    inTown(async ({ chain, run }) => {
      anOpenElection(chain)
      const { stdout, stderr } = await run(
        'validator 1',
        'propose',
        'address',
        NODE,
        '/dns4/new.example/tcp/443/https',
      )
      assertShows(stdout + stderr, 'https://old.example/', 'The bridge')
    }))

  it('refuses addresses that nodes cannot use', () =>
    inTown(async ({ chain, run }) => {
      const long = `/dns4/${'a'.repeat(170)}.example/tcp/1`
      for (const [addresses, reason] of [
        [[], failure('usage', 'pages.address')],
        [['new.example'], failure('malformed', 'new.example')],
        [['/dns4/new.example/tcp/443/https'], failure('usage', 'TCP')],
        [['/ip4/0.0.0.0/tcp/7100'], failure('address-invalid', '0.0.0.0')],
        [[NODE + peerOf('validator 2')], failure('address-invalid', peerOf('validator 2'))],
        [[long, long, long, long], failure('usage', 1024)],
      ] as const)
        assertShows((await run('validator 1', 'propose', 'address', ...addresses, '--yes')).stderr, reason)
      assert.deepEqual(publishedIn(chain), ADDRESSES)
    }))
})

describe('validators and the records of an election', () => {
  const VALIDATORS = ['validator 1', 'validator 2', 'validator 3']
  const pass = (chain: TestChain, height: number): void => {
    while (chain.state.head.height < height) extend(chain, [])
  }

  it("remove one candidate's picture, after each has seen what goes", () =>
    inTown(async ({ chain, run }) => {
      const uuid = anOpenElection(chain, { draft: aCouncilDraft(aCouncil(3)) })
      const at = chain.state.head.height + 20
      const propose = (name: string, ...args: readonly string[]): Promise<CommandRun> =>
        run(name, 'propose', 'remove-file', uuid, ...args, '--reason', 'Court order', '--at', `${at}`)
      assertFails(await propose('validator 1', 'Eve'), 'usage', '"Eve"', 'picture 1.2: "Candidate 2"')
      assertFails(await propose('validator 1', 'candidate 2'), 'not-confirmed', '--yes')

      const { motion } = JSON.parse((await propose('validator 1', 'candidate 2', '--yes', '--json')).stdout)
      const approved = await run('validator 2', 'approve', motion, '--yes')
      assertShows(approved.stdout, 'picture 1.2: "Candidate 2"')
      assertLacks(approved.stdout, 'logo', 'document')
      await exits(propose('validator 3', 'picture 1.2', '--yes'), 0)
      await exits(propose('validator 1', 'picture 1.2'), 0)

      pass(chain, at)
      assert.equal(listRemovedFiles(chain.state).length, 1)
      assertShows((await propose('validator 1')).stderr, '"Candidate 2" (removed)')
    }))

  it("hold a disposal alone, and lift another party's hold together", () =>
    inTown(async ({ chain, run }) => {
      const uuid = aDeclaredElection(chain)
      const reasons = (): readonly string[] =>
        standingHoldsOf(recordOf(chain, uuid)).map(({ reason }) => reason)
      extend(chain, [aHold(chain, uuid, 'registrar 3')])
      await run('validator 1', 'hold', uuid, '--reason', 'A doubt', '--yes')
      assert.deepEqual(reasons(), ['A court case', 'A doubt'])

      const at = chain.state.head.height + 20
      const lifting = ['propose', 'lift-hold', uuid, '--reason', 'Its holder has left', '--at', `${at}`]
      assertShows((await run('validator 1', ...lifting)).stderr, '--holder', '"registrar 3"', '"validator 1"')
      for (const name of VALIDATORS) await run(name, ...lifting, '--holder', 'registrar 3')
      pass(chain, at)
      assert.deepEqual(reasons(), ['A doubt'])

      await run('validator 1', 'hold', uuid, '--lift', '--reason', 'Settled', '--yes')
      assert.deepEqual(reasons(), [])
    }))
})
