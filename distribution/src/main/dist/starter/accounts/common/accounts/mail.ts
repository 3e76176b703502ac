import { createTransport } from 'nodemailer'
import { setting } from './connection'

// A reset link opens the account, so it must never reach a production log.
const sendsMail = process.env.NODE_ENV === 'production' || process.env.SMTP_URL
const smtp = sendsMail ? createTransport(setting('SMTP_URL'), { from: setting('MAIL_FROM') }) : undefined

/** Reports wrong settings at the start, before a customer needs a mail. */
export function checkMail() {
  smtp?.verify().catch((error) => console.error(`Cannot use SMTP_URL: ${error.message}`))
}

export async function sendResetPassword({ user, url }: { user: { email: string }; url: string }) {
  if (!smtp) return console.log(`Password reset for ${user.email}: ${url}`)
  const text = `To set a new password, open this link within an hour:\n\n${url}\n\nOr ignore this mail.`
  // Waiting for the mail server would reveal which addresses have an account.
  smtp
    .sendMail({ to: user.email, subject: 'Reset your password', text })
    .catch((error) => console.error(`Cannot send a password reset mail: ${error.message}`))
}
