// Customers use the accounts recipe in Chromium. postgres/test_accounts_recipe.py provides the database.
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { DEADLINE, eventually } from '../examples/terminal.mjs'
import { launch } from '../lib/browser.mjs'
import { callOf, ORIGIN, startProject } from './project.mjs'

const DENIED = 'wamp.error.authentication_denied'

/** A browser with its own cookies, and the values that its customer enters. */
class Device {
  constructor(page, form) {
    Object.assign(this, { page, form })
  }

  run(code) {
    return this.page.evaluate(`(async ({ ${Object.keys(this.form)} }) => { ${code} })(${JSON.stringify(this.form)})`)
  }

  attempt(action) {
    return this.run(`return ${callOf(action)}`)
  }

  async submit(action) {
    assert.equal((await this.attempt(action)).error, null)
  }

  async connect() {
    this.session = await this.run(`
      window.app = await ${callOf('connect')}
      await app.subscribe('app.messages.1', () => {})
      window.errors = []
      app.onState(({ error }) => error && errors.push(error.uri))
      return app.state.session`)
  }

  async expectLoggedOut() {
    await this.page.waitForFunction("app.state.status === 'failed'")
    const errors = await this.run('return errors')
    assert.deepEqual([errors[0], errors.at(-1)], ['wamp.close.killed', DENIED])
  }
}

test('the recipe', async t => {
  const { node, terminal } = await startProject(t)
  const browser = await launch()
  t.after(() => browser.close())

  async function open(name, address = ORIGIN) {
    const page = await browser.newPage()
    page.setDefaultTimeout(DEADLINE)
    await page.goto(address)
    return new Device(page, { url: node.url, name, email: `${name}@example.com`, password: 'open sesame', newPassword: 'open barley' })
  }

  async function enter(name, action) {
    const device = await open(name)
    await device.submit(action)
    await device.connect()
    return device
  }

  const bystander = await enter('bystander', 'sign up')
  const copiedTokens = []

  await t.test("a customer with a realm user's name is only a customer, and stays logged in after a deployment", async () => {
    const device = await open('accounts')
    await device.run('await accounts.signUp.email({ id: name, name, email, password })')
    await device.connect()
    const { authid, authrole } = device.session
    assert.match(`${authid} ${authrole}`, /^\w{32} people$/)
    assert.equal(await device.run("return app.call('wamp.session.kill_by_authid', ['x']).catch(error => error.uri)"), 'wamp.error.not_authorized')

    await node.run('apply', '--prune', 'realm.yaml')
    await device.page.reload()
    await device.connect()
    assert.equal(device.session.authid, authid)
  })

  await t.test('a reset ends the logins of all devices, the old password and its own link', async () => {
    const devices = [await enter('ada', 'sign up'), await enter('ada', 'log in')]
    copiedTokens.push(await devices[0].run('return token()'))
    await devices[0].submit('request a reset link')
    const [, link] = await eventually(() => terminal.output.match(/Password reset for ada@example.com: (.*)\n/), () => terminal.output)
    const ada = await open('ada', link)
    await ada.submit('set the new password')

    await Promise.all(devices.map(device => device.expectLoggedOut()))
    assert.equal((await ada.attempt('set the new password')).error.code, 'INVALID_TOKEN')
    assert.equal((await ada.attempt('log in')).error.status, 401)
    ada.form.password = ada.form.newPassword
    await ada.submit('log in')
    await ada.connect()
    assert.equal(ada.session.authid, devices[0].session.authid)
  })

  await t.test('a deletion ends the logins of all devices, and the next owner of the address inherits nothing', async () => {
    const devices = [await enter('bob', 'sign up'), await enter('bob', 'log in')]
    copiedTokens.push(await devices[0].run('return token()'))
    await devices[0].submit('delete the account')

    await Promise.all(devices.map(device => device.expectLoggedOut()))
    assert.equal((await devices[0].attempt('log in')).error.status, 401)
    assert.notEqual((await enter('bob', 'sign up')).session.authid, devices[0].session.authid)
  })

  await t.test('a logout ends one login, and another device outlasts a failing account server', async () => {
    const [phone, laptop] = [await enter('cyd', 'sign up'), await enter('cyd', 'log in')]
    await laptop.page.route('**/get-session', route => route.fulfill({ status: 502 }), { times: 4 })
    await phone.submit('log out')
    await phone.expectLoggedOut()
    await laptop.page.waitForFunction('errors.length > 0 && app.state.session')
  })

  await t.test('copied tokens expire, while another customer keeps their first session', async () => {
    for (const token of copiedTokens) {
      const { iat, exp } = JSON.parse(Buffer.from(token.split('.')[1], 'base64url'))
      assert.equal(exp - iat, 60)
      await eventually(() => Date.now() / 1000 > iat + 90, () => `the token was issued at ${iat}`)
      await assert.rejects(node.connect({ realm: 'app', token }), { uri: DENIED })
    }
    assert.deepEqual(await bystander.run('return [app.state.session, errors]'), [bystander.session, []])
  })
})
