declare module 'virtual:advice' {
  /** The manual's advice that follows an alarm's summary, by its name. */
  const advice: Record<string, string | undefined>
  export default advice
}
