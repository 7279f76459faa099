/** The texts about closing the desk in Spanish. */
import type { Texts } from '../en.ts'

export const CLOSING: Texts['closing'] = {
  close: 'Cerrar el programa',
  closed: 'El programa está cerrado',
  closedStory:
    'Ya puede cerrar esta ventana. Abra de nuevo el programa como lo ha abierto hoy. Continúa donde usted lo dejó.',
  busy: 'El programa todavía está trabajando',
  busyStory:
    'Espere a que termine. Si cierra ahora el programa, el trabajo se interrumpe, y tendrá que empezarlo de nuevo más tarde.',
  wait: 'No cerrarlo',
  anyway: 'Cerrarlo de todos modos',
}
