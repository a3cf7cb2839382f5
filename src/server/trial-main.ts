// npm run -s trial -- PATH
import { commandName, reportError } from './cli-errors.ts';
import { runTrials } from './trial-cli.ts';

try {
  // npm runs a script in the package's folder, but the user's paths start where npm was called.
  process.chdir(process.env['INIT_CWD'] ?? '.');
  process.exitCode = await runTrials(process.argv.slice(2));
} catch (error) {
  reportError(error, commandName('trial'));
}
