/** The French messages of layout 1. Never change them, not even to correct a mistake. */
import { pluralIn } from '../format.ts'
import type { Layout1Messages } from './en.ts'

const plural = pluralIn('fr')

export const FR: Layout1Messages = {
  page: {
    kind: 'Proclamation du résultat',
    signers: 'Résultat proclamé par\u00a0:',
    lot: ({ names }) => `Le tirage au sort a donné cet ordre\u00a0: ${names}.`,
    countInAnnex: 'L’annexe montre le dépouillement étape par étape.',
    archive: 'Registre public (fichier .bel), dernière entrée',
    block: ({ height }) => `Bloc ${height}, et qui l’a certifié`,
    annex: 'Annexe',
    report: 'Le rapport, avec le déroulement de l’élection et toutes les vérifications\u00a0:',
    verify: 'Pour vérifier le fichier de cette page, sans réseau',
    practice: 'Entraînement\u00a0: ce n’est pas une vraie élection.',
    placeAndTime: ({ from, to, network }) => `Vote du ${from} au ${to}, dans le réseau ${network}.`,
    without: ({ names }) => `Sans résultat : ${names}.`,
    identifier: 'Identifiant',
    network: 'Réseau (fichier fondateur)',
  },
  verdict: {
    gaps: {
      paper: 'Pas encore de décision\u00a0: le compte des bulletins papier manque.',
      'paper-turnout':
        'Pas de décision\u00a0: le nombre de bulletins papier diffère de celui des votants sur papier, et le quorum en dépend.',
      'paper-weight':
        'Pas de décision\u00a0: avec les bulletins papier, il y a plus de voix que n’en ont les électeurs.',
      rules: 'Aucune décision ne peut être affichée, car les règles du scrutin manquent.',
      'part-of-poll':
        'Ce sont les voix d’un seul groupe d’électeurs. Seuls tous les groupes réunis décident.',
      electorates: 'Pas de décision\u00a0: certains groupes d’électeurs n’ont pas de résultat.',
      'other-rules': 'Pas de décision\u00a0: les groupes d’électeurs ont voté selon des règles différentes.',
      unverified: 'Aucune décision ne peut être affichée, car une vérification a échoué.',
      'other-candidates':
        'Aucune décision\u00a0: une candidature n’a été retirée que dans certains groupes d’électeurs.',
      changes:
        'L’archive seule ne montre pas la décision\u00a0: elle n’indique ni les codes de réserve ni les retraits de candidature. Le registre du réseau les indique.',
      strikes:
        'Pas de décision : le dépouillement a commencé avant que tous les votants sur papier soient rayés. Certaines personnes ont pu compter deux fois.',
    },
    noQuorum: 'Rien n’est décidé\u00a0: le quorum n’est pas atteint.',
    quorum: {
      people: ({ needed, reached }) =>
        `Votants requis pour le quorum\u00a0: ${needed}. Ont participé\u00a0: ${reached}.`,
      weights: ({ needed, reached }) =>
        `Voix pondérées requises pour le quorum\u00a0: ${needed}. Déposées\u00a0: ${reached}.`,
    },
    turnout: ({ voted, eligible, isStated, share }) =>
      `Participation\u00a0: ${voted} sur ${eligible} ${isStated ? 'électeurs' : 'inscrits'} (${share}).`,
    ofWhomOnPaper: ({ voters }) => `Dont sur papier\u00a0: ${voters}.`,
    offRoll: ({ voters }) => `Autres votants sur papier, qui ne sont pas sur la liste\u00a0: ${voters}.`,
    weightUnderstated:
      'Les chiffres déclarés ne concordent pas avec la liste. Les électeurs ont peut-être plus de voix que ne le suppose ce résultat.',
    paperDiffers: ({ ballots, voters }) =>
      `Le nombre de bulletins papier (${ballots}) diffère de celui des votants sur papier (${voters}).`,
    paperRestated:
      'Des responsables de la liste ont déclaré le décompte papier plus d’une fois. Un résultat antérieur peut différer de celui-ci.',
    onlyElectronic: 'Ces chiffres ne comprennent que les bulletins électroniques.',
    withPaper: ({ ballots }) => `Bulletins papier dans ce décompte\u00a0: ${ballots}.`,
    carried: 'La proposition est adoptée.',
    failed: 'La proposition est rejetée.',
    sides: ({ yesName, yes, noName, no }) =>
      `Pour («\u00a0${yesName}\u00a0»)\u00a0: ${yes}. Contre («\u00a0${noName}\u00a0»)\u00a0: ${no}.`,
    needed: ({ needed, portion, of }) => `Voix requises\u00a0: ${needed}, soit ${portion} (${of}).`,
    elected: ({ count, names }) =>
      plural(count, { one: `${names} remporte un siège.`, other: `${names} remportent un siège.` }),
    nobody: 'Personne n’est élu.',
    tied: ({ names, count }) =>
      `${names} sont à égalité pour ${plural(count, { one: '1 siège', other: `${count} sièges` })}.`,
    tieOpen: 'Le décompte ne tranche pas cette égalité.',
    tieDecided: ({ names }) => `La règle de départage désigne ${names}.`,
    equalVotes: ({ names, votes }) => `Égalité\u00a0: ${names} ont le même nombre de voix (${votes}).`,
    emptySeats: ({ count }) =>
      plural(count, { one: '1 siège reste vacant.', other: `${count} sièges restent vacants.` }),
    listSeats: ({ list, count }) =>
      `${list} obtient ${plural(count, { one: '1 siège', other: `${count} sièges` })}.`,
    electedFrom: ({ list, names }) => `Élus de ${list}\u00a0: ${names}.`,
    funded: ({ names }) => `Financement accordé\u00a0: ${names}.`,
    noneFunded: 'Aucun projet n’est financé.',
    money: ({ amount, spent, left }) =>
      `Budget\u00a0: ${amount}. Attribué\u00a0: ${spent}. Solde\u00a0: ${left}.`,
    projectsTied: ({ names }) => `${names} sont à égalité, et l’argent ne suffit pas pour tous.`,
    base: ({ of, total }) => `Chaque part est un pourcentage ${of} (${total}).`,
    byWeight: 'Chaque bulletin compte selon le poids de son électeur.',
    several: 'Plusieurs réponses étaient possibles, donc le total peut dépasser 100 %.',
    exactly: ({ fraction }) => `exactement ${fraction}`,
    blank: 'Vote blanc',
    invalid: 'Vote nul',
    columns: {
      answer: 'Réponse',
      votes: 'Voix',
      weightedVotes: 'Voix pondérées',
      electronic: 'Électronique',
      paper: 'Sur papier',
      sum: 'Somme',
      share: 'Part',
      cost: 'Coût',
      seats: 'Sièges',
    },
    marks: {
      elected: 'siège obtenu',
      funded: 'financé',
      tooCostly: 'budget restant insuffisant',
      tied: 'à égalité',
      undecided: 'en suspens',
      cannotWin: 'ne peut pas l’emporter',
      substitute: ({ number }) => `suppléant ${number}`,
      withdrawn: 'retrait',
    },
    withdrawn: ({ names }) => `Retrait, donc sans possibilité de l’emporter\u00a0: ${names}.`,
    undecidedStrikes: ({ voters }) =>
      `Électeurs dont le vote sur papier n’a pas reçu assez de signatures\u00a0: ${voters}. Leurs éventuels bulletins électroniques comptent.`,
    lotDecided: ({ names }) => `Le tirage au sort désigne ${names}.`,
    lotTooCostly: 'Le tirage au sort place en tête un projet qui coûte plus que ce qui reste.',
    provisional: 'Ce résultat est provisoire : les responsables de la liste ne l’ont pas encore proclamé.',
    declared: ({ time }) =>
      `Les responsables de la liste ont proclamé ce résultat le ${time}. Il est définitif.`,
    remark: ({ remark }) => `Leur remarque : « ${remark} »`,
  },
  rules: {
    half: 'la moitié',
    moreThanHalf: ({ of }) => `plus de la moitié ${of}`,
    portion: ({ isMore, share, of }) => `${isMore ? 'plus de' : 'au moins'} ${share} ${of}`,
    of: {
      valid: 'des bulletins valides',
      forAndAgainst: 'des voix pour et contre',
      lists: 'des voix de toutes les listes',
      perSeat: 'des voix valides divisées par le nombre de sièges',
      ballots: 'de tous les bulletins, blancs et nuls compris',
      eligible: 'des voix de tous les électeurs',
      people: 'des électeurs',
    },
    plus: ({ of, parts }) => `${of}, en comptant aussi ${parts}`,
    parts: {
      abstentions: 'les abstentions',
      blank: 'les bulletins blancs',
      invalid: 'les bulletins nuls',
    },
    cannotWin: ({ names }) =>
      `Ne peut pas l’emporter\u00a0: ${names}. Un tel vote compte comme une abstention.`,
    seats: ({ count }) => plural(count, { one: '1 siège.', other: `${count} sièges.` }),
    mostVotes: 'Le plus grand nombre de voix l’emporte.',
    winnerNeeds: ({ portion }) => `Pour gagner, il faut aussi ${portion}.`,
    sides: ({ yes, no }) =>
      `«\u00a0${yes}\u00a0» est une voix pour la proposition, «\u00a0${no}\u00a0» une voix contre.`,
    motionNeeds: ({ portion }) => `La proposition doit obtenir ${portion}.`,
    proportional: ({ method }) =>
      `Les listes se partagent les sièges en proportion de leurs voix (${method}).`,
    methods: {
      dhondt: 'méthode D’Hondt',
      'sainte-lague': 'méthode Sainte-Laguë',
      'largest-remainder': 'méthode du plus fort reste',
    },
    listNeeds: ({ portion }) => `Une liste doit obtenir ${portion}.`,
    candidates: {
      'list-order':
        'Les candidats occupent les sièges dans l’ordre de la liste. Leurs propres voix ne changent pas cet ordre.',
      'personal-votes':
        'Les sièges d’une liste vont aux candidats qui ont le plus de voix. À égalité, l’ordre de la liste décide.',
    },
    unfilled: {
      'stay-empty': 'Si une liste manque de candidats, ses autres sièges restent vacants.',
      'pass-on': 'Si une liste manque de candidats, ses autres sièges vont aux autres listes.',
    },
    budget: ({ amount }) =>
      `Le budget est de ${amount}. Les projets sont financés dans l’ordre de leurs voix.`,
    tooCostly: {
      skip: 'Un projet qui coûte plus que le solde est sauté.',
      stop: 'Le financement s’arrête au premier projet qui coûte plus que le solde.',
    },
    minimumVotes: ({ votes }) => `Nombre minimal de voix pour un projet\u00a0: ${votes}.`,
    mistakes: {
      invalid: 'Un classement avec une place sautée ou répétée est nul.',
      'count-until': 'Un classement compte jusqu’à sa première place sautée ou répétée.',
      'skip-empty': 'Le décompte ignore une place sautée et s’arrête à une place répétée.',
      'skip-all': 'Le décompte ignore les places sautées ou répétées.',
    },
    tiesOpen: 'En cas d’égalité, le décompte ne tranche pas.',
    tieOrder: ({ order }) => `En cas d’égalité, le premier dans cet ordre l’emporte\u00a0: ${order}.`,
    quorum: ({ portion }) => `Quorum\u00a0: pour décider, la participation doit atteindre ${portion}.`,
    atLeast: {
      people: ({ count, number }) =>
        plural(count, { one: 'au moins 1 électeur', other: `au moins ${number} électeurs` }),
      weights: ({ number }) => `au moins ${number} voix pondérées`,
    },
    smallestVote: ({ votes }) => `Les voix sont comptées par pas de ${votes}.`,
    eligibleOnRoll: 'Les électeurs sont ceux de la liste électorale.',
    eligibleStated: ({ people, weight }) =>
      `Électeurs selon l’organisateur\u00a0: ${people}. Leurs voix\u00a0: ${weight}. Si la liste électorale en compte plus, elle prévaut.`,
    plainSides: 'Oui/Non, Pour/Contre',
  },
  counting: {
    winner: ({ name }) => `Réponse gagnante : ${name}`,
    winners: ({ names }) => `Réponses gagnantes : ${names}`,
    nobodyWins: 'Personne ne gagne.',
    emptySeats: ({ seats }) =>
      `Sièges vides\u00a0: ${seats}, car aucune autre réponse n’a de soutien qui compte.`,
    orderOfAnswers: 'l’ordre des réponses',
    givenOrder: 'l’ordre fixé pour les égalités',
    votesInRound: ({ round }) => `les voix du tour ${round}`,
    ties: {
      seat: ({ tied, chosen, rule }) => `Égalité : ${tied}. Gagne : ${chosen}. Ce qui a décidé : ${rule}.`,
      turn: ({ tied, chosen, rule }) =>
        `Égalité : ${tied}. Passe en premier : ${chosen}. Ce qui a décidé : ${rule}.`,
      exclusion: ({ tied, chosen, rule }) =>
        `Égalité : ${tied}. Éliminé : ${chosen}. Ce qui a décidé : ${rule}.`,
    },
    exchanged: ({ count }) => `Codes de vote échangés : ${count}`,
    earlierRounds: 'Avant d’appliquer cette règle, on compare les voix des tours précédents.',
  },
  reconciliation: {
    heading: 'Bulletins et votants',
    notAgreed: 'pas encore confirmé',
    cutOff: ({ voters }) =>
      `Électeurs qui restaient à rayer au début du dépouillement : ${voters}. Ils ont pu compter deux fois.`,
    differs: ({ ballots, voters }) =>
      `Le nombre de bulletins papier (${ballots}) diffère de celui des électeurs rayés (${voters}).`,
    rows: {
      eligible: 'Électeurs inscrits',
      cast: 'Bulletins électroniques déposés',
      counting: 'Bulletins électroniques qui comptent',
      struckOff: 'Électeurs rayés',
      waitingTickets: 'Dont encore à retrouver par les dépositaires',
      halfSigned: 'Radiations auxquelles manquent des signatures',
      paperBallots: 'Bulletins papier',
    },
  },
}
