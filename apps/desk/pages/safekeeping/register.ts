/** The page on which a registrar saves the vote's registers for another desk, or for the commands. */

import { type Html, html } from '../../../office/base/index.ts'
import type { DeskElection } from '../../model/desk-election.ts'
import { holdsCodes, loadEditions } from '../../model/safekeeping/editions.ts'
import { plainZip } from '../../model/safekeeping/plain-files.ts'
import { findMakersFiles, partNames } from '../../model/safekeeping/registers.ts'
import { partsOf } from '../../model/voters/comparison.ts'
import { electionPage } from '../elections/election-page.ts'
import { taskLink } from '../elections/task-parts.ts'
import { heading, link, list, paragraph } from '../frame/components.ts'
import { savedFile } from '../frame/downloads.ts'
import { handoverDownload, handoverForm } from '../frame/handover.ts'
import { type DeskPage, type DeskPageRequest, type FieldErrors, linkTo, type PageResponse } from '../page.ts'
import { PLAIN_NAME } from '../polling/others.ts'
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
    handover: async (request, election, form) => {
      const answer = await handoverDownload(request, election, form, 'roll', await partsOf(request, election))
      return 'errors' in answer ? drawRegister(request, election, answer.errors) : answer
    },
  },
})

async function drawRegister(
  request: DeskPageRequest,
  election: DeskElection,
  errors: FieldErrors = {},
): Promise<PageResponse> {
  const { texts } = request
  const { uuid, slowest } = election
  const t = texts.safekeeping.register
  const title = texts.elections.tasks.register
  if (isDeleted(election)) return { title, body: paragraph(texts.voters.deleted) }
  const toRestore = taskLink(texts, 'restore', uuid)
  if (!(await holdsRegister(request, election)))
    return {
      title,
      body: [paragraph(html`${t.lacking} ${toRestore}`), backupForm(request, election)],
    }

  return {
    title,
    errors,
    body: [
      slowest!.record.draft.registrars.length > 1 && [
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
  const { uuid, snapshot } = election
  const { files } = snapshot
  const t = texts.safekeeping.register
  const linkOf = (path: string, text: string, query = {}): Html =>
    link(linkTo(path, uuid, { ...query }), text)

  const editions = await loadEditions(request, election)
  const hasRegister = await holdsRegister(request, election)
  const hasCodes = (await Promise.all(editions.map(holdsCodes))).includes(true)
  const parts = files.roll === undefined || isDeleted(election) ? [] : partNames(election)
  const registers = [
    ...parts.map((name, i) => linkOf('roll', name, i > 0 ? { register: 1 } : {})),
    ...(hasRegister ? [linkOf('register', t.registers, { plain: 'registers' })] : []),
  ]
  const openings = (['compare', 'restore'] as const).map((path) =>
    linkOf(path, texts.elections.tasks[path], { view: 'plain' }),
  )

  return {
    title: texts.plainFiles,
    body: [
      isDeleted(election) ? paragraph(texts.voters.deleted) : list(openings),
      registers.length > 0 && [paragraph(texts.codes.registerStory), list(registers)],
      hasCodes && [paragraph(t.codesStory), list([linkOf('register', t.codes, { plain: 'codes' })])],
      (files.paper?.sent ?? 0) > 0 && [
        paragraph(texts.paper.fileStory),
        list([linkOf('paper-file', PLAIN_NAME)]),
      ],
    ],
  }
}

function isDeleted({ snapshot }: DeskElection): boolean {
  return snapshot.files.safekeeping?.register === 'deleted'
}

async function holdsRegister(request: DeskPageRequest, election: DeskElection): Promise<boolean> {
  const editions = await loadEditions(request, election)
  return (await Promise.all(editions.map(findMakersFiles))).some(({ size }) => size > 0)
}
