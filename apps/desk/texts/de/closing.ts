/** The texts about closing the desk in German. */
import type { Texts } from '../en.ts'

export const CLOSING: Texts['closing'] = {
  close: 'Programm schließen',
  closed: 'Das Programm ist geschlossen',
  closedStory:
    'Sie können dieses Fenster jetzt schließen. Öffnen Sie das Programm später wieder so, wie Sie es heute geöffnet haben. Es macht dort weiter, wo Sie waren.',
  busy: 'Das Programm arbeitet noch',
  busyStory:
    'Warten Sie, bis es fertig ist. Wenn Sie das Programm jetzt schließen, bricht die Arbeit ab, und Sie müssen sie später neu beginnen.',
  wait: 'Nicht schließen',
  anyway: 'Trotzdem schließen',
}
