/** The texts about the letters to voters in French. */
import type { Texts } from '../en.ts'

const letters = (count: number): string =>
  count < 2 ? `${count} lettre trouvée` : `${count} lettres trouvées`

export const LETTERS: Texts['letters'] = {
  title: 'Lettres aux électeurs',
  ofOthers: 'Les lettres viennent du responsable de la liste qui a créé les codes de vote.',
  settings:
    'Les lettres apportent à chaque électeur son code de vote. Indiquez d’abord ce qui doit figurer dans toutes.',
  language: 'Langue des lettres',
  languageHint: 'Les e-mails et les textes pour votre site web seront d’abord proposés dans cette langue.',
  page: 'Où l’on vote',
  pageHint: 'L’adresse de votre page de vote. L’image carrée de chaque lettre l’ouvre.',
  contact: 'Le service qui aide les électeurs',
  contactHint: 'Par exemple « Mairie, 01 99 00 12 34, du lundi au vendredi de 8 h à 16 h ».',
  make: 'Créer les lettres',
  noPage: 'Tapez l’adresse de votre page de vote.',

  story:
    'Ouvrez chaque paquet et imprimez-le avec la commande d’impression de votre navigateur, sans en-tête ni pied de page, sur une imprimante de votre bureau. Fermez ensuite la fenêtre. Quiconque lit une lettre peut voter avec.',
  private: 'CONFIDENTIEL : imprimez ces lettres, puis fermez cette fenêtre',
  privateStory:
    'Quiconque les lit peut voter à la place de ces électeurs. Chaque lettre a sa propre page. Cet avis n’est pas imprimé.',
  batch: (from, upTo) => (from === upTo ? `Lettre ${from}` : `Lettres ${from} à ${upTo}`),
  notPrinted: 'Pas encore imprimées.',
  isPrinted: 'Imprimées.',
  printed: 'Je les ai imprimées',
  undo: 'Finalement pas imprimées',

  again: 'Réimprimer une lettre',
  againStory:
    'Si une lettre s’est perdue, imprimez-la à nouveau. Elle a le même code. Assurez-vous d’abord que c’est bien cette personne qui la demande.',
  name: 'Nom de l’électeur',
  find: 'Chercher',
  noName: 'Tapez une partie du nom.',
  found: (count) => `${letters(count)}.`,
  foundMany: (count, shown) =>
    `${letters(count)}. Voici les ${shown} premières ; pour voir les autres, tapez une plus grande partie du nom.`,
  change: 'Changer ce qui figure dans toutes les lettres',
}
