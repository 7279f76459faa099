/**
 * After voting has closed, finds the people who voted on paper but were not struck off in time. They might
 * have voted twice.
 */

import { fromHex } from '../../../../core/base/index.ts'
import type { ElectionRecord } from '../../../../core/ledger/index.ts'
import { isFailure } from '../../../office/error.ts'
import { type Html, html, listed } from '../../../office/html.ts'
import { withNetwork } from '../../../office/network.ts'
import { type StruckKeys, struckKeys, votedTwice } from '../../../office/voters/double-votes.ts'
import { boxesOf } from '../../model/paper/boxes.ts'
import { uncheckedAmong } from '../../model/paper/checked.ts'
import { paperPeopleOf } from '../../model/paper/people.ts'
import { waitingIn } from '../../model/paper/ticks.ts'
import type { DeskElection } from '../../model/situation.ts'
import { mayLackStrikes } from '../../model/tasks/during.ts'
import type { KnownVoter } from '../../store/paper.ts'
import { type DoubleVoter, type PaperFile, paperFileOf } from '../../store/paper.ts'
import { actions, heading, list, panel, paragraph, stack } from '../frame/components.ts'
import { button, electionForm } from '../frame/fields.ts'
import { workReport } from '../frame/working.ts'
import { linkTo, type PageRequest } from '../page.ts'
import { nameHtml } from './look-up.ts'

/**
 * Returns the voters who are ticked off at this desk as having voted on paper, but who are not struck off.
 * Asks the network, because other registrars also strike voters off.
 */
async function lateIn(
  request: PageRequest,
  election: DeskElection,
  file: PaperFile,
  record: ElectionRecord,
): Promise<readonly KnownVoter[]> {
  const waiting = waitingIn(file)
  const doubtful = mayLackStrikes(election.situation) ? [...waiting, ...file.sent] : waiting
  if (doubtful.length === 0 || (record.paper ?? record.tickets) === undefined) return doubtful
  const boxes = await boxesOf(request, election)
  const struck = await withNetwork(request.network!.options, request.work.prompter, ({ client }) =>
    Promise.all(boxes.map(({ uuid }) => struckKeys(client, uuid))),
  )
  return doubtful.filter((voter) =>
    boxes.some(({ credentialOf }, i) => {
      const credential = credentialOf(voter.credential)
      return credential !== undefined && !isAmong(struck[i]!, { ...voter, credential })
    }),
  )
}

/**
 * Whether a voter is struck off. Credentials and tickets are looked up separately, because one public key can
 * be one voter's credential and another voter's ticket.
 */
export function isAmong(
  { credentials, tickets }: StruckKeys,
  { credential, code, isTicket }: KnownVoter,
): boolean {
  if (isTicket) return tickets.has(credential)
  // Earlier releases did not store `isTicket`. So if the voter was ticked off by name, `credential` might
  // hold a ticket even without that flag.
  return credentials.has(credential) || (code === undefined && tickets.has(credential))
}

/** Shows the voters who were not struck off in time, and the next step. */
export async function lateHtml(
  request: PageRequest,
  election: DeskElection,
  record: ElectionRecord,
  file: PaperFile,
): Promise<Html> {
  const { uuid } = election
  const t = request.texts.paper
  const { waiting, sent, twice } = file
  const top = stack([heading(t.lateTitle), workReport(request, linkTo('paper', { election: uuid }))])
  const late = await lateIn(request, election, file, record).catch((error: unknown) => {
    if (!isFailure(error)) throw error
    return undefined
  })
  if (late === undefined) return stack([top, panel(request.texts.errors['no-peer'])])
  if (waiting.length + sent.length === 0) return stack([top, paragraph(t.noneTicked)])
  if (late.length === 0) {
    // No voter is left to look up, so the task is done.
    if (twice === undefined) await paperFileOf(election.folder).change((before) => ({ ...before, twice: [] }))
    return stack([top, paragraph(t.allDone)])
  }
  if (twice === undefined)
    return stack([
      top,
      panel(t.late({ count: late.length })),
      electionForm('paper', uuid, actions(button(t.lookTwice, 'twice'))),
    ])
  if (twice.length === 0) return stack([top, paragraph(t.noneTwice)])
  const unchecked = new Set(uncheckedAmong(twice, await paperPeopleOf(election)))
  return stack([
    top,
    panel(t.twice({ count: twice.length })),
    list(
      twice.map((voter) => [
        nameHtml(request.texts, voter, unchecked.has(voter)),
        voter.papers && html`: ${listed(voter.papers)}`,
      ]),
    ),
    list(t.twiceSteps, 'numbers'),
  ])
}

/** Finds the voters who have voted both on paper and electronically, and saves them in `paper.json`. */
export async function lookForTwice(
  request: PageRequest,
  election: DeskElection,
  record: ElectionRecord,
): Promise<void> {
  const { uuid, folder } = election
  const paper = paperFileOf(folder)
  await request.work.begin(linkTo('paper', { election: uuid }), async (prompter) => {
    const late = await lateIn(request, election, await paper.read(), record)
    const twice = new Map<KnownVoter, DoubleVoter>()
    for (const box of await boxesOf(request, election)) {
      const own = late.filter(({ credential }) => box.credentialOf(credential) !== undefined)
      const voters = own.map(({ name, credential, isTicket }) => ({
        name,
        credential: fromHex(box.credentialOf(credential)!)!,
        isTicket,
      }))
      const found = new Set(await votedTwice(box.uuid, voters, request.network!.options, prompter))
      for (const voter of own.filter((_, i) => found.has(voters[i]!))) {
        const { papers = [] } = twice.get(voter) ?? {}
        twice.set(voter, box.paper === undefined ? voter : { ...voter, papers: [...papers, box.paper] })
      }
    }
    await paper.change((before) => ({ ...before, twice: [...twice.values()] }))
  })
}
