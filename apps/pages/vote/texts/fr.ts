/** The texts of the voters' page in French. */
import type { Texts } from './en.ts'

const LIKELY: Readonly<Record<string, string>> = {
  '0': 'C’est peut-être un o minuscule, un D ou un Q.',
  I: 'C’est peut-être un 1 ou un i minuscule.',
  l: 'C’est peut-être un 1, un i minuscule ou un L majuscule.',
}

export const TEXTS: Texts = {
  title: 'Voter',
  opening: 'La page demande au réseau quel vote est ouvert.',
  next: 'Continuer',
  back: 'Retour',
  toStart: 'Aller à la première page',
  failed: 'Cela n’a pas fonctionné',

  chooseVote: 'À quel vote participez-vous ?',
  noVote: 'Il n’y a pas de vote en ce moment',
  noVoteHelp: 'Votre lettre indique quand le vote commence.',
  until: (time) => `Vous pouvez voter jusqu’au ${time}.`,
  needLetter: 'Il vous faut la lettre avec votre code de vote.',
  againUntilEnd: 'Vous pouvez changer votre vote jusqu’à la fin. Seul votre dernier bulletin compte.',
  start: 'Commencer',
  votedHere: 'Vous avez voté sur cet appareil, et votre bulletin est arrivé.',
  somebodyVoted:
    'Quelqu’un a voté sur cet appareil. Si ce n’était pas vous, commencez avec votre propre code de vote.',
  thatWasMe: 'C’était moi : voir mon reçu',
  otherCode: 'Voter avec un autre code de vote',
  interrupted:
    'Cette page a été rechargée. Elle ne garde aucun choix : ceux que vous n’aviez pas encore déposés sont perdus.',
  showReceipt: 'Voir mon reçu',
  change: 'Changer mon vote',
  check: 'Vérifier mon bulletin',
  results: 'Tous les votes et leurs résultats',
  notOpenYet: 'Ce vote n’a pas encore commencé.',
  opensAt: (time) => `Vous pourrez voter à partir du ${time}.`,
  keepLetter: 'Gardez jusque-là la lettre avec votre code de vote.',
  ended: 'Ce vote est terminé.',
  endedAt: (time) => `Il s’est terminé le ${time}. Aucun bulletin ne peut plus être déposé.`,
  resultLater: 'Il n’y a pas encore de résultat. Vous le trouverez sur cette page.',
  toResult: 'Voir le résultat',
  toTurnout: 'Voir la participation',
  abandoned: 'Ce vote n’a pas lieu.',
  abandonedHelp:
    'Il a été abandonné, et aucun bulletin ne compte. Demandez au service s’il y aura un autre vote.',
  reason: 'La raison :',

  code: 'Votre code de vote',
  codeHint:
    'Il est dans votre lettre et ressemble à XXXXX-XXXXXX-XXXXX-XXXXXX. Les majuscules et les minuscules sont différentes.',
  codeFromLink:
    'Le lien a inscrit ce code. ' +
    'Vérifiez que c’est celui de votre propre lettre ou de votre clé enregistrée. ' +
    'Avec un autre code, ce vote n’est pas le vôtre.',
  otherLink:
    'Cet appareil a une clé pour ce vote, mais le lien contient un autre code de vote. ' +
    'N’importe qui peut vous envoyer un lien. Si la clé est la vôtre, votez avec elle.',
  useKey: 'Utiliser la clé de cet appareil',
  notExchangeable: 'Ce code ne peut pas être échangé maintenant. Comparez-le avec votre lettre.',
  ifSameCall: 'S’il est identique, appelez le service.',
  ifSameLater: (time) => `S’il est identique, revenez l’échanger à partir du ${time}.`,
  checkingCode: 'Votre code de vote est en cours de vérification.',
  mistakes: 'À corriger',
  slip: (slip, expected) => {
    switch (slip.kind) {
      case 'empty':
        return 'Tapez le code de vote de votre lettre.'
      case 'length':
        return `Un code de vote a ${expected} lettres et chiffres, et vous en avez tapé ${slip.typed}. Comparez-le avec votre lettre, groupe par groupe.`
      case 'character':
        return `Le groupe ${slip.group} contient le caractère « ${slip.character} », qui n’existe dans aucun code de vote. ${LIKELY[slip.character] ?? 'Comparez-le avec votre lettre.'}`
    }
  },
  notOnRoll:
    'Ce code de vote n’est pas dans la liste des électeurs. Comparez-le avec votre lettre, groupe par groupe : les majuscules et les minuscules sont différentes. S’il est identique, la lettre est pour un autre vote.',
  struckOff: 'Vous avez déjà voté sur papier',
  struckOffHelp: 'Votre bulletin papier compte, donc vous ne pouvez pas voter ici.',
  struckOffWrong: 'Si vous n’avez pas voté sur papier, appelez tout de suite le service.',
  alreadyVoted: 'Vous avez déjà voté',
  alreadyVotedHelp:
    'Un bulletin avec votre code de vote est arrivé, et il compte. Vous n’avez plus rien à faire.',
  alreadyVotedChange:
    'Si vous voulez changer votre vote, votez à nouveau. Le nouveau bulletin remplace l’ancien.',
  alreadyVotedOther:
    'Si vous n’avez pas encore voté, quelqu’un d’autre a utilisé votre code de vote. Votez maintenant pour que votre propre bulletin compte, puis appelez le service.',

  place: (place, all) => `Question ${place} sur ${all}`,
  range: (min, max) => {
    if (max === 1) return min === 1 ? 'Choisissez une réponse.' : 'Choisissez une réponse, ou aucune.'
    if (min === max) return `Choisissez ${max} réponses.`
    return min === 0
      ? `Choisissez jusqu’à ${max} réponses, ou aucune.`
      : `Choisissez de ${min} à ${max} réponses.`
  },
  chosen: (count, max) => `Réponses choisies : ${count} sur ${max}`,
  allChosen: (max) => `Réponses choisies : ${max} sur ${max}, vous ne pouvez pas en choisir plus`,
  or: 'ou',
  blank: 'Vote blanc : je ne choisis aucune de ces réponses',
  blankChosen: 'Vous avez choisi le vote blanc, donc vos autres choix ont été retirés.',
  blankTakenBack: 'Vous avez choisi une réponse, donc votre vote blanc a été retiré.',
  clear: 'Effacer mon choix',
  cleared: 'Votre choix a été effacé.',
  tooFew: (min) =>
    min === 1
      ? 'Choisissez une réponse avant de continuer.'
      : `Choisissez au moins ${min} réponses avant de continuer.`,
  tooMany: (max, chosen) =>
    max === 1
      ? `Vous avez choisi ${chosen} réponses, mais une seule est permise. Retirez les autres avant de continuer.`
      : `Vous avez choisi ${chosen} réponses, mais ${max} seulement sont permises. Retirez-en avant de continuer.`,
  endsSoon: (time) => `Le vote se termine bientôt : ${time}.`,

  checkChoices: 'Vérifiez vos choix, puis déposez votre bulletin',
  skipped: (count) =>
    count === 1
      ? 'Vous avez laissé une question sans réponse.'
      : `Vous avez laissé ${count} questions sans réponse.`,
  nothingChosen: 'Vous n’avez choisi aucune réponse.',
  blankVote: 'Vote blanc',
  changeChoice: 'Changer',
  notYet: 'Vous n’avez pas encore voté.',
  cast: 'Déposer mon bulletin',
  replaces: 'Ce bulletin remplacera celui que vous avez déposé avant.',
  secret: 'Cet appareil chiffre vos choix avant de les envoyer.',
  custodyUnknown: 'Cette page n’a pas pu savoir qui peut déchiffrer les bulletins.',

  test: 'Tester cet appareil',
  testWhy:
    'Vous pouvez tester si cet appareil chiffre bien ce que vous avez choisi. Il doit d’abord s’engager : notez ce numéro, ou photographiez-le.',
  testPreparing: 'Le numéro est en cours de calcul.',
  testHow:
    'Faites ensuite ouvrir le bulletin. Vous recevez un fichier qu’un autre appareil peut vérifier. Un bulletin ouvert n’est jamais déposé, et le fichier montre vos choix : faites donc le test avec d’autres choix que les vôtres.',
  openBallot: 'Ouvrir ce bulletin pour le test',
  tested: 'C’était un test. Vous n’avez pas encore voté.',
  testedHelp:
    'Enregistrez le fichier et portez-le sur un autre appareil, si possible celui d’une autre personne. Là, le programme psephos le compare avec le numéro que vous avez noté :',
  testedChoices: 'Le programme doit aussi montrer vos choix :',
  saveTest: 'Enregistrer le fichier du test',
  backToChoices: 'Retour à mes choix',

  casting: 'Votre bulletin est en cours de dépôt',
  stay: 'Ne fermez pas encore cette page. Elle vous dira quand vous aurez voté.',
  steps: {
    encrypting: 'Vos choix sont en cours de chiffrement.',
    sent: 'Votre bulletin est en route.',
    accepted: 'Votre bulletin a atteint le réseau et va être enregistré.',
    earlier:
      'Un bulletin précédent n’est pas encore enregistré. Il passe d’abord, pour que le nouveau compte.',
    waiting: 'Cela dure plus longtemps que d’habitude. Votre bulletin est toujours en route.',
    offline: 'Cet appareil n’est pas connecté à internet. Votre bulletin partira dès qu’il le sera.',
  },
  refused: 'Votre bulletin n’a pas été déposé',
  refusedClosed: 'Le vote s’est terminé avant l’arrivée de votre bulletin.',
  refusedPaper: 'Appelez le service et demandez si vous pouvez encore voter sur papier.',
  castAgain: 'Réessayer',
  unknown: 'Nous ne savons pas encore si vous avez voté',
  unknownWhy:
    'Votre bulletin a été envoyé, mais aucune réponse n’est revenue. Il n’est pas perdu : cet appareil le garde.',
  unknownHow:
    'Regardez à nouveau. Si votre bulletin n’est pas arrivé, il est envoyé encore une fois, et il ne compte qu’une fois.',
  lookAgain: 'Regarder à nouveau',
  unknownHelp:
    'Si cela ne suffit pas, essayez une autre connexion à internet, ou appelez le service avant la fin du vote.',
  looking: 'Nous regardons si votre dernier bulletin est arrivé',
  notArrived: 'Votre dernier bulletin n’est pas arrivé',
  notArrivedHelp:
    'Cette page a été fermée avant l’arrivée de votre bulletin. Votez à nouveau avec le code de votre lettre. Un seul bulletin de votre part comptera.',
  notArrivedHere:
    'Le dernier bulletin de cet appareil n’est pas arrivé. Si c’était le vôtre, votez de nouveau.',
  voteAgain: 'Voter à nouveau',

  done: 'Vous avez voté',
  doneHelp: 'Votre bulletin est arrivé, et il compte.',
  receipt: 'Votre reçu',
  receiptWhy:
    'Avec le reçu, vous pouvez vérifier à tout moment que votre bulletin compte encore. ' +
    'Il ne montre pas ce que vous avez choisi. Votre vote compte aussi sans lui.',
  saveReceipt: 'Enregistrer le reçu',
  print: 'Imprimer',
  receiptFile: 'reçu',
  tracker: 'Numéro de suivi',
  election: 'Vote',
  arrived: 'Arrivé',
  later: 'Et maintenant',
  changeUntil: (time) =>
    `Vous pouvez changer votre vote jusqu’au ${time}. Il vous faudra à nouveau votre code de vote.`,
  againIsSeen:
    'Toute personne qui a vu votre code de vote ou votre reçu peut savoir si vous votez de nouveau, ' +
    'ici ou sur papier. Cela ne lui montre pas ce que vous choisissez.',
  resultAfter: 'Le résultat viendra après la fin du vote, sur cette page.',
  shared: 'D’autres personnes utilisent-elles cet appareil ?',
  sharedHelp:
    'Ce navigateur garde le reçu, pour que vous puissiez y revenir. Il montre que quelqu’un a voté ici, mais pas ce que cette personne a choisi.',
  linkStays:
    'Un lien avec votre code de vote reste dans l’historique du navigateur, ' +
    'et toute personne qui l’ouvre peut voter à votre place. ' +
    'Si d’autres utilisent cet appareil, effacez l’historique après avoir voté. ' +
    'La prochaine fois, tapez le code dans une fenêtre privée.',
  remove: 'Supprimer le reçu de cet appareil',
  removed: 'Le reçu a été supprimé de cet appareil.',

  checkBallot: 'Vérifier mon bulletin',
  checkBallotHelp: 'Regardez si votre bulletin est arrivé et s’il compte.',
  onThisDevice: 'Vérifier le bulletin déposé sur cet appareil',
  byReceipt: 'Avec votre reçu',
  receiptField: 'Le fichier que vous avez enregistré en votant',
  receiptText: 'Ou le texte du reçu, ou son numéro de suivi',
  byCode: 'Sans reçu',
  checkNow: 'Vérifier',
  checking: 'Votre bulletin est en cours de vérification.',
  giveReceipt: 'Choisissez le fichier de votre reçu, ou copiez son texte dans le champ.',
  counts: 'Votre bulletin compte',
  countsHelp: 'Il est arrivé et figure dans la liste publique des bulletins. Vous n’avez plus rien à faire.',
  replaced: 'Un bulletin plus récent compte à la place de celui-ci',
  replacedHelp: 'Si vous avez voté à nouveau depuis, c’est normal, et vous n’avez rien à faire.',
  replacedWrong:
    'Sinon, quelqu’un d’autre a utilisé votre code de vote. Votez à nouveau tant que le vote est ouvert, pour que votre propre bulletin compte, et appelez le service.',
  struckOffBallot: 'Ce bulletin ne compte pas, parce que vous avez voté sur papier',
  struckOffBallotHelp:
    'Votre bulletin papier compte. Si vous n’avez pas voté sur papier, appelez tout de suite le service.',
  missing: 'Ce bulletin n’est pas arrivé',
  missingHelp:
    'Si vous venez de le déposer, vérifiez à nouveau dans une minute. Sinon, votez à nouveau tant que le vote est ouvert. Si vous avez un reçu, gardez-le et appelez le service : il prouve que le bulletin était là.',
  noBallot: 'Aucun bulletin n’est arrivé avec ce code de vote',
  noBallotHelp:
    'Si vous avez voté, appelez le service. Tant que le vote est ouvert, vous pouvez voter à nouveau.',
  codeCounts: 'Un bulletin avec ce code de vote compte',
  codeCountsHelp: 'Si vous avez voté, c’est votre bulletin, et vous n’avez plus rien à faire.',
  checkAnother: 'Vérifier un autre bulletin',
}
