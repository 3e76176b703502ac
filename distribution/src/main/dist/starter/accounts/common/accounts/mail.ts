import { createTransport } from 'nodemailer'
import { limitAttempts } from './attempts'
import { setting } from './connection'

const LOOPBACK = /^(localhost|127(\.\d+){3}|\[::1\])$/i

function openTransport(address: string) {
  const url = URL.parse(address)
  if (!url?.hostname || !['smtp:', 'smtps:'].includes(url.protocol)) {
    // The message omits the URL, which has a password.
    throw new Error('Set SMTP_URL to smtps://USER:PASSWORD@HOST. Percent-encode the user and the password.')
  }
  // Otherwise, anyone on the network could remove the server's offer of STARTTLS, and read the links.
  if (!LOOPBACK.test(url.hostname) && !url.searchParams.has('requireTLS')) {
    url.searchParams.set('requireTLS', 'true')
  }
  return createTransport(url.href, { from: setting('MAIL_FROM') })
}

// A reset link opens the account, so it must never reach a production log.
const sendsMail = process.env.NODE_ENV === 'production' || process.env.SMTP_URL
const smtp = sendsMail ? openTransport(setting('SMTP_URL')) : undefined

/** The period is shorter than a link's hour, so a customer who gets no further mail has a valid link. */
export const resetMails = limitAttempts('mail', { max: 3, minutes: 45 })

function explain({ message, code }: Error & { code?: string }) {
  const advice = 'For a mail server without TLS on a private network, add ?requireTLS=false to SMTP_URL.'
  return code === 'ETLS' ? `${message}. ${advice}` : message
}

/** Reports wrong settings at the start, before a customer needs a mail. */
export function checkMail() {
  smtp?.verify().catch((error) => console.error(`Cannot use SMTP_URL: ${explain(error)}`))
}

export async function sendResetPassword({ user, url }: { user: { id: string; email: string }; url: string }) {
  if (!(await resetMails.take(user.id))) return
  if (!smtp) return console.log(`Password reset for ${user.email}: ${url}`)
  const text = `To set a new password, open this link within an hour:\n\n${url}\n\nOr ignore this mail.`
  // Waiting for the mail server would reveal which addresses have an account.
  smtp.sendMail({ to: user.email, subject: 'Reset your password', text }).catch(async (error) => {
    await resetMails.giveBack(user.id).catch(console.error)
    console.error(`Cannot send a password reset mail through SMTP_URL: ${explain(error)}`)
  })
}
