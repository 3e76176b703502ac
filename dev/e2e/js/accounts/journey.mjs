// What the customers of a project with accounts do, in development and in production.
import assert from 'node:assert/strict'
import { setTimeout as sleep } from 'node:timers/promises'
import { PASSWORD, Shopper } from './shopper.mjs'

/** Longer than a token lives. */
const OUTAGE = 75_000
const NEW_PASSWORD = 'open barley'

/**
 * `site.resetLink(email)` waits for a reset link. `site.servers` maps names to functions that stop a server,
 * and return a function that starts it again. `site.insert(text)` adds a message with SQL.
 */
export async function followCustomers(t, site) {
  const [ann, bob] = [await Shopper.open(site, 'Ann'), await Shopper.open(site, 'Bob')]
  const list = ['Ann Hello']

  async function refuses(shopper, picture, button, fields, expected) {
    assert.match(await shopper.submit(button, fields), expected)
    await shopper.picture(picture)
  }

  await t.test('two customers sign up, and see the same list', async () => {
    await ann.seesLoginForm()
    await ann.picture('log in')
    await ann.signUp()
    await ann.mustStayLoggedIn()
    await ann.post('Hello')

    await bob.click('Create an account')
    await bob.picture('sign up')
    await refuses(bob, 'short password', 'Sign up', { Name: 'Bob', Email: ann.email, Password: 'short' }, /at least 8/)
    await refuses(bob, 'common password', 'Sign up', { Password: 'password' }, /too common/)
    await refuses(bob, 'taken address', 'Sign up', { Password: PASSWORD }, /already has an account/)
    await refuses(bob, 'bad address', 'Sign up', { Email: 'bob@example' }, /email address/)
    await refuses(bob, 'blank name', 'Sign up', { Name: ' ', Email: bob.email }, /enter a name/)
    await refuses(bob, 'long password', 'Sign up', { Name: 'Bob', Password: 'x'.repeat(129) }, /up to 128/)
    await bob.click('Back to the login')
    await bob.signUp()
    await bob.post('<b>Hi</b>')
    for (const each of [ann, bob]) await each.seesList(['Bob <b>Hi</b>', 'Ann Hello'])
    await ann.sees('Online: 2')
    await ann.picture('messages')
  })

  await t.test('a password reset logs out the other browser, and its link works once', async () => {
    const phone = await Shopper.open(site, 'Bob')
    await refuses(phone, 'wrong password', 'Log in', { Email: bob.email, Password: 'wrong one' }, /is wrong/)
    await phone.click('Forgot your password?')
    await phone.picture('forgot')
    assert.equal(await phone.submit('Send a link', { Email: bob.email }), undefined)
    await phone.sees('we have mailed it a link')
    await phone.picture('sent')

    const link = await site.resetLink(bob.email)
    const late = await Shopper.open(site, 'Bob', link)
    await phone.page.goto(link)
    await phone.sees('New password')
    await phone.picture('new password')
    assert.equal(await phone.submit('Set the password', { Password: NEW_PASSWORD }), undefined)
    // Without the account server's call to the router, this would take until the token expires.
    await bob.page.getByRole('heading', { name: 'Log in' }).waitFor({ timeout: 20_000 })
    await phone.sees('Your password has changed')
    await phone.picture('changed')

    await refuses(late, 'used link', 'Set the password', { Password: 'another one' }, /has been used/)
    await late.page.goto(link)
    await late.sees('has been used')
    await late.picture('expired link')
    await late.page.close()

    assert.match(await bob.logIn(), /is wrong/)
    for (const each of [bob, phone]) assert.equal(await each.logIn(NEW_PASSWORD), undefined)
    await phone.sees('Online:')
    await phone.click('Log out Bob')
    await phone.seesLoginForm()
    await phone.page.close()
  })

  await t.test('a tab follows the login in another tab, and never offers to delete the previous account', async () => {
    const browser = await site.browser.newContext({ ignoreHTTPSErrors: true })
    const [first, second] = [await Shopper.open({ ...site, browser }, 'Ann'), await Shopper.open({ ...site, browser }, 'Bob')]
    // Without a message from the other tab, a tab would follow only when it renews its token, or never.
    const follows = (tab, name) => tab.page.getByRole('button', { name: `Log out ${name}` }).waitFor({ timeout: 20_000 })
    await first.seesLoginForm()
    assert.equal(await second.logIn(NEW_PASSWORD), undefined)
    await follows(first, 'Bob')
    await first.click('Delete account')
    await first.sees(`deletes the account ${bob.email}`)

    await second.click('Log out Bob')
    assert.equal(await second.submit('Log in', { Email: ann.email, Password: PASSWORD }), undefined)
    await follows(first, 'Ann')
    await first.click('Delete account')
    await first.sees(`deletes the account ${ann.email}`)
    await browser.close()
  })

  await t.test('a deletion logs out every browser, and removes the messages', async () => {
    const phone = await Shopper.open(site, 'Bob')
    assert.equal(await phone.logIn(NEW_PASSWORD), undefined)
    await phone.sees('Online:')
    await bob.click('Delete account')
    await bob.picture('delete')
    await refuses(bob, 'delete with wrong password', 'Delete my account', { Password: PASSWORD }, /password is wrong/)
    assert.equal(await bob.submit('Delete my account', { Password: NEW_PASSWORD }), undefined)
    await bob.sees('Your account has been deleted.')
    await bob.picture('deleted')
    await phone.seesLoginForm()
    await ann.seesList(list)
    assert.match(await bob.logIn(NEW_PASSWORD), /is wrong/)
    await phone.page.close()
  })

  for (const [name, stop] of Object.entries(site.servers)) {
    await t.test(`the remaining customer stays logged in while the ${name} stops for 75 seconds`, async () => {
      const cookies = await ann.page.context().cookies()
      const reloaded = await Shopper.open(site, 'Ann', 'about:blank')
      await reloaded.page.context().addCookies(cookies)
      await reloaded.mustStayLoggedIn()

      const start = await stop()
      try {
        const outage = sleep(OUTAGE)
        await reloaded.page.goto(site.url)
        if (name === 'database') {
          await ann.post('Refused')
          await ann.sees('Something went wrong.')
          assert.equal(await ann.page.getByLabel('Message').inputValue(), 'Refused')
        } else {
          await site.insert(`During ${name}`)
          list.unshift(`Ann During ${name}`)
        }
        if (name !== 'router') {
          await refuses(bob, `log in without ${name}`, 'Log in', { Email: ann.email, Password: PASSWORD }, /not possible right now/)
        }
        if (name === 'account server') {
          await ann.click('Log out Ann')
          await ann.sees('You are still logged in.')
        }
        await outage
        await ann.sees('Connecting…')
        await ann.picture(`without ${name}`)
        await reloaded.picture(`reloaded without ${name}`)
      } finally {
        await start()
      }

      await ann.sees('Online:')
      await ann.post(`After ${name}`)
      list.unshift(`Ann After ${name}`)
      for (const each of [ann, reloaded]) {
        await each.seesList(list)
        assert.deepEqual(each.errors, [])
      }
      await reloaded.page.close()
    })
  }
  return { ann, list }
}
