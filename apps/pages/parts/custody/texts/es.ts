/** The texts that say who can decrypt, in Spanish. */
import type { CustodyTexts } from '../../../../../client/custody/index.ts'

export const TEXTS: CustodyTexts = {
  title: '¿Quién puede descifrar las papeletas?',
  outside: (name) => `custodio externo «${name}»`,
  former: (name) => `antiguo custodio ${name}`,
  alone: (name) => `Un custodio tiene la clave entera y podría leer por sí solo cada papeleta: ${name}.`,
  eachAlone: (names) =>
    `Cada uno de estos custodios tiene la clave entera y podría leer por sí solo cada papeleta: ${names}.`,
  outsideSuffice:
    'Los custodios externos pueden descifrar sin ningún otro. ' +
    'Una sola persona podría tener todas sus claves y leer cada papeleta.',
  all: (names) => `Estos custodios solo pueden descifrar juntos: ${names}.`,
  any: (needed, all, names) => `Bastan ${needed} de estos ${all} custodios para descifrar: ${names}.`,
  both: (mandatory, needed, all, names) =>
    `Para descifrar hacen falta ${mandatory}, y ${needed} de estos ${all} custodios: ${names}.`,
  together: 'Si incumplieran las reglas juntos, podrían leer cada papeleta.',
  leftOut: (names) =>
    'Si los votantes se inscriben o canjean cartas, ese paso tiene su propia clave. ' +
    `Los custodios excluidos de la clave de las papeletas pueden tener una parte de ella: ${names}.`,
  someOutside:
    'Los custodios externos no son los de la red. ' +
    'El administrador eligió sus nombres, y la red no sabe quién tiene sus claves.',
  revealed: 'Si vota una sola persona, o todas votan igual, el propio resultado muestra lo que han votado.',
  oneRegistrar: (names) =>
    'Un solo responsable de la lista puede decidir quién está en la lista, ' +
    `quién consta como votante en papel y los totales de las papeletas en papel: ${names}.`,
  claimedAdministrator: (name) =>
    `La votación llama a su administrador «${name}». La red no ha confirmado este nombre.`,
  claimedAuthority: (name, registrars) =>
    `Según la votación, «${name}» crea los códigos de votación. ` +
    `La red no lo ha confirmado. Los responsables de la lista son: ${registrars}.`,
}
