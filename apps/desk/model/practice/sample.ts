/** Takes the clerk's steps for the sample election: draft, list of voters, codes, roll and letters. */
import { join } from 'node:path'
import { asResult } from '../../../../client/index.ts'
import { createUuid } from '../../../../core/election/index.ts'
import { isVoid, takesBallots } from '../../../../core/ledger/index.ts'
import { systemRandom } from '../../../../node/random.ts'
import { planPublication } from '../../../office/drafts/plan.ts'
import { signPublication } from '../../../office/drafts/publish.ts'
import { OfficeError, orFail } from '../../../office/error.ts'
import { replaceFile } from '../../../office/files.ts'
import { organiserField } from '../../../office/letters/organiser.ts'
import { machineTimeZone } from '../../../office/local-time.ts'
import { openSession } from '../../../office/offices.ts'
import { approve, hashOfPlan } from '../../../office/plan.ts'
import type { Prompter, Reporter } from '../../../office/prompter.ts'
import { electionJson } from '../../../office/records/election-text.ts'
import { toJson } from '../../../office/text.ts'
import { FINALITY_TIMEOUT_S } from '../../limits.ts'
import { ELECTION_FILE } from '../../pages/letters/ready.ts'
import type { PageRequest } from '../../pages/page.ts'
import { ElectionFolder, type StoredList } from '../../store/election.ts'
import { keyPath } from '../../store/keys.ts'
import { loadElection } from '../situation.ts'
import { planContext } from '../surroundings.ts'
import { publishCodes } from '../voters/codes.ts'
import { SAMPLE_OPENS_IN_S } from './limits.ts'
import { neighboursVote } from './neighbours.ts'
import { SAMPLE_VOTERS, sampleDraft, sampleVoters } from './town.ts'

const VOTERS: StoredList = { file: 'voters-1.csv', options: {}, voters: SAMPLE_VOTERS }

/** Resolves when a new sample election is open, and the neighbours have voted. */
export async function holdSample(request: PageRequest, { progress, ...rest }: Prompter): Promise<void> {
  // The steps' own warnings are about choices that the clerk has not made.
  const prompter: Prompter = { ...rest, progress: () => {}, warn: () => {} }
  const { client } = await request.network!.connection()
  for (const opensInS of SAMPLE_OPENS_IN_S) {
    const folder = await writeSample(request)
    const { uuid } = folder
    try {
      progress('draft', 0.1)
      await publishSample(request, folder, opensInS, prompter)
      const election = await loadElection(request, uuid)
      if (election === undefined) throw new OfficeError('no-peer', 'the practice network does not answer')
      progress('roll', 0.3)
      const key = { ...(await request.keyring.key('registrar'))!, office: 'registrar' as const, path: '' }
      await request.network!.whileSending(prompter, async (connection) => {
        const session = await openSession(connection, key, {
          timeoutS: FINALITY_TIMEOUT_S,
          reporter: prompter,
        })
        await publishCodes(request, election, VOTERS, session)
      })
      await prepareLetters(request, folder)
      progress('opening', 0.6)
      await client.waitFor(uuid, takesBallots, (opensInS + FINALITY_TIMEOUT_S) * 1000)
    } catch (error) {
      const read = await asResult(client.election(uuid))
      if (read.ok && isVoid(read.value.record)) continue
      throw error
    }
    progress('neighbours', 0.9)
    return neighboursVote(request, folder)
  }
  throw new OfficeError('timeout', 'this computer is too busy; close other programs, and try again')
}

async function writeSample({ folder: desk }: PageRequest): Promise<ElectionFolder> {
  const folder = new ElectionFolder(desk, createUuid(systemRandom))
  await folder.journal.change((journal) => ({ ...journal, voters: VOTERS }))
  await replaceFile(join(folder.path, VOTERS.file), sampleVoters())
  return folder
}

/** The sample is no draft for the desk's editor, which does not know times such as `+10s`. */
async function publishSample(
  request: PageRequest,
  folder: ElectionFolder,
  opensInS: number,
  reporter: Reporter,
): Promise<void> {
  const { network, keyring, texts } = request
  const times = { opensAt: `+${opensInS}s`, earliestClosing: `+${opensInS + 1}s`, closesAt: '+7d' }
  const draft = {
    uuid: folder.uuid,
    timeZone: machineTimeZone(),
    ...times,
    ...(await sampleDraft(texts, folder.path)),
  }
  const context = await planContext(request, draft, folder.path)
  const plan = orFail(await planPublication(draft, { ...context, now: Date.now() }))
  const key = {
    ...(await keyring.key(plan.office))!,
    office: plan.office,
    path: keyPath(request.folder, plan.office),
  }
  await network!.whileSending(reporter, async (connection) => {
    const session = await openSession(connection, key, { timeoutS: FINALITY_TIMEOUT_S, reporter })
    await signPublication(approve(plan, hashOfPlan(plan)), session)
  })
}

async function prepareLetters(
  { folder: desk, network, texts }: PageRequest,
  folder: ElectionFolder,
): Promise<void> {
  const { client } = await network!.connection()
  const read = await client.election(folder.uuid)
  const organiser = await organiserField(client, read.record, { warn: () => {} })
  const election = { ...electionJson(read, await client.genesis()), ...organiser }
  await replaceFile(join(folder.path, ELECTION_FILE), toJson(election))
  const [page = ''] = (await desk.settings.read()).page
  await folder.journal.change((journal) => ({
    ...journal,
    letters: { language: texts.tag, page, contact: '' },
  }))
}
