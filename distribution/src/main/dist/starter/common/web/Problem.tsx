import { useEffect } from 'react'

const explanations: Record<string, string> = {
  'starling.error.rate_limited': 'That was too fast. Please try again in a moment.',
  'wamp.error.authentication_denied': 'The user or password is wrong, or your login has expired.',
  'wamp.error.authentication_failed': 'You cannot log in right now. Please try again later.',
  'wamp.error.invalid_argument': 'That is too long or not valid. Please change it, or reload the page.',
  'wamp.error.not_authorized': 'You are not allowed to do that.',
  'wamp.error.payload_size_exceeded': 'That is too long.',
}

/** Explains an error to the user. The node's own message is for developers, so it goes to the console. */
export function Problem({ error }: { error: Error & { uri?: string } }) {
  useEffect(() => console.error(error), [error])
  const { uri = '', message } = error
  const text = uri.startsWith('app.') ? message : explanations[uri]
  return <p role="alert">{text ?? 'Something went wrong. Please try again.'}</p>
}
