/** The page on which a registrar saves the vote's registers for another desk, or for the commands. */

import type { DeskElection } from '../../model/desk-election.ts'
import { editionsOf, holdsCodes } from '../../model/safekeeping/editions.ts'
import { plainZip } from '../../model/safekeeping/plain-files.ts'
import { makersFiles } from '../../model/safekeeping/registers.ts'
import { partsOf } from '../../model/voters/comparison.ts'
import { electionPage } from '../elections/election-page.ts'
import { details, heading, link, paragraph, withLink } from '../frame/components.ts'
import { savedFile } from '../frame/downloads.ts'
import { handoverDownload, handoverForm } from '../frame/handover.ts'
import { type DeskPage, type DeskPageRequest, type FieldErrors, linkTo, type PageResponse } from '../page.ts'
import { backupForm } from './backup.ts'

export const registerPage: DeskPage = electionPage({
  path: 'register',
  show: async (request, election) => {
    const { plain } = request.query
    if (plain === undefined) return screenOf(request, election)
    const withCodes = plain === 'codes'
    const zip = await plainZip(request, election, withCodes)
    return savedFile(`${withCodes ? 'codes' : 'registers'}-${election.voteId}.zip`, zip, 'zip')
  },
  actions: {
    handover: async (request, election, form) => {
      const answer = await handoverDownload(request, election, form, 'roll', await partsOf(request, election))
      return 'errors' in answer ? screenOf(request, election, answer.errors) : answer
    },
  },
})

async function screenOf(
  request: DeskPageRequest,
  election: DeskElection,
  errors: FieldErrors = {},
): Promise<PageResponse> {
  const { texts } = request
  const { uuid, slowest } = election
  const t = texts.safekeeping.register
  const title = texts.elections.tasks.register
  const editions = await editionsOf(request, election)
  const toRestore = linkTo('restore', { election: uuid })
  if ((await Promise.all(editions.map(makersFiles))).every(({ size }) => size === 0))
    return {
      title,
      body: [
        paragraph(withLink(t.lacking, toRestore, texts.elections.tasks.restore)),
        backupForm(request, election),
      ],
    }
  const hasCodes = (await Promise.all(editions.map(holdsCodes))).includes(true)
  const plain = (kind: 'registers' | 'codes') =>
    paragraph(link(linkTo('register', { election: uuid, plain: kind }), t[kind]))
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
      paragraph(link(toRestore, texts.elections.tasks.restore)),
      details(texts.plainFiles, [
        paragraph(texts.codes.registerStory),
        plain('registers'),
        hasCodes && [paragraph(t.codesStory), plain('codes')],
      ]),
    ],
  }
}
