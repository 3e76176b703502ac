declare module 'virtual:advice' {
  /** What to do about an alarm, by its name. */
  const advice: Record<string, string | undefined>
  export default advice
}
