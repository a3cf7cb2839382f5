// A stand-in answers on any port unless it is given one, which would let a wrong probe or targetPort pass in our own examples.
import { readFileSync, readdirSync } from 'node:fs';
import { expect, test } from 'vitest';
import { parse, parseAllDocuments, visit } from 'yaml';
import { clusterInputsOf } from '#app/explainers/examples/example.ts';
import { LESSONS } from '#app/lessons/content/index.ts';
import { IMAGE as DRILL_IMAGE } from '#app/lessons/drills/application.ts';
import { lookUpImage } from '#lib/catalog/images/lookup.ts';
import type { FileText } from '#protocol/index.ts';
import type { PodTemplateSpec } from '#sim/api/generated/types.ts';
import { behaviorOf, parseBehavior } from '#sim/node/process/behavior.ts';
import { DiagnosedCluster } from './diagnosis/cluster.ts';
import { CLUSTER_EXAMPLES, exampleText } from './examples.ts';
import { FILES } from './mutations/suite.ts';
import { apply } from './story.ts';

const EXPLAINERS = new URL('../app/explainers/content/', import.meta.url);

/** A built image runs its own program. */
const buildsImage = (source: string): boolean => source.includes('docker build');

function explainerFiles(): readonly Partial<FileText>[] {
  const sources = readdirSync(EXPLAINERS)
    .filter((name) => name.endsWith('.yaml'))
    .map((name) => readFileSync(new URL(name, EXPLAINERS), 'utf8'));
  return sources.filter((source) => !buildsImage(source)).flatMap((source) => (parse(source) as { files?: FileText[] }).files ?? []);
}

function podsIn({ text = '' }: Partial<FileText>): readonly PodTemplateSpec[] {
  const pods: PodTemplateSpec[] = [];
  for (const document of parseAllDocuments(text, { logLevel: 'silent' }))
    visit(document, {
      Map(_, map) {
        if (map.hasIn(['spec', 'containers', 0, 'image'])) pods.push(map.toJSON() as PodTemplateSpec);
      },
    });
  return pods;
}

const isStandIn = (image: string): boolean => 'isStandIn' in lookUpImage(image);

test('every stand-in of the examples, lessons, demos and drills is given the port that it declares', () => {
  const building = LESSONS.filter(({ source, before }) => buildsImage(source) || buildsImage(JSON.stringify(before)));
  const files = [
    ...FILES.filter(({ name }) => !building.some(({ id }) => name.startsWith(`${id}/`))),
    ...explainerFiles(),
    ...CLUSTER_EXAMPLES.flatMap((example) => clusterInputsOf(example, 'en')).flatMap((input) =>
      input.type === 'kubectl' ? input.files : [],
    ),
  ];
  const standIns = files
    .flatMap(podsIn)
    .flatMap(({ metadata, spec }) =>
      (spec?.containers ?? [])
        .filter(({ image }) => typeof image === 'string' && isStandIn(image))
        .map(({ name, image, ports }) => ({
          image,
          declared: ports?.[0]?.containerPort,
          stated: parseBehavior(behaviorOf(metadata?.annotations, name, false)).port,
        })),
    );

  expect(standIns.length).toBeGreaterThan(0);
  expect(standIns.filter(({ declared, stated }) => stated === undefined || stated !== declared)).toEqual([]);
  expect(isStandIn(DRILL_IMAGE)).toBe(false);
}, 60_000);

test('a stand-in that is given its port fails a probe on another', () => {
  const text = exampleText('threeTiers');
  const cluster = new DiagnosedCluster();

  cluster.outcomeOf(apply(text.replace('image: student/shop-api:v1', '$&\n          readinessProbe: {tcpSocket: {port: 80}}')));
  expect(cluster.findings.find(({ cause }) => cause?.code === 'probePort')).toMatchObject({ fix: 3000 });
}, 60_000);
