/** The texts for voters who log in to enrol, in French. */
import type { Texts } from './en.ts'

export const TEXTS: Texts = {
  asking: 'La page demande si vous devez vous inscrire.',
  away: 'Les serveurs d’inscription ne répondent pas, donc vous ne pouvez pas vous inscrire maintenant.',
  awayHelp:
    'Réessayez dans quelques minutes. Si cela n’aide pas, appelez le service avant la fin des inscriptions.',
  opensAt: (time) => `Vous pourrez vous inscrire à partir du ${time}.`,
  until: (time) => `Inscrivez-vous jusqu’au ${time}.`,
  why: 'Pour ce vote, vous n’avez pas besoin de lettre. Connectez-vous une fois, et cet appareil crée votre clé. Quand le vote commence, vous votez avec la clé et sans connexion.',
  hidden:
    'Les responsables de la liste ne peuvent pas voir si vous votez, sauf si plusieurs dépositaires les aident en enfreignant les règles. Avant le début du vote, les clés de tous les électeurs sont mélangées, si bien qu’aucune clé ne peut être reliée à un nom.',
  seen: 'Les responsables de la liste peuvent voir si vous votez, parce qu’ils savent à qui est la clé. Ils ne peuvent pas voir ce que vous choisissez.',
  remains: 'Que pourraient encore apprendre d’autres personnes ?',
  remainsLogIn:
    'Le service où vous vous connectez apprend que vous vous inscrivez. Les responsables de la liste se fient à ce qu’il dit de votre identité.',
  remainsAddress:
    'Une institution qui vous voit vous inscrire, et voit plus tard arriver votre bulletin, pourrait comparer les adresses internet. Pour l’éviter, votez depuis un autre réseau que celui de votre inscription, par exemple avec les données mobiles.',
  remainsPage:
    'Les responsables de cette page pourraient la modifier pour qu’elle transmette votre clé. Si vous ne leur faites pas confiance, utilisez la page d’une autre institution.',
  provider: 'Vous vous connectez ici',
  contact: 'Aide pour la connexion',
  logIn: 'Se connecter',
  notStored:
    'Ce navigateur n’enregistre rien et perdrait votre clé. Quittez la fenêtre privée, ou prenez un autre navigateur.',
  unfinished: 'Votre inscription n’est pas terminée',
  unfinishedHelp:
    'La page a été fermée avant que votre inscription n’arrive. Connectez-vous encore une fois.',
  lostDevice: 'Avez-vous perdu l’appareil avec votre clé ?',
  lostDeviceHelp:
    'Connectez-vous encore une fois sur celui-ci. Votre dernière connexion compte, et la clé de l’appareil perdu n’est plus valable.',
  over: 'Les inscriptions sont terminées.',
  overHelp:
    'Si vous vous êtes inscrit, vous pourrez voter dès le début du vote : avec l’appareil sur lequel vous vous êtes connecté, ou avec la clé que vous avez enregistrée.',
  overLost:
    'Si vous ne vous êtes pas inscrit, ou si vous avez perdu votre clé, appelez le service et demandez si vous pouvez voter sur papier. Personne ne peut vous donner une nouvelle clé.',

  entering: 'Votre inscription est en cours',
  entryUnderWay: 'Votre inscription est en route. Ne fermez pas encore cette page.',
  refused: 'Votre inscription n’a pas abouti',
  refusals: {
    'not-open':
      'Les inscriptions n’ont pas encore commencé, ou elles sont terminées. Regardez sur la première page quand elles commencent et se terminent.',
    'not-logged-in': 'Vous n’avez pas terminé la connexion. Connectez-vous encore une fois.',
    'not-on-list':
      'Parmi les personnes qui peuvent voter, personne n’a les données de votre connexion. Si vous avez le droit de voter, appelez le service avant la fin des inscriptions.',
    'several-on-list':
      'Plusieurs personnes qui peuvent voter ont les données de votre connexion. Appelez le service avant la fin des inscriptions, pour qu’il établisse qui vous êtes.',
    'newer-entry':
      'Vous vous êtes inscrit depuis sur un autre appareil, et c’est la clé de cet autre appareil qui compte. Votez avec lui. Si vous préférez voter ici, connectez-vous encore une fois. Si vous ne vous êtes inscrit nulle part ailleurs, appelez tout de suite le service.',
    'log-in-used':
      'Quelqu’un a utilisé la même connexion une deuxième fois. Une autre inscription à votre nom ' +
      'compte peut-être, et quelqu’un d’autre pourrait s’en servir pour voter. ' +
      'Connectez-vous encore une fois ou appelez le service.',
    'token-invalid': 'La connexion a expiré ou concerne autre chose. Connectez-vous encore une fois.',
    'ticket-invalid':
      'Le serveur d’inscription ne peut pas utiliser ce que cet appareil a créé. Rechargez la page, puis connectez-vous encore une fois. Si cela n’aide pas, prenez un autre appareil.',
    'other-election':
      'Ce serveur d’inscription est pour un autre vote. Appelez le service : cette page est mal configurée.',
    malformed:
      'Le serveur d’inscription ne comprend pas cette page. Rechargez la page, puis connectez-vous encore une fois. Si cela n’aide pas, appelez le service.',
    'provider-down':
      'Le site où vous vous connectez ne répond pas. Réessayez dans quelques minutes. S’il ne répond toujours pas peu avant la fin des inscriptions, appelez le service.',
    busy: 'Le serveur d’inscription a trop à faire. Réessayez dans quelques minutes.',
    unreachable:
      'Aucun serveur d’inscription ne répond. Vérifiez que cet appareil est connecté à internet, puis réessayez. Ne fermez pas cette page d’ici là, sinon vous devrez vous connecter encore une fois.',
    'receipt-invalid':
      'Un serveur d’inscription a répondu, mais son reçu est faux. Ne vous y fiez pas : connectez-vous encore une fois, et si cela se reproduit, appelez le service.',
    unconfirmed:
      'Votre inscription n’a pas reçu assez de confirmations, elle risque donc de ne pas compter. ' +
      'Connectez-vous encore une fois depuis la première page. ' +
      'Si cela se reproduit, réessayez plus tard ou appelez le service. ' +
      'Gardez les données de ce navigateur. Si l’inscription compte, vous pourrez voter ici.',
    lost: 'Ce navigateur n’a plus la clé pour laquelle vous vous êtes connecté. Connectez-vous encore une fois, dans le même navigateur et pas dans une fenêtre privée.',
  },
  tryAgain: 'Réessayer',
  enrolled: 'Votre inscription est faite',
  enrolledHelp: (time) => `Vous pourrez voter à partir du ${time}, sur cet appareil et sans connexion.`,
  enrolledAs: 'Votre inscription est au nom de',
  votes: 'Nombre de voix',
  otherName:
    'Si ce n’est pas vous, quelqu’un d’autre a peut-être votre voix. Ne votez pas avec cette clé. ' +
    'Inscrivez-vous de nouveau et appelez le service.',
  nameUnconfirmed:
    'Il n’y a pas assez de confirmations que cette clé est à votre nom. ' +
    'Par précaution, inscrivez-vous de nouveau. Si ce message revient, appelez le service.',
  enrolAgain: 'S’inscrire de nouveau',
  somebodyEnrolled: 'Quelqu’un s’est inscrit sur cet appareil.',
  ifYou: (time) =>
    `Si c’était vous, vous pourrez voter à partir du ${time}, sur cet appareil et sans connexion.`,
  notYou: 'Si ce n’était pas vous',
  notYouHelp:
    'Vous devez vous inscrire vous-même. ' +
    'Utilisez un autre appareil, ou demandez d’abord à l’autre personne d’enregistrer ou d’imprimer sa clé. ' +
    'Supprimez ensuite la clé et inscrivez-vous ici.',
  onlyCopy:
    'C’est peut-être le seul exemplaire de la clé. ' +
    'Si vous la supprimez, l’autre personne ne pourra voter ici que si elle se réinscrit à temps.',
  deviceKey: 'La clé sur cet appareil',
  lookLater:
    'Ouvrez à nouveau cette page peu avant. Elle vous dira si vous êtes dans la liste des électeurs.',

  key: 'Votre clé',
  keyHere: 'Ce navigateur garde votre clé. Toute personne qui a la clé peut voter à votre place.',
  keyElsewhere:
    'Gardez-la aussi à un autre endroit. Si vous perdez cet appareil après la fin des inscriptions, personne ne peut vous donner une nouvelle clé.',
  saveKey: 'Enregistrer la clé dans un fichier',
  printKey: 'Imprimer la clé',
  keyFile: 'clé',
  move: 'Utiliser la clé sur un autre appareil',
  moveHelp:
    'Quand le vote a commencé, scannez ce code avec la caméra de l’autre appareil. Ne le montrez à personne d’autre.',
  paperHelp:
    'Pour voter, scannez ce code, ou ouvrez l’adresse et tapez le code de vote. Gardez ce papier secret.',
  address: 'Adresse',
  code: 'Code de vote',
  shared: 'D’autres personnes utilisent-elles cet appareil ?',
  removeHelp:
    'Dans ce cas, enregistrez ou imprimez votre clé, puis supprimez-la ici. Sans le fichier ou le papier, vous ne pourrez plus voter ensuite. La personne suivante pourra aussi s’inscrire ici.',
  remove: 'Supprimer la clé de cet appareil',
  removed: 'La clé a été supprimée de cet appareil.',
  showKey: 'Voir ma clé',

  haveLetter: 'Avez-vous une lettre ?',
  letterFrom: (time) => `Vous pouvez échanger votre lettre à partir du ${time}.`,
  letterUntil: (time) => `Échangez votre lettre jusqu’au ${time}.`,
  letterWhy:
    'En échange de votre lettre, vous recevez une clé, avec laquelle vous voterez quand le vote commencera. ' +
    'C’est cet appareil qui crée la clé : ' +
    'le service qui a envoyé la lettre ne peut donc pas la relier à votre nom, ' +
    'sauf si les dépositaires l’aident contre les règles.',
  exchange: 'Échanger ma lettre',
  exchanging: 'Votre lettre est en cours d’échange',
  exchangingHelp: 'Cela peut prendre une minute. Ne fermez pas encore cette page.',
  notExchanged: 'Votre lettre n’est peut-être pas encore échangée',
  exchangeAgain:
    'La page a été fermée avant la réponse du réseau. Échangez la lettre à nouveau : c’est la dernière fois qui compte.',
  letterDone: (time) =>
    `Vous n’avez plus besoin de la lettre pour voter. Mais si vous perdez la clé, échangez la lettre à nouveau : c’est la dernière fois qui compte. C’est possible jusqu’au ${time}.`,
  letterBefore:
    'Quelqu’un avait déjà échangé cette lettre. Maintenant, seule votre nouvelle clé compte. Si ce n’était pas vous, appelez le service.',
  letterOver: 'Les lettres ne peuvent plus être échangées.',
  letterOverHelp:
    'Si vous avez échangé votre lettre, votez avec la clé reçue en échange : sur le même appareil, ou avec le fichier ou le papier sur lequel vous l’avez gardée. Sinon, appelez le service et demandez si vous pouvez voter sur papier.',
  letterVoid:
    'Le mélange des clés a été abandonné, votre lettre n’est donc plus valable. Appelez le service.',
  letterVoidKey:
    'Le mélange des clés a été abandonné, personne ne peut donc voter avec elles. Si vous pouvez échanger votre lettre à nouveau ci-dessous, faites-le. Sinon, appelez le service.',
  letterOther:
    'Si vous avez échangé la lettre sur un autre appareil depuis, c’est la clé de cet appareil qui compte. Votez là-bas.',

  lookingUp: 'La page regarde si vous êtes dans la liste des électeurs.',
  onRoll: 'Vous êtes dans la liste des électeurs.',
  notOnRoll: 'Vous n’êtes pas dans la liste des électeurs',
  complain:
    'Faites une réclamation maintenant : enregistrez votre reçu et envoyez-le au service. Il prouve que vous vous êtes inscrit, et il ne contient pas votre clé.',
  notOnRollOther:
    'Si vous vous êtes connecté depuis sur un autre appareil, c’est la clé de cet autre appareil qui compte. Votez avec lui.',
  earlierKey:
    'La dernière clé de ce navigateur n’est pas dans la liste des électeurs, mais une clé précédente y est',
  earlierKeyHelp:
    'La clé précédente peut appartenir à une autre personne qui a utilisé ce navigateur. ' +
    'Utilisez-la seulement si vous avez essayé plusieurs fois ici, et personne d’autre. ' +
    'Sinon, appelez le service.',
  foundKey:
    'La connexion pour cette clé n’a pas abouti. La clé peut donc figurer sous un autre nom. ' +
    'Si la page n’a pas affiché votre nom, appelez le service avant de voter.',
  useEarlierKey: 'La clé précédente est la mienne',
  notEarlierKey: 'Si la clé précédente n’est pas la vôtre',
  saveReceipt: 'Enregistrer le reçu',
  receiptFile: 'inscription',
  void: 'Votre inscription n’est plus valable',
  voidHelp:
    'Le mélange des clés a été abandonné, donc personne ne peut voter avec elles. Si vous pouvez encore vous connecter ci-dessous, inscrivez-vous à nouveau. Sinon, appelez le service.',
  struckOff:
    'Vous avez voté sur papier, ou vous avez rendu votre clé pour le faire. Vous ne pouvez pas voter ici.',

  ready: 'Votre clé est sur cet appareil. Il ne vous faut rien d’autre.',
  bring:
    'Il vous faut votre code de vote. Il est dans votre lettre ou, si vous vous êtes inscrit avec une connexion, dans le fichier ou sur le papier avec votre clé.',
  useFile: 'Prendre le code dans le fichier de la clé',
  keyField: 'Le fichier que vous avez enregistré en vous inscrivant',
  noKey: 'Ce fichier n’a pas de clé pour ce vote.',
  useless: 'La clé sur cet appareil ne sert plus.',

  paper: 'Voter plutôt sur papier',
  paperWhy:
    'S’il y a des bureaux de vote, vous pouvez y rendre votre clé et recevoir un bulletin papier. Ensuite, personne ne peut plus voter avec la clé, et un bulletin déposé avec elle ne compte plus.',
  station: 'Nom ou numéro du bureau de vote',
  stationHint: 'Le bureau de vote vous dit comment l’écrire.',
  giveStation: 'Tapez le nom ou le numéro du bureau de vote.',
  makeCode: 'Afficher le code',
  paperCode: 'Votre code pour le bureau de vote',
  paperCodeHelp:
    'Montrez ce code au bureau de vote, et nulle part ailleurs. Vous recevez un bulletin papier dès que le bureau de vote a pris le code.',
  paperCodeNot:
    'Avec ce code, vous rendez votre clé. Il ne montre pas votre clé, et personne ne peut voter avec lui.',
}
