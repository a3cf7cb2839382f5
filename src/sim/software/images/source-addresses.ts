// The address on which a small Flask, uvicorn or Node.js program listens, where its source states it plainly.
import type { Address } from './app-servers.ts';

type Environment = ReadonlyMap<string, string>;

const withoutComments = (source: string): string => source.replaceAll(/^\s*(?:#|\/\/).*$/gm, '');

/** Returns the match of a global pattern if there is exactly one. */
function onlyMatch(source: string, pattern: RegExp): RegExpExecArray | undefined {
  const [first, second] = source.matchAll(pattern);
  return second ? undefined : first;
}

/** Evaluates a number, a string, `process.env.NAME || LITERAL`, or a name that is assigned one of these once. */
function evaluate(text: string, source: string, environment: Environment): string | undefined {
  const [, variable, number, string] = /^(?:process\.env\.(\w+)\s*(?:\|\||\?\?)\s*)?(?:(\d+)|['"]([^'"]*)['"])$/.exec(text.trim()) ?? [];
  const literal = number ?? string;
  if (literal !== undefined) return environment.get(variable ?? '') ?? literal;
  if (!/^\w+$/.test(text.trim())) return undefined;
  const assigned = onlyMatch(source, new RegExp(String.raw`^\s*(?:(?:const|let|var)\s+)?${text.trim()}\s*=([^;\n]+)`, 'gm'))?.[1];
  return assigned === undefined ? undefined : evaluate(assigned, '', environment);
}

const addressOf = (host: string | undefined, port: string | undefined): Address | undefined =>
  host !== undefined && Number(port) > 0 ? { host, port: Number(port) } : undefined;

export function pythonAddress(text: string, environment: Environment): Address | undefined {
  const source = withoutComments(text);
  const [, runner, list = ''] = onlyMatch(source, /\b(app|uvicorn)\.run\(([^()]*)\)/g) ?? [];
  if (runner === undefined || list.includes('*') || (runner === 'app' && !/\bFlask\(/.test(source))) return undefined;
  const parts = list.split(',').filter((part) => part.trim() !== '');
  const argument = (name: string, index: number, fallback: string): string | undefined => {
    const named = parts.find((part) => part.split('=')[0]?.trim() === name && part.includes('='))?.split('=')[1];
    const given = named ?? (runner === 'app' && !parts[index]?.includes('=') ? parts[index] : undefined);
    return given === undefined ? fallback : evaluate(given, source, environment);
  };
  return addressOf(argument('host', 0, '127.0.0.1'), argument('port', 1, runner === 'app' ? '5000' : '8000'));
}

export function nodeAddress(text: string, environment: Environment): Address | undefined {
  const source = withoutComments(text);
  const [, port, host = ''] = onlyMatch(source, /\.listen\(([^(),]+)(?:,([^(),]*))?/g) ?? [];
  if (port === undefined) return undefined;
  return addressOf(evaluate(host, source, environment) ?? '', evaluate(port, source, environment));
}
