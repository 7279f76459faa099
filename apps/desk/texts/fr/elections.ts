/** The texts of the list of elections and of the tasks of one election, in French. */
import type { Texts } from '../en.ts'

export const ELECTIONS: Texts['elections'] = {
  title: 'Votes',
  new: 'Nouveau vote',
  none: 'Il n’y a pas encore de vote.',
  outdatedList:
    'Une liste électorale antérieure a été acceptée, et non la plus récente. ' +
    'N’envoyez aucun code avant d’avoir vu qui est concerné.',
  outdatedLink: 'Voir les personnes et la marche à suivre',
  withoutCode: 'N’ont pas de code',
  stillWithCode: 'Radiées, mais ont encore un code',
  outdatedHelp:
    'La liste acceptée ne change plus. Pour la corriger, demandez un nouveau vote. ' +
    'Sinon, n’envoyez aucun code aux personnes radiées et faites voter les autres sur papier. ' +
    'Les homonymes et les noms modifiés gardent l’ancienne adresse. Vérifiez ces lettres. ' +
    'Donnez la liste antérieure aux bureaux de vote et aux autres responsables.',
  id: 'Identifiant du scrutin',
  compareTerms:
    'Comparez tout avec l’annonce, y compris l’administrateur et l’identifiant. ' +
    'Un autre administrateur peut publier une copie portant le même nom.',
  readTranslations:
    'Ce vote a des traductions, absentes ici, qui peuvent induire en erreur. ' +
    'Lisez-les sur la page des résultats. Ne signez pas tant qu’elles y manquent.',
  ownFiles: 'Vous voyez ce qui se trouve sur cet ordinateur.',
  asOf: (time) => `Vous voyez la dernière situation connue : ${time}.`,
  groupsOf: (count) => `${count} groupes d’électeurs`,
  pollStory: (count) =>
    `${count} groupes répondent aux mêmes questions. Chacun a sa liste d’électeurs, ses lettres et son résultat, et donc ses propres tâches.`,
  unnamed: 'Vote sans nom',
  isDraft: 'En cours de rédaction sur cet ordinateur',
  groups: { coming: 'En préparation', open: 'Votes en cours', over: 'Terminés' },
  from: (time) => `Le vote commence le ${time}.`,
  until: (time) => `Le vote se termine le ${time}.`,
  ended: (time) => `Le vote s’est terminé le ${time}.`,
  abandoned: 'Abandonné',

  template: 'Que voulez-vous demander ?',
  templateHint: 'Vous pourrez tout changer ensuite, et ajouter des questions.',
  templates: {
    'yes-no': { name: 'Oui ou non', example: 'Faut-il construire le pont ?' },
    one: { name: 'Une réponse parmi plusieurs', example: 'Qui doit présider le conseil ?' },
    several: {
      name: 'Plusieurs réponses, jusqu’à un nombre fixé',
      example: 'Quels sont les trois projets prioritaires ?',
    },
    ranking: { name: 'Classer les réponses', example: 'Qui doit siéger au bureau ?' },
    grades: { name: 'Donner une mention à chaque réponse', example: 'Que vaut chaque projet ?' },
  },
  begin: 'Commencer',

  next: 'À faire maintenant',
  nothing: 'Vous n’avez rien à faire pour le moment.',
  parts: { before: 'Avant le vote', during: 'Pendant le vote', after: 'Après le vote' },
  tasks: {
    draft: 'Écrire les questions et fixer les dates',
    trial: 'Essayer le vote comme un électeur',
    publish: 'Publier le vote',
    voters: 'Apporter la liste des électeurs',
    codes: 'Donner un code de vote à chaque électeur',
    compare: 'Comparer la liste des électeurs et la signer',
    signatures: 'D’autres responsables signent la liste des électeurs',
    key: 'Les dépositaires créent la clé qui protège les bulletins',
    enrolment: 'Voir qui s’est inscrit, et signer la liste',
    exchange: 'Les codes sont échangés, pour que personne n’apprenne qui vote',
    exchanged: 'Signer la liste après l’échange',
    letters: 'Imprimer les lettres',
    mail: 'Envoyer des e-mails aux électeurs',
    remind: 'Envoyer un rappel aux électeurs par e-mail',
    unreached: 'Appeler les électeurs que les e-mails n’atteignent pas, ou leur écrire',
    voting: 'Les électeurs votent',
    paper: 'Rayer les électeurs qui votent sur papier',
    attendance: 'Détruire la liste d’émargement',
    totals: 'Compter les bulletins papier',
    result: 'Voir le résultat et l’annoncer',
    'put-away': 'Clore le dossier',
  },
  states: { todo: 'À faire', done: 'Fait', blocked: 'Pas encore possible', awaited: 'En attente' },
  optional: 'Facultatif',
  obstacles: {
    'draft-incomplete': 'Il manque des questions ou des dates.',
    'not-administrator': 'Il faut pour cela la clé d’une administration, qui n’est pas sur cet ordinateur.',
    'not-published': 'Le vote doit d’abord être publié.',
    'no-voters': 'Il manque la liste des électeurs.',
    'no-codes': 'Les électeurs n’ont pas encore de code de vote.',
    'not-enrolled': 'Les responsables doivent d’abord signer la liste de ceux qui se sont inscrits.',
    'not-exchanged': 'Les codes doivent d’abord être échangés.',
    'exchange-abandoned':
      'L’échange a été abandonné, et il n’en reste aucun en réserve. Personne ne peut voter avec les codes remis. Écrivez un nouveau vote.',
    'roll-not-accepted':
      'Les autres responsables doivent d’abord signer la liste des électeurs. Jusque-là, aucun code n’est valable.',
    'other-roll':
      'La liste acceptée est celle d’un autre responsable, donc les codes créés ici ne sont pas valables. C’est lui qui envoie les lettres.',
    'other-desk':
      'Vous avez créé les codes de vote avec la même clé sur un autre ordinateur. Continuez là-bas, car les codes ne se trouvent que sur celui-là.',
    'not-ready': 'Il faut d’abord la clé et la liste signée des électeurs.',
    'not-closed': 'Le vote doit d’abord être terminé.',
    'no-result': 'Il faut d’abord un résultat.',
  },
  awaits: (names, needed, count, until) => {
    const whom = needed < count ? `${needed} parmi : ${names}` : names
    return until === '' ? `On attend encore : ${whom}.` : `On attend encore, jusqu’au ${until} : ${whom}.`
  },
  askThem: 'Texte à leur envoyer',
  codesText: (election, until) =>
    `Bonjour,\n\nLe vote « ${election} » est publié. Merci d’ouvrir le programme « Gestion des votes », de choisir le vote, d’apporter la liste des électeurs et de donner un code de vote à chacun. Les lettres doivent arriver avant le début du vote, le ${until} : merci donc de commencer sans tarder.\n\nCordialement`,
  signText: (election, until) =>
    `Bonjour,\n\nLa liste des électeurs du vote « ${election} » attend votre signature. Merci d’ouvrir le programme « Gestion des votes », de choisir le vote, puis de comparer la liste et de la signer avant le ${until}. Le programme vous demandera le fichier joint. Sans un nombre suffisant de signatures, le vote ne peut pas avoir lieu.\n\nCordialement`,
  keyText: (election, until) =>
    `Bonjour,\n\nLe vote « ${election} » a besoin de votre institution comme dépositaire. Merci de veiller à ce que votre serveur de vote soit en marche et connecté d’ici au ${until}. Il fait le reste tout seul.\n\nCordialement`,
  resultText: (election) =>
    `Bonjour,\n\nLe vote « ${election} » est terminé. Pour le résultat, votre institution doit participer comme dépositaire. Merci de veiller à ce que votre serveur de vote soit en marche et connecté. Il fait le reste tout seul.\n\nCordialement`,
  wasAbandoned: 'Ce vote a été abandonné et ne peut plus avoir lieu.',
  reason: (reason) => `Le réseau donne cette raison : ${reason}`,
  again: 'Recommencer avec les mêmes questions',
  unknown: 'Ce vote n’existe pas',
  unknownStory: 'Ni cet ordinateur ni le réseau ne le connaissent. Choisissez un vote dans la liste.',
}
