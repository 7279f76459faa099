/** The texts about the time after the vote in French. */
import type { Texts } from '../en.ts'

const PLACES: Texts['afterwards']['places'] = {
  codes: {
    name: 'Codes de vote et lettres',
    loss: 'Ensuite, plus aucune lettre ne peut être imprimée, et personne ne peut plus chercher quel code de vote avait un électeur.',
    destroy: 'Supprimer tous les codes de vote',
  },
  register: {
    name: 'Le registre qui dit à qui appartient chaque code',
    loss: 'Ensuite, personne ne peut plus savoir si une personne donnée a voté.',
    destroy: 'Supprimer le registre',
  },
  lists: {
    name: 'Vos listes d’électeurs, avec les noms et les adresses',
    loss: 'Ensuite, le programme ne sait plus qui pouvait voter. L’original, dans votre propre registre, ne change pas.',
    destroy: 'Supprimer les listes d’électeurs',
  },
  mails: {
    name: 'La liste des e-mails aux électeurs',
    loss: 'Ensuite, le programme ne sait plus qui a reçu un e-mail, ni quelles adresses étaient fausses.',
    destroy: 'Supprimer la liste des e-mails',
  },
  paper: {
    name: 'Les noms des électeurs sur papier',
    loss: 'Ensuite, personne ne peut plus savoir qui a été rayé par erreur.',
    destroy: 'Supprimer les noms des électeurs sur papier',
  },
  attendance: {
    name: 'La liste d’émargement',
    loss: 'Ensuite, personne ne peut plus montrer qui a voté.',
    destroy: 'Supprimer la liste d’émargement',
  },
}

const TOTALS: Texts['afterwards']['totals'] = {
  title: 'Compter les bulletins papier',
  secondTitle: 'Compter les bulletins papier : la deuxième personne',
  ofOthers: 'Les responsables de la liste comptent les bulletins papier. Il n’y a rien à taper ici.',
  firstStory:
    'Deux personnes tapent l’une après l’autre les totaux de la feuille de dépouillement. Aucune ne voit ce que l’autre a tapé : ainsi, aucune faute de frappe ne passe inaperçue. C’est maintenant le tour de la première personne.',
  secondStory:
    'La première personne a terminé. Laissez maintenant une autre personne s’asseoir ici et taper les totaux de la même feuille.',
  ballots: 'Bulletins papier dans l’urne, y compris les bulletins vides et nuls',
  blank: 'Vote blanc',
  firstDone: 'La première personne a terminé',
  secondDone: 'La deuxième personne a terminé',
  noNumber: 'Tapez un nombre entier, et 0 s’il n’y en a pas.',
  restart: 'Taper à nouveau tous les totaux',
  differ:
    'Les deux personnes ont tapé ici des nombres différents. Comptez à nouveau ces bulletins. Les deux personnes tapent ensuite à nouveau ces nombres.',

  same: 'Les deux personnes ont tapé les mêmes totaux :',
  revealing:
    'Ces totaux seront publics et montrent comment les personnes ont voté sur papier. ' +
    'Il n’y a qu’un bulletin papier, ou tous ont la même réponse. ' +
    'Consultez le bureau qui organise l’élection avant de signer.',
  doubtful: 'Il y a peut-être une erreur. Comparez avec la feuille de dépouillement avant de signer :',
  otherNumber: (ballots, struck) =>
    `Bulletins papier : ${ballots}. Électeurs rayés parce qu’ils ont voté sur papier : ${struck}. Les deux nombres devraient être les mêmes.`,
  doubts: {
    impossible: 'Cela fait plus de voix que les bulletins papier ne peuvent en donner.',
    'too-many': 'Cela fait plus de réponses que n’en peuvent avoir les bulletins qui ne sont pas blancs.',
    'too-few':
      'Cela fait moins de réponses que prévu. Ce n’est juste que si des bulletins étaient vides ou nuls.',
  },
  replaces: 'Ces totaux remplacent ceux que vous avez signés auparavant.',
  sign: (ballots) =>
    ballots < 2
      ? `Signer les totaux de ${ballots} bulletin papier`
      : `Signer les totaux de ${ballots} bulletins papier`,

  stated:
    'Vous avez signé ces totaux. Ils comptent dès qu’assez de responsables de la liste ont signé les mêmes.',
  agreed:
    'Les responsables de la liste sont d’accord sur les totaux des bulletins papier. Ils font partie du résultat.',
  overRoll:
    'Il y a plus de bulletins ou de voix que la liste des électeurs n’en compte. ' +
    'De tels totaux ne peuvent pas être retenus. Recomptez, puis saisissez de nouveau tous les totaux.',
  challenging:
    'Vous avez signé ces totaux, mais ils ne comptent pas : les responsables se sont accordés sur d’autres. ' +
    'Les vôtres ne les remplacent que si assez de responsables les signent. ' +
    'Un responsable qui les a signés avant cet accord doit signer de nouveau.',
  overruled:
    'Vous avez signé ces totaux, mais ils ne comptent pas : ' +
    'les responsables se sont ensuite accordés sur d’autres. Si vous pensez que les vôtres sont justes, recomptez, ' +
    'saisissez de nouveau tous les totaux et signez de nouveau. Votre signature précédente ne suffit pas.',
  othersAgreed: 'Les responsables se sont accordés sur ces totaux, qui comptent maintenant :',
  disagree:
    'D’autres responsables ont signé d’autres totaux. Appelez-les, et comptez à nouveau ensemble ce qui suit :',
  otherTotals: (registrar) => `${registrar} a d’autres nombres ici :`,
  message: (election) =>
    `Bonjour,\n\nLes bulletins papier du vote « ${election} » sont en cours de dépouillement, et votre signature est nécessaire. Merci d’ouvrir le programme « Gestion des votes », de choisir le vote et de taper les totaux de la feuille de dépouillement. Ils ne comptent que si assez de responsables de la liste signent les mêmes.\n\nCordialement`,
}

const RESULT: Texts['afterwards']['result'] = {
  title: 'Le résultat',
  notYet: 'Il n’y a pas encore de résultat. Il sera là dès qu’assez de dépositaires auront participé.',
  paperNotAgreed:
    'Un responsable de la liste a signé des totaux de bulletins papier, ' +
    'mais trop peu d’autres ont signé les mêmes. Ils ne font pas partie de ce résultat :',
  paperMissing: 'Les voix sur papier ne sont pas encore dans ce résultat :',

  ofAll: 'Le résultat de tous les groupes',
  otherDescriptions: (names) =>
    'La même réponse n’a peut-être pas le même sens dans tous les groupes. ' +
    `Ces groupes ont une autre description ou traduction que le premier groupe : ${names}.`,
  withoutGroups: (groups) => `Ces groupes n’ont pas encore de résultat et ne sont pas compris : ${groups}.`,

  question: 'Question',
  answer: 'Réponse',
  electronic: 'Électronique',
  paper: 'Sur papier',
  sum: 'Somme',
  votes: 'Voix',
  share: 'Part',
  people: 'Bulletins et électeurs',
  ballots: 'Bulletins',
  voted: 'Électeurs qui ont voté',
  voters: 'Électeurs inscrits',
  turnout: 'Participation',
  saveTable: 'Enregistrer sous forme de tableau',

  announce: 'Annoncer le résultat',
  notice: 'Texte pour l’affichage public et les journaux',
  noticeBegin: (election, ended) => `Résultat du vote « ${election} »\nFin du vote : ${ended}`,
  noticeWithoutPaper: 'Les voix sur papier sont encore en cours de dépouillement et ne sont pas comprises.',
  noticeTurnout: (voted, voters, share) => `Participation : ${voted} électeurs sur ${voters} (${share})`,
  noticeEnd: 'Chacun peut recompter les bulletins électroniques.',
  noticeRecount: (address) => `Vous pouvez recompter ici : ${address}`,

  recount: 'Recompter vous-même',
  recountStory:
    'Le programme va chercher le registre public sur le réseau, vérifie chaque bulletin et les additionne. Il écrit aussi le rapport. Faites-le avant d’annoncer le résultat.',
  recountAgain:
    'Quelque chose a changé depuis le dernier recomptage, donc le registre et le rapport sont à refaire.',
  recountNow: (ballots) => `Recompter tous les bulletins électroniques (${ballots})`,
  isSound: (ballots) =>
    `Le programme a recompté tous les bulletins électroniques (${ballots}). Leur résultat est juste.`,
  isUnproven: (ballots) =>
    `Le programme a recompté tous les bulletins électroniques (${ballots}) et n’a trouvé aucune erreur. ` +
    'Mais pour ce vote, il n’est pas entièrement prouvé que les ' +
    'dépositaires ont déchiffré correctement les classements ou les mentions.',
  isNotSound: 'Le registre public ne prouve pas ce résultat',
  isNotSoundStory:
    'N’annoncez pas le résultat. Enregistrez le registre, car c’est une preuve, et appelez les institutions qui gèrent le réseau.',
  openReport: 'Ouvrir le rapport pour le lire et l’imprimer',
  saveRecord: 'Enregistrer le registre public, pour quiconque veut recompter',
  saveProofs: 'Enregistrer les preuves du déchiffrement',
}

const PUT_AWAY: Texts['afterwards']['putAway'] = {
  title: 'Clore le dossier',
  stillNeeded: (until) =>
    `Les électeurs peuvent voter jusqu’au ${until}. D’ici là, ils peuvent avoir besoin des lettres et des codes, donc rien ne peut être supprimé.`,

  keep: 'À conserver',
  recountFirst: 'Le programme doit d’abord aller chercher ce qui prouve le résultat.',
  keepStory:
    'Ces fichiers prouvent le résultat, même dans de nombreuses années. Ils sont publics. Versez-les aux archives de votre commune.',
  kept: {
    record: {
      name: 'Le registre public',
      story: 'Tous les bulletins, chiffrés. Avec lui, chacun peut recompter le résultat.',
    },
    proofs: {
      name: 'Les preuves du déchiffrement',
      story:
        'Elles montrent que les dépositaires ont déchiffré correctement. Conservez-les avec le registre public.',
    },
    report: {
      name: 'Le rapport',
      story: 'Le résultat, qui a fait quoi et quand, et comment le vérifier, en anglais. Imprimez-le aussi.',
    },
    table: { name: 'Le résultat sous forme de tableau', story: 'Pour vos propres calculs.' },
    roll: { name: 'La liste signée des codes de vote', story: 'Elle ne contient ni noms ni secrets.' },
    network: {
      name: 'Le fichier fondateur du réseau',
      story: 'Sans lui, le rapport ne peut pas être vérifié.',
    },
  },
  keys: 'Vos clés',
  keysStory:
    'Vous en aurez besoin pour le prochain vote. Elles sont secrètes : gardez les copies sous clé, et ne les versez pas aux archives.',
  tooLarge:
    'Le registre public est trop grand pour un fichier zip. Enregistrez-le séparément, à côté du fichier zip.',
  saveAll: 'Enregistrer tout ce qui est à conserver',
  archivedStory: 'Quand les fichiers sont aux archives, indiquez-le ici :',
  archived: 'Ils sont aux archives de la commune',
  archivedOn: (time) => `Aux archives de la commune depuis le ${time}.`,
  notArchived: 'Finalement pas aux archives',
  readMe: (election, ended) =>
    [
      `Vote « ${election} »`,
      `Fin du vote : ${ended}`,
      '',
      'Ces fichiers prouvent le résultat. Tous sont publics.',
      '',
      'report.html      le rapport, en anglais. ' +
        'Tout navigateur l’ouvre ; il dit aussi comment tout vérifier à nouveau.',
      'result.xlsx      le résultat sous forme de tableau',
      'election.bel     le registre public avec tous les bulletins, qui sont chiffrés',
      'election.proofs  les preuves du déchiffrement, si le vote en a, à garder à côté de election.bel',
      'roll.json        la liste signée des codes de vote, sans noms, si elle est sur cet ordinateur',
      'genesis.json     le fichier fondateur du réseau',
      '',
      'Pour recompter le résultat sans réseau, installez psephos et lancez :',
      '',
      '  psephos audit election.bel',
      '',
    ].join('\r\n'),

  destroy: 'À détruire',
  destroyStory:
    'Ces fichiers concernent des personnes. Chacun indique la date à partir de laquelle personne n’en a plus besoin.',
  nothingLeft: 'Cet ordinateur n’a plus de fichiers sur les électeurs de ce vote.',
  from: (day) => `À partir du ${day}.`,
  deletedOn: (time) => `Supprimé le ${time}.`,
  contest: 'Jusqu’à quand le vote peut-il être contesté ?',
  contestHint: 'Votre règlement électoral le dit.',
  noDay: 'Choisissez un jour.',
  forGood: 'Ce que vous supprimez ici est perdu pour toujours.',
  early: (day) => `Vous pouvez en avoir encore besoin jusqu’au ${day}, si quelqu’un conteste le vote.`,
  elsewhere: 'Ce que le programme ne peut pas supprimer',
  elsewhereList: [
    'Les lettres revenues ou jamais envoyées : passez-les au destructeur de documents.',
    'Les listes et les lettres que vous avez enregistrées ailleurs, par exemple dans les téléchargements ou sur une clé USB.',
    'Les sauvegardes du dossier où travaille le programme.',
    'Ce que les autres responsables de la liste ont sur leurs ordinateurs.',
  ],
}

export const AFTERWARDS: Texts['afterwards'] = {
  places: PLACES,
  totals: TOTALS,
  result: RESULT,
  putAway: PUT_AWAY,
}
