// Marks one project at a time, each in a new cluster.
import type { Judgement } from '#protocol/review.ts';
import type { ProjectRefusal } from '#app/advice/project.ts';
import { refusedObjectOf } from '#app/advice/verdict.ts';
import { applyPlan, plansOf } from '#app/project/apply.ts';
import { placeIn } from '#app/project/places.ts';
import type { Project, ProjectProblem } from '#app/project/project.ts';
import { withinLimits } from '#app/project/time-limit.ts';
import { type Plan, planText } from '#app/project/plan/plan.ts';
import type { ClusterDriver } from '#app/state/driver.ts';
import type { ClosableDriver } from '../marker.ts';
import type { ItemMark, ProjectMarks } from './marks.ts';
import type { Rubric } from './rubric.ts';

interface MarkedWay extends ProjectMarks {
  readonly plan: Plan;
}

/** A finding is stored with the marks, so only the parts that its sentence needs are kept. */
function brief({ finding }: Judgement): Pick<ItemMark, 'finding'> {
  return finding ? { finding: { ...finding, affected: [], effects: [], pods: [], fields: [], origins: undefined, commands: [] } } : {};
}

/** Adds the advice to a refusal, and blames a refused object in place of the finding that follows from it. The verdict stays. */
function withRootCause(mark: ItemMark, refusals: readonly ProjectRefusal[]): ItemMark {
  const { check, verdict, reason, finding } = mark;
  for (const refusal of verdict === 'missed' ? refusals : []) {
    const { advice, place } = refusal;
    if (reason.code === 'refused') return { ...mark, advice, place };

    const object = finding && refusedObjectOf([refusal], finding);
    if (object) return { check, verdict, place, reason: { code: 'refusedObject', params: { kind: object.kind, name: object.name } } };
  }
  return mark;
}

async function markWay(project: Project, plan: Plan, rubric: Rubric, driver: ClusterDriver): Promise<MarkedWay | ProjectProblem> {
  const applied = await applyPlan(project, plan, driver);
  if (typeof applied === 'string') return applied;

  const { steps, files, manifests } = applied;
  const minReady = rubric.find(({ check }) => check === 'ready')?.min;
  // The refusals explain other items, also if the rubric has no item for them.
  const checks = [...rubric.map(({ check }) => check), 'applies' as const];
  const namespace = plan.parts.find((part) => part.namespace)?.namespace;
  const { judgements } = await driver.query<'review'>({ type: 'review', checks, minReady, manifests, namespace });
  const applies = judgements.at(-1);
  const refusals = applies?.reason.code === 'refused' ? await (await import('#app/advice/project.ts')).explainProject(applies, files) : [];

  const items = rubric.flatMap(({ check }, index): ItemMark | [] => {
    const judgement = judgements[index];
    if (!judgement) return [];
    const { verdict, reason, weakness, trial, fields } = judgement;
    const mark = {
      check,
      verdict,
      reason,
      weakness,
      trial,
      ...brief(judgement),
      place: placeIn(files, judgement),
      objectKey: fields?.[0]?.key,
    };
    return withRootCause(mark, refusals);
  });
  return { plan, steps, items };
}

/** An item is decided if every way to apply the project gives it the same verdict. */
function agreedMark(mark: ItemMark, index: number, ways: readonly MarkedWay[]): ItemMark {
  const withVerdict = (verdict: ItemMark['verdict']): MarkedWay | undefined => ways.find(({ items }) => items[index]?.verdict === verdict);
  const [met, missed] = [withVerdict('met'), withVerdict('missed')];
  if (!met || !missed) return withVerdict('undecided')?.items[index] ?? mark;

  const params = { met: planText(met.plan), missed: planText(missed.plan) };
  return { ...mark, ...missed.items[index], verdict: 'undecided', reason: { code: 'waysDiffer', params } };
}

async function markProject(project: Project, rubric: Rubric, driver: ClusterDriver): Promise<ProjectMarks | ProjectProblem> {
  const marked: MarkedWay[] = [];
  for (const plan of await plansOf(project, driver)) {
    const result = await markWay(project, plan, rubric, driver);
    if (typeof result === 'string') return result;
    marked.push(result);
  }

  const [first] = marked;
  return first ? { steps: first.steps, items: first.items.map((mark, index) => agreedMark(mark, index, marked)) } : 'noManifests';
}

/** A simulator that fails or takes too long is replaced, so that the next project is unaffected. */
export class ProjectMarker {
  private driver: ClosableDriver | undefined;
  private readonly rubric: Rubric;
  private readonly createDriver: () => ClosableDriver;

  constructor(rubric: Rubric, createDriver: () => ClosableDriver) {
    this.rubric = rubric;
    this.createDriver = createDriver;
  }

  /** Never rejects. */
  async mark(project: Project): Promise<ProjectMarks | ProjectProblem> {
    const result = await withinLimits(() => markProject(project, this.rubric, (this.driver ??= this.createDriver())));
    if (typeof result === 'string') this.close();
    return result;
  }

  close(): void {
    this.driver?.close();
    this.driver = undefined;
  }
}
