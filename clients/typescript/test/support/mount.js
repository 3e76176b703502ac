import { Window } from 'happy-dom'
import { createElement, StrictMode } from 'react'

globalThis.window = new Window()
globalThis.document = window.document
globalThis.navigator ??= window.navigator
const { createRoot } = await import('react-dom/client')

function Probe({ hook, useHook }) {
  hook.current = useHook()
}

/** Returns an object whose `current` is the latest result of a hook. */
export function mount(t, useHook) {
  const hook = { current: {} }
  const root = createRoot(document.createElement('div'))
  root.render(createElement(StrictMode, null, createElement(Probe, { hook, useHook })))
  t.after(() => root.unmount())
  return hook
}
