/**
 * Helps the clerk when a voter phones. Shows whether the caller is on the roll, whether the caller's ballot
 * has arrived, and what the clerk should say.
 *
 * This reveals whether a person has voted. So the clerk first selects one person, and the desk asks the
 * network about that person only. Names are sent in POST requests, to keep them out of the browser's history.
 */

import type { Member } from '../../../../client/group/member.ts'
import type { CertifiedVoter } from '../../../../client/types.ts'
import { fromHex } from '../../../../core/base/bytes.ts'
import type { Texts } from '../../../locales/compiled/desk.ts'
import { findValidCode } from '../../../office/acts/code-change/code-change.ts'
import { type Html, userText } from '../../../office/base/format/html.ts'
import { credentialIn } from '../../../office/register/codes/voter-register.ts'
import type { DeskElection } from '../../model/load-election.ts'
import { type Box, loadRegisterElections } from '../../model/paper/boxes.ts'
import { tickedIn } from '../../model/paper/ticks.ts'
import { type KnownVoter, loadPaperFile } from '../../store/paper.ts'
import { lead, list, type PageContent, panel, paragraph, stack, subheading } from '../frame/components.ts'
import type { DeskPageRequest } from '../page.ts'
import { callsLink } from '../return-codes/calls.ts'

/** Asks the network about one voter, and draws what the clerk can say, for each of the voter's ballot papers. */
export async function lookUpVoter(
  request: DeskPageRequest,
  election: DeskElection,
  voter: KnownVoter,
): Promise<Html> {
  const boxes = (await loadRegisterElections(election)).filter((box) =>
    credentialIn(box, fromHex(voter.credential)!),
  )
  const parts = await Array.fromAsync(boxes, async (box) => [
    election.papers && subheading(userText(box.read.title)),
    await drawStanding(box, request, election, voter),
  ])
  return stack([parts, callsLink(request.texts, election)])
}

/** Draws what the clerk can say to a caller who is not on the list. */
export function drawUnlistedAdvice({ texts }: DeskPageRequest, election: DeskElection): Html {
  const { voting, spares } = texts
  const canAdd = election.members.some((member) => member.hasLettersLeft)
  return drawAdvice(texts, canAdd ? [voting.sayNobody[0]!, spares.sayAdd] : voting.sayNobody)
}

async function drawStanding(
  box: Box,
  { texts, network }: DeskPageRequest,
  election: DeskElection,
  voter: KnownVoter,
): Promise<PageContent> {
  const member = box.read
  const current = findValidCode(box, fromHex(voter.credential)!)
  if (current === undefined) return lead(texts.spares.removed)

  const { value, problem } = await network!.voter(member.uuid, current.credential)
  // Do not fall back to a cached answer, because the voter may have voted since.
  if (!value || problem) return panel(texts.errors['no-peer'])

  const standing = findCase(value, tickedIn(await loadPaperFile(election), [member.uuid])(voter))
  return [
    lead(texts.voting.cases[standing]),
    standing === 'voted' && member.terms.returnCodes && paragraph(texts.digits.lookUp.unknown),
    current.isSpare && paragraph(texts.spares.hasSpare),
    drawAdvice(texts, chooseAdvice(texts, standing, member, current.isSpare)),
  ]
}

/** The place of the offer to print a letter again, among the sentences for a person who has not voted. */
const REPRINT = 3
/** The place of the offer to vote on paper, among the same sentences. */
const ON_PAPER = 4

function chooseAdvice(
  texts: Texts,
  standing: VoterCase,
  { hasLettersLeft, terms }: Member,
  hasSpare: boolean,
): readonly string[] {
  const usual = texts.voting.say[standing]
  const offer = hasLettersLeft ? [texts.spares.sayReplace] : []
  const { returnCodes, oneBallot } = terms
  // With return codes, a ballot that has arrived may be a cheating page's, and a call must change nothing.
  // Such a draft need not offer voting on paper, so the clerk does not promise it.
  const { sayArrived, sayNothing, sayInPerson, sayCallBack } = texts.digits.lookUp

  if (standing === 'not-voted') {
    const checks = usual.filter((_, i) => !(hasSpare && i === REPRINT) && !(returnCodes && i === ON_PAPER))
    return returnCodes ? [sayNothing, sayInPerson, ...checks] : [...checks, ...offer]
  }

  if (standing === 'not-on-roll' && returnCodes) return [sayCallBack]
  if (standing !== 'voted') return usual
  if (returnCodes) return [sayArrived, sayInPerson]
  const [again = '', onPaper = '', late = ''] = usual
  if (oneBallot) return [texts.spares.sayFinal, ...offer, onPaper]
  return offer.length > 0 ? [again, ...offer, onPaper] : [again, onPaper, late]
}

function drawAdvice(texts: Texts, sentences: readonly string[]): Html {
  return stack([paragraph(texts.voting.whatToSay), list(sentences)])
}

/** The state of a voter whose code does not work. */
type VoterCase = 'not-on-roll' | 'on-paper' | 'ticked' | 'voted' | 'not-voted'

/**
 * Returns the state of a voter. `isTicked` says whether this desk has ticked the voter off for voting on
 * paper.
 */
function findCase(
  { isOnRoll, isStruckOff, tracker }: Pick<CertifiedVoter, 'isOnRoll' | 'isStruckOff' | 'tracker'>,
  isTicked: boolean,
): VoterCase {
  if (!isOnRoll) return 'not-on-roll'
  if (isStruckOff) return 'on-paper'
  if (isTicked) return 'ticked'
  return tracker === undefined ? 'not-voted' : 'voted'
}
