#!/usr/bin/env node
import { existsSync } from 'node:fs';
import { fileURLToPath } from 'node:url';

const bundle = new URL('../dist-cli/wheelhouse-cli.js', import.meta.url);

if (existsSync(bundle)) {
  const { main } = await import(bundle.href);
  await main(fileURLToPath(new URL('..', import.meta.url)));
} else {
  console.error('wheelhouse: this copy was not built. Install it without --ignore-scripts, or run `npm run prepare` in the checkout.');
  process.exitCode = 1;
}
