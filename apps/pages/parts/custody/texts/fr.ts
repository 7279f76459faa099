/** The texts that say who can decrypt, in French. */
import type { CustodyTexts } from '../../../../../client/custody/index.ts'

export const TEXTS: CustodyTexts = {
  title: 'Qui peut déchiffrer les bulletins ?',
  outside: (name) => `dépositaire extérieur « ${name} »`,
  former: (name) => `ancien dépositaire ${name}`,
  alone: (name) => `Un dépositaire a la clé entière et pourrait, seul, lire chaque bulletin : ${name}.`,
  eachAlone: (names) =>
    `Chacun de ces dépositaires a la clé entière et pourrait, seul, lire chaque bulletin : ${names}.`,
  outsideSuffice:
    'Les dépositaires extérieurs peuvent déchiffrer sans aucun autre. ' +
    'Une seule personne pourrait détenir toutes leurs clés et lire chaque bulletin.',
  all: (names) => `Ces dépositaires ne peuvent déchiffrer qu’ensemble : ${names}.`,
  any: (needed, all, names) =>
    `Il suffit de ${needed} de ces ${all} dépositaires pour déchiffrer : ${names}.`,
  both: (mandatory, needed, all, names) =>
    `Pour déchiffrer, il faut ${mandatory}, et ${needed} de ces ${all} dépositaires : ${names}.`,
  together: 'S’ils enfreignaient les règles ensemble, ils pourraient lire chaque bulletin.',
  leftOut: (names) =>
    'Si les électeurs s’inscrivent ou échangent leur lettre, cette étape a sa propre clé. ' +
    `Les dépositaires écartés de la clé des bulletins peuvent en détenir une part : ${names}.`,
  someOutside:
    'Les dépositaires extérieurs ne sont pas ceux du réseau. ' +
    'L’administrateur a choisi leurs noms, et le réseau ne sait pas qui détient leurs clés.',
  revealed:
    'Si une seule personne vote, ou si tous votent de même, le résultat suffit à montrer ce qu’ils ont voté.',
  oneRegistrar: (names) =>
    'Un seul responsable de la liste peut décider qui figure sur la liste, ' +
    `qui est réputé avoir voté sur papier, et des totaux des bulletins papier : ${names}.`,
  claimedAdministrator: (name) =>
    `Le vote appelle son administrateur « ${name} ». Le réseau n’a pas confirmé ce nom.`,
  claimedAuthority: (name, registrars) =>
    `Selon le vote, « ${name} » crée les codes de vote. ` +
    `Le réseau ne l’a pas confirmé. Les responsables de la liste sont : ${registrars}.`,
}
