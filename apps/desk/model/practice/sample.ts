/** Takes the clerk's steps for the sample election: draft, list of voters, codes, roll and letters. */
import { join } from 'node:path'
import { asResult } from '../../../../client/index.ts'
import { createUuid } from '../../../../core/election/index.ts'
import { isVoid, takesBallots } from '../../../../core/ledger/index.ts'
import { systemRandom } from '../../../../node/random.ts'
import { draftFromFile } from '../../../office/drafts/draft.ts'
import { OfficeError } from '../../../office/error.ts'
import { replaceFile } from '../../../office/files.ts'
import { organiserField } from '../../../office/letters/organiser.ts'
import { machineTimeZone } from '../../../office/local-time.ts'
import { openSession } from '../../../office/offices.ts'
import type { Prompter } from '../../../office/prompter.ts'
import { electionJson } from '../../../office/records/election-text.ts'
import { toJson } from '../../../office/text.ts'
import { FINALITY_TIMEOUT_S } from '../../limits.ts'
import { ELECTION_FILE } from '../../pages/letters/ready.ts'
import type { PageRequest } from '../../pages/page.ts'
import { ElectionFolder, type StoredList } from '../../store/election.ts'
import { signingOptions } from '../../store/keys.ts'
import { loadElection } from '../situation.ts'
import { publishCodes } from '../voters/codes.ts'
import { SAMPLE_OPENS_IN_S } from './limits.ts'
import { neighboursVote } from './neighbours.ts'
import { SAMPLE_VOTERS, sampleDraft, sampleVoters } from './town.ts'

/** The sample is no draft for the desk's editor, which does not know times such as `+10s`. */
const DRAFT_FILE = 'sample.json'
const VOTERS: StoredList = { file: 'voters-1.csv', options: {}, voters: SAMPLE_VOTERS }

/** Resolves when a new sample election is open, and the neighbours have voted. */
export async function holdSample(request: PageRequest, { progress, ...rest }: Prompter): Promise<void> {
  // The steps' own warnings are about choices that the clerk has not made.
  const prompter: Prompter = { ...rest, progress: () => {}, warn: () => {} }
  const { client } = await request.network!.connection()
  for (const opensInS of SAMPLE_OPENS_IN_S) {
    const folder = await writeSample(request, opensInS)
    const { uuid } = folder
    try {
      progress('draft', 0.1)
      await draftFromFile(join(folder.path, DRAFT_FILE), signingOptions(request, 'administrator'), prompter)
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

async function writeSample({ folder: desk, texts }: PageRequest, opensInS: number): Promise<ElectionFolder> {
  const folder = new ElectionFolder(desk, createUuid(systemRandom))
  const times = { opensAt: `+${opensInS}s`, earliestClosing: `+${opensInS + 1}s`, closesAt: '+7d' }
  await folder.journal.change((journal) => ({ ...journal, voters: VOTERS }))
  await replaceFile(join(folder.path, VOTERS.file), sampleVoters())
  const draft = {
    uuid: folder.uuid,
    timeZone: machineTimeZone(),
    ...times,
    ...(await sampleDraft(texts, folder.path)),
  }
  await replaceFile(join(folder.path, DRAFT_FILE), toJson(draft))
  return folder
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
