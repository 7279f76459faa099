/**
 * Draws all that a clerk can do for one voter. Only the button for help asks the network whether this voter has
 * voted, because that is confidential.
 */

import { isBeforeClosing, isDraft } from '../../../../core/ledger/record/status.ts'
import { type Html, html } from '../../../office/base/format/html.ts'
import type { DeskElection } from '../../model/load-election.ts'
import { mailingsOf } from '../../model/mail.ts'
import type { RegisteredVoter } from '../../model/paper/search.ts'
import { isStrikeable } from '../../model/paper/strike.ts'
import { tickedIn } from '../../model/paper/ticks.ts'
import { loadChangedRegister } from '../../model/spares.ts'
import { hasDigits } from '../../model/tasks/return-codes.ts'
import { isRegistrar } from '../../model/tasks/task.ts'
import { mailLogOf } from '../../store/mail.ts'
import { loadPaperFile } from '../../store/paper.ts'
import {
  actions,
  heading,
  NEW_TAB,
  type PageContent,
  paragraph,
  remark,
  section,
  type TagAttributes,
} from '../frame/components.ts'
import { button, electionForm, hidden, hiddenFields } from '../frame/fields.ts'
import type { DeskPageRequest } from '../page.ts'
import { listIfAny } from '../parts.ts'
import { lookUpVoter } from '../polling/look-up.ts'
import { drawName, loadTicks } from '../polling/search.ts'
import { isSinglePaper } from '../series/parts.ts'
import { drawCodeChange } from '../spares/page.ts'

/** With `asksNetwork`, also says whether the voter's ballot has arrived. */
export async function drawPerson(
  request: DeskPageRequest,
  election: DeskElection,
  person: RegisteredVoter,
  asksNetwork: boolean,
): Promise<Html> {
  const { voting: t, letters, digits } = request.texts
  const canHelp = takesCalls(election) && !person.isTicket
  const help = canHelp && drawAction('all-voters#person', election, person, t.help, 'help')
  const strike = await drawStrike(request, election, person)
  const codeState = await describeCode(request, election, person)
  const isOnPaper = tickedIn(await loadPaperFile(election))(person)
  const reprint = codeState === undefined && !isOnPaper && drawReprint(request, election, person)
  const mails = await drawMails(request, election, person)

  return section({ id: 'person', tabindex: '-1' }, [
    heading(drawName(person)),
    codeState && paragraph(codeState),
    canHelp && asksNetwork && [paragraph(t.helpStory), await lookUpVoter(request, election, person)],
    actions(help, reprint, strike),
    help && remark(t.reveals),
    reprint && [remark(letters.againStory), hasDigits(election) && remark(digits.letters.lost)],
    listIfAny(mails),
    await drawCodeChange(request, election, person),
  ])
}

/** Draws a button that sends this voter to the page at `path`. */
function drawAction(
  path: string,
  { uuid }: DeskElection,
  { credential }: RegisteredVoter,
  text: string,
  does?: string,
  more?: TagAttributes,
): Html {
  return electionForm(path, uuid, [hidden('voter', credential), button(text, does, 'secondary')], more)
}

/** Whether the codes are valid, and the voting has not closed. */
export function takesCalls(election: DeskElection): boolean {
  return (
    !isSinglePaper(election) && election.members.some((member) => !isDraft(member) && isBeforeClosing(member))
  )
}

async function drawStrike(
  { texts }: DeskPageRequest,
  election: DeskElection,
  person: RegisteredVoter,
): Promise<PageContent> {
  const { snapshot } = election
  const { allowsPaper, paper } = snapshot.files
  if (!isRegistrar(snapshot) || !isStrikeable(snapshot) || allowsPaper === false) return false
  // After a correction, the clerk must first say whether the earlier paper ballots count.
  if (paper?.step === 'uncopied' || person.revoked === 'removed') return false

  const isTicked = await loadTicks(election)
  return !isTicked(person) && drawAction('paper', election, person, texts.table.strike)
}

/** Says that a voter is removed, or has a spare letter; undefined if the first letter is valid. */
async function describeCode(
  { texts }: DeskPageRequest,
  election: DeskElection,
  person: RegisteredVoter,
): Promise<string | undefined> {
  if (person.revoked === 'removed') return texts.spares.removed
  const number = (await loadChangedRegister(election))?.status(person).letter
  return number === undefined ? undefined : texts.spares.validSpare({ number })
}

function drawReprint(
  { texts }: DeskPageRequest,
  election: DeskElection,
  person: RegisteredVoter,
): PageContent {
  const { progress, acceptedRoll, snapshot } = election
  const { roll, safekeeping } = snapshot.files
  if (person.revoked || progress.letters === undefined || !election.members.some(isBeforeClosing))
    return false
  if (acceptedRoll !== roll || safekeeping?.codes === 'deleted') return false

  return drawAction('letters', election, person, texts.voting.printAgain, 'reprint', {
    target: NEW_TAB.target,
  })
}

/** Links to each mailing that has begun. Only the e-mail about a cast ballot goes to a voter with a revoked code. */
async function drawMails(
  { texts: { mail: t } }: DeskPageRequest,
  election: DeskElection,
  { credential: voter, revoked }: RegisteredVoter,
): Promise<readonly Html[]> {
  const record = await mailLogOf(election.folder).read()
  return mailingsOf(election)
    .filter((mailing) => record.progressOf(mailing).voters > 0 && (mailing === 'cast' || !revoked))
    .map((mailing) =>
      electionForm('mail-voter', election.uuid, [
        hiddenFields({ mailing, voter }),
        button(html`${t.one}: ${t.mailings[mailing]}`, undefined, 'plain'),
      ]),
    )
}
