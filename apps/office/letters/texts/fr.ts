/** The letters to voters in French. */
import type { LetterTexts } from './en.ts'

export const LETTERS: LetterTexts = {
  plain: `# {election}

{voter}

Début du vote : {opens}
Fin du vote : {closes}

Voici votre code de vote. C’est avec lui que vous votez :

{code} {credential}

# Comment voter

Votez ici : {where}
Scannez l’image, ou tapez le code avec ses tirets. Les majuscules et les minuscules sont différentes. Il ne contient ni zéro, ni O majuscule, ni I majuscule, ni L minuscule.
Votre appareil chiffre votre choix avant de l’envoyer. Vous pouvez voter à nouveau jusqu’à la fin ; c’est votre dernier bulletin qui compte.

# Comment vérifier

Gardez le reçu que vous obtenez. Il prouve que votre bulletin est arrivé, et ne dit pas ce qu’il contient. Avec lui, vous pouvez voir à tout moment si ce bulletin compte encore : au même endroit, ou sur un appareil à vous avec « psephos receipt check ».
Le numéro de cette élection est {uuid}.

# Ne donnez cette lettre à personne

Quiconque a le code peut voter à votre place. Si la lettre était ouverte à son arrivée, ou si un bulletin compte qui n’est pas le vôtre, votez à nouveau et prévenez le service qui a envoyé la lettre.
`,

  withPage: `# {election}

{code}

{voter}

Début du vote : {opens}
Fin du vote : {closes}

Voici votre code de vote. Il est secret, car quiconque l’a peut voter à votre place :

{credential}

# Comment voter

Avec un téléphone : dirigez l’appareil photo vers l’image carrée, et ouvrez la page que le téléphone propose. Votre code de vote y est déjà.

Avec un ordinateur : ouvrez {page} dans un navigateur, et tapez le code de vote imprimé à côté de l’image. \
Les majuscules et les minuscules sont différentes. \
Il ne contient ni zéro, ni O majuscule, ni I majuscule, ni L minuscule. \
Sur un appareil partagé, tapez le code dans une fenêtre privée. \
Un code scanné reste dans l’historique.

Répondez aux questions, et continuez jusqu’à ce que la page dise que vous avez voté. Vous pouvez voter à nouveau jusqu’à la fin ; c’est votre dernier bulletin qui compte.

# Comment vérifier

Gardez le reçu que la page vous donne. Il ne dit pas ce que vous avez choisi. Avec lui, vous pouvez voir à tout moment, sur la même page, si votre bulletin compte.
Le numéro de cette élection est {uuid}.

# Ne donnez cette lettre à personne

Ne dites le code de vote à personne, pas même au service qui a envoyé la lettre. Si la lettre était ouverte à son arrivée, ou si un bulletin compte qui n’est pas le vôtre, votez à nouveau et prévenez ce service.
Si vous avez une question ou ne pouvez pas voter : {contact}
`,

  exchange: `# {election}

{voter}

Cette lettre vaut un code de vote. Échangez-la :

à partir du : {opens}
jusqu’au : {closes}

{code} {credential}

# Comment échanger la lettre

Allez ici : {where}
Scannez l’image, ou tapez le code avec ses tirets. Les majuscules et les minuscules sont différentes. Il ne contient ni zéro, ni O majuscule, ni I majuscule, ni L minuscule.
Votre appareil crée alors son propre code de vote. \
L’expéditeur ne peut pas le relier à votre nom, sauf si les dépositaires l’aident contre les règles. \
Gardez-le : vous voterez avec lui, et vous n’aurez plus besoin de cette lettre.
Après la fin de l’échange, la lettre ne vaut plus rien. Jusque-là, vous pouvez l’échanger à nouveau ; c’est la dernière fois qui compte.

# Ne donnez cette lettre à personne

Quiconque a le code peut échanger la lettre à votre place. Si elle était ouverte à son arrivée, ou si votre appareil dit qu’elle a déjà été échangée, échangez-la à nouveau et prévenez le service qui l’a envoyée.
Si vous avez une question : {contact}
`,
}
