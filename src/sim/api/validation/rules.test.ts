import { describe, expect, it } from 'vitest';
import type { Container, ContainerPort, LabelSelectorRequirement, PodSpec, Probe } from '../generated/types.ts';
import type { Rules } from './engine.ts';
import { validate, warningsOf } from './engine.ts';
import { Errors, Path } from './field.ts';
import * as r from './rules.ts';

function problems<T>(rules: Rules<NoInfer<T>>, value: T, old?: T): string[] {
  const errors = new Errors();
  validate<T>(rules, value, errors, { old });
  return errors.list.map(({ path, message }) => `${path}: ${message}`);
}

const lowercase = (text: string): string[] => (text === text.toLowerCase() ? [] : ['must be lowercase']);

describe('validation rules', () => {
  it('reports in the order of the table, and skips absent fields', () => {
    const port: Rules<ContainerPort> = {
      protocol: r.oneOf(['TCP', 'UDP']),
      name: r.optional(r.format(lowercase), r.maxBytes(3), r.unique()),
      containerPort: r.range(1, 65535),
      hostPort: r.atLeast(0),
    };
    const container: Rules<Container> = { image: r.required('name an image'), ports: [r.maxItems(1), r.each(port)] };
    const ports: ContainerPort[] = [
      { name: 'web', containerPort: 0, protocol: 'SCTP' },
      { name: 'web', containerPort: 1, hostPort: -1 },
      { name: 'HTTP', containerPort: 1 },
    ];
    expect(problems<Container>(container, { name: 'a', ports })).toEqual([
      'image: Required value: name an image',
      'ports: Too many: 3: must have at most 1 item',
      'ports[0].protocol: Unsupported value: "SCTP": supported values: "TCP", "UDP"',
      'ports[0].containerPort: Invalid value: 0: must be between 1 and 65535, inclusive',
      'ports[1].name: Duplicate value: "web"',
      'ports[1].hostPort: Invalid value: -1: must be greater than or equal to 0',
      'ports[2].name: Invalid value: "HTTP": must be lowercase',
      'ports[2].name: Too long: may not be more than 3 bytes',
    ]);
  });

  it('keeps the unique values of each list apart', () => {
    const spec: Rules<PodSpec> = { containers: r.each({ args: r.each(r.unique()) }) };
    const containers = [
      { name: 'a', args: ['x'] },
      { name: 'b', args: ['x', 'x'] },
    ];
    expect(problems<PodSpec>(spec, { containers })).toEqual(['containers[1].args[1]: Duplicate value: "x"']);
  });

  it('stops a first-failure group at its first error', () => {
    const name: Rules<string> = r.first(r.format(lowercase), r.maxBytes(1));
    expect(problems(name, 'AB')).toEqual([': Invalid value: "AB": must be lowercase']);
    expect(problems(name, 'ab')).toEqual([': Too long: may not be more than 1 byte']);
  });

  it('shows an absent field only to the rules that ask for it', () => {
    const container: Rules<Container> = {
      image: [r.forbidden('never'), r.absentAs('', r.invalid('is empty'))],
      workingDir: r.provided(({ parent }) => parent.tty, r.required(r.maxBytes(1))),
      stdin: r.ifAbsent(r.invalid('is absent')),
    };
    expect(problems<Container>(container, { name: 'a', tty: true })).toEqual([
      'image: Invalid value: "": is empty',
      'workingDir: Required value',
      'stdin: Invalid value: null: is absent',
    ]);
  });

  it('chooses rules by case', () => {
    const requirement: Rules<LabelSelectorRequirement> = r.cases(
      ({ operator }) => operator,
      { In: { values: r.required() }, Exists: { values: r.when((values) => values.length > 0, r.forbidden('no values')) } },
      { operator: r.unsupported(['In', 'Exists']) },
    );
    const check = (operator: string, values: string[]): string[] =>
      problems<LabelSelectorRequirement>(requirement, { key: 'a', operator, values });
    expect(check('In', [])).toEqual(['values: Required value']);
    expect(check('Exists', ['b'])).toEqual(['values: Forbidden: no values']);
    expect(check('toString', [])).toEqual(['operator: Unsupported value: "toString": supported values: "In", "Exists"']);
  });

  it('allows exactly one member of a union', () => {
    const probe: Rules<Probe> = r.exactlyOne(
      { exec: { command: r.required() }, grpc: { port: r.atLeast(1) } },
      { none: r.missing('choose one'), extra: r.forbidden('only one') },
    );
    expect(problems<Probe>(probe, {})).toEqual([': Required value: choose one']);
    expect(problems<Probe>(probe, { exec: {}, grpc: { port: 0 } })).toEqual(['exec.command: Required value', 'grpc: Forbidden: only one']);
    expect(r.setFields<Probe, 'exec' | 'grpc'>({ exec: {} }, ['exec', 'grpc'])).toEqual(['exec']);
  });

  it('compares with the old object', () => {
    const spec: Rules<PodSpec> = {
      nodeName: r.immutable(),
      priority: r.must((value, { old = 0 }) => value >= old, 'may not decrease'),
      containers: r.each({ image: r.changed(r.forbidden((image, { old }) => `${old} became ${image}`)) }),
    };
    const old: PodSpec = { nodeName: 'n', priority: 2, containers: [{ name: 'a', image: 'x' }] };
    expect(problems(spec, old, old)).toEqual([]);
    expect(problems<PodSpec>(spec, { priority: 1, containers: [{ name: 'a', image: 'y' }] }, old)).toEqual([
      'nodeName: Invalid value: null: field is immutable',
      'priority: Invalid value: 1: may not decrease',
      'containers[0].image: Forbidden: x became y',
    ]);
  });

  it('passes a context down, and reports derived values and other paths', () => {
    const mounts: Rules<PodSpec, ReadonlySet<string>> = {
      containers: r.each({ volumeMounts: r.each({ name: r.when((name, { context }) => !context.has(name), r.notFound) }) }),
    };
    const spec: Rules<PodSpec> = [
      r.using(({ volumes = [] }) => new Set(volumes.map(({ name }) => name)), mounts),
      r.derived(({ containers }) => containers.length, r.reportAt(['containers', 0], r.atLeast(2))),
      { nodeSelector: r.entries(r.key(r.format(lowercase)), r.reportAt('..', r.duplicate())) },
    ];
    const containers = [{ name: 'a', volumeMounts: [{ name: 'data', mountPath: '/' }] }];
    expect(problems<PodSpec>(spec, { containers, nodeSelector: { A: 'b' } })).toEqual([
      'containers[0].volumeMounts[0].name: Not found: "data"',
      'containers[0]: Invalid value: 1: must be greater than or equal to 2',
      'nodeSelector[A]: Invalid value: "A": must be lowercase',
      'nodeSelector: Duplicate value: "b"',
    ]);
  });

  it('collects warnings', () => {
    const container: Rules<Container, string> = { args: r.each(r.warn((arg, { context, index }) => `${context} ${arg} ${index}`)) };
    const start = { path: new Path('spec'), context: 'saw' };
    expect(warningsOf(container, { name: 'a', args: ['x'] } as Container, start)).toEqual(['spec.args[0]: saw x 0']);
  });
});
