import { execFileSync } from 'node:child_process'

/** The files that are generated from the contract, by language, with the generator's options. */
export const typedModules = {
  typescript: 'api.ts',
  java: ['service/src/main/java/app/Api.java', '--package', 'app'],
}

/** Downloads the service's libraries, and returns the command that compiles and runs it. */
export function prepareService(): string[] {
  console.log('Building the service with Maven.')
  execFileSync('sh', ['dev/service.sh', '--build-only'], { stdio: 'inherit' })
  return ['sh', 'dev/service.sh']
}
