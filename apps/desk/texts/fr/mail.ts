/** The texts about e-mails to voters, the e-mails themselves, and what a mail server refuses, in French. */
import type { Texts } from '../en.ts'

const greeting = 'Bonjour {voter},'
const ending = 'Cordialement,\nLe service des élections'
const questions = (contact: string): string =>
  contact === '' ? 'Des questions ? Répondez à cet e-mail.' : `Des questions ? ${contact}`
const where = (page: string): string => (page === '' ? '' : `Votez ici : ${page}\n\n`)
const byLink = (page: string): string =>
  'Votez ici : {link}\n\n' +
  'Si d’autres personnes utilisent votre appareil, n’ouvrez pas le lien. ' +
  'Il enregistre votre code dans l’historique du navigateur. ' +
  `Ouvrez plutôt ${page} dans une fenêtre privée et tapez le code.\n\n`
const NEVER =
  'Votre code de vote est secret. Nous ne le demandons jamais, ni par e-mail ni par téléphone. Ne le donnez à personne.'

const READY: Texts['mail']['ready'] = {
  notice: ({ election, opens, closes, page, contact }) => ({
    subject: `${election} : votre lettre arrive`,
    text: `${greeting}

Vous pourrez bientôt voter : ${election}

Début du vote : ${opens}
Fin du vote : ${closes}

Vous allez recevoir par la poste une lettre avec votre code de vote. Il vous faut ce code pour voter. Si vous n’avez pas de lettre au début du vote, prévenez-nous.

${where(page)}${questions(contact)}

${NEVER}

${ending}
`,
  }),
  codes: ({ election, opens, closes, page, contact }) => ({
    subject: `${election} : votre code de vote`,
    text: `${greeting}

Vous pouvez voter : ${election}

Début du vote : ${opens}
Fin du vote : ${closes}

Voici votre code de vote :

{code}

${page === '' ? '' : byLink(page)}\
Quiconque a ce code peut voter à votre place. Ne transférez pas cet e-mail, et supprimez-le après le vote.

${questions(contact)}

${ending}
`,
  }),
  reminder: ({ election, closes, page, contact }) => ({
    subject: `${election} : vous pouvez encore voter`,
    text: `${greeting}

Vous pouvez encore voter : ${election}

Fin du vote : ${closes}

Il vous faut le code de vote que nous vous avons envoyé. Si vous ne l’avez pas, prévenez-nous.

${where(page)}Cet e-mail est envoyé à tous les électeurs. Si vous avez déjà voté, vous n’avez rien à faire.

${questions(contact)}

${NEVER}

${ending}
`,
  }),
  absent: ({ election, closes, page, contact }) => ({
    subject: `${election} : vous pouvez encore voter`,
    text: `${greeting}

Vous pouvez encore voter : ${election}

Fin du vote : ${closes}

Il vous faut le code de vote que nous vous avons envoyé. Si vous ne l’avez pas, prévenez-nous.

${where(page)}Vous recevez cet e-mail parce que votre nom ne figure pas encore sur notre liste des personnes qui ont voté. Cette liste ne dit pas ce que chacun a voté. Vous êtes libre de ne pas voter.

${questions(contact)}

${NEVER}

${ending}
`,
  }),
}

const mails = (count: number): string => (count < 2 ? `${count} e-mail` : `${count} e-mails`)
const voters = (count: number): string => (count < 2 ? `${count} électeur` : `${count} électeurs`)

export const MAIL: Texts['mail'] = {
  title: 'E-mails aux électeurs',
  story:
    'Les e-mails passent par le serveur de messagerie de votre service, et viennent d’une adresse connue des électeurs.',
  ofOthers: 'Les e-mails viennent du responsable de la liste qui a créé les codes de vote.',
  ready: READY,
  mailings: {
    notice: { name: 'Annonce', about: 'Le vote approche, et une lettre apporte le code.' },
    codes: { name: 'Codes de vote par e-mail', about: 'À la place des lettres. Moins sûr.' },
    reminder: { name: 'Rappel à tous', about: 'Jusqu’à quand on peut encore voter.' },
    absent: {
      name: 'Rappel aux personnes qui n’ont pas voté',
      about: 'Le programme regarde qui a voté.',
    },
  },
  warnings: {
    codes:
      'Quiconque lit un tel e-mail peut voter à la place de l’électeur : chez lui, au bureau, ou dans l’une des entreprises qui acheminent l’e-mail. Une lettre est plus sûre. Une fois les codes envoyés, personne ne peut les reprendre.',
    absent:
      'Pour cela, le programme regarde qui a voté. Des personnes peuvent se sentir surveillées ou sous pression, et dans certains pays un tel rappel est interdit. Demandez d’abord à votre service juridique.',
  },
  agree: {
    codes: 'Envoyer quand même les codes par e-mail',
    absent: 'Ne rappeler que les personnes qui n’ont pas voté',
  },
  faults: {
    missing: 'Écrivez quelque chose ici.',
    long: 'C’est trop long. Raccourcissez.',
    'code-missing': 'Le texte doit contenir {code} ou {link}. Sinon, personne ne reçoit de code de vote.',
    'code-outside':
      'Retirez {code} et {link}. Le code ne peut figurer que dans le texte de l’e-mail avec les codes.',
    'unknown-field':
      'Il y a entre accolades quelque chose que le programme ne connaît pas. Il ne connaît que {voter}, {code} et {link} ; dans l’objet, seulement {voter}.',
  },
  states: {
    waiting: 'Non envoyé',
    sending: 'Peut-être envoyé',
    handed: 'Remis à votre serveur de messagerie',
    refused: 'Refusé',
    returned: 'Revenu',
  },
  withAddress: 'Électeurs avec une adresse e-mail',
  without: 'Électeurs sans adresse e-mail',
  withoutNames: 'Qui n’a pas d’adresse e-mail ?',
  more: (count) => `Et ${count} de plus.`,
  noAddresses:
    'Votre liste des électeurs ne contient pas d’adresses e-mail, donc le programme ne peut écrire à personne. Les lettres atteignent tout le monde.',
  notYet: 'Possible dès que le vote a commencé',
  isOver: 'Le vote est terminé.',
  notSent: 'Non envoyé',
  progress: (settled, all) => `${settled} sur ${all}`,
  done: 'Envoyé',

  through: (host, from) => `Ils passent par ${host} et viennent de ${from}.`,
  changeServer: 'Changer le serveur de messagerie',
  serverFirst: 'Le programme doit d’abord connaître le serveur de messagerie de votre service.',
  setServer: 'Configurer le serveur de messagerie',

  subject: 'Objet',
  text: 'Texte',
  textHint: 'Le programme écrit le nom de chaque électeur à la place de {voter}.',
  codeHint:
    'Le programme écrit le nom de chaque électeur à la place de {voter}, le code de vote à la place de {code}, et un lien qui ouvre la page de vote avec le code à la place de {link}.',
  noPage:
    'Le programme ne sait pas encore où l’on vote, donc le texte ne le dit pas. Écrivez l’adresse dans le texte, ou remplissez d’abord la page des lettres.',
  toLetters: 'Aller aux lettres',
  toSpecimen: 'Voir un exemple',
  specimen: (name) => `Voici ce que lira ${name}`,
  from: 'De',
  to: 'À',
  changeText: 'Changer le texte',
  resetText: 'Reprendre le texte proposé',
  send: (count, mailing) =>
    mailing === 'codes' ? `Envoyer ${mails(count)} avec les codes de vote` : `Envoyer ${mails(count)}`,
  sendAbsent: 'L’envoyer à toutes les personnes qui n’ont pas voté',
  sendStory: (minutes) =>
    minutes <= 1
      ? 'Cela prend environ une minute. Un e-mail envoyé ne peut pas être repris.'
      : `Cela prend environ ${minutes} minutes. Vous pouvez faire une pause à tout moment, mais un e-mail envoyé ne peut pas être repris.`,
  changedElsewhere:
    'Le texte ou le serveur de messagerie a été modifié dans une autre fenêtre. Relisez l’exemple.',
  password: 'Mot de passe du serveur de messagerie',
  passwordHint: 'Le programme ne le garde que jusqu’à sa fermeture, et ne l’écrit nulle part.',
  passwordKnown: 'Le programme le connaît encore. Laissez ce champ vide, ou tapez-en un nouveau.',

  sending: 'Les e-mails sont en cours d’envoi',
  sendingStory:
    'Vous pouvez quitter cette page ; le travail continue. Si vous fermez le programme, vous pourrez continuer plus tard.',
  handedOver: (settled, all) => `${settled} sur ${mails(all)}`,
  pause: 'Pause',
  result: 'Ce que les e-mails sont devenus',
  resultStory: 'Personne ne peut savoir si un e-mail a été remis ou lu.',
  later: (count, reason) =>
    `${count < 2 ? `${count} e-mail n’a pas pu être accepté` : `${count} e-mails n’ont pas pu être acceptés`} pour le moment. Réessayez dans une heure. Votre serveur de messagerie dit : ${reason}`,
  nobodyWaits: 'Personne n’attend cet e-mail.',

  unsure: (count) =>
    count < 2 ? `${count} e-mail a peut-être été envoyé` : `${count} e-mails ont peut-être été envoyés`,
  unsureStory:
    'Le travail ou la connexion s’est interrompu à ce moment précis, donc le programme ne le sait pas. Demandez à l’électeur, ou regardez dans le dossier des e-mails envoyés, puis décidez.',
  wasSent: (count) => (count < 2 ? 'Il a été envoyé' : 'Ils ont été envoyés'),
  sendAgain: (count) => (count < 2 ? 'L’envoyer à nouveau' : 'Les envoyer à nouveau'),
  refused: (count) => `${voters(count)} ${count < 2 ? 'refusé' : 'refusés'} par le serveur de messagerie`,
  retry: 'Réessayer pour ces électeurs',
  anew: 'Envoyer encore un rappel',
  needLetters: (count) =>
    count < 2 ? `${count} électeur a besoin d’une lettre` : `${count} électeurs ont besoin d’une lettre`,
  needLettersStory:
    'Ces électeurs n’ont pas d’adresse e-mail qui fonctionne : leurs codes de vote doivent donc arriver par la poste. Cherchez chacun par son nom, et imprimez la lettre.',

  one: 'Renvoyer à un électeur',
  oneStory:
    'Si un e-mail s’est perdu, ou s’il est parti à une mauvaise adresse, envoyez-le à nouveau. Il dit la même chose.',
  name: 'Nom de l’électeur',
  find: 'Chercher',
  noName: 'Tapez une partie du nom.',
  noVoter: (name) => `Aucun électeur n’a « ${name} » dans son nom. Rien n’a été envoyé.`,
  found: (count) => (count < 2 ? `${count} électeur trouvé` : `${count} électeurs trouvés`),
  foundMany: (count, shown) =>
    `${count} électeurs trouvés. Voici les ${shown} premiers ; pour voir les autres, tapez une plus grande partie du nom.`,
  address: 'Adresse e-mail',
  addressHint:
    'Changez-la si l’électeur vous en a donné une autre. Assurez-vous que c’est bien cette personne qui le demande.',
  badAddress: 'Ce n’est pas une adresse e-mail, comme camille@mairie.example.',
  sendTo: (name) => `L’envoyer à ${name}`,
  notReady: 'Cet e-mail n’a pas encore de texte, ou son moment est passé.',

  cameBack: 'E-mails revenus',
  cameBackStory: (address) =>
    `Si une adresse est fausse, l’e-mail revient à ${address} quelques minutes ou quelques jours plus tard. Collez ici son texte, ou seulement l’adresse. Le programme trouve l’électeur.`,
  cameBackText: 'Texte ou adresses',
  mark: 'Marquer comme revenu',
  noneFound: 'Ce texte ne contient aucune adresse à laquelle cet e-mail a été envoyé.',

  unreached: 'Électeurs que les e-mails n’atteignent pas',
  unreachedStory:
    'Appelez ces électeurs, ou envoyez-leur une lettre. Si quelqu’un vous donne une autre adresse, vous pouvez envoyer l’e-mail à nouveau.',
  allReached: 'Pour autant que le programme le sache, tous les électeurs sont joints.',
  reached: 'Joint',
  reachedName: (name) => `${name} est joint`,
  otherAddress: 'Autre adresse',
  otherAddressOf: (name) => `Autre adresse pour ${name}`,
}

export const MAIL_SERVER: Texts['mailServer'] = {
  title: 'Le serveur de messagerie de votre service',
  story:
    'La personne qui s’occupe des ordinateurs de votre service sait ce qu’il faut écrire ici. C’est la même chose que dans votre logiciel de messagerie, sous « courrier sortant » ou « SMTP ».',
  host: 'Nom du serveur',
  hostHint: 'Par exemple mail.mairie.example.',
  port: 'Port',
  portHint: 'En général 587 ; avec chiffrement dès le début, 465.',
  encryption: 'Chiffrement',
  encryptions: {
    starttls: { name: 'Après la prise de contact (STARTTLS)', about: 'C’est le cas habituel.' },
    tls: { name: 'Dès le début (TLS)', about: 'Pour le port 465.' },
    none: {
      name: 'Aucun',
      about:
        'Seulement si le serveur se trouve dans vos propres locaux. Sinon, d’autres pourraient lire en chemin le mot de passe et les e-mails.',
    },
  },
  user: 'Utilisateur',
  userHint: 'Souvent une adresse e-mail. Laissez ce champ vide si le serveur ne veut pas de mot de passe.',
  from: 'Adresse e-mail de l’expéditeur',
  fromHint:
    'Une adresse connue des électeurs, par exemple vote@mairie.example. Les e-mails qui ne peuvent pas être remis y reviennent.',
  name: 'Nom de l’expéditeur',
  nameHint: 'Par exemple « Mairie d’Exempleville ».',
  replyTo: 'Où vont les réponses',
  replyToHint:
    'L’adresse de la personne qui aide les électeurs. Laissez ce champ vide si c’est l’adresse de l’expéditeur.',
  pace: 'E-mails par minute',
  paceHint: 'Beaucoup de serveurs n’en acceptent pas plus de 30 d’un même service.',
  to: 'Votre propre adresse e-mail, pour un test',
  test: 'Enregistrer, et m’envoyer un e-mail de test',
  testSubject: 'Test du programme de gestion des votes',
  testText:
    'Bonjour,\n\nCet e-mail vient de votre programme de gestion des votes. Les e-mails aux électeurs peuvent prendre le même chemin.\n\nVérifiez que l’expéditeur est le bon, et cliquez sur « Répondre » pour voir où vont les réponses.\n',
  tested: (to) =>
    `Votre serveur de messagerie a accepté l’e-mail de test pour ${to}. Regardez s’il est arrivé. S’il se trouve parmi les indésirables, les e-mails aux électeurs s’y trouveraient aussi : demandez alors à la personne qui s’occupe de vos ordinateurs.`,
  arrived: 'Il est arrivé',
  change: 'Changer quelque chose, ou refaire un test',
  faults: {
    host: 'Tapez le nom du serveur, par exemple mail.mairie.example.',
    port: 'Un port est un nombre de 1 à 65535, en général 587.',
    address: 'Tapez une adresse e-mail, par exemple vote@mairie.example.',
    pace: (most) => `Tapez un nombre de 1 à ${most}.`,
    password: 'Tapez le mot de passe du serveur de messagerie.',
  },
}

/** By the codes of errors. */
export const MAIL_ERRORS: Readonly<Record<string, string>> = {
  'mail-unreachable':
    'Votre serveur de messagerie ne répond pas. Aucun e-mail n’est perdu. Vérifiez le nom du serveur et le port, et que cet ordinateur est connecté à internet.',
  'mail-host-unknown':
    'Aucun serveur de messagerie ne porte ce nom. Vérifiez l’orthographe, et que cet ordinateur est connecté à internet.',
  'mail-encryption':
    'Votre serveur de messagerie demande un autre type de chiffrement. En général, le port 465 va avec le chiffrement dès le début, et le port 587 avec le chiffrement après la prise de contact.',
  'mail-certificate':
    'Votre serveur de messagerie ne peut pas prouver que c’est le bon, car son certificat n’est pas valable. Le programme ne lui envoie donc rien. Montrez ceci à la personne qui s’occupe de vos ordinateurs.',
  'mail-login-refused':
    'Votre serveur de messagerie refuse l’utilisateur ou le mot de passe. Tapez-les à nouveau tous les deux ; les majuscules et les minuscules sont différentes.',
  'mail-login-missing':
    'Votre serveur de messagerie demande un utilisateur et un mot de passe. Inscrivez l’utilisateur dans les réglages du serveur de messagerie.',
  'mail-login-unavailable':
    'Votre serveur de messagerie n’accepte pas de mot de passe sur cette connexion. Choisissez un autre chiffrement, ou laissez l’utilisateur vide.',
  'mail-sender-refused':
    'Votre serveur de messagerie n’accepte pas d’e-mails de cet expéditeur. En général, l’adresse de l’expéditeur doit être celle de l’utilisateur.',
  'mail-recipient-refused':
    'Votre serveur de messagerie n’accepte pas d’e-mail à cette adresse. Vérifiez son orthographe.',
  'mail-busy':
    'Votre serveur de messagerie n’accepte pas d’e-mails en ce moment. Il a peut-être une limite par heure ou par jour. Continuez plus tard ; le programme sait qui attend encore.',
  'mail-all-refused':
    'Votre serveur de messagerie a refusé les électeurs l’un après l’autre, donc le programme s’est arrêté. La raison est indiquée plus bas. Une fois le problème réglé, réessayez pour ces électeurs.',
  'mail-broken-off':
    'Votre serveur de messagerie a coupé plusieurs fois la connexion, donc le programme s’est arrêté. Continuez dans quelques minutes ; le programme sait qui attend encore.',
}
