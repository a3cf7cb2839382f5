import { useTranslation } from 'react-i18next';
import { bytesOfText } from '#lib/base/byte-text.ts';
import type { FileText } from '#protocol/index.ts';
import { EmptyState } from '../../kit/EmptyState.tsx';

/** Takes the place of the text for a file such as a keystore or a picture. */
export function BinaryFile({ file }: { readonly file: FileText }): React.JSX.Element {
  const { t } = useTranslation('work');
  return <EmptyState text={t('open.binary', { name: file.name, count: bytesOfText(file.text).length })} />;
}
