import { type ReactNode, useActionState, useState } from 'react'

/** A string that survives a reload. */
export function useStored(key: string) {
  const [value, setValue] = useState(() => sessionStorage.getItem(key))
  function store(next: string) {
    sessionStorage.setItem(key, next)
    setValue(next)
  }
  return [value, store] as const
}

export function Alert({ error }: { error?: Error }) {
  return error && <p role="alert">{error.message}</p>
}

type FormProps = { field?: string; run: (text: string) => Promise<unknown>; children: ReactNode }

/** A button with an optional text field. If `run` fails, it shows the error and keeps the text. */
export function Form({ field, run, children }: FormProps) {
  const [failed, submit, pending] = useActionState<{ text?: string; error?: Error }, FormData>((_, form) => {
    const text = String(form.get('text'))
    return run(text).then(
      () => ({}),
      (error) => ({ text, error }),
    )
  }, {})
  return (
    <form action={submit}>
      {field && <input name="text" placeholder={field} defaultValue={failed.text} readOnly={pending} required />}
      <button type="submit" disabled={pending}>
        {children}
      </button>
      <Alert error={failed.error} />
    </form>
  )
}
