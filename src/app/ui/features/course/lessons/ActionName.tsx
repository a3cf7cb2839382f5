import { useTranslation } from 'react-i18next';
import { formatCommand } from '#app/state/command-line.ts';
import type { NotedInput } from '#app/lessons/notes.ts';

/** Shows an input as it was typed, or in words if it came from a control. */
export function ActionName({ input }: { readonly input: NotedInput }): React.JSX.Element {
  const { t } = useTranslation('lessons');
  if (input.type === 'kubectl') return <code>{formatCommand(input)}</code>;
  if (input.type === 'kubectlType') return <code>{input.sent.text.trim()}</code>;
  if (input.type === 'request') return <code>{`${input.http.method} ${input.http.url}`}</code>;

  const node = input.type === 'nodeAdd' ? input.node.name : 'node' in input ? input.node : undefined;
  return <>{t(`make.action.${input.type}`, { replace: { ...input, node } })}</>;
}
