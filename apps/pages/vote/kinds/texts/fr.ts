/** The texts of rankings, grades, points and lists in French. */
import type { Texts } from './en.ts'

export const TEXTS: Texts = {
  rank: 'Choisissez les réponses dans l’ordre de votre préférence, la meilleure d’abord. Vous n’êtes pas obligé de les classer toutes.',
  order: 'Votre classement pour l’instant',
  orderHow:
    'Pour le changer, utilisez les flèches, ou faites glisser une réponse par son numéro. Pour retirer une réponse, appuyez encore une fois dessus plus haut.',
  up: 'Monter',
  down: 'Descendre',
  ranked: (place, all) => `maintenant numéro ${place} sur ${all}`,
  takenOut: 'n’est plus dans votre classement',
  unranked: (count) => `Réponses que vous n’avez pas classées : ${count}`,
  rankingsPublic:
    'Après le vote, tous les classements sont publiés sans les noms : si quelqu’un vous a demandé un classement inhabituel, il pourrait le reconnaître.',

  grade: 'Donnez une mention à chaque réponse. La première mention compte comme la meilleure.',
  noGrades: 'Donnez une mention à chaque réponse avant de continuer.',
  noGrade: 'Cette réponse n’a pas encore de mention.',
  points: (most) =>
    `Donnez de 0 à ${most} points à chaque réponse. Plus elle a de points, mieux elle est placée.`,
  noPoints: 'Donnez des points à au moins une réponse avant de continuer.',
  approve: 'Choisissez toutes les réponses qui vous conviennent.',
  answersPublic:
    'Après le vote, le contenu de chaque bulletin pour cette question est publié sans les noms : si quelqu’un vous a demandé quelque chose d’inhabituel, il pourrait le reconnaître.',
  secrecy:
    'Cet appareil chiffre vos choix avant de les envoyer. ' +
    'Après le vote, les classements, les mentions et les points de chaque bulletin sont publiés, sans les noms.',

  list: 'Choisissez une liste, puis au moins une personne de cette liste.',
  candidates: 'Personnes de cette liste',
  chooseAll: 'Choisir toute la liste',
  allChosen: 'Toutes les personnes de cette liste sont choisies.',
  otherList:
    'Vous avez choisi une autre liste, donc les personnes choisies sur la première ont été retirées.',
  noList: 'Choisissez une liste avant de continuer.',
  noCandidate: 'Choisissez au moins une personne de votre liste avant de continuer.',
}
