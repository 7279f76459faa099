/** The texts of the preview and of the trial run in French. */
import type { Texts } from '../en.ts'

export const TRIAL: Texts['trial'] = {
  mark: 'Essai. Rien ne compte ici.',
  preview: 'Ce que verront les électeurs',
  previewStory: 'Cette page suit ce que vous écrivez. Essayez-la : rien ne quitte cet ordinateur.',
  needsScript: 'La page de vote a besoin de JavaScript, qui est désactivé dans ce navigateur.',
  noResults: 'Un essai n’a pas de résultat',
  noResultsStory: 'C’est ici que les électeurs trouveront la participation et le résultat.',

  title: 'Essayer le vote',
  story: 'Lisez la lettre ci-dessous, puis votez avec, comme le feront vos électeurs.',
  storyOfKeys:
    'Votez comme le feront vos électeurs. Ils se connectent quelques jours avant, donc cet essai commence avec une clé sur l’appareil.',
  voteWithKey: 'Voter avec cette clé',
  storyOfOthers:
    'Demandez aussi à un ou une collègue d’essayer, sans votre aide. Le code de vote est faux : rien ne quitte cet ordinateur, et aucun bulletin n’est créé.',
  letterStory:
    'Vous pouvez aussi cliquer sur l’image carrée de la lettre. Un téléphone ne peut pas l’ouvrir, car la page n’existe que sur votre ordinateur.',
  vote: 'Voter avec cette lettre',
  print: 'Ouvrir la lettre pour l’imprimer',
  letter: 'La lettre à un électeur',
  voter: 'Camille Exemple',
  after: 'Tout s’est-il bien passé ?',
  done: 'Oui, l’essai est terminé',
  change: 'Non, changer le projet',
}
