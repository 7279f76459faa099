/** The texts about keys and their copies in Spanish. */
import type { Texts } from '../en.ts'

export const KEYS: Texts['keys'] = {
  title: 'Mis claves',
  story:
    'Con una clave firma lo que hace en su cargo. Es un archivo que está en este ordenador, protegido con una contraseña.',
  offices: { administrator: 'Administración', registrar: 'Responsable de la lista' },
  duties: {
    administrator: 'Decide las preguntas y las fechas de una votación y las publica.',
    registrar:
      'Lleva la lista de votantes, crea sus códigos de votación y firma la lista junto con otros responsables.',
  },
  none: 'No tiene ninguna clave para este cargo.',
  get: 'Obtener una clave',
  getFor: {
    administrator: 'Obtener una clave de administración',
    registrar: 'Obtener una clave de responsable de la lista',
  },
  inOffice: (name) => `Tiene este cargo con el nombre «${name}».`,
  notInOffice: (name) =>
    `La clave de «${name}» está aquí, pero la red todavía no la conoce. Envíe su tarjeta a una institución que mantiene la red:`,
  unknownOffice: (name) =>
    `La clave de «${name}» está aquí. La red no responde ahora, así que no se sabe si la conoce.`,
  card: 'Guardar la tarjeta',
  cardStory: 'La tarjeta es pública. Dice cuál es su clave.',
  message: 'Texto para enviar con la tarjeta',
  messageText: (network, office, name) =>
    `Buenos días:\n\nLe ruego que me inscriba en la red de votación «${network}»:\n\n  cargo: ${office}\n  nombre: ${name}\n\nAdjunto mi tarjeta. La orden para hacerlo es «psephos governance propose join».\n\nUn cordial saludo`,

  new: 'Una clave nueva',
  name: 'Su nombre o el de su oficina, tal como lo verán todos',
  newPassphrase: 'Una contraseña nueva',
  newPassphraseHint:
    'Al menos 8 caracteres; mejor, cuatro o cinco palabras. Anótela y guárdela bajo llave: nadie puede darle otra.',
  again: 'La misma contraseña otra vez',
  create: 'Crear la clave',
  bring: 'Ya tengo una clave',
  file: 'El archivo de la clave',
  fileHint: 'Su nombre suele terminar en .key.',
  filePassphrase: 'Su contraseña',
  filePassphraseHint: 'Si el archivo todavía no tiene ninguna, elija una ahora.',
  take: 'Usar esta clave',

  noName: 'Escriba un nombre de 1 a 64 caracteres.',
  shortPassphrase: 'Una contraseña tiene al menos 8 caracteres.',
  differ: 'Las dos contraseñas son distintas. Escriba las dos de nuevo.',
  noFile: 'Elija el archivo de la clave.',
  wrongPassphrase: 'Esta contraseña no abre la clave, o la clave es de otro cargo.',
  badFile: 'Este archivo no es una clave.',
  strangeKey:
    'Nadie tiene este cargo con esta clave. Elija el archivo de otra clave o cree aquí una nueva. Si la clave se ha inscrito hoy mismo, inténtelo más tarde.',

  nag: 'Una de sus claves está solo en este ordenador. Si el ordenador se estropea, la clave se pierde, y usted ya no puede ejercer su cargo.',
  nagLink: 'Hacer una copia ahora',
  backupTitle: 'Copias de sus claves',
  backupStory:
    'Guarde cada clave en una memoria USB que quede bajo llave, no en este ordenador. Después muestre la copia al programa, que comprueba si está completa.',
  saveKey: {
    administrator: 'Guardar la clave de administración',
    registrar: 'Guardar la clave de responsable de la lista',
  },
  isCopied: 'Hay una copia.',
  notCopied: 'Todavía no hay ninguna copia.',
  copyFile: 'La copia de la memoria USB',
  check: 'Comprobar esta copia',
  badCopy:
    'Este archivo no es igual que ninguna clave de este ordenador. Guarde la clave de nuevo y elija después el archivo guardado.',
  noCopy: 'Elija el archivo de la memoria USB.',
  allCopied: 'Todas sus claves tienen una copia. Guárdela bajo llave, separada de la contraseña.',
}
