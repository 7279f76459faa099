/** The texts about codes with which voters on paper give up their credential, in French. */
import type { PAPER_CODES as English } from '../en/paper-codes.ts'

export const PAPER_CODES: typeof English = {
  title: 'Prendre le code du téléphone d’un électeur',
  story:
    'Une personne inscrite par une connexion peut rendre sa clé et voter sur papier. Son téléphone affiche un code pour votre bureau de vote. Scannez-le dans le champ.',
  station: 'Nom ou numéro de votre bureau de vote',
  stationHint: 'Donnez-le aux électeurs avec la même écriture : leur téléphone le demande.',
  code: 'Le code',
  codeHint: 'Il commence par psephos:paper.',
  take: 'Prendre le code',
  taken: 'Pointage fait :',
  voter: (code) => `Électeur avec le code ${code}`,
  weight: (votes) =>
    `Nombre de voix pour ce code : ${votes}. ` +
    'Donnez un bulletin papier pour ce nombre seulement, même si l’électeur ou une liste indique un autre nombre.',
  ballotThen: 'Donnez ensuite le bulletin papier. Rayez tous ces électeurs avant la fin du vote.',
  noStation: 'Tapez le nom ou le numéro de votre bureau de vote.',
  noCode: 'Ce n’est pas le code d’un électeur sur papier. Scannez-le encore une fois.',
  wrong:
    'Ce code est endommagé, ou il est pour un autre vote ou un autre bureau de vote. Comparez le nom du bureau sur le téléphone, et faites créer un nouveau code. Ne donnez pas encore de bulletin.',
  again: 'Ce code a déjà été pris. Ne donnez pas de deuxième bulletin.',
  notOnRoll: 'Ce code n’appartient à personne qui puisse voter ici. Ne donnez pas de bulletin.',
  oneDesk:
    'Ne prenez des codes que si chaque bulletin papier de ce vote est pointé à ce poste avant d’être remis. ' +
    'Ce poste ne voit pas les pointages des autres postes. Avec plusieurs bureaux de vote, ' +
    'ou avec le vote par correspondance, un électeur pourrait recevoir un bulletin dans chacun. ' +
    'Si le poste ne sait pas à qui est un code, il prend soit des codes, soit des noms. ' +
    'Après le premier code, les électeurs sans code ne peuvent alors plus voter sur papier.',
  onlyQuestion: 'Ce poste est-il le seul où les électeurs reçoivent un bulletin papier ?',
  only: 'Oui, c’est le seul',
  notOnly: 'Non, ou je ne sais pas',
  noCodes:
    'Ne prenez pas de codes. ' +
    'Pointez les électeurs par leur nom, et inscrivez chaque électeur sur la liste d’un seul bureau de vote.',
  afterNames:
    'Des électeurs ont été pointés par leur nom, et cette personne pourrait en faire partie. ' +
    'Ne donnez pas de bulletin pour ce code. Demandez-lui son nom.',
  afterCodes:
    'Des électeurs ont été pointés avec un code, et cette personne pourrait en faire partie. ' +
    'Ne donnez pas de bulletin sans code. Si des bulletins ont déjà été remis sur présentation d’un nom, ' +
    'pointez ces électeurs avec une liste, et prévenez les organisateurs du vote.',
}
