/** The texts that all pages share, in Spanish. */
import type { CommonTexts } from './en.ts'

export const TEXTS: CommonTexts = {
  language: 'Idioma',
  help: 'Ayuda',
  errorTitle: (title) => `Error: ${title}`,
  tryAgain: 'Intentar de nuevo',
  details: 'Detalles para la oficina que le ayuda',
  unknownError:
    'Algo ha fallado en esta página. Vuelva a cargarla. Si eso no basta, use otro navegador u otro dispositivo.',
  errors: {
    'genesis-invalid':
      'Este sitio no está bien configurado: su descripción de la red está dañada. Avise a la oficina que mantiene este sitio.',
    'wrong-network':
      'Esto pertenece a una red de votación distinta de la de este sitio. Compare la dirección de esta página con su carta, letra por letra. Si es la misma, llame a la oficina.',
    'no-peer':
      'Ningún servidor responde. Compruebe que este dispositivo está conectado a internet e inténtelo de nuevo.',
    'untrusted-answer':
      'Los servidores responden, pero sus respuestas no se pueden comprobar. Inténtelo de nuevo dentro de unos minutos. Si vuelve a ocurrir, llame a la oficina.',
    fork: 'Las instituciones que custodian esta votación han firmado dos versiones que se contradicen. No se fíe de nada de lo que muestra esta página y llame a la oficina.',
    expired:
      'Este dispositivo lleva mucho tiempo sin ver la red. Abra esta página en otro navegador o en otro dispositivo.',
    'upgrade-needed':
      'Esta página es demasiado antigua para la red. Vuelva a cargarla. Si eso no basta, llame a la oficina.',
    rewritten:
      'En la lista publicada faltan papeletas que ya eran definitivas. No se fíe del resultado y llame a la oficina.',
    'result-wrong':
      'El resultado publicado no se deduce de las papeletas. No se fíe de él y llame a la oficina.',
    'urn-wrong':
      'Las papeletas contadas no son las que emitieron los votantes. No se fíe del resultado y llame a la oficina.',
    'not-tallied': 'Todavía no hay resultado. Vuelva después del final de la votación.',
    'unknown-election':
      'Esa votación no existe aquí. Compruebe que la dirección está completa o elija la votación en la lista.',
    'not-open': 'Esta votación no admite papeletas ahora. Mire cuándo empieza y cuándo termina.',
    'not-enrolling':
      'Ahora no es posible inscribirse en esta votación. Mire cuándo empieza y cuándo termina la inscripción.',
    'exchange-invalid':
      'No se inscriba: esta votación está mal configurada, y otros podrían ver quién vota. Llame a la oficina.',
    'desk-failed': 'El servidor de inscripción no responde. Inténtelo de nuevo dentro de unos minutos.',
    'unknown-credential':
      'Este código de votación no está en la lista de votantes. Compárelo con su carta, grupo por grupo: las mayúsculas y las minúsculas son distintas.',
    'struck-off':
      'Usted ha votado en papel, así que ninguna papeleta electrónica suya cuenta. Si no ha votado en papel, llame enseguida a la oficina.',
    'answers-invalid':
      'Lo que ha elegido no corresponde a las preguntas. Vuelva a las preguntas y elija de nuevo.',
    refused: 'Los servidores no lo aceptan. Inténtelo de nuevo. Si vuelve a ocurrir, llame a la oficina.',
    'not-final-in-time': 'Todavía no se sabe si su papeleta ha llegado. Vuelva a mirar.',
    'earlier-not-final':
      'Una papeleta suya anterior todavía está en camino, así que la nueva no se ha enviado. Inténtelo de nuevo dentro de un minuto.',
    'receipt-malformed':
      'Este recibo no está completo. Elija el archivo que guardó al votar o copie todo el texto.',
    'bad-proof':
      'Este recibo es falso: sus pruebas no son válidas. Use el archivo que guardó al votar. Si ya es ese, llame a la oficina.',
    'no-quorum':
      'Este recibo es falso: las instituciones que custodian esta votación no lo han firmado. Use el archivo que guardó al votar. Si ya es ese, llame a la oficina.',
    'store-damaged':
      'Lo que este navegador ha guardado para esta página está dañado. Borre los datos de este sitio en los ajustes del navegador y vuelva a cargar la página.',
    'store-in-use': 'Esta página está abierta en otra ventana. Cierre la otra e inténtelo de nuevo.',
    'store-failed':
      'Este navegador no puede guardar lo que la página necesita. Libere espacio en este dispositivo o use otro navegador.',
    closed: 'La conexión se ha cerrado. Vuelva a cargar esta página.',
  },
}
