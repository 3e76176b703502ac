/** The files that are generated from the contract, by language. */
export const typedModules = { typescript: 'api.ts' }

/** Returns the command that runs the service. */
export function prepareService(): string[] {
  return [process.execPath, '--import', 'tsx', 'service/main.ts']
}
