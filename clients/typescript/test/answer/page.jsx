// The whole page. It keeps the task's id in its address, and has no recovery code.
import { StrictMode, useState } from 'react'
import { createRoot } from 'react-dom/client'
import { createClient, password, startTask } from '../../dist/index.js'
import { useTask } from '../../dist/react.js'

const url = new URLSearchParams(location.search).getAll('url')
const app = createClient({ url, realm: 'chat', login: password('ann', 'open sesame') })

function Answer() {
  const [id, setId] = useState(location.hash.slice(1))
  const { state, output, error } = useTask(app, id)
  const ask = async () => {
    const task = await startTask(app, 'app.answer', [600])
    location.hash = task.id
    setId(task.id)
  }
  return (
    <>
      <button type="button" onClick={ask}>
        Ask
      </button>
      <h1>{error?.message ?? state}</h1>
      <p>{output.join(' ')}</p>
    </>
  )
}

createRoot(document.querySelector('main')).render(
  <StrictMode>
    <Answer />
  </StrictMode>,
)
