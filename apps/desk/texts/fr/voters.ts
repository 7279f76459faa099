/** The texts about the list of voters, their codes and the signatures, in French. */
import type { Texts } from '../en.ts'

const voters = (count: number): string => (count < 2 ? `${count} électeur` : `${count} électeurs`)

export const VOTERS: Texts['voters'] = {
  title: 'Liste des électeurs',
  story: 'Apportez la liste telle que vous l’avez. Le programme vous montre d’abord ce qu’il en a compris.',
  file: 'Le fichier de la liste',
  fileHint: 'Un tableau d’Excel ou d’un autre programme : .xlsx, .ods, .csv.',
  pasted: 'Ou collez la liste ici',
  pastedHint: 'Sélectionnez les cellules dans votre tableau, copiez-les, puis collez-les ici.',
  nothing: 'Choisissez un fichier, ou collez la liste.',

  isRight: 'Est-ce correct ?',
  count: 'Électeurs',
  votes: 'Voix',
  sheet: 'Feuille',
  leftOut: 'Lignes sans électeur',
  line: (number) => `Ligne ${number} :`,
  added: 'Nouveaux depuis la dernière liste',
  removed: 'Plus sur la liste',
  changed: 'Avec un autre nombre de voix',
  name: 'Nom',
  id: 'Numéro',
  email: 'E-mail',
  spelling: (names) => `Ces noms sont-ils bien écrits ? ${names}`,
  take: (count) => `Reprendre ${voters(count)}`,
  other: 'Prendre plutôt un autre fichier',
  questions: {
    encoding:
      'On ne peut pas savoir comment les noms de ce fichier sont écrits. Choisissez la bonne orthographe :',
    sheet: 'Ce classeur a plusieurs feuilles. Laquelle est la liste des électeurs ?',
    nameColumn: 'Quelle colonne contient les noms ?',
    weightColumn:
      'Une colonne contient des nombres. Si ce sont des nombres de voix, choisissez cette colonne ; sinon, choisissez celle des noms.',
    hiddenRows:
      'Des lignes sont masquées dans ce fichier, peut-être par un filtre. Ces personnes sont-elles aussi des électeurs ?',
  },
  wrong:
    'Il faut d’abord corriger quelque chose dans ce fichier. Corrigez-le dans votre tableau, enregistrez-le, et apportez-le à nouveau.',
  faults: {
    'name-missing': (line) => `Ligne ${line} : le nom manque.`,
    'votes-unclear': (line, name) =>
      `Ligne ${line} : le nombre de voix de « ${name} » manque, ou n’est pas un nombre entier.`,
    'cell-unclear': (line, name) =>
      `Ligne ${line} : une cellule de « ${name} » ne peut pas être juste. Des lettres ou des chiffres se sont peut-être perdus.`,
    twice: (lines, name) =>
      `« ${name} » figure deux fois, aux lignes ${lines}. Supprimez une ligne, ou donnez aux deux lignes des numéros ou des adresses e-mail différents.`,
  },

  isWrong: 'Le programme a mal compris quelque chose',
  guess: 'Le programme décide',
  nameColumn: 'Colonne des noms',
  weightColumn: 'Colonne des nombres de voix',
  spelled: 'Quelle est la bonne orthographe ?',
  hiddenRows: 'Lignes masquées',
  keep: 'Ce sont des électeurs',
  skip: 'Les laisser de côté',
  read: 'Relire la liste',

  taken: (count) => `Nombre d’électeurs sur la liste : ${count}.`,
  replace: 'Apporter une liste plus récente',
  isFixed: 'Ces électeurs ont leur code de vote, donc la liste ne peut plus changer.',
}

export const CODES: Texts['codes'] = {
  title: 'Codes de vote',
  story: (count) =>
    `Le programme crée un code de vote secret pour chaque électeur (${count} en tout). Puis il publie une liste sans aucun nom, et la signe avec votre clé.`,
  secret:
    'Quiconque a un code peut voter avec. Les codes restent sur cet ordinateur jusqu’à ce que vous les supprimiez. Verrouillez l’écran quand vous vous absentez.',
  make: (count) =>
    count < 2 ? `Créer ${count} code et publier la liste` : `Créer ${count} codes et publier la liste`,
  goOn: 'Continuer à publier la liste',
  done: 'Les codes sont créés, et la liste est publiée et signée.',
  ofOthers: 'Un autre responsable de la liste crée les codes.',
  forOthers:
    'Les autres responsables ont besoin de ce fichier pour comparer la liste. Il est public et ne contient aucun nom.',
  saveRoll: 'Enregistrer le fichier pour les autres responsables',
  registerStory:
    'Il leur faut aussi le registre, pour comparer les personnes. ' +
    'Il contient des noms mais aucun code de vote, et il révèle qui a voté. ' +
    'Ne le donnez qu’aux autres responsables, et pas par e-mail ordinaire.',
  saveRegister: 'Enregistrer le registre',
  replaces:
    'Cette liste remplace la précédente. Le programme crée de nouveaux codes de vote. ' +
    'Il garde les anciens jusqu’à l’acceptation d’une liste. ' +
    'Les autres responsables ont besoin des nouveaux fichiers et doivent signer de nouveau.',
}

export const COMPARE: Texts['compare'] = {
  title: 'Comparer la liste des électeurs et la signer',
  story: (publisher, count) =>
    `${publisher} a publié une liste de codes de vote. ` +
    `Le programme compare son registre avec votre propre liste (électeurs : ${count}) : ` +
    'chaque personne, et son nombre de voix. Il ne signe que si les deux concordent. ' +
    'Il conserve le registre pour vérifier plus tard les électeurs qui votent sur papier.',
  keepStory:
    'Les responsables ont accepté la liste. ' +
    'Jusqu’au début du vote, vous pouvez encore comparer son registre avec votre propre liste. ' +
    'Le programme conserve alors le registre pour vérifier les électeurs qui votent sur papier.',
  limits: 'Ce que cette comparaison ne peut pas montrer',
  limitsStory: 'Le responsable qui a créé les codes de vote peut encore :',
  limitsList: [
    'voter à la place de personnes qui ne votent pas. ' +
      'Cela se voit si l’une d’elles demande si un bulletin est arrivé à son nom.',
    'envoyer un code faux, ou aucun code. Cela se voit quand ces personnes ne peuvent pas voter. ' +
      'Prenez donc leurs réclamations au sérieux.',
    'associer des codes aux mauvais noms dans le registre. ' +
      'Cela se voit si une personne apprend qu’elle a voté sur papier alors que c’est faux.',
  ],
  withdraws: 'Vous avez déjà signé une autre liste. Si vous signez celle-ci, elle la remplace.',
  twoLists: (publisher) =>
    `Vous aussi, vous avez publié une liste de codes, et une seule peut compter. Appelez ${publisher} et mettez-vous d’accord sur une liste. Si c’est l’autre, signez-la ici ; vos propres codes ne valent alors plus rien.`,
  listFirst: 'Pour comparer, il vous faut votre propre liste des électeurs, tirée du même registre.',
  file: 'Le fichier de l’autre responsable de la liste',
  fileHint: 'Il s’appelle roll.json. Demandez-le si vous ne l’avez pas.',
  noFile: 'Choisissez le fichier que l’autre responsable vous a envoyé.',
  register: 'Le registre',
  registerHint: 'Il s’appelle register.csv. Il dit à qui appartient chaque code. Gardez-le donc secret.',
  noRegister: 'Choisissez le registre. Sans lui, le programme ne peut pas comparer les personnes.',
  trustQuestion:
    'Si le registre n’a pas de sceau : ' +
    'tous les autres responsables confirment-ils que son expéditeur a créé les codes ?',
  trust: 'Oui, j’ai demandé à chacun',
  noTrust: 'Non, n’accepter qu’un registre avec un sceau',
  strangers: 'Absents de votre liste, ou en double',
  missing: 'Sur votre liste, mais sans code',
  ownCodes: 'Si cette liste est fausse, créez vous-même les codes de vote',
  notNeeded: 'Vous n’avez rien à signer ici.',
  keep: 'Comparer et conserver le registre',
  sign: 'Comparer et signer',
  done: 'Vous avez signé la liste.',
}
