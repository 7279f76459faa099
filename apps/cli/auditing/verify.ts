/** Implements `psephos verify` and `psephos compare A.bel B.bel`. */

import type { GroupModel } from '../../../client/group/model.ts'
import { pollDifferences } from '../../../client/queries/results.ts'
import { addMembers } from '../../../client/records/groups.ts'
import { collect } from '../../../core/base/lists.ts'
import { compareArchives } from '../../../core/election/archive/compare.ts'
import { withArchiveFile } from '../../office/audit/named-files.ts'
import {
  auditFailure,
  type VerifiedElection,
  type VerifyOptions,
  verifyElection,
} from '../../office/audit/verify.ts'
import { warn } from '../../office/base/diagnostics/message.ts'
import { OfficeError, orFail, usageError } from '../../office/base/error.ts'
import { oneLine } from '../../office/base/format/text.ts'
import { groupField } from '../../office/documents/text/group-text.ts'
import { pollVerdictLines, soundDecision } from '../../office/documents/text/records-text.ts'
import {
  requireKnownValidators,
  verifiedJson,
  verifiedLines,
} from '../../office/documents/text/verification.ts'
import { trustOf } from '../../office/network/connection.ts'
import { fetchModel } from '../../office/network/queries/members.ts'
import { descriptionMessages, requireAddable } from '../../office/network/queries/polls.ts'
import { withNetwork } from '../connect.ts'
import type { CommandContext } from '../context.ts'

interface FileOptions extends VerifyOptions {
  /** An archive, a dossier, or the directory with the archives of a poll or series. */
  readonly archive?: string
}

export async function runVerify(id: string, options: FileOptions, context: CommandContext): Promise<void> {
  // Ids have only letters and digits, unlike the path of a file.
  if (/[./\\]/.test(id)) return runVerifyFile(id, options, context)
  if (options.archive !== undefined) throw usageError('--archive needs the file of a declaration, not an id')

  const group = await withNetwork(options, context, ({ client }) => fetchModel(client, id))
  requireAddable(pollDifferences(group))
  const parts = new Map<string, VerifiedElection>()
  const unopened = [...group.missing]
  for (const { uuid, title, hasBoard } of group.only
    ? [group.only]
    : group.lineage.filter(({ isVotedOn }) => isVotedOn)) {
    if (!hasBoard && !group.only) {
      unopened.push(title)
      continue
    }
    const verified = await verifyElection(
      (use) => withKnownValidators(options, context, use),
      uuid,
      options,
      context,
    )
    parts.set(uuid, verified)
    context.say(...verifiedLines(verified, context), !group.only && '\n')
  }
  if (parts.size === 0) throw new OfficeError('not-open', `no part of ${id} has opened yet`)

  const problems = collect([...parts], ([uuid, { problem }]) =>
    group.only ? problem : problem && `${uuid}: ${problem}`,
  )
  const json = group.only
    ? verifiedJson(parts.get(id)!)
    : sumUp(group, parts, unopened, problems.length, context)
  for (const message of descriptionMessages(group)) warn(context, message)
  context.end(json)
  if (problems[0] !== undefined) throw auditFailure(problems[0])
}

/** Says what was verified of a poll or series, and returns it for `--json`. */
function sumUp(
  group: GroupModel,
  parts: ReadonlyMap<string, VerifiedElection>,
  unopened: readonly string[],
  failures: number,
  context: CommandContext,
): object {
  const { id, name, members } = group
  const ok = failures === 0
  const sum =
    group.addsUp && ok
      ? addMembers(members.map((member) => parts.get(member.uuid)?.certified ?? member))
      : undefined
  context.say(
    ...pollVerdictLines(id, sum),
    `${oneLine(name)}: ${parts.size - failures} of ${parts.size + unopened.length} parts are verified.`,
    ...unopened.map((part) => `Not opened, and so without ballots: ${oneLine(part)}`),
    group.roster &&
      "Not verified: the changes to the list of members, and whether each motion's roll follows that list. " +
        'Only the registrars can link the rolls, and enough of them have to sign each roll.',
  )
  return {
    ok,
    ...groupField(group),
    name,
    ...soundDecision(sum),
    members: [...parts.values()].map(verifiedJson),
    unopened,
  }
}

async function runVerifyFile(file: string, options: FileOptions, context: CommandContext): Promise<void> {
  const [{ verifyFile }, { writeDossierTables }] = await Promise.all([
    import('../../office/documents/report/verify-file.ts'),
    import('../../desk/pages/results/dossier-tables.ts'),
  ])
  const { lines, json, failure } = await verifyFile(file, options, {
    reporter: context,
    networkOptions: context.given.network,
    writeTables: writeDossierTables,
    loadTrust: () => trustOf(options),
    askNetwork: (use) => withKnownValidators(options, context, ({ client }) => use(client)),
  })
  context.say(...lines)
  context.end(json)
  if (failure) throw failure
}

/** Like {@link withNetwork}, but fails unless the user's files name the present validators. */
const withKnownValidators: typeof withNetwork = (options, prompter, use) =>
  withNetwork(options, prompter, async (connection) => {
    const offices = await connection.client.genesis()
    requireKnownValidators(connection.trust, offices, offices.height)
    return use(connection)
  })

/**
 * Compares two archives, and lists everything from the earlier one that is missing or changed in the later
 * one. Fails with `board-changed` if it finds such a difference. In `belenios-tool`, this check is called
 * verify-diff.
 */
export async function runCompare(
  earlier: string,
  later: string,
  _options: object,
  context: CommandContext,
): Promise<void> {
  const differences = orFail(
    withArchiveFile(earlier, (before) => withArchiveFile(later, (after) => compareArchives(before, after))),
  )

  context.say(
    differences.length === 0
      ? `${later} extends ${earlier}: nothing is missing, changed or moved.`
      : `${later} does not extend ${earlier}:\n\n${differences.map((line) => `  ${line}`).join('\n')}`,
  )
  context.end({ ok: differences.length === 0, differences })

  const [first, ...more] = differences
  if (first === undefined) return
  const others = more.length === 0 ? '' : ', and there are more differences'
  throw new OfficeError(
    'board-changed',
    `${first}${others}; keep both files: ` +
      'if both are from the same election and no voter was struck off or code revoked, ' +
      'they are evidence that its record was changed; psephos verify checks an election with paper ballots',
  )
}
