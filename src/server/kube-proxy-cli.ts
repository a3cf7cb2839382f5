// `npm run -s kube-proxy < CASE.json`: prints the rules that each kube-proxy mode generates for Services and EndpointSlices.
import { readFileSync } from 'node:fs';
import { answerCase } from '../sim/node/kube-proxy/cases.ts';
import type { ProxyCase } from '../sim/node/kube-proxy/cases.ts';

process.stdout.write(`${JSON.stringify(answerCase(JSON.parse(readFileSync(0, 'utf8')) as ProxyCase))}\n`);
