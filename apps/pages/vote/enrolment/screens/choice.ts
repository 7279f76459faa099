/** Draws the screen on which a voter chooses one ballot paper, such as that of a district, and then logs in. */

import { choicesIn } from '../../../../../core/election/rules/choice.ts'
import type { PaperSeries } from '../../../../../core/election/rules/provisions.ts'
import {
  bold,
  type ElementChild,
  element,
  form,
  h1,
  legend,
  paragraph,
  styled,
  userText,
} from '../../../parts/element.ts'
import { errorText } from '../../../parts/errors.ts'
import type { PageScreen } from '../../../parts/frame.ts'
import { drawFormActions, drawFormScreen, folded, secondaryAction } from '../../screens/parts.ts'
import type { VoterKey } from '../keys.ts'
import { leaveForLogIn, queryServers } from '../log-in.ts'
import { type EnrolmentState, loadClient } from '../state.ts'

/** Returns the names of the papers of which the voter chooses one. Most elections have none. */
export function choicesOf({ election: { series } }: EnrolmentState): readonly string[] {
  return choicesIn(series).map((number) => (series as PaperSeries).papers[number]!)
}

export function drawChoice(state: EnrolmentState, mistake?: () => string): PageScreen {
  const { session, election } = state
  const texts = state.texts()
  const refuse = (why: () => string): void => session.frame.show(() => drawChoice(state, why))

  const go = async (): Promise<void> => {
    const { paper } = state
    if (paper === undefined) return refuse(() => state.texts().choice.missing)
    try {
      const prepared = await (await loadClient(session)).prepareLogIn({ election: election.uuid, paper })
      state.prepared = { ...prepared, paper }
      if (!(await leaveForLogIn(state))) refuse(() => state.texts().notStored)
    } catch (error) {
      refuse(() => errorText(error))
    }
  }
  const rows = choicesOf(state).map((name, i) => {
    const onchange = (): void => void Object.assign(state, { paper: name })
    const radio = { id: `paper-${i}`, type: 'radio', name: 'paper', checked: name === state.paper, onchange }
    return styled('label', 'choice', element('input', radio), userText(name))
  })

  return drawFormScreen(session, texts.choice.title, mistake && { text: mistake(), field: 'paper-0' }, [
    form(
      go,
      element('fieldset', {}, legend(h1(texts.choice.title)), paragraph(texts.choice.help), rows),
      drawFormActions(session, texts.logIn),
    ),
  ])
}

/** Says which paper a key was enrolled for. */
export function drawChosen({ texts }: EnrolmentState, { paper }: VoterKey): ElementChild {
  return paper !== undefined && paragraph(texts().choice.chosen, ': ', bold(userText(paper)))
}

/** Offers a new log-in, which replaces the key and its choice. */
export function drawChangeButton(state: EnrolmentState, { paper }: VoterKey): ElementChild {
  const change = (): Promise<void> => queryServers(Object.assign(state, { isChanging: true }))
  const { choice, enrolAgain } = state.texts()
  const again = secondaryAction(enrolAgain, change)
  return paper !== undefined && folded(choice.change, paragraph(choice.changeHelp), again)
}
