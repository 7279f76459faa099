/** Takes the clerk's steps for the sample election: draft, list of voters, codes, roll and letters. */
import { join } from 'node:path'
import { asResult } from '../../../../client/error.ts'
import { assert } from '../../../../core/base/assert.ts'
import { createUuid } from '../../../../core/election/setup/election.ts'
import { hasEndedWithoutResult, takesBallots } from '../../../../core/ledger/record/status.ts'
import { systemRandom } from '../../../../node/system/random.ts'
import type { Texts } from '../../../locales/compiled/desk.ts'
import { planPublication } from '../../../office/acts/draft/plan.ts'
import { signPublication } from '../../../office/acts/draft/publish.ts'
import { approve, hashOfPlan } from '../../../office/acts/plan.ts'
import { closePractice } from '../../../office/acts/practice.ts'
import { say } from '../../../office/base/diagnostics/message.ts'
import { Refusal } from '../../../office/base/diagnostics/refusal.ts'
import type { Reporter } from '../../../office/base/diagnostics/reporter.ts'
import { orFail } from '../../../office/base/error.ts'
import { replaceFile } from '../../../office/base/files/read-write.ts'
import { machineTimeZone } from '../../../office/base/format/local-time.ts'
import { fetchOrganiserField } from '../../../office/documents/letters/organiser.ts'
import { electionJson } from '../../../office/documents/text/election-text.ts'
import { fetchMember } from '../../../office/network/queries/members.ts'
import type { SigningSession } from '../../../office/network/session.ts'
import { FINALITY_TIMEOUT_S } from '../../limits.ts'
import type { ElectionFolder, StoredList } from '../../store/election.ts'
import type { DeskOffice } from '../../store/keys.ts'
import { beginSigning, type Desk, folderOf } from '../desk.ts'
import { planContext } from '../draft-context.ts'
import { loadElection } from '../load-election.ts'
import { publishCodes } from '../voters/codes.ts'
import { SAMPLE_OPENS_IN_S } from './limits.ts'
import { neighboursVote } from './neighbours.ts'
import { SAMPLE_MAPPING, SAMPLE_VOTERS, sampleDraft, sampleVoters } from './town.ts'

type DeskWithTexts = Desk & { readonly texts: Texts }

const VOTERS: StoredList = {
  file: 'voters-1.csv',
  options: { mapping: SAMPLE_MAPPING },
  voters: SAMPLE_VOTERS,
}

/** Resolves when a new sample election is open, and the neighbours have voted. */
export async function holdSample(desk: DeskWithTexts, { progress, ...rest }: Reporter): Promise<void> {
  // The steps' own warnings are about choices that the clerk has not made.
  const reporter: Reporter = { ...rest, progress() {}, warn() {} }
  const client = await desk.network!.client()
  for (const opensInS of SAMPLE_OPENS_IN_S) {
    const uuid = createUuid(systemRandom)
    const folder = folderOf(desk, uuid)
    await folder.progress.set({ voters: VOTERS })
    await replaceFile(join(folder.path, VOTERS.file), sampleVoters())
    try {
      progress('draft', 0.1)
      await publishSample(desk, folder, opensInS, reporter)
      const election = await loadElection(desk, uuid)
      if (election === undefined) throw new Refusal('no-peer', say.practiceRun.silent)

      progress('roll', 0.3)
      const plan = {
        act: 'roll',
        office: 'registrar',
        elections: [uuid],
        content: VOTERS,
        problems: [],
      } as const
      const approved = approve(plan, hashOfPlan(plan))
      await signAs(desk, 'registrar', reporter, (session) =>
        publishCodes(desk, election, VOTERS, { ...session, approved }),
      )
      const member = await fetchMember(client, uuid)
      const organiser = await fetchOrganiserField(client, member, reporter)
      await folder.keepShown({ ...electionJson(member, await client.genesis()), ...organiser })
      const [page = ''] = (await desk.folder.settings.read()).page
      await folder.progress.set({ letters: { language: desk.texts.tag, page, contact: '' } })

      progress('opening', 0.6)
      await client.waitFor(uuid, takesBallots, (opensInS + FINALITY_TIMEOUT_S) * 1000)
    } catch (error) {
      const read = await asResult(fetchMember(client, uuid))
      if (read.ok && hasEndedWithoutResult(read.value)) continue
      throw error
    }

    progress('neighbours', 0.9)
    return neighboursVote(desk, folder)
  }
  throw new Refusal('timeout', say.practiceRun.busy)
}

/** The sample is no draft for the desk's editor, which does not know times such as `+10s`. */
async function publishSample(
  desk: DeskWithTexts,
  folder: ElectionFolder,
  opensInS: number,
  reporter: Reporter,
): Promise<void> {
  const draft = {
    uuid: folder.uuid,
    timeZone: machineTimeZone(),
    opensAt: `+${opensInS}s`,
    earliestClosing: `+${opensInS + 1}s`,
    closesAt: '+7d',
    ...(await sampleDraft(desk.texts, folder.path)),
  }

  const context = await planContext(desk, draft, folder.path)
  const plan = orFail(await planPublication(draft, { ...context, now: Date.now() }))
  await signAs(desk, plan.office, reporter, (session) =>
    signPublication(approve(plan, hashOfPlan(plan)), session),
  )
}

/** Closes a practice election. Resolves when it has a result, or when its count waits for the clerk. */
export function closeAndCount(desk: DeskWithTexts, uuid: string, reporter: Reporter): Promise<void> {
  return signAs(desk, 'registrar', reporter, (session) =>
    closePractice(session, uuid, desk.texts.practice.title),
  )
}

async function signAs(
  { folder, network, keyring }: Desk,
  office: DeskOffice,
  reporter: Reporter,
  sign: (session: SigningSession) => Promise<unknown>,
): Promise<void> {
  assert(network?.isPractice === true, 'only the practice signs without a preview')
  const key = (await keyring.key(office))!
  await network.whileSending(reporter, async (connection) =>
    sign(await beginSigning(folder, connection, office, key, reporter)),
  )
}
