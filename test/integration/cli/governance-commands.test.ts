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
        assert.match(
          (await run('validator 2', 'approve', stolen!, '--check', check)).stderr,
          /number-differs/,
        )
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
          if (version === 6) assert.match(approved.stderr, /^error: key-needed: .* is making its key/m)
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
      assert.match(refused.stderr, /measure-invalid: nodes cannot use the address /)
      assert.equal(governance(chain.state).motions[0]!.approvals.length, 1)
      const approved = await approve('validator 3', [good])
      assert.equal(approved.exitCode, 0, approved.stderr)
      for (const text of [approved.stderr, (await run(undefined, 'list')).stdout])
        assert.ok(text.includes(`address of new: ${good}`), text)
    }))

  it('takes an upgrade from a proposal over approvals to a decision, and lists who is missing on the way', () =>
    inTown(async ({ chain, run }) => {
      const nothing = await run(undefined, 'list')
      assert.match(
        nothing.stdout,
        /^Protocol version 1 holds at height 1\.\n\nNothing waits for approvals\.\n$/,
      )
      const unknown = await run('validator 1', 'propose', 'upgrade', '--protocol', '99')
      assert.match(
        unknown.stderr,
        /this release knows the protocol up to version \d: install one that knows version 99.*measure-invalid/s,
      )
      const proposed = await run('validator 1', ...PROPOSE)
      assert.equal(proposed.exitCode, 0, proposed.stderr)
      assert.doesNotMatch(proposed.stderr, /install/)
      const id = toHex(governance(chain.state).motions[0]!.id)
      assert.match(
        proposed.stdout,
        /^Proposed: protocol version 2, from height 500 on, in 498 blocks, 8 min at most\.\nThat is about .*\n2 more validators have to approve it, up to height 490, /,
      )
      assert.ok(proposed.stdout.includes(`psephos governance approve ${id} --home DIR`))

      const approved = await run('validator 2', 'approve', id.slice(0, 8))
      assert.match(approved.stdout, /One more validator has to approve it/, approved.stderr)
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
      assert.match(
        (await run('validator 3', 'list')).stdout,
        /approved by validator 1 and validator 2; 1 more needed of validator 3 and validator 4\n/,
      )

      const decided = await run('validator 3', 'approve', id)
      assert.match(
        decided.stdout,
        /^Decided: protocol version 2, from height 500 on\. Every node needs/,
        decided.stderr,
      )
      assert.match(
        (await run(undefined, 'list')).stdout,
        /Version 2 holds from height 500 on, in 496 blocks, 8 min at most; decided at height 4\.\n\nNothing waits/,
      )
    }, OLDEST_VERSION))

  it('refuses in one line whoever is no validator, what cannot be decided, and what is not there', () =>
    inTown(async ({ run }) => {
      const refusals: readonly (readonly [string | undefined, readonly string[], RegExp])[] = [
        [
          'stranger',
          PROPOSE,
          /^error: unknown-validator: .* is not the home of a validator of this network\n$/,
        ],
        [undefined, PROPOSE, /^error: usage: .*give --home DIR\n$/],
        [
          'validator 1',
          [...PROPOSE.slice(0, -1), '5'],
          /error: measure-invalid: height 5 is too early; the first possible is 12/,
        ],
        [
          'validator 1',
          ['propose', 'upgrade', '--protocol', '3', '--at', '500'],
          /measure-invalid: .*does not follow/,
        ],
        [
          'validator 1',
          ['approve', '0123456789'],
          /^error: unknown-motion: there is no open motion whose id begins with 0123456789/,
        ],
        [
          'validator 1',
          ['approve', '0123456'],
          /^error: usage: give the id of a motion, or its first digits: 8 to 64/,
        ],
        [
          'validator 1',
          ['propose', 'coup', '--protocol', '2', '--at', '9'],
          /^error: usage: .*unknown command 'coup'/,
        ],
        [
          'validator 1',
          ['propose', 'upgrade', '--at', '9'],
          /^error: usage: required option '--protocol <version>'/,
        ],
      ]
      for (const [name, args, expected] of refusals) {
        const refused = await run(name, ...args)
        assert.notEqual(refused.exitCode, 0)
        assert.match(refused.stderr.replace(/^warning: .*\n/, ''), expected)
      }
    }, OLDEST_VERSION))

  it('takes in an institution by its card: proposed, compared, approved, and accepted by its own node', () =>
    inTown(async ({ chain, file, run }) => {
      const card = file('theatre.json', encodeCard(anInstitution('Theatre', { made: justNow() })))
      const proposed = await run('validator 1', 'propose', 'join', card)
      assert.equal(proposed.exitCode, 0, proposed.stderr)
      // Ten blocks of notice, and 24 times as many to approve.
      assert.match(
        proposed.stdout,
        /^Proposed: Theatre joins as validator and trustee, from height 252 on, .*\n2 more .* up to height 242, in 240 blocks, 4 min at most:\n/,
      )
      const list = await run(undefined, 'list')
      assert.ok(list.stdout.includes(`key of Theatre as validator: ${toHex(keyOf('Theatre'))}\n`))
      assert.ok(list.stdout.includes(`key of Theatre as trustee: ${toHex(keyOf('trustee of Theatre'))}\n`))
      const id = toHex(governance(chain.state).motions[0]!.id)
      await run('validator 2', 'propose', 'join', card)
      const decided = await run('validator 3', 'approve', id)
      const awaited = 'Theatre must accept up to height 250, in 246 blocks, 4 min at most. Its node does so'
      assert.match(decided.stdout, /^Decided: Theatre joins .*, from height 252 on\.\n/, decided.stderr)
      assert.ok(decided.stdout.includes(awaited))
      assert.ok((await run(undefined, 'list')).stdout.includes(awaited))
      extend(chain, [anAcceptance(chain, 'Theatre', 4)])
      const { stdout } = await run(undefined, 'list')
      assert.match(
        stdout,
        /not in force yet:\n\n {2}Theatre joins .* from height 252 on, .*at height 4\n\nNo/,
      )

      const another = file('opera.json', encodeCard(anInstitution('Opera', { made: justNow() })))
      const early = await run('validator 1', 'propose', 'join', another)
      assert.match(
        early.stderr,
        /^error: measure-invalid: only one validator .* from height 252 on, in .* at most; .*--at, or propose this again then\n$/,
      )
    }))

  it('names validators that were convicted, with the evidence that a proposal to remove them rests on', () =>
    inTown(async ({ chain, run }) => {
      const evidence = evidenceAgainst(chain.networkId, 'validator 4')
      extend(chain, [evidence])
      const id = toHex(transactionId(evidence))
      const list = await run(undefined, 'list')
      assert.match(list.stdout, /validator 4 contradicted itself at height 7:/)
      assert.ok(list.stdout.includes(`transaction ${id} in block 2.`))
      assert.match(list.stdout, /psephos governance propose leave --home \S+ "validator 4"/)
      const proposed = await run('validator 1', 'propose', 'leave', 'validator 4')
      const reason = `(the old key contradicted itself at height 7: evidence ${id})`
      assert.ok(
        proposed.stdout.startsWith(`Proposed: validator 4 leaves as validator ${reason}, from height`),
      )
      const motions = await run(undefined, 'list')
      assert.match(motions.stdout, /2 more needed of validator 2 and validator 3\n/)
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
      assert.match(late.stdout, /^Proposed: registrar 1 leaves as registrar/, late.stderr)
      const list = await run('validator 3', 'list')
      assert.match(
        list.stdout,
        /approved by stranger; 2 more needed of validator 1, validator 2 and validator 4/,
      )
      const show = await run(undefined, 'show')
      assert.match(show.stdout, /^validators +4, of which 3 decide/m)
      assert.match(show.stdout, /^validator 2 .*\nstranger /m)
      const gone = await run('validator 3', 'propose', 'leave', 'registrar 2')
      assert.match(gone.stderr, /^error: unknown-validator: .* is not the home of a validator/)
    }))

  it('chooses the height of an upgrade, says when it comes, and does not move a decided one', () =>
    inTown(async ({ chain, run }) => {
      const propose = () => run('validator 1', 'propose', 'upgrade', '--protocol', '6')
      assert.match((await propose()).stdout, /from height 252 on, .*\nThat is about \w+day.* \d\d:\d\d /)
      approveAll(chain)
      assert.match((await propose()).stdout, /^Nothing to do.*Version 6 holds from height 252 on/s)
    }, 5))

  it('removes a stolen key before its planned retirement, and names the dropped decision', () =>
    inTown(async ({ chain, run }) => {
      const leave = (at: string) => run('validator 1', 'propose', 'leave', 'registrar 3', '--at', at)
      assert.match((await leave('2592000')).stderr, /too far away/)
      await leave('9000')
      approveAll(chain)
      assert.match((await leave('9001')).stderr, /decided already .*an earlier height/)
      const dropped = /This drops the decision: registrar 3 leaves as registrar, from height 9000 on/
      assert.match((await leave('20')).stderr, dropped)
      assert.match((await run(undefined, 'list')).stdout, dropped)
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
        assert.match(
          (await run('validator 1', 'propose', ...words)).stderr,
          /^error: wrong-version: .*version 5/m,
        )

      const changes = [{ office: 'registrar', leaving: keyOf('registrar 1') }] as const
      const motion = aMotionFor(chain, 'validator 2', { kind: 'offices', changes, from: 30 })
      extend(chain, [motion])
      const { stderr, exitCode } = await run('validator 1', 'approve', toHex(transactionId(motion)))
      assert.equal(exitCode, 0, stderr)
      assert.match(stderr, /Only psephos 0.9 checks/)
    }, 5))

  it('changes a parameter, from a height of the proposer’s choice', () =>
    inTown(async ({ run }) => {
      const proposed = await run('validator 1', 'propose', 'parameter', 'heartbeatMs', '500', '--at', '20')
      assert.match(proposed.stdout, /^Proposed: heartbeatMs 500, from height 20 on/, proposed.stderr)
      assert.doesNotMatch(proposed.stderr, /notice/)
      const unknown = await run('validator 1', 'propose', 'parameter', 'heartbeat', '500')
      assert.match(
        unknown.stderr,
        /^error: usage: there is no parameter "heartbeat"; there are blockIntervalMs/,
      )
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
        assert.match(proposed.stdout, /^Proposed: heartbeatMs 500, from height 99 on/, proposed.stderr)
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
      assert.match((await run('validator 1', 'propose', 'leave', 'registrar 33')).stderr, /unknown-party/)
    }))

  it('asks before a validator leaves if no node tells who is up, and warns a script', () =>
    inTown(async ({ chain, run, answer }) => {
      const leave = ['propose', 'leave', 'validator 4']
      const declined = await answer('no', 'validator 1', ...leave)
      assert.match(declined.stderr, /unknown how many failures.*not-confirmed: nothing was signed/s)
      assert.equal(governance(chain.state).motions.length, 0)

      assert.match((await run('validator 1', ...leave)).stderr, /warning: the network may stop at height/)
      assert.equal(governance(chain.state).motions.length, 1)
    }))

  it('says how long a parameter stretches the notice, and asks both proposer and approver at a terminal', () =>
    inTown(async ({ chain, run, answer }) => {
      const declined = async (expected: RegExp, name: string, ...args: readonly string[]): Promise<void> => {
        const { stderr } = await answer('no', name, ...args)
        assert.match(stderr, expected)
        assert.match(stderr, /not-confirmed: nothing was signed/)
      }
      const stretch =
        /stretches the notice from 10 s to 100 min on a quiet network\..*without --at waits 42 h\./s
      const slow = ['propose', 'parameter', 'heartbeatMs', '600000']
      await declined(stretch, 'validator 1', ...slow)
      await declined(/from 10 s to 60 min/, 'validator 1', 'propose', 'parameter', 'noticeBlocks', '3600')
      await declined(/one validator down/, 'validator 1', 'propose', 'parameter', 'roundTimeoutMs', '30000')
      assert.equal(governance(chain.state).motions.length, 0)
      assert.match((await run('validator 1', ...slow)).stderr, stretch)
      const id = toHex(governance(chain.state).motions[0]!.id)
      assert.match((await run(undefined, 'list')).stdout, stretch)
      await declined(stretch, 'validator 2', 'approve', id)
      assert.equal((await run('validator 2', 'approve', id)).exitCode, 0)
    }))

  it('refuses cards that are none, altered or too old before it asks anybody', () =>
    inTown(async ({ file, run }) => {
      const refused = async (content: Uint8Array, expected: RegExp): Promise<void> => {
        const { exitCode, stderr } = await run('validator 1', 'propose', 'join', file('x', content))
        assert.equal(exitCode, 1)
        assert.match(stderr, expected)
      }
      const card = anInstitution('Theatre', { made: justNow() })
      await refused(utf8('{}'), /^error: card-invalid: .*not a card/)
      await refused(encodeCard({ ...card, name: 'Opera' }), /^error: card-forged: .*ask for it again/)
      const old = anOffice('registrar', 'Court', '2024-01-01T00:00:00.000Z')
      await refused(encodeCard(old), /^error: card-expired: .*ask for a new one/)
    }))
})

describe('psephos governance propose address', () => {
  const NODE = '/dns4/new.example/tcp/7100'
  const publishedIn = ({ state }: TestChain): readonly string[] =>
    genesisAt(state, state.head.height + 1).validators[0]!.addresses

  it('shows the change, publishes it without an approval, and keeps the address of the pages', () =>
    inTown(async ({ chain, run }) => {
      const preview = await run('validator 1', 'propose', 'address', NODE)
      assert.match(preview.stdout + preview.stderr, /before +\/dns4\/old.*new +\/dns4\/new.*not-confirmed/s)
      assert.doesNotMatch(preview.stdout + preview.stderr, /letters/)
      assert.deepEqual(publishedIn(chain), ADDRESSES)
      const sent = await run('validator 1', 'propose', 'address', NODE, '--yes')
      assert.match(sent.stdout, /Published: the addresses of validator 1\./, sent.stderr)
      assert.deepEqual(publishedIn(chain), [NODE + peerOf('validator 1'), ADDRESSES[1]])
      const again = await run('validator 1', 'propose', 'address', NODE, '--yes')
      assert.match(again.stderr, /changed at height 2; try again from height 32 on/)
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
      assert.match(stdout + stderr, /leave https:\/\/old\.example\/.*letters.*unfinished:\n {2}\w+ {2}\w/s)
    }))

  it('refuses addresses that nodes cannot use', () =>
    inTown(async ({ chain, run }) => {
      const long = `/dns4/${'a'.repeat(170)}.example/tcp/1`
      for (const [addresses, reason] of [
        [[], /node.yaml has no pages.address/],
        [['new.example'], /not a multiaddr/],
        [['/dns4/new.example/tcp/443/https'], /the first needs a host and a TCP port/],
        [['/ip4/0.0.0.0/tcp/7100'], /cannot connect/],
        [[NODE + peerOf('validator 2')], /peer id of another node/],
        [[long, long, long, long], /more than 1024 bytes/],
      ] as const)
        assert.match((await run('validator 1', 'propose', 'address', ...addresses, '--yes')).stderr, reason)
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
      assert.match(
        (await propose('validator 1', 'Eve')).stderr,
        /no file is called "Eve".*logo.*picture 1\.2: "Candidate 2"/s,
      )
      assert.match((await propose('validator 1', 'candidate 2')).stderr, /nothing was signed.*--yes/)

      const { motion } = JSON.parse((await propose('validator 1', 'candidate 2', '--yes', '--json')).stdout)
      const approved = await run('validator 2', 'approve', motion, '--yes')
      assert.match(approved.stdout, /every node deletes:.*picture 1\.2: "Candidate 2".*cannot be undone/s)
      assert.doesNotMatch(approved.stdout, /logo|document/)
      assert.match((await propose('validator 3', 'picture 1.2', '--yes')).stdout, /Decided: the removal/)
      assert.match((await propose('validator 1', 'picture 1.2')).stdout, /Nothing to do/)

      pass(chain, at)
      assert.equal(listRemovedFiles(chain.state).length, 1)
      assert.match((await propose('validator 1')).stderr, /"Candidate 2" \(removed\)/)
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
      assert.match((await run('validator 1', ...lifting)).stderr, /--holder: "registrar 3" .*"validator 1"/)
      for (const name of VALIDATORS) await run(name, ...lifting, '--holder', 'registrar 3')
      pass(chain, at)
      assert.deepEqual(reasons(), ['A doubt'])

      await run('validator 1', 'hold', uuid, '--lift', '--reason', 'Settled', '--yes')
      assert.deepEqual(reasons(), [])
    }))
})
