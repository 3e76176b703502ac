// The tab's title: the alarm badge, the page and its realm.

const parts = { badge: '', page: '', realm: '' }

export function setTitle(changed: Partial<typeof parts>): void {
  const { badge, page, realm } = Object.assign(parts, changed)
  const names = [...new Set([page, realm, 'Starling'].filter(Boolean))].join(' · ')
  document.title = badge ? `(${badge}) ${names}` : names
}
