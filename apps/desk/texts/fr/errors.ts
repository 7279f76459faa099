/** What went wrong, then what to do, in French. */
import type { Texts } from '../en.ts'

export const ERRORS: Texts['errors'] = {
  unknown:
    'Il s’est passé quelque chose d’inattendu. Rien n’est perdu. Réessayez ; si cela se reproduit, appelez la personne qui vous aide.',

  'id-taken':
    'Un autre administrateur a publié une élection sous l’identifiant de votre projet. ' +
    'Cette élection n’est pas la vôtre. Prévenez les opérateurs du réseau et commencez une nouvelle élection.',
  'passphrase-wrong':
    'Ce n’est pas le mot de passe de la clé. Tapez-le à nouveau ; les majuscules et les minuscules sont différentes.',
  'passphrase-missing': 'Tapez le mot de passe de votre clé.',
  'key-exposed':
    'D’autres utilisateurs de cet ordinateur peuvent lire le fichier de votre clé. La personne qui vous aide doit corriger ses droits d’accès.',
  'key-invalid': 'Le fichier de votre clé est endommagé. Prenez la copie que vous avez mise en lieu sûr.',
  'key-missing': 'Le fichier de votre clé manque. Prenez la copie que vous avez mise en lieu sûr.',

  'no-peer':
    'Le réseau ne répond pas. Rien n’a été modifié. Vérifiez que cet ordinateur est connecté à internet, puis réessayez.',
  'untrusted-answer':
    'Le réseau répond, mais ses réponses ne peuvent pas être vérifiées. Rien n’a été modifié. Réessayez dans quelques minutes.',
  busy: 'Le réseau est trop occupé. Rien n’a été modifié. Réessayez dans quelques minutes.',
  fork: 'Les institutions qui tiennent le registre ont signé deux versions contradictoires. Arrêtez tout travail avec ce réseau, et appelez toutes les institutions.',
  'upgrade-needed': 'Ce programme est trop ancien pour le réseau. Installez la dernière version de psephos.',
  'not-final-in-time':
    'On ne sait pas encore si le réseau a accepté ceci. Regardez à nouveau dans une minute. Vous pouvez réessayer sans risque.',
  interrupted: 'Le programme a été fermé avant la fin. Réessayez.',

  'evidence-invalid':
    'Ce fichier est endommagé, ou il concerne un autre vote. Demandez-en un nouveau à ce service d’inscription.',
  'evidence-older':
    'Vous avez déjà apporté un fichier plus récent de ce service d’inscription. Le plus récent reste valable.',
  'count-failed':
    'Les fichiers n’ont pas pu être comptés ensemble. Les détails les nomment. ' +
    'Demandez aux autres signataires quel fichier est incorrect, retirez-le et réessayez.',
  'count-changed':
    'La liste des personnes inscrites ou les remarques à son sujet ont changé. ' +
    'Rien n’a été signé. Vérifiez à nouveau cette page.',
  'terms-differ':
    'Les services d’inscription ont des réglages différents, par exemple d’autres dates, donc leurs fichiers ne vont pas ensemble. Prévenez les personnes qui les gèrent.',
  'column-missing':
    'Il manque à votre liste des électeurs une colonne qui sert à reconnaître les personnes, par exemple l’adresse e-mail. Apportez une liste qui l’a.',
  'roll-differs':
    'La liste publiée ne correspond pas à la vôtre : elle a un autre nombre d’électeurs ou de voix. Rien n’a été signé. Appelez le responsable de la liste qui l’a publiée.',
  'people-differ':
    'La liste publiée ne correspond pas à la vôtre : elle contient d’autres personnes ou d’autres nombres de voix. ' +
    'Rien n’a été signé. Appelez le responsable de la liste qui l’a publiée.',
  'register-unproven':
    'Ce registre n’a pas de sceau valable. N’importe quel responsable a donc pu l’inventer. ' +
    'Rien n’a été signé ni gardé. Demandez à chaque autre responsable qui a créé les codes de vote. ' +
    'Obtenez le registre de ce responsable, et choisissez de nouveau les deux fichiers.',
  'register-secret':
    'Ce fichier contient les codes secrets des électeurs. Toute personne qui l’a peut voter à leur place. ' +
    'Rien n’a été signé. Supprimez-le, prévenez l’autre responsable et demandez register.csv.',
  'register-unfit':
    'Ce registre ne correspond pas à cette liste de codes de vote. ' +
    'Rien n’a été signé. Redemandez les deux fichiers à l’autre responsable.',
  'roll-unknown':
    'Ce fichier n’est pas la liste qui a été publiée. Rien n’a été signé. Redemandez le fichier à l’autre responsable de la liste.',
  'roll-invalid':
    'Ce fichier n’est pas une liste de codes de vote. Redemandez-le à l’autre responsable de la liste.',
  'credentials-invalid':
    'Ce fichier n’est pas une liste de codes de vote. Redemandez-le à l’autre responsable de la liste.',
  'roll-exists': 'Les responsables ont accepté une autre liste entre-temps. Regardez les tâches de ce vote.',
  refused: 'Le réseau n’accepte plus ceci. Regardez les tâches de ce vote.',
  'wrong-phase': 'Le réseau n’accepte plus ceci. Regardez les tâches de ce vote.',

  'file-unwritable':
    'Un fichier n’a pas pu être enregistré, donc rien n’a été modifié. Assurez-vous qu’il reste de la place sur le disque et que vous avez le droit d’écrire dans le dossier, puis réessayez.',
  'file-not-found':
    'Il manque un fichier dans le dossier de ce programme. Après un vote, les fichiers sur les électeurs sont supprimés. Si vous ne l’avez pas supprimé, reprenez-le dans une sauvegarde.',
  'file-exists': 'C’est déjà fait, peut-être dans une autre fenêtre.',
  'file-too-large': 'Ce fichier est trop grand. Vérifiez que c’est le bon.',
  'desk-damaged':
    'Un fichier du programme est endommagé, ou une version plus récente de psephos l’a écrit. Prenez la dernière sauvegarde du dossier, ou installez la version plus récente.',
}
