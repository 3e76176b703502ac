const PREFIX = 'sds_'
const ALPHABET = '0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz'
const RANDOM_CHARS = 22
const CHECKSUM_CHARS = 6

/** Returns a random password that the router checks in microseconds, and exempts from lock-outs. */
export function generateDeviceSecret(): string {
  let body = PREFIX
  while (body.length < PREFIX.length + RANDOM_CHARS) {
    const [random = 0] = crypto.getRandomValues(new Uint8Array(1))
    body += ALPHABET.charAt(random % 64) // 62 and 63 add nothing, which keeps all characters equally likely.
  }
  return body + checksum(body)
}

/** Returns the CRC-32 in base 62, with the least significant digit first. */
function checksum(body: string): string {
  const crc = crc32(body)
  const digit = (index: number) => Math.floor(crc / ALPHABET.length ** index) % ALPHABET.length
  return Array.from({ length: CHECKSUM_CHARS }, (_, index) => ALPHABET.charAt(digit(index))).join('')
}

function crc32(ascii: string): number {
  let crc = ~0
  for (const character of ascii) {
    crc ^= character.charCodeAt(0)
    for (let bit = 0; bit < 8; bit++) {
      crc = (crc >>> 1) ^ (crc & 1 ? 0xedb88320 : 0)
    }
  }
  return ~crc >>> 0
}
