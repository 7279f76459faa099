/** The texts of elections whose voters log in, in French. */
import type { Texts } from '../en.ts'

export const ENROLMENT: Texts['enrolment'] = {
  howToEnter: 'Comment les électeurs accèdent-ils au vote ?',
  access: {
    letters: {
      text: 'Avec un code de vote que vous leur donnez',
      hint: 'Chaque électeur reçoit une lettre ou un e-mail.',
    },
    'log-in': {
      text: 'Ils se connectent avec un compte qu’ils ont déjà',
      hint: 'Les responsables de la liste peuvent voir qui vote, mais pas quoi. Chaque responsable a besoin d’un service d’inscription sur un serveur.',
    },
    hidden: {
      text: 'Ils se connectent, et personne n’apprend qui vote',
      hint: 'Les électeurs se connectent quelques jours avant le vote, puis tous les codes sont mélangés. Chaque responsable a besoin d’un service d’inscription sur un serveur. Si certaines personnes ont plusieurs voix, apportez la liste des électeurs avant de publier le vote.',
    },
  },
  oneVoteEach: 'Avec plusieurs groupes, cela ne fonctionne que si chaque personne a une seule voix.',
  fewAlike: (sizes) =>
    `Les électeurs ne se cachent que parmi ceux qui ont le même nombre de voix. Dans d’aussi petits groupes, d’autres peuvent deviner qui a voté. Taille de ces groupes sur votre liste : ${sizes}.`,
  earlyExchange: (time) => `Dans le fichier du projet, reportez aussi le début de l’échange au ${time}.`,
  shortSigning:
    'Si un dépositaire est lent, il peut rester moins de 10 minutes ' +
    'pour signer la liste des électeurs avant le début du vote.',
  tightExchange: (time) =>
    'Si un dépositaire ne répond pas, le vote risque de ne pas pouvoir commencer. ' +
    `Pour laisser assez de temps, reportez le début du vote au ${time}.`,
  noExchange: (votes) =>
    `Les personnes qui ont ce nombre de voix ne peuvent pas se connecter : ${votes}. Ce n’était pas prévu quand le vote a été publié. Corrigez la liste, ou écrivez un nouveau vote et apportez la liste avant de le publier.`,
  schedule: 'Avant le vote',
  enrolBefore: (time) =>
    `Les électeurs se connectent, et les responsables signent la liste de ceux qui l’ont fait : avant le ${time}.`,
  exchangeAt: (from, to) => `Les codes sont échangés : du ${from} au ${to}. Personne n’a rien à faire.`,
  reserveAt: (time) => `En cas d’échec, l’échange est répété : le ${time}.`,
  listBefore: (time) =>
    `Les responsables signent la nouvelle liste, et les électeurs vérifient qu’ils y sont : avant le ${time}.`,

  title: 'Qui s’est inscrit',
  counted: (enrolled, eligible) => `${enrolled} électeurs sur ${eligible} se sont inscrits.`,
  asOf: (desks, time) =>
    desks === ''
      ? `Date des fichiers : ${time}.`
      : `D’après les services de ${desks}. Date des fichiers : ${time}.`,
  until: (time) => `Fin de l’inscription : ${time}.`,
  over: (time) => `L’inscription est terminée depuis : ${time}.`,
  saveMissing: 'Enregistrer la liste de ceux qui manquent',
  remind: 'Texte pour leur rappeler',
  reminder: (election, until) =>
    `Bonjour,\n\nPour voter sur « ${election} », merci de vous connecter une fois sur notre page de vote. Cela prend une minute. Fin de l’inscription : ${until}. Après cela, il n’est plus possible d’entrer sur la liste des électeurs.\n\nCordialement`,
  faults: 'À regarder avant de signer',
  ifLogIn: 'Si les électeurs se connectent pour ce vote, commencez plutôt ici :',
  bringTitle: 'Apporter ce qu’a un service d’inscription',
  story:
    'Demandez aux personnes qui gèrent le service de chaque responsable le fichier que « psephos enrolment export » écrit. Apportez un fichier après l’autre. Un fichier plus récent du même service remplace l’ancien.',
  file: 'Fichier d’un service d’inscription',
  fileHint: 'Il dit qui s’est inscrit : traitez-le comme la liste des électeurs.',
  bring: 'Apporter ce fichier',
  noFile: 'Choisissez un fichier.',
  bringAgain: (minutes) =>
    'L’inscription est terminée, mais les derniers inscrits peuvent manquer dans ces fichiers. ' +
    `Apportez-en de nouveaux de tous les services, créés plus de ${minutes} minutes après la fin.`,
  undated: (names) =>
    `Les fichiers de ces responsables n’indiquent pas leur date de création : ${names}. Ils comptent. ` +
    'Demandez chaque fichier directement à son responsable, et vérifiez que c’est le dernier.',
  nobody: 'Personne ne s’est inscrit : il n’y a pas de liste à signer.',
  few: 'Vous pourrez signer quand les fichiers de plus de la moitié des services d’inscription concorderont.',
  awaited: (names) => `Il manque un fichier à jour de : ${names}.`,
  complete: 'Avez-vous apporté tous les fichiers que vous pouvez obtenir ?',
  completeHint:
    'Un service seul pourrait ajouter ou omettre des électeurs. ' +
    'Demandez aux autres responsables s’ils gèrent un service.',
  completeYes: 'Oui, les autres n’ont pas de service ou ne peuvent pas fournir de fichier',
  completeNo: 'Non, ou je ne sais pas',
  incomplete: 'Apportez les fichiers manquants, ou confirmez qu’il n’y en a pas d’autres.',
  signTitle: 'Signer la liste',
  signStory: (count) =>
    `Électeurs sur la liste : ${count}. Avec les mêmes fichiers, tous les responsables obtiennent la même liste. Quand assez d’entre eux l’ont signée, personne ne peut plus la changer.`,
  sign: 'Signer la liste et la publier',
  signed: 'Vous avez signé cette liste.',
  filesTitle: 'Vos fichiers',
  filesStory:
    'Avant de signer, appelez les autres responsables et comparez ces empreintes. ' +
    'Si elles diffèrent, enregistrez vos fichiers, échangez-les sous forme chiffrée et ' +
    'apportez ceux que vous recevez.',
  saveFile: 'Enregistrer ce fichier',
  remove: 'Retirer les fichiers d’un service d’inscription',
  removeWhose: 'De quel service voulez-vous retirer les fichiers ?',
  removeHint:
    'Ne le faites que si ces fichiers empêchent le décompte. Enregistrez-les d’abord. ' +
    'Prévenez les autres signataires, car il vous faut à tous les mêmes fichiers.',
  noRegistrar: 'Choisissez un service d’inscription.',
  unused: 'non utilisé',
  otherSigned: (names) =>
    `Ces responsables ont signé une autre liste : ${names}. ` +
    'Comparez avec eux vos fichiers et vos listes d’électeurs. ' +
    'Si votre liste change ensuite, signez à nouveau.',
  leftOut: (names) =>
    'Ces services d’inscription ont remis des fichiers différents après la fin ' +
    `et ne comptent donc pas : ${names}. ` +
    'Envoyez les deux fichiers aux autres responsables.',
  twice: (names) =>
    `Ces personnes figurent aussi sur la liste d’un autre groupe, acceptée ou signée par vous : ${names}. ` +
    'Elles pourraient obtenir une seconde voix. Comparez vos fichiers avec ' +
    'les autres responsables.',
  signTwice: 'Signer même si ces personnes obtiennent une seconde voix',
  groupUnknown:
    'Le programme ne sait pas qui figure sur la liste d’un autre groupe. Une personne pourrait figurer sur les' +
    ' deux. ' +
    'Avant de signer, comparez vos fichiers avec un responsable qui l’a signée.',
  otherAccepted:
    'Les responsables ont accepté une liste qui ne découle pas de vos fichiers. ' +
    'Le programme ne peut pas en vérifier les noms. ' +
    'Apportez les fichiers d’un responsable qui l’a signée. ' +
    'En attendant, vous pouvez reprendre ses électeurs sur papier sans vérification.',

  exchangedTitle: 'La liste après l’échange',
  exchangedStory:
    'Le programme vérifie chaque étape de l’échange et calcule la liste des électeurs, qui ne contient aucun nom. Tous les responsables obtiennent la même.',
  exchangeSizes: (weight, tickets, ballots) =>
    `Voix par électeur : ${weight}. Codes sur la liste : ${tickets}. Codes échangés : ${ballots}.`,
  shortExchange: (from, to) =>
    `Cet échange a été ouvert moins d’un jour : du ${from} au ${to}. ` +
    'Ne signez que si ces électeurs ont eu assez de temps.',
  notAllExchanged:
    'Certains codes n’ont pas été échangés. Ces électeurs ne peuvent pas voter en ligne. ' +
    'Cherchez pourquoi avant de signer.',
  exchangeLost: (weight) =>
    'Un échange a été abandonné. Ses électeurs ne peuvent pas voter en ligne. Cherchez pourquoi avant de signer. ' +
    `Voix par électeur : ${weight}.`,
  withoutExchange: (votes) =>
    'Il n’y a pas d’échange pour certains électeurs. Ils ne peuvent pas voter en ligne. ' +
    'Avant de signer, demandez une nouvelle élection à l’administration. ' +
    `Voix par électeur : ${votes}.`,
  smallGroups: (sizes) =>
    'Les électeurs ne se cachent que dans leur groupe de l’échange. ' +
    'Dans un petit groupe, d’autres peuvent deviner qui a voté. ' +
    'Avant de signer, demandez à l’administration si des groupes plus grands sont possibles. ' +
    `Taille des petits groupes : ${sizes}.`,
  hadEnrolled: (enrolled) => `Électeurs inscrits : ${enrolled}.`,
  signWithout: 'Signer sans ces électeurs',
  exchangeUntil: (time) => `Fin de l’échange : ${time}.`,
}
