// Runs the OpenID provider for the clients in the first argument, which is JSON, and prints its issuer.
import { startProvider } from './servers.mjs';

const { issuer } = await startProvider(JSON.parse(process.argv[2]));
console.log(issuer);
