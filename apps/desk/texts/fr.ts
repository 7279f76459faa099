/** The texts of the desk in French. */
import type { Texts } from './en.ts'
import { AFTERWARDS } from './fr/afterwards.ts'
import { CLOSING } from './fr/closing.ts'
import { DRAFT, PUBLISH } from './fr/draft.ts'
import { ELECTIONS } from './fr/elections.ts'
import { ENROLMENT } from './fr/enrolment.ts'
import { ERRORS } from './fr/errors.ts'
import { KEYS } from './fr/keys.ts'
import { LETTERS } from './fr/letters.ts'
import { MAIL, MAIL_ERRORS, MAIL_SERVER } from './fr/mail.ts'
import { NETWORK } from './fr/network.ts'
import { PAPER_CODES } from './fr/paper-codes.ts'
import { ATTENDANCE, PAPER, POLLING_ERRORS, VOTING } from './fr/polling.ts'
import { TRIAL } from './fr/trial.ts'
import { CODES, COMPARE, VOTERS } from './fr/voters.ts'

export const TEXTS: Texts = {
  tag: 'fr',
  language: 'Langue',
  choose: 'Choisir',
  textLanguage: 'Langue de ce texte',
  desk: 'Gestion des votes',
  rooms: { label: 'Rubriques', elections: 'Votes', keys: 'Mes clés', network: 'Réseau' },
  folder: 'Tout ce que vous faites ici est dans ce dossier :',
  errorTitle: (title) => `Erreur : ${title}`,
  changedElsewhere:
    'Ceci a été modifié dans une autre fenêtre. Vous voyez ici ce que vous avez tapé. Enregistrez-le pour remplacer l’autre version, ou revenez en arrière pour garder l’autre.',
  mistakes: 'À corriger',
  copy: 'Copier le texte',
  copied: 'Le texte est copié.',
  save: 'Enregistrer',
  continue: 'Continuer',
  back: 'Retour',
  details: 'Précisions pour la personne qui vous aide',

  working: 'Un instant',
  workingStory:
    'Le programme travaille. Cela prend en général moins d’une minute. Vous pouvez quitter cette page ; le travail continue.',
  lookAgain: 'Regarder à nouveau',
  failedAt: (time) => `Cela n’a pas fonctionné (${time}) :`,

  locked: 'Cette fenêtre n’a plus accès au programme',
  lockedStory:
    'Ouvrez à nouveau le programme comme la première fois. À chaque démarrage, il reçoit une nouvelle adresse, et l’ancienne ne fonctionne plus.',
  noPage: 'Cette page n’existe pas',
  noPageStory: 'Repartez de la liste des votes.',
  problem: 'Un problème est survenu',
  passphrase: 'Mot de passe de votre clé',
  passphraseHint: 'Le programme le demande à chaque fois et ne le garde pas.',

  ...{ errors: { ...ERRORS, ...MAIL_ERRORS, ...POLLING_ERRORS }, keys: KEYS, network: NETWORK },
  ...{ elections: ELECTIONS, draft: DRAFT, publish: PUBLISH, trial: TRIAL },
  ...{ voters: VOTERS, codes: CODES, compare: COMPARE, letters: LETTERS, enrolment: ENROLMENT },
  ...{ voting: VOTING, paper: PAPER, attendance: ATTENDANCE, afterwards: AFTERWARDS },
  paperCodes: PAPER_CODES,
  ...{ mail: MAIL, mailServer: MAIL_SERVER, closing: CLOSING },
}
