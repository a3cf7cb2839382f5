// Replaces every program of a generated application with one that the simulator does not run.
import type { Container, PodSpec } from '#sim/api/generated/types.ts';
import { type Application, Dice, type Tier } from './generated-apps.ts';

const WORK = { name: 'work', mountPath: '/work' };

/** A program that each well-known image really has, and that is not simulated. */
const UNSIMULATED_TOOLS: Readonly<Record<string, string>> = {
  nginx: 'openssl s_server -www',
  httpd: 'apachectl -D FOREGROUND',
  redis: 'redis-sentinel /etc/sentinel.conf',
  postgres: 'pg_receivewal -D /tmp',
  mysql: 'mysqld_safe',
  mongo: 'mongos --configdb settings/settings',
};

/** The ways in which authors start a program from a script. */
const SCRIPTS: readonly ((program: string) => string)[] = [
  (program) => `echo starting\n${program}\n`,
  (program) => `exec ${program}`,
  (program) => `${program} 2>&1 | tee /tmp/log`,
  (program) => `${program} & wait`,
  (program) => `set -e; ${program}; echo stopped`,
];

function unknownProgram(image: string, dice: Dice): Pick<Container, 'image' | 'command'> {
  const ownImage = `someone/${dice.pick(['engine', 'agent', 'keeper'])}:2.1`;
  const tool = UNSIMULATED_TOOLS[image.replace(/:.*/, '')];
  const [chosenImage, program] =
    tool !== undefined && dice.oneIn(2) ? [image, tool] : [ownImage, dice.pick(['/app/run', 'serve-all --quiet'])];

  const commands = [program.split(' '), ...SCRIPTS.map((script) => ['sh', '-c', script(program)])];
  return {
    image: chosenImage,
    command: dice.pick(chosenImage === ownImage ? [...commands, undefined, ['sh', '/app/start.sh']] : commands),
  };
}

/** Adds what a working application commonly expects of its program: a file for its probe, or a log or pages for a sidecar. */
function addDependent({ podSpec, container, kind }: Tier, dice: Dice): void {
  if (kind === 'Job' || kind === 'CronJob') return;

  const reader = { name: 'reader', volumeMounts: [{ ...WORK, readOnly: true }] };
  const sidecars: readonly Container[] = [
    { ...reader, image: 'busybox:1.36', command: ['sh', '-c', 'until [ -f /work/app.log ]; do sleep 1; done; tail -f /work/app.log'] },
    {
      ...reader,
      image: 'busybox:1.36',
      command: ['httpd', '-f', '-p', '9099', '-h', '/work'],
      readinessProbe: { httpGet: { path: '/report.html', port: 9099 } },
    },
  ];
  const probes = [['cat', '/tmp/ready'], ['sh', '-c', 'grep -q up /work/status'], undefined];

  const command = dice.pick(probes);
  Object.assign(container, {
    volumeMounts: [...(container.volumeMounts ?? []), WORK],
    ...(command && { readinessProbe: { exec: { command } } }),
  });
  Object.assign(podSpec, {
    volumes: [...(podSpec.volumes ?? []), { name: WORK.name, emptyDir: {} }],
    containers: [container, dice.pick(sidecars)],
  } satisfies Partial<PodSpec>);
}

/** Changes the application's objects in place. */
export function replacePrograms({ tiers }: Application, seed: number): void {
  const dice = new Dice(seed, 'unknown programs');
  for (const tier of tiers) {
    for (const container of [tier.container, ...(tier.podSpec.initContainers ?? [])])
      Object.assign(container, unknownProgram(container.image ?? '', dice));
    if (dice.oneIn(2)) addDependent(tier, dice);
  }
}
