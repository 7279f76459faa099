/** The page on which a registrar saves the vote's registers for another desk, or for the commands. */

import { compact, mapAsync } from '../../../../core/base/lists.ts'
import type { Html } from '../../../office/base/format/html.ts'
import type { DeskElection } from '../../model/desk-election.ts'
import { holdsCodes, loadEditions } from '../../model/safekeeping/editions.ts'
import { plainZip } from '../../model/safekeeping/plain-files.ts'
import { findMakersFiles, partNames } from '../../model/safekeeping/registers.ts'
import { partsOf } from '../../model/voters/comparison.ts'
import { electionPage } from '../elections/election-page.ts'
import { taskLink } from '../elections/task-parts.ts'
import type { SubmittedForm } from '../forms.ts'
import { heading, link, list, paragraph } from '../frame/components.ts'
import { savedFile } from '../frame/downloads.ts'
import { handoverDownload, handoverForm } from '../frame/handover.ts'
import { messageScreen } from '../frame/patterns.ts'
import { type DeskPage, type DeskPageRequest, type FieldErrors, linkTo, type PageResponse } from '../page.ts'
import { listBelow } from '../parts.ts'
import { PLAIN_NAME } from '../polling/others.ts'
import { orRefuse, redrawing } from '../refusals.ts'
import { backupForm } from './backup.ts'

export const registerPage: DeskPage = electionPage({
  path: 'register',
  show: async (request, election) => {
    const { plain, view } = request.query
    if (view === 'plain') return drawPlainFiles(request, election)
    if (plain === undefined) return drawRegister(request, election)
    const withCodes = plain === 'codes'
    const zip = await plainZip(request, election, withCodes)
    return savedFile(`${withCodes ? 'codes' : 'registers'}-${election.voteId}.zip`, zip, 'zip')
  },
  actions: {
    handover: redrawing(handOverRoll, drawRegister),
  },
})

async function drawRegister(
  request: DeskPageRequest,
  election: DeskElection,
  errors: FieldErrors = {},
): Promise<PageResponse> {
  const { texts } = request
  const t = texts.safekeeping.register
  const title = texts.elections.tasks.register
  if (isDeleted(election)) return messageScreen(title, texts.voters.deleted)
  const toRestore = taskLink(texts, 'restore', election.uuid)
  if (!(await holdsRegister(request, election)))
    return {
      title,
      body: [paragraph([t.lacking, ' ', toRestore]), backupForm(request, election)],
    }

  return {
    title,
    errors,
    body: [
      election.slowest!.draftedRegistrars.length > 1 && [
        paragraph(t.story),
        await handoverForm(request, election, 'register', errors),
      ],
      heading(t.own),
      backupForm(request, election),
      paragraph(toRestore),
    ],
  }
}

/** Lists every way to save or open a file without encryption, for the commands. */
async function drawPlainFiles(request: DeskPageRequest, election: DeskElection): Promise<PageResponse> {
  const { texts } = request
  const { files } = election.snapshot
  const t = texts.safekeeping.register
  const linkOf = (path: string, text: string, query = {}): Html =>
    link(linkTo(path, election.uuid, query), text)

  const hasRegister = await holdsRegister(request, election)
  const hasCodes = (await loadEditions(request, election)).some(holdsCodes)
  const parts = files.roll && !isDeleted(election) ? partNames(election) : []
  const registers = compact([
    ...parts.map((name, i) => linkOf('roll', name, i > 0 ? { register: 1 } : {})),
    hasRegister && linkOf('register', t.registers, { plain: 'registers' }),
  ])
  const openings = (['compare', 'restore'] as const).map((path) =>
    linkOf(path, texts.elections.tasks[path], { view: 'plain' }),
  )

  return {
    title: texts.plainFiles,
    body: [
      isDeleted(election) ? paragraph(texts.voters.deleted) : list(openings),
      listBelow(paragraph(texts.codes.registerStory), registers),
      hasCodes && [paragraph(t.codesStory), list([linkOf('register', t.codes, { plain: 'codes' })])],
      !!files.paper?.sent && [paragraph(texts.paper.fileStory), list([linkOf('paper-file', PLAIN_NAME)])],
    ],
  }
}

function isDeleted({ snapshot }: DeskElection): boolean {
  return snapshot.files.safekeeping?.register === 'deleted'
}

async function holdsRegister(request: DeskPageRequest, election: DeskElection): Promise<boolean> {
  const editions = await loadEditions(request, election)
  return (await mapAsync(editions, findMakersFiles)).some(({ size }) => size > 0)
}

/** Answers a `handoverForm` with the roll and its registers. */
export async function handOverRoll(
  request: DeskPageRequest,
  election: DeskElection,
  form: SubmittedForm,
): Promise<PageResponse> {
  return orRefuse(await handoverDownload(request, election, form, 'roll', await partsOf(request, election)))
}
