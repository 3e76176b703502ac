import { useState } from 'react'
import { Email, explain, Field, Form, NewPassword, Password } from './Form'
import { accounts, type User } from './login'

export type Step = 'log in' | 'sign up' | 'forgot' | 'sent' | 'expired' | 'changed' | 'deleted'

/** The forms for a customer who is logged out. */
export function Entrance({ first, onLogin }: { first: Step; onLogin: () => void }) {
  const [step, setStep] = useState(first)
  const back = { 'Back to the login': () => setStep('log in') }

  if (step === 'sign up') {
    return (
      <Form
        key={step}
        title="Sign up"
        button="Sign up"
        send={({ name, email, password }) => accounts.signUp.email({ name, email, password })}
        onDone={onLogin}
        links={back}
      >
        <Field label="Name, which others see" name="name" autoComplete="name" maxLength={50} />
        <Email />
        <NewPassword />
      </Form>
    )
  }
  if (step === 'forgot' || step === 'expired') {
    return (
      <Form
        key={step}
        title="Reset password"
        button="Send a link"
        send={({ email }) => accounts.requestPasswordReset({ email, redirectTo: '/' })}
        onDone={() => setStep('sent')}
        links={back}
        initialProblem={step === 'expired' ? explain('INVALID_TOKEN') : undefined}
      >
        <Email />
      </Form>
    )
  }
  return (
    <Form
      key={step}
      title="Log in"
      button="Log in"
      send={({ email, password }) => accounts.signIn.email({ email, password })}
      onDone={onLogin}
      links={{
        'Create an account': () => setStep('sign up'),
        'Forgot your password?': () => setStep('forgot'),
      }}
    >
      {step === 'sent' && <p role="status">If that address has an account, we have mailed it a link.</p>}
      {step === 'changed' && <p role="status">Your password has changed, and all devices are logged out.</p>}
      {step === 'deleted' && <p role="status">Your account has been deleted.</p>}
      <Email />
      <Password />
    </Form>
  )
}

/** The form that a reset link opens. */
export function SetPassword({ token, onLeave }: { token: string; onLeave: (next: Step) => void }) {
  return (
    <Form
      title="New password"
      button="Set the password"
      send={({ password }) => accounts.resetPassword({ newPassword: password, token })}
      onDone={() => onLeave('changed')}
      links={{ 'Request a new link': () => onLeave('forgot') }}
    >
      <NewPassword />
    </Form>
  )
}

type DeleteAccountProps = { user: User; onDone: () => void; onCancel: () => void }

export function DeleteAccount({ user, onDone, onCancel }: DeleteAccountProps) {
  return (
    <Form
      title="Delete account"
      button="Delete my account"
      send={({ password }) => accounts.deleteUser({ password })}
      onDone={onDone}
      links={{ 'Keep my account': onCancel }}
    >
      <p>
        This deletes the account <b>{user.email}</b> and all its messages. You cannot undo it.
      </p>
      <Password />
    </Form>
  )
}
