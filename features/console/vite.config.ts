import { readFileSync } from 'node:fs'
import { defineConfig, type Plugin } from 'vite'

/** What the manual's table says after each alarm's summary: a module that maps names to texts. */
function advice(): Plugin {
  const page = new URL('../../docs/alarms.md', import.meta.url)
  const row = /^\| `([a-z_]+)` \| [^|]* \| \*\*.*?\*\* ([^|]+) \|$/gm
  const text = (markdown: string) => markdown.replace(/\[([^\]]*)\]\([^)]*\)/g, '$1')
  return {
    name: 'advice',
    resolveId: (id) => (id === 'virtual:advice' ? id : undefined),
    load: (id) => {
      if (id !== 'virtual:advice') {
        return undefined
      }
      const rows = readFileSync(page, 'utf8').matchAll(row)
      const texts = Object.fromEntries([...rows].map(([, name, todo]) => [name, text(todo ?? '')]))
      return `export default ${JSON.stringify(texts)}`
    },
  }
}

/** The page contains Preact and uPlot, whose licenses have to come along. */
function license(): Plugin {
  return {
    name: 'license',
    generateBundle() {
      for (const library of ['preact', 'uplot']) {
        const source = readFileSync(new URL(`node_modules/${library}/LICENSE`, import.meta.url))
        this.emitFile({ type: 'asset', fileName: `${library}-license.txt`, source })
      }
    },
  }
}

export default defineConfig({
  base: './', // works behind any path
  plugins: [advice(), license()],
  server: { proxy: { '/services': 'http://127.0.0.1:18081' } },
  build: {
    outDir: 'target/classes/starling-console',
    emptyOutDir: true,
    target: 'es2023',
    modulePreload: { polyfill: false },
    assetsInlineLimit: 0, // the page may load nothing but files of the node
  },
})
