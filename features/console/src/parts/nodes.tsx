import type { ComponentChildren } from 'preact'
import { useNoted } from '../route'
import { Choice } from './fields'

/** Returns the node in the page's address, empty for all, and the field that chooses it. */
export function useNodeFilter(nodes: string[]): [node: string, choice: ComponentChildren] {
  const [node, setNode] = useNoted('node')
  const known = [...new Set([...nodes, node])].filter(Boolean).sort()
  return [
    node,
    (node || known.length > 1) && (
      <Choice label="Node" of={[['', 'all nodes'], ...known]} value={node} onChoose={setNode} />
    ),
  ]
}
