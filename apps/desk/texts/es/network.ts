/** The texts about the network of the desk in Spanish. */
import type { Texts } from '../en.ts'

export const NETWORK: Texts['network'] = {
  title: 'Su red de votación',
  welcome:
    'Le damos la bienvenida. Primero, el programa tiene que encontrar la red que guarda sus votaciones.',
  address: 'Dirección de la página para votar',
  addressHint: 'La página en la que se vota, por ejemplo votar.villanueva.example.',
  orFile: 'O un archivo: el archivo fundacional de la red',
  orFileHint: 'Elíjalo si su red todavía no tiene una página para votar.',
  id: 'Identificador de la red, copiado del papel',
  idHint:
    'Dieciséis grupos de cuatro caracteres, que usted recibió en papel o por teléfono cuando se fundó la red. No los copie de un sitio web: sirven para comprobar que el sitio web es el correcto.',
  find: 'Conectar',

  nothingChosen: 'Escriba la dirección de la página para votar o elija el archivo fundacional.',
  noId: 'Escriba el identificador de la red.',
  idLength: (count) =>
    `El identificador de una red tiene 64 caracteres, del 0 al 9 y de la a a la f; este tiene ${count}.`,
  otherNetwork: (group) =>
    `Esta no es la red de su papel: el grupo ${group} es distinto. Compare primero con el papel lo que ha escrito. Si está bien, no use esta dirección y llame a la institución que se la dio.`,
  genesisInvalid:
    'Este no es el archivo fundacional de una red, o se ha modificado. Pida el archivo original.',
  siteErrors: {
    'page-invalid':
      'El programa no puede usar esta dirección. Tiene que empezar por https, como https://votar.villanueva.example.',
    'site-invalid':
      'Esta dirección responde, pero no es una página para votar de psephos. Compárela con una carta a los votantes.',
    'site-unreachable':
      'Esta dirección no responde. Compruebe que está bien escrita y que este ordenador está conectado a internet.',
  },

  name: 'Nombre',
  idName: 'Identificador de la red',
  validators: 'Instituciones que llevan el registro',
  registrars: 'Responsables de la lista',
  administrators: 'Administración',
  peers: 'El programa pregunta a',
  peersOfGenesis: 'las propias instituciones',
  reachable: (time) => `La red responde. Hora de su último bloque: ${time}.`,
  silent: 'La red no responde ahora. Puede seguir con todo lo que se hace sin la red.',
  silentSince: (time) =>
    `La red ya no responde. Última respuesta: ${time}. Puede seguir con todo lo que se hace sin la red.`,
  answersAgain: 'La red vuelve a responder.',
  otherStory:
    'Una carpeta de trabajo pertenece a una sola red. Para otra red, abra «psephos desk» con otra carpeta.',

  oldRules: (version) => `Esta red usa reglas antiguas (versión ${version})`,
  untilUpgraded: 'Hasta que se actualice la red:',
  risks: {
    decryption:
      'Un solo custodio de la clave de las papeletas puede falsear el descifrado. ' +
      'Podría elegir el resultado de una clasificación, ' +
      'hacer fracasar el intercambio de los códigos o bloquear un resultado.',
    replays:
      'Cualquiera puede volver a enviar mensajes firmados antiguos. Esto puede anular una lista de votantes, ' +
      'retrasar el recuento o repetir una propuesta antigua de las instituciones.',
    paperTotals:
      'Un solo responsable de la lista puede anular los totales ' +
      'de votos en papel que los responsables habían acordado.',
    limits:
      'Los límites del número de votaciones y papeletas solo funcionan si todas las instituciones los respetan.',
  },
  askForUpgrade: (version) =>
    'Pida a las instituciones que llevan el registro que actualicen la ' +
    `red a la versión ${version} antes de que empiece su próxima votación.`,
}
