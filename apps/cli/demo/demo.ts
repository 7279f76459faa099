/**
 * Implements `psephos demo`. The command starts its own daemons, runs a whole election from key generation to
 * the audited result, and suggests what to try next.
 */

import { mkdtemp, readdir, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join, relative, resolve } from 'node:path'
import type { CertifiedMember } from '../../../client/group/member.ts'
import { thresholdText } from '../../../client/records/trustees.ts'
import { verifyReceipt } from '../../../client/voting/receipt.ts'
import { toHex } from '../../../core/base/bytes.ts'
import { compact } from '../../../core/base/lists.ts'
import { shell } from '../../../core/base/shell.ts'
import { compareArchives } from '../../../core/election/archive/compare.ts'
import { systemRandom } from '../../../node/system/random.ts'
import { listAuditFiles } from '../../office/audit/fetch-archive.ts'
import { writeAuditFiles } from '../../office/audit/sidecar-files.ts'
import { checksTable, runTimedAudit } from '../../office/audit/timed-audit.ts'
import { isFailure, OfficeError, ofFile } from '../../office/base/error.ts'
import { makePrivateDirectory, writeNewFile } from '../../office/base/files/read-write.ts'
import { loadStructured } from '../../office/importing/tables/yaml-or-json.ts'
import { withClient } from '../../office/network/connection.ts'
import { describeResult } from '../../office/voting/rehearsal.ts'
import type { CommandContext } from '../context.ts'
import { startDaemons } from '../daemons.ts'
import { createTestnet } from '../founding/testnet.ts'
import { atTerminal, inPipe } from '../layout/layout.ts'
import { holdOpenElection } from './open.ts'
import { holdInTime, prepareElection } from './prepare.ts'
import {
  DEFAULT_DEMO_ELECTION,
  DEFAULT_OPEN_ELECTION,
  type DemoElection,
  readDemoElection,
} from './questions.ts'
import { awaitNetwork, type DemoStage, withRetries } from './stage.ts'
import { awaitResult, castBallots, decryptersOf } from './story.ts'
import { countInTheClear, createVoters, isSameResult, resultJson } from './voters.ts'

export interface DemoOptions {
  readonly validators: number
  readonly voters: number
  readonly election?: string
  /** The directory for the demo's files. By default {@link OUT}. */
  readonly out?: string
  /** Whether to hold a second election afterwards, in which people vote in a browser. */
  readonly open?: boolean
  /** How many minutes the second election (`--open`) stays open. */
  readonly minutes: number
}

const OUT = './psephos-demo'

const ARCHIVE_NAME = 'election.bel'
const RECEIPT_NAME = 'receipt.json'

interface DemoOutcome {
  readonly stage: DemoStage
  readonly member: CertifiedMember

  readonly archive: Uint8Array

  readonly faults: readonly string[]
}

export async function runDemo(options: DemoOptions, context: CommandContext): Promise<void> {
  const { election: file } = options
  const election =
    file === undefined
      ? DEFAULT_DEMO_ELECTION
      : ofFile(file, readDemoElection(await loadStructured(file, context)))
  await withDirectory(options, (directory) => runNetwork(options, context, directory, election))
}

/**
 * Starts a network, holds an election on it, and audits the result. With `--open`, it then holds a second
 * election in which people vote in a browser, and keeps running until the user stops the demo.
 */
async function runNetwork(
  { validators, voters, open = false, minutes, election: file }: DemoOptions,
  context: CommandContext,
  directory: string,
  election: DemoElection,
): Promise<void> {
  const founding = { validators, registrars: 1, pages: open, name: 'psephos demo' }
  const testnet = await createTestnet(join(directory, 'network'), founding)
  const signal = context.signal()
  const daemons = await startDaemons({ nodes: testnet.nodes, signal }, context.self, (node, how) =>
    context.warn(`${node} ended (${how})`),
  )

  let outcome: DemoOutcome
  try {
    context.show(`daemons: processes ${daemons.pids.join(', ')} started, logs in ${directory}`)

    const peers = testnet.nodes.map(({ address }) => address)
    outcome = await withClient(testnet, peers, context, async (connection) => {
      const stage = { context, directory, election, connection, testnet }
      const outcome = await runElection({
        ...stage,
        voters: createVoters(voters, election.questions, election.weights, systemRandom),
      })
      if (!open) return outcome

      const summary = await auditAndReport(outcome)
      const next = file === undefined ? DEFAULT_OPEN_ELECTION : election
      await holdOpenElection({ ...stage, election: next }, minutes, (open) =>
        context.end({ ...summary, open }),
      )
      return outcome
    })
  } finally {
    await daemons.stop()
  }

  if (open) return
  const summary = await auditAndReport(outcome)
  suggestNextSteps(outcome)
  context.end(summary)
}

async function runElection(stage: DemoStage): Promise<DemoOutcome> {
  const { context, connection, directory } = stage
  const slowness = await awaitNetwork(stage)
  const { draft, voting } = await holdInTime(stage, { slowness }, async (draft) => {
    const { election, issued } = await prepareElection(stage, draft.uuid)
    return { draft, voting: await castBallots(stage, draft, election, issued) }
  })
  await writeNewFile(join(directory, RECEIPT_NAME), voting.receipt, 0o600)
  await writeNewFile(join(directory, 'half-way.bel'), voting.halfWay, 0o644)

  const member = await awaitResult(stage, draft)
  const { archive } = await withRetries(context, () => connection.client.export(draft.uuid))
  const path = join(directory, ARCHIVE_NAME)
  await writeNewFile(path, archive, 0o644)
  await writeAuditFiles(path, listAuditFiles(member))

  const lost = compareArchives(voting.halfWay, archive)
  const isExtended = lost.ok && lost.value.length === 0

  const faults = compact([
    member.ballots !== voting.cast && `${member.ballots} of ${voting.cast} ballots were final at closing`,
    !isExtended && 'the final archive does not extend the one taken half-way',
    !verifyReceipt(voting.receipt, connection.trust).ok && 'the receipt that a voter asked for is not valid',
  ])

  return { stage, member, archive, faults }
}

/**
 * Audits the archive, prints the result, and returns the output for `--json`. Fails with `demo-failed` if a
 * check fails.
 */
async function auditAndReport(outcome: DemoOutcome): Promise<object> {
  const { stage, member } = outcome
  const { context, voters, directory, testnet, election } = stage
  const expected = countInTheClear(election.questions, voters)
  const { result, text } = describeResult(member)
  const isExpected = isSameResult(result, expected)
  context.progress('auditing the archive')
  const audit = await runTimedAudit(outcome.archive, context, undefined, undefined, listAuditFiles(member))
  const audited = audit.report.outcomes.map((question) =>
    question.type === 'Lists' ? (question.votes ?? []).flat() : (question.votes ?? []),
  )
  const faults = compact([
    !isExpected && 'the result differs from what the voters chose',
    ...outcome.faults,
    !audit.report.ok && 'the archive fails the audit',
    !isSameResult(audited, result) && 'the result in the archive differs from the one on the ledger',
  ])

  const archive = join(directory, ARCHIVE_NAME)
  const count = isExpected ? 'is the same' : context.stress('differs')
  context.say(
    text,
    `\nThe audit of the archive:\n\n${checksTable(audit.report.checks)}`,
    '',
    `${voters.length} voters cast ${member.ballots} ballots; ` +
      `the last ballot of each counts. The count in the clear ${count}.`,
    `The key: ${thresholdText(member)} can decrypt; ${decryptersOf(member).join(', ')} did.`,
    `The archive: ${relativePath(archive)} (Belenios' format, ${audit.summary.ballotsPerSecond} ballots/s audited)`,
  )

  const summary = {
    ok: faults.length === 0,
    network: toHex(testnet.networkId),
    election: member.uuid,
    validators: testnet.nodes.length,
    voters: voters.length,
    ballots: member.ballots,
    result: resultJson(result),
    expected: resultJson(expected),
    height: member.height,
    archive,
    audit: audit.summary,
  }
  if (faults.length === 0) return summary
  context.end(summary)
  throw new OfficeError('demo-failed', `${faults.join('; ')}; the logs and the archive are in ${directory}`)
}

function suggestNextSteps({ member, stage: { context, directory, testnet } }: DemoOutcome): void {
  const home = relativePath(testnet.nodes[0]!.home)
  context.say(
    '',
    atTerminal('Next, vote in your browser, and watch the count:', '  psephos demo --open'),
    inPipe(
      'What to try next:',
      '',
      "Recount the archive, and check a voter's receipt:",
      shell`  psephos audit ${relativePath(join(directory, ARCHIVE_NAME))}`,
      shell`  psephos receipt verify ${relativePath(join(directory, RECEIPT_NAME))} --genesis ${relativePath(testnet.genesisPath)}`,
      'Vote in your browser, and watch the count:',
      '  psephos demo --open',
      'Run this network again, also for an election of your own:',
      shell`  psephos testnet ${relativePath(testnet.directory)} --start`,
      'While it runs, ask it for the result:',
      shell`  psephos election result ${member.uuid} --home ${home}`,
    ),
  )

  // After `npm run demo` in a checkout, say how to get the command `psephos`.
  const { npm_package_name: name, npm_lifecycle_event: script } = process.env
  if (name === 'psephos' && script === 'demo')
    context.say('If psephos is not installed, first type:', shell`  export PATH=${resolve('bin')}:"$PATH"`)
}

function relativePath(path: string): string {
  return relative(process.cwd(), path) || '.'
}

/**
 * Calls `use` with the demo's directory. With `--open` and without `--out`, the directory is temporary and is
 * removed at the end. If the demo fails, the directory is kept, so that the user can read the logs.
 */
async function withDirectory(
  { open, out }: DemoOptions,
  use: (directory: string) => Promise<void>,
): Promise<void> {
  if (!open || out !== undefined) return use(await makeFreshDirectory(resolve(out ?? OUT)))

  const directory = await mkdtemp(join(tmpdir(), 'psephos-demo-'))
  const remove = (): Promise<void> => rm(directory, { recursive: true, force: true })
  await use(directory).catch(async (error: unknown) => {
    if (isFailure(error, 'interrupted')) await remove()
    throw error
  })
  await remove()
}

/** Returns `out` if that directory is empty, or else a new directory inside it. */
async function makeFreshDirectory(out: string): Promise<string> {
  for (let i = 1; ; i++) {
    const run = i === 1 ? out : join(out, `run-${i}`)
    await makePrivateDirectory(run)
    if ((await readdir(run)).length === 0) return run
  }
}
