// What each color means. Pages name a state, and this table chooses its color.

const STATES = {
  /** Green: it works, or has succeeded. */
  good: [
    'active',
    'allowed',
    'caught up',
    'complete',
    'completed',
    'enabled',
    'flowing',
    'healthy',
    'idle',
    'live',
    'online',
    'open',
    'processing',
    'ready',
    'running',
    'safe to stop',
    'secured',
    'served',
    'success',
  ],
  /** Amber: it is held up or at risk, and may need attention. */
  warning: ['at risk', 'deleted', 'disabled', 'partly served', 'paused', 'retrying', 'warning'],
  /** Red: it has failed, or was refused or lost. */
  bad: ['blocked', 'critical', 'dead letters', 'down', 'error', 'failed', 'lost', 'refused'],
}

const MOODS = new Map(
  Object.entries(STATES).flatMap(([mood, states]) => states.map((state) => [state, mood])),
)

/** Returns a state's CSS class. Any other state, such as `waiting` or `canceled`, is gray. */
export const moodOf = (state: string) => MOODS.get(state) ?? 'plain'
