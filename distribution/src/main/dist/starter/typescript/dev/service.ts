/** Returns the command that runs the service. */
export function prepareService(): string[] {
  return [process.execPath, '--import', 'tsx', 'service/main.ts']
}
