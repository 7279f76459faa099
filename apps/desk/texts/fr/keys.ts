/** The texts about keys and their copies in French. */
import type { Texts } from '../en.ts'

export const KEYS: Texts['keys'] = {
  title: 'Mes clés',
  story:
    'Avec une clé, vous signez ce que vous faites dans une fonction. C’est un fichier sur cet ordinateur, protégé par un mot de passe.',
  offices: { administrator: 'Administration', registrar: 'Responsable de la liste' },
  duties: {
    administrator: 'L’administration décide des questions et des dates d’un vote, et les publie.',
    registrar:
      'Un responsable de la liste tient la liste des électeurs, crée leurs codes de vote, et signe la liste avec d’autres responsables.',
  },
  none: 'Vous n’avez pas de clé pour cette fonction.',
  get: 'Obtenir une clé',
  getFor: {
    administrator: 'Obtenir une clé pour l’administration',
    registrar: 'Obtenir une clé de responsable de la liste',
  },
  inOffice: (name) => `Vous exercez cette fonction sous le nom « ${name} ».`,
  notInOffice: (name) =>
    `La clé de « ${name} » est ici, mais le réseau ne la connaît pas encore. Envoyez sa carte à une institution qui gère le réseau :`,
  unknownOffice: (name) =>
    `La clé de « ${name} » est ici. Le réseau ne répond pas en ce moment, donc on ne peut pas savoir s’il la connaît.`,
  card: 'Enregistrer la carte',
  cardStory: 'La carte est publique. Elle indique quelle clé est la vôtre.',
  message: 'Texte à envoyer avec la carte',
  messageText: (network, office, name) =>
    `Bonjour,\n\nMerci de m’inscrire dans le réseau de vote « ${network} » :\n\n  fonction : ${office}\n  nom : ${name}\n\nMa carte est jointe. La commande pour cela est « psephos governance propose join ».\n\nCordialement`,

  new: 'Une nouvelle clé',
  name: 'Votre nom ou celui de votre service, tel que tout le monde le verra',
  newPassphrase: 'Un nouveau mot de passe',
  newPassphraseHint:
    'Au moins 8 caractères ; mieux encore, quatre ou cinq mots. Notez-le et mettez-le sous clé : personne ne peut le remplacer.',
  again: 'Le même mot de passe encore une fois',
  create: 'Créer la clé',
  bring: 'J’ai déjà une clé',
  file: 'Le fichier de la clé',
  fileHint: 'Son nom se termine en général par .key.',
  filePassphrase: 'Mot de passe du fichier',
  filePassphraseHint: 'Si le fichier n’en a pas encore, choisissez-en un maintenant.',
  take: 'Prendre cette clé',

  noName: 'Tapez un nom de 1 à 64 caractères.',
  shortPassphrase: 'Un mot de passe a au moins 8 caractères.',
  differ: 'Les deux mots de passe sont différents. Tapez-les à nouveau tous les deux.',
  noFile: 'Choisissez le fichier de la clé.',
  wrongPassphrase: 'Ce mot de passe n’ouvre pas la clé, ou la clé est celle d’une autre fonction.',
  badFile: 'Ce fichier n’est pas une clé.',
  strangeKey:
    'Personne n’exerce cette fonction avec cette clé. Choisissez le fichier d’une autre clé, ou créez-en une nouvelle ici. Si la clé n’a été inscrite qu’aujourd’hui, réessayez plus tard.',

  nag: 'Une de vos clés n’existe que sur cet ordinateur. S’il tombe en panne, vous perdez votre fonction.',
  nagLink: 'Faire une copie maintenant',
  backupTitle: 'Copies de vos clés',
  backupStory:
    'Enregistrez chaque clé sur une clé USB que vous gardez en lieu sûr, et non sur cet ordinateur. Montrez ensuite la copie au programme, qui vérifie qu’elle est complète.',
  saveKey: {
    administrator: 'Enregistrer la clé de l’administration',
    registrar: 'Enregistrer la clé de responsable de la liste',
  },
  isCopied: 'Il existe une copie.',
  notCopied: 'Pas encore de copie.',
  copyFile: 'La copie sur la clé USB',
  check: 'Vérifier cette copie',
  badCopy:
    'Ce fichier n’est identique à aucune clé de cet ordinateur. Enregistrez la clé à nouveau, puis choisissez le fichier enregistré.',
  noCopy: 'Choisissez le fichier sur la clé USB.',
  allCopied: 'Toutes vos clés ont une copie. Gardez-la sous clé, à part du mot de passe.',
}
