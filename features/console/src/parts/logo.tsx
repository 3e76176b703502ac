/** The picture of `icon.svg`, as a part of the page: a file would be missing while the node is away. */
export const Logo = () => (
  <svg viewBox="0 0 32 32" width="24" height="24" aria-hidden="true">
    <rect width="32" height="32" rx="7" fill="#27566b" />
    <path d="M16 8v16M8 12l16 8M24 12L8 20" stroke="#fff" stroke-width="2" stroke-linecap="round" />
    <circle cx="16" cy="16" r="3.5" fill="#fff" />
  </svg>
)
