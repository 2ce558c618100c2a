/**
 * Tells whether the program runs as the installed package. The package has another command, which the texts of this
 * program must show.
 */
export const isPackage = import.meta.env.MODE === 'package';
/**
 * Not `npm run`: PowerShell can swallow its `--`, and npm then takes the options for its own. Without `--no-install`,
 * a reader who lacks the package would fetch whatever has its name in the registry.
 */
export const COMMAND = isPackage ? 'npx --no-install faultline' : 'node src/tools/sim.mjs';
/** Serves the playground. */
export const PLAYGROUND_COMMAND = isPackage ? COMMAND : 'npm start';
/** The build takes it from `package.json`. */
export const VERSION = String(import.meta.env.VERSION);
