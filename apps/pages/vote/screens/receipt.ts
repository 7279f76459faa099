/**
 * The screens on which a voter checks that a ballot has arrived and counts. The voter identifies the ballot
 * by its receipt, its tracking number or the voting code. Each result tells the voter what to do next.
 */

import type { Translations } from '../../../../client/index.ts'
import type { Standing } from '../../../../client/pages.ts'
import { hasEndedWithoutResult, takesBallots } from '../../../../core/ledger/record/status.ts'
import { button, type ElementChild, element, form, userText } from '../../parts/element.ts'
import { errorText } from '../../parts/errors.ts'
import type { PageScreen } from '../../parts/frame.ts'
import { allTranslations, setTranslations } from '../../parts/original.ts'
import { endTask } from '../forgetting.ts'
import { searchVotes } from '../search.ts'
import { isOneBallot, type TextPicker, type VoterSession } from '../session.ts'
import { describeTypo, findTypo } from '../typing.ts'
import { admit, drawCodeField, drawCodeLabel } from './code.ts'
import { actions, drawFormScreen, lead, paragraph, strong } from './parts.ts'

/** An error message, and the field that it belongs to. */
interface Mistake {
  readonly field: 'receipt-text' | 'code'
  readonly say: TextPicker
}

/** Asks for a receipt or for the voting code. */
export function drawReceiptForm(session: VoterSession, wrong?: Mistake): PageScreen {
  const { election, memory } = session
  const texts = session.texts()
  const text = wrong?.say(texts)
  const storedReceipt = session.guide
    ? undefined
    : session.ownBallots.of(election?.uuid ?? '', session.owner)?.arrived?.receipt
  const mistakeAt = (field: Mistake['field']): string | undefined =>
    wrong?.field === field ? text : undefined

  const drawCheckForm = (
    label: string,
    act: () => unknown,
    ...content: readonly ElementChild[]
  ): HTMLElement => {
    const progress = element('p', { class: 'waiting', hidden: true }, texts.checking)
    const check = (): unknown => {
      progress.hidden = false
      session.frame.say(texts.checking)
      return act()
    }
    return form(check, ...content, progress, actions(element('button', {}, label)))
  }

  const file = element('input', { id: 'receipt-file', type: 'file' })
  const receiptMistake = mistakeAt('receipt-text')
  const pasted = element('textarea', {
    id: 'receipt-text',
    rows: 3,
    dir: 'ltr',
    translate: 'no',
    spellcheck: 'false',
    'aria-invalid': receiptMistake !== undefined && 'true',
    'aria-describedby': receiptMistake !== undefined && 'receipt-mistake',
    oninput: () => {
      memory.receipt = pasted.value
    },
  })
  pasted.value = memory.receipt ?? ''

  const hint = memory.isFromLink ? texts.codeFromLink : texts.codeHint
  const body = [
    element('h1', {}, texts.check),
    storedReceipt !== undefined &&
      drawCheckForm(texts.onThisDevice, () => checkReceipt(session, storedReceipt)),
    element('h2', {}, texts.byReceipt),
    drawCheckForm(
      texts.checkNow,
      async () => checkReceipt(session, (await file.files?.[0]?.text()) ?? pasted.value),
      receiptMistake !== undefined &&
        element('p', { id: 'receipt-mistake', class: 'mistake' }, receiptMistake),
      element('label', { for: 'receipt-file', class: 'field' }, texts.receiptField),
      file,
      element('label', { for: 'receipt-text', class: 'field' }, texts.receiptText),
      pasted,
    ),
    element('h2', {}, texts.byCode),
    drawCheckForm(
      texts.checkNow,
      () => checkCode(session, memory.typed),
      ...drawCodeField(session, drawCodeLabel(session, { class: 'field' }), hint, mistakeAt('code')),
    ),
  ]
  return drawFormScreen(session, texts.check, wrong && { text: wrong.say(texts), field: wrong.field }, body)
}

async function checkReceipt(session: VoterSession, text: string): Promise<void> {
  const refuse = (say: TextPicker): void =>
    session.frame.show(() => drawReceiptForm(session, { field: 'receipt-text', say }))
  if (text.trim() === '') return refuse((texts) => texts.giveReceipt)

  const { step } = session
  try {
    const voter = await session.voter()
    const receipts = voter.splitReceipts?.(text) ?? [text]
    if (receipts.length > 1) {
      const checked: CheckedPaper[] = []
      const pageTranslations = allTranslations()
      for (const receipt of receipts) {
        const standing = await voter.check(receipt)
        const { name } = await voter.election(standing.election)
        checked.push({ name, translations: allTranslations(), kind: receiptStateOf(standing) })
        setTranslations(pageTranslations)
      }
      if (session.step === step) session.frame.show(() => drawVerdicts(session, checked))
      return
    }

    // A tracking number that was copied from paper may contain spaces.
    const tracker = text.replace(/\s/g, '')
    const standing = /^[A-Za-z0-9+/]{43}=?$/.test(tracker)
      ? await searchVotes(session, async (_, election) => {
          const found = await voter.find({ election, tracker })
          return found.isOnBoard ? found : undefined
        })
      : await voter.check(receipts[0]!)
    if (session.step === step) session.frame.show(() => drawVerdict(session, receiptStateOf(standing)))
  } catch (error) {
    if (session.step === step) refuse(() => errorText(error, session.common()))
  }
}

async function checkCode(session: VoterSession, credential: string): Promise<void> {
  const refuse = (say: TextPicker): void =>
    session.frame.show(() => drawReceiptForm(session, { field: 'code', say }))
  const typo = findTypo(credential)
  if (typo !== undefined) return refuse((texts) => describeTypo(texts, typo))
  // The overview of a series shows the ballots of all its papers.
  if (session.guide !== undefined) return admit(session, credential)

  const { step } = session
  try {
    const ballot = await searchVotes(session, async (voter, election) => {
      const ballot = await voter.ballotOf({ election, credential })
      return ballot.isOnRoll || ballot.whyInvalid ? ballot : undefined
    })

    if (session.step !== step) return
    if (ballot === undefined) return refuse((texts) => texts.notOnRoll)
    const { isStruckOff, tracker, whyInvalid } = ballot
    if (whyInvalid !== undefined) return refuse((texts) => texts.invalid[whyInvalid])
    const kind = isStruckOff ? 'struckOffBallot' : tracker === undefined ? 'noBallot' : 'codeCounts'
    endTask(session)
    session.frame.show(() =>
      drawVerdict(session, hasEndedWithoutResult(ballot) ? 'cancelled' : ballot.isSealed ? 'sealed' : kind),
    )
  } catch (error) {
    if (session.step === step) refuse(() => errorText(error, session.common()))
  }
}

/** The state of a ballot. Each value is also the name of the text that the page shows for that state. */
export type ReceiptState =
  | 'counts'
  | 'replaced'
  | 'struckOffBallot'
  | 'missing'
  | 'cancelled'
  | 'revoked'
  | 'sealed'

/** Returns whether a ballot counts, or why it does not, according to the network's certified answer. */
export function receiptStateOf(standing: Standing | undefined): ReceiptState {
  if (hasEndedWithoutResult(standing)) return 'cancelled'
  if (standing?.whyInvalid !== undefined) return 'revoked'
  if (standing?.isStruckOff === true) return 'struckOffBallot'
  if (standing?.isOnBoard !== true) return 'missing'
  if (standing.isSealed) return 'sealed'
  return standing.counts ? 'counts' : 'replaced'
}

interface CheckedPaper {
  readonly name: string
  readonly translations: Translations
  readonly kind: ReceiptState
}

/** Shows a verdict for each receipt of a file. */
function drawVerdicts(session: VoterSession, checked: readonly CheckedPaper[]): PageScreen {
  const texts = session.texts()
  const section = ({ name, translations, kind }: CheckedPaper): HTMLElement =>
    element(
      'section',
      { class: 'paper' },
      element('h2', {}, userText(name, { translations })),
      strong(texts[kind]),
      kind !== 'counts' && paragraph(texts[`${kind}Help`]),
      kind === 'replaced' && paragraph(texts.replacedWrong),
    )

  return {
    title: texts.receipt,
    body: [
      ...checked.map(section),
      checked.every(({ kind }) => kind === 'counts') && paragraph(texts.countsHelp),
      actions(
        button(texts.checkAnother, () => session.replace({ name: 'receipt' }), { class: 'secondary' }),
        button(texts.toStart, session.restart, { class: 'plain' }),
      ),
    ],
  }
}

type Answer = ReceiptState | 'noBallot' | 'codeCounts'

function drawVerdict(session: VoterSession, kind: Answer): PageScreen {
  const texts = session.texts()
  const { election } = session
  const canReplace = !isOneBallot(session) && (kind === 'replaced' || kind === 'codeCounts')
  const canVote =
    election !== undefined &&
    takesBallots(election) &&
    (canReplace || kind === 'missing' || kind === 'noBallot')

  return {
    title: texts[kind],
    body: [
      lead(texts[`${kind}Help`]),
      kind === 'replaced' && paragraph(texts.replacedWrong),
      actions(
        button(texts.checkAnother, () => session.replace({ name: 'receipt' }), { class: 'secondary' }),
        canVote && button(texts.voteAgain, () => session.go({ name: 'code' }), { class: 'plain' }),
        button(texts.toStart, session.restart, { class: 'plain' }),
      ),
    ],
  }
}
