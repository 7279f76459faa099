/** A draft file that states no terms, and commands without options, lose no vote and decide nothing wrongly. */
import { strict as assert } from 'node:assert'
import { randomBytes } from 'node:crypto'
import { readFileSync } from 'node:fs'
import { readCredentials } from '../../../apps/office/register/codes/credentials-file.ts'
import { isoTime } from '../../../core/base/iso-time.ts'
import { unwrap } from '../../../core/base/result.ts'
import { createBallot } from '../../../core/election/ballots/create-ballot.ts'
import { credentialSecret } from '../../../core/election/voters/credentials.ts'
import { closingOf, provisionsOf } from '../../../core/ledger/record/course.ts'
import { statusOf } from '../../../core/ledger/record/status.ts'
import type { ElectionRecord } from '../../../core/ledger/types.ts'
import { withChainCommands } from '../../support/client/chain-commands.ts'
import { succeeded } from '../../support/desk/ballot-papers.ts'
import { aCeremonyRun } from '../../support/ledger/ceremony-builders.ts'
import * as b from '../../support/ledger/ledger-builders.ts'
import { atTimeOf } from '../../support/office/chain-time.ts'
import { runCommand } from '../../support/processes/command-line.ts'

const HOUR_MS = 3_600_000
const QUESTION = { question: 'Build it?', answers: ['Yes', 'No'], min: 1, max: 1 }
const NAMES = ['Ada', 'Ben', 'Cy', 'Di', 'Eva', 'Finn']
const QUORUM = { quorum: 'at least 1/2 of eligible voters' }

interface Scene {
  readonly chain: b.TestChain
  readonly record: () => ElectionRecord
  readonly write: (name: string, text: string) => string
  /** The options with the list of all voters and the register. */
  readonly files: readonly string[]
  readonly roll: string
  /** Runs `psephos GROUP VERB UUID …` as a registrar, and returns the code of its error. */
  readonly errorOf: (
    registrar: 1 | 2,
    command: string,
    ...args: readonly string[]
  ) => Promise<string | undefined>
  /** Has both registrars sign the roll, opens the election, and casts so many ballots. */
  readonly vote: (ballots: number) => Promise<void>
}

/** Drafts an election with these further fields, and makes codes for the first `enrolled` voters. */
function withDraft(
  fields: object,
  use: (scene: Scene) => Promise<void>,
  enrolled = NAMES.length,
): () => Promise<void> {
  return () => {
    const chain = b.aChain(b.aGenesis({ registrars: 2, trustees: [b.aTrustee('validator 1')] }))
    b.extend(chain, [], Date.now())
    return atTimeOf(chain, () =>
      withChainCommands(chain, async ({ run, write, path, key }) => {
        const keys = [
          await key('administrator 1'),
          await key('registrar 1'),
          await key('registrar 2'),
        ] as const
        const file = { name: 'Pool', questions: [QUESTION], opensAt: '+1h', closesAt: '+3h', ...fields }
        const drafted = await run(
          'election',
          'draft',
          write('draft.json', JSON.stringify(file)),
          '--key',
          keys[0],
          '--json',
        )
        const { election: uuid } = JSON.parse(succeeded(drafted))
        const record = (): ElectionRecord => b.recordOf(chain, uuid)

        const listOf = (count: number): string =>
          write(`${count}.csv`, `name\n${NAMES.slice(0, count).join('\n')}\n`)
        const spares = 'spares' in fields ? ['--spares', `${fields.spares}`] : []
        const making = ['--voters', listOf(enrolled), '--election', uuid, '--out', path('codes')]
        succeeded(await runCommand(['credentials', 'generate', ...making, ...spares]))
        const files = ['--voters', listOf(NAMES.length), '--register', path('codes/register.csv')]
        const roll = path('codes/roll.json')

        const errorOf: Scene['errorOf'] = async (registrar, command, ...args) => {
          const { stdout } = await run(
            ...command.split(' '),
            uuid,
            ...args,
            '--key',
            keys[registrar],
            '--yes',
            '--json',
          )
          return JSON.parse(stdout).error?.code
        }
        const accepting = provisionsOf(record()).paper ? ['--accept-disclosure'] : []
        const vote = async (ballots: number): Promise<void> => {
          assert.equal(await errorOf(1, 'roll publish', roll, ...accepting), undefined)
          assert.equal(await errorOf(2, 'roll sign', roll, ...files, ...accepting), undefined)
          b.extend(chain, aCeremonyRun(chain.networkId, record().draft).all)
          b.extend(chain, [], record().draft.opensAt)
          const codes = unwrap(readCredentials(readFileSync(path('codes/credentials.csv')))).slice(0, ballots)
          for (const { credential } of codes) {
            const ballot = createBallot(
              b.beleniosOf(chain, uuid),
              credentialSecret(uuid, credential),
              [[1, 0]],
              randomBytes,
            )
            b.extend(chain, [b.cast(unwrap(ballot))])
          }
        }
        await use({ chain, record, write, files, roll, errorOf, vote })
      }),
    )
  }
}

describe('a draft file without terms', () => {
  it(
    'lets no trustee decrypt a lone ballot',
    withDraft({}, async ({ chain, record, vote }) => {
      await vote(1)
      b.closeElection(chain, record().draft.uuid)
      assert.equal(statusOf(record()), 'closed')
    }),
  )

  for (const fields of [{ paperPlace: 'Town hall' }, { paper: true }])
    it(
      `waits for the box of ${JSON.stringify(fields)}, and takes a late list of its voters`,
      withDraft(fields, async ({ chain, record, write, files, errorOf, vote }) => {
        await vote(4)
        b.closeElection(chain, record().draft.uuid)
        assert.equal(await errorOf(1, 'election release'), 'change-invalid')
        for (const registrar of [1, 2] as const)
          assert.equal(
            await errorOf(registrar, 'roll strike', write('box.csv', 'name\nAda\n'), ...files.slice(2)),
            undefined,
          )
        assert.deepEqual([statusOf(record()), record().voted], ['closed', 3])
      }),
    )

  it(
    'reopens after the network was down over the closing',
    withDraft({}, async ({ chain, record, errorOf, vote }) => {
      await vote(3)
      const back = closingOf(record()) + HOUR_MS
      b.extend(chain, [], back)
      for (const registrar of [1, 2] as const)
        assert.equal(
          await errorOf(registrar, 'change closing', '--to', isoTime(back + HOUR_MS), '--reason', 'Outage'),
          undefined,
        )
      assert.equal(statusOf(record()), 'open')
    }),
  )

  it(
    'has one maker of the codes, whose spares replace a lost letter',
    withDraft({}, async ({ record, files, roll, errorOf, vote }) => {
      assert.equal(await errorOf(2, 'roll publish', roll), 'not-maker')
      await vote(0)
      for (const registrar of [1, 2] as const)
        assert.equal(
          await errorOf(registrar, 'change replace', 'Cy', ...files.slice(2), '--reason', 'Lost'),
          undefined,
        )
      assert.equal(record().changes?.unusedSpares.length, 4)
    }),
  )

  for (const [eligible, error] of [
    [undefined, 'eligible-missing'],
    [NAMES.length - 1, 'eligible-missing'],
    [NAMES.length, undefined],
  ] as const)
    it(
      `${error ? 'refuses' : 'takes'} a roll of half the members for a quorum, if "eligible" is ${eligible}`,
      withDraft(
        { ...QUORUM, eligible },
        async ({ files, roll, errorOf }) =>
          assert.equal(await errorOf(1, 'roll publish', roll, ...files, '--missing', 'omit'), error),
        NAMES.length / 2,
      ),
    )

  it(
    'takes no roll without spares unseen, because it may have only half the members',
    withDraft(
      { ...QUORUM, spares: 0 },
      async ({ roll, errorOf }) => assert.equal(await errorOf(1, 'roll publish', roll), 'eligible-missing'),
      NAMES.length / 2,
    ),
  )
})
