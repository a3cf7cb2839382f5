import '../../kit/texts/sharing.ts';
import { useTranslation } from 'react-i18next';
import type { LinkChoices } from '#app/project/link-contents.ts';
import { FileChoice } from '../../kit/FileChoice.tsx';

interface Props {
  readonly manifestNames?: readonly string[];
  readonly sourceNames?: readonly string[];
  readonly choices: LinkChoices;
  readonly onChange: (choices: LinkChoices) => void;
}

/** Says which of a project's files a link holds, and asks before it takes source code or an `.env`. */
export function LinkFiles({ manifestNames = [], sourceNames = [], choices, onChange }: Props): React.JSX.Element {
  const { t } = useTranslation('sharing');
  return (
    <>
      <FileChoice
        label={t('files.manifests', { total: manifestNames.length })}
        explain={t('files.manifestsExplain')}
        names={manifestNames}
        isChecked={choices.hasManifests}
        testId="share-manifests"
        onChange={(hasManifests) => onChange({ ...choices, hasManifests })}
      />
      <FileChoice
        label={t('files.source', { total: sourceNames.length })}
        explain={t('files.sourceExplain')}
        names={sourceNames}
        isChecked={choices.hasSource}
        testId="share-source"
        onChange={(hasSource) => onChange({ ...choices, hasSource })}
      />
    </>
  );
}
