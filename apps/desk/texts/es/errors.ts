/** What went wrong, then what to do, in Spanish. */
import type { Texts } from '../en.ts'

export const ERRORS: Texts['errors'] = {
  unknown:
    'Ha ocurrido algo inesperado. No se ha perdido nada. Inténtelo de nuevo; si vuelve a ocurrir, llame a la persona que le ayuda.',

  'id-taken':
    'Otro administrador ha publicado una elección con el identificador de su borrador. ' +
    'Esa elección no es la suya. Avise a los operadores de la red y empiece una elección nueva.',
  'passphrase-wrong':
    'Esta no es la contraseña de la clave. Escríbala de nuevo; las mayúsculas y las minúsculas son distintas.',
  'passphrase-missing': 'Escriba la contraseña de su clave.',
  'key-exposed':
    'Otros usuarios de este ordenador pueden leer el archivo de su clave. La persona que le ayuda tiene que corregir los permisos del archivo.',
  'key-invalid': 'El archivo de su clave está dañado. Use la copia que ha guardado bajo llave.',
  'key-missing': 'Falta el archivo de su clave. Use la copia que ha guardado bajo llave.',

  'no-peer':
    'La red no responde. No se ha cambiado nada. Compruebe que este ordenador está conectado a internet e inténtelo de nuevo.',
  'untrusted-answer':
    'La red responde, pero sus respuestas no se pueden comprobar. No se ha cambiado nada. Inténtelo de nuevo dentro de unos minutos.',
  busy: 'La red está demasiado ocupada. No se ha cambiado nada. Inténtelo de nuevo dentro de unos minutos.',
  fork: 'Las instituciones que llevan el registro han firmado dos versiones que se contradicen. Deje de trabajar con esta red y llame a todas las instituciones.',
  'upgrade-needed':
    'Este programa es demasiado antiguo para la red. Instale la versión más reciente de psephos.',
  'not-final-in-time':
    'Todavía no se sabe si la red lo ha aceptado. Vuelva a mirar dentro de un minuto. Puede intentarlo de nuevo sin peligro.',
  interrupted: 'El programa se cerró antes de terminar esto. Inténtelo de nuevo.',

  'evidence-invalid':
    'Este archivo está dañado o es de otra votación. Pida uno nuevo a ese servicio de inscripción.',
  'evidence-older':
    'Ya ha incorporado un archivo más reciente de este servicio de inscripción. Sigue valiendo el más reciente.',
  'count-failed':
    'No se han podido contar juntos los archivos. Los detalles indican cuáles son. ' +
    'Pregunte a los demás firmantes qué archivo es incorrecto, quítelo y vuelva a intentarlo.',
  'count-changed':
    'La lista de personas inscritas o los avisos sobre ella han cambiado. ' +
    'No se ha firmado nada. Revise de nuevo esta página.',
  'terms-differ':
    'Los servicios de inscripción tienen ajustes diferentes, por ejemplo otras fechas, así que sus archivos no encajan. Avise a quienes los gestionan.',
  'column-missing':
    'A su lista de votantes le falta una columna con la que se reconoce a las personas, por ejemplo la dirección de correo electrónico. Incorpore una lista que la tenga.',
  'roll-differs':
    'La lista publicada no coincide con la suya: tiene otro número de votantes u otros números de votos. No se ha firmado nada. Llame al responsable de la lista que la ha publicado.',
  'people-differ':
    'La lista publicada no coincide con la suya: tiene otras personas u otros números de votos. ' +
    'No se ha firmado nada. Llame al responsable de la lista que la ha publicado.',
  'register-unproven':
    'Este registro no tiene un sello válido, así que cualquier responsable pudo inventarlo. ' +
    'No se ha firmado ni guardado nada. ' +
    'Pregunte a cada uno de los demás responsables quién creó los códigos de votación. ' +
    'Pida el registro a ese responsable y elija de nuevo los dos archivos.',
  'register-secret':
    'Este archivo contiene los códigos secretos de los votantes. Quien lo tenga puede votar en su lugar. ' +
    'No se ha firmado nada. Bórrelo, avise al otro responsable y pida register.csv.',
  'register-unfit':
    'Este registro no corresponde a esta lista de códigos de votación. ' +
    'No se ha firmado nada. Pida de nuevo los dos archivos al otro responsable.',
  'roll-unknown':
    'Este archivo no es la lista que se publicó. No se ha firmado nada. Pida de nuevo el archivo al otro responsable de la lista.',
  'roll-invalid':
    'Este archivo no es una lista de códigos de votación. Pida de nuevo el archivo al otro responsable de la lista.',
  'credentials-invalid':
    'Este archivo no es una lista de códigos de votación. Pida de nuevo el archivo al otro responsable de la lista.',
  'roll-exists':
    'Entretanto, los responsables de la lista han aceptado otra lista. Mire las tareas de esta votación.',
  refused: 'La red ya no acepta esto. Mire las tareas de esta votación.',
  'wrong-phase': 'La red ya no acepta esto. Mire las tareas de esta votación.',

  'file-unwritable':
    'No se ha podido guardar un archivo, así que no se ha cambiado nada. Compruebe que queda sitio en el disco y que se puede escribir en la carpeta, e inténtelo de nuevo.',
  'file-not-found':
    'Falta un archivo en la carpeta de este programa. Después de una votación se borran los archivos sobre los votantes. Si usted no lo ha borrado, recupérelo de una copia de seguridad.',
  'file-exists': 'Esto ya se ha hecho, quizá en otra ventana.',
  'file-too-large': 'Este archivo es demasiado grande. Compruebe que es el correcto.',
  'desk-damaged':
    'Un archivo del programa está dañado, o lo ha escrito una versión más reciente de psephos. Recupere la última copia de seguridad de la carpeta o instale la versión más reciente.',
}
