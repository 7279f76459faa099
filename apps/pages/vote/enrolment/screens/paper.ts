/**
 * Draws the screens for voting on paper. The voter's phone shows a code, which a polling station scans in
 * order to strike off the voter's key.
 */
import {
  AS_WRITTEN,
  type ElementChild,
  element,
  exactLine,
  fieldLabel,
  form,
  h1,
  lead,
  paragraph,
} from '../../../parts/element.ts'
import { errorText } from '../../../parts/errors.ts'
import type { PageScreen } from '../../../parts/frame.ts'
import { drawFormActions, drawFormScreen, plainButtonLine } from '../../screens/parts.ts'
import type { VoterKey } from '../keys.ts'
import { drawQrCode } from '../qr.ts'
import { type EnrolmentState, goTo, loadClient } from '../state.ts'

const FIELD = 'station'

/** Returns the button that opens the screen for voting on paper. */
export function drawPaperButton(state: EnrolmentState): ElementChild {
  // A paper code gives up the credential of one election, but not those of several ballot papers.
  return state.election.seriesId === undefined && plainButtonLine(state.texts().paper, goTo(state, 'paper'))
}

/** Asks which polling station the voter is at, and shows a code that is valid only for that station. */
export function drawStationForm(state: EnrolmentState, key: VoterKey, mistake?: () => string): PageScreen {
  const { session } = state
  const texts = state.texts()
  const wrong = mistake?.()

  const station = element('input', {
    id: FIELD,
    type: 'text',
    autocomplete: 'off',
    'aria-describedby': wrong === undefined ? 'station-hint' : 'station-hint station-mistake',
    'aria-invalid': wrong !== undefined && 'true',
    oninput: () => {
      state.station = station.value
    },
  })
  station.value = state.station ?? ''

  const show = async (): Promise<void> => {
    const name = station.value.trim()
    const refuse = (why: () => string): void => session.frame.show(() => drawStationForm(state, key, why))
    if (name === '') return refuse(() => state.texts().giveStation)
    try {
      const { election, code: credential } = key
      const code = await (await loadClient(session)).paperCode({ election, credential, station: name })
      session.frame.show(() => drawPaperCode(state, name, code))
    } catch (error) {
      refuse(() => errorText(error))
    }
  }

  return drawFormScreen(session, texts.paper, mistake && { text: mistake(), field: FIELD }, [
    h1(texts.paper),
    paragraph(texts.paperWhy),
    form(
      show,
      fieldLabel(FIELD, texts.station),
      element('p', { id: 'station-hint', class: 'hint' }, texts.stationHint),
      wrong !== undefined && element('p', { id: 'station-mistake', class: 'mistake' }, wrong),
      station,
      drawFormActions(session, texts.makeCode),
    ),
  ])
}

function drawPaperCode(state: EnrolmentState, station: string, code: string): PageScreen {
  const { session } = state
  const texts = state.texts()
  return {
    title: texts.paperCode,
    body: [
      lead(texts.paperCodeHelp),
      paragraph(texts.station, ': ', element('span', AS_WRITTEN, station)),
      drawQrCode(code, texts.paperCode),
      exactLine(code),
      paragraph(texts.paperCodeNot),
      plainButtonLine(session.texts().toStart, () => session.begin(state.election.uuid)),
    ],
  }
}
