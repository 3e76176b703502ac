import { type ComponentProps, type ReactNode, type SubmitEvent, useState } from 'react'

type Answer = { error: { status: number; code?: string } | null }

const explanations: Record<string, string> = {
  429: 'That was too many attempts. Please try again in a minute.',
  INVALID_EMAIL: 'That email address is not valid.',
  INVALID_EMAIL_OR_PASSWORD: 'The email address or the password is wrong.',
  INVALID_NAME: 'Please enter a name of up to 50 visible characters.',
  INVALID_PASSWORD: 'The password is wrong.',
  INVALID_TOKEN: 'This link has expired or has been used. Please request a new one.',
  PASSWORD_TOO_COMMON: 'That password is too common. Please choose another one.',
  PASSWORD_TOO_LONG: 'A password can have up to 128 characters.',
  PASSWORD_TOO_SHORT: 'A password needs at least 8 characters.',
  TOO_MANY_GUESSES: 'There were too many wrong passwords. Please try again in 15 minutes, or reset yours.',
  USER_ALREADY_EXISTS_USE_ANOTHER_EMAIL: 'This email address already has an account. Please log in.',
  VALIDATION_ERROR: 'That is not valid. Please check the email address.',
}

/** Returns a sentence for the customer. */
export const explain = (reason: string | number) =>
  explanations[reason] ?? 'That is not possible right now. Please try again later.'

/** Waits for a call of the account server, and returns the explanation of its failure, if any. */
export async function problemOf(call: Promise<Answer>) {
  const { error } = await call.catch((): Answer => ({ error: { status: 0 } }))
  return error ? explain(error.code ?? error.status) : undefined
}

interface FormProps {
  /** The heading. */
  title: string
  button: string
  send: (values: Record<string, string>) => Promise<Answer>
  onDone: () => void
  /** The other forms that the customer can go to, by their labels. */
  links: Record<string, () => void>
  initialProblem?: string | undefined
  children: ReactNode
}

/** A form of the account server. After a failure, it keeps what the customer has typed. */
export function Form({ title, button, send, onDone, links, initialProblem, children }: FormProps) {
  const [problem, setProblem] = useState(initialProblem)
  const [sending, setSending] = useState(false)

  async function submit(event: SubmitEvent<HTMLFormElement>) {
    event.preventDefault()
    const values = Object.fromEntries(new FormData(event.currentTarget)) as Record<string, string>
    setProblem(undefined)
    setSending(true)
    const problem = await problemOf(send(values))
    setSending(false)
    if (problem) setProblem(problem)
    else onDone()
  }

  return (
    <form className="login" onSubmit={submit}>
      <h1>{title}</h1>
      {children}
      <button type="submit" disabled={sending}>
        {button}
      </button>
      {problem && <p role="alert">{problem}</p>}
      <nav>
        {Object.entries(links).map(([label, open]) => (
          <button key={label} type="button" onClick={open}>
            {label}
          </button>
        ))}
      </nav>
    </form>
  )
}

export function Field({ label, ...input }: { label: string } & ComponentProps<'input'>) {
  return (
    <label>
      {label} <input required {...input} />
    </label>
  )
}

export const Email = () => <Field label="Email" name="email" type="email" autoComplete="username" />

export const Password = () => (
  <Field label="Password" name="password" type="password" autoComplete="current-password" />
)

export const NewPassword = () => (
  <Field
    label="Password, at least 8 characters"
    name="password"
    type="password"
    autoComplete="new-password"
  />
)
