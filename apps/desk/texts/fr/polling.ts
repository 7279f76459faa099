/** The texts about the time while people vote, in French. */
import type { Texts } from '../en.ts'

/** With the form of the verb or adjective that goes with the number. */
const voters = (count: number, one = '', many = ''): string =>
  count < 2 ? `${count} électeur${one}` : `${count} électeurs${many}`

export const VOTING: Texts['voting'] = {
  title: 'Pendant le vote',
  voted: 'Ont voté',
  share: (part, whole, percent) =>
    percent === '' ? `${part} électeurs sur ${whole}` : `${part} électeurs sur ${whole} (${percent})`,
  electronic: 'Avec un code de vote',
  paper: 'Sur papier',
  begins: 'Début du vote',
  ends: 'Fin du vote',
  ended: 'Fin du vote',
  newsLabel: 'Texte pour votre site web ou un journal',
  newsBefore: (election, from, until, page) =>
    `Vote « ${election} »\n\nDébut du vote : ${from}\nFin du vote : ${until}${page === '' ? '' : `\n\nVotez ici avec le code de votre lettre : ${page}`}`,
  news: (election, share, time, until, page) =>
    `Vote « ${election} »\n\nParticipation : ${share}\nMise à jour : ${time}\nFin du vote : ${until}${page === '' ? '' : `\n\nVotez ici avec le code de votre lettre : ${page}`}`,
  newsAfter: (election, share) => `Le vote « ${election} » est terminé. Participation : ${share}.`,

  help: '« Mon code ne fonctionne pas »',
  helpStory:
    'Si quelqu’un appelle, tapez son nom. Ne tapez jamais de code de vote ici, et ne vous en laissez pas lire : quiconque l’entend peut voter avec.',
  reveals:
    'Vous verrez si cette personne a voté. C’est son secret. Ne regardez que si elle vous le demande, et ne le dites à personne d’autre. Le réseau apprend que quelqu’un pose la question, mais pas au sujet de qui.',
  noRegister:
    'Cet ordinateur ne sait pas à qui appartient chaque code. Vous ne pouvez donc pas aider ici les personnes dont le code ne fonctionne pas.',
  name: 'Nom de l’électeur',
  nameHint: 'Une partie du nom suffit. Vous pouvez ajouter un numéro ou une adresse.',
  find: 'Chercher',
  noName: 'Tapez une partie du nom.',
  isCode:
    'Cela ressemble à un code de vote. Personne ne doit le voir, sauf l’électeur. Tapez plutôt le nom, et dites à la personne qui appelle de ne lire son code à personne.',
  found: (count) =>
    count < 2
      ? `${count} personne trouvée. Choisissez le nom :`
      : `${count} personnes trouvées. Choisissez la bonne :`,
  foundMany: (count, shown) =>
    `${count} personnes trouvées. Voici les ${shown} premières ; pour voir les autres, tapez une plus grande partie du nom.`,
  nobody: 'Personne de ce nom n’est sur la liste des électeurs',
  whatToSay: 'Ce que vous pouvez dire :',
  sayNobody: [
    'Comment s’écrit votre nom ? Avez-vous porté un autre nom auparavant ?',
    'Si vous n’êtes vraiment pas sur la liste, vous ne pouvez pas voter cette fois-ci : personne ne peut changer la liste pendant un vote. Je peux vous dire où adresser une réclamation.',
  ],
  cases: {
    'not-voted': 'Cette personne peut voter. Aucun bulletin de sa part n’est encore arrivé.',
    voted: 'Un bulletin de cette personne est arrivé, et il compte.',
    ticked: 'Le bureau de vote a coché cette personne comme ayant voté sur papier.',
    'on-paper':
      'Cette personne a voté sur papier, donc aucun bulletin électronique de sa part ne compte plus.',
    'not-on-roll': 'Le code de cette personne n’est pas sur la liste signée des électeurs.',
  },
  say: {
    'not-voted': [
      'Prenez votre lettre, et comparez le code avec ce que vous avez tapé, groupe par groupe. Les majuscules et les minuscules sont différentes.',
      'Un code ne contient jamais de zéro, de I majuscule, de O majuscule ni de L minuscule.',
      'Vérifiez que la lettre est bien celle de ce vote. Les codes des votes précédents ne fonctionnent plus.',
      'Si vous avez perdu votre lettre, nous l’imprimons à nouveau. Je dois d’abord m’assurer que c’est bien vous.',
      'Vous pouvez aussi voter sur papier.',
    ],
    voted: [
      'Si vous avez voté, tout va bien. Vous pouvez voter à nouveau avec le même code : seul votre dernier bulletin compte.',
      'Si vous n’avez pas voté, quelqu’un d’autre a utilisé votre code. Votez sur papier : aucun bulletin électronique à votre nom ne comptera alors.',
      'Si vous ne pouvez pas venir, votez à nouveau avec votre code, le plus tard possible.',
    ],
    ticked: [
      'Si vous avez voté sur papier, tout va bien. Vous n’avez pas besoin de votre code.',
      'Sinon, quelqu’un a été coché par erreur. J’appelle tout de suite le bureau de vote, car cela peut encore être corrigé pendant un court moment.',
    ],
    'on-paper': [
      'Si vous avez voté sur papier, tout va bien. Vous n’avez pas besoin de votre code.',
      'Sinon, vous avez été rayé de la liste par erreur. Vous pouvez encore voter, mais seulement sur papier.',
    ],
    'not-on-roll': [
      'Je dois chercher pourquoi, et je vous rappelle. En attendant, vous pouvez voter sur papier.',
    ],
  },
  printAgain: 'Imprimer à nouveau la lettre',
}

/** What went wrong, then what to do, by the codes of errors. */
export const POLLING_ERRORS: Readonly<Record<string, string>> = {
  'unknown-credential':
    'L’une de ces personnes n’est pas sur la liste que les responsables ont signée. Les précisions indiquent laquelle : décochez-la, puis réessayez.',
  'register-differs':
    'Le registre de cet ordinateur ne correspond pas à la liste que les responsables ont signée. Rien n’a été enregistré. Appelez le responsable de la liste qui a créé les codes de vote.',
  'records-incomplete':
    'Le réseau a omis une partie de son registre. Rien n’a été modifié. Réessayez dans quelques minutes.',
}

export const PAPER: Texts['paper'] = {
  title: 'Électeurs sur papier',
  story:
    'Cochez toutes les personnes qui mettent un bulletin papier dans l’urne. Vous les rayez ensuite toutes ensemble : aucun bulletin électronique de leur part ne compte alors, et personne ne vote deux fois.',
  noRegister:
    'Cet ordinateur ne sait pas à qui appartient chaque code. Reprenez le fichier du responsable de la liste qui coche les électeurs.',

  notRegistrar: 'Seul un responsable de la liste peut rayer des électeurs.',
  youAreAwaited: (count) =>
    `Vous devez aussi rayer ${voters(count, ' qui a voté sur papier', ' qui ont voté sur papier')}.`,

  until: 'À rayer avant le',
  left: 'Temps restant (heures:minutes)',
  margin: (minutes) =>
    `Terminez le vote sur papier au moins ${minutes} minutes plus tôt. Si un électeur est rayé trop tard, son bulletin électronique compte.`,

  tick: 'Cocher un électeur',
  find: 'Chercher',
  found: (count) =>
    count < 2
      ? `${count} personne trouvée. Choisissez le nom pour la cocher :`
      : `${count} personnes trouvées. Choisissez la bonne pour la cocher :`,
  isTicked: 'Déjà coché',
  nobody: 'Personne de ce nom n’est sur la liste des électeurs. Personne n’a été coché.',

  byList: 'Cocher toute une liste',
  listStory:
    'Apportez la liste du bureau de vote : un nom par ligne, avec un numéro ou une adresse quand deux personnes ont le même nom.',
  listTitle: 'Est-ce bien la liste des électeurs sur papier ?',
  matched: 'Trouvés parmi les électeurs',
  alreadyTicked: 'Déjà cochés',
  unclear: 'À éclaircir',
  severalPeople: (name) => `${name} : plusieurs personnes`,
  noPerson: (name) => `${name} : personne`,
  otherDetails: (name) =>
    `${name} : la liste des électeurs indique un autre numéro ou une autre adresse pour ce nom`,
  absentPerson: (name) => `${name} : aucune inscription trouvée`,
  likeHeading: (name) =>
    `${name} : ressemble à un titre, à un en-tête ou à un total, mais c’est aussi un électeur`,
  absentStory:
    'Ces personnes sont sur la liste des électeurs, mais leur inscription n’est pas connue ici. ' +
    'Ne choisissez pas une autre personne du même nom.',
  unclearStory:
    'Les noms à éclaircir ne sont pas cochés. Vous les trouverez sur la page suivante, où vous les cocherez un par un.',
  take: (count) => `Cocher ${voters(count)}`,

  stillUnclear: 'Encore à trouver',
  stillUnclearStory:
    'Ces noms étaient sur une liste, et ne correspondent à personne ou correspondent à plusieurs personnes.',
  lookFor: (name) => `Chercher ${name}`,
  drop: (name) => `Retirer ${name}`,
  dropShort: 'Retirer',

  waiting: (count) => voters(count, ' coché', ' cochés'),
  nobodyWaiting: 'Personne n’est coché en ce moment.',
  notStruck: 'Ces électeurs ne sont pas encore rayés. Jusque-là, vous pouvez les décocher.',
  latest: (count) => `Les ${count} derniers :`,
  untick: 'Décocher',
  untickName: (name) => `Décocher ${name}`,
  takenFiles: 'Fichiers des autres responsables, du plus ancien au plus récent',
  takenFile: (number) => `Fichier ${number}`,
  untickFile: 'Décocher tous les électeurs de ce fichier',
  goOn: (count) => `Revoir ${voters(count)} une dernière fois`,
  struck: (count) => `Vous avez rayé ${voters(count)}.`,

  strikeTitle: 'Rayer les électeurs sur papier',
  strikeStory:
    'Comparez ces noms avec la liste du bureau de vote. Une personne rayée ne peut plus voter que sur papier. Son bulletin électronique ne compte pas, même s’il est déjà arrivé.',
  unclearLeft: (count) =>
    `Noms de vos listes qu’il faut encore trouver : ${count}. Vous pourrez le faire ensuite, et rayer alors ces électeurs.`,
  rankings:
    'Les classements et les mentions sur papier ne sont pas comptés. ' +
    'Le résultat ne contient que les bulletins électroniques et ne peut donc pas dire qui a gagné. ' +
    'Si vous rayez des électeurs, ' +
    'vous devrez compter vous-même ensemble les bulletins électroniques et les bulletins papier.',
  station: 'Bureau de vote :',
  unchecked: '(non vérifié)',
  uncheckedStory:
    'Le programme ne peut pas vérifier les noms signalés. Ils viennent du fichier d’un autre responsable, ' +
    'et les codes associés pourraient appartenir à d’autres personnes. ' +
    'Les bulletins de ces personnes ne compteraient alors pas.',
  trustQuestion: 'Voulez-vous rayer des électeurs non vérifiés ?',
  trust: 'Oui, je me fie à l’autre responsable',
  noTrust: 'Non, les décocher',
  noAnswer: 'Choisissez oui ou non.',
  forGood: 'Personne ne peut annuler cela.',
  strike: (count) => `Rayer ${voters(count)}`,
  changed: 'La liste a changé entre-temps, peut-être dans une autre fenêtre. Regardez-la à nouveau.',

  others: 'Autres responsables de la liste',
  othersStory: (count, needed, names) =>
    `Pour ${voters(count)}, cela ne compte pas encore : ${needed === 1 ? 'un autre responsable doit' : `${needed} autres responsables doivent`} faire de même. Demandez à : ${names}.`,
  saveFile: 'Enregistrer le fichier pour les autres responsables',
  fileStory:
    'Le fichier contient les noms de personnes qui ont voté sur papier. Ne le donnez qu’aux autres responsables, et pas par e-mail ordinaire.',
  askThem: 'Texte à leur envoyer',
  askText: (election, until) =>
    `Bonjour,\n\nDes électeurs ont voté sur papier pour « ${election} ». Pour que personne ne vote deux fois, vous devez les rayer aussi, avant le ${until}. Merci d’ouvrir le programme « Gestion des votes », de choisir le vote puis « Rayer les électeurs qui votent sur papier », et de reprendre le fichier que je vous remets. Comparez d’abord les noms avec la liste du bureau de vote.\n\nCordialement`,
  takeOver: 'Reprendre le fichier d’un autre responsable',
  takeOverFile: 'Le fichier de l’autre responsable',
  takeOverHint: 'Son nom commence par « voters-on-paper ».',
  takeOverButton: 'Reprendre',
  noFile: 'Choisissez le fichier que l’autre responsable vous a donné.',
  badFile: 'Ce n’est pas un fichier d’électeurs sur papier. Redemandez-le à l’autre responsable.',
  contradicts: (names) =>
    `Ce fichier ne correspond pas au registre de cet ordinateur, par exemple ici : ${names}. ` +
    'Il pourrait retirer du décompte les bulletins d’autres personnes. ' +
    'Aucun électeur n’a été coché. Appelez les autres responsables.',
  otherElection:
    'Ce fichier contient des électeurs qui ne sont pas sur la liste de ce vote. ' +
    'Aucun électeur n’a été coché. Demandez le bon fichier.',

  lateTitle: 'Le vote est terminé',
  allDone: 'Tous les électeurs cochés ont été rayés à temps. Personne n’a voté deux fois.',
  noneTicked: 'Personne n’a été coché sur cet ordinateur.',
  late: (count) =>
    count < 2
      ? `${count} électeur a été coché, mais n’a pas été rayé à temps. S’il a aussi voté par voie électronique, ses deux bulletins comptent.`
      : `${count} électeurs ont été cochés, mais n’ont pas été rayés à temps. S’ils ont aussi voté par voie électronique, leurs deux bulletins comptent.`,
  lookTwice: 'Chercher qui a voté deux fois',
  noneTwice:
    'Aucun d’eux n’a voté par voie électronique. Il n’y a rien d’autre à faire : comptez les bulletins papier comme d’habitude.',
  twice: (count) =>
    count < 2
      ? `${count} personne a voté à la fois par voie électronique et sur papier :`
      : `${count} personnes ont voté à la fois par voie électronique et sur papier :`,
  twiceSteps: [
    'Avant l’ouverture de l’urne, prévenez les personnes qui dirigent le dépouillement.',
    'Si les bulletins sont encore dans des enveloppes nominatives, mettez de côté les enveloppes de ces personnes, sans les ouvrir.',
    'Sinon, inscrivez au procès-verbal combien de personnes ont voté deux fois. Chacun pourra ainsi juger si cela a pu changer le résultat.',
  ],
}

export const ATTENDANCE: Texts['attendance'] = {
  title: 'Liste d’émargement',
  notYet: 'Cette liste ne peut être établie qu’une fois le vote terminé.',
  noRegister:
    'Seul le responsable de la liste qui a créé les codes de vote peut établir cette liste, sur l’ordinateur où se trouvent les codes.',
  story:
    'Certaines lois exigent une liste des personnes qui ont voté. Elle donne leurs noms, et indique si elles ont voté sur papier. Elle ne dit pas quand une personne a voté, et personne ne peut savoir ce qu’elle a choisi.',
  danger:
    'Dans la plupart des votes, une telle liste est à éviter, car elle peut servir à faire pression sur les personnes qui n’ont pas voté. Ne l’établissez que si une loi ou votre règlement l’exige.',
  reasonField: 'Quelle loi ou quel règlement exige cette liste ?',
  reasonHint: 'Cela figurera sur la liste.',
  noReason: 'Indiquez la loi ou le règlement. Sans cela, vous ne pouvez pas établir cette liste.',
  untilField: 'Quand la liste doit-elle être détruite ?',
  untilHint: 'Votre loi le dit. Le programme vous le rappellera ce jour-là.',
  noDay: 'Choisissez un jour dans le futur.',
  make: 'Établir la liste',

  reason: 'Motif',
  until: 'À détruire le',
  deleteOn: (day) => `Détruisez cette liste le ${day}.`,
  reminder: (election) => `La liste d’émargement du vote « ${election} » doit être détruite maintenant.`,
  isDue: 'Le jour est venu : détruisez cette liste maintenant, ainsi que toutes les copies sur papier.',
  print: 'Ouvrir la liste pour l’imprimer',
  save: 'Enregistrer sous forme de tableau',
  copies: 'Notez où vous mettez des copies. Le programme ne peut supprimer que la liste de cet ordinateur.',
  destroy: 'Supprimer la liste d’émargement',
  deletedOn: (time) => `La liste a été supprimée le ${time}.`,
  table: {
    name: 'Nom',
    number: 'Numéro',
    email: 'E-mail',
    way: 'A voté',
    ways: { electronic: 'Avec un code de vote', paper: 'Sur papier' },
  },
}
