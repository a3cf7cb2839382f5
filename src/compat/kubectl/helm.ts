// helm before version 7.
import { HELM_DOES_NOT_SIMULATE } from '#lib/kubernetes/messages/phrases.ts';
import type { TemplateFunction } from '#lib/go/template/data.ts';
import type { HelmBehavior } from '#workstation/helm/behavior.ts';
import type { Chart } from '#workstation/helm/chart/chart.ts';
import { STAND_INS, type StandIn, isChartName } from '#workstation/helm/charts/repository.ts';
import { NotSimulatedError } from '#workstation/helm/errors.ts';
import type { FileText } from '#workstation/kubectl/messages.ts';
import type { Task } from '#workstation/kubectl/program.ts';
import { VERSION_12_HELM } from './version-12.ts';

const CERTIFICATE_FUNCTIONS =
  'buildCustomCert genCA genCAWithKey genPrivateKey genSelfSignedCert genSelfSignedCertWithKey genSignedCert genSignedCertWithKey';

/** The chart nginx stands in for every other name, with all its values. */
function standInsFor(name: string): readonly StandIn[] {
  const own = STAND_INS.filter((each) => each.name === name);
  if (own.length > 0 || !isChartName(name)) return own;

  const renamed = (file: FileText): FileText =>
    file.name === 'Chart.yaml' ? { ...file, text: file.text.replace('name: nginx', `name: ${name}`) } : file;
  return STAND_INS.filter((each) => each.name === 'nginx').map((each) => ({ ...each, name, files: each.files.map(renamed) }));
}

const refusing = (name: string): TemplateFunction => ({
  least: 0,
  run() {
    throw new NotSimulatedError(`${HELM_DOES_NOT_SIMULATE} the template function ${name}.`);
  },
});

const hasDefinitions = ({ files, subcharts }: Chart): boolean =>
  files.some(({ name }) => name.startsWith('crds/')) || subcharts.some(hasDefinitions);

/** A task that sends no request. */
function* immediately<T>(result: T): Task<T> {
  yield* [];
  return result;
}

export const VERSION_6_HELM: HelmBehavior = {
  ...VERSION_12_HELM,
  standInsFor,
  checkIgnoreFile: () => undefined,
  missingValue: '',
  certificateFunctions: () => Object.fromEntries(CERTIFICATE_FUNCTIONS.split(' ').map((name) => [name, refusing(name)])),
  installDefinitions(_shell, chart) {
    if (!hasDefinitions(chart)) return immediately(undefined);
    throw new NotSimulatedError("Wheelhouse's helm does not install the folder crds. Apply it with kubectl, and add --skip-crds.");
  },
  policyHolder: (_shell, { object }) => immediately(object),
  lastingHookKinds: [],
};
