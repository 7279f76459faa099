/** The texts about the network of the desk in French. */
import type { Texts } from '../en.ts'

export const NETWORK: Texts['network'] = {
  title: 'Votre réseau de vote',
  welcome: 'Bienvenue. Le programme doit d’abord trouver le réseau qui conserve vos votes.',
  address: 'Adresse de la page de vote',
  addressHint: 'La page où les électeurs votent, par exemple vote.mairie.example.',
  orFile: 'Ou un fichier : le fichier fondateur du réseau',
  orFileHint: 'Choisissez-le si votre réseau n’a pas encore de page de vote.',
  id: 'Identifiant du réseau, sur papier',
  idHint:
    'Seize groupes de quatre caractères, que vous avez reçus sur papier ou par téléphone à la fondation du réseau. Ne les copiez pas depuis un site web : c’est grâce à eux que l’on sait si le site est le bon.',
  find: 'Connecter',

  nothingChosen: 'Tapez l’adresse de la page de vote, ou choisissez le fichier fondateur.',
  noId: 'Tapez l’identifiant du réseau.',
  idLength: (count) =>
    `L’identifiant d’un réseau a 64 caractères, de 0 à 9 et de a à f ; celui-ci en a ${count}.`,
  otherNetwork: (group) =>
    `Ce n’est pas le réseau indiqué sur votre papier : le groupe ${group} est différent. Comparez d’abord ce que vous avez tapé avec le papier. Si c’est identique, n’utilisez pas cette adresse, et appelez l’institution qui vous l’a donnée.`,
  genesisInvalid:
    'Ce n’est pas le fichier fondateur d’un réseau, ou il a été modifié. Demandez le fichier d’origine.',
  siteErrors: {
    'page-invalid':
      'Le programme ne peut pas utiliser cette adresse. Elle doit commencer par https et ressembler à https://vote.mairie.example.',
    'site-invalid':
      'Cette adresse répond, mais ce n’est pas une page de vote de psephos. Comparez-la avec une lettre aux électeurs.',
    'site-unreachable':
      'Cette adresse ne répond pas. Vérifiez son orthographe, et que cet ordinateur est connecté à internet.',
  },

  name: 'Nom',
  idName: 'Identifiant du réseau',
  validators: 'Institutions qui tiennent le registre',
  registrars: 'Responsables de la liste',
  administrators: 'Administration',
  peers: 'Le programme interroge',
  peersOfGenesis: 'les institutions elles-mêmes',
  reachable: (time) => `Le réseau répond. Heure de son dernier bloc : ${time}.`,
  silent: 'Le réseau ne répond pas en ce moment. Vous pouvez continuer tout ce qui se fait sans lui.',
  silentSince: (time) =>
    `Le réseau ne répond plus. Dernière réponse : ${time}. Vous pouvez continuer tout ce qui se fait sans lui.`,
  answersAgain: 'Le réseau répond de nouveau.',
  otherStory:
    'Un dossier de travail appartient à un seul réseau. Pour un autre réseau, lancez « psephos desk » avec un autre dossier.',

  oldRules: (version) => `Ce réseau applique d’anciennes règles (version ${version})`,
  untilUpgraded: 'Tant que le réseau n’est pas mis à jour :',
  risks: {
    decryption:
      'Un seul détenteur de la clé des bulletins peut falsifier le déchiffrement. ' +
      'Il pourrait choisir le résultat d’un classement, faire échouer l’échange des codes ou bloquer un résultat.',
    replays:
      'N’importe qui peut renvoyer d’anciens messages signés. Cela peut annuler une liste des électeurs, ' +
      'retarder le dépouillement ou répéter une ancienne proposition des institutions.',
    paperTotals:
      'Un seul responsable de la liste peut annuler des totaux de ' +
      'bulletins papier sur lesquels les responsables s’étaient accordés.',
    limits:
      'Les limites du nombre de votes et de bulletins ne valent que si chaque institution les respecte.',
  },
  askForUpgrade: (version) =>
    'Demandez aux institutions qui tiennent le registre de passer le réseau ' +
    `à la version ${version} avant l’ouverture de votre prochain vote.`,
}
