/** The texts of drafting and publishing in French. */
import type { Texts } from '../en.ts'

export const DRAFT: Texts['draft'] = {
  title: 'Questions et dates',
  toTasks: 'Toutes les tâches de ce vote',
  yesNo: ['Oui', 'Non'],
  name: 'Nom du vote',
  nameHint:
    'Il figure dans les lettres et en haut de la page de vote, par exemple « Consultation communale de mai 2027 ».',
  description: 'Ce que les électeurs doivent savoir',
  descriptionHint: 'Quelques phrases, ou rien.',
  question: 'La question',
  questionOf: (number) => `Question ${number}`,
  questionText: 'Question',
  answer: (number) => `Réponse ${number}`,
  addAnswer: 'Ajouter une réponse',
  addQuestion: 'Ajouter une question',
  remove: 'Retirer',
  removeAnswerOf: (answer, question) => `Retirer la réponse ${answer} de la question ${question}`,
  removeQuestion: (number) => `Retirer la question ${number}`,
  max: 'Combien de réponses un électeur peut-il choisir ?',
  maxHint: 'Au plus ce nombre.',
  blank: 'Les électeurs peuvent voter blanc à cette question',
  counted: {
    seats: 'Combien de réponses sont élues ?',
    seatsHint:
      'Les électeurs classent les réponses. Un seul siège est attribué par vote alternatif, plusieurs par vote unique transférable.',
    grades: 'Mentions, la meilleure en premier',
    gradesHint: 'Une par ligne. La réponse qui a la meilleure mention médiane l’emporte.',
    usualGrades: ['Excellent', 'Bien', 'Passable', 'Insuffisant'],
    rankRule: 'Classez les réponses, autant que vous voulez.',
    noBlank: 'Les électeurs ne peuvent pas voter blanc à cette question.',
    bestGrade: 'La première mention compte comme la meilleure.',
    gradeRule: (grades) => `Donnez une mention à chaque réponse : ${grades}.`,
    listsRule: 'Choisissez une liste, et au moins un de ses candidats.',
    published:
      'Après le vote, tout le monde peut voir chacun de ces bulletins, sans nom. Quelqu’un pourrait donc exiger un bulletin inhabituel comme preuve. Si des personnes risquent de subir des pressions, posez plutôt une question à choix simple.',
    fewGrades: (number) => `Il faut au moins deux mentions à la question ${number}.`,
  },
  dates: 'Dates',
  ownClocks: (zone) => `Toutes les heures sont celles de l’horloge de cet ordinateur (${zone}).`,
  otherClocks: (town, zone) => `Toutes les heures sont celles de cette ville : ${town} (${zone}).`,
  changeZone: 'Prendre l’heure d’un autre lieu',
  zone: 'Lieu, désigné par la plus grande ville de son fuseau horaire',
  whoVotes: 'Qui vote ?',
  oneList: 'Tous les électeurs sont sur une seule liste, avec un seul résultat',
  severalGroups: 'Plusieurs groupes, chacun avec sa liste et son résultat',
  severalGroupsHint:
    'Par exemple les communes d’une intercommunalité ou les facultés d’une université. Tous répondent aux mêmes questions.',
  groupNames: 'Noms des groupes',
  groupNamesHint: 'Un nom par ligne.',
  opens: 'Début du vote',
  closes: 'Fin du vote',
  date: 'Date',
  time: 'Heure',
  check: 'Continuer',
  saved: 'Tout est enregistré.',
  unsaved:
    'Votre dernière modification n’est pas encore enregistrée. Cliquez sur « Enregistrer ». Si la page ne répond pas, redémarrez le programme.',
  savedByItself:
    'Ce que vous tapez est enregistré sur cet ordinateur. Personne d’autre ne le voit avant que vous le publiiez.',
  warningsHeading: 'Est-ce bien voulu ?',
  warnings: {
    weekend:
      'Le vote commence ou se termine un samedi ou un dimanche. Y aura-t-il quelqu’un au bureau pour aider ?',
    night:
      'Le vote commence ou se termine la nuit. Tout le monde ne comprend pas « minuit » de la même façon ; choisissez plutôt une heure de la journée.',
    'clock-change':
      'On change d’heure entre le début et la fin. Les heures dans les lettres sont justes, mais prévenez les personnes qui vous aident.',
    short: 'Les électeurs ont moins d’un jour pour voter.',
    soon: 'Le vote commence dans moins de dix jours. D’ici là, les responsables doivent signer la liste des électeurs, et les lettres doivent arriver.',
    'letters-late':
      'Le vote commence dans moins de quatre jours. Des lettres envoyées par la poste n’arriveront pas avant.',
  },
  isPublished: 'Ce vote est publié. Personne ne peut plus le changer.',
  wasProofRead: 'Relu par',
  isSending:
    'Ce projet a été envoyé au réseau, et on ne sait pas encore s’il est arrivé. Il ne peut donc pas être modifié maintenant.',
  publishAgain: 'L’envoyer à nouveau',
  rule: (min, max, isBlankAllowed) => {
    const answers = max === 1 ? 'Une réponse' : `${max} réponses`
    const choice =
      min === max ? answers : min === 0 ? `Jusqu’à ${max} réponses` : `De ${min} à ${max} réponses`
    return isBlankAllowed ? `${choice}, ou vote blanc.` : `${choice}.`
  },
  mistakes: {
    name: 'Donnez un nom au vote.',
    questions: 'Ajoutez une question.',
    question: (number) => `La question ${number} n’a pas de texte.`,
    answers: (number) => `Il faut au moins deux réponses à la question ${number}.`,
    answer: (question, answer) =>
      `La réponse ${answer} de la question ${question} est vide. Écrivez-la, ou retirez-la.`,
    sameAnswer: (question, first, second) =>
      `Les réponses ${first} et ${second} de la question ${question} sont identiques. Les électeurs ne pourraient pas les distinguer.`,
    date: {
      opens: 'Choisissez le jour où le vote commence.',
      closes: 'Choisissez le jour où le vote se termine.',
    },
    time: {
      opens: 'Choisissez l’heure à laquelle le vote commence.',
      closes: 'Choisissez l’heure à laquelle le vote se termine.',
    },
    groups: 'Nommez au moins deux groupes, un par ligne.',
    manyGroups: (count, max) => `Cela fait ${count} groupes. Il ne peut pas y en avoir plus de ${max}.`,
    sameGroup: (name) => `Deux groupes s’appellent « ${name} ». Donnez un autre nom à l’un d’eux.`,
    colonInGroup: (name) => `Retirez les deux-points du nom « ${name} ».`,
    past: 'Le vote doit commencer dans le futur.',
    order: 'Le vote doit se terminer après son début.',
    clockChange:
      'On change d’heure à ce moment-là : cette heure n’existe pas, ou existe deux fois. Choisissez une heure quelques heures plus tôt ou plus tard.',
  },
}

export const PUBLISH: Texts['publish'] = {
  title: 'Tout vérifier une dernière fois',
  story: 'Lisez chaque mot comme le ferait un électeur.',
  groups: 'Groupes d’électeurs',
  groupsStory: (count) =>
    `${count} votes seront publiés, un pour chaque groupe. Chacun aura sa liste d’électeurs, ses lettres et son résultat.`,
  proofreader: 'Relu par une deuxième personne',
  proofreaderHint:
    'Le nom de quelqu’un d’autre qui a lu chaque mot ci-dessus. À deux, on trouve plus d’erreurs que seul.',
  opens: 'Début du vote',
  closes: 'Fin du vote',
  registrars: 'Liste des électeurs',
  registrarRule: (needed, all) =>
    all === 1
      ? 'Le responsable de la liste doit la signer.'
      : `Nombre de responsables qui doivent la signer : ${needed} sur ${all}.`,
  change: 'Changer quelque chose',
  forGood: 'Publier définitivement',
  forGoodStory: 'Après cela, personne ne peut plus rien changer : ni un mot, ni une réponse, ni une date.',
  typeName: 'Tapez le nom du vote',
  typeNameHint: (name) => `C’est : ${name}`,
  publish: 'Publier ce vote',
  publishGroups: (count) => `Publier ces ${count} votes`,
  notTried: 'Personne n’a encore essayé la page de vote de ce projet.',
  otherName: 'Ce n’est pas le nom du vote.',
  refused: 'Le réseau refuserait ce projet :',
}
