// The components that the pictures of the Apps view share.
import { useTranslation } from 'react-i18next';
import type { Named, PodSummary } from '#protocol/index.ts';
import { useSelection } from '#app/state/selection.ts';
import { useWorld } from '#app/state/store.ts';
import type { AppPicture } from '#app/state/view-sections.ts';
import { inspectObject } from '../../actions/inspect.ts';
import { type CardProps, Note } from '../../diagram/Card.tsx';
import { EmptyState } from '../../kit/EmptyState.tsx';
import { KindIcon } from '../../diagram/icons.tsx';

export function useSelectedKey(): string | undefined {
  return useSelection(({ selection }) => (selection?.type === 'object' ? selection.key : undefined));
}

export function usePod(key: string): PodSummary | undefined {
  return useWorld(({ model }) => model.pods.get(key.slice('pods/'.length)));
}

/** Returns the props that tie a card to an object. */
export function cardProps({
  key,
  kind,
  namespace,
  name,
  missing,
}: Named): Pick<Named, 'kind' | 'name'> & CardProps & { readonly icon: React.ReactNode } {
  const testId = missing ? `missing-${kind}${name && `-${name}`}` : `object-${kind}-${name}`;
  const data = { 'data-testid': testId, 'data-namespace': namespace };
  return {
    kind,
    name,
    icon: <KindIcon kind={kind} isAbsent={missing} />,
    anchor: key,
    objectKey: missing ? undefined : key,
    isAbsent: missing,
    ...data,
  };
}

export function NamespaceLabel({ namespace }: { readonly namespace: string }): React.ReactNode {
  const { t } = useTranslation('apps');
  if (namespace === '') return t('clusterWide');
  return (
    <button type="button" data-testid={`object-Namespace-${namespace}`} onClick={() => inspectObject(`namespaces//${namespace}`)}>
      <KindIcon kind="Namespace" /> {t('namespace')} <b>{namespace}</b>
    </button>
  );
}

export function Empty({ picture }: { readonly picture: Exclude<AppPicture, 'trials'> }): React.JSX.Element {
  const { t } = useTranslation('apps');
  return <EmptyState title={t(`${picture}.empty`)} text={t(`${picture}.hint`)} />;
}

export function More({ count }: { readonly count: number }): React.ReactNode {
  const { t } = useTranslation('apps');
  return count > 0 && <Note>{t('more', { count })}</Note>;
}
