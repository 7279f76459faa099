/** The texts of the observers' pages in French. */
import { type ActTexts, actText } from './acts.ts'
import type { Texts } from './en.ts'

const ACTS: ActTexts = {
  voters: 'électeurs :',
  draft: 'a préparé le vote et en a fixé tous les détails',
  rollChunk: 'a publié la liste des électeurs ou une partie de celle-ci',
  rollSignature: 'a signé la liste des électeurs',
  rollStrike: 'a rayé des électeurs qui ont voté sur papier',
  ticketStrike: 'a nommé des électeurs qui ont voté sur papier, pour que les dépositaires les rayent',
  ticketShuffle: 'a mélangé les entrées chiffrées d’électeurs qui ont voté sur papier',
  ticketDecryption: 'a déchiffré sa part de ces entrées, pour rayer les électeurs',
  paperTotals: 'a déclaré le compte des bulletins papier',
  partialDecryption: 'a déchiffré sa part de la somme de tous les bulletins',
  mixingPart: 'a publié un mélange ou un déchiffrement qui ne compte pas, ou pas encore',
  shuffled: 'a mélangé les bulletins',
  decrypted: 'a déchiffré sa part des bulletins mélangés',
  passedOver: 'Le mélange et le déchiffrement ont continué sans un dépositaire',
  ceremonyCertificate: 'a enregistré ses clés pour la création de la clé du vote',
  ceremonyCommitment: 's’est engagé sur sa part de la clé du vote',
  ceremonyDealing: 'a révélé sa part de la clé du vote et remis à chaque dépositaire une part chiffrée',
  ceremonyKey: 'a trouvé ses parts correctes et publié sa clé publique',
  trusteeKey: 'a révélé sa clé publique',
  ceremonyComplaint: 's’est plaint d’avoir reçu une mauvaise part',
  evidence: 's’est contredit ; la preuve est dans le registre',
  leftOut: 'Un dépositaire a été écarté de la création de la clé',
  keyMade: 'La clé du vote a été formée avec les parts des dépositaires',
  rollAccepted: 'La liste des électeurs a assez de signatures et fait foi',
  frozen: 'La clé et la liste étaient prêtes : dès lors, rien ne pouvait plus changer dans ce vote',
  opened: 'Le vote a commencé',
  closed: 'Le vote s’est terminé, et la somme chiffrée des bulletins a été fixée',
  tallied: 'Assez de dépositaires avaient déchiffré : le résultat était là',
  abandoned: 'Le vote a été abandonné',
}

export const TEXTS: Texts = {
  asking: 'La page interroge le réseau…',

  elections: 'Votes',
  about:
    'Vous voyez ici où en est chaque vote de ce réseau et ce qu’il a donné. Vous pouvez aussi recompter vous-même.',
  noElection: 'Il n’y a pas encore de vote.',
  search: 'Chercher un vote',
  noMatch: 'Aucun vote n’a cela dans son nom.',
  groups: {
    open: 'Votes en cours',
    counting: 'En cours de dépouillement',
    tallied: 'Résultats',
    coming: 'Plus tard',
    abandoned: 'Abandonnés',
  },
  electorates: (count) => `${count} groupes d’électeurs`,
  votingFrom: (time) => `Le vote commence le ${time}.`,
  votingUntil: (time) => `Le vote se termine le ${time}.`,
  votingEnded: (time) => `Le vote s’est terminé le ${time}.`,
  exchange: 'Échange des codes de vote',
  toElection: 'Vers le vote lui-même',

  standing: {
    draft: 'Ce vote est en préparation.',
    frozen: 'Ce vote est prêt. Personne ne peut plus le changer.',
    open: 'Le vote est ouvert. Il n’y a pas de résultat avant la fin.',
    sorting:
      'Le vote est terminé. Les bulletins électroniques des personnes qui ont voté sur papier sont retirés, ce qui prend environ une minute.',
    decrypting:
      'Le vote est terminé. Le résultat sera là dès qu’assez de dépositaires auront déchiffré la somme de tous les bulletins.',
    tallied: 'Le vote est terminé, et le résultat est définitif.',
    abandoned: 'Ce vote a été abandonné.',
  },
  reason: (reason) => `La raison : ${reason}`,
  withoutPaper: 'Le vote est terminé, mais il manque des votes sur papier dans ce résultat.',
  withoutPaperRankings:
    'Le vote est terminé, mais il manque les classements et les mentions sur papier dans ce résultat.',

  mixing: 'Le vote est terminé. Les dépositaires mélangent les bulletins, puis les déchiffrent.',
  awaited: 'Ce qui est attendu',
  awaitsKey: (names, until) =>
    `Pour créer la clé du vote, la prochaine étape revient à : ${names}, au plus tard le ${until}.`,
  awaitsRoll: (needed, names) =>
    `La liste des électeurs doit être publiée et signée. Signatures nécessaires : ${needed}, parmi : ${names}.`,
  awaitsMandatory: (names) => `Sans eux, il n’y a pas de résultat ; ils doivent déchiffrer : ${names}.`,
  awaitsMembers: (needed, names) =>
    `Nombre de dépositaires qui doivent encore déchiffrer : ${needed}, parmi : ${names}.`,
  awaitsShuffle: (name, until) =>
    `Doit mélanger les bulletins avant ${until} : ${name}. Sinon, c’est le tour du dépositaire suivant.`,
  awaitsTickets: {
    shuffle:
      'Les dépositaires doivent mélanger un lot d’entrées chiffrées d’électeurs qui ont voté sur papier.',
    decrypt:
      'Les dépositaires doivent déchiffrer un lot d’entrées mélangées d’électeurs qui ont voté sur papier.',
  },
  needsAll: (names) => `Cette étape ne peut pas se faire sans : ${names}.`,
  needsSome: (needed, names) =>
    `Nombre de dépositaires encore nécessaires à cette étape : ${needed}, parmi : ${names}.`,
  awaitsPaper: (needed) =>
    `Les bulletins papier ne sont pas encore comptés, ou moins de ${needed} responsables de la liste sont d’accord sur le compte.`,

  turnout: 'Participation',
  voters: 'Électeurs inscrits',
  voted: 'Électeurs qui ont voté',
  votedElectronically: 'Électeurs qui ont voté par voie électronique',
  nobody: 'aucun',
  votedOnPaper: 'Électeurs qui ont voté sur papier',
  paperBallots: 'Bulletins papier',
  ballots: 'Bulletins électroniques, y compris ceux remplacés plus tard',
  numberAndShare: (number, share) => `${number} (${share})`,
  numberOf: (number, all) => `${number} sur ${all}`,

  result: 'Résultat',
  counting: 'Décompte en cours…',
  answer: 'Réponse',
  votes: 'Voix',
  weightedVotes: 'Voix pondérées',
  electronic: 'Électronique',
  onPaper: 'Sur papier',
  sum: 'Somme',
  share: 'Part',
  shares: 'Les parts se rapportent à toutes les personnes qui ont voté.',
  sharesOfElectronic: 'Les parts se rapportent à tous ceux qui ont voté par voie électronique.',
  sharesOfSeveral:
    'Les parts se rapportent à toutes les personnes qui ont voté. Là où l’on pouvait choisir plusieurs réponses, leur somme peut dépasser 100 %.',

  pollStory: (count) =>
    `${count} groupes d’électeurs répondent aux mêmes questions. Chaque groupe a sa propre liste d’électeurs et son propre résultat.`,
  noSumYet: 'Aucun groupe n’a encore de résultat.',
  pollResult: 'Résultat de tous les groupes ensemble',
  partialResult: 'Somme des résultats connus',
  otherDescriptions: (names) =>
    'La même réponse n’a peut-être pas le même sens dans tous les groupes. ' +
    `Ces groupes ont une autre description ou traduction que le premier groupe : ${names}.`,
  withoutSome: (names) => `Il manque encore les voix de : ${names}.`,
  electoratesHeading: 'Groupes d’électeurs',
  electorate: 'Groupe',
  phase: 'État',
  phases: {
    draft: 'en préparation',
    frozen: 'prêt',
    open: 'vote ouvert',
    sorting: 'en cours de dépouillement',
    decrypting: 'en cours de dépouillement',
    tallied: 'a un résultat',
    abandoned: 'abandonné',
  },

  translations: 'Traductions',
  translationsMissing:
    'Le vote a des traductions, mais leur fichier manque ici. Ne signez pas encore la liste.',
  questions: 'Questions',
  blank: 'Vote blanc',
  rule: (min, max, isBlankAllowed) => {
    const choice =
      min === max
        ? `Réponses à choisir : ${max}`
        : min === 0
          ? `Réponses à choisir : ${max} au plus`
          : `Réponses à choisir : de ${min} à ${max}`
    return isBlankAllowed ? `${choice}, ou vote blanc.` : `${choice}.`
  },

  dates: 'Dates',
  begins: 'Début du vote',
  ends: 'Fin du vote',

  key: 'Qui détient la clé',
  keyStory:
    'Les bulletins sont chiffrés. ' +
    'Selon les règles, les dépositaires ne déchiffrent que la somme de tous les bulletins.',
  keyStoryMixed:
    'Les bulletins sont chiffrés. Les dépositaires mélangent les bulletins avant de les déchiffrer. ' +
    'Chacun peut alors voir les classements et les mentions, sans les noms.',
  trustee: 'Dépositaire',
  part: 'Part',
  parts: {
    mandatory: 'toujours nécessaire',
    member: 'détient une part de la clé',
    'left-out': 'n’a pas de part, car il a été écarté de la création de la clé',
  },
  wholeKey: 'détient toute la clé',
  hasShuffled: 'a mélangé',
  hasDecrypted: 'a déchiffré',
  isAwaited: 'est attendu',

  committee: 'Qui tient la liste des électeurs',
  committeeRule: (needed, all) =>
    needed === all
      ? 'Tous ces responsables doivent signer la liste.'
      : `Nombre de responsables qui doivent signer la liste : ${needed} sur ${all}.`,
  registrar: 'Responsable de la liste',
  signature: 'Signature',
  hasSigned: 'a signé',
  hasNotSigned: 'n’a pas signé',

  certified: (height, time) =>
    `Une majorité suffisante des institutions qui tiennent ce registre l’a signé : bloc ${height}, ${time}. Votre navigateur a vérifié leurs signatures.`,

  recount: {
    title: 'Recompter',
    titleOf: (election) => `Recompter : ${election}`,
    here: 'Recompter ici',
    soFar: 'Vérifier les bulletins reçus jusqu’ici',
    story:
      'Votre appareil peut compter à nouveau tous les bulletins électroniques et vérifier chaque preuve. ' +
      'Aucun bulletin n’est déchiffré pour cela.',
    size: (ballots, _count, size) =>
      `Nombre de bulletins dans le registre : ${ballots}. Votre appareil charge environ ${size} depuis les serveurs.`,
    fileHeading: 'Recompter un fichier',
    fileStory:
      'Si quelqu’un d’autre vous a donné le registre sous forme de fichier, recomptez celui-là : vous ne dépendez alors pas de ces serveurs. Le nom du fichier se termine par .bel. Le fichier reste sur votre appareil, et il ne faut aucun réseau.',
    proofsStory:
      'Si vous avez aussi reçu un fichier qui se termine par .proofs, choisissez les deux fichiers ensemble.',
    file: 'Choisissez le fichier, ou déposez-le ici',
    stop: 'Arrêter',
    stopped: 'Vous avez arrêté le recomptage.',

    loading: 'Le registre est en cours de chargement depuis les serveurs',
    loaded: (entries, all, size) => `${entries} entrées sur ${all} sont arrivées (${size}).`,
    busy: 'Tous les serveurs sont occupés. Cette page les interroge à nouveau dans un instant.',
    stages: {
      reading: 'Lecture du registre',
      ballots: 'Vérification de chaque bulletin',
      result: 'Vérification du résultat',
    },
    counted: (ballots, all) => `${ballots} bulletins sur ${all} sont vérifiés.`,
    checksNow: 'Ce que votre appareil vérifie maintenant',

    agrees: 'Le recomptage donne le résultat certifié.',
    agreesSoFar: 'Tous les bulletins reçus jusqu’ici sont en ordre. Il n’y a pas encore de résultat.',
    sound: 'Le fichier est en ordre, et son résultat découle de ses bulletins.',
    soundUnproven:
      'Le fichier a passé toutes les vérifications, mais son résultat n’est pas entièrement prouvé.',
    unproven:
      'Il manque des preuves que les dépositaires ont déchiffré correctement. Sans elles, ' +
      'un seul dépositaire aurait pu modifier des classements ou des mentions, mais pas une somme de voix. ' +
      'Les preuves sont dans un fichier qui se termine par .proofs. Les votes plus anciens n’ont pas ce fichier.',
    irregular: (count) => `Classements ou mentions qu’aucun appareil honnête n’aurait écrits : ${count}.`,
    soundSoFar: 'Le fichier est en ordre. Il n’a pas encore de résultat.',
    alone:
      'Seul le réseau peut confirmer que c’est le registre complet du vote. Il ne répond pas en ce moment, ou il ne connaît pas ce vote.',
    different:
      'Le fichier est en ordre en lui-même, mais ce n’est pas le registre que les institutions ont signé.',
    earlier: 'Tant que le vote est en cours, c’est normal pour un fichier enregistré plus tôt.',
    unsound: 'Ce registre ne prouve pas son résultat.',
    unsoundAdvice: 'Gardez le fichier comme preuve, et prévenez le service qui organise le vote.',
    notARecord: 'Ce fichier n’est pas le registre d’un vote, ou il est endommagé.',
    notARecordAdvice:
      'Choisissez un fichier dont le nom se termine par .bel, ou procurez-vous à nouveau le fichier.',
    recounted: 'Recompté',
    certified: 'Certifié',
    checked: 'Bulletins vérifiés',
    counting: 'Bulletins qui comptent, un par électeur',
    duration: 'Durée',
    seconds: (seconds) => `${seconds} s`,
    leftOut: (ballots, count) =>
      count === 1
        ? 'Il manque au registre 1 bulletin électronique d’une personne qui a aussi voté sur papier. Il ne compte pas.'
        : `Il manque au registre ${ballots} bulletins électroniques de personnes qui ont aussi voté sur papier. Ils ne comptent pas.`,
    noOther: 'Votre appareil a vérifié qu’aucun autre bulletin ne manque.',

    checks: 'Toutes les vérifications',
    what: 'Ce qui a été vérifié',
    outcome: 'Issue',
    passed: 'réussi',
    notYet: 'pas encore',
    failed: 'ÉCHEC',
    words: {
      A01: 'Le fichier du registre public est entier et lisible.',
      A02: 'Aucune partie du registre n’a été modifiée : chacune a toujours l’empreinte sous laquelle elle est classée.',
      A03: 'Chaque entrée est complète et d’un type connu.',
      A04: 'Chaque entrée nomme la précédente : aucune n’a été retirée, ajoutée ou déplacée.',
      A05: 'Les entrées suivent l’ordre d’un vote : ouverture, bulletins, fin du vote, dépouillement.',
      A06: 'Tout ce à quoi une entrée se réfère est présent, et rien d’autre.',
      A07: 'Les questions et les réponses sont complètes et sans ambiguïté.',
      A08: 'La liste des électeurs est en ordre : chaque électeur a une entrée valable.',
      A09: 'Les clés des dépositaires sont authentiques : chacun a prouvé qu’il détient la partie secrète de la sienne.',
      A10: 'Les bulletins ont été chiffrés avec la clé que tous les dépositaires ont créée ensemble, et avec aucune autre.',
      A11: 'Chaque bulletin est complet et fait pour ce vote.',
      A12: 'Personne n’a voté sans être sur la liste des électeurs.',
      A13: 'Aucun bulletin n’a été inscrit deux fois.',
      A14: 'Chaque bulletin est signé par son électeur et prouve qu’il contient un choix permis.',
      A15: 'La somme chiffrée est celle des bulletins qui comptent, le dernier de chaque électeur, et d’aucun autre.',
      A16:
        'Chaque dépositaire qui a déchiffré sa part de cette somme l’a fait une seule fois, ' +
        'et les preuves fournies sont valides.',
      A17: 'Autant de dépositaires ont participé au déchiffrement que le vote l’exige.',
      A18: 'Le résultat est ce que dit la somme déchiffrée.',
      A19: 'Chaque dépositaire qui a mélangé les bulletins a rendu les mêmes votes, dans un autre ordre.',
      A20:
        'Les bulletins ont été mis dans un ordre secret avant d’être déchiffrés : ' +
        'le registre public ne dit pas de qui ils sont.',
    },

    save: 'Enregistrer le registre dans un fichier',
    saveProofs: 'Enregistrer les preuves qui accompagnent le registre',
    tool: 'L’outil officiel de Belenios peut vérifier le même fichier',
    again: 'Recompter un fichier',
    back: 'Retour au vote',
  },

  records: {
    title: 'Qui a fait quoi',
    titleOf: (election) => `Qui a fait quoi : ${election}`,
    see: 'Voir qui a fait quoi, et quand',
    story:
      'Voici tous les actes du vote, dans l’ordre. Les institutions qui tiennent le registre les ont signés, et votre navigateur a vérifié les signatures.',
    act: (act) => actText(act, ACTS),
    offices: {
      administrator: 'administration',
      registrar: 'responsable de la liste',
      trustee: 'dépositaire',
      validator: 'institution qui tient le registre',
    },
    at: (time) => time,
    atLatest: (time) => `${time}, ou avant`,
    atEarliest: (time) => `${time}, ou après`,
    days: 'Bulletins par jour',
    daysStory: 'Les jours avec peu de bulletins sont regroupés avec d’autres. Un jour commence à 00:00 UTC.',
    day: 'Jours',
    ballots: 'Bulletins',
    proofs: 'Signatures, pour les spécialistes',
    block: 'Bloc',
    signers: 'Signé par',
  },

  ways: 'Autres pages',
  toAll: 'Tous les votes',
  toVoting: 'Voter, ou vérifier son bulletin',
}
