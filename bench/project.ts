// Measures the CPU time of reading a project's image facts, against that of a project with a tenth of the files.
import type { FileText } from '#protocol/index.ts';
import { readProject } from '#app/project/images/read-project.ts';
import { type Benchmark, type Reading, cpuUs, median } from './lib.ts';

const PROGRAMS = 3;
const FILES_PER_PROGRAM = 30;
const LINES_PER_FILE = 80;
const ROUNDS = 7;

function manifestOf(name: string): string {
  const metadata = `metadata:\n  name: ${name}\n`;
  const pod = `apiVersion: v1\nkind: Pod\n${metadata}spec:\n  containers:\n    - image: astudent/shop-${name}:v1\n`;
  return `${pod}---\napiVersion: v1\nkind: Service\n${metadata}`;
}

/** `salt` makes every text new, because the reader remembers the texts that it has read. */
function programOf(index: number, programs: number, salt: string): readonly FileText[] {
  const name = `part${index}`;
  const next = `part${(index + 1) % programs}`;
  const sources = Array.from({ length: FILES_PER_PROGRAM }, (_, file) => {
    const body = `    String label = format("item ${file} of ${name}", count);\n`.repeat(LINES_PER_FILE);
    return { name: `src/main/java/shop/Class${file}.java`, text: `// ${salt}\n${body}    rest.get("http://${next}:8080/${file}");\n` };
  });
  const settings = `# ${salt}\nserver:\n  port: 8080\nspring:\n  datasource:\n    url: jdbc:mysql://\${DB_HOST:db}:3306/${name}\n`;

  return [
    ...sources,
    { name: 'pom.xml', text: `<project><artifactId>${name}</artifactId></project>` },
    { name: 'Dockerfile', text: 'FROM eclipse-temurin:21\nEXPOSE 8080\nCMD java -jar app.jar\n' },
    { name: 'src/main/resources/application.yml', text: settings },
    { name: 'k8s/app.yaml', text: manifestOf(name) },
  ].map((file) => ({ name: `shop/${name}/${file.name}`, text: file.text }));
}

function measure(programs: number): number {
  const rounds = Array.from({ length: ROUNDS }, (_, round) => {
    const files = Array.from({ length: programs }, (__, index) => programOf(index, programs, `${programs}/${round}`)).flat();
    return cpuUs(() => {
      const read = Object.values(readProject(files)).filter(({ entries }) => entries.length === 3);
      if (read.length !== programs) throw new Error('the project was not read whole');
    });
  });
  return median(rounds);
}

function run(): Promise<Reading> {
  // The large one comes first, so that the small one does not pay for compiling the code.
  const large = measure(10 * PROGRAMS);
  return Promise.resolve({ value: large / measure(PROGRAMS), further: [] });
}

export const benchmarks: readonly Benchmark[] = [
  { name: 'project: CPU to read its source files, against a tenth of them', unit: '×', limit: 15, better: 'lower', run },
];
