import { strict as assert } from 'node:assert'
import { readFileSync, rmSync } from 'node:fs'
import { TEXTS as LETTERS_TEXTS } from '../../../apps/locales/compiled/letters.ts'
import { TEXTS as RULES_TEXTS } from '../../../apps/locales/compiled/rules.ts'
import { TEXTS as VERDICT_TEXTS } from '../../../apps/locales/compiled/verdict.ts'
import { MOTION_REQUEST_MS } from '../../../apps/office/acts/meeting/limits.ts'
import { say } from '../../../apps/office/base/diagnostics/message.ts'
import { MOTION_CREDENTIALS_MAX } from '../../../apps/office/base/limits.ts'
import { attachCompanion } from '../../../apps/office/importing/drafts/translations.ts'
import { requestId } from '../../../apps/office/network/queries/request-status.ts'
import { requireRoom } from '../../../apps/office/register/codes/motion-rolls.ts'
import { unwrap } from '../../../core/base/result.ts'
import { openRequests } from '../../../core/ledger/changes/allowed.ts'
import { companionOf } from '../../../core/ledger/record/companion.ts'
import { closingOf, madeChanges, provisionsOf } from '../../../core/ledger/record/course.ts'
import { memberUuid } from '../../../core/ledger/record/series.ts'
import { statusOf } from '../../../core/ledger/record/status.ts'
import { mayHoldCount } from '../../../core/ledger/trustee/held-count.ts'
import { ANY, assertFails, assertLacks, assertShows, exits, withCode } from '../../support/doors/outcomes.ts'
import { agreeOn } from '../../support/ledger/endings.ts'
import {
  aChain,
  aGenesis,
  aPreparation,
  aRoll,
  aTrustee,
  extend,
  type TestChain,
} from '../../support/ledger/ledger-builders.ts'
import { inAMeeting, SPARE, type TestMeeting } from '../../support/office/meeting.ts'
import { runCommand } from '../../support/processes/command-line.ts'

function meeting(use: (meeting: TestMeeting, chain: TestChain) => Promise<void>): () => Promise<void> {
  return () => {
    const chain = aChain(aGenesis({ registrars: 2, trustees: [aTrustee('trustee 1')] }))
    return inAMeeting(chain, (made) => use(made, chain))
  }
}

describe('psephos meeting', () => {
  it(
    'words a choice of persons with an answer that cannot win',
    meeting(async ({ id, run, chairKey }) => {
      const choice = ['--seats', '2', '--answers', 'Ada', 'Bo', 'Abstain', '--cannot-win', 'Abstain']
      const ran = await run('meeting', 'word', id, 'Auditors', ...choice, '--key', chairKey)
      assert.equal(ran.exitCode, 0, ran.stderr)
      assertShows(ran.stderr, RULES_TEXTS.cannotWin({ names: 'Abstain' }))
    }),
  )

  it(
    'has letters that do not say that its end may be moved',
    meeting(async ({ roster, run, write, path }) => {
      const shown = write('show.json', (await run('election', 'show', roster, '--json')).stdout)
      const options = ['--draft', shown, '--where', 'Hall', '--out', path('letters.html')]
      await runCommand(['credentials', 'letters', path('letters'), ...options])
      assertLacks(readFileSync(path('letters.html'), 'utf8'), LETTERS_TEXTS.phrases.movable({ time: ANY }))
    }),
  )

  it(
    'takes a motion from its wording to its verdict, with both registrars at each step',
    meeting(async ({ id, run, word, act, vote, count, record }) => {
      await word('Raise the dues?')
      assertShows((await act(1, 'sign', 1)).stderr, 'Raise the dues?', 'Abstain')
      assertShows((await act(2, 'open', 1)).stdout, 'registrar 2 (1/2')
      assert.equal(vote(1, 0), false)
      assertShows((await act(1, 'open', 1)).stdout, '0 of 4')
      assert.deepEqual(
        [0, 3, SPARE].map((member) => vote(1, member)),
        [true, true, false],
      )
      assertFails(await act(1, 'close', 1), 'change-invalid', 3)
      vote(1, 1)
      // Member 3 has two votes, and the two others have one each.
      const accept = '--accept-disclosure'
      assert.match((await act(1, 'close', 1, accept, '--reason', 'Statutes')).stdout, /Motion 1 is open/)
      assertFails(await act(2, 'close', 1), 'reveals-votes')
      await exits(act(2, 'close', 1, accept, '--timeout', '1'), 0)
      assert.equal(mayHoldCount(record(1)), false)
      count(1)
      assert.equal(record(1).roll?.totalWeight, 5n)
      assertShows((await run('meeting', 'show', id)).stdout, VERDICT_TEXTS.carried)
    }),
  )

  it(
    'does not open a motion that was signed before a code was replaced, but its rewording',
    meeting(async ({ word, act, vote, replaceCode }) => {
      await word('Raise the dues?')
      for (const registrar of [1, 2] as const) await act(registrar, 'sign', 1)
      replaceCode()
      assertFails(await act(1, 'open', 1), 'motion-outdated')
      await word('Raise the dues?')
      assertFails(
        await act(1, 'open', 2),
        'motion-moved-on',
        'Motion 1',
        say.motion.errors.onFloor({ number: 1 }),
      )
      for (const registrar of [1, 2] as const) await act(registrar, 'cancel', 1, '--reason', 'A stolen code')
      for (const registrar of [1, 2, 1] as const) await act(registrar, 'open', 2)
      assert.deepEqual([vote(2, 0), vote(2, SPARE)], [false, true])
    }),
  )

  it(
    'neither strikes members off the roster nor lists its voters, because ballots are cast on motions',
    meeting(async ({ roster, run, write, path, record }) => {
      const register = ['--register', path('letters/register.csv')]
      const strike = ['roll', 'strike', roster, write('paper.csv', 'name\nMember 0\n'), ...register]
      const struck = await run(...strike, '--key', path('registrar 1.key'), '--yes')
      assertFails(struck, 'refused', 'psephos change remove')
      assert.equal(record(0).paper, undefined)
      const listed = await run('roll', 'voted', roster, ...register, '--out', path('voted.csv'))
      assertFails(listed, 'refused')
    }),
  )

  it(
    'cannot be opened with change sign, which does not check the codes',
    meeting(async ({ word, act, run, path, record, replaceCode }) => {
      const second = path('registrar 2.key')
      await word('Raise the dues?')
      await act(2, 'sign', 1)
      await act(1, 'open', 1)
      replaceCode()
      const request = requestId(openRequests(record(1), 0)[0]!.request)
      const { stderr } = await run('change', 'sign', record(1).draft.uuid, request, '--key', second, '--yes')
      assert.equal(record(1).phase, 'frozen')
      assertFails(stderr, 'usage', 'psephos meeting open')
    }),
  )

  it(
    'signs neither the false roll of another registrar, nor a motion with other terms',
    meeting(async ({ id, word, act, record }, chain) => {
      await word('Raise the dues?')
      const { chunks, signatures } = aPreparation(chain.networkId, record(1).draft, aRoll(4))
      extend(chain, [...chunks, signatures[0]!])
      await act(2, 'sign', 1)
      assert.deepEqual(
        record(1).rolls.map(({ signers }) => signers.length),
        [1, 1],
      )
      const { draft } = record(1)
      const { series, provisions } = companionOf(record(1))
      const rules = { ...companionOf(record(1)).rules!, eligible: { people: 900, weight: 900 } }
      const early = { ...draft, uuid: memberUuid(id, 2), description: '', closesAt: draft.opensAt + 1000 }
      const unusual = unwrap(
        attachCompanion(early, { series, rules, provisions: { ...provisions, spares: 9 } }),
      )
      extend(chain, [aPreparation(chain.networkId, unusual, aRoll(4)).draft])
      assert.match(
        (await act(2, 'sign', 2)).stderr,
        /a name that differs.*another closing.*other provisions.*number of eligible voters/s,
      )
      assert.deepEqual(record(2).rolls, [])
    }),
  )

  it(
    'keeps the ballot of a member who is removed after the motion has closed',
    meeting(async ({ roster, word, act, run, path, vote, record }, chain) => {
      const remove = async (name: string, registrar: number): Promise<void> => {
        const files = [
          '--register',
          path('letters/register.csv'),
          '--key',
          path(`registrar ${registrar}.key`),
        ]
        const ran = await run('change', 'remove', roster, name, ...files, '--reason', 'Has left', '--yes')
        assert.equal(ran.exitCode, 0, ran.stderr)
      }
      await word('Raise the dues?')
      for (const registrar of [1, 2, 1] as const) await act(registrar, 'open', 1)
      for (const member of [0, 1, 2]) vote(1, member)
      await remove('Member 1', 1)
      agreeOn(chain, record(1).draft.uuid, {
        kind: 'move',
        from: closingOf(record(1)),
        to: chain.state.head.time + 120_000,
      })
      extend(chain, [], closingOf(record(1)))
      assert.equal(statusOf(record(1)), 'closed')

      // The first signature has named the motion, too, so it is given again.
      for (const name of ['Member 1', 'Member 0'])
        for (const registrar of [2, 1]) await remove(name, registrar)
      assert.deepEqual([madeChanges(record(0)).length, record(1).voted], [2, 3])
    }),
  )

  it(
    'forgets the codes only once motions.json is there',
    meeting(async ({ id, motions, run, path }) => {
      const forget = ['credentials', 'forget', path('letters'), '--yes']
      rmSync(motions)
      assertFails(await runCommand(forget), 'codes-needed', 'meeting prepare')
      assert.equal((await run('meeting', 'prepare', id, path('letters'))).exitCode, 0)
      assert.equal((await runCommand(forget)).exitCode, 0)
    }),
  )

  it(
    'refuses a changed motions.json, and lets a request to open expire',
    meeting(async ({ motions, write, word, act, record }, chain) => {
      await word('Raise the dues?')
      const { seal, codes } = JSON.parse(readFileSync(motions, 'utf8')) as {
        seal: string
        codes: unknown[][]
      }
      const signWith = async (lines: unknown): Promise<string> =>
        (await act(1, 'sign', 1, '--motions', write('other.json', JSON.stringify({ seal, codes: lines }))))
          .stderr
      assertFails(await signWith(codes.with(0, codes[0]!.with(2, codes[1]![2]))), 'motions-unfit', 'sealed')
      assertFails(await signWith(codes.with(0, codes[0]!.with(1, 9))), 'motions-unfit', 'roll')
      assertFails(await signWith('none'), 'motions-unfit', 'other.json')
      await signWith([...codes.slice(1), codes[0]])
      await act(2, 'open', 1)
      extend(chain, [], chain.state.head.time + MOTION_REQUEST_MS)
      await act(1, 'open', 1)
      assert.equal(record(1).phase, 'frozen')
    }),
  )

  it(
    'withdraws an unsigned motion for the next one, until all numbers are used',
    meeting(async ({ id, run, word }) => {
      for (const question of ['One?', 'Two?', '🚣'.repeat(60)]) await word(question)
      assertFails(await word('Four?'), 'motions-used', 3)
      const { motions } = JSON.parse((await run('meeting', 'show', id, '--json')).stdout)
      assert.deepEqual(
        motions.map(({ stage }: { stage: string }) => stage),
        ['cancelled', 'cancelled', 'unsigned'],
      )
      assertFails(await run('meeting', 'show', 'nonsense'), 'unknown-election', 'nonsense')
    }),
  )

  it(
    'gives a motion its own earliest closing, and signs none that could not be closed in time',
    meeting(async ({ id, word, act, record }, chain) => {
      extend(chain, [], chain.state.head.time + 10_000)
      const { time } = chain.state.head
      await word('Raise the dues?')
      const { closing, paper, leastBallots } = provisionsOf(record(1))
      assert.deepEqual([closing?.earliest, paper, leastBallots], [time, false, 3])
      const { provisions, ...others } = companionOf(record(1))
      const late = { ...provisions, closing: { ...closing!, earliest: time + 600_000 } }
      const draft = {
        ...record(1).draft,
        uuid: memberUuid(id, 2),
        name: '2. Raise the dues?',
        description: '',
      }
      const slow = unwrap(attachCompanion(draft, { ...others, provisions: late }))
      extend(chain, [aPreparation(chain.networkId, slow, aRoll(4)).draft])
      assertFails(await act(2, 'sign', 2), 'motion-unusual', 'provisions')
    }),
  )

  it(
    'declares the results of all counted motions at once',
    meeting(async ({ id, roster, run, path, word, act, vote, count, record }) => {
      for (const motion of [1, 2]) {
        await word(`Motion ${motion}?`)
        await act(2, 'sign', motion)
        for (const registrar of [1, 2] as const) await act(registrar, 'open', motion)
        for (const member of [0, 1, 2]) vote(motion, member)
        await act(1, 'close', motion)
        await act(2, 'close', motion, '--timeout', '1')
        count(motion)
      }
      await word('Still open?')
      assertFails(
        await run('election', 'declare', roster, '--yes', '--key', path('registrar 1.key')),
        'change-invalid',
      )
      for (const registrar of [1, 2])
        await run('meeting', 'declare', id, '--yes', '--key', path(`registrar ${registrar}.key`))
      assert.deepEqual(
        [1, 2, 3].map((motion) => statusOf(record(motion))),
        ['declared', 'declared', 'draft'],
      )
    }),
  )

  for (const isNamed of [true, false])
    it(
      `is not ended after a motion ${isNamed ? 'of the request' : 'outside the request'} has opened`,
      meeting(async ({ id, run, runAt, path, word, act, vote, record }) => {
        const keyOf = (registrar: number): string[] => ['--key', path(`registrar ${registrar}.key`)]
        if (isNamed) await word('Raise the dues?')
        await run('meeting', 'end', id, '--reason', 'Done', '--yes', ...keyOf(1))
        // The vote begins while the second registrar reads the question.
        const ask = async (): Promise<string> => {
          if (!isNamed) await word('Raise the dues?')
          for (const registrar of [2, 1, 2] as const) await act(registrar, 'open', 1)
          assert.ok(vote(1, 0))
          return 'yes'
        }
        const { stderr } = await runAt({ ask }, 'meeting', 'end', id, ...keyOf(2))
        assert.deepEqual([statusOf(record(0)), statusOf(record(1))], ['frozen', 'open'])
        assertFails(stderr, 'change-invalid', say.request.motionFirst({ name: ANY }))
      }),
    )

  it('limits the number of codes times motions', () => {
    requireRoom(MOTION_CREDENTIALS_MAX / 50, 50)
    assert.throws(
      () => requireRoom(MOTION_CREDENTIALS_MAX / 50 + 1, 50),
      withCode('motions-unfit', say.register.tooManyMotions({ codes: 20001, most: 49 })),
    )
  })
})
