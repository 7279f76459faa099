/** The texts of the desk in Spanish. */
import type { Texts } from './en.ts'
import { AFTERWARDS } from './es/afterwards.ts'
import { CLOSING } from './es/closing.ts'
import { DRAFT, PUBLISH } from './es/draft.ts'
import { ELECTIONS } from './es/elections.ts'
import { ENROLMENT } from './es/enrolment.ts'
import { ERRORS } from './es/errors.ts'
import { KEYS } from './es/keys.ts'
import { LETTERS } from './es/letters.ts'
import { MAIL, MAIL_ERRORS, MAIL_SERVER } from './es/mail.ts'
import { NETWORK } from './es/network.ts'
import { PAPER_CODES } from './es/paper-codes.ts'
import { ATTENDANCE, PAPER, POLLING_ERRORS, VOTING } from './es/polling.ts'
import { TRIAL } from './es/trial.ts'
import { CODES, COMPARE, VOTERS } from './es/voters.ts'

export const TEXTS: Texts = {
  tag: 'es',
  language: 'Idioma',
  choose: 'Elegir',
  textLanguage: 'Idioma de este texto',
  desk: 'Programa de votaciones',
  rooms: { label: 'Secciones', elections: 'Votaciones', keys: 'Mis claves', network: 'Red' },
  folder: 'Todo lo que hace aquí está en esta carpeta:',
  errorTitle: (title) => `Error: ${title}`,
  changedElsewhere:
    'Esto se ha cambiado en otra ventana. Aquí ve lo que usted ha escrito. Guárdelo para sustituir la otra versión, o vuelva atrás para conservarla.',
  mistakes: 'Corrija esto, por favor',
  copy: 'Copiar el texto',
  copied: 'El texto se ha copiado.',
  save: 'Guardar',
  continue: 'Continuar',
  back: 'Volver',
  details: 'Detalles para la persona que le ayuda',

  working: 'Un momento, por favor',
  workingStory:
    'El programa está trabajando. Suele tardar menos de un minuto. Puede salir de esta página; el trabajo continúa.',
  lookAgain: 'Volver a mirar',
  failedAt: (time) => `Esto no ha funcionado (${time}):`,

  locked: 'Esta ventana ya no tiene acceso',
  lockedStory:
    'Abra el programa de la misma manera que la primera vez. Cada vez que se abre tiene una dirección nueva, y la anterior deja de servir.',
  noPage: 'Esta página no existe',
  noPageStory: 'Vuelva a empezar por la lista de votaciones.',
  problem: 'Algo ha fallado',
  passphrase: 'Contraseña de su clave',
  passphraseHint: 'El programa la pide cada vez y no la guarda.',

  ...{ errors: { ...ERRORS, ...MAIL_ERRORS, ...POLLING_ERRORS }, keys: KEYS, network: NETWORK },
  ...{ elections: ELECTIONS, draft: DRAFT, publish: PUBLISH, trial: TRIAL },
  ...{ voters: VOTERS, codes: CODES, compare: COMPARE, letters: LETTERS, enrolment: ENROLMENT },
  ...{ voting: VOTING, paper: PAPER, attendance: ATTENDANCE },
  paperCodes: PAPER_CODES,
  ...{ afterwards: AFTERWARDS },
  ...{ mail: MAIL, mailServer: MAIL_SERVER },
  closing: CLOSING,
}
