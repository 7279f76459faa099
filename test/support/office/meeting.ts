/** Sets up a meeting on a chain in memory, with the commands. */

import { strict as assert } from 'node:assert'
import { randomBytes } from 'node:crypto'
import { readFileSync } from 'node:fs'
import { stringify } from 'yaml'
import { readCredentials } from '../../../apps/office/register/codes/credentials-file.ts'
import { readRoll } from '../../../apps/office/register/codes/roll.ts'
import { equalBytes } from '../../../core/base/bytes.ts'
import { unwrap } from '../../../core/base/result.ts'
import { createBallot } from '../../../core/election/ballots/create-ballot.ts'
import { credentialSecret, publicCredential } from '../../../core/election/voters/credentials.ts'
import { rollEntries } from '../../../core/election/voters/roll.ts'
import { checkTransaction } from '../../../core/ledger/kinds/check.ts'
import { closingOf } from '../../../core/ledger/record/course.ts'
import { memberUuid } from '../../../core/ledger/record/series.ts'
import type { ElectionRecord } from '../../../core/ledger/types.ts'
import { type ChainCommands, withChainCommands } from '../client/chain-commands.ts'
import { aCouncil, saveCouncilFiles } from '../ledger/appearance.ts'
import { aCeremonyRun } from '../ledger/ceremony-builders.ts'
import { aRequest, aSignature } from '../ledger/changes.ts'
import {
  aDecryption,
  aPreparation,
  beleniosOf,
  cast,
  extend,
  keyOf,
  recordOf,
  signed,
  type TestChain,
} from '../ledger/ledger-builders.ts'
import { type CommandRun, runCommand } from '../processes/command-line.ts'
import { draftOnLedger, takesDrafts } from './publication.ts'

/** The members 0 to 3 have these weights, and the last code is a spare. */
const WEIGHTS = [1, 1, 1, 2, 1]
export const SPARE = 4

export interface TestMeeting extends ChainCommands {
  readonly id: string
  readonly roster: string
  /** The path of `motions.json`. */
  readonly motions: string
  readonly chairKey: string
  record(motion: number): ElectionRecord
  /** Words the next motion, and lets the trustee make its key. */
  word(question: string, ...more: readonly string[]): Promise<CommandRun>
  /** Runs `meeting sign`, `open`, `close` or `cancel` as a registrar. */
  act(registrar: 1 | 2, verb: string, motion: number, ...more: readonly string[]): Promise<CommandRun>
  /** Casts a Yes. Returns whether the ledger takes it. */
  vote(motion: number, member: number): boolean
  /** Lets the closing pass, and the trustee decrypt. */
  count(motion: number): void
  /** Gives the spare code to member 0. */
  replaceCode(): void
}

/** Calls `use` with a meeting of at most three motions. The chain needs one trustee and two registrars. */
export function inAMeeting(chain: TestChain, use: (meeting: TestMeeting) => Promise<void>): Promise<void> {
  extend(chain, [], Date.now() + 3_600_000)
  return withChainCommands(chain, async (commands) => {
    const { run, write, path, key } = commands
    const keys = [await key('administrator 1'), await key('registrar 1'), await key('registrar 2')] as const
    saveCouncilFiles(aCouncil(0), path(''))
    const fields = { name: 'Club', opensAt: '+2h', closesAt: '+5h', motions: 3, spares: 1, maker: false }
    const draftByCommand = async (): Promise<string> => {
      const file = write(
        'meeting.yaml',
        stringify({ ...fields, organiser: { name: 'Club', logo: 'logo.png' } }),
      )
      const drafted = await run('meeting', 'draft', file, '--key', keys[0], '--json')
      assert.equal(drafted.exitCode, 0, drafted.stderr)
      const { meeting, roster } = JSON.parse(drafted.stdout) as { meeting: string; roster: string }
      assert.equal(memberUuid(meeting, 0), roster)
      return meeting
    }
    const id = await (takesDrafts(chain) ? draftByCommand() : draftOnLedger(chain, fields))
    const roster = memberUuid(id, 0)
    const codes = await signedCodes(chain, roster, commands)
    const prepared = await run('meeting', 'prepare', id, path('letters'), '--json')
    assert.equal(prepared.exitCode, 0, prepared.stderr)
    const motions = path('letters/motions.json')
    const record = (motion: number): ElectionRecord => recordOf(chain, memberUuid(id, motion))
    const onRoster = (member: number): Uint8Array =>
      publicCredential(credentialSecret(roster, codes[member]!))
    let worded = 0
    await use({
      ...commands,
      id,
      roster,
      motions,
      chairKey: keys[0],
      record,
      word: async (question, ...more) => {
        const ran = await run(
          'meeting',
          'word',
          id,
          question,
          ...more,
          '--majority',
          'at least 2/3 of valid votes',
          '--key',
          keys[0],
        )
        if (ran.exitCode === 0) extend(chain, aCeremonyRun(chain.networkId, record(++worded).draft).all)
        return ran
      },
      act: (registrar, verb, motion, ...more) => {
        const rolls = verb === 'sign' || verb === 'open' ? ['--motions', motions] : []
        return run('meeting', verb, id, `${motion}`, '--key', keys[registrar], ...rolls, ...more)
      },
      vote: (motion, member) => {
        const uuid = memberUuid(id, motion)
        const secret = credentialSecret(uuid, codes[member]!)
        const ballot = cast(unwrap(createBallot(beleniosOf(chain, uuid), secret, [[1, 0, 0]], randomBytes)))
        const { ok } = checkTransaction(chain.state, ballot, chain.state.head.time)
        if (ok) extend(chain, [ballot])
        return ok
      },
      count: (motion) => {
        extend(chain, [], closingOf(record(motion)))
        extend(chain, [aDecryption(chain, memberUuid(id, motion), 'trustee 1')])
      },
      replaceCode: () => {
        const change = { kind: 'replace', credential: onRoster(0), spare: onRoster(SPARE) } as const
        const request = aRequest(change, { expiresAt: chain.state.head.time + 60_000 })
        extend(
          chain,
          [1, 2].map((registrar) => aSignature(chain, roster, registrar, request)),
        )
      },
    })
  })
}

async function signedCodes(
  chain: TestChain,
  uuid: string,
  { write, path }: ChainCommands,
): Promise<readonly string[]> {
  const list = write(
    'members.csv',
    ['name,weight', ...WEIGHTS.map((one, i) => `Member ${i},${one}`)].join('\n'),
  )
  await runCommand([
    'credentials',
    'generate',
    '--voters',
    list,
    '--election',
    uuid,
    '--out',
    path('letters'),
    '--spares',
    '0',
  ])
  const codes = unwrap(readCredentials(readFileSync(path('letters/credentials.csv')))).map(
    (one) => one.credential,
  )
  const roll = await readRoll(path('letters/roll.json'))
  const [entries, hash] = [rollEntries(roll), roll.hash]
  const spare = publicCredential(credentialSecret(uuid, codes[SPARE]!))
  const spares = [entries.findIndex(({ credential }) => equalBytes(credential, spare))]
  const { keys, chunks } = aPreparation(chain.networkId, recordOf(chain, uuid).draft, entries, true)
  const signatures = ['registrar 1', 'registrar 2'].map((name) =>
    signed(
      chain.networkId,
      { kind: 'rollSignature', uuid, registrar: keyOf(name), rollHash: hash, spares },
      name,
    ),
  )
  extend(chain, [...keys, ...chunks, ...signatures])
  return codes
}
