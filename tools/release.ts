// npm run release -- [--out DIR] [--tag vX.Y.Z] [--address URL]
// Writes the package, the site as a ZIP and as one file, and the same site in DIR/site for publishing at URL.
// Many chat apps show a link's preview picture only if the page gives the picture's full address. The Pages workflow passes --address
// for that reason. To get previews on another host, pass the site's URL and upload DIR/site, which is .cache/release/site by default.
import { execFileSync } from 'node:child_process';
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { exportOneFile } from '#server/export-one-file.ts';
import manifest from '../package.json' with { type: 'json' };
import { setSiteAddress, writeSite } from './release-site.ts';

const { out, tag, address } = parseArgs({
  options: { out: { type: 'string', default: '.cache/release' }, tag: { type: 'string' }, address: { type: 'string' } },
}).values;

if (tag !== undefined && tag !== `v${manifest.version}`) {
  console.error(`The tag ${tag} does not name the version in package.json. Tag v${manifest.version}, or change the version.`);
  process.exit(2);
}
mkdirSync(out, { recursive: true });
// Packing builds the page.
execFileSync(process.execPath, [process.env['npm_execpath'] ?? '', 'pack', '--loglevel=warn', '--pack-destination', out], {
  stdio: 'inherit',
});
const site = join(out, 'site');
writeFileSync(join(out, `wheelhouse-${manifest.version}-site.zip`), writeSite(site));
await exportOneFile('dist', join(out, `wheelhouse-${manifest.version}.html`));
if (address) setSiteAddress(site, address);
console.log(`Wrote the release to ${out}`);
