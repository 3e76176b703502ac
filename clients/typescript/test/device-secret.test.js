import assert from 'node:assert/strict'
import { test } from 'node:test'
import { generateDeviceSecret } from '../dist/index.js'

test("a device secret has the checksum of the manual's example", (t) => {
  const alphabet = '0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz'
  const random = [62, 255, ...[...'Example0Example0Exampl'].map((character) => alphabet.indexOf(character))]
  t.mock.method(crypto, 'getRandomValues', () => Uint8Array.of(random.shift()))
  assert.equal(generateDeviceSecret(), 'sds_Example0Example0ExamplMYodI3')
})

test('device secrets differ, and use the whole alphabet', () => {
  const secrets = Array.from({ length: 200 }, generateDeviceSecret)
  assert.ok(secrets.every((secret) => /^sds_[0-9A-Za-z]{28}$/.test(secret)))
  assert.equal(new Set(secrets).size, 200)
  assert.equal(new Set(secrets.flatMap((secret) => [...secret.slice(4, 26)])).size, 62)
})
