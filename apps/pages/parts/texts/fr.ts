/** The texts that all pages share, in French. */
import type { CommonTexts } from './en.ts'

export const TEXTS: CommonTexts = {
  language: 'Langue',
  help: 'Aide',
  errorTitle: (title) => `Erreur : ${title}`,
  tryAgain: 'Réessayer',
  details: 'Précisions pour le service qui vous aide',
  unknownError:
    'Un problème est survenu sur cette page. Rechargez-la. Si cela ne suffit pas, prenez un autre navigateur ou un autre appareil.',
  errors: {
    'genesis-invalid':
      'Ce site est mal configuré : sa description du réseau est endommagée. Prévenez le service qui gère ce site.',
    'wrong-network':
      'Ceci appartient à un autre réseau de vote que ce site. Comparez l’adresse de cette page avec votre lettre, caractère par caractère. Si elle est identique, appelez le service.',
    'no-peer': 'Aucun serveur ne répond. Vérifiez que cet appareil est connecté à internet, puis réessayez.',
    'untrusted-answer':
      'Les serveurs répondent, mais leurs réponses ne peuvent pas être vérifiées. Réessayez dans quelques minutes. Si cela se reproduit, appelez le service.',
    fork: 'Les institutions qui tiennent ce vote ont signé deux versions contradictoires. Ne vous fiez à rien de ce que montre cette page, et appelez le service.',
    expired:
      'Cet appareil n’a pas vu le réseau depuis longtemps. Ouvrez cette page dans un autre navigateur ou sur un autre appareil.',
    'upgrade-needed':
      'Cette page est trop ancienne pour le réseau. Rechargez-la. Si cela ne suffit pas, appelez le service.',
    rewritten:
      'Des bulletins déjà définitifs manquent dans la liste publiée. Ne vous fiez pas au résultat, et appelez le service.',
    'result-wrong':
      'Le résultat publié ne découle pas des bulletins. Ne vous y fiez pas, et appelez le service.',
    'urn-wrong':
      'Les bulletins comptés ne sont pas ceux que les électeurs ont déposés. Ne vous fiez pas au résultat, et appelez le service.',
    'not-tallied': 'Il n’y a pas encore de résultat. Revenez après la fin du vote.',
    'unknown-election':
      'Ce vote n’existe pas ici. Vérifiez que l’adresse est complète, ou choisissez le vote dans la liste.',
    'not-open': 'Ce vote n’accepte pas de bulletins en ce moment. Regardez quand il commence et se termine.',
    'not-enrolling':
      'On ne peut pas s’inscrire à ce vote en ce moment. Regardez quand l’inscription commence et se termine.',
    'exchange-invalid':
      'Ne vous inscrivez pas : ce vote est mal configuré, et d’autres pourraient voir qui vote. Appelez le service.',
    'desk-failed': 'Le serveur où l’on s’inscrit ne répond pas. Réessayez dans quelques minutes.',
    'unknown-credential':
      'Ce code de vote n’est pas dans la liste des électeurs. Comparez-le avec votre lettre, groupe par groupe : les majuscules et les minuscules sont différentes.',
    'struck-off':
      'Vous avez voté sur papier, donc aucun bulletin électronique de votre part ne compte. Si vous n’avez pas voté sur papier, appelez tout de suite le service.',
    'answers-invalid':
      'Vos choix ne correspondent pas aux questions. Revenez aux questions et choisissez à nouveau.',
    refused: 'Les serveurs n’acceptent pas ceci. Réessayez. Si cela se reproduit, appelez le service.',
    'not-final-in-time': 'On ne sait pas encore si votre bulletin est arrivé. Regardez à nouveau.',
    'earlier-not-final':
      'Un bulletin précédent est encore en route, donc le nouveau n’a pas été envoyé. Réessayez dans une minute.',
    'receipt-malformed':
      'Ce reçu n’est pas complet. Choisissez le fichier que vous avez enregistré en votant, ou copiez tout le texte.',
    'bad-proof':
      'Ce reçu est faux : ses preuves ne sont pas valables. Prenez le fichier que vous avez enregistré en votant. Si c’est déjà celui-là, appelez le service.',
    'no-quorum':
      'Ce reçu est faux : les institutions qui tiennent ce vote ne l’ont pas signé. Prenez le fichier que vous avez enregistré en votant. Si c’est déjà celui-là, appelez le service.',
    'store-damaged':
      'Ce que ce navigateur a enregistré pour cette page est endommagé. Effacez les données de ce site dans les réglages du navigateur, puis rechargez la page.',
    'store-in-use': 'Cette page est ouverte dans une autre fenêtre. Fermez l’autre, puis réessayez.',
    'store-failed':
      'Ce navigateur ne peut pas enregistrer ce dont la page a besoin. Libérez de la place sur cet appareil, ou prenez un autre navigateur.',
    closed: 'La connexion a été fermée. Rechargez cette page.',
  },
}
