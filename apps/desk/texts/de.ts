/** The texts of the desk in German. */
import { AFTERWARDS } from './de/afterwards.ts'
import { CLOSING } from './de/closing.ts'
import { DRAFT, PUBLISH } from './de/draft.ts'
import { ELECTIONS } from './de/elections.ts'
import { ENROLMENT } from './de/enrolment.ts'
import { ERRORS } from './de/errors.ts'
import { KEYS } from './de/keys.ts'
import { LETTERS } from './de/letters.ts'
import { MAIL, MAIL_ERRORS, MAIL_SERVER } from './de/mail.ts'
import { NETWORK } from './de/network.ts'
import { PAPER_CODES } from './de/paper-codes.ts'
import { ATTENDANCE, PAPER, POLLING_ERRORS, VOTING } from './de/polling.ts'
import { TRIAL } from './de/trial.ts'
import { CODES, COMPARE, VOTERS } from './de/voters.ts'
import type { Texts } from './en.ts'

export const TEXTS: Texts = {
  tag: 'de',
  language: 'Sprache',
  choose: 'Übernehmen',
  textLanguage: 'Sprache dieses Textes',
  desk: 'Abstimmungsprogramm',
  rooms: { label: 'Bereiche', elections: 'Abstimmungen', keys: 'Meine Schlüssel', network: 'Netz' },
  folder: 'Alles, was Sie hier tun, liegt in diesem Ordner:',
  errorTitle: (title) => `Fehler: ${title}`,
  changedElsewhere:
    'Das wurde in einem anderen Fenster geändert. Hier sehen Sie, was Sie eingetippt haben. Speichern Sie es, um die andere Fassung zu ersetzen, oder gehen Sie zurück, um die andere zu behalten.',
  mistakes: 'Bitte berichtigen Sie das',
  copy: 'Text kopieren',
  copied: 'Der Text ist kopiert.',
  save: 'Speichern',
  continue: 'Weiter',
  back: 'Zurück',
  details: 'Genaueres für die Person, die Ihnen hilft',

  working: 'Einen Moment, bitte',
  workingStory:
    'Das Programm arbeitet. Das dauert meist weniger als eine Minute. Sie können diese Seite verlassen; die Arbeit geht weiter.',
  lookAgain: 'Noch einmal nachsehen',
  failedAt: (time) => `Das hat nicht geklappt (${time}):`,

  locked: 'Dieses Fenster hat keinen Zugang mehr',
  lockedStory:
    'Öffnen Sie das Programm noch einmal so wie beim ersten Mal. Bei jedem Start bekommt es eine neue Adresse, und die alte gilt nicht mehr.',
  noPage: 'Diese Seite gibt es nicht',
  noPageStory: 'Beginnen Sie wieder mit der Liste der Abstimmungen.',
  problem: 'Es ist etwas schiefgegangen',
  passphrase: 'Passwort Ihres Schlüssels',
  passphraseHint: 'Das Programm fragt jedes Mal danach und bewahrt es nicht auf.',

  ...{ errors: { ...ERRORS, ...MAIL_ERRORS, ...POLLING_ERRORS }, keys: KEYS, network: NETWORK },
  ...{ elections: ELECTIONS, draft: DRAFT, publish: PUBLISH, trial: TRIAL },
  ...{ voters: VOTERS, codes: CODES, compare: COMPARE, letters: LETTERS, enrolment: ENROLMENT },
  ...{ voting: VOTING, paper: PAPER, attendance: ATTENDANCE, afterwards: AFTERWARDS },
  paperCodes: PAPER_CODES,
  ...{ mail: MAIL, mailServer: MAIL_SERVER, closing: CLOSING },
}
