/** The texts about closing the desk in French. */
import type { Texts } from '../en.ts'

export const CLOSING: Texts['closing'] = {
  close: 'Fermer le programme',
  closed: 'Le programme est fermé',
  closedStory:
    'Vous pouvez maintenant fermer cette fenêtre. La prochaine fois, ouvrez le programme comme vous l’avez fait aujourd’hui. Il reprend là où vous en étiez.',
  busy: 'Le programme travaille encore',
  busyStory:
    'Attendez la fin de ce travail. Si vous fermez le programme maintenant, le travail s’arrête, et vous devrez le recommencer plus tard.',
  wait: 'Ne pas le fermer',
  anyway: 'Le fermer quand même',
}
